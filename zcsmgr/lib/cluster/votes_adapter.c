/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Votequorum must be polled: it does not report a missing vote while there is quorum. */
#include "votes_adapter.h"

enum cluster_device votes_adapter_device(const struct votequorum_info *here)
{
	if (here->flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE)
		return CLUSTER_DEVICE_VOTES;
	return here->flags & VOTEQUORUM_INFO_QDEVICE_REGISTERED ? CLUSTER_DEVICE_LOST
								: CLUSTER_DEVICE_STOPPED;
}

/* Votequorum sends each node's flags to the other nodes. */
static void add_device(votequorum_handle_t votequorum, uint32_t nodeid,
		       struct cluster_redundancy *redundancy)
{
	struct votequorum_info node;

	if (votequorum_getinfo(votequorum, nodeid, &node) != CS_OK ||
	    node.node_state != VOTEQUORUM_NODESTATE_MEMBER)
		return;
	redundancy->devices[redundancy->device_count].nodeid = nodeid;
	redundancy->devices[redundancy->device_count++].state = votes_adapter_device(&node);
}

int votes_adapter_count(const struct cluster_info *info, struct cluster_redundancy *redundancy,
			struct cluster_quorum *quorum)
{
	votequorum_callbacks_t callbacks = {0};
	votequorum_handle_t votequorum;
	struct votequorum_info here;

	if (votequorum_initialize(&votequorum, &callbacks) != CS_OK)
		return -1;
	if (votequorum_getinfo(votequorum, 0, &here) != CS_OK) {
		votequorum_finalize(votequorum);
		return -1;
	}
	*quorum = (struct cluster_quorum){
		.votes = here.total_votes,
		.needed_votes = here.quorum,
		.two_node = here.flags & VOTEQUORUM_INFO_TWONODE,
		.last_man_standing = here.flags & VOTEQUORUM_INFO_LAST_MAN_STANDING,
		.wait_for_all = here.flags & VOTEQUORUM_INFO_WAIT_FOR_ALL,
	};
	redundancy->votes = here.total_votes;
	redundancy->expected_votes = here.highest_expected;
	redundancy->needed_votes = here.quorum;
	for (unsigned i = 0; info->qdevice && i < info->node_count; i++)
		add_device(votequorum, info->nodes[i].nodeid, redundancy);
	votequorum_finalize(votequorum);
	return 0;
}
