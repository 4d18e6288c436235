/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lines of a scenario file that describe the cluster: nodes, votes, services, fencing. */
#include "message.h"
#include "scenario_reader.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

static void read_nodes(struct reader *reader)
{
	struct sim_cluster *cluster = &reader->scenario->cluster;
	bool numbered = reader->count == 2 && isdigit((unsigned char)reader->words[1][0]);
	unsigned count = numbered ? (unsigned)reader_number(reader, "number of nodes", SIM_NODES)
				  : reader->count - 1;

	if (count < 1 || count > SIM_NODES) {
		reader_refuse(reader, "invalid number of nodes: %u; allowed: 1 to %d", count,
			      SIM_NODES);
		return;
	}
	if (reader->own_config) {
		/* Nodes that no service names only have a vote. */
		reader->at = reader->count;
		for (; cluster->node_count < count; cluster->node_count++)
			snprintf(cluster->names[cluster->node_count], CONFIG_NAME_SIZE, "voter%u",
				 cluster->node_count + 1);
		return;
	}
	cluster->node_count = count;
	for (unsigned i = 0; i < count; i++) {
		if (numbered)
			snprintf(cluster->names[i], CONFIG_NAME_SIZE, "node%u", i + 1);
		else
			snprintf(cluster->names[i], CONFIG_NAME_SIZE, "%s",
				 reader_next(reader, "a node"));
	}
}

static void read_quorum(struct reader *reader)
{
	struct sim_cluster *cluster = &reader->scenario->cluster;

	if (reader_take(reader, "two_node"))
		cluster->quorum = SIM_TWO_NODE;
	else if (reader_take(reader, "majority"))
		cluster->quorum = SIM_MAJORITY;
	else if (reader_take(reader, "qdevice"))
		cluster->quorum = SIM_QDEVICE;
	else
		reader_refuse(reader, "allowed: two_node, majority, qdevice");
	cluster->heuristics = cluster->quorum == SIM_QDEVICE && reader_take(reader, "heuristics");
	cluster->one_vote = cluster->quorum == SIM_MAJORITY && reader_take(reader, "one-vote");
	cluster->wait_for_all = reader_take(reader, "wait_for_all");
}

static void read_service_line(struct reader *reader)
{
	struct config *config = reader->scenario->config;
	unsigned index = config->service_count;
	struct service_config *service;

	if (index == CONFIG_SERVICES) {
		reader_refuse(reader, "too many services; at most %d", CONFIG_SERVICES);
		return;
	}
	scenario_fill_service(config, &reader->scenario->cluster, index,
			      reader_next(reader, "a name"));
	service = &config->services[index];
	config->service_count++;
	while (reader_peek(reader) && !reader->failed) {
		if (reader_take(reader, "failback")) {
			service->failback = true;
		} else if (reader_take(reader, "restarts")) {
			service->restart_limit = (uint32_t)reader_number(reader, "number", 100);
		} else if (reader_take(reader, "carrier-grace")) {
			service->carrier_grace_ms = (uint32_t)reader_time(reader);
		} else if (reader_take(reader, "units")) {
			uint64_t count = reader_number(reader, "number of units",
						       CONFIG_RESOURCES - service->resource_count);

			scenario_add_units(service, reader->failed ? 0 : (unsigned)count);
		} else if (reader_take(reader, "optional")) {
			service->resources[reader_resource(reader, (int)index)].optional = true;
		} else if (reader_take(reader, "needs")) {
			service->needs_count = 1;
			snprintf(service->needs[0], sizeof(service->needs[0]), "%s",
				 reader_next(reader, "a unit"));
		} else if (reader_take(reader, "without")) {
			int resource = reader_resource(reader, (int)index);

			memmove(&service->resources[resource], &service->resources[resource + 1],
				(service->resource_count - 1 - (unsigned)resource) *
					sizeof(service->resources[0]));
			service->resource_count--;
		} else if (reader_take(reader, "nodes")) {
			service->node_count = 0;
			while (reader_peek(reader) &&
			       reader_find_node(reader, reader_peek(reader)) != CORE_NONE &&
			       service->node_count < CONFIG_NODES)
				snprintf(service->nodes[service->node_count++], CONFIG_NAME_SIZE,
					 "%s",
					 reader->scenario->cluster.names[reader_node(reader)]);
			if (service->node_count == 0)
				reader_refuse(reader, "the service needs at least one node");
		} else {
			reader_refuse(reader,
				      "unknown service option '%s'; allowed: nodes, without "
				      "RESOURCE, units N, optional RESOURCE, needs UNIT, restarts "
				      "N, carrier-grace TIME, failback",
				      reader_peek(reader));
		}
	}
}

static void read_fencing(struct reader *reader)
{
	struct config *config = reader->scenario->config;
	const struct sim_cluster *cluster = &reader->scenario->cluster;
	bool off, reboot;

	config->fencing_count = 0;
	if (reader_take(reader, "none"))
		return;
	if (!reader_take(reader, "all")) {
		reader_refuse(reader, "allowed: all, none");
		return;
	}
	off = reader_take(reader, "off");
	reboot = !off && reader_take(reader, "reboot");
	scenario_add_agents(config, cluster, 1);
	if (reader_take(reader, "pdu"))
		scenario_add_agents(config, cluster, 2);
	for (unsigned i = 0; i < config->fencing_count; i++) {
		config->fencing[i].power_on = !off;
		config->fencing[i].reboot = reboot;
	}
}

static void read_gateway(struct reader *reader)
{
	scenario_add_gateway(reader->scenario->config);
}

static void read_continue_alone(struct reader *reader)
{
	reader->scenario->config->continue_alone_ms = (uint32_t)reader_time(reader);
}

static void read_stall_grace(struct reader *reader)
{
	reader->scenario->config->stall_grace_ms = (uint32_t)reader_time(reader);
}

static void read_corosync_grace(struct reader *reader)
{
	reader->scenario->config->corosync_grace_ms = (uint32_t)reader_time(reader);
}

static void read_silence(struct reader *reader)
{
	reader->scenario->config->silence_ms = (uint32_t)reader_time(reader);
	if (reader->scenario->config->silence_ms < 1000)
		reader_refuse(reader, "the time must be at least 1s");
}

static void read_state_interval(struct reader *reader)
{
	reader->scenario->config->state_interval_ms = (uint32_t)reader_time(reader);
	if (reader->scenario->config->state_interval_ms < 200)
		reader_refuse(reader, "the time must be at least 200ms");
}

static void read_watchdog(struct reader *reader)
{
	struct config *config = reader->scenario->config;

	config->watchdog_set = true;
	config->watchdog_timeout_ms = (uint32_t)reader_time(reader);
	config->watchdog_lease_ms = 10000;
	if (reader_take(reader, "lease"))
		config->watchdog_lease_ms = (uint32_t)reader_time(reader);
}

static void read_drbd(struct reader *reader)
{
	if (reader_take(reader, "stonith"))
		reader->scenario->cluster.drbd_fencing = SIM_DRBD_STONITH;
	else if (reader_take(reader, "dont-care"))
		reader->scenario->cluster.drbd_fencing = SIM_DRBD_DONT_CARE;
	else
		reader_refuse(reader, "allowed: stonith, dont-care");
	if (!reader_take(reader, "9"))
		return;
	reader->scenario->cluster.drbd = SIM_DRBD_9;
	if (!reader_take(reader, "tie-breaker"))
		return;
	reader->scenario->cluster.tie_breaker = true;
	if (reader->scenario->cluster.node_count <= SIM_TIE_BREAKER)
		reader_refuse(
			reader,
			"the tie-breaker is the third node: `nodes 3` must come before this line");
}

static void read_drbd_timeout(struct reader *reader)
{
	reader->scenario->cluster.drbd_timeout_ms = (uint32_t)reader_time(reader);
	if (reader->scenario->cluster.drbd_timeout_ms < 500)
		reader_refuse(reader, "the time must be at least 500ms");
}

static void read_boot_time(struct reader *reader)
{
	reader->scenario->cluster.boot_ms = (uint32_t)reader_time(reader);
	if (reader->scenario->cluster.boot_ms < 1000)
		reader_refuse(reader, "the time must be at least 1s");
}

static void read_protocol(struct reader *reader)
{
	unsigned protocol = (unsigned)reader_number(reader, "protocol version", MESSAGE_VERSION);

	reader->scenario->cluster.protocol = protocol;
	if (protocol < OLDEST_PROTOCOL)
		reader_refuse(reader, "the oldest protocol version is %d", OLDEST_PROTOCOL);
}

static void read_token(struct reader *reader)
{
	reader->scenario->cluster.token_ms = (uint32_t)reader_time(reader);
	reader->scenario->cluster.consensus_ms = reader->scenario->cluster.token_ms * 6 / 5;
	if (reader_take(reader, "consensus"))
		reader->scenario->cluster.consensus_ms = (uint32_t)reader_time(reader);
}

static void read_sync_timeout(struct reader *reader)
{
	reader->scenario->cluster.sync_timeout_ms = (uint32_t)reader_time(reader);
	if (reader->scenario->cluster.sync_timeout_ms == 0)
		reader_refuse(reader, "the time must not be 0");
}

static void read_device_timeout(struct reader *reader)
{
	reader->scenario->cluster.device_timeout_ms = (uint32_t)reader_time(reader);
}

static void read_fencing_delay(struct reader *reader)
{
	reader->scenario->config->fencing_delay_ms =
		reader_take(reader, "auto") ? 0 : (uint32_t)reader_time(reader);
}

static void read_seed(struct reader *reader)
{
	reader->scenario->seed = reader_number(reader, "seed", UINT64_MAX);
}

/* The caller's configuration counts; only the name of a service is kept, as an alias. */
static void pass_over(struct reader *reader)
{
	if (strcmp(reader->words[0], "service") == 0 && reader_peek(reader)) {
		if (reader->alias_count == 1 && !reader->named)
			reader->alias_count = 0;
		reader->named = true;
		if (reader->alias_count < CONFIG_SERVICES)
			strncpy(reader->aliases[reader->alias_count++], reader_peek(reader),
				CONFIG_NAME_SIZE - 1);
	}
	reader->at = reader->count;
}

bool scenario_read_cluster(struct reader *reader)
{
	static const struct {
		const char *word;
		void (*read)(struct reader *reader);
		bool of_config;
	} lines[] = {
		{"nodes", read_nodes, false},
		{"quorum", read_quorum, false},
		{"drbd", read_drbd, false},
		{"drbd-timeout", read_drbd_timeout, false},
		{"boot-time", read_boot_time, false},
		{"protocol", read_protocol, false},
		{"token", read_token, false},
		{"device-timeout", read_device_timeout, false},
		{"sync-timeout", read_sync_timeout, false},
		{"seed", read_seed, false},
		{"service", read_service_line, true},
		{"fencing", read_fencing, true},
		{"fencing-delay", read_fencing_delay, true},
		{"gateway", read_gateway, true},
		{"continue-alone-after", read_continue_alone, true},
		{"stall-grace", read_stall_grace, true},
		{"corosync-grace", read_corosync_grace, true},
		{"silence", read_silence, true},
		{"state-interval", read_state_interval, true},
		{"watchdog", read_watchdog, true},
	};

	for (unsigned i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		if (!reader_take(reader, lines[i].word))
			continue;
		if (reader->begun)
			reader_refuse(reader, "'%s' must come before the first event",
				      lines[i].word);
		else if (lines[i].of_config && reader->own_config)
			pass_over(reader);
		else
			lines[i].read(reader);
		return true;
	}
	return false;
}
