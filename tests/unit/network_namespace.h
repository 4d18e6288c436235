/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A network namespace for a test. */
#ifndef ZCSMGR_TESTS_NETWORK_NAMESPACE_H
#define ZCSMGR_TESTS_NETWORK_NAMESPACE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <sched.h>
#include <unistd.h>

/* Returns the child that keeps the namespace alive. The caller kills the child. */
static pid_t new_network_namespace(void)
{
	int ready[2];
	pid_t pid;
	char byte;

	assert_int_equal(pipe(ready), 0);
	pid = fork();
	if (pid == 0) {
		if (unshare(CLONE_NEWNET) != 0 || write(ready[1], "", 1) != 1)
			_exit(1);
		for (;;)
			pause();
	}
	close(ready[1]);
	assert_int_equal(read(ready[0], &byte, 1), 1);
	close(ready[0]);
	return pid;
}

#endif
