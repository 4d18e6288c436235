/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The queries of `zcsmgr copy-config --apply`; query.h has their answers. Each returns NULL after
   it has printed an error. */
#ifndef ZCSMGR_QUERY_CHANGE_H
#define ZCSMGR_QUERY_CHANGE_H

#include <jansson.h>

json_t *query_change_stacks(const char *in_force_path, const char *edited_path);
/* parts ends with NULL. */
json_t *query_change_parts(const char *config_path, const char *node, char **parts);
json_t *query_change_quorum_client(const char *config_path);

#endif
