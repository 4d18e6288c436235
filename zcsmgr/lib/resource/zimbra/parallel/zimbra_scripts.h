/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs Zimbra's scripts as the Zimbra user, several at a time. Each script would launch two JVMs to
 * read localconfig.xml, unless it finds the settings in its environment. So they are read once.
 * They include passwords, and must never be logged.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_SCRIPTS_H
#define ZCSMGR_RESOURCE_ZIMBRA_SCRIPTS_H

#include "zimbra_installed.h"

struct zimbra_scripts {
	const struct driver_context *context;
	char *text; /* of the environment */
	size_t size;
};

struct zimbra_script {
	pid_t pid; /* 0: it is not running */
	int output;
	/* After it has ended: */
	int code; /* as from program_run() */
	uint64_t ended_ms;
	char last_line[96];
};

/* Reads the settings. Returns false if that fails. */
bool zimbra_scripts_open(struct zimbra_scripts *scripts, const struct driver_context *context,
			 uint64_t end_ms, char why[ZIMBRA_WHY_SIZE]);
bool zimbra_scripts_allow_parallel(const struct zimbra_scripts *scripts, char why[ZIMBRA_WHY_SIZE]);
void zimbra_scripts_close(struct zimbra_scripts *scripts);

/* command: a program below Zimbra's directory and up to two arguments. cgroup may be NULL. */
void zimbra_scripts_begin(const struct zimbra_scripts *scripts, struct zimbra_script *script,
			  const char *const command[3], const char *cgroup);

/* Does not wait. From end_ms on it kills the script, but not the servers that the script launched.
 */
bool zimbra_scripts_has_ended(struct zimbra_script *script, uint64_t end_ms);
void zimbra_scripts_wait(struct zimbra_script *script, uint64_t end_ms);

/* Runs a short command, and logs its failure. */
void zimbra_scripts_run(const struct zimbra_scripts *scripts, const char *const command[3],
			uint64_t end_ms);

#endif
