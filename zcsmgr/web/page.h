/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The HTML status page: the state of each service first, then the problems and the details. */
#ifndef ZCSMGR_WEB_PAGE_H
#define ZCSMGR_WEB_PAGE_H

#include <stdio.h>

#include "snapshot.h"

/* host: the Host header of the request, or NULL. */
void page_write(FILE *out, const struct snapshot *snapshot, const char *host);

#endif
