/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "peer_macs.h"

#include <stdio.h>
#include <string.h>

#include "address_netlink.h"
#include "text.h"

void peer_macs_open(struct peer_macs *macs, const struct context *context)
{
	macs->context = context;
	address_netlink_list_macs(macs->own, sizeof(macs->own));
}

void peer_macs_set_own(struct peer_macs *macs, const char *list)
{
	if (strcmp(macs->own, list) != 0)
		macs->sent = false;
	snprintf(macs->own, sizeof(macs->own), "%s", list);
}

void peer_macs_joined(struct peer_macs *macs)
{
	macs->sent = false;
}

/* A daemon that has just joined drops peer messages until it has a core. It has one when the view
   is settled. */
void peer_macs_follow(struct peer_macs *macs, const struct core_status *status)
{
	const struct peer_message message = {PEER_MACS, .macs = macs->own};

	if (!macs->sent && macs->own[0] && status->settled && context_may_send(status))
		macs->sent = peer_message_send(macs->context->cluster, &message) == 0;
}

void peer_macs_receive(struct peer_macs *macs, uint32_t sender, const char *list)
{
	int node = context_node_index(macs->context, sender);

	if (node == CORE_NONE || sender == macs->context->settings.nodeid)
		return;
	macs->of[node].nodeid = sender;
	snprintf(macs->of[node].list, sizeof(macs->of[node].list), "%s", list);
}

void peer_macs_fill(const struct peer_macs *macs, int service, struct task_order *order)
{
	const struct context *context = macs->context;

	for (unsigned i = 0; i < CORE_NODES; i++) {
		const char *name = situation_node_name(&context->settings, macs->of[i].nodeid);

		if (name && config_has_node(&context->config->services[service], name))
			text_join(order->peer_macs, sizeof(order->peer_macs), " ", "%s",
				  macs->of[i].list);
	}
}
