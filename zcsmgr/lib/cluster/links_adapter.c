/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links_adapter.h"

#include <stdio.h>

#include "cmap_adapter.h"
#include "corosync_nodes.h"

/* A node that no link reaches is offline, which is not a fault of its links. */
static int add_links(cmap_handle_t stats, uint32_t nodeid, struct cluster_redundancy *redundancy)
{
	unsigned count = redundancy->link_count;
	bool reached = false;

	for (unsigned number = 0; number < COROSYNC_LINKS && count < CLUSTER_LINKS; number++) {
		char key[CMAP_KEYNAME_MAXLEN];
		cs_error_t result;
		uint8_t up;

		snprintf(key, sizeof(key), "stats.knet.node%u.link%u.connected", nodeid, number);
		result = cmap_get_uint8(stats, key, &up);
		if (result == CS_ERR_NOT_EXIST)
			continue;
		if (result != CS_OK)
			return -1;
		redundancy->links[count++] =
			(struct cluster_link){.nodeid = nodeid, .number = number, .up = up != 0};
		reached = reached || up;
	}
	if (reached)
		redundancy->link_count = count;
	return 0;
}

/* The addresses are in another map, which needs a connection of its own. */
static void add_addresses(struct cluster_redundancy *redundancy)
{
	cmap_handle_t cmap;

	if (links_adapter_all_up(redundancy) || cmap_initialize(&cmap) != CS_OK)
		return;
	for (unsigned i = 0; i < redundancy->link_count; i++)
		if (!redundancy->links[i].up)
			cmap_adapter_link_address(cmap, &redundancy->links[i]);
	cmap_finalize(cmap);
}

int links_adapter_read(const struct cluster_info *info, struct cluster_redundancy *redundancy)
{
	cmap_handle_t stats = 0;
	int result = cmap_initialize_map(&stats, CMAP_MAP_STATS) == CS_OK ? 0 : -1;

	redundancy->link_count = 0;
	for (unsigned i = 0; result == 0 && i < info->node_count; i++)
		if (info->nodes[i].nodeid != info->local_nodeid)
			result = add_links(stats, info->nodes[i].nodeid, redundancy);
	/* Also after a failure: if Corosync ends between the connection and the choice of the map,
	   libcmap returns an error and leaves the handle open. It ignores an invalid handle. */
	cmap_finalize(stats);
	if (result == 0)
		add_addresses(redundancy);
	return result;
}

bool links_adapter_all_up(const struct cluster_redundancy *redundancy)
{
	for (unsigned i = 0; i < redundancy->link_count; i++)
		if (!redundancy->links[i].up)
			return false;
	return true;
}
