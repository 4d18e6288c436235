/* SPDX-License-Identifier: GPL-2.0-or-later */
/* zcsmgr-resource: runs the resource drivers, for the daemon or by hand. */
#ifndef ZCSMGR_RESOURCE_HELPER_H
#define ZCSMGR_RESOURCE_HELPER_H

#include "driver.h"
#include "task.h"

/* Does a task of the daemon, and reports in records. */
void resource_serve(struct task *task);

/* Runs a command line, and returns the exit code. */
int resource_by_hand(int argc, char **argv);

/* Why the resource must not be changed by hand here, and the way out. NULL: it may. */
const char *resource_refusal(const struct driver_context *context);

/* Who holds the daemon's lock, in root's view of the file systems. -1: nobody; 0: a process of
   another PID namespace. */
pid_t resource_daemon_pid(const char *root, const char *run_directory);

/* The running daemon's payload cgroup of the service; NULL: there is none. */
const char *resource_payload_cgroup(const struct service_config *service);

#endif
