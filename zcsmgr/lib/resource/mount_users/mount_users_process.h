/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Describes a process, and decides whether it may be killed. */
#ifndef ZCSMGR_MOUNT_USERS_PROCESS_H
#define ZCSMGR_MOUNT_USERS_PROCESS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "proc.h"

enum {
	MOUNT_USERS_SERVICE_SIZE = 64,
	MOUNT_USERS_FAMILY = 32,
};

struct mount_users_process {
	struct proc_facts facts;
	bool root; /* root started it, and it runs as root: not a setuid program */
	uid_t user;
	char service[MOUNT_USERS_SERVICE_SIZE]; /* systemd's service to which it belongs, or "" */
};

/* A process and its ancestors. */
struct mount_users_family {
	unsigned count;
	pid_t pids[MOUNT_USERS_FAMILY];
};

/* Reads the user and the service. folder is a descriptor of /proc/PID. */
void mount_users_process_identify(int folder, struct mount_users_process *process);

/* Finds this process and its ancestors. */
void mount_users_process_family(struct mount_users_family *family);

/*
 * Call this before opening the files, sockets or mount namespaces of other processes. That makes
 * this process a user of their file systems for a moment, and a concurrent stop of one of them
 * would kill it. The mark is the process name, which children inherit until they execute a program.
 * It is never removed, because the other stop reads it some time after it has seen the use.
 */
void mount_users_process_mark_search(void);

/* Whether the process must not be signalled. */
bool mount_users_process_spared(const struct mount_users_process *process,
				const struct mount_users_family *family);

/* Writes "fail2ban-server (812, root, fail2ban.service)". */
void mount_users_process_describe(const struct mount_users_process *process, char *text,
				  size_t size);

/* ---- for unit tests ---- */

/* Parses the "Uid:" line of /proc/PID/status into a struct mount_users_process. Returns false for
   any other line. */
bool mount_users_process_parse_user(const char *line, void *process);
/* Parses the systemd service from a line of /proc/PID/cgroup into a buffer of
   MOUNT_USERS_SERVICE_SIZE. Returns false if the line names none. */
bool mount_users_process_parse_service(const char *line, void *service);

#endif
