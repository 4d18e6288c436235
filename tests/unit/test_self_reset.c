/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The flush before a self-fence, with a disk that never answers. Nothing here reboots. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <semaphore.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "clocks.h"
#include "self_reset.h"

enum { PATIENCE_MS = 200, TEST_S = 30 };

static sem_t sync_called;
static const char *namespace; /* NULL: the real one; "": /proc cannot be read */

/* Replaces libc's sync(). */
void sync(void)
{
	sem_post(&sync_called);
	for (;;)
		pause();
}

/* Replaces libc's readlink(), because the tests may run in a container. */
ssize_t readlink(const char *path, char *text, size_t size)
{
	if (!namespace || strcmp(path, "/proc/self/ns/pid") != 0)
		return readlinkat(AT_FDCWD, path, text, size);
	errno = ENOENT;
	return namespace[0] ? (char *)mempcpy(text, namespace, strlen(namespace)) - text : -1;
}

static void assert_syncs_until_the_deadline(void)
{
	uint64_t begun_ms = monotonic_ms();

	self_reset_sync(PATIENCE_MS);
	assert_in_range(monotonic_ms() - begun_ms, PATIENCE_MS - 1, 10 * 1000);
	assert_int_equal(sem_wait(&sync_called), 0);
}

static void a_container_does_not_sync_the_disks_of_its_host(void **state)
{
	pid_t child = fork();
	int status;

	(void)state;
	if (child == 0) {
		if (unshare(CLONE_NEWPID) != 0)
			_exit(2);
		if (fork() == 0) {
			self_reset_sync(5000);
			_exit(sem_trywait(&sync_called) == 0);
		}
		_exit(wait(&status) < 0 || status != 0);
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
}

static void a_hung_sync_delays_the_reboot_only_until_the_deadline(void **state)
{
	(void)state;
	namespace = "pid:[4026531836]";
	assert_syncs_until_the_deadline();
}

static void it_syncs_if_the_namespace_is_unknown(void **state)
{
	(void)state;
	namespace = "";
	assert_syncs_until_the_deadline();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_container_does_not_sync_the_disks_of_its_host),
		cmocka_unit_test(a_hung_sync_delays_the_reboot_only_until_the_deadline),
		cmocka_unit_test(it_syncs_if_the_namespace_is_unknown),
	};

	alarm(TEST_S);
	sem_init(&sync_called, 0, 0);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
