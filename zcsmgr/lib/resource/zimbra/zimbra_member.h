/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whether a process is one of Zimbra's servers. Servers are:
 * - processes of the Zimbra user whose current directory, executable or an open file is in Zimbra's
 *   directory;
 * - processes of other users whose executable is there.
 *
 * Processes that a person has started are excluded. Their ancestors include a login, a terminal or
 * another user's program, whereas a server is adopted by process 1. So neither a shell nor a
 * command in it is a server. Zimbra's control scripts, such as zmcontrol, are the exception: they
 * and their children count.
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
	bool in_cgroup; /* in the payload cgroup */
	bool database;	/* it must stop after the others, which use it */
};

struct zimbra_install {
	uid_t uid; /* of the Zimbra user; -1: no such user */
	char path[PATH_MAX];
	dev_t hidden; /* the file system that is hidden below the mount point; 0: none is mounted */
};

/* Whether the process is in another PID namespace. A Zimbra there is not the service's. */
bool zimbra_member_is_in_container(pid_t pid);

/* Returns false if there is no such process. */
bool zimbra_member_read(pid_t pid, struct zimbra_process *process);

void zimbra_member_find_install(const struct driver_context *context,
				struct zimbra_install *install);

/* Whether a script of that name starts and stops servers. */
bool zimbra_member_is_control_script(const char *name);

/* If the process is a server, its facts are filled in. */
bool zimbra_member_is_server(const struct zimbra_install *install, pid_t pid,
			     struct zimbra_process *process);

#endif
