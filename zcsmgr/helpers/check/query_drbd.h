/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_QUERY_DRBD_H
#define ZCSMGR_QUERY_DRBD_H

#include <jansson.h>

/* The query `drbd` of query.h. Returns NULL after a message on stderr if the state is unknown. */
json_t *query_drbd(const char *resource, int volume, const char *config_path);

#endif
