/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mail_watch.h"

#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "clocks.h"

/* Between probes. A server that is up logs every connection, so it is asked less often. */
enum { PAUSE_UP_MS = 500, PAUSE_DOWN_MS = 200 };

static void note(struct mail_watch *watch, uint64_t asked_ms, bool answered)
{
	if (answered && !watch->down)
		return;
	if (!watch->down && watch->count < MAIL_WATCH_GAPS)
		watch->gaps[watch->count++].from_ms = asked_ms;
	watch->gaps[watch->count - 1].to_ms = monotonic_ms();
	watch->down = !answered;
}

static void run(struct mail_watch *watch, struct mail_probe *probe, enum mail_protocol protocol)
{
	for (;;) {
		bool ending = watch->ending; /* an earlier answer may be the old node's */
		uint64_t asked_ms = monotonic_ms();
		struct timespec pause = {0};

		note(watch, asked_ms, mail_probe_answers(probe, protocol));
		if (ending && (!watch->down || monotonic_ms() >= watch->deadline_ms))
			return;
		pause.tv_nsec = (watch->down ? PAUSE_DOWN_MS : PAUSE_UP_MS) * 1000000L;
		nanosleep(&pause, NULL);
	}
}

struct mail_watch *mail_watch_open(struct mail_probe *probe, enum mail_protocol protocol)
{
	struct mail_watch *watch = mmap(NULL, sizeof(*watch), PROT_READ | PROT_WRITE,
					MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	pid_t parent = getpid(), child;

	if (watch == MAP_FAILED)
		return NULL;
	child = fork();
	if (child == 0) {
		signal(SIGINT, SIG_DFL);
		if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent)
			_exit(1);
		run(watch, probe, protocol);
		_exit(0);
	}
	watch->child = child;
	if (child > 0)
		return watch;
	mail_watch_close(watch);
	return NULL;
}

void mail_watch_end(struct mail_watch *watch, uint64_t deadline_ms)
{
	if (!watch)
		return;
	watch->deadline_ms = deadline_ms;
	watch->ending = true;
}

bool mail_watch_wait(struct mail_watch *watch)
{
	int status = -1;

	if (!watch || watch->child < 0)
		return false;
	waitpid(watch->child, &status, 0);
	watch->child = -1;
	return status == 0;
}

void mail_watch_close(struct mail_watch *watch)
{
	if (!watch)
		return;
	if (watch->child > 0)
		kill(watch->child, SIGKILL);
	mail_watch_wait(watch);
	munmap(watch, sizeof(*watch));
}
