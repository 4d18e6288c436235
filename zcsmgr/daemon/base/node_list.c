/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "node_list.h"

#include <stdio.h>
#include <string.h>

#include "core.h"

static const struct cluster_node *find_node(const struct cluster_info *info, const char *name)
{
	for (unsigned i = 0; i < info->node_count; i++)
		if (strcmp(info->nodes[i].name, name) == 0)
			return &info->nodes[i];
	return NULL;
}

const struct cluster_node *node_list_self(const struct cluster_info *info)
{
	for (unsigned i = 0; i < info->node_count; i++)
		if (info->nodes[i].nodeid == info->local_nodeid)
			return &info->nodes[i];
	return NULL;
}

static void list_names(const struct cluster_info *info, char *text, size_t size)
{
	size_t used = 0;

	text[0] = '\0';
	for (unsigned i = 0; i < info->node_count && used < size; i++)
		used += (size_t)snprintf(text + used, size - used, "%s%s", i ? ", " : "",
					 info->nodes[i].name);
}

bool node_list_is_usable(const struct cluster_info *info, char *problem, size_t size)
{
	if (info->node_count > CORE_NODES) {
		snprintf(problem, size,
			 "Corosync's node list has %u nodes, but zcsmgr supports at most %d",
			 info->node_count, CORE_NODES);
		return false;
	}
	if (node_list_self(info))
		return true;
	snprintf(problem, size,
		 "this node (id %u) is not in Corosync's node list. Add it to nodelist in "
		 "/etc/corosync/corosync.conf on every node, then run: corosync-cfgtool -R",
		 info->local_nodeid);
	return false;
}

static bool node_fits(const struct cluster_info *info, const char *what, const char *name,
		      const char *path, char *problem, size_t size)
{
	char known[512];

	if (find_node(info, name))
		return true;
	list_names(info, known, sizeof(known));
	snprintf(problem, size,
		 "%s: %s refers to node %s, which is not in Corosync's node list (%s). Use one of "
		 "these names, or rename the node in /etc/corosync/corosync.conf",
		 path, what, name, known);
	return false;
}

bool node_list_fits(const struct cluster_info *info, const struct config *config, char *problem,
		    size_t size)
{
	char what[CONFIG_NAME_SIZE + 16];

	if (!node_list_is_usable(info, problem, size))
		return false;
	array_each(service, config->services, config->service_count) {
		snprintf(what, sizeof(what), "service %s", service->name);
		for (unsigned j = 0; j < service->node_count; j++)
			if (!node_fits(info, what, service->nodes[j], config->path, problem, size))
				return false;
	}
	for (unsigned i = 0; i < config->fencing_count; i++)
		if (!node_fits(info, "fencing", config->fencing[i].node, config->path, problem,
			       size))
			return false;
	return true;
}
