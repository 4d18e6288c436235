/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The kernel has no query for a freeze. But rmdir() waits for the thaw before it looks for the
 * name, so removing a directory that does not exist is a test that writes nothing. That wait cannot
 * be interrupted, so a thread does it.
 */
#include "filesystem_freeze.h"

#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <stdio.h>
#include <unistd.h>

#include "clocks.h"
#include "text.h"

enum { FROZEN_MS = 20 * 1000, STACK_SIZE = 128 * 1024 };

static struct {
	bool runs;
	sem_t requests;
	char path[CONFIG_PATH_SIZE + 32];
	atomic_bool waits;
	uint64_t requested_ms;
} tester;

static void *run_tests(void *unused)
{
	for (;;) {
		if (sem_wait(&tester.requests) != 0)
			continue;
		rmdir(tester.path);
		tester.waits = false;
	}
	return unused;
}

static bool start_thread(const char *directory)
{
	pthread_attr_t attributes;
	pthread_t thread;
	bool started;

	snprintf(tester.path, sizeof(tester.path), "%s/.zcsmgr-freeze-test", directory);
	if (sem_init(&tester.requests, 0, 0) != 0 || pthread_attr_init(&attributes) != 0)
		return false;
	pthread_attr_setstacksize(&attributes, STACK_SIZE);
	started = pthread_create(&thread, &attributes, run_tests, NULL) == 0;
	pthread_attr_destroy(&attributes);
	return started;
}

void filesystem_freeze_report(struct driver_context *context)
{
	const char *directory = context->resource->filesystem.directory;

	tester.runs = tester.runs || start_thread(directory);
	if (tester.runs && !tester.waits) {
		tester.requested_ms = monotonic_ms();
		tester.waits = true;
		sem_post(&tester.requests);
	} else if (tester.runs && monotonic_ms() >= tester.requested_ms + FROZEN_MS) {
		driver_say(context,
			   "%s is frozen, so no write completes. Unless a backup is still taking "
			   "its snapshot, run `fsfreeze -u %s`",
			   directory, text_shell_word(directory));
	}
}
