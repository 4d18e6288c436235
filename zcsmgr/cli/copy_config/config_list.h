/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the configuration files of this node that must be identical on all nodes. */
#ifndef ZCSMGR_CLI_CONFIG_LIST_H
#define ZCSMGR_CLI_CONFIG_LIST_H

#include <jansson.h>

#include "config.h"

#define CONFIG_LIST_COROSYNC "/etc/corosync/corosync.conf"
#define CONFIG_LIST_AUTHKEY  "/etc/corosync/authkey"
#define CONFIG_LIST_ZCSMGR   "/etc/zcsmgr/zcsmgr.conf"

enum { CONFIG_LIST_DRBD = 3 }; /* the index in paths at which DRBD's files begin */

struct config_list {
	json_t *paths;	  /* first that of corosync.conf; not all need exist */
	size_t commands;  /* the index in paths from which on they are alert commands */
	json_t *left_out; /* what cannot be copied, in the form of config_list_leave_out() */
	char adjust[512]; /* the command that makes DRBD reread its files */
};

/* False: zcsmgr.conf or DRBD's configuration has an error, so the files are not known. The caller
   releases both arrays in either case. */
bool config_list_find(struct config_list *list, struct config_error *refused);

/* Notes a file that does not exist yet, as {"path", "state": "missing here", "text": the fix}. */
void config_list_leave_out(json_t *left_out, const char *path, const char *fix);

#endif
