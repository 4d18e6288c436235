/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cmap_adapter.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { POSITIONS = 64 }; /* in the node list */

static void get_text(cmap_handle_t cmap, const char *key, char *text, size_t size)
{
	char *value = NULL;

	text[0] = '\0';
	if (cmap_get_string(cmap, key, &value) != CS_OK)
		return;
	snprintf(text, size, "%s", value);
	free(value);
}

static uint8_t get_u8(cmap_handle_t cmap, const char *key, uint8_t otherwise)
{
	uint8_t value;

	return cmap_get_uint8(cmap, key, &value) == CS_OK ? value : otherwise;
}

static uint32_t get_u32(cmap_handle_t cmap, const char *key, uint32_t otherwise)
{
	uint32_t value;

	return cmap_get_uint32(cmap, key, &value) == CS_OK ? value : otherwise;
}

bool cmap_adapter_node(cmap_handle_t cmap, unsigned position, struct cluster_node *node)
{
	char key[CMAP_KEYNAME_MAXLEN];

	snprintf(key, sizeof(key), "nodelist.node.%u.nodeid", position);
	if (cmap_get_uint32(cmap, key, &node->nodeid) != CS_OK)
		return false;
	snprintf(key, sizeof(key), "nodelist.node.%u.name", position);
	get_text(cmap, key, node->name, sizeof(node->name));
	if (node->name[0] == '\0')
		snprintf(node->name, sizeof(node->name), "node-%u", node->nodeid);
	snprintf(key, sizeof(key), "nodelist.node.%u.ring0_addr", position);
	get_text(cmap, key, node->address, sizeof(node->address));
	snprintf(key, sizeof(key), "nodelist.node.%u.quorum_votes", position);
	node->votes = get_u32(cmap, key, 1);
	return true;
}

void cmap_adapter_link_address(cmap_handle_t cmap, struct cluster_link *link)
{
	char key[CMAP_KEYNAME_MAXLEN];

	for (unsigned position = 0; position < POSITIONS; position++) {
		snprintf(key, sizeof(key), "nodelist.node.%u.nodeid", position);
		if (get_u32(cmap, key, 0) != link->nodeid)
			continue;
		snprintf(key, sizeof(key), "nodelist.node.%u.ring%u_addr", position, link->number);
		get_text(cmap, key, link->address, sizeof(link->address));
		return;
	}
}

/* Positions in the list may have gaps, and are not the node ids. */
static void read_nodes(cmap_handle_t cmap, struct cluster_info *info)
{
	char key[CMAP_KEYNAME_MAXLEN + 1];
	cmap_iter_handle_t iterator;
	uint64_t seen = 0;

	info->node_count = 0;
	if (cmap_iter_init(cmap, "nodelist.node.", &iterator) != CS_OK)
		return;
	while (cmap_iter_next(cmap, iterator, key, NULL, NULL) == CS_OK) {
		unsigned position;

		if (sscanf(key, "nodelist.node.%u.", &position) != 1 || position >= POSITIONS ||
		    seen & 1ull << position || info->node_count == CLUSTER_NODES)
			continue;
		seen |= 1ull << position;
		info->node_count +=
			cmap_adapter_node(cmap, position, &info->nodes[info->node_count]);
	}
	cmap_iter_finalize(cmap, iterator);
}

static uint32_t count_votes(const struct cluster_info *info)
{
	uint32_t votes = 0;

	for (unsigned i = 0; i < info->node_count; i++)
		votes += info->nodes[i].votes;
	return votes;
}

/* The node whose side stays quorate when the cluster breaks into halves; 0: neither side does.
   See votequorum(5). */
static uint32_t read_tie_breaker(cmap_handle_t cmap, const struct cluster_info *info)
{
	uint32_t chosen = info->nodes[0].nodeid;
	char text[CLUSTER_NAME_SIZE];

	/* auto_tie_breaker may be set without being in force, for example with an odd number of
	   votes. A reload neither sets nor removes it. */
	if (get_u32(cmap, "runtime.votequorum.atb_type",
		    get_u8(cmap, "quorum.auto_tie_breaker", 0)) == 0)
		return 0;
	get_text(cmap, "quorum.auto_tie_breaker_node", text, sizeof(text));
	if (text[0] >= '0' && text[0] <= '9')
		return (uint32_t)strtoul(text, NULL, 10);
	for (unsigned i = 1; i < info->node_count; i++)
		if ((info->nodes[i].nodeid > chosen) == (strcmp(text, "highest") == 0))
			chosen = info->nodes[i].nodeid;
	return chosen;
}

/* As corosync-qdevice shows it. Corosync keeps the port as text. */
static void read_qdevice_host(cmap_handle_t cmap, struct cluster_info *info)
{
	char host[CLUSTER_HOST_SIZE - 8], port[7];

	get_text(cmap, "quorum.device.net.host", host, sizeof(host));
	get_text(cmap, "quorum.device.net.port", port, sizeof(port));
	snprintf(info->qdevice_host, sizeof(info->qdevice_host), "%s:%s", host,
		 port[0] ? port : "5403");
}

int cmap_adapter_read(cmap_handle_t cmap, struct cluster_info *info)
{
	char text[CLUSTER_NAME_SIZE];

	read_nodes(cmap, info);
	get_text(cmap, "totem.cluster_name", info->cluster_name, sizeof(info->cluster_name));
	info->token_ms = get_u32(cmap, "runtime.config.totem.token", 0);
	info->consensus_ms = get_u32(cmap, "runtime.config.totem.consensus", 0);
	info->two_node_set = get_u8(cmap, "quorum.two_node", 0) == 1;
	/* Corosync ignores two_node if auto_tie_breaker is set, too. */
	info->two_node = get_u8(cmap, "runtime.votequorum.two_node", info->two_node_set) == 1;
	info->tie_breaker = read_tie_breaker(cmap, info);
	/* two_node turns wait_for_all on, unless that is set explicitly. */
	info->wait_for_all = get_u8(cmap, "quorum.wait_for_all", info->two_node_set) == 1;
	info->expected_votes = get_u32(cmap, "quorum.expected_votes", count_votes(info));
	get_text(cmap, "quorum.device.model", text, sizeof(text));
	info->qdevice = text[0] != '\0';
	read_qdevice_host(cmap, info);
	get_text(cmap, "quorum.device.net.algorithm", info->qdevice_algorithm,
		 sizeof(info->qdevice_algorithm));
	get_text(cmap, "quorum.device.net.tie_breaker", info->qdevice_tie_breaker,
		 sizeof(info->qdevice_tie_breaker));
	info->qdevice_votes = get_u32(cmap, "quorum.device.votes", 0);
	info->last_man_standing = get_u8(cmap, "quorum.last_man_standing", 0) == 1;
	/* The defaults are those of votequorum.h. */
	info->qdevice_ms = info->qdevice ? get_u32(cmap, "quorum.device.timeout", 10000) : 0;
	info->qdevice_sync_ms =
		info->qdevice ? get_u32(cmap, "quorum.device.sync_timeout", 30000) : 0;
	return info->node_count > 0 ? 0 : -1;
}

/* Only the end of a reload matters. Each reload also deletes and adds nodelist.local_node_pos,
   whatever has changed, and the node list changes in no other way: corosync refuses writes to
   it. */
static void changed(cmap_handle_t cmap, cmap_track_handle_t track, int32_t event, const char *key,
		    struct cmap_notify_value now, struct cmap_notify_value before, void *context)
{
	const struct connection_events *events = context;

	(void)cmap;
	(void)track;
	(void)event;
	(void)key;
	(void)before;
	if (now.type == CMAP_VALUETYPE_UINT8 && now.len == 1 && *(const uint8_t *)now.data == 0)
		events->reload(events->data);
}

int cmap_adapter_open(struct connection *connection, const struct connection_events *events)
{
	cs_error_t result = cmap_initialize(&connection->cmap);
	cmap_track_handle_t track;

	connection->cmap_open = result == CS_OK;
	if (result == CS_OK)
		result = cmap_fd_get(connection->cmap, &connection->cmap_fd);
	if (result == CS_OK && events)
		result = cmap_track_add(connection->cmap, "config.reload_in_progress",
					CMAP_TRACK_ADD | CMAP_TRACK_MODIFY, changed,
					(void *)(uintptr_t)events, &track);
	if (result != CS_OK)
		return connection_fail(connection, "cannot read the configuration (cmap)", result);
	if (cmap_adapter_read(connection->cmap, &connection->info) == 0)
		return 0;
	snprintf(connection->error, sizeof(connection->error),
		 "corosync.conf has no nodelist. Add one that names every node");
	return -1;
}

bool cmap_adapter_dispatch(struct connection *connection)
{
	cs_error_t result = cmap_dispatch(connection->cmap, CS_DISPATCH_ALL);

	return result == CS_OK || result == CS_ERR_TRY_AGAIN;
}
