/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks that other nodes can reach Corosync. Debian's installer maps the host's own name to
   127.0.1.1. With that name in corosync.conf, each node forms a cluster of its own. */
#include <corosync/cmap.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check_subjects.h"
#include "corosync_nodes.h"
#include "host.h"

enum {
	RESOLVE_MS = 10 * 1000,
	FILE_SIZE = 64 * 1024,
};

/* The addresses of this node, one for each link. One reachable address is enough. */
struct links {
	bool any, good;
	char loopback[CONFIG_NAME_SIZE];
};

static void add_link(struct links *links, const char *name)
{
	links->any = true;
	links->good = links->good ||
		      !host_resolves_to_loopback(name, links->loopback, sizeof(links->loopback));
}

static bool are_all_loopback(const struct links *links)
{
	return links->any && !links->good;
}

/* Parses the addresses that Corosync uses: "r(0) ip(127.0.1.1) r(1) ip(192.168.10.1)". */
static void read_links(cmap_handle_t cmap, uint32_t nodeid, struct check_links *links)
{
	char key[CMAP_KEYNAME_MAXLEN + 1], *text = NULL;

	snprintf(key, sizeof(key), "runtime.members.%u.ip", nodeid);
	if (cmap_get_string(cmap, key, &text) != CS_OK)
		return;
	for (const char *at = text; links->count < COROSYNC_LINKS && (at = strstr(at, "ip(")); at++)
		if (sscanf(at, "ip(%63[^)]", links->addresses[links->count]) == 1)
			links->count++;
	free(text);
}

static void read_running_links(cmap_handle_t cmap, struct check *check, struct links *links)
{
	const struct cluster_info *info = &check->corosync;
	uint32_t nodeid = 0;

	cmap_get_uint32(cmap, "runtime.votequorum.this_node_id", &nodeid);
	read_links(cmap, nodeid, &check->own_links);
	for (unsigned i = 0; i < check->own_links.count; i++)
		add_link(links, check->own_links.addresses[i]);
	for (unsigned i = 0; info->node_count == 2 && i < 2; i++)
		if (info->nodes[i].nodeid != nodeid && !info->nodes[i].absent)
			read_links(cmap, info->nodes[i].nodeid, &check->peer_links);
}

/* Corosync is not running: look in corosync.conf for a node whose links all resolve to loopback
   addresses. That can only be this node. */
static void read_configured_links(struct links *links)
{
	FILE *file = fopen("/etc/corosync/corosync.conf", "re");
	struct corosync_node nodes[COROSYNC_NODES];
	char text[FILE_SIZE];
	unsigned count;

	if (!file)
		return;
	text[fread(text, 1, sizeof(text) - 1, file)] = '\0';
	fclose(file);
	count = corosync_nodes_parse(text, nodes);
	for (unsigned i = 0; i < count && !are_all_loopback(links); i++) {
		*links = (struct links){0};
		for (unsigned j = 0; j < COROSYNC_LINKS; j++)
			if (nodes[i].addresses[j][0])
				add_link(links, nodes[i].addresses[j]);
	}
}

static void find_loopback(int fd, void *data)
{
	struct check *check = data;
	struct links links = {0};
	cmap_handle_t cmap;

	if (cmap_initialize(&cmap) == CS_OK) {
		read_running_links(cmap, check, &links);
		cmap_finalize(cmap);
	} else {
		read_configured_links(&links);
	}
	if (are_all_loopback(&links))
		memcpy(check->address, links.loopback, sizeof(links.loopback));
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

void check_address(struct check *check)
{
	char object[CONFIG_NAME_SIZE + 32];

	check_child_run(check, "corosync", find_loopback, check, RESOLVE_MS);
	if (!check->address[0])
		return;
	snprintf(object, sizeof(object), CHECK_ADDRESS " %s", check->address);
	check_report_add(check, FINDING_ERROR, object,
			 "Corosync uses a loopback address, so no other node can reach this one. "
			 "Remove the line with %s and this host's name from /etc/hosts, or use IP "
			 "addresses instead of names in corosync.conf. Then restart Corosync",
			 check->address);
}
