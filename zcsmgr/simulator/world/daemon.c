/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The daemon of a node: starts and ends, and passes events to the real core. */
#include "internal.h"
#include "message.h"

#include <stdlib.h>
#include <string.h>

enum {
	NEEDS_MS = 50,
	STOPPED_BY_OPERATOR = 1, /* the value of the intent `stopped` */
};

bool daemon_runs(const struct sim *sim, int node)
{
	return sim->machines[node].power && sim->machines[node].core != NULL;
}

static bool is_stalled(const struct machine *machine)
{
	return machine_is_stalled(machine) || machine->daemon_frozen;
}

/* ---- stepping -------------------------------------------------------------------------------- */

static void step(struct sim *sim, int node, struct core_event *event)
{
	struct machine *machine = &sim->machines[node];
	uint64_t life = machine->life;
	struct core_event tick = {.type = CORE_TICK, .now_ms = clock_of(sim, node)};

	event->now_ms = tick.now_ms;
	event->wall_s = tick.wall_s = clock_wall_s(sim, node);
	do {
		core_step(machine->core, event, &sim->update);
		sim->numbers.steps++;
		machine->deadline_ms = sim->update.deadline_ms;
		daemon_apply_update(sim, node);
		event = &tick;
	} while (machine->core && machine->life == life && sim->update.again);
}

/* Before each event the daemon compares its clock with the RTC. */
void daemon_core_step(struct sim *sim, int node, struct core_event *event)
{
	struct machine *machine = &sim->machines[node];
	struct core_event jump = {.type = CORE_CLOCK_JUMP};
	uint64_t life = machine->life;

	if (machine->unnoticed_ms > CORE_JUMP_MS) {
		jump.clock_jump.lost_ms = machine->unnoticed_ms;
		machine->doubted_ms += machine->unnoticed_ms;
		machine->unnoticed_ms = 0;
		step(sim, node, &jump);
	}
	if (machine->core && machine->life == life)
		step(sim, node, event);
	if (machine->doubted_ms != 0 && machine->core && machine->life == life &&
	    !core_doubts_jump(machine->core))
		machine->doubted_ms = 0;
}

void daemon_tick(struct sim *sim, int node)
{
	struct core_event event = {.type = CORE_TICK};

	daemon_core_step(sim, node, &event);
}

static void drop_first_node(struct service_config *service)
{
	service->node_count--;
	memmove(service->nodes[0], service->nodes[1],
		service->node_count * sizeof(service->nodes[0]));
}

static const struct config *file_of(struct sim *sim, unsigned number)
{
	struct config *config;

	if (number == 1)
		return sim->config;
	if (!sim->files[number]) {
		config = calloc(1, sizeof(*config));
		if (!config)
			abort();
		/* Skips the unused part, which would take most of the time. */
		memcpy(config, sim->config,
		       offsetof(struct config, services[sim->config->service_count]));
		memcpy(&config->fencing_count, &sim->config->fencing_count,
		       sizeof(*config) - offsetof(struct config, fencing_count));
		memset(config->digest, (int)number, sizeof(config->digest));
		if (number == 3)
			config->watchdog_lease_ms += 5000;
		if (number == 4)
			config->services[0].resource_count--;
		if (number == 5)
			config->watchdog_set = false;
		if (number == 6)
			config->fencing_count = 0;
		if (number == 7)
			drop_first_node(&config->services[0]);
		sim->files[number] = config;
	}
	return sim->files[number];
}

static void take(struct sim *sim, int node, struct notice *notice)
{
	struct machine *machine = &sim->machines[node];
	struct core_event *event = &notice->event;

	switch (event->type) {
	case CORE_MEMBERS:
		event->members.members = notice->members;
		event->members.left = notice->left;
		event->members.joined = notice->joined;
		break;
	case CORE_RING:
		event->ring.nodeids = notice->nodeids;
		break;
	case CORE_FENCE_PEER:
		event->fence_peer.deadline_ms = clock_of(sim, node) + HANDLER_MS - 1000;
		break;
	case CORE_STAGED:
		event->staged.ok = machine->file != 0;
		event->staged.config = machine->file ? file_of(sim, machine->file) : NULL;
		machine->staged = event->staged.config;
		break;
	case CORE_STORAGE:
		volume_notify(sim, node);
		return;
	case CORE_DISCONNECTED:
		if (notice->pid != machine->pid)
			return; /* the daemon has connected again since */
		break;
	default:
		break;
	}
	daemon_core_step(sim, node, event);
}

/* Takes a notice, unless it was meant for an earlier daemon. */
void daemon_take(struct sim *sim, int node, struct notice *notice)
{
	if (daemon_runs(sim, node) && notice->life == sim->machines[node].life)
		take(sim, node, notice);
}

/* The copy is meant only for the daemon that runs now. */
static struct notice *copy_of(const struct sim *sim, int node, const struct notice *notice)
{
	struct notice *copy = malloc(sizeof(*copy));

	if (!copy)
		abort();
	*copy = *notice;
	copy->life = sim->machines[node].life;
	return copy;
}

static void keep(struct sim *sim, int node, const struct notice *notice)
{
	struct machine *machine = &sim->machines[node];
	struct event *event = malloc(sizeof(*event));

	if (!event)
		abort();
	memset(event, 0, sizeof(*event));
	event->kind = EVENT_NOTICE;
	event->notice = copy_of(sim, node, notice);
	if (!machine->inbox)
		machine->inbox_end = &machine->inbox;
	*machine->inbox_end = event;
	machine->inbox_end = &event->next;
}

/* Which socket a notice comes on: group and ring share one, everything else has its own. */
static unsigned socket_of(const struct notice *notice)
{
	switch (notice->event.type) {
	case CORE_MEMBERS:
	case CORE_RING:
	case CORE_MESSAGE:
	case CORE_DISCONNECTED:
		return CORE_MESSAGE;
	default:
		return notice->event.type;
	}
}

/* The daemon monitors a resource only after it has taken the result of its start. The core relies
   on that for optional resources, including those that a reload has just added. */
static bool is_optional_verdict(const struct machine *machine, const struct core_event *event)
{
	return event->type == CORE_WATCH && machine->core &&
	       core_is_optional(machine->core, event->watch.service, event->watch.resource);
}

/* A daemon that was stalled finds all its sockets full. Each socket keeps its order, but the order
   between them is random, except that nothing comes from a connection after its end. */
static struct event **choose_kept(struct sim *sim, struct machine *machine)
{
	unsigned first = socket_of(machine->inbox->notice);

	if (random_one_in(sim, 2))
		return &machine->inbox;
	for (struct event **place = &machine->inbox; *place; place = &(*place)->next) {
		if ((*place)->notice->event.type == CORE_DISCONNECTED)
			break;
		if (first == CORE_OPERATION &&
		    is_optional_verdict(machine, &(*place)->notice->event))
			break;
		if (socket_of((*place)->notice) != first)
			return place;
	}
	return &machine->inbox;
}

static struct event *take_kept(struct sim *sim, struct machine *machine)
{
	struct event **place = machine->inbox ? choose_kept(sim, machine) : &machine->inbox;
	struct event *event = *place;

	if (!event)
		return NULL;
	*place = event->next;
	if (!event->next)
		machine->inbox_end = place;
	return event;
}

static void drop_notice(struct notice *notice)
{
	if (notice->event.type == CORE_MESSAGE)
		parcel_drop(notice->parcel);
	free(notice);
}

void daemon_notify(struct sim *sim, int node, struct notice *notice)
{
	if (daemon_runs(sim, node) && is_stalled(&sim->machines[node])) {
		keep(sim, node, notice);
		return;
	}
	if (daemon_runs(sim, node))
		take(sim, node, notice);
	if (notice->event.type == CORE_MESSAGE)
		parcel_drop(notice->parcel);
}

void daemon_notify_later(struct sim *sim, int node, uint64_t delay_ms, const struct notice *notice)
{
	queue_add(sim, delay_ms, EVENT_NOTICE, node)->notice = copy_of(sim, node, notice);
}

void daemon_thaw(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	struct event *event;

	while (!is_stalled(machine) && (event = take_kept(sim, machine)) != NULL) {
		daemon_take(sim, node, event->notice);
		drop_notice(event->notice);
		free(event);
	}
	if (daemon_runs(sim, node) && !is_stalled(machine))
		volume_notify(sim, node);
}

/* ---- its ends -------------------------------------------------------------------------------- */

static void postpone_store(struct sim *sim, int node, const struct event *event)
{
	struct event *later = queue_add(sim, 1000, EVENT_STORED, node);

	later->durable = malloc(sizeof(*later->durable));
	if (!later->durable)
		abort();
	*later->durable = *event->durable;
	later->number = event->number;
	later->service = event->service;
}

void daemon_stored(struct sim *sim, int node, const struct event *event)
{
	struct machine *machine = &sim->machines[node];
	struct notice notice = {.event.type = CORE_STORED};

	if (!daemon_runs(sim, node) || (machine->life & 0x7fffffff) != (uint64_t)event->service)
		return;
	if (machine->store_fails && machine->store_hangs) {
		postpone_store(sim, node, event);
		return;
	}
	notice.event.stored.sequence = event->number;
	notice.event.stored.ok = !machine->store_fails;
	if (notice.event.stored.ok) {
		machine->old_durable = machine->durable;
		machine->durable = *event->durable;
	}
	daemon_notify(sim, node, &notice);
}

void daemon_staged(struct sim *sim, int node, const struct event *event)
{
	struct notice notice = {.event.type = CORE_STAGED};

	if (daemon_runs(sim, node) && sim->machines[node].life == event->number)
		daemon_notify(sim, node, &notice);
}

/* ---- its life -------------------------------------------------------------------------------- */

static void fill_settings(const struct sim *sim, int node, struct core_settings *settings)
{
	const struct sim_cluster *cluster = &sim->cluster;
	struct corosync_times times = sim_corosync_times(cluster);

	*settings = core_settings_of((uint32_t)node + 1, cluster->quorum == SIM_TWO_NODE, times);
	settings->node_count = cluster->node_count;
	for (unsigned i = 0; i < settings->node_count; i++) {
		settings->nodes[i].nodeid = i + 1;
		memcpy(settings->nodes[i].name, cluster->names[i], sizeof(settings->nodes[i].name));
	}
	settings->doubted = cluster->one_vote ? UINT32_MAX : 0;
	settings->has_rtc = !sim->machines[node].no_rtc;
	settings->protocol = sim->machines[node].protocol;
}

void daemon_connect(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	struct core_event event = {.type = CORE_CONNECTED};

	if (!machine->corosync) {
		queue_add(sim, RECONNECT_MS, EVENT_CONNECT, node)->number = machine->life;
		return;
	}
	if (machine->connected)
		return;
	machine->pid++;
	event.connected.incarnation = random_next(sim) | 1;
	daemon_core_step(sim, node, &event);
	group_join(sim, node);
}

void daemon_notify_carrier(struct sim *sim, int node, uint64_t delay_ms)
{
	struct notice notice = {.event.type = CORE_CARRIER};

	notice.event.carrier.ok = !sim->machines[node].unplugged;
	for (int i = 0; i < (int)sim->config->service_count && daemon_runs(sim, node); i++) {
		notice.event.carrier.service = i;
		if (delay_ms == 0)
			daemon_notify(sim, node, &notice);
		else
			daemon_notify_later(sim, node, delay_ms, &notice);
	}
}

void daemon_notify_needs(struct sim *sim, int node)
{
	struct notice notice = {.event.type = CORE_NEEDS};

	for (int i = 0; i < (int)sim->config->service_count && daemon_runs(sim, node); i++) {
		struct notice ldap = {
			.event = {.type = CORE_LDAP,
				  .ldap = {i, true, !sim->machines[node].lacks_ldap[i]}}};

		if (sim->machines[node].probes_ldap[i])
			daemon_notify_later(sim, node, NEEDS_MS, &ldap);
		if (sim->config->services[i].needs_count == 0)
			continue;
		notice.event.needs.service = i;
		notice.event.needs.unmet = sim->machines[node].lacks_unit[i] ? 1 : CORE_NEEDS_MET;
		daemon_notify_later(sim, node, NEEDS_MS, &notice);
	}
}

/* The state file of an older version has no place for pledges, stamps or their floor. */
static void forget_newer_fields(struct sim *sim, struct core_durable *durable, unsigned protocol)
{
	for (unsigned i = 0; i < CONFIG_SERVICES && protocol != 0; i++) {
		struct core_durable_service *service = &durable->services[i];

		if (protocol < PLEDGE_PROTOCOL)
			service->bound = service->noted = false;
		if (protocol < STAMP_PROTOCOL) {
			sim->was_unwatched |= service->stamp != 0;
			service->stamp = service->peer_stamp = 0;
			service->rollback = ROLLBACK_NONE;
		}
		if (protocol < DISTRUST_PROTOCOL) {
			service->stamp_floor = service->floor_due_ms = 0;
			service->peer_stopped = false;
		}
	}
}

/* As in daemon/reload/in_force.c, a restart does not change the stack of a service that may be
   running. Only the first service's stack differs between the files. */
static bool keeps_config(const struct machine *machine, const struct config *file)
{
	const struct core_durable_service *service = &machine->durable.services[0];

	return machine->config_kept &&
	       file->services[0].resource_count != machine->config->services[0].resource_count &&
	       (service->held_epoch != 0 || service->stopped.value != STOPPED_BY_OPERATOR);
}

void daemon_start(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	struct core_settings settings;
	void *memory;

	if (!machine->power || machine->core)
		return;
	if (machine->file == 0) {
		story(sim, node, "zcsmgrd fails to start: its zcsmgr.conf is invalid");
		return;
	}
	if (!keeps_config(machine, file_of(sim, machine->file)))
		machine->config = file_of(sim, machine->file);
	machine->config_kept = true;
	fill_settings(sim, node, &settings);
	if (!child_reap(sim, node)) {
		queue_add(sim, 1000, EVENT_DAEMON, node)->number = machine->boots;
		return;
	}
	memory = calloc(1, core_size());
	if (!memory)
		abort();
	forget_newer_fields(sim, &machine->durable, settings.protocol);
	machine->core = core_init(memory, machine->config, &settings, &machine->durable);
	fence_sweep(sim, node);
	machine->unnoticed_ms += machine->doubted_ms;
	machine->doubted_ms = 0;
	for (uint32_t i = 0; i < sim->cluster.node_count; i++)
		if (machine->left_off >> i & 1)
			core_left_off(machine->core, i + 1);
	machine->life++;
	machine->restarts = machine->rebooting = machine->connected = false;
	machine->daemon_frozen = false;
	machine->wanted = true;
	machine->deadline_ms = clock_of(sim, node);
	memset(machine->told, 0, sizeof(machine->told));
	story(sim, node, "zcsmgrd starts");
	volume_up(sim, node);
	daemon_connect(sim, node);
	volume_notify(sim, node);
	daemon_notify_carrier(sim, node, 0);
	daemon_notify_needs(sim, node);
	lan_changed(sim, node);
}

void daemon_end(struct sim *sim, int node)
{
	struct machine *machine = &sim->machines[node];
	struct event *event;

	if (!machine->core)
		return;
	verify_ended(sim, node);
	if (!snapshot_keeps(sim, node, machine->core))
		free(machine->core);
	machine->core = NULL;
	machine->connected = false;
	machine->daemon_frozen = false;
	memset(machine->fence_requests, 0, sizeof(machine->fence_requests));
	machine->life++;
	if (!machine_is_guarded(sim, node))
		machine->watchdog_ms = 0;
	machine_watch(sim, node);
	while ((event = take_kept(sim, machine)) != NULL) {
		drop_notice(event->notice);
		free(event);
	}
}
