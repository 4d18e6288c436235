/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Problems of the daemon itself: its state directory, event log, configuration and hooks. */
#ifndef ZCSMGR_TROUBLES_H
#define ZCSMGR_TROUBLES_H

#include "config.h"
#include "situation.h"

struct daemon;

/* Storage for the texts that a situation points to. */
struct troubles {
	char exposed[4 * CONFIG_PATH_SIZE + 32];
	char edited[2 * CONFIG_PATH_SIZE];
	char alert[CONFIG_PATH_SIZE + 128];
};

/* As daemon_situation(), and with the troubles. Also updates the facts about the state directory.
 *troubles must outlive the situation. */
void troubles_situation(struct daemon *daemon, struct situation *situation,
			struct troubles *troubles);

#endif
