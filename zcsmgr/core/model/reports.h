/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_REPORTS_H
#define ZCSMGR_CORE_REPORTS_H

#include "model.h"

/* The node must send another state before the view is settled. */
void reports_await(struct node *node);
/* The same for all nodes. */
void reports_await_all(struct core *core);
/* Forgets the node's last state, except its watchdog and lease. An armed watchdog outlives its
   daemon, so that report counts until the next daemon sends its own. */
void reports_forget_state(struct core *core, int node);
/* A new daemon has joined on the node. `away`: the node was unreachable since the previous one. */
void reports_daemon_joined(struct core *core, int node, bool away);
/* The node's daemon has left the process group. */
void reports_daemon_left(struct node *node);
/* The node's clean exit no longer proves that it runs nothing. */
void reports_forget_goodbye(struct node *node);
/* An earlier daemon has received the node's goodbye, and the node has not been back since. */
void reports_recall_goodbye(struct node *node);
/* An earlier daemon has received that `continue_alone_after` from the lost node. */
void reports_recall_expiry(struct node *node, uint32_t alone_after_ms);
/* No node's watchdog counts as armed until that node reports it again. */
void reports_forget_watchdogs(struct core *core);
/* Forgets what all nodes have reported about the service. */
void reports_forget_service(struct service *service);
/* Moves the reports of `count` nodes to their new indexes. CORE_NONE drops a report. */
void reports_renumber(struct service *service, const int *new_index, unsigned count);

#endif
