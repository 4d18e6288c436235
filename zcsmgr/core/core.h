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
	CORE_NODES = 16, /* of the corosync cluster */
	CORE_MESSAGE_SIZE = 8192,
	CORE_JUMP_MS = 3000, /* a shorter pause of this machine's clock may go unnoticed */
	CORE_NONE = -1,	     /* no node, no service, no resource */
};

struct core_ring {
	uint32_t nodeid;
	uint64_t seq;
};

struct core_member {
	uint32_t nodeid;
	uint32_t pid;
	enum core_leave { CORE_LEAVE, CORE_PROCDOWN, CORE_NODEDOWN } reason; /* of those who left */
};

/* ---- what is told to the core --------------------------------------------------------------- */

enum core_event_type {
	CORE_TICK, /* the time has come that the last update named */
	CORE_CONNECTED,
	CORE_DISCONNECTED,
	CORE_MEMBERS, /* cpg confchg */
	CORE_RING,    /* cpg totem confchg */
	CORE_QUORUM,
	CORE_MESSAGE,
	CORE_OPERATION,	 /* an operation has ended */
	CORE_WATCH,	 /* a watch tells a verdict */
	CORE_STORAGE,	 /* a watch tells storage facts */
	CORE_CARRIER,	 /* the interface of a service's address has a carrier, or none */
	CORE_GATEWAY,	 /* the gateway has begun or ceased to answer */
	CORE_CLOCK_JUMP, /* CLOCK_MONOTONIC has lost over CORE_JUMP_MS; comes before other events */
	CORE_FENCE,	 /* a fence agent has ended */
	CORE_STORED,	 /* a durable record has been written, or could not be */
	CORE_COMMAND,	 /* an operator's */
	CORE_WATCHDOG,	 /* the watchdog was armed or disarmed, or could not be */
	CORE_FENCE_PEER, /* the kernel asks what became of the peer of a replicated disk */
	CORE_STAGED,	 /* a new configuration file was read (reload), or could not be */
	CORE_SHUTDOWN,	 /* hand the services over and say goodbye */
	CORE_DETACH,	 /* say goodbye, but leave the services running (restart, upgrade) */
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
	CORE_VERB_CRASH_TEST,	/* node: what follows is as after a power cut */
	CORE_VERB_RELOAD,
	CORE_VERB_DISCARD, /* service, node, seen: what only that copy has, after a split brain */
	CORE_VERBS,
};

/* The generations of two copies that have parted. */
struct core_generations {
	uint64_t lost; /* of the one to be discarded */
	uint64_t kept;
};

struct core_command {
	uint64_t request; /* chosen by the caller, comes back in the replies */
	enum core_verb verb;
	int service;	 /* index into config->services, or CORE_NONE */
	uint32_t nodeid; /* 0: none */
	unsigned until;	 /* how many resources of the stack; 0: all */
	bool on;
	bool accept_loss;
	bool force;		      /* also if nobody would serve the service afterwards */
	struct core_generations seen; /* by the operator when he decided */
};

/* Who answers on the clients' network: the lost peer, the gateway, or neither. */
enum core_probe {
	PROBE_UNKNOWN,	    /* there is no `gateway`, or the peer could not be probed */
	PROBE_PEER,	    /* the peer answers, whatever the gateway does */
	PROBE_GATEWAY_ONLY, /* the gateway answers, the peer does not */
	PROBE_NOBODY,
};

struct core_event {
	enum core_event_type type;
	uint64_t now_ms; /* CLOCK_MONOTONIC */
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
			bool reached;
		} gateway;
		struct {
			uint32_t nodeid;
			uint64_t id;
			/* ASK: the agent knows whether the node has power; OFF: it has none, as the
			   agent has seen; ON: it was switched on. */
			bool ok;
			bool off;	       /* ASK: the node has none */
			enum core_probe probe; /* ASK: as of the moment when the agent ended */
		} fence;
		struct {
			uint64_t sequence;
			bool ok;
		} stored;
		struct {
			uint32_t timeout_ms; /* in force; 0: not armed */
			uint32_t guard;	     /* the last one of the updates that it obeys */
		} watchdog;
		struct {
			uint64_t id;
			int service;
			int peer; /* of whom: DRBD's node id; CORE_NONE: there is one only */
			uint64_t deadline_ms; /* answered by then, at the latest */
		} fence_peer;
		struct core_command command;
		struct {
			bool ok;
			/* If ok: read only after `switched` too, until another takes its place. */
			const struct config *config;
		} staged;
	};
};

/* ---- what the core wants done --------------------------------------------------------------- */

struct core_operation {
	uint64_t id;
	enum operation operation;
	int service, resource;
	uint32_t timeout_ms;
	bool peer_fenced;
	/* OPERATION_DISCARD: only while the copy is of this one. OPERATION_START of a replicated
	   disk, if not 0: by force, though it is Outdated; likewise. */
	uint64_t generation;
};

struct core_fence {
	uint64_t id;
	uint32_t nodeid;
	enum core_fence_action {
		FENCE_ASK, /* whether the node has power */
		FENCE_OFF, /* cut its power, then see that it has none */
		FENCE_ON,
	} action;
	/* FENCE_OFF: the agent is ended then, even if the daemon hangs or is gone; 0: no limit. */
	uint64_t until_ms;
};

/* An answer to an operator's command; a command gets exactly one. */
struct core_reply {
	uint64_t request;
	enum core_result { CORE_DONE, CORE_REFUSED, CORE_UNSUCCESSFUL } result;
	struct reason reason;
};

/* An answer to the kernel's fence-peer handler: its exit code; see drbd.conf(5). */
enum core_fence_peer {
	FENCE_PEER_UNKNOWN = 1,	     /* nothing is known: stay frozen, do not promote */
	FENCE_PEER_INCONSISTENT = 3, /* the peer's disk is worse than outdated */
	FENCE_PEER_OUTDATED = 4,     /* the peer has outdated itself */
	FENCE_PEER_DOWN = 5,	     /* the peer is not reachable and runs nothing */
	FENCE_PEER_PRIMARY = 6,	     /* the peer is Primary: outdate this copy */
	FENCE_PEER_FENCED = 7,	     /* the peer was switched off */
};

struct core_fence_peer_answer {
	uint64_t id;
	enum core_fence_peer answer;
};

/* What must outlive a reboot. Small and of fixed size: it is written in place. */
struct core_durable_service {
	char name[CONFIG_NAME_SIZE];
	uint64_t epoch; /* the highest one seen */
	/* Intents: the highest sequence wins; value 0 is the default. */
	struct core_intent {
		uint64_t sequence;
		uint32_t value;
	} target, stopped, maintenance; /* target: a nodeid; stopped: see intent.c */
	bool barred;			/* this node used up its restarts */
	uint64_t last_epoch;  /* of the last claim with which this node has used its disk */
	uint64_t alone_epoch; /* in it the kernel went on without the other copy; 0: it has not */
	/* Of a pledge of the holder (pledge.c): this node must not go on alone just so, and it
	   notes that both copies are equal, and how long the holder's lease and its watchdog run.
	 */
	bool bound, noted;
	uint32_t noted_lease_ms, noted_watchdog_ms;
	/* Of this boot only, cleared by the daemon after a reboot: the claim this node held. */
	uint64_t held_epoch;
	/* Of that claim: the operator did not choose this node, so the service may go home. */
	bool preferred_was_unfit;
	/* Of this boot only: in that epoch both copies were equal when the other node was lost; 0:
	   they were not. */
	uint64_t paired_epoch;
};

struct core_durable {
	uint32_t service_count;
	struct core_durable_service services[CONFIG_SERVICES];
	struct core_durable_node {
		uint32_t nodeid; /* 0: unused */
		struct core_intent standby;
		/* Of this boot only: */
		bool met; /* a daemon here has been in contact with it, */
		uint64_t
			lost_ms; /* and has lost it then; 0: it is not lost, or that is not known */
		uint64_t
			lost_ring; /* seq of corosync's first ring without it; see replica_lost() */
	} nodes[CORE_NODES];
	/* The shortest lease that another node may count on for the claims above; 0: none. */
	uint32_t lease_ms;
};

enum {
	CORE_OPERATIONS = 16,
	CORE_MESSAGES = 8,
	CORE_FENCES = CORE_NODES,
	CORE_REPLIES = 32,
	CORE_RECORDS = 4 * CONFIG_SERVICES,
	CORE_ANSWERS = 2 * CONFIG_SERVICES, /* the disks of all may lose their peer at once */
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
	uint64_t cancels[CORE_OPERATIONS]; /* kill these operations, or fence agents; their outcome
					      still comes */
	unsigned fence_count;
	struct core_fence fences[CORE_FENCES];
	unsigned reply_count;
	struct core_reply replies[CORE_REPLIES];
	unsigned record_count;
	struct reason records[CORE_RECORDS]; /* for the journal, in this order */
	unsigned records_dropped;
	/* The cells of the service table (service_table.h) that were used; more are not told. */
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
			CORE_WATCHDOG_DISARM, /* close it in order */
		} order;
		uint64_t until_ms;
		/* FEED: if not 0, it must fire even if this daemon dies; else it ends with the
		   daemon. The number comes back in CORE_WATCHDOG once that is so. */
		uint32_t guard;
	} watchdog;
	bool reset;	/* reset this machine now, without stopping anything */
	uint64_t store; /* not 0: write core_durable() and answer CORE_STORED with this sequence */
	bool stage;	/* read the configuration file again and answer CORE_STAGED */
	bool switched;	/* the staged configuration is in force now */
	bool left;	/* goodbye has been said: the daemon may end */
	bool again;	/* call again at once with CORE_TICK: there was more to say than room */
	uint64_t deadline_ms; /* call with CORE_TICK then at the latest */
};

struct core_node {
	uint32_t nodeid;
	char name[CONFIG_NAME_SIZE];
};

struct core_settings {
	uint32_t nodeid; /* this node's */
	unsigned node_count;
	struct core_node nodes[CORE_NODES]; /* corosync's node list */
	bool two_node;
	uint32_t token_ms;
	uint32_t consensus_ms;
	uint32_t device_ms; /* quorum.device.timeout; 0: there is no quorum device */
	uint32_t sync_ms;   /* quorum.device.sync_timeout */
	/* The highest protocol version to speak; 0: the highest that this program knows. */
	unsigned protocol;
};

/* The settings of that node, without the node list. The daemon and the simulator both use this. */
struct core_settings core_settings_of(uint32_t nodeid, bool two_node, struct corosync_times times);

struct core;

size_t core_size(void);

/* The core lives in the caller's memory: core_size() bytes, all zero. config must outlive it or the
   next switch. */
struct core *core_init(void *memory, const struct config *config,
		       const struct core_settings *settings, const struct core_durable *durable);

/* Overwrites *update. */
void core_step(struct core *core, const struct core_event *event, struct core_update *update);

const struct core_durable *core_durable(const struct core *core);

/* Before the first step: an earlier daemon here has switched that node off, and not on again. */
void core_left_off(struct core *core, uint32_t nodeid);
/* Whether that is so after this record about that node, if it was so before it. */
bool core_leaves_off(enum reason_code code, bool before);

/* Whether the copy on that node may be discarded now. If so, seen is what the operator's order must
   name; if not, *why tells the reason. */
bool core_may_discard(const struct core *core, int service, uint32_t nodeid,
		      struct core_generations *seen, struct reason *why);

/* New node list or timers after a reload of corosync's configuration. */
void core_settings(struct core *core, const struct core_settings *settings);

/* ---- what the core knows, for status and why ------------------------------------------------ */

enum core_phase {
	PHASE_UNKNOWN, /* being probed, or a child of it does not die */
	PHASE_STOPPED,
	PHASE_STARTING,
	PHASE_ACTIVE,
	PHASE_STOPPING,
};

enum core_mode { MODE_MANUAL, MODE_FENCING, MODE_THIRD_VOTE };

struct core_node_status {
	uint32_t nodeid;
	bool self;
	bool member;  /* of corosync's ring */
	bool present; /* its daemon is in the group */
	bool heard;   /* it has sent its state in this view */
	bool silent;  /* its daemon; if it is this node: corosync hangs here */
	bool quiet;   /* nothing has come from it for a moment: contact may be being lost */
	bool standby;
	bool fencing_now;
	bool fenced;	/* evidence stands */
	bool confirmed; /* by the operator */
	bool same_config;
	bool outgrown;	      /* its zcsmgr is too old for so many services */
	unsigned protocol;    /* the highest version that it speaks; 0: not heard yet */
	uint32_t watchdog_ms; /* its watchdog's timeout, as it told; 0: not armed */
	uint64_t since_ms;    /* of presence or absence */
};

struct core_service_status {
	enum core_phase phase; /* of the holder; here if there is none */
	uint32_t holder;       /* nodeid; 0: none */
	uint64_t epoch;
	int step; /* resource being started or stopped; CORE_NONE */
	uint64_t since_ms;
	uint32_t target;
	bool stopped_by_operator;
	unsigned until; /* how many resources are wanted, on the target alone; 0: all */
	bool maintenance;
	unsigned failures;		      /* here, within the window */
	enum core_phase phase_of[CORE_NODES]; /* as each node tells, by index of nodes[] */
	int step_of[CORE_NODES];
	bool barred[CORE_NODES];
	bool current[CORE_NODES]; /* has a current copy, as it tells itself */
	bool storage_known[CORE_NODES];
	struct storage storage[CORE_NODES];
	/* What it waits for, or why it is where it is; most important first. */
	unsigned why_count;
	struct reason why[16];
};

struct core_status {
	bool connected;
	bool settled; /* quorum and group speak of the same ring, all states were heard */
	bool quorate;
	struct core_ring ring;
	enum core_mode mode;
	unsigned protocol;	/* spoken in this view */
	bool leased;		/* without the majority this node is reset when its lease ends */
	uint64_t lease_left_ms; /* if leased */
	unsigned node_count;
	struct core_node_status nodes[CORE_NODES];
	unsigned service_count;
	struct core_service_status services[CONFIG_SERVICES]; /* only so many are initialised */
};

/* Times that pass without an event show up too: it is now_ms there from now on. */
void core_status(struct core *core, uint64_t now_ms, struct core_status *status);

/* The resource is left to the operator: what becomes of it is not looked at. */
bool core_is_left_alone(const struct core *core, int service, int resource);

#endif
