/* SPDX-License-Identifier: GPL-2.0-or-later */
/* zcsmgr-call: runs fence agents, alert commands and zcsmgr-check for the daemon. */
#ifndef ZCSMGR_CALL_H
#define ZCSMGR_CALL_H

#include "task.h"

enum { CALL_TEXT_SIZE = sizeof(((struct process_record *)NULL)->text) };

/* Does the task, and reports its outcome to the daemon. */
void call_serve(const struct task *task);

enum outcome call_test_agents(const struct task *task, char text[CALL_TEXT_SIZE]);

#endif
