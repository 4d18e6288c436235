/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_recovery.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "clocks.h"
#include "text.h"
#include "zimbra.h"
#include "zimbra_process.h"
#include "zimbra_progress.h"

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

static uint32_t spare_ms(const struct zimbra_progress *progress)
{
	const struct resource_config *resource = progress->context->resource;

	return config_longest_start_ms(resource) - resource->start_timeout_ms -
	       progress->recovery.extended_ms;
}

/* An ordinary start reads these files too, but not for as long as zimbra_grace_ms(). */
static void extend(struct zimbra_progress *progress)
{
	struct zimbra_recovery *recovery = &progress->recovery;
	struct driver_context *context = progress->context;
	uint32_t more_ms = (uint32_t)MIN(recovery->pending_ms, spare_ms(progress));

	if ((recovery->extended_ms == 0 && more_ms < zimbra_grace_ms(context)) ||
	    context->extend(context, more_ms) != 0)
		return;
	context->deadline_ms += more_ms;
	recovery->extended_ms += more_ms;
	recovery->pending_ms = 0;
	if (spare_ms(progress) == 0)
		zimbra_progress_note(progress,
				     "the crash recovery has used up the limit of %" PRIu32
				     " s for a start; to give it more time, raise start_timeout",
				     longest_s(context));
}

/* Logs when a server begins to suspend the timeout, and when it no longer does. */
static void announce(struct zimbra_progress *progress, enum zimbra_server which,
		     struct zimbra_recovering *server)
{
	const char *name = zimbra_servers[which].name;
	bool recovering = server->progress_ms != 0 && progress->recovery.extended_ms != 0;

	if (recovering == server->announced)
		return;
	server->announced = recovering;
	if (recovering)
		zimbra_progress_note(progress,
				     "%s is recovering from a crash; start_timeout is suspended "
				     "while it makes progress, for a start of at most %" PRIu32
				     " s",
				     name, longest_s(progress->context));
	else
		zimbra_progress_note(progress, "%s %s; start_timeout was extended by %" PRIu32 " s",
				     name,
				     progress->in_state[SERVER_UP] & ZIMBRA_BIT(which)
					     ? "has recovered"
					     : "shows no more progress of its recovery",
				     (progress->recovery.extended_ms + 500) / 1000);
}

/* Returns whether a server has made progress. A pause shorter than the grace ends no recovery. */
static bool sample(struct zimbra_progress *progress, uint64_t now_ms)
{
	uint32_t silent = progress->enabled & ~progress->in_state[SERVER_UP];
	bool advanced = false, active = false;

	for (unsigned i = 0; i < ZIMBRA_RECOVERING_SERVERS; i++) {
		struct zimbra_recovering *server = &progress->recovery.servers[i];
		bool is_silent = silent & ZIMBRA_BIT(evidence[i].server);

		if (is_silent && has_advanced(progress->context, &evidence[i], server)) {
			server->progress_ms = now_ms;
			advanced = true;
		} else if (!is_silent ||
			   now_ms > server->progress_ms + zimbra_grace_ms(progress->context)) {
			server->progress_ms = 0;
		}
		active = active || server->progress_ms != 0;
	}
	if (!active)
		progress->recovery.counted_ms = progress->recovery.pending_ms = 0;
	return advanced;
}

void zimbra_recovery_follow(struct zimbra_progress *progress)
{
	struct zimbra_recovery *recovery = &progress->recovery;
	uint64_t now_ms = monotonic_ms();

	if (!progress->context->extend ||
	    now_ms < recovery->sampled_ms + zimbra_grace_ms(progress->context) / SAMPLES)
		return;
	recovery->sampled_ms = now_ms;
	zimbra_progress_catch_up(progress);
	if (sample(progress, now_ms)) {
		if (recovery->counted_ms != 0)
			recovery->pending_ms += now_ms - recovery->counted_ms;
		recovery->counted_ms = now_ms;
		if (spare_ms(progress) > 0)
			extend(progress);
	}
	for (unsigned i = 0; i < ZIMBRA_RECOVERING_SERVERS && spare_ms(progress) > 0; i++)
		announce(progress, evidence[i].server, &recovery->servers[i]);
}
