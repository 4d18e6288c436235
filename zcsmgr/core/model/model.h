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
 * Only the file after "Owner:" may write one. Each "Also:" line is an exception: another file, and
 * the fields that it writes (* is the whole struct). tests/checks/ownership enforces these lines.
 */
#ifndef ZCSMGR_CORE_MODEL_H
#define ZCSMGR_CORE_MODEL_H

#include "core.h"

enum {
	FAILURES_KEPT = 16,
	MENDS_KEPT = 10,
	COMMANDS = 32,
	ASKS = CORE_ANSWERS,
	LEASE_HEARTBEATS = 64,
};

/* The proof that another node cannot be running a service; see clearance.c. */
enum clearance {
	CLEARANCE_NONE,
	CLEARANCE_RELEASED,
	CLEARANCE_LEFT,
	CLEARANCE_INTERLOCK,
	CLEARANCE_FENCED,
	CLEARANCE_CONFIRMED,
	CLEARANCE_EXPIRED,
	CLEARANCE_WITNESSED, /* not in messages of protocol 3 */
	CLEARANCES,
};

/* Whether the interface of a VIP has a carrier. Unknown: there is no VIP, or no report yet. */
enum carrier { CARRIER_UNKNOWN, CARRIER_LOST, CARRIER_OK };

/* The progress of discarding a replica at the operator's request. */
enum discard { DISCARD_NONE, DISCARD_UNDER_WAY, DISCARD_DONE, DISCARD_FAILED };

/* The result of reading a new configuration file. RUNNING: a service would have to stop first. */
enum stage_result { STAGE_NONE, STAGE_READY, STAGE_BAD, STAGE_RUNNING };

/* What a node reports about its part in a pledge; see pledge.c. */
struct pledge {
	bool given;	/* it is the active node, and will not write alone before others know */
	bool bound;	/* it has stored that it must not write alone */
	bool noted;	/* it has stored the note of the pledge */
	bool forgotten; /* no slot of its state file has the note any more */
};

/* What a node reports about one service. */
struct service_state {
	bool told; /* false: the service is missing in that node's configuration */
	enum core_phase phase;
	int step;	     /* the resource being started or stopped, or to be stopped next */
	uint64_t epoch;	     /* of the node's claim; without a claim, the highest epoch seen */
	uint64_t last_epoch; /* of its own last claim since its daemon started */
	unsigned failures;
	bool barred;
	bool retrying; /* the service failed on all nodes; this one waits before it tries again */
	bool current;  /* the node's replica has every acknowledged write */
	bool foreign;  /* another machine answers for the VIP */
	bool stop_failed; /* resource `step` failed to stop, and the stop is retried */
	bool stuck;	  /* the child process for resource `step` cannot be killed */
	bool asks;	  /* the node's disk is frozen until the peer's replica is outdated */
	struct storage storage;
	enum discard discard;
	uint64_t discard_order; /* the request that `discard` is about */
	enum carrier carrier;
	unsigned until;	      /* number of resources that are up while active; 0: all */
	uint32_t last_holder; /* nodeid of the last active node; 0: unknown */
	struct pledge pledge;
};

/* What a node reports about itself. In a message, its services follow. */
struct node_state {
	uint32_t sequence;
	uint64_t digest; /* of the configuration in force */
	uint64_t staged; /* digest of the file that was read for a reload */
	enum stage_result stage;
	int stage_service; /* STAGE_RUNNING: the service that would have to stop */
	uint64_t stage_id; /* the request that `stage` answers */
	bool ending;	   /* the daemon is about to exit: no service may move there */
	bool store_failed;
	bool fence_failed;	 /* a fence agent failed there, and none has succeeded since */
	uint32_t cuts;		 /* nodeid that it is powering off, or about to; 0: none */
	uint32_t watchdog_ms;	 /* its watchdog's timeout; 0: not armed, or being disarmed */
	uint32_t lease_ms;	 /* length of its lease; 0: it needs no majority to go on */
	uint8_t mode;		 /* by its configuration: enum core_mode */
	enum carrier gateway;	 /* whether the gateway answers there */
	uint32_t alone_after_ms; /* its replicas expire after this time; 0: never */
};

/* The phases of fencing a lost node; see fencing.c. */
enum fencing_phase {
	FENCING_IDLE,
	FENCING_LOOKS,
	FENCING_SPARED,
	FENCING_CUTS,
	FENCING_CALLED_OFF,
	FENCING_SWITCHES_ON,
};

/* One node of Corosync's node list. */
struct node {
	/* Identity: the node's id in Corosync. */
	uint32_t nodeid;

	/* Whether the node and its daemon are members of the cluster.
	   Owner: presence.c */
	struct {
		bool in_ring; /* the node is a member of Corosync's ring */
		bool present; /* its daemon is a member of the process group */
		bool away; /* the node was unreachable at some time since its daemon last joined */
		uint64_t since_ms; /* when `present` last changed */
		uint32_t pid;	   /* of its daemon */
	} presence;

	/* Whether its daemon hangs.
	   Owner: silence.c */
	struct {
		bool silent;	   /* the daemon is in the process group, but sends no messages */
		uint64_t heard_ms; /* when its last message arrived */
	} silence;

	/* What its daemon has reported.
	   Owner: receive.c
	   Also: reports.c (acknowledged, goodbye, heard, incarnation, leaps, speaks, state,
	   unheard) */
	struct {
		uint64_t incarnation; /* identifies the current or last daemon; 0: no message yet */
		uint8_t speaks;	      /* its highest protocol version; 0: no message yet */
		bool heard;	      /* it has sent its state in the current view */
		bool seen;    /* it has sent a state in a shared view, so it knows of our daemon */
		bool unheard; /* it joined, and was lost before it sent a state */
		bool goodbye; /* it announced a clean exit; cleared when a new daemon joins */
		bool leaps;   /* one of its messages was rejected for impossible counters */
		uint32_t acknowledged;	 /* the latest of our states that it has acknowledged */
		struct node_state state; /* its last valid state; services are in `reported` */
	} daemon;

	/* What decides whether that node would fence a lost node.
	   Owner: fencer.c */
	struct {
		uint32_t met[CORE_NODES]; /* nodeids of the daemons that it has heard; 0: unused */
	} fencer;

	/* Proof that the node is down. A new daemon on the node voids the proof.
	   Owner: peer_state.c */
	struct {
		bool fenced;	    /* a fence agent has reported the node off */
		bool unsent;	    /* we hold the proof back while the node is present */
		bool confirmed;	    /* the operator has confirmed that the node is down */
		bool loss_accepted; /* the operator has also accepted the loss of writes */
	} proof;

	/* What decides the fencing delay, since the node was lost.
	   Owner: fence_race.c */
	struct {
		uint64_t out_ms;       /* when the node left the ring; valid while it is out */
		uint64_t cut_off_ms;   /* when our own node was last isolated; 0: it was not */
		enum core_probe probe; /* who answered on the clients' network */
	} race;

	/* The fence agent that we run against the node.
	   Owner: fence_agent.c
	   Also: fencing.c (id, off_sent_ms, phase) */
	struct {
		uint64_t id; /* of the running agent; 0: none runs */
		enum fencing_phase phase;
		uint64_t began_ms;    /* when the agent was called */
		uint64_t incarnation; /* of the node's daemon at that time; 0: none ran */
		uint64_t off_sent_ms; /* when we requested the power-off; 0: we have not */
	} agent;

	/* The progress of fencing the node.
	   Owner: fencing.c */
	struct {
		uint64_t deadline_ms;  /* when a power-off agent gives up; 0: no deadline */
		uint64_t ignored_ms;   /* when all services of the node were last in maintenance */
		uint64_t answered_ms;  /* when the last query of the power status ended */
		uint64_t off_ms;       /* when our agent last found the node off */
		uint64_t stays_off_ms; /* after a crash test, no power-on before this time */
		uint64_t planned_ms;   /* when it will be fenced, for `why`; 0: not planned */
		bool requested; /* the operator has requested fencing, even of a healthy node */
		uint64_t request_ms;	   /* when the operator did so */
		uint32_t request_sequence; /* our first state that reports the request */
		bool crash_test; /* the power-off is no proof: failover proceeds as after a crash */
	} fencing;

	/* Retries of the fence agent, for power-off and power-on alike.
	   Owner: fencing.c
	   Also: power.c (failures, next_ms) */
	struct {
		unsigned failures; /* consecutive failures */
		uint64_t next_ms;  /* no agent is called before this time */
	} retry;

	/* Powering the node on again.
	   Owner: power.c */
	struct {
		bool on_due;   /* we must power the node on */
		bool left_off; /* a lost fencer, or a cancelled request, may have left it off */
		uint64_t cancelled_ms; /* when our power-off request was cancelled */
	} power;
};

/* Who holds a service, as all members of the view know it. */
struct claim {
	int node; /* CORE_NONE: nobody */
	uint64_t epoch;
	uint64_t view; /* in which it was acquired; 0: learned from the holder's state */
};

enum after_stop { AFTER_RELEASE, AFTER_RESTART };

/* A service, as this node sees it. */
struct service {
	/* Identity: which service this is. Set by model_index(). */
	int index; /* in config->services */
	const struct service_config *config;
	struct core_durable_service *durable; /* its part of the state file */
	uint64_t name_digest;		      /* identifies the service in messages */
	int places[CORE_NODES]; /* each node's position in its node list, or CORE_NONE */

	/* What each node, ours included, has reported about the service.
	   Owner: receive.c
	   Also: reports.c (by) */
	struct {
		struct service_state by[CORE_NODES];
		uint64_t unsure_ms[CORE_NODES]; /* since when its phase is unknown, or 0 */
	} reported;

	/* Which node holds the service.
	   Owner: claim.c
	   Also: adoption.c (*) */
	struct claim claim;

	/* What is known in the current view only.
	   Owner: claim.c */
	struct {
		uint64_t epoch; /* the highest epoch that was reported or acquired */
	} view;

	/* The node that was active last.
	   Owner: last_active.c */
	struct {
		uint32_t nodeid;	/* as this daemon has observed; 0: unknown */
		uint64_t epoch;		/* of that node's claim */
		uint64_t witness_view;	/* the view in which a peer named us as last active */
		uint64_t witness_epoch; /* the epoch that the peer named */
	} last_active;

	/* The phase of the service on this node.
	   Owner: phase.c */
	struct {
		enum core_phase phase;
		uint64_t since_ms; /* when the phase began */
	} local;

	/* The resources that run on this node, and our claim to them.
	   Owner: service.c */
	struct {
		unsigned up;	     /* resources [0, up) are up, or may be */
		bool left_above;     /* higher resources are left to the operator, and may be up */
		uint64_t epoch;	     /* of our claim */
		uint64_t last_epoch; /* of our last claim since this daemon started */
		uint32_t claim_sequence; /* a start waits until this state of ours is delivered */
		uint64_t started_ms;	 /* when the start began, or the downtime that it ends */
		bool superseded;	 /* another node has claimed the service after us */
	} stack;

	/* The conditions of the start in progress.
	   Owner: advance.c
	   Also: service.c (by_interlock, ready, view, wait_stored) */
	struct {
		uint64_t view;	      /* the view that allowed the start */
		uint64_t wait_stored; /* the write of the state file that it waits for; 0: none */
		bool ready;	   /* it waits only until the watchdog would outlive this daemon */
		bool peer_fenced;  /* all other nodes of the service were fenced */
		bool by_interlock; /* clearance rests on DRBD's roles: recheck after promotion */
	} start;

	/* What may have happened while this node was out of contact.
	   Owner: silence.c */
	struct {
		bool perhaps_taken; /* a peer that lost us may have taken the service */
	} missed;

	/* The stop in progress.
	   Owner: service.c */
	struct {
		unsigned goal; /* the stop ends when this many resources are left up */
		enum after_stop after;
		bool failed; /* the last attempt to stop a resource failed */
		bool busy;   /* it failed because a service that the operator stopped is in use */
	} stop;

	/* The resource operation in progress.
	   Owner: steps.c */
	struct {
		uint64_t id; /* 0: none is in progress */
		enum operation kind;
		int resource;		/* index of its resource, or CORE_NONE */
		uint64_t since_ms;	/* when the operation began */
		uint64_t stop_since_ms; /* when the first attempt to stop this resource began */
		uint64_t retry_ms;	/* when the next probe or stop is due; 0: none is */
		bool cancelled;		/* we have asked the operation to end */
		bool repairing;		/* it repairs a resource in place */
	} op;

	/* The child process of that operation.
	   Owner: outcome.c */
	struct {
		bool stuck;	   /* it cannot be killed */
		uint64_t stuck_ms; /* since when it is stuck */
	} child;

	/* Probes and monitors of the resources.
	   Owner: monitoring.c
	   Also: adoption.c (lost, probed)
	   Also: service.c (checking, lost, probed) */
	struct {
		bool checking;	 /* all resources are to be probed once the service is active */
		unsigned probed; /* number of resources probed so far */
		int lost;	 /* a vanished resource that is not handled yet, or CORE_NONE */
	} monitor;

	/* What the probes of a new daemon have found.
	   Owner: adoption.c */
	struct {
		unsigned up;	     /* number of resources that are up */
		unsigned repairable; /* number that are not up, but can be repaired in place */
		uint32_t found;	     /* bit mask of the resources that are not down */
		uint32_t leftovers;  /* bit mask of those still to be stopped without a claim */
		bool tidied;	     /* the leftovers were stopped once */
		bool disk_unused;    /* the last probe found the disk not in use */
	} adoption;

	/* Our attempt to claim the service.
	   Owner: acquire.c */
	struct {
		uint64_t sent_ms;   /* when the last attempt was sent; 0: the next need not wait */
		uint32_t sequence;  /* our first state after that attempt */
		uint64_t awaits_ms; /* since when we wait for a preferred node; 0: we do not */
		int logged_winner;  /* the elected node that was logged last, or CORE_NONE */
	} acquire;

	/* Whether another machine uses the VIP.
	   Owner: foreign_address.c */
	struct {
		bool foreign;	      /* another machine answers for the VIP */
		uint64_t detect_ms;   /* when the last probe of the VIP began */
		uint64_t answered_ms; /* when the last result arrived */
	} vip;

	/* Whether the lost active node still serves clients.
	   Owner: power_cycle.c */
	struct {
		unsigned unanswered; /* consecutive probes of the VIP without an answer */
	} power_cycle;

	/* Failure counts and bans on this node.
	   Owner: failures.c */
	struct {
		unsigned failed_in_row[CONFIG_RESOURCES];   /* consecutive monitor failures */
		unsigned timeouts_in_row[CONFIG_RESOURCES]; /* consecutive monitor timeouts */
		uint64_t repairs_ms[MENDS_KEPT];  /* repairs in place, newest first; 0: unused */
		uint64_t times_ms[FAILURES_KEPT]; /* failures, newest first; 0: unused */
		unsigned start_retries;	 /* retries since the service failed on all nodes */
		uint64_t start_retry_ms; /* when the next such retry is due; 0: none is */
		uint64_t well_ms;	 /* since when it is active on some node; 0: it is not */
		uint64_t unbarred_ms;	 /* when the last ban was lifted; 0: never */
		unsigned bar_doublings;	 /* how often the length of the ban has doubled */
	} failures;

	/* The link of the VIP's interface.
	   Owner: carrier.c */
	struct {
		enum carrier state;
		uint64_t worse_ms; /* since when a peer has a carrier and we have none; 0: not so */
	} carrier;

	/* The local replica.
	   Owner: replica.c
	   Also: continue_alone.c (paired) */
	struct {
		struct storage storage; /* as DRBD last reported it */
		bool paired;		/* both replicas were equal when they were last connected */
		uint64_t paired_epoch;	/* the epoch in which they were equal */
		bool denied;		/* DRBD reports a connection here, but not on the peer */
		uint64_t connected_ms;	/* when DRBD connected; 0: not since this daemon started */
		uint64_t lost_ms; /* when DRBD disconnected; 0: not since this daemon started */
		uint32_t lost_sequence; /* our first state after DRBD disconnected */
		uint64_t apart_ms;	/* since when DRBD is disconnected with both online, or 0 */
		bool was_current;	/* the last result of replica_current() */
	} replica;

	/* The DRBD connections that other nodes report.
	   Owner: lost_lease.c */
	struct {
		uint64_t connected_ms; /* when one last connected */
		uint64_t lost_ms;      /* when one last disconnected */
	} peer_disks;

	/* The active node's pledge not to write alone before the other nodes know.
	   Owner: pledge.c */
	struct {
		bool ours;		/* we are the active node, and our pledge stands */
		uint32_t sequence;	/* our first state after our pledge ended */
		uint64_t noted_store;	/* after this write, both slots of the state file have the
					   note */
		bool given;		/* the active node's last state contained its pledge */
		struct pledge reported; /* our part, as we report it */
		uint64_t equal_epoch;	/* acquired because a pledge proved the replicas equal */
	} pledge;

	/* The DRBD operation in progress, which runs beside `op`.
	   Owner: drbd_op.c */
	struct {
		uint64_t id; /* 0: none is in progress */
		enum operation kind;
		uint64_t next_ms; /* no operation begins before this time */
	} drbd_op;

	/* The operator's request to discard a replica after a split brain.
	   Owner: split_brain.c */
	struct {
		uint64_t view;	 /* the view in which the request is valid; 0: no request */
		uint64_t order;	 /* identifies the request */
		uint32_t nodeid; /* the node whose replica is to be discarded */
		struct core_generations seen; /* the data generations that the request is about */
		bool due;		      /* this node has yet to do its part */
	} split;

	/* The progress of discarding the local replica.
	   Owner: split_brain.c */
	struct {
		enum discard state;
		uint64_t request; /* the request that `state` is about */
	} discard;
};

/* An operator's command in progress. */
struct command {
	bool used;
	struct core_command command;
	struct service *service; /* that the command, and then its answer, is about; NULL: none */
	uint64_t deadline_ms;
	uint64_t asked_ms; /* when it arrived, while it may be refused; 0: it has begun */
	uint64_t idle_ms;  /* since when it makes no progress; 0: it makes progress */
	bool already;	   /* the requested state was already reached */
	bool unsure;	   /* given before the peers had reported their stored intents */
	uint32_t sequence; /* our first state that contains the request */
	uint64_t stored;   /* the write of the state file that contains the request */
	uint64_t id;	   /* of the message that must be delivered */
	bool delivered;	   /* that message was delivered */
	uint64_t intent;   /* reload: id of the request to read the file */
	uint64_t digest;   /* reload: of the configuration to be put in force */
	uint32_t held;	   /* standby: bits of the services that the node held */
	uint32_t before;   /* move: the previous target */
};

/* A call of DRBD's fence-peer handler that waits for its answer. */
struct ask {
	bool used;
	uint64_t id;
	struct service *service;
	int peer; /* DRBD's node id, or CORE_NONE */
	uint64_t asked_ms, deadline_ms;
};

/* A state message that this node has sent. */
struct heartbeat {
	uint32_t sequence;
	uint64_t sent_ms;
	uint64_t lease_ms; /* the expiry of the lease that the message reported */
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

	/* The calls of core_step().
	   Owner: core.c */
	struct {
		bool started; /* the first step was taken */
	} steps;

	/* Values derived from `config` and `settings`; see model_index().
	   Owner: model.c */
	struct {
		enum core_mode mode;
		uint32_t lease_ms;	   /* the configured length of the lease */
		uint32_t longest_lease_ms; /* the longest earlier one that peers may count on */
		uint64_t lease_changed_ms; /* when the length last changed */
		uint32_t lease_sequence;   /* our first state that reports the new length */
	} index;

	/* What is to be sent.
	   Owner: model.c */
	struct {
		uint64_t last_id; /* the last id of an operation, fence agent or message */
		bool state_due;	  /* our state has changed, and is sent at the end of this step */
		uint64_t state_sent_ms;	   /* when our state was last sent; 0: not yet */
		uint32_t changed_sequence; /* our first state since claims, settings or peers
					      changed */
	} outbox;

	/* The state messages of this node, which are also its heartbeats.
	   Owner: state.c */
	struct {
		uint32_t sequence; /* number of the last one */
	} state;

	/* The operator's commands in progress.
	   Owner: command.c
	   Also: command_wait.c (slots) */
	struct {
		struct command slots[COMMANDS];
	} commands;

	/* The calls of DRBD's fence-peer handler that wait for an answer.
	   Owner: fence_peer.c */
	struct {
		struct ask slots[ASKS];
		unsigned used; /* all slots from this index on are free */
	} asks;

	/* Membership and quorum, as Corosync reports them.
	   Owner: presence.c */
	struct {
		bool connected;	      /* to Corosync */
		uint64_t incarnation; /* identifies this daemon's connection */
		bool ring_known;      /* false while disconnected, or while a new ring is awaited */
		struct core_ring ring;
		uint64_t ring_ms; /* when the ring was reported */
		uint32_t ring_nodeids[CORE_NODES * 2];
		unsigned ring_size;
		bool relisted; /* Corosync's node list was read again, and is not applied yet */
		bool quorum_known;
		bool quorate;
		uint64_t quorate_ms;	      /* when quorum was reported for this ring */
		struct core_ring quorum_ring; /* the ring that `quorate` is about */
		uint64_t view; /* digest of the ring and the process group; 0: none */
		struct core_member members[CORE_NODES * 2]; /* of the process group, sorted */
		unsigned member_count;
	} cluster;

	/* Stalls of this daemon or of the local Corosync.
	   Owner: silence.c */
	struct {
		uint64_t stepped_ms; /* the time of the last step */
		uint32_t sequence;   /* our last state before this daemon stalled */
		uint64_t ended_ms;   /* when the last stall ended; 0: there was none */
		uint64_t length_ms;  /* an upper bound of its length */
	} stall;

	/* Writes of the state file, which are numbered.
	   Owner: storing.c */
	struct {
		bool due;	   /* another write is needed */
		uint64_t running;  /* the write in progress; 0: none */
		uint64_t sequence; /* the last write that began */
		uint64_t began_ms; /* when that write began */
		uint64_t done;	   /* the last write that succeeded */
		bool failed;	   /* the last write failed */
		uint64_t retry_ms; /* when a failed write is retried */
	} store;

	/* How long this node may run services without the majority.
	   Owner: lease.c */
	struct {
		uint64_t until_ms; /* when the lease expires */
		bool proved;	   /* `until_ms` rests on a heartbeat that proved the majority */
		uint64_t proved_since_ms; /* since when `proved` is true */
		uint32_t shortest_ms;	  /* the shortest length that peers may count on */
		uint64_t alone_ms;	  /* when we last held the only usable replica; 0: never */
		uint64_t echo_ms;	  /* when the last delivered heartbeat was sent */
		uint64_t proof_ms;   /* when the last heartbeat that proved the majority was sent */
		uint64_t adopted_ms; /* when we connected with an earlier daemon's services; 0: we
					did not */
		struct heartbeat heartbeats[LEASE_HEARTBEATS]; /* our most recent states */
	} lease;

	/* The watchdog that enforces the lease.
	   Owner: lease.c */
	struct {
		uint32_t timeout_ms;   /* 0: not armed */
		uint64_t armed_ms;     /* when it was armed; 0: by an earlier daemon */
		bool known;	       /* false: `timeout_ms` is assumed from an earlier daemon */
		uint32_t guard;	       /* id of our request that it stay armed if we die; 0: none */
		uint32_t guard_count;  /* the last such id that was issued */
		uint32_t guard_obeyed; /* the last such id that was confirmed */
		uint64_t guard_since_ms;  /* since when a start waits for that confirmation; 0: none
					     does */
		bool disarming;		  /* our states report the watchdog as not armed */
		uint32_t disarm_sequence; /* the first state that did so; 0: not sent yet */
		bool disarmed;		  /* all peers know, and we have requested the disarming */
	} watchdog;

	/* The exit of this daemon.
	   Owner: ending.c */
	struct {
		bool shutdown;	     /* it hands its services over, then says goodbye */
		bool detaching;	     /* it leaves its services running */
		uint64_t since_ms;   /* when the exit began */
		uint64_t goodbye_ms; /* since when our states say goodbye; 0: not yet */
		bool done;
	} ending;

	/* Whether the gateway answers this node.
	   Owner: carrier.c */
	struct {
		enum carrier state;
	} gateway;

	/* The expiry of the local replicas.
	   Owner: continue_alone.c */
	struct {
		uint64_t at_ms; /* from when the peer may write alone; UINT64_MAX: never */
	} expiry;

	/* A power-off of this node that a peer has reported.
	   Owner: receive.c */
	struct {
		uint64_t until_ms; /* the BMC may act on the request until this time */
	} peer_fencing;

	/* The reset of this machine.
	   Owner: self_fence.c */
	struct {
		uint64_t at_ms; /* when it resets, or once other services have moved; 0: never */
		bool logged;	/* the reset is in the event log */
		bool urgent;	/* there is no time to notify the peers */
		uint64_t notice_ms; /* since when our states report that the watchdog is not fed */
		uint32_t notice_sequence; /* the first state that reports it */
	} self_fence;

	/* The configuration that was read for a reload.
	   Owner: reload.c */
	struct {
		const struct config *staged; /* NULL: none */
		enum stage_result result;
		int service;	  /* with STAGE_RUNNING: the service that would have to stop */
		uint64_t request; /* the request that `result` answers */
	} reload;
};

/* Loops: over the numbers of all nodes, and over all configured services. */
#define node_each(core, node) for (int node = 0; node < (int)(core)->settings.node_count; node++)
#define service_each(core, service)                                                                \
	for (__auto_type service = &(core)->services[0];                                           \
	     service < &(core)->services[(core)->config->service_count]; service++)

/* ---- look-ups: each returns an index, or CORE_NONE ------------------------------------------ */

int model_node(const struct core *core, uint32_t nodeid);
int model_node_named(const struct core *core, const char *name);
int model_place(const struct service_config *config, const char *node); /* in its `nodes` */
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

#endif
