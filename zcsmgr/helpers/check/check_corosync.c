/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Queries Corosync, and checks its node names, votes, links and quorum against zcsmgr.conf. */
#include <string.h>

#include "check_subjects.h"
#include "cleanup.h"
#include "cmap_adapter.h"
#include "links_adapter.h"
#include "qdevice_adapter.h"
#include "votes_adapter.h"

enum { COROSYNC_MS = 5000 + LINKS_CONFIRM_MS };

/* Fills in the unreachable nodes and the device's vote. -1: Corosync does not answer, and info is
 * unchanged. May block. */
static int read_votes(struct cluster_info *info)
{
	votequorum_callbacks_t callbacks = {0};
	votequorum_handle_t votequorum;
	struct votequorum_info here, node;

	if (votequorum_initialize(&votequorum, &callbacks) != CS_OK)
		return -1;
	/* 0 is this node. */
	if (votequorum_getinfo(votequorum, 0, &here) != CS_OK) {
		votequorum_finalize(votequorum);
		return -1;
	}
	if (info->qdevice)
		info->device = votes_adapter_device(&here);
	info->needed_votes = here.quorum;
	info->wait_for_all = here.flags & VOTEQUORUM_INFO_WAIT_FOR_ALL;
	info->last_man_standing = here.flags & VOTEQUORUM_INFO_LAST_MAN_STANDING;
	for (unsigned i = 0; i < info->node_count; i++)
		info->nodes[i].absent =
			votequorum_getinfo(votequorum, info->nodes[i].nodeid, &node) != CS_OK ||
			node.node_state != VOTEQUORUM_NODESTATE_MEMBER;
	votequorum_finalize(votequorum);
	return 0;
}

/* This node, as corosync's node list has it. */
static int read_self(cmap_handle_t cmap, struct cluster_node *node)
{
	uint32_t position;

	if (cmap_get_uint32(cmap, "nodelist.local_node_pos", &position) != CS_OK)
		return -1;
	return cmap_adapter_node(cmap, position, node) ? 0 : -1;
}

static bool has_node(const struct cluster_info *info, const char *name)
{
	for (unsigned i = 0; i < info->node_count; i++)
		if (strcmp(info->nodes[i].name, name) == 0)
			return true;
	return false;
}

static void compare_nodes(struct check *check, const struct cluster_info *info)
{
	array_each(service, check->config->services, check->config->service_count) {
		for (unsigned j = 0; j < service->node_count; j++)
			if (!has_node(info, service->nodes[j]))
				check_report_add(check, FINDING_ERROR, "corosync",
						 "node '%s' of service '%s' is not in Corosync's "
						 "nodelist. Give the node that name in "
						 "corosync.conf, or correct 'nodes' in zcsmgr.conf",
						 service->nodes[j], service->name);
	}
	if (!has_node(info, check->node))
		check_report_add(
			check, FINDING_WARNING, "corosync",
			"this node was checked as '%s', but Corosync's nodelist has no such name",
			check->node);
}

/* If a vote is missing, the next loss of a node may cost the quorum. */
static void report_votes(struct check *check, const struct cluster_info *info)
{
	static const struct {
		enum finding finding;
		const char *text;
	} of_device[] = {
		[CLUSTER_DEVICE_VOTES] = {FINDING_OK, "connected, and votes for this node"},
		[CLUSTER_DEVICE_LOST] =
			{FINDING_ERROR,
			 "no vote: unreachable from this node, or voting for another partition. "
			 "Check corosync-qnetd on the host named in quorum.device.net.host"},
		[CLUSTER_DEVICE_STOPPED] = {FINDING_ERROR,
					    "no vote: corosync-qdevice is not running on this "
					    "node. Run `systemctl enable --now corosync-qdevice`"},
	};

	for (unsigned i = 0; i < info->node_count; i++)
		if (info->nodes[i].absent)
			check_report_add(check, FINDING_WARNING, "corosync",
					 "%s is offline or unreachable, so its vote is missing",
					 info->nodes[i].name);
	if (info->qdevice)
		check_report_add(check, of_device[info->device].finding, "quorum device", "%s",
				 of_device[info->device].text);
}

static void report_links(struct check *check, const struct cluster_node *node)
{
	array_each(link, check->redundancy.links, check->redundancy.link_count) {
		if (link->nodeid == node->nodeid && link->up)
			check_report_add(check, FINDING_OK, "corosync", "link %u to %s is up",
					 link->number, node->name);
		else if (link->nodeid == node->nodeid)
			check_report_add(check, FINDING_WARNING, "corosync",
					 "link %u to %s (%s) is down. Check its cable, interfaces "
					 "and firewall; `corosync-cfgtool -s` shows all links",
					 link->number, node->name, link->address);
	}
}

static void report_cluster(struct check *check, const struct cluster_info *info)
{
	char text[512];
	bool good;

	check_report_add(check, FINDING_OK, "corosync", "cluster %s, %u nodes, token %u ms",
			 info->cluster_name, info->node_count, info->token_ms);
	compare_nodes(check, info);
	good = check_quorum(check->config, info, text, sizeof(text));
	check_report_add(check, good ? FINDING_OK : FINDING_WARNING, "corosync", "%s", text);
	report_votes(check, info);
	for (unsigned i = 0; i < info->node_count; i++)
		report_links(check, &info->nodes[i]);
	/* With two_node each half of the cluster has quorum, and no lease is used. */
	if (!check->config->watchdog_set || info->two_node)
		return;
	check_lease(check->config, info, text, sizeof(text));
	check_report_add(check, FINDING_OK, "corosync", "%s", text);
}

/* ---- the query ------------------------------------------------------------------------------- */

static void query_links(const struct cluster_info *info, struct cluster_redundancy *redundancy)
{
	if (links_adapter_read(info, redundancy) != 0 || links_adapter_all_up(redundancy))
		return;
	sleep_ms(LINKS_CONFIRM_MS);
	links_adapter_read(info, redundancy);
}

/* That is Corosync's default. */
static bool uses_syslog(cmap_handle_t cmap)
{
	auto_free char *value = NULL;
	bool is_off = cmap_get_string(cmap, "logging.to_syslog", &value) == CS_OK &&
		      strcmp(value, "no") == 0;

	return !is_off;
}

/* Sets this node's name even if Corosync has no vote information yet. */
static void query_corosync(int fd, void *data)
{
	struct cluster_info info = {0};
	struct cluster_node self = {0};
	struct check *check = data;
	cmap_handle_t cmap;

	if (cmap_initialize(&cmap) == CS_OK) {
		if (cmap_adapter_read(cmap, &info) != 0)
			check->without_nodes = true;
		if (read_self(cmap, &self) == 0 && !check->node[0])
			memcpy(check->node, self.name, sizeof(self.name));
		check->uses_syslog = uses_syslog(cmap);
		cmap_finalize(cmap);
	}
	info.local_nodeid = self.nodeid;
	if (info.node_count > 0 && read_votes(&info) == 0) {
		check->corosync = info;
		qdevice_adapter_read(&check->qdevice);
		query_links(&info, &check->redundancy);
	}
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

void check_corosync_query(struct check *check)
{
	if (check_child_run(check, "corosync", query_corosync, check, COROSYNC_MS) != 0)
		check->corosync.node_count = 0;
}

void check_corosync(struct check *check)
{
	if (check->corosync.node_count > 0)
		report_cluster(check, &check->corosync);
	else if (check->without_nodes)
		check_report_add(
			check, FINDING_ERROR, "corosync",
			"corosync.conf has no nodelist. Add nodelist { node { name: ... } }");
	else
		check_report_add(
			check, FINDING_WARNING, "corosync",
			"cannot be reached on this node, so node names and quorum were not "
			"checked. It is not running, is not ready, or finds no space in /dev/shm");
}
