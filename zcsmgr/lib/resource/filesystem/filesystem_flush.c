/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes a disk's dirty pages back while the service runs, so that the unmount need not do that
 * during the downtime. Cached inodes stay: the kernel can drop them only for all file systems at
 * once, which would slow the running service down.
 *
 * No signal interrupts syncfs(), so a thread calls it, and is left behind if the writes stall. A
 * forked process would not do: the executor holds an outcome back until such a process is gone.
 */
#include "filesystem_flush.h"

#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "filesystem_mounts.h"
#include "filesystem_progress.h"
#include "filesystem_shared.h"

enum { RESERVE_MS = 3 * FILESYSTEM_SAMPLE_MS }; /* before the deadline, to report a stall */

/* Static, because the thread may outlive the operation. The process then runs no other one. */
static struct {
	const char *directory;
	int pipe[2]; /* the thread closes the writing end when it is done */
} job;

/* An error is no obstacle: the unmount would succeed, and the service should leave a bad disk. */
static void *write_back(void *unused)
{
	int fd = open(job.directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd >= 0) {
		syncfs(fd);
		close(fd);
	}
	close(job.pipe[1]);
	return unused;
}

static enum outcome await_write_back(struct driver_context *context, dev_t device)
{
	struct filesystem_progress progress = {
		.context = context, .device = device, .verb = "flushing"};
	struct pollfd done = {.fd = job.pipe[0]};

	do {
		filesystem_progress_sample(&progress);
		if (poll(&done, 1, FILESYSTEM_SAMPLE_MS) > 0)
			return OUTCOME_OK;
	} while (monotonic_left_ms(context->deadline_ms) > RESERVE_MS);
	driver_say(context,
		   "writes to %s %s, so its unmount could hang; check the disks of both nodes, the "
		   "replication link and dmesg, or use --force",
		   job.directory, context->spare_ms > 0 ? "have stalled" : "are too slow");
	return OUTCOME_BUSY;
}

enum outcome filesystem_flush(struct driver_context *context)
{
	struct filesystem_state state;
	enum outcome outcome = OUTCOME_OK;
	pthread_t thread;

	if (filesystem_is_shared(context) || filesystem_mounts_read(context, &state) != 0 ||
	    !state.mounted || pipe2(job.pipe, O_CLOEXEC) != 0)
		return OUTCOME_OK;
	/* The preflight check has named this process as a search, which a stop never waits for. */
	prctl(PR_SET_NAME, "zcsmgr-flush");
	job.directory = context->resource->filesystem.directory;
	if (pthread_create(&thread, NULL, write_back, NULL) == 0) {
		pthread_detach(thread);
		outcome = await_write_back(context, state.device);
	} else {
		close(job.pipe[1]);
	}
	close(job.pipe[0]);
	return outcome;
}
