/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <unistd.h>

#include "task_file.h"

/* Leaves holes where the data is zero. */
static bool put(int fd, size_t offset, const void *data, size_t size)
{
	static const char zeros[4096];

	for (size_t at = 0; at < size; at += sizeof(zeros)) {
		const char *part = (const char *)data + at;
		size_t length = MIN(size - at, sizeof(zeros));

		if (memcmp(part, zeros, length) != 0 &&
		    pwrite(fd, part, length, (off_t)(offset + at)) != (ssize_t)length)
			return false;
	}
	return true;
}

static bool put_fencing(int fd, const struct config *config)
{
	return put(fd, offsetof(struct task_file, config.fencing_count), &config->fencing_count,
		   sizeof(config->fencing_count)) &&
	       put(fd, offsetof(struct task_file, config.fencing), config->fencing,
		   config->fencing_count * sizeof(config->fencing[0]));
}

int task_write(const struct task *task)
{
	int fd = memfd_create("zcsmgr-task", MFD_CLOEXEC), error;
	size_t end = offsetof(struct task_file, texts);
	bool done = fd >= 0 && put(fd, offsetof(struct task_file, task), task, sizeof(*task)) &&
		    (!task->service || put(fd, offsetof(struct task_file, service), task->service,
					   sizeof(*task->service))) &&
		    (!task->config || put_fencing(fd, task->config));

	for (unsigned i = 0; done && i < TASK_TEXTS; i++) {
		const char *text = *task_text(task, i);
		size_t size = text ? strlen(text) + 1 : 0;

		done = put(fd, end, text, size);
		end += size;
	}
	if (done && ftruncate(fd, (off_t)end) == 0)
		return fd;
	error = errno;
	if (fd >= 0)
		close(fd);
	errno = error;
	return -1;
}
