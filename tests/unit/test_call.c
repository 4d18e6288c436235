/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How zcsmgr-call reports the end of zcsmgr-check. The daemon has the same time limit, but a daemon
   under load may be late, and then shows this report. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "call.h"
#include "process.h"

enum { SPEED = 200 };

static int check_signal; /* what zcsmgr-check raises; 0: it exits with an error */
static bool is_clock_fast;

int clock_gettime(clockid_t clock, struct timespec *now)
{
	int result = (int)syscall(SYS_clock_gettime, clock, now);

	if (is_clock_fast)
		now->tv_sec *= SPEED;
	return result;
}

/* Stands in for zcsmgr-check. */
int execvp(const char *file, char *const argv[])
{
	(void)file;
	(void)argv;
	raise(check_signal);
	_exit(1);
}

static struct process_record host_check_with(int signal_number)
{
	struct process_record record = {0};
	int ends[2];
	pid_t helper;

	assert_int_equal(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends), 0);
	helper = fork();
	if (helper == 0) {
		check_signal = signal_number;
		is_clock_fast = signal_number == SIGSTOP;
		dup2(ends[1], PROCESS_FD);
		call_serve(&(struct task){.kind = TASK_HOST_CHECK, .target = "zcsmgr.conf"});
		_exit(0);
	}
	close(ends[1]);
	assert_true(recv(ends[0], &record, sizeof(record), 0) > 0);
	close(ends[0]);
	waitpid(helper, NULL, 0);
	assert_int_equal(record.kind, PROCESS_OUTCOME);
	return record;
}

static void a_check_that_hangs_has_timed_out(void **state)
{
	struct process_record record = host_check_with(SIGSTOP);

	(void)state;
	assert_string_equal(record.text, "timed out after 120 s and was killed");
	assert_int_equal(record.value, OUTCOME_TIMEOUT);
}

static void a_check_that_is_killed_or_fails_has_not(void **state)
{
	struct process_record killed = host_check_with(SIGKILL), failed = host_check_with(0);

	(void)state;
	assert_non_null(strstr(killed.text, "/zcsmgr-check was killed by a signal"));
	assert_non_null(strstr(failed.text, "/zcsmgr-check has failed"));
	assert_int_equal(killed.value, OUTCOME_FAILED);
	assert_int_equal(failed.value, OUTCOME_FAILED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_check_that_hangs_has_timed_out),
		cmocka_unit_test(a_check_that_is_killed_or_fails_has_not),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
