/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Look-ups in the configuration and the node list, derived values, and the outbox. */
#include "model.h"

#include "digest.h"
#include "failover_times.h"

#include <assert.h>
#include <string.h>

int model_node(const struct core *core, uint32_t nodeid)
{
	node_each(core, i)
		if (core->nodes[i].nodeid == nodeid && nodeid != 0)
			return i;
	return CORE_NONE;
}

int model_node_named(const struct core *core, const char *name)
{
	node_each(core, i)
		if (strcmp(core->settings.nodes[i].name, name) == 0)
			return i;
	return CORE_NONE;
}

bool model_is_service(const struct core *core, int index)
{
	return index >= 0 && (unsigned)index < core->services_used;
}

bool model_lists(const struct service *service, int node)
{
	assert(node >= 0 && node < CORE_NODES);
	return service->places[node] != CORE_NONE;
}

bool model_may_serve(const struct core *core, int node)
{
	service_each(core, service)
		if (model_lists(service, node))
			return true;
	return false;
}

bool model_is_other(const struct core *core, const struct service *service, int node)
{
	return node != core->self && model_lists(service, node);
}

struct service *model_service(struct core *core, uint64_t name)
{
	service_each(core, service)
		if (service->name_digest == name)
			return service;
	return NULL;
}

static enum core_mode mode_of(const struct config *config, bool two_node)
{
	enum core_mode other = config->watchdog_set && !two_node ? MODE_THIRD_VOTE : MODE_MANUAL;

	if (config->fencing_count == 0)
		return other;
	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].node_count; j++)
			if (!config_find_fencing(config, config->services[i].nodes[j]))
				return other;
	return MODE_FENCING;
}

enum core_mode model_mode(const struct core *core)
{
	return core->index.mode;
}

bool model_has_leases(const struct core *core)
{
	return core->config->watchdog_set && !core->settings.two_node;
}

const struct core_durable_node *model_remembered(const struct core *core, int index)
{
	for (unsigned i = 0; i < CORE_NODES; i++)
		if (core->durable.nodes[i].nodeid == core->nodes[index].nodeid)
			return &core->durable.nodes[i];
	return NULL;
}

uint64_t model_renewal_ms(const struct core *core)
{
	return failover_renewal_ms(core->settings.token_ms, core->settings.device_ms,
				   core->config->state_interval_ms);
}

uint64_t model_delay_ms(const struct core *core)
{
	return failover_delay_ms(core->config, core->settings.token_ms);
}

uint64_t model_new_ring_ms(const struct core *core)
{
	return (uint64_t)core->settings.token_ms + core->settings.consensus_ms;
}

uint64_t model_digest(const struct config *config)
{
	uint64_t digest = 0;

	for (unsigned i = 0; i < CONFIG_DIGEST_SIZE; i++)
		digest = digest << 8 | config->digest[i];
	return digest;
}

static struct corosync_times times_of(const struct core *core)
{
	return (struct corosync_times){.token_ms = core->settings.token_ms,
				       .consensus_ms = core->settings.consensus_ms,
				       .device_ms = core->settings.device_ms,
				       .sync_ms = core->settings.sync_ms};
}

uint32_t model_lease_ms(const struct core *core, const struct config *config)
{
	const struct corosync_times times = times_of(core);

	return failover_lease_ms(config, &times);
}

/* The length may change again while an older lease is still running. */
static void change_lease(struct core *core)
{
	uint32_t before_ms = core->index.lease_ms;
	bool runs = core->now_ms < core->index.lease_changed_ms + core->index.longest_lease_ms;

	if (!runs || core->index.longest_lease_ms < before_ms)
		core->index.longest_lease_ms = before_ms;
	core->index.lease_changed_ms = core->now_ms;
	model_lease_is_new(core);
}

void model_changed(struct core *core)
{
	core->outbox.changed_sequence = core->state.sequence + 1;
}

bool model_is_acknowledged(const struct core *core, int index)
{
	return model_reached(core->nodes[index].daemon.acknowledged, core->outbox.changed_sequence);
}

void model_index(struct core *core)
{
	const struct corosync_times times = times_of(core);
	uint32_t lease_ms = failover_lease_ms(core->config, &times);

	model_changed(core);
	if (core->services_used < core->config->service_count)
		core->services_used = core->config->service_count;
	for (unsigned i = 0; i < core->services_used; i++) {
		struct service *service = &core->services[i];

		service->index = (int)i;
		service->config = &core->config->services[i];
		service->durable = &core->durable.services[i];
		service->name_digest = digest_add(DIGEST_OF_NOTHING, service->config->name,
						  strlen(service->config->name));
		node_each(core, j)
			service->places[j] =
				config_find_node(service->config, core->settings.nodes[j].name);
	}
	core->index.mode = mode_of(core->config, core->settings.two_node);
	if (core->index.lease_ms != 0 && core->index.lease_ms != lease_ms)
		change_lease(core);
	core->index.lease_ms = lease_ms;
	core->index.replica_lease_ms =
		model_has_leases(core) && core->settings.has_rtc && core->settings.node_count == 2
			? failover_replica_lease_ms(core->config, &times)
			: 0;
}

uint64_t model_pause_ms(unsigned before, uint64_t first_ms, uint64_t most_ms)
{
	uint64_t pause_ms = first_ms;

	for (unsigned i = 0; i < before && pause_ms < most_ms; i++)
		pause_ms *= 2;
	return pause_ms < most_ms ? pause_ms : most_ms;
}

bool model_same_ring(struct core_ring a, struct core_ring b)
{
	return a.nodeid == b.nodeid && a.seq == b.seq;
}

bool model_reached(uint32_t sequence, uint32_t wanted)
{
	return (int32_t)(sequence - wanted) >= 0;
}

const struct heartbeat *model_heartbeat(const struct core *core, uint32_t sequence)
{
	const struct heartbeat *heartbeat = &core->lease.heartbeats[sequence % LEASE_HEARTBEATS];

	return heartbeat->sequence == sequence ? heartbeat : NULL;
}

uint64_t model_next_id(struct core *core)
{
	return ++core->outbox.last_id;
}

void model_announce(struct core *core)
{
	core->outbox.state_due = true;
}

void model_announced(struct core *core)
{
	core->outbox.state_due = false;
	core->outbox.state_sent_ms = core->now_ms;
}

void model_forget_announced(struct core *core)
{
	core->outbox.state_sent_ms = 0;
}

void model_lease_is_new(struct core *core)
{
	core->index.lease_sequence = core->state.sequence + 1;
}
