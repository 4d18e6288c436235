/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_progress.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

#include "cleanup.h"
#include "filesystem_sysfs.h"
#include "start_progress.h"
#include "text.h"

enum {
	REPORT_MS = 5000, /* before the first report, and between two */
	/* CPU time in one sample that counts as progress. A sample itself takes far less. */
	BUSY_CLOCKS = CLOCKS_PER_SEC / 100,
};

/* Of all file systems. The device's counters would not do: DRBD counts a write when it is queued.
 */
static unsigned long unwritten_mib(void)
{
	auto_fclose FILE *file = fopen("/proc/meminfo", "re");
	unsigned long sum_kib = 0, kib;
	char line[128];

	while (file && fgets(line, sizeof(line), file))
		if (sscanf(line, "Dirty: %lu", &kib) == 1 ||
		    sscanf(line, "Writeback: %lu", &kib) == 1)
			sum_kib += kib;
	return sum_kib / 1024;
}

static void report(struct filesystem_progress *progress, uint64_t now_ms)
{
	struct driver_context *context = progress->context;
	uint64_t stalled_ms = now_ms - progress->advanced_ms;
	char line[DRIVER_LINE] = START_PROGRESS_WORK;

	text_append(line, sizeof(line), "%s %s ", progress->verb,
		    context->resource->filesystem.directory);
	if (stalled_ms < REPORT_MS)
		text_append(line, sizeof(line), "is slow, but progressing");
	else
		text_append(line, sizeof(line), "has stalled for %" PRIu64 " s", stalled_ms / 1000);
	text_append(line, sizeof(line), " (%lu MiB of dirty pages left)", unwritten_mib());
	context->tell_line(context, line);
	progress->report_ms = now_ms + REPORT_MS;
}

static void sample(struct filesystem_progress *progress, bool computes)
{
	struct filesystem_io io = filesystem_io_of(progress->device);
	uint64_t activity = io.writing + (progress->counts_reads ? io.reading : 0);
	uint64_t now_ms = monotonic_ms();

	if (progress->report_ms == 0) {
		progress->report_ms = now_ms + REPORT_MS;
	} else if (computes || activity != progress->activity) {
		progress->advanced_ms = now_ms;
		driver_progress(progress->context);
	}
	progress->activity = activity;
	if (progress->advanced_ms != 0 && now_ms >= progress->report_ms)
		report(progress, now_ms);
}

void filesystem_progress_sample(struct filesystem_progress *progress)
{
	sample(progress, false);
}

/* The kernel evicts cached inodes in the unmounting task, and does no I/O for that. */
static void *follow(void *data)
{
	struct filesystem_progress *progress = data;
	struct pollfd end = {.fd = progress->pipe[0]};
	clock_t before = clock();

	while (poll(&end, 1, FILESYSTEM_SAMPLE_MS) <= 0) {
		sample(progress, clock() - before >= BUSY_CLOCKS);
		before = clock();
	}
	return NULL;
}

void filesystem_progress_begin(struct filesystem_progress *progress)
{
	if (pipe2(progress->pipe, O_CLOEXEC) != 0)
		progress->pipe[0] = progress->pipe[1] = -1;
	progress->has_thread = progress->pipe[0] >= 0 &&
			       pthread_create(&progress->thread, NULL, follow, progress) == 0;
}

void filesystem_progress_end(struct filesystem_progress *progress)
{
	int error = errno;

	close(progress->pipe[1]);
	if (progress->has_thread)
		pthread_join(progress->thread, NULL);
	close(progress->pipe[0]);
	errno = error;
}
