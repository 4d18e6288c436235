/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_child.h"

#include <assert.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "driver.h"

enum { DIE_MS = 500 }; /* a child that survives SIGKILL this long is hung in the kernel */

static pid_t hanging; /* 0: none */

static _Noreturn void be_child(const struct filesystem_child *job, int result, int output)
{
	setpgid(0, 0);
	if (output >= 0)
		dup2(output, STDERR_FILENO);
	job->work(job->data);
	_exit(write(result, job->data, job->size) < 0);
}

static bool has_ended(pid_t child, uint32_t patience_ms)
{
	while (waitpid(child, NULL, WNOHANG) == 0) {
		if (patience_ms-- == 0)
			return false;
		driver_sleep_ms(1);
	}
	return true;
}

/* The child writes its result when it ends. */
static bool wait_for(pid_t child, int result, uint32_t limit_ms)
{
	struct pollfd end = {.fd = result, .events = POLLIN};

	if (poll(&end, 1, (int)limit_ms) > 0 && has_ended(child, DIE_MS))
		return true;
	kill(-child, SIGKILL);
	kill(child, SIGKILL);
	if (!has_ended(child, DIE_MS))
		hanging = child;
	return false;
}

static bool run(const struct filesystem_child *job, int output)
{
	int ends[2];
	pid_t child;
	bool done;

	if (pipe2(ends, O_CLOEXEC) != 0)
		return false;
	child = fork();
	if (child == 0)
		be_child(job, ends[1], output);
	close(ends[1]);
	if (child > 0)
		setpgid(child, child); /* the child does the same: one of them is first */
	done = child > 0 && wait_for(child, ends[0], job->limit_ms) &&
	       read(ends[0], job->data, job->size) == (ssize_t)job->size;
	close(ends[0]);
	return done;
}

static void read_output(const struct filesystem_child *job, int output)
{
	ssize_t length = pread(output, job->output, job->output_size - 1, 0);

	job->output[length > 0 ? length : 0] = '\0';
}

bool filesystem_child(const struct filesystem_child *job)
{
	int output = job->output ? memfd_create("said", MFD_CLOEXEC) : -1;
	bool done;

	assert(job->size <= PIPE_BUF);
	if (hanging != 0 && has_ended(hanging, 0))
		hanging = 0;
	done = hanging == 0 && run(job, output);
	if (job->output)
		read_output(job, output);
	if (output >= 0)
		close(output);
	return done;
}
