/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The problems on the status page. One that several services share is listed once. */
#ifndef ZCSMGR_WEB_PAGE_PROBLEMS_H
#define ZCSMGR_WEB_PAGE_PROBLEMS_H

#include <jansson.h>
#include <stdio.h>

void page_problems_write(FILE *out, const json_t *status);

#endif
