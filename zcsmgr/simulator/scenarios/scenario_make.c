/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes and frees scenarios. */
#include "scenario.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void fill_resource(struct resource_config *resource, enum resource_type type)
{
	memset(resource, 0, sizeof(*resource));
	resource->type = type;
	snprintf(resource->name, sizeof(resource->name), "%s", config_resource_type_name(type));
	resource->start_timeout_ms = type == RESOURCE_ZIMBRA ? 60000 : 30000;
	resource->stop_timeout_ms = type == RESOURCE_ZIMBRA ? 60000 : 30000;
	resource->monitor_timeout_ms = 5000;
	resource->monitor_interval_ms = 5000;
	resource->fall = 2;
	if (type == RESOURCE_FILESYSTEM) /* only a disk's mount may outlast its timeout */
		strcpy(resource->filesystem.device, "/dev/drbd0");
}

void scenario_fill_service(struct config *config, const struct sim_cluster *cluster, unsigned index,
			   const char *name)
{
	struct service_config *service = &config->services[index];

	snprintf(service->name, sizeof(service->name), "%s", name);
	/* Two nodes can run it, others only vote. Services prefer the two in turn. */
	service->node_count = cluster->node_count < 2 ? cluster->node_count : 2;
	for (unsigned i = 0; i < service->node_count; i++)
		memcpy(service->nodes[i], cluster->names[(i + index) % service->node_count],
		       CONFIG_NAME_SIZE);
	service->resource_count = 4;
	fill_resource(&service->resources[0], RESOURCE_DRBD);
	fill_resource(&service->resources[1], RESOURCE_FILESYSTEM);
	fill_resource(&service->resources[2], RESOURCE_ADDRESS);
	fill_resource(&service->resources[3], RESOURCE_ZIMBRA);
	service->restart_limit = 1;
	service->restart_window_ms = 600000;
	service->carrier_grace_ms = CONFIG_CARRIER_GRACE_MS;
}

void scenario_add_units(struct service_config *service, unsigned count)
{
	for (unsigned i = 1; i <= count; i++) {
		struct resource_config *unit = &service->resources[service->resource_count++];

		fill_resource(unit, RESOURCE_SYSTEMD);
		snprintf(unit->name, sizeof(unit->name), "unit%u", i);
	}
}

void scenario_add_agents(struct config *config, const struct sim_cluster *cluster, uint32_t level)
{
	for (unsigned i = 0; i < cluster->node_count && config->fencing_count < CONFIG_FENCING;
	     i++) {
		struct fencing_config *fencing = &config->fencing[config->fencing_count++];

		memset(fencing, 0, sizeof(*fencing));
		memcpy(fencing->node, cluster->names[i], CONFIG_NAME_SIZE);
		snprintf(fencing->agent, sizeof(fencing->agent), "fence_simulated");
		fencing->timeout_ms = 60000;
		fencing->power_on = true;
		fencing->level = level;
	}
}

void scenario_add_gateway(struct config *config)
{
	snprintf(config->gateway, sizeof(config->gateway), "192.0.2.1");
}

struct scenario *scenario_new(void)
{
	struct scenario *scenario = calloc(1, sizeof(*scenario));
	struct config *config = calloc(1, sizeof(*config));

	if (!scenario || !config) {
		free(scenario);
		free(config);
		return NULL;
	}
	scenario->config = config;
	scenario->seed = 4; /* with this seed the first node takes the service */
	scenario->cluster.node_count = 2;
	for (unsigned i = 0; i < SIM_NODES; i++)
		snprintf(scenario->cluster.names[i], CONFIG_NAME_SIZE, "node%u", i + 1);
	scenario->cluster.token_ms = 1000;
	scenario->cluster.consensus_ms = 1200;
	scenario->cluster.device_timeout_ms = 3000;
	scenario->cluster.sync_timeout_ms = 5000;
	scenario->cluster.drbd_timeout_ms = 6500;
	scenario->cluster.boot_ms = 20000;
	config->corosync_grace_ms = 20000;
	config->silence_ms = 30000;
	config->state_interval_ms = 1000;
	memset(config->digest, 1, sizeof(config->digest));
	return scenario;
}

void scenario_free(struct scenario *scenario)
{
	if (!scenario)
		return;
	free(scenario->config);
	free(scenario);
}
