/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The nodes on the status page, and the links to their own pages. */
#ifndef ZCSMGR_WEB_PAGE_NODES_H
#define ZCSMGR_WEB_PAGE_NODES_H

#include <jansson.h>
#include <stdio.h>

void page_nodes_write(FILE *out, const json_t *status);

/* host: the Host header of the request, or NULL. */
void page_nodes_write_links(FILE *out, const json_t *status, const char *host);

#endif
