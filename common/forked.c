/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "forked.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "clocks.h"

enum { DIE_MS = 500 }; /* a child that survives SIGKILL this long is hung in the kernel */

struct forked forked_start(void (*work)(void *data), void *data, size_t size)
{
	int ends[2];
	pid_t pid;

	assert(size <= PIPE_BUF);
	if (pipe2(ends, O_CLOEXEC) != 0)
		return (struct forked){.fd = -1};
	pid = fork();
	if (pid == 0) {
		setpgid(0, 0);
		work(data);
		_exit(write(ends[1], data, size) < 0);
	}
	close(ends[1]);
	if (pid < 0) {
		close(ends[0]);
		return (struct forked){.fd = -1};
	}
	setpgid(pid, pid); /* the child does the same: one of them is first */
	return (struct forked){pid, ends[0]};
}

bool forked_finish(struct forked *child, void *data, size_t size)
{
	bool whole = read(child->fd, data, size) == (ssize_t)size;

	while (waitpid(child->pid, NULL, 0) < 0 && errno == EINTR)
		;
	close(child->fd);
	*child = (struct forked){.fd = -1};
	return whole;
}

/* Reaps the child if it exits in that time. */
static bool has_ended(struct forked *child, uint32_t patience_ms)
{
	while (child->pid != 0 && waitpid(child->pid, NULL, WNOHANG) == 0) {
		if (patience_ms-- == 0)
			return false;
		sleep_ms(1);
	}
	child->pid = 0;
	return true;
}

bool forked_await(struct forked *child, void *data, size_t size, uint32_t limit_ms)
{
	struct pollfd end = {.fd = child->fd, .events = POLLIN};
	bool done;

	if (child->pid == 0)
		return false;
	done = poll(&end, 1, (int)limit_ms) > 0 && has_ended(child, DIE_MS);
	if (!done) {
		kill(-child->pid, SIGKILL);
		kill(child->pid, SIGKILL);
		has_ended(child, DIE_MS);
	}
	done = done && read(child->fd, data, size) == (ssize_t)size;
	close(child->fd);
	return done;
}

bool forked_run(void (*work)(void *data), void *data, size_t size, uint32_t limit_ms)
{
	static struct forked last;

	if (!has_ended(&last, 0))
		return false;
	last = forked_start(work, data, size);
	return forked_await(&last, data, size, limit_ms);
}
