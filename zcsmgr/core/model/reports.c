/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Invalidates what the nodes have reported. receive.c stores the reports as they arrive. */
#include "reports.h"

#include <string.h>

void reports_await(struct node *node)
{
	node->daemon.heard = false;
}

void reports_await_all(struct core *core)
{
	node_each(core, i)
		reports_await(&core->nodes[i]);
}

void reports_forget_state(struct core *core, int index)
{
	struct node_state *state = &core->nodes[index].daemon.state;

	*state =
		(struct node_state){.watchdog_ms = state->watchdog_ms, .lease_ms = state->lease_ms};
	service_each(core, service)
		service->reported.by[index] = (struct service_state){0};
}

void reports_daemon_joined(struct core *core, int index, bool away)
{
	struct node *node = &core->nodes[index];

	node->daemon.incarnation = 0;
	node->daemon.heard = false;
	node->daemon.speaks = 0;
	node->daemon.acknowledged = 0;
	node->daemon.leaps = false;
	if (away) /* it may have been reinstalled meanwhile */
		node->daemon.state.watchdog_ms = node->daemon.state.lease_ms = 0;
	reports_forget_state(core, index);
}

void reports_daemon_left(struct node *node)
{
	node->daemon.unheard = !node->daemon.seen;
	node->daemon.heard = false;
}

void reports_forget_goodbye(struct node *node)
{
	node->daemon.goodbye = false;
}

void reports_recall_goodbye(struct node *node)
{
	node->daemon.goodbye = true;
}

void reports_recall_expiry(struct node *node, uint32_t alone_after_ms)
{
	node->daemon.state.alone_after_ms = alone_after_ms;
}

void reports_forget_watchdogs(struct core *core)
{
	node_each(core, i)
		core->nodes[i].daemon.state.watchdog_ms = 0;
}

void reports_forget_service(struct service *service)
{
	memset(service->reported.by, 0, sizeof(service->reported.by));
}

void reports_renumber(struct service *service, const int *new_index, unsigned count)
{
	struct service_state before[CORE_NODES];

	memcpy(before, service->reported.by, sizeof(before));
	reports_forget_service(service);
	for (unsigned i = 0; i < count; i++)
		if (new_index[i] != CORE_NONE)
			service->reported.by[new_index[i]] = before[i];
}
