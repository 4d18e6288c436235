/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The server that is being checked, how a check queries it, and the check of each server. */
#ifndef ZCSMGR_DURABILITY_SERVER_H
#define ZCSMGR_DURABILITY_SERVER_H

#include <pwd.h>

#include "driver.h"

struct durability_server {
	const struct driver_context *context;
	struct driver_report *report;
	const char *title; /* "PostgreSQL" */
	const char *unit;  /* NULL: an OCF agent runs the server */
	pid_t main_pid;	   /* of the unit, or 0 */
	/* It should answer: its unit is active, or its agent's file systems are mounted. */
	bool is_started;
	bool has_disks; /* the service's file systems are mounted on this node */
};

/* The value of an option of the OCF agent, or `otherwise`. */
const char *durability_option(const struct durability_server *server, const char *name,
			      const char *otherwise);

/*
 * Runs one of the server's tools, as user, or as root if that is NULL. Returns its output, which is
 * valid until the next call. On failure returns NULL and, if the server is started, reports a
 * warning that ends with fix. Without a fix, nothing is reported.
 */
char *durability_ask(const struct durability_server *server, const struct passwd *user,
		     const char *const *argv, const char *fix);

/* data_path_validate(), except that everything passes where the file systems are not mounted. */
bool durability_check_data(const struct durability_server *server, const char *what,
			   const char *path);

/* ---- the checks, of which durability.c chooses one ------------------------------------------ */

void durability_check_postgresql(struct durability_server *server);
void durability_check_dovecot(struct durability_server *server);
void durability_check_postfix(struct durability_server *server);
void durability_check_nfs_server(struct durability_server *server);
void durability_check_nfs_export(struct durability_server *server);

#endif
