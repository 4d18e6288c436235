/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorum_server.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "control.h"
#include "digest.h"
#include "qdevice_adapter.h"
#include "stamp.h"

/* Values of `agreed`. It is stored as the timestamp of a file, so a digest has only 30 bits. */
enum { NOTHING_STORED, SERVERS_DIFFER, FIRST_DIGEST, DIGESTS = 1 << 30 };

static uint32_t digest_of(const char *name)
{
	return FIRST_DIGEST +
	       (uint32_t)(digest_add(DIGEST_OF_NOTHING, name, strlen(name)) % DIGESTS);
}

static void get_path(const struct quorum_server *server, char path[STAMP_PATH_SIZE])
{
	snprintf(path, STAMP_PATH_SIZE, "%s/quorum-server",
		 server->context->options.state_directory);
}

static void store(struct quorum_server *server, uint32_t agreed)
{
	char path[STAMP_PATH_SIZE];

	if (agreed == server->agreed)
		return;
	server->agreed = agreed;
	get_path(server, path);
	stamp_write(server->context->worker, path, agreed);
}

void quorum_server_recall(struct quorum_server *server)
{
	char path[STAMP_PATH_SIZE];

	get_path(server, path);
	server->agreed = (uint32_t)stamp_read(path);
}

void quorum_server_observe(struct quorum_server *server, const struct cluster_qdevice *client)
{
	server->client = *client;
	if (server->agreed == NOTHING_STORED && client->server[0])
		store(server, digest_of(client->server));
}

/* A node that reports nothing may have loaded the configured host, while this node has not. */
static bool may_have_moved(const struct quorum_server *server)
{
	return server->client.host[0] && server->info->qdevice &&
	       strcmp(server->client.host, server->info->qdevice_host) != 0;
}

void quorum_server_compare(struct quorum_server *server)
{
	const struct core_settings *settings = &server->context->settings;
	const char *common = NULL;
	bool all = true, differ = false;

	for (unsigned i = 0; i < settings->node_count; i++) {
		const char *node = settings->nodes[i].name;
		const json_t *reported = json_object_get(server->reported, node);

		if (json_string_length(reported) == 0) {
			all = all && !config_serves(server->context->config, node);
			differ = differ || (json_is_null(reported) && may_have_moved(server));
			continue;
		}
		differ = differ || (common && strcmp(common, json_string_value(reported)) != 0);
		common = json_string_value(reported);
	}
	if (differ)
		store(server, SERVERS_DIFFER);
	else if (all && common)
		store(server, digest_of(common));
}

void quorum_server_receive(struct quorum_server *server, uint32_t sender, const json_t *report)
{
	const char *node = situation_node_name(&server->context->settings, sender);
	json_t *reported = json_object_get(report, STATUS_NODE_QUORUM_SERVER);

	if (!server->reported)
		server->reported = json_object();
	if (node)
		json_object_set(server->reported, node, reported ? reported : json_null());
	quorum_server_compare(server);
}

void quorum_server_forget_reports(struct quorum_server *server)
{
	json_decref(server->reported);
	server->reported = NULL;
}

struct corosync_times quorum_server_times(const struct quorum_server *server)
{
	const struct cluster_info *info = server->info;
	struct corosync_times times = {info->token_ms, info->consensus_ms, 0, 0};

	if (info->qdevice) {
		times.device_ms = MAX(info->qdevice_ms, server->client.timeout_ms);
		times.sync_ms = MAX(info->qdevice_sync_ms, server->client.sync_timeout_ms);
	}
	return times;
}

bool quorum_server_is_doubted(const struct quorum_server *server)
{
	return server->info->qdevice &&
	       (server->agreed == SERVERS_DIFFER ||
		(server->client.server[0] && server->agreed != digest_of(server->client.server)));
}

/* corosync-qdevice may have been replaced since it was observed, and Corosync need not report that.
   So its connection is looked at each time. */
bool quorum_server_counts(const struct quorum_server *server)
{
	return server->agreed == NOTHING_STORED ||
	       (!quorum_server_is_doubted(server) && qdevice_adapter_is_connected(&server->client));
}
