/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A cgroup and the processes in it. This uses only the file cgroup.procs, which is the same in
 * versions 1 and 2 and in every kernel since 4.18. The newer cgroup.kill is not used: some kernels
 * remember it, and kill processes that are created in that cgroup later.
 */
#ifndef ZCSMGR_CGROUP_H
#define ZCSMGR_CGROUP_H

#include <stdbool.h>
#include <sys/types.h>

enum { CGROUP_PATH_SIZE = 512 };

/*
 * Moves the calling process, which must have only one thread, into the cgroup. Returns 0, or -1
 * with errno. This may take 20 ms, since the kernel synchronises all processors.
 */
int cgroup_enter(const char *path);

/* The file to which cgroup_enter() writes "0". Returns its descriptor, or -1 with errno. */
int cgroup_open_procs(const char *path);

/*
 * Calls visit for each process in the cgroup and below it, until visit returns false. Zombies and
 * processes of other pid namespaces are left out. Returns 0 if all were visited, also if the cgroup
 * does not exist; 1 if visit returned false; -1 with errno if there may be more processes.
 */
int cgroup_each(const char *path, bool (*visit)(pid_t pid, void *data), void *data);

/* Returns a process in the cgroup or below it; 0: there is none, or no such cgroup; -1 with errno:
   it is not known. */
pid_t cgroup_first(const char *path);

/* Sends SIGKILL to all processes in the cgroup and below it, except the caller. They may fork
   meanwhile, so call this again until none is left. */
void cgroup_kill(const char *path);

/* The same as cgroup_each() and cgroup_kill(), but without the child cgroups whose names begin with
   prefix. */
int cgroup_each_except(const char *path, const char *prefix, bool (*visit)(pid_t pid, void *data),
		       void *data);
void cgroup_kill_except(const char *path, const char *prefix);

/* Writes DIRECTORY/NAME. Returns 0, or -1 with errno if that does not fit. */
int cgroup_join(char *path, size_t size, const char *directory, const char *name);

#endif
