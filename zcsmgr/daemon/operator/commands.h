/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Answers requests of the control socket, or passes them on to the core. */
#ifndef ZCSMGR_COMMANDS_H
#define ZCSMGR_COMMANDS_H

#include "comparison.h"
#include "losses.h"
#include "membership.h"
#include "overview.h"

struct commands {
	const struct context *context;
	struct overview *overview;
	const struct membership *membership;
	struct comparison *comparison;
	struct losses *losses;
};

extern const struct console_backend commands_backend;

/* Runs `zcsmgr reload`, on SIGHUP. */
void commands_reload(struct commands *commands);

#endif
