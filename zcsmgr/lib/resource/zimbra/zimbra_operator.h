/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects when an administrator runs `zmcontrol restart` or the script of one part, such as
 * `zmmtactl stop`. Servers that are down then are down on purpose. zcsmgr must also not run
 * zmcontrol at the same time, because the two would disturb each other.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_OPERATOR_H
#define ZCSMGR_RESOURCE_ZIMBRA_OPERATOR_H

#include <stdbool.h>
#include <stddef.h>

#include "driver.h"

enum { ZIMBRA_OPERATOR_SIZE = 64 };

/*
 * Whether a process that zcsmgr has not started runs such a script; text names it: "zmcontrol
 * restart (process 812)". A script that runs for longer than a stop and a start together may take
 * is considered hung and ignored.
 */
bool zimbra_operator_at_work(const struct driver_context *context, char text[ZIMBRA_OPERATOR_SIZE]);

/* ---- for unit tests ---- */

/* Whether these arguments, in the format of /proc/PID/cmdline, run such a script; command becomes
   "zmmtactl stop". */
bool zimbra_operator_is_command(const char *arguments, size_t size, char command[32]);

#endif
