/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CLI_CRASH_TEST_SWITCHOVER_H
#define ZCSMGR_CLI_CRASH_TEST_SWITCHOVER_H

#include "crash_test_run.h"

/* Moves the service to another node and back, and shows the duration of each step. */
enum cli_exit crash_test_switchover(struct test *test);

#endif
