/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds and signals Zimbra's processes on this host. These are all processes in the service's
 * payload cgroup, and the servers that run elsewhere, because an administrator started them
 * manually (zimbra_member.h). No other process is ever signalled, even if it has got the pid of one
 * that has ended.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_PROCESS_H
#define ZCSMGR_RESOURCE_ZIMBRA_PROCESS_H

#include <stdbool.h>
#include <sys/types.h>

#include "driver.h"
#include "zimbra_member.h"

enum { ZIMBRA_PROCESSES = 4096 }; /* limit of the processes tracked at a time */

struct zimbra_processes {
	unsigned count;
	struct zimbra_process list[ZIMBRA_PROCESSES];
};

/* Finds them all. The result is valid until the next call. */
const struct zimbra_processes *zimbra_process_find(const struct driver_context *context);

bool zimbra_process_is_found(const struct zimbra_processes *found, pid_t pid);

/* Waits until no process is left, or until end_ms. Returns whether none is. */
bool zimbra_process_await_end(const struct driver_context *context, uint64_t end_ms);

/* Sends a signal to all of them, but to the database only if database_too. Returns how many there
   are. */
unsigned zimbra_process_signal(const struct driver_context *context, int number, bool database_too);

/*
 * Moves servers that run elsewhere to the payload cgroup, if there is one. They get into a login
 * session if an administrator starts them, and on hosts whose sudo has pam_systemd also if they are
 * started by Zimbra's own sudo. systemd ends such sessions early at a shutdown, before zcsmgr can
 * stop Zimbra cleanly, and may end them at a logout.
 */
void zimbra_process_gather(const struct driver_context *context);

/* Names the first ones: "java 812, mysqld 640 and 3 more". */
void zimbra_process_describe(const struct zimbra_processes *processes, char *text, size_t size);

#endif
