/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of one daemon, and functions that look it up.
 *
 * A node is identified by its index in settings.nodes, a service by its struct service. State on
 * which all nodes must agree changes only with delivered messages and membership changes, in their
 * order of delivery. Times are milliseconds of CLOCK_MONOTONIC. "A state" is a numbered state
 * message; a view is one membership of the ring and the process group (presence.c).
 *
 * The members of struct node, struct service and struct core are structs that any file may read.
 * Each is declared in the *_data.h of its layer, and only the file after "Owner:" may write it.
 * Each "Also:" line is an exception: another file, and the fields that it writes (* is the whole
 * struct). tests/checks/ownership enforces these lines.
 */
#ifndef ZCSMGR_CORE_MODEL_H
#define ZCSMGR_CORE_MODEL_H

#include "commands_data.h"
#include "core.h"
#include "events_data.h"
#include "failover_data.h"
#include "fencing_data.h"
#include "membership_data.h"
#include "model_data.h"
#include "node_state.h"
#include "replica_data.h"
#include "service_data.h"

/* One node of Corosync's node list. */
struct node {
	/* Identity: the node's id in Corosync. */
	uint32_t nodeid;

	/* model_data.h */
	struct node_agent agent;

	/* membership_data.h */
	struct node_silence silence;
	struct node_proof proof;

	/* fencing_data.h */
	struct node_fencer fencer;
	struct node_race race;
	struct node_fencing fencing;
	struct node_retry retry;
	struct node_power power;

	/* events_data.h */
	struct node_presence presence;
	struct node_daemon daemon;
};

/* A service, as this node sees it. */
struct service {
	/* Identity: which service this is. Set by model_index(). */
	int index; /* in config->services */
	const struct service_config *config;
	struct core_durable_service *durable; /* its part of the state file */
	uint64_t name_digest;		      /* identifies the service in messages */
	int places[CORE_NODES]; /* each node's position in its node list, or CORE_NONE */

	/* model_data.h */
	struct service_local local;

	/* membership_data.h */
	struct service_missed missed;

	/* replica_data.h */
	struct service_last_active last_active;
	struct service_stamp stamp;
	struct service_replica replica;
	struct service_unsafe unsafe;
	struct service_jump jump;
	struct service_pledge pledge;
	struct service_drbd_op drbd_op;
	struct service_split split;
	struct service_discard discard;

	/* service_data.h */
	struct service_stack stack;
	struct service_stop stop;
	struct service_op op;
	struct service_monitor monitor;
	struct service_adoption adoption;
	struct service_vip vip;
	struct service_failures failures;
	struct service_optional optional;
	struct service_needs needs;
	struct service_evacuation evacuation;
	struct service_shrink shrink;
	struct service_restart restart;
	struct service_preflight preflight;
	struct service_handover handover;
	struct service_carrier carrier;

	/* fencing_data.h */
	struct service_power_cycle power_cycle;
	struct service_peer_disks peer_disks;

	/* failover_data.h */
	struct claim claim;
	struct service_view view;
	struct service_start start;
	struct service_child child;
	struct service_acquire acquire;

	/* events_data.h */
	struct service_reported reported;
};

/* Everything that one daemon knows. */
struct core {
	/* Identity and context: the configuration, the nodes and services, and the current step. */
	const struct config *config;
	struct core_settings settings;
	struct core_durable durable; /* the contents of the state file */
	struct node nodes[CORE_NODES];
	struct service services[CONFIG_SERVICES];
	unsigned services_used;	    /* slots ever used: a command may outlive its service */
	int self;		    /* index of this node; CORE_NONE: not in Corosync's node list */
	uint64_t now_ms;	    /* the time of the current event */
	struct core_update *update; /* collects the output of the current step */

	/* model_data.h */
	struct core_steps steps;
	struct core_index index;
	struct core_outbox outbox;
	struct core_store store;

	/* membership_data.h */
	struct core_stall stall;

	/* replica_data.h */
	struct core_expiry expiry;

	/* service_data.h */
	struct core_gateway gateway;
	struct core_self_fence self_fence;

	/* fencing_data.h */
	struct core_handler_calls handler_calls;
	struct core_lease lease;
	struct core_watchdog_state watchdog;

	/* commands_data.h */
	struct core_commands commands;
	struct core_reload reload;

	/* events_data.h */
	struct core_state state;
	struct core_cluster cluster;
	struct core_ending ending;
	struct core_peer_fencing peer_fencing;
};

/* Loops: over the numbers of all nodes, and over all configured services. */
#define node_each(core, node) for (int node = 0; node < (int)(core)->settings.node_count; node++)
#define service_each(core, service)                                                                \
	for (__auto_type service = &(core)->services[0];                                           \
	     service < &(core)->services[(core)->config->service_count]; service++)

/* ---- look-ups: each returns an index, or CORE_NONE ------------------------------------------ */

int model_node(const struct core *core, uint32_t nodeid);
int model_node_named(const struct core *core, const char *name);
/* The service with that digest of its name; NULL: our configuration does not have it. */
struct service *model_service(struct core *core, uint64_t name);
/* Whether any service lists the node. */
bool model_may_serve(const struct core *core, int node);
/* Whether the service lists the node. */
bool model_lists(const struct service *service, int node);
/* Whether the service lists the node, and the node is not ours. */
bool model_is_other(const struct core *core, const struct service *service, int node);
/* The node's entry in the state file; NULL: it was never online, and no command has named it. */
const struct core_durable_node *model_remembered(const struct core *core, int node);

enum core_mode model_mode(const struct core *core);
/* Whether leases limit how long services run without the majority, with or without fencing. */
bool model_has_leases(const struct core *core);
/* See failover_renewal_ms(). */
uint64_t model_renewal_ms(const struct core *core);
/* The fencing delay D; see fence_race.c. */
uint64_t model_delay_ms(const struct core *core);
/* How long Corosync takes to form a new ring when a node leaves or joins. */
uint64_t model_new_ring_ms(const struct core *core);
/* The backoff after `before` consecutive failures: it doubles each time, up to `most_ms`. */
uint64_t model_pause_ms(unsigned before, uint64_t first_ms, uint64_t most_ms);
bool model_same_ring(struct core_ring a, struct core_ring b);
/* Whether state number `sequence` is `wanted` or later. The numbers wrap around. */
bool model_reached(uint32_t sequence, uint32_t wanted);
/* One of our last states, by its number; NULL: it is too old. */
const struct heartbeat *model_heartbeat(const struct core *core, uint32_t sequence);
/* The length of this node's lease under that configuration. */
uint32_t model_lease_ms(const struct core *core, const struct config *config);
uint64_t model_digest(const struct config *config);
/* Invalidates what the peers have acknowledged so far; see outbox.changed_sequence. */
void model_changed(struct core *core);
/* The node has acknowledged a state that we sent after the last model_changed(). */
bool model_is_acknowledged(const struct core *core, int node);
/* Recomputes the derived values. Call it after any change of configuration or settings. */
void model_index(struct core *core);
/* A new id for an operation, a fence agent or a message. */
uint64_t model_next_id(struct core *core);
/* Schedules a state message for the end of this step. */
void model_announce(struct core *core);
/* Notes that our state was sent just now. */
void model_announced(struct core *core);
/* Notes that no state was sent yet on a new connection to Corosync. */
void model_forget_announced(struct core *core);
/* Notes that our next state is the first to report the current length of the lease. */
void model_lease_is_new(struct core *core);

static inline uint64_t model_later(uint64_t a_ms, uint64_t b_ms)
{
	return a_ms > b_ms ? a_ms : b_ms;
}

/* Whether an event may name that index. An event may outlive a service that a reload removes. */
bool model_is_service(const struct core *core, int index);

#endif
