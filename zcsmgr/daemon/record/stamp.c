/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "stamp.h"

#include <errno.h>
#include <fcntl.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cleanup.h"

struct stamp {
	struct job job;
	char path[STAMP_PATH_SIZE];
	double time;
	int error;
};

static void run_write(struct job *job)
{
	struct stamp *stamp = (struct stamp *)job;
	time_t seconds = (time_t)stamp->time;
	const struct timespec time = {.tv_sec = seconds,
				      .tv_nsec = (long)((stamp->time - (double)seconds) * 1e9)};
	const struct timespec times[2] = {time, time};
	auto_close int fd = open(stamp->path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);

	if (fd < 0 || futimens(fd, times) != 0 || fsync(fd) != 0)
		stamp->error = errno;
}

static void write_done(struct job *job)
{
	struct stamp *stamp = (struct stamp *)job;

	if (stamp->error != 0)
		qb_log(LOG_WARNING, "cannot write %s: %s", stamp->path, strerror(stamp->error));
	free(stamp);
}

double stamp_read(const char *path)
{
	struct stat found;

	if (stat(path, &found) != 0)
		return 0;
	return (double)found.st_mtim.tv_sec + (double)found.st_mtim.tv_nsec / 1e9;
}

void stamp_write(struct worker *worker, const char *path, double time)
{
	struct stamp *stamp = calloc(1, sizeof(*stamp));

	if (!stamp)
		return;
	stamp->job = (struct job){.run = run_write, .done = write_done};
	stamp->time = time;
	snprintf(stamp->path, sizeof(stamp->path), "%s", path);
	if (worker_submit(worker, &stamp->job) != 0)
		free(stamp);
}
