/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_process.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "cgroup.h"
#include "clocks.h"
#include "text.h"
#include "zimbra_timing.h"

enum { DESCRIBED = 4 };

/* ---- finding processes ---------------------------------------------------------------------- */

static void add(struct zimbra_processes *found, const struct zimbra_process *process)
{
	if (found->count < ZIMBRA_PROCESSES) /* the rest will be found when some have ended */
		found->list[found->count++] = *process;
}

static bool is_protected(pid_t pid)
{
	return pid <= 1 || pid == getpid() || pid == getppid();
}

static bool add_member(pid_t pid, void *data)
{
	struct zimbra_process process;

	if (!is_protected(pid) && zimbra_member_read(pid, &process)) {
		process.in_cgroup = true;
		add(data, &process);
	}
	return true;
}

bool zimbra_process_is_found(const struct zimbra_processes *found, pid_t pid)
{
	for (unsigned i = 0; i < found->count; i++)
		if (found->list[i].facts.pid == pid)
			return true;
	return false;
}

static void find_elsewhere(const struct zimbra_install *install, struct zimbra_processes *found)
{
	struct zimbra_process process;
	pid_t pid;

	proc_each(pid)
		if (!is_protected(pid) && !zimbra_process_is_found(found, pid) &&
		    zimbra_member_is_server(install, pid, &process))
			add(found, &process);
}

const struct zimbra_processes *zimbra_process_find(const struct driver_context *context)
{
	/* Static, because it is too large for the stack. A driver has only one thread. */
	static struct zimbra_processes found;
	struct zimbra_install install;

	found.count = 0;
	if (context->payload_cgroup)
		cgroup_each_except(context->payload_cgroup, DRIVER_OCF_CGROUP, add_member, &found);
	zimbra_member_find_install(context, &install);
	find_elsewhere(&install, &found);
	return &found;
}

bool zimbra_process_await_end(const struct driver_context *context, uint64_t end_ms)
{
	while (zimbra_process_find(context)->count != 0) {
		if (monotonic_ms() >= end_ms)
			return false;
		sleep_ms(ZIMBRA_POLL_MS);
	}
	return true;
}

/* ---- signals, and moves between cgroups ----------------------------------------------------- */

/* What to do with processes. */
struct action {
	int signal;
	bool database_too;
	const char *cgroup; /* if set: move processes into this cgroup, and send no signal */
};

static bool concerns(const struct action *action, const struct zimbra_process *process)
{
	return action->cgroup ? !process->in_cgroup : action->database_too || !process->database;
}

/* If the kernel refuses it, the process stays where it is. */
static void move(const char *cgroup, int folder, pid_t pid)
{
	char path[CGROUP_PATH_SIZE + 16];
	int fd;

	snprintf(path, sizeof(path), "%s/cgroup.procs", cgroup);
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return;
	if (faccessat(folder, "stat", F_OK, 0) == 0)
		dprintf(fd, "%d", pid);
	close(fd);
}

/*
 * Acts on processes through descriptors of /proc/PID. These are opened before the processes are
 * searched for a second time. So if a pid has passed to another process, either that process is not
 * found again, or the descriptor is no longer valid. Returns how many processes it concerns.
 */
static unsigned act(const struct driver_context *context, const struct action *action)
{
	/* The number of open files is limited. The next call acts on the rest. */
	enum { AT_ONCE = 256 };
	const struct zimbra_processes *found = zimbra_process_find(context);
	pid_t pids[AT_ONCE];
	int folders[AT_ONCE];
	unsigned count = 0, all = 0;

	for (unsigned i = 0; i < found->count; i++) {
		if (!concerns(action, &found->list[i]) || all++ >= AT_ONCE)
			continue;
		pids[count] = found->list[i].facts.pid;
		folders[count++] = proc_open(found->list[i].facts.pid);
	}
	if (count > 0)
		found = zimbra_process_find(context);
	for (unsigned i = 0; i < count; i++) {
		if (folders[i] < 0)
			continue;
		if (zimbra_process_is_found(found, pids[i]) && action->cgroup)
			move(action->cgroup, folders[i], pids[i]);
		else if (zimbra_process_is_found(found, pids[i]))
			proc_signal(folders[i], pids[i], action->signal);
		close(folders[i]);
	}
	return all;
}

unsigned zimbra_process_signal(const struct driver_context *context, int number, bool database_too)
{
	return act(context, &(struct action){.signal = number, .database_too = database_too});
}

void zimbra_process_gather(const struct driver_context *context)
{
	if (context->payload_cgroup)
		act(context, &(struct action){.cgroup = context->payload_cgroup});
}

void zimbra_process_describe(const struct zimbra_processes *processes, char *text, size_t size)
{
	text[0] = '\0';
	for (unsigned i = 0; i < processes->count && i < DESCRIBED; i++)
		text_join(text, size, ", ", "%s %d", processes->list[i].facts.name,
			  processes->list[i].facts.pid);
	if (processes->count > DESCRIBED)
		text_append(text, size, " and %u more", processes->count - DESCRIBED);
}
