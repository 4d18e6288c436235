/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shows in which lines a configuration file differs between two nodes, without secrets. */
#ifndef ZCSMGR_CLI_CONFIG_DIFFERENCE_H
#define ZCSMGR_CLI_CONFIG_DIFFERENCE_H

#include <jansson.h>
#include <stdbool.h>

/* Returns texts such as "- token: 3000", (only on the peer) and "+ token: 1000" (only on this
   node). here and there are a FILE of config_files.h. Comments are never shown. only_keys: the file
   is zcsmgr.conf, in which any value may be a password, so none is shown. */
json_t *config_difference(const json_t *here, const json_t *there, bool only_keys);

#endif
