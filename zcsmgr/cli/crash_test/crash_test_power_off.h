/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CLI_CRASH_TEST_POWER_OFF_H
#define ZCSMGR_CLI_CRASH_TEST_POWER_OFF_H

#include "crash_test_run.h"

/* Powers off the active node, waits until the service has failed over and that node is ready as a
   standby, and shows the duration of each step. */
enum cli_exit crash_test_power_off(struct test *test);

#endif
