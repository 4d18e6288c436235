/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The interface of the core, which makes all decisions. core_step() takes one event and returns the
 * actions to perform. It does no I/O, reads no clock (the event carries the time), allocates
 * nothing and formats no text. The same state and the same event always give the same update.
 */
#ifndef ZCSMGR_CORE_H
#define ZCSMGR_CORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"
#include "failover_times.h"
#include "operation.h"
#include "reasons.h"
#include "storage.h"

enum {
	CORE_NODES = 16, /* in Corosync's node list */
	CORE_MESSAGE_SIZE = 8192,
	CORE_JUMP_MS = FAILOVER_JUMP_MS,
	CORE_NONE = -1, /* no node, no service, no resource */
};

struct core_ring {
	uint32_t nodeid;
	uint64_t seq;
};

struct core_member {
	uint32_t nodeid;
	uint32_t pid;
	enum core_leave { CORE_LEAVE, CORE_PROCDOWN, CORE_NODEDOWN } reason; /* only in `left` */
};

/* ---- input: events --------------------------------------------------------------------------- */

enum core_event_type {
	CORE_TICK, /* the deadline of the last update has come */
	CORE_CONNECTED,
	CORE_DISCONNECTED,
	CORE_MEMBERS, /* cpg confchg */
	CORE_RING,    /* cpg totem confchg */
	CORE_QUORUM,
	CORE_MESSAGE,
	CORE_OPERATION,	 /* an operation has ended */
	CORE_WATCH,	 /* a monitor reports the state of a resource */
	CORE_STORAGE,	 /* the DRBD monitor reports the state of a disk */
	CORE_CARRIER,	 /* the interface of a VIP has gained or lost its carrier */
	CORE_NEEDS,	 /* the state of the units that a service needs has changed */
	CORE_LDAP,	 /* the result of probing Zimbra's remote LDAP servers has changed */
	CORE_GATEWAY,	 /* the gateway has begun or ceased to answer */
	CORE_CLOCK_JUMP, /* CLOCK_MONOTONIC has lost over CORE_JUMP_MS; comes before other events */
	CORE_FENCE,	 /* a fence agent has ended */
	CORE_STORED,	 /* a write of the state file has succeeded or failed */
	CORE_COMMAND,	 /* an operator's command */
	CORE_WATCHDOG,	 /* the watchdog was armed or disarmed, or could not be */
	CORE_FENCE_PEER, /* DRBD has called the fence-peer handler */
	CORE_STAGED,	 /* a new configuration file was read (reload), or could not be */
	CORE_SHUTDOWN,	 /* hand the services over, then exit */
	CORE_DETACH,	 /* exit, but leave the services running (restart, upgrade) */
};

enum core_verb {
	CORE_VERB_START,	/* service, until, node (with until only) */
	CORE_VERB_STOP,		/* service */
	CORE_VERB_MOVE,		/* service, node (CORE_NONE: any other) */
	CORE_VERB_STANDBY,	/* node, force */
	CORE_VERB_ONLINE,	/* node */
	CORE_VERB_MAINTENANCE,	/* service (CORE_NONE: all), on, force */
	CORE_VERB_CLEANUP,	/* service (CORE_NONE: all) */
	CORE_VERB_CONFIRM_DOWN, /* node, accept_loss */
	CORE_VERB_FENCE,	/* node, force */
	CORE_VERB_CRASH_TEST,	/* node: failover proceeds as after a power loss */
	CORE_VERB_RELOAD,
	CORE_VERB_DISCARD,     /* service, node, seen: that node's replica, after a split brain */
	CORE_VERB_MAY_DISCARD, /* service, node: changes nothing; the reply has `seen` */
	CORE_VERB_RESTART,     /* service, resource */
	CORE_VERBS,
};

/* The data generations of two replicas that have diverged. */
struct core_generations {
	uint64_t lost; /* of the replica to be discarded */
	uint64_t kept;
};

struct core_command {
	uint64_t request; /* chosen by the caller, and returned in the reply */
	enum core_verb verb;
	int service;	 /* index into config->services, or CORE_NONE */
	uint32_t nodeid; /* 0: none */
	unsigned until;	 /* how many resources of the stack; 0: all */
	int resource;	 /* CORE_VERB_RESTART: index into the stack; CORE_NONE: all */
	bool on;
	bool accept_loss;
	bool force;		      /* even if no node would run the service afterwards */
	struct core_generations seen; /* as the operator saw them when deciding */
};

/* Who answers on the clients' network: the lost peer, the gateway, or neither. */
enum core_probe {
	PROBE_UNKNOWN,	    /* there is no `gateway`, or the peer could not be probed */
	PROBE_PEER,	    /* the peer answers, whatever the gateway does */
	PROBE_GATEWAY_ONLY, /* the gateway answers, the peer does not */
	PROBE_NOBODY,
};

/* The state of a service's `needs`: one of these, or the number of the first unit that is not
   active, counted from 1. */
enum { CORE_NEEDS_MET = 0, CORE_NEEDS_UNKNOWN = CONFIG_NEEDS + 1 };

struct core_event {
	enum core_event_type type;
	uint64_t now_ms; /* CLOCK_MONOTONIC */
	uint64_t wall_s; /* the wall clock, read before the check for a clock jump; for stamps.c */
	union {
		struct {
			uint64_t incarnation; /* random, new for every connection */
		} connected;
		struct {
			const struct core_member *members, *left, *joined;
			unsigned member_count, left_count, joined_count;
		} members;
		struct {
			struct core_ring ring;
			const uint32_t *nodeids;
			unsigned nodeid_count;
		} ring;
		struct {
			bool quorate;
			struct core_ring ring;
		} quorum;
		struct {
			uint32_t nodeid, pid;
			const uint8_t *bytes;
			size_t size;
		} message;
		struct {
			uint64_t id;
			enum outcome outcome;
		} operation;
		struct {
			int service, resource;
			enum verdict verdict;
		} watch;
		struct {
			int service; /* the service's first drbd resource */
			struct storage storage;
		} storage;
		struct {
			int service;
			bool ok;
		} carrier;
		struct {
			int service;
			unsigned unmet; /* see CORE_NEEDS_MET */
		} needs;
		struct {
			int service;
			bool probed; /* false: this node knows of no remote server */
			bool reached;
		} ldap;
		struct {
			bool reached;
		} gateway;
		struct {
			uint64_t lost_ms; /* by which CLOCK_MONOTONIC may have fallen behind */
		} clock_jump;
		struct {
			uint32_t nodeid;
			uint64_t id;
			/* FENCE_ASK: the agent knows the power status. FENCE_OFF: it has seen the
			   node off. FENCE_ON: it has powered the node on. */
			bool ok;
			bool off;	       /* FENCE_ASK: the node is off */
			enum core_probe probe; /* FENCE_ASK: when the agent ended */
		} fence;
		struct {
			uint64_t sequence;
			bool ok;
		} stored;
		struct {
			uint32_t timeout_ms; /* in force; 0: not armed */
			uint32_t guard;	     /* the last `guard` of an update that is in effect */
		} watchdog;
		struct {
			uint64_t id;
			int service;
			int peer; /* DRBD's node id; CORE_NONE: there is only one peer */
			uint64_t deadline_ms; /* the latest time for the answer */
		} fence_peer;
		struct core_command command;
		struct {
			bool ok;
			/* If ok: the core keeps reading it, also after `switched`, until another
			   configuration replaces it. */
			const struct config *config;
		} staged;
	};
};

/* ---- output: actions ------------------------------------------------------------------------- */

struct core_operation {
	uint64_t id;
	enum operation operation;
	int service, resource;
	uint32_t timeout_ms;
	bool peer_fenced;
	bool ignore_peers; /* answers with another node's MAC address are no duplicate VIP */
	bool flush;	   /* OPERATION_PREFLIGHT: also write the dirty pages back */
	/* A data generation. OPERATION_DISCARD: discard only while the replica has it.
	   OPERATION_INVALIDATE, if not 0: the same.
	   OPERATION_START of a DRBD disk, if not 0: promote an Outdated replica by force, on the
	   same condition. */
	uint64_t generation;
};

struct core_fence {
	uint64_t id;
	uint32_t nodeid;
	enum core_fence_action {
		FENCE_ASK, /* query the power status */
		FENCE_OFF, /* power off, then verify that the node is off */
		FENCE_ON,
	} action;
	/* FENCE_OFF: the agent is killed then, even if the daemon hangs or is gone; 0: no limit. */
	uint64_t until_ms;
};

/* An answer to an operator's command; a command gets exactly one. */
struct core_reply {
	uint64_t request;
	enum core_result { CORE_DONE, CORE_REFUSED, CORE_UNSUCCESSFUL } result;
	struct reason reason;
	bool has_seen;		      /* CORE_VERB_MAY_DISCARD is done */
	struct core_generations seen; /* what CORE_VERB_DISCARD must name */
};

/* An answer to DRBD's fence-peer handler: its exit code; see drbd.conf(5). */
enum core_fence_peer {
	FENCE_PEER_UNKNOWN = 1,	     /* nothing is known: stay frozen, do not promote */
	FENCE_PEER_INCONSISTENT = 3, /* the peer's disk is worse than outdated */
	FENCE_PEER_OUTDATED = 4,     /* the peer has outdated itself */
	FENCE_PEER_DOWN = 5,	     /* the peer is unreachable and runs nothing */
	FENCE_PEER_PRIMARY = 6,	     /* the peer is Primary: outdate the local replica */
	FENCE_PEER_FENCED = 7,	     /* the peer was powered off */
};

struct core_fence_peer_answer {
	uint64_t id;
	enum core_fence_peer answer;
};

/* The state file: what must survive a reboot. Small and of fixed size, as it is written in
   place. */
struct core_durable_service {
	char name[CONFIG_NAME_SIZE];
	uint64_t epoch; /* the highest one seen */
	/* Intents: the highest sequence wins; value 0 is the default. */
	struct core_intent {
		uint64_t sequence;
		uint32_t value;
	} target, stopped, maintenance; /* target: a nodeid; stopped: see intent.c */
	bool barred;			/* banned: this node has used up its restarts */
	uint64_t last_epoch;  /* of the last claim with which this node has used its disk */
	uint64_t alone_epoch; /* in which DRBD wrote without the peer's replica; 0: none */
	/* A reload has added the resources from this index on, and they have not all been up yet
	   (optional.c); 0: there are none. */
	uint8_t trial_from;
	/* The active node's pledge (pledge.c). bound: this node must not simply write alone. noted:
	   both replicas are equal, and the active node has that lease and watchdog timeout. */
	bool bound, noted;
	uint32_t noted_lease_ms, noted_watchdog_ms;
	/* The epoch of this node's claim. Valid in this boot only: the daemon clears it after a
	   reboot. */
	uint64_t held_epoch;
	/* For that claim: the operator did not choose this node, so the service may fail back. */
	bool preferred_was_unfit;
	/* Valid in this boot only: the epoch in which both replicas were equal when the peer was
	   lost; 0: they were not equal. */
	uint64_t paired_epoch;
	/* The stamp of the local replica, and the highest one heard from its peer (stamps.c). A
	   node without a replica has only the second. */
	uint64_t stamp, peer_stamp;
	/* DRBD's bitmap is not trusted for a peer whose stamp is lower (distrust.c); 0: none is. */
	uint64_t stamp_floor;
	/* Valid in this boot only: when a floor is due, unless the peer has a new stamp by then.
	   0: DRBD is not connected, and cannot connect by itself. */
	uint64_t floor_due_ms;
	bool peer_stopped; /* the last message of the DRBD peer's daemon was a goodbye */
	enum core_rollback {
		ROLLBACK_NONE,
		ROLLBACK_STALE,	 /* this node has gone back or is distrusted, and has its replica */
		ROLLBACK_RESYNC, /* that replica was invalidated, and its resync has not ended */
	} rollback;
};

struct core_durable {
	uint32_t service_count;
	struct core_durable_service services[CONFIG_SERVICES];
	struct core_durable_node {
		uint32_t nodeid; /* 0: unused */
		struct core_intent standby;
		/* Valid in this boot only: */
		enum core_met {
			CORE_NOT_MET,
			CORE_MET,      /* by a daemon on this node */
			CORE_MET_LEFT, /* and its last message was a goodbye */
		} met;
		uint64_t lost_ms;   /* when it was lost; 0: not lost, or unknown */
		uint64_t lost_ring; /* the first ring without it; see replica_lost() */
		bool lost_cleanly;  /* its goodbye was valid when it left the ring */
	} nodes[CORE_NODES];
	/* The shortest lease that a peer may rely on for the claims above; 0: none. */
	uint32_t lease_ms;
	/* The `continue_alone_after` that the peer had reported when it was lost; see lost_ring. */
	uint32_t peer_alone_after_ms;
};

enum {
	CORE_OPERATIONS = 16,
	CORE_MESSAGES = 8,
	CORE_FENCES = CORE_NODES,
	CORE_REPLIES = 32,
	CORE_RECORDS = 4 * CONFIG_SERVICES,
	CORE_ANSWERS = 2 * CONFIG_SERVICES, /* all disks may lose their peer at once */
	CORE_CELLS = 32,
};

struct core_update {
	unsigned message_count;
	struct {
		uint16_t size;
		uint8_t bytes[CORE_MESSAGE_SIZE];
	} messages[CORE_MESSAGES]; /* multicast in this order */
	unsigned operation_count;
	struct core_operation operations[CORE_OPERATIONS];
	unsigned cancel_count;
	/* Operations or fence agents to kill. Their results still arrive. */
	uint64_t cancels[CORE_OPERATIONS];
	unsigned fence_count;
	struct core_fence fences[CORE_FENCES];
	unsigned reply_count;
	struct core_reply replies[CORE_REPLIES];
	unsigned record_count;
	struct reason records[CORE_RECORDS]; /* for the event log, in this order */
	unsigned records_dropped;
	/* The cells of the service table (service_table.h) that were used, up to CORE_CELLS. */
	unsigned cell_count;
	struct {
		uint8_t phase, event;
	} cells[CORE_CELLS];
	unsigned answer_count;
	struct core_fence_peer_answer answers[CORE_ANSWERS];
	struct {
		enum core_watchdog {
			CORE_WATCHDOG_LEAVE,  /* neither open, feed nor close it */
			CORE_WATCHDOG_FEED,   /* arm it, and feed it, but not after until_ms */
			CORE_WATCHDOG_DISARM, /* disarm and close it */
		} order;
		uint64_t until_ms;
		/* FEED: if not 0, the id of a request that the watchdog fire even if this daemon
		   dies; else it ends with the daemon. CORE_WATCHDOG returns the id once the request
		   is in effect. */
		uint32_t guard;
	} watchdog;
	bool reset;	/* self-fence: reset this machine now, without stopping anything */
	uint64_t store; /* not 0: write core_durable() and answer CORE_STORED with this sequence */
	bool stage;	/* read the configuration file again and answer CORE_STAGED */
	bool switched;	/* the staged configuration is in force now */
	bool left;	/* the daemon may exit now */
	bool again;	/* this update was full: call again at once with CORE_TICK */
	uint64_t deadline_ms; /* call with CORE_TICK then at the latest */
};

struct core_node {
	uint32_t nodeid;
	char name[CONFIG_NAME_SIZE];
};

struct core_settings {
	uint32_t nodeid; /* of this node */
	unsigned node_count;
	struct core_node nodes[CORE_NODES]; /* Corosync's node list */
	bool two_node;
	bool has_rtc; /* a clock shows this machine's pauses, as CORE_CLOCK_JUMP */
	uint32_t token_ms;
	uint32_t consensus_ms;
	uint32_t device_ms; /* quorum.device.timeout; 0: there is no quorum device */
	uint32_t sync_ms;   /* quorum.device.sync_timeout */
	/* A bit for each of nodes[] that may have quorum at the same time as this node, or that
	   counts with other times. Its absence from the majority proves nothing. */
	uint32_t doubted;
	/* The highest protocol version to use; 0: the highest that this program supports. */
	unsigned protocol;
};

/* The settings of that node, without the node list. The daemon and the simulator both use this. */
struct core_settings core_settings_of(uint32_t nodeid, bool two_node, struct corosync_times times);

struct core;

size_t core_size(void);

/* Builds the core in the caller's memory: core_size() bytes, all zero. `config` must stay valid for
   the life of the core, or until an update reports `switched`. */
struct core *core_init(void *memory, const struct config *config,
		       const struct core_settings *settings, const struct core_durable *durable);

/* Overwrites *update. */
void core_step(struct core *core, const struct core_event *event, struct core_update *update);

const struct core_durable *core_durable(const struct core *core);

/* Call before the first step if an earlier daemon has powered that node off, and not on again. */
void core_left_off(struct core *core, uint32_t nodeid);
/* For a replay of the event log: whether a node is left off after this event about it. `before` is
   the result for the previous event. */
bool core_leaves_off(enum reason_code code, bool before);

/* Whether a peer has yet to answer after a clock jump. The next daemon must then get that jump too.
 */
bool core_doubts_jump(const struct core *core);

/* Applies a new node list or new timers after a reload of Corosync's configuration. */
void core_settings(struct core *core, const struct core_settings *settings);

/* ---- what the core knows, for status and why ------------------------------------------------ */

enum core_phase {
	PHASE_UNKNOWN, /* being probed, or one of its children cannot be killed */
	PHASE_STOPPED,
	PHASE_STARTING,
	PHASE_ACTIVE,
	PHASE_STOPPING,
};

enum core_mode { MODE_MANUAL, MODE_FENCING, MODE_THIRD_VOTE };

struct core_node_status {
	uint32_t nodeid;
	bool self;
	bool member;  /* of Corosync's ring */
	bool present; /* its daemon is in the group */
	bool heard;   /* it has sent its state in this view */
	bool silent;  /* its daemon hangs; for this node: the local Corosync hangs */
	bool quiet;   /* its heartbeat is overdue: it may be about to be lost */
	bool standby;
	bool fencing_failed;	  /* this node's last attempt to fence it has failed */
	bool needs_accepted_loss; /* `confirm-down` would be refused without --accept-loss */
	bool fencing_now;
	bool fenced;	/* a fence agent has proved it off */
	bool confirmed; /* confirmed down by the operator */
	bool same_config;
	enum reason_code mismatch; /* why its configuration is not the same */
	unsigned protocol;	   /* its highest version; 0: no message yet */
	uint32_t watchdog_ms;	   /* the timeout that it reports; 0: not armed */
	uint64_t since_ms;	   /* when `present` last changed */
};

struct core_service_status {
	enum core_phase phase; /* on the active node; without one, on this node */
	uint32_t holder;       /* nodeid of the active node; 0: none */
	uint64_t epoch;
	int step; /* resource being started or stopped; CORE_NONE */
	uint64_t since_ms;
	uint32_t target;
	bool stopped_by_operator;
	unsigned until; /* number of resources wanted, on the target only; 0: all */
	bool maintenance;
	unsigned failures; /* on this node, within `restart.window` */
	bool partly_up;	   /* the active node has not started all resources, as with `until` */
	uint32_t optional_failed; /* bit mask of the resources that this node is retrying */
	enum core_phase phase_of[CORE_NODES]; /* as each node reports, by index of nodes[] */
	int step_of[CORE_NODES];
	bool barred[CORE_NODES];
	bool current[CORE_NODES]; /* the node reports an up-to-date replica */
	bool storage_known[CORE_NODES];
	struct storage storage[CORE_NODES];
	/* What the service waits for, or why it runs where it does; most important first. */
	unsigned why_count;
	struct reason why[16];
};

struct core_status {
	bool connected;
	bool settled; /* quorum and group refer to the same ring, and all states have arrived */
	bool quorate;
	struct core_ring ring;
	enum core_mode mode;
	unsigned protocol;	/* used in this view */
	bool leased;		/* this node self-fences if its lease expires */
	uint64_t lease_left_ms; /* if leased */
	unsigned node_count;
	struct core_node_status nodes[CORE_NODES];
	unsigned service_count;
	struct core_service_status services[CONFIG_SERVICES]; /* service_count are initialised */
};

/* Also sets the core's time to `now_ms`, so that what has expired without an event shows up. */
void core_status(struct core *core, uint64_t now_ms, struct core_status *status);

/* Whether the resource is optional, or counts as such because a reload has just added it. */
bool core_is_optional(const struct core *core, int service, int resource);

/* Whether the resource is left to the operator (`start --until`), so its state is ignored. */
bool core_is_left_alone(const struct core *core, int service, int resource);

#endif
