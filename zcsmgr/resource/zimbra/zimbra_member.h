/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Judges whether a process is one of the suite's servers. These are
 * - processes of the suite's user whose current directory, program or an open file is in the
 *   suite's directory,
 * - processes of other users that run a program from there,
 * unless a person has started them: then a login, a terminal or another user's program is above
 * them, and not only process 1, which adopts a server. So a shell is no server, nor is what runs in
 * it. But if that is one of the suite's scripts that start servers, such as zmcontrol, the script
 * and what it starts count.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_MEMBER_H
#define ZCSMGR_RESOURCE_ZIMBRA_MEMBER_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#include "driver.h"
#include "proc.h"

struct zimbra_process {
	struct proc_facts facts;
	uid_t uid, effective_uid;
	bool in_cgroup; /* in the payload's */
	bool database;	/* it must end after the others, which use it */
};

struct zimbra_suite {
	uid_t uid; /* its user's; -1: there is none */
	char path[PATH_MAX];
	dev_t hidden; /* the file system that is hidden below the mount point; 0: none is mounted */
};

/* Returns false if there is no such process. */
bool zimbra_member_read(pid_t pid, struct zimbra_process *process);

void zimbra_member_find_suite(const struct driver_context *context, struct zimbra_suite *suite);

/* Whether a script of that name starts and stops servers. */
bool zimbra_member_is_control_script(const char *name);

/* If the process is a server, its facts are filled in. */
bool zimbra_member_is_server(const struct zimbra_suite *suite, pid_t pid,
			     struct zimbra_process *process);

#endif
