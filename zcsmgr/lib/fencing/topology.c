/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "topology.h"

#include <string.h>

#include "agent_kind.h"

static void add_agent(struct topology *topology, unsigned index, enum agent_device device)
{
	topology->all |= topology_agent(index);
	if (device == DEVICE_BMC)
		topology->bmcs |= topology_agent(index);
	if (device == DEVICE_HYPERVISOR || device == DEVICE_ONE_HOST)
		topology->hypervisors |= topology_agent(index);
	if (device == DEVICE_ONE_HOST)
		topology->hosts |= topology_agent(index);
}

static void merge_hosts(uint64_t levels[CONFIG_LEVELS], uint64_t hosts)
{
	uint64_t *lowest = NULL;

	for (unsigned i = 0; i < CONFIG_LEVELS; i++) {
		if ((levels[i] & hosts) == 0)
			continue;
		if (!lowest) {
			lowest = &levels[i];
			continue;
		}
		*lowest |= levels[i];
		levels[i] = 0;
	}
}

struct topology topology_of(const struct config *config, const char *node)
{
	struct topology topology = {0};
	uint64_t levels[CONFIG_LEVELS] = {0};

	for (unsigned i = 0; i < config->fencing_count; i++) {
		const struct fencing_config *fencing = &config->fencing[i];

		if (strcmp(fencing->node, node) != 0 || agent_kind_flaw(fencing->agent))
			continue;
		add_agent(&topology, i, agent_kind_device(fencing->agent));
		levels[fencing->level - 1] |= topology_agent(i);
	}
	merge_hosts(levels, topology.hosts);
	for (unsigned i = 0; i < CONFIG_LEVELS; i++)
		if (levels[i] != 0 && !topology_switches_host(&topology, levels[i]))
			topology.levels[topology.level_count++] = levels[i];
	for (unsigned i = 0; i < CONFIG_LEVELS; i++)
		if (levels[i] != 0 && topology_switches_host(&topology, levels[i]))
			topology.levels[topology.level_count++] = levels[i];
	return topology;
}

bool topology_switches_host(const struct topology *topology, uint64_t level)
{
	return topology->hypervisors != 0 && (level & topology->hypervisors) == 0;
}

bool topology_has_several_hosts(const struct topology *topology)
{
	return __builtin_popcountll(topology->hosts) > 1;
}

bool topology_can_prove(const struct topology *topology, uint64_t level)
{
	return !topology_switches_host(topology, level) || !topology_has_several_hosts(topology);
}

bool topology_can_fence(const struct topology *topology, uint64_t working)
{
	for (unsigned i = 0; i < topology->level_count; i++)
		if ((topology->levels[i] & ~working) == 0 &&
		    topology_can_prove(topology, topology->levels[i]))
			return true;
	return false;
}

bool topology_depends_on(const struct topology *topology, uint64_t agents)
{
	return agents != 0 && !topology_can_fence(topology, ~agents);
}

uint64_t topology_wrongly_off(const struct topology *topology, uint64_t off)
{
	return (topology->hosts & ~off) != 0 ? off & ~topology->hosts : off;
}

enum { AGENT_SLACK_MS = 5000 }; /* beyond the timeouts of an agent's calls */

uint64_t topology_timeout_ms(const struct config *config, const char *node)
{
	uint64_t time_ms = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (strcmp(config->fencing[i].node, node) == 0)
			time_ms += (2 + (uint64_t)config->fencing[i].reboot) *
					   config->fencing[i].timeout_ms +
				   AGENT_SLACK_MS;
	return time_ms;
}
