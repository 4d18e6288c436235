/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "task.h"

#include <errno.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "clocks.h"

/* The configuration is sized for the largest cluster. Only its used pages take memory. */
struct task_file {
	struct process_repeats repeats;
	struct task task;
	struct service_config service;
	struct config config;
	char texts[]; /* those of text_fields that are not NULL, in that order */
};

static const size_t text_fields[] = {
	offsetof(struct task, order.directory), offsetof(struct task, target),
	offsetof(struct task, input),		offsetof(struct task, node),
	offsetof(struct task, run_directory),	offsetof(struct task, cgroup),
	offsetof(struct task, payload_cgroup),
};

enum { TEXTS = sizeof(text_fields) / sizeof(text_fields[0]) };

static const char **text_field(const struct task *task, unsigned index)
{
	return (const char **)((const char *)task + text_fields[index]);
}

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

	for (unsigned i = 0; done && i < TEXTS; i++) {
		const char *text = *text_field(task, i);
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

static const char *process_name(const struct task *task)
{
	if (task_is_for_resource(task))
		return task->kind == TASK_OPERATION ? "zcsmgr-operate" : "zcsmgr-watch";
	if (task_runs_fence_agents(task))
		return "zcsmgr-fence";
	return task->kind == TASK_ALERT ? "zcsmgr-alert" : "zcsmgr-check";
}

void task_receive(struct task *task)
{
	struct task_file *file = MAP_FAILED;
	struct stat status;
	const char *text;

	prctl(PR_SET_DUMPABLE, 0); /* as in the daemon: a core dump would have the passwords */
	if (fstat(STDIN_FILENO, &status) == 0 && (size_t)status.st_size >= sizeof(*file))
		file = mmap(NULL, (size_t)status.st_size, PROT_READ | PROT_WRITE, MAP_SHARED,
			    STDIN_FILENO, 0);
	if (file == MAP_FAILED)
		_exit(PROCESS_EXIT_NO_HELPER);
	*task = file->task;
	task->service = task->service ? &file->service : NULL;
	task->config = task->config ? &file->config : NULL;
	text = file->texts;
	for (unsigned i = 0; i < TEXTS; i++) {
		if (!*text_field(task, i))
			continue;
		*text_field(task, i) = text;
		text += strlen(text) + 1;
	}
	process_begin(process_name(task), task->cgroup, STDOUT_FILENO,
		      task->kind == TASK_MONITOR ? &file->repeats : NULL);
	sleep_ms(task->pause_ms);
}
