/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "clocks.h"
#include "mount_users_search.h"
#include "text.h"

enum {
	IDLE_GRACE_MS = 1000, /* grace time of an idle user, such as a shell */
	NAMED = 3,	      /* users named in a message */
	ENTRY_SIZE = 128,
};

static const struct {
	enum mount_users_way way;
	const char *name;
} ways[] = {
	{MOUNT_USERS_DIRECTORY, "current directory"},
	{MOUNT_USERS_ROOT, "root directory"},
	{MOUNT_USERS_PROGRAM, "executable"},
	{MOUNT_USERS_FILE, "open file"},
	{MOUNT_USERS_MEMORY, "mapped file"},
	{MOUNT_USERS_SOCKET, "socket"},
	{MOUNT_USERS_MOUNT, "mount in its own mount namespace"},
	{MOUNT_USERS_WAITING, "file descriptor queued in a socket"},
};

struct scan {
	struct mount_users_search search;
	struct mount_users_family family;
	int signal;
	const struct mount_users *before;
	struct mount_users *found;
	int folders[MOUNT_USERS_MAX]; /* of the processes in found: descriptors of /proc/PID */
};

/* ---- killing a process ---------------------------------------------------------------------- */

static uint64_t signalled_ms(const struct mount_users *before,
			     const struct mount_users_process *process)
{
	for (unsigned i = 0; i < before->count && i < MOUNT_USERS_MAX; i++)
		if (before->list[i].process.facts.pid == process->facts.pid &&
		    before->list[i].process.facts.start == process->facts.start)
			return before->list[i].signalled_ms;
	return 0;
}

/*
 * Interactive shells ignore SIGTERM, but exit on SIGHUP. sudo forwards either signal to its
 * command. That may be `zcsmgr move`, which ignores SIGHUP and keeps waiting for its result.
 */
static int choose_signal(const struct mount_user *user, int signal, uint64_t now_ms)
{
	bool idle = !(user->ways & ~(unsigned)(MOUNT_USERS_DIRECTORY | MOUNT_USERS_MOUNT));

	if (signal != SIGTERM)
		return signal;
	if (user->signalled_ms == 0)
		return idle && user->process.facts.has_terminal ? SIGHUP : SIGTERM;
	return idle && now_ms >= user->signalled_ms + IDLE_GRACE_MS ? SIGKILL : 0;
}

/* Adds a process to a text of MOUNT_USERS_KILLED_SIZE. False: there is no room. */
static bool add(char *text, const struct mount_users_process *process)
{
	char entry[ENTRY_SIZE];

	mount_users_process_describe(process, entry, sizeof(entry));
	if (strlen(text) + strlen(entry) + 3 > MOUNT_USERS_KILLED_SIZE)
		return false;
	text_join(text, MOUNT_USERS_KILLED_SIZE, ", ", "%s", entry);
	return true;
}

static void remember_killed(struct mount_users_killed *killed,
			    const struct mount_users_process *process)
{
	char part[MOUNT_USERS_SERVICE_SIZE + 4];

	/* One process of a service is enough to name it. */
	snprintf(part, sizeof(part), ", %s)", process->service);
	if (process->service[0] && strstr(killed->services, part))
		return;
	if (!add(process->service[0] ? killed->services : killed->others, process))
		killed->more++;
}

static void kill_user(const struct scan *scan, int folder, struct mount_user *user)
{
	uint64_t now_ms = monotonic_ms();
	int signal;

	user->signalled_ms = signalled_ms(scan->before, &user->process);
	signal = choose_signal(user, scan->signal, now_ms);
	if (signal == 0)
		return;
	/* The signal goes through the descriptor, so it cannot hit another process that got the
	   same pid meanwhile. */
	proc_signal(folder, user->process.facts.pid, signal);
	if (user->signalled_ms != 0)
		return;
	user->signalled_ms = now_ms;
	remember_killed(&scan->found->killed, &user->process);
}

/* ---- all processes -------------------------------------------------------------------------- */

/* folder is a descriptor of /proc/PID. Returns whether it must stay open. */
static bool visit(struct scan *scan, pid_t pid, int folder)
{
	struct mount_user user = {0};

	/* If the pid has been reused, nothing is found through the old descriptor. */
	if (!proc_facts(pid, &user.process.facts))
		return false;
	user.ways = mount_users_search(&scan->search, folder, pid);
	if (user.ways == 0)
		return false;
	mount_users_process_identify(folder, &user.process);
	if (user.ways & MOUNT_USERS_FREED)
		add(scan->found->freed, &user.process);
	user.ways &= ~(unsigned)MOUNT_USERS_FREED;
	/* Read the name again: the process may have begun a search of its own meanwhile. */
	if (user.ways == 0 || !proc_facts(pid, &user.process.facts))
		return false;
	user.spared = mount_users_process_spared(&user.process, &scan->family);
	if (scan->found->count++ >= MOUNT_USERS_MAX)
		return false;
	scan->found->list[scan->found->count - 1] = user;
	scan->folders[scan->found->count - 1] = folder;
	return true;
}

/*
 * Signals only after the scan, because the exit of a shell takes the terminal from its children.
 * While any process uses the file system, those that merely have it mounted in their mount
 * namespace are left alone: it can be unmounted there once it is idle.
 */
static void kill_all(const struct scan *scan)
{
	struct mount_user *list = scan->found->list;
	unsigned count = MIN(scan->found->count, MOUNT_USERS_MAX);
	bool used = false;

	for (unsigned i = 0; i < count; i++)
		used = used || list[i].ways != MOUNT_USERS_MOUNT;
	for (unsigned i = 0; i < count; i++) {
		if (!list[i].spared && !(used && list[i].ways == MOUNT_USERS_MOUNT))
			kill_user(scan, scan->folders[i], &list[i]);
		close(scan->folders[i]);
	}
}

static int visit_all(struct scan *scan)
{
	DIR *proc = opendir("/proc");
	int folder;
	pid_t pid;

	scan->found->count = 0;
	if (!proc)
		return -1;
	mount_users_process_mark_search();
	mount_users_process_family(&scan->family);
	proc_each_in(pid, proc) {
		folder = proc_open(pid);
		if (folder >= 0 && !visit(scan, pid, folder))
			close(folder);
	}
	kill_all(scan);
	return 0;
}

int mount_users_signal(const struct mount_users_place *at, bool unmounted, int signal,
		       struct mount_users *users)
{
	struct mount_users before = *users;
	struct scan scan = {.search = {.at = *at, .unmounted = unmounted},
			    .signal = signal,
			    .before = &before,
			    .found = users};

	mount_users_sockets(at, users->hidden, &scan.search.sockets);
	mount_users_namespaces_begin(&scan.search.namespaces, at->device, signal != 0);
	if (visit_all(&scan) != 0)
		return -1;
	users->hidden = users->hidden || users->count == 0;
	return 0;
}

int mount_users_open(const char *path, struct mount_users *users)
{
	const struct mount_users nobody = {0};
	struct scan scan = {.search = {.path = path}, .before = &nobody, .found = users};

	return visit_all(&scan);
}

bool mount_users_can_exit(const struct mount_users *users)
{
	for (unsigned i = 0; i < users->count && i < MOUNT_USERS_MAX; i++)
		if (!users->list[i].spared)
			return true;
	return users->count > MOUNT_USERS_MAX;
}

/* ---- description ---------------------------------------------------------------------------- */

static void describe_ways(unsigned found, char *text, size_t size)
{
	const char *separator = "";

	for (size_t i = 0; i < sizeof(ways) / sizeof(ways[0]); i++) {
		if (!(found & ways[i].way))
			continue;
		text_append(text, size, "%s%s", separator, ways[i].name);
		separator = ", ";
	}
}

void mount_users_describe(const struct mount_users *users, char *text, size_t size)
{
	text[0] = '\0';
	for (unsigned i = 0; i < users->count && i < NAMED; i++) {
		const struct mount_user *user = &users->list[i];

		text_join(text, size, ", ", "%s (%d: ", user->process.facts.name,
			  user->process.facts.pid);
		describe_ways(user->ways, text, size);
		text_append(text, size, "%s)", user->spared ? "; never killed" : "");
	}
	if (users->count > NAMED)
		text_append(text, size, " and %u more", users->count - NAMED);
}
