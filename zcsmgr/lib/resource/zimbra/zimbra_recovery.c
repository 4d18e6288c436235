/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_recovery.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "text.h"
#include "zimbra_note.h"
#include "zimbra_process.h"
#include "zimbra_servers.h"
#include "zimbra_timing.h"

enum {
	SAMPLES = 6, /* in each zimbra_grace_ms() */
	/* A database that is stuck still writes error messages. */
	DATABASE_STEP_BYTES = 1024 * 1024,
};

/* ---- the evidence --------------------------------------------------------------------------- */

/* Only the end of the path is compared, because directories may be links to other file systems. */
static bool is_open_as(pid_t pid, int fd, const char *name)
{
	char path[64], target[PATH_MAX];
	size_t size = strlen(name);
	ssize_t length;

	snprintf(path, sizeof(path), "/proc/%d/fd/%d", pid, fd);
	length = readlink(path, target, sizeof(target));
	return length >= (ssize_t)size && memcmp(target + length - size, name, size) == 0;
}

/* InnoDB uses pread(), asynchronous I/O or mmap(), so its file positions do not move. The first two
   counters miss the last two ways, and the others miss reads from the page cache. */
static uint64_t transferred_bytes(pid_t pid, const char *name)
{
	char io[512];

	(void)name;
	if (proc_read(pid, "io", io, sizeof(io)) <= 0)
		return 0;
	return strtoull(text_after(io, "rchar:"), NULL, 10) +
	       strtoull(text_after(io, "wchar:"), NULL, 10) +
	       strtoull(text_after(io, "\nread_bytes:"), NULL, 10) +
	       strtoull(text_after(io, "\nwrite_bytes:"), NULL, 10);
}

/* A position at the end is the writer's, which moves with every delivery. The size is read first,
   so that the writer is never found before the end. */
static uint64_t read_position(pid_t pid, const char *name)
{
	uint64_t furthest = 0, position;
	char path[64], info[64];
	struct stat file;
	int fd;

	proc_each_file(fd, pid) {
		snprintf(path, sizeof(path), "/proc/%d/fd/%d", pid, fd);
		if (!is_open_as(pid, fd, name) || stat(path, &file) != 0)
			continue;
		snprintf(path, sizeof(path), "fdinfo/%d", fd);
		position = proc_read(pid, path, info, sizeof(info)) > 0
				   ? strtoull(text_after(info, "pos:"), NULL, 10)
				   : 0;
		if (position < (uint64_t)file.st_size)
			furthest = MAX(furthest, position);
	}
	return furthest;
}

static const struct evidence {
	enum zimbra_server server;
	const char *file; /* the end of the path of a file that it has open while it recovers */
	uint64_t (*measure)(pid_t pid, const char *file);
	uint64_t step_bytes; /* the least that counts as progress */
} evidence[ZIMBRA_RECOVERING_SERVERS] = {
	{ZIMBRA_MYSQL, "/ibdata1", transferred_bytes, DATABASE_STEP_BYTES},
	{ZIMBRA_MAILBOXD, "/redo.log", read_position, 1},
};

static bool has_open(pid_t pid, const char *name)
{
	int fd;

	proc_each_file(fd, pid)
		if (is_open_as(pid, fd, name))
			return true;
	return false;
}

/* The oldest: zmcontrol launches more databases while the first one has not written its pid. */
static void find_process(const struct driver_context *context, const char *file,
			 struct proc_facts *oldest)
{
	const struct zimbra_processes *processes = zimbra_process_find(context);

	for (unsigned i = 0; i < processes->count; i++) {
		const struct proc_facts *each = &processes->list[i].facts;

		if ((oldest->pid == 0 || each->start < oldest->start) && has_open(each->pid, file))
			*oldest = *each;
	}
}

static bool has_advanced(const struct driver_context *context, const struct evidence *by,
			 struct zimbra_recovering *server)
{
	struct proc_facts now;
	uint64_t bytes;

	if (server->process.pid == 0) {
		find_process(context, by->file, &server->process);
		if (server->process.pid != 0)
			server->bytes = by->measure(server->process.pid, by->file);
		return false;
	}
	if (!proc_facts(server->process.pid, &now) || now.start != server->process.start)
		return false;
	bytes = by->measure(now.pid, by->file);
	if (bytes < server->bytes + by->step_bytes)
		return false;
	server->bytes = bytes;
	return true;
}

/* ---- the deadline --------------------------------------------------------------------------- */

static uint32_t longest_s(const struct driver_context *context)
{
	return config_longest_start_ms(context->resource) / 1000;
}

static uint32_t spare_ms(const struct zimbra_recovery *recovery,
			 const struct driver_context *context)
{
	const struct resource_config *resource = context->resource;

	return config_longest_start_ms(resource) - resource->start_timeout_ms -
	       recovery->extended_ms;
}

/* An ordinary start reads these files too, but not for as long as zimbra_grace_ms(). */
static void extend(struct zimbra_recovery *recovery, struct driver_context *context)
{
	uint32_t more_ms = (uint32_t)MIN(recovery->pending_ms, spare_ms(recovery, context));

	if ((recovery->extended_ms == 0 && more_ms < zimbra_grace_ms(context)) ||
	    context->extend(context, more_ms) != 0)
		return;
	context->deadline_ms += more_ms;
	recovery->extended_ms += more_ms;
	recovery->pending_ms = 0;
	if (spare_ms(recovery, context) == 0)
		zimbra_note(context,
			    "the crash recovery has used up the limit of %" PRIu32
			    " s for a start; to give it more time, raise start_timeout",
			    longest_s(context));
}

/* Logs when a server begins to suspend the timeout, and when it no longer does. */
static void announce(const struct zimbra_recovery *recovery, struct driver_context *context,
		     enum zimbra_server which, struct zimbra_recovering *server, uint32_t up)
{
	const char *name = zimbra_servers[which].name;
	bool recovering = server->progress_ms != 0 && recovery->extended_ms != 0;

	if (recovering == server->announced)
		return;
	server->announced = recovering;
	if (recovering)
		zimbra_note(context,
			    "%s is recovering from a crash; start_timeout is suspended "
			    "while it makes progress, for a start of at most %" PRIu32 " s",
			    name, longest_s(context));
	else
		zimbra_note(context, "%s %s; start_timeout was extended by %" PRIu32 " s", name,
			    up & ZIMBRA_BIT(which) ? "has recovered"
						   : "shows no more progress of its recovery",
			    (recovery->extended_ms + 500) / 1000);
}

/* Returns whether a server has made progress. A pause shorter than the grace ends no recovery. */
static bool sample(struct zimbra_recovery *recovery, const struct driver_context *context,
		   uint32_t silent, uint64_t now_ms)
{
	bool advanced = false, active = false;

	for (unsigned i = 0; i < ZIMBRA_RECOVERING_SERVERS; i++) {
		struct zimbra_recovering *server = &recovery->servers[i];
		bool is_silent = silent & ZIMBRA_BIT(evidence[i].server);

		if (is_silent && has_advanced(context, &evidence[i], server)) {
			server->progress_ms = now_ms;
			advanced = true;
		} else if (!is_silent || now_ms > server->progress_ms + zimbra_grace_ms(context)) {
			server->progress_ms = 0;
		}
		active = active || server->progress_ms != 0;
	}
	if (!active)
		recovery->counted_ms = recovery->pending_ms = 0;
	return advanced;
}

bool zimbra_recovery_is_due(const struct zimbra_recovery *recovery,
			    const struct driver_context *context, uint64_t now_ms)
{
	return context->extend &&
	       now_ms >= recovery->sampled_ms + zimbra_grace_ms(context) / SAMPLES;
}

void zimbra_recovery_follow(struct zimbra_recovery *recovery, struct driver_context *context,
			    uint32_t enabled, uint32_t up, uint64_t now_ms)
{
	recovery->sampled_ms = now_ms;
	if (sample(recovery, context, enabled & ~up, now_ms)) {
		if (recovery->counted_ms != 0)
			recovery->pending_ms += now_ms - recovery->counted_ms;
		recovery->counted_ms = now_ms;
		if (spare_ms(recovery, context) > 0)
			extend(recovery, context);
	}
	for (unsigned i = 0; i < ZIMBRA_RECOVERING_SERVERS && spare_ms(recovery, context) > 0; i++)
		announce(recovery, context, evidence[i].server, &recovery->servers[i], up);
}
