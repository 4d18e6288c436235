/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The services on the status page: a single one in full, several as a list, the worst first. */
#ifndef ZCSMGR_WEB_PAGE_SERVICES_H
#define ZCSMGR_WEB_PAGE_SERVICES_H

#include <jansson.h>
#include <stdio.h>

#include "output.h"

/* The style of a service's verdict. A service that would not fail over is never good. */
enum output_style page_services_style(const json_t *status, const json_t *service);

/* Writes "VIP 192.0.2.10/24", or nothing. */
void page_services_write_vips(FILE *out, const json_t *service);

void page_services_write(FILE *out, const json_t *status);

#endif
