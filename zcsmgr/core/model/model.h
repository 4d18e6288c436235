/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * All that one daemon knows, and how it is looked up.
 *
 * A node is an index of settings.nodes, a service its struct service. What all nodes must conclude
 * alike changes only with delivered messages and changes of membership, in their order. Times are
 * in ms of CLOCK_MONOTONIC.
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

/* Whether the interface of a service's address has a carrier. Unknown: there is no address, or the
   node has not told. */
enum carrier { CARRIER_UNKNOWN, CARRIER_LOST, CARRIER_OK };

/* How far a copy is that the operator has ordered to be discarded. */
enum discard { DISCARD_NONE, DISCARD_UNDER_WAY, DISCARD_DONE, DISCARD_FAILED };

/* What became of a node's new configuration file. RUNNING: a service would have to stop first. */
enum stage_result { STAGE_NONE, STAGE_READY, STAGE_BAD, STAGE_RUNNING };

/* What a node tells of its part in a pledge; see pledge.c. */
struct pledge {
	bool given; /* it holds the service, and does not go on alone before others know */
	bool bound;
	bool noted;
	bool forgotten; /* no slot of its state file has the note any more */
};

/* What a node tells of one service. */
struct service_state {
	bool told; /* false: the service is missing in that node's configuration */
	enum core_phase phase;
	int step;	     /* the resource being started or stopped, or to be stopped next */
	uint64_t epoch;	     /* of its claim; if it has none, the highest epoch it has seen */
	uint64_t last_epoch; /* of its own last claim since its daemon started */
	unsigned failures;
	bool barred;
	bool retrying; /* the service failed on all nodes; this one waits before it tries again */
	bool current;  /* its copy of the data has every acknowledged write */
	bool foreign;  /* another machine answers for the service's address */
	bool stop_failed; /* the step could not be stopped, and is tried again */
	bool stuck;	  /* the child that works on the step does not die */
	bool asks;	  /* its disk is frozen until the other copy is outdated */
	struct storage storage;
	enum discard discard;
	uint64_t discard_order; /* the order that `discard` is about */
	enum carrier carrier;
	unsigned until;	      /* with how many resources the service is active; 0: with all */
	uint32_t last_holder; /* nodeid; 0: not known; see last_active.c */
	struct pledge pledge;
};

/* What a node tells of itself; its services follow by their names. */
struct node_state {
	uint32_t sequence;
	uint64_t digest; /* of the configuration in force */
	uint64_t staged; /* digest of the file that was read for a reload */
	enum stage_result stage;
	int stage_service; /* STAGE_RUNNING: the service that would have to stop */
	uint64_t stage_id; /* the order that `stage` answers */
	bool ending;	   /* its daemon is about to end: no service may move there */
	bool store_failed;
	bool fence_failed;	 /* a fence agent failed there, and none has succeeded since */
	uint32_t cuts;		 /* the node whose power it is cutting or about to cut; 0: none */
	uint32_t watchdog_ms;	 /* timeout of its watchdog; 0: not armed, or soon not */
	uint32_t lease_ms;	 /* 0: it runs on without the majority */
	uint8_t mode;		 /* by its configuration: enum core_mode */
	enum carrier gateway;	 /* whether the gateway answers there */
	uint32_t alone_after_ms; /* its replicas expire after that time; 0: they do not */
};

/* What is being done about the power of a lost node: see fencing.c. */
enum fencing_phase {
	FENCING_IDLE,
	FENCING_LOOKS,
	FENCING_SPARED,
	FENCING_CUTS,
	FENCING_CALLED_OFF,
	FENCING_SWITCHES_ON,
};

/* One node of corosync's list. */
struct node {
	uint32_t nodeid;

	/* presence.c, silence.c: its daemon */
	bool in_ring;	   /* the node is a member of corosync's ring */
	bool present;	   /* its daemon is a member of the process group */
	bool away;	   /* contact with the node was lost since a daemon was here */
	bool silent;	   /* the daemon is present, but says nothing any more */
	uint64_t since_ms; /* it has been present or absent since then */
	uint64_t heard_ms; /* the last message of it */
	uint64_t out_ms;   /* when the node went missing from the ring; valid if !in_ring */
	uint32_t pid;

	/* receive.c: what it has said */
	uint64_t incarnation;  /* of the present daemon, or the last one; 0: not heard yet */
	uint8_t speaks;	       /* the highest protocol version that it knows; 0: not heard yet */
	bool heard;	       /* it has told its state in this view */
	bool seen;	       /* it was heard in a view of both, so it knows of this daemon */
	bool unheard;	       /* it was here, and lost before it had said anything */
	bool goodbye;	       /* it has left in order; valid until another daemon appears there */
	bool leaps;	       /* one of its messages was refused for impossible numbers */
	uint32_t acknowledged; /* the last of our states that it had when it told its own */
	uint32_t met[CORE_NODES]; /* nodeids of the daemons that it has heard; 0: unused */
	struct node_state state;  /* the last that counted; see also told[] of each service */

	/* Proof that it is down: about its last incarnation, and void when another daemon appears
	 */
	bool fenced;
	bool confirmed;	    /* by the operator, */
	bool loss_accepted; /* who also accepted that writes are lost */

	/* fence_race.c: since it was lost */
	uint64_t cut_off_ms; /* this node was last cut off then; 0: it has not been */
	enum core_probe probe;

	/* fencing.c, fence_agent.c, power.c */
	uint64_t fence_id; /* of the agent that is running; 0: none */
	enum fencing_phase fencing;
	uint64_t fence_began_ms;    /* the agent was called then */
	uint64_t cut_until_ms;	    /* an agent that cuts the power gives up then; 0: it does not */
	uint64_t ignored_ms;	    /* until then all its services were in maintenance */
	uint64_t cut_ordered_ms;    /* its board was told then to cut its power; 0: not by us */
	uint64_t answered_ms;	    /* its agent has said then whether it has power */
	uint64_t fence_incarnation; /* of the daemon that was there when the agent began; 0: none */
	bool fence_ordered;	    /* by the operator, whatever became of the node since */
	uint64_t order_ms;	    /* at that time, */
	uint32_t order_sequence;    /* and this state was the first one to tell of it */
	uint64_t off_ms;	    /* when an agent of ours has last found it off */
	bool crash_test;	    /* that counts as no proof: it is taken over as after a crash */
	bool fenced_untold;	    /* the others believe it only once they miss the node */
	unsigned fence_failures;
	uint64_t fence_next_ms;	  /* no agent before that */
	bool power_on_due;	  /* we have switched it off, and must switch it on again */
	bool left_off;		  /* perhaps switched off by a node that has been lost since, */
	uint64_t called_off_ms;	  /* or by an order of ours that was called off then */
	uint64_t stays_off_ms;	  /* after a crash test it is not switched on before that */
	uint64_t told_fencing_ms; /* for `why`: it will be fenced then; 0: it will not */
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
	/* By its place in the configuration; see model_index() */
	int index; /* of config->services */
	const struct service_config *config;
	struct core_durable_service *durable;
	uint64_t name_digest;	/* which names it in messages */
	int places[CORE_NODES]; /* of each node in its list; CORE_NONE: it is not there */
	struct service_state told[CORE_NODES]; /* what each node tells of it, this one included */

	/* claim.c, last_active.c: who holds it */
	struct claim claim;
	uint64_t view_epoch;  /* the highest epoch that was told or acquired in this view */
	uint32_t last_holder; /* nodeid, as this daemon has seen; 0: not known */
	uint64_t last_holder_epoch;
	/* In that view, another node told that we held the service last, with that epoch. */
	uint64_t witness_view, witness_epoch;

	/* service.c: what it does here */
	enum core_phase phase;
	uint64_t since_ms;   /* of the phase */
	unsigned up;	     /* resources [0, up) are up, or may be */
	bool left_above;     /* the resources above are left to the operator, and may be up, too */
	uint64_t epoch;	     /* of our claim */
	uint64_t last_epoch; /* of our last claim since this daemon started */
	uint64_t started_ms; /* when the start began, or the outage that it ends */
	bool superseded;     /* another node has claimed it since */
	unsigned stop_goal;  /* the stop ends when only this number of resources is up */
	enum after_stop after_stop;
	bool perhaps_taken;	/* by a node that missed this one; see silence.c, lease.c */
	uint64_t stop_since_ms; /* the first attempt to stop the present resource */
	bool failed_stop;	/* the last attempt failed, */
	bool held_up;		/* as somebody still uses what the operator has stopped */
	uint64_t retry_ms;	/* of a failed probe or stop; 0: none */

	/* steps.c: the operation under way */
	uint64_t operation; /* id; 0: none */
	enum operation operation_kind;
	int step; /* its resource */
	uint64_t step_since_ms;
	bool cancelled;	   /* it was told to end */
	bool mending;	   /* it repairs a resource in place */
	bool stuck;	   /* its child does not die, */
	uint64_t stuck_ms; /* since then */

	/* adoption.c, monitoring.c: what the probes have found */
	bool checking;	/* every resource is asked whether it is up, once the service is active */
	unsigned probe; /* resources asked so far */
	unsigned probe_up;
	unsigned probe_mendable; /* not up, and can be repaired in place */
	uint32_t found;		 /* bits of the resources that are not down */
	uint32_t leftovers; /* of these, the ones still to be stopped though nobody holds them */
	bool tidied;	    /* leftovers were stopped once */
	bool disk_unused;   /* the disk was not in use when it was last asked */

	/* acquire.c, advance.c: the start */
	uint64_t acquire_sent_ms;  /* 0: the next one need not wait */
	uint32_t acquire_sequence; /* the first state of ours that was sent after it */
	uint64_t awaits_ms;	   /* we wait for a preferred node since then; 0: we do not */
	uint64_t start_view;	   /* the view that allowed the start */
	uint32_t start_sequence;   /* the start waits until this state of ours has come back, */
	uint64_t wait_stored;	   /* and for this write of the state file; 0: done */
	bool ready;		   /* it waits only until the watchdog outlives this daemon */
	bool peer_fenced;
	bool by_interlock;    /* clearance rests on the disk: look again after promotion */
	int told_elected;     /* the node that the journal was told of last */
	bool foreign;	      /* another machine answers for the address */
	uint64_t detect_ms;   /* when we last asked who does, */
	uint64_t answered_ms; /* and when we knew */
	unsigned unanswered;  /* how often in a row nobody did; see power_cycle.c */
	uint64_t unsure_ms[CORE_NODES]; /* that node cannot tell what is up since then; 0: it can */

	/* monitoring.c, failures.c */
	int lost; /* a resource that vanished when that could not be judged; CORE_NONE */
	unsigned failed_in_row[CONFIG_RESOURCES];
	unsigned timeouts_in_row[CONFIG_RESOURCES];
	uint64_t mends[MENDS_KEPT];	  /* times of repairs in place, newest first; 0: none */
	uint64_t failures[FAILURES_KEPT]; /* times, newest first; 0: none */
	unsigned start_retries;
	uint64_t
		start_retry_ms; /* it failed on all nodes, and is not tried before; 0: it has not */
	uint64_t well_ms;	/* it has been active since then, on any node; 0: it is not */
	uint64_t unbarred_ms;	/* when the last bar was lifted; 0: none was */
	unsigned bar_doublings; /* how much longer than usual the bar lasts */

	/* carrier.c */
	enum carrier carrier;
	uint64_t worse_ms; /* another node has had a carrier since then, and we none; 0: no */

	/* replica.c: our copy of the data */
	struct storage storage;
	bool paired;		 /* both copies were equal when last seen together, */
	uint64_t paired_epoch;	 /* in this epoch */
	bool denied;		 /* our disk says "connected", and the other end denies it */
	uint64_t disk_joined_ms; /* when it was made; 0: it was not since we started */
	uint64_t disk_lost_ms;	 /* when DRBD lost its connection; 0: it has not since we started */
	uint32_t disk_lost_sequence; /* the first state of ours that was sent after that */
	uint64_t joined_elsewhere_ms, parted_elsewhere_ms; /* the same times of others' disks */
	uint64_t apart_ms; /* both nodes are here since then, and their disks unconnected; 0: no */
	bool was_current;  /* replica_current() when it was looked at last */

	/* pledge.c */
	bool pledges;		  /* we hold the service, and the pledge stands */
	uint32_t pledge_sequence; /* the first state of ours after it ended */
	uint64_t noted_store;	  /* this write of the state file makes both slots have the note */
	bool pledge_given;	  /* by the holder, as it told last */
	struct pledge pledge_told;
	uint64_t equal_epoch; /* we acquired the service then, since our copy is as new */

	/* drbd_op.c, split_brain.c: orders to the disk */
	uint64_t order; /* id of the one under way; 0: none */
	enum operation order_kind;
	uint64_t order_next_ms;
	struct {
		uint64_t view; /* in which the order to discard a copy counts; 0: there is none */
		uint64_t order;
		uint32_t nodeid; /* whose copy is to be discarded */
		struct core_generations seen;
		bool due; /* this node has yet to do its part */
	} split;
	enum discard discard;	/* of the copy here */
	uint64_t discard_order; /* the order that `discard` is about */
};

/* An operator's command that waits for its end. */
struct command {
	bool used;
	struct core_command command;
	struct service *service; /* that it is about, and then its answer; NULL: none */
	uint64_t deadline_ms;
	uint64_t asked_ms; /* it may still be refused; 0: it has begun */
	uint64_t idle_ms;  /* nothing has gone on since then that could bring its end; 0: it does */
	bool already;	   /* it was so before */
	bool unsure;	   /* given before the others had told what they remember */
	uint32_t sequence; /* the first of our states that tells the order */
	uint64_t stored;   /* the write of the state file that has it */
	uint64_t id;	   /* of the message that must be delivered, */
	bool delivered;	   /* which it was */
	uint64_t intent;   /* reload: id of the order to read the file */
	uint64_t digest;   /* reload: of the configuration to be put in force */
	uint32_t held;	   /* standby: bits of the services that the node held */
	uint32_t before;   /* move: the target before it */
};

/* The kernel waits to hear what became of the peer of a replicated disk. */
struct ask {
	bool used;
	uint64_t id;
	struct service *service;
	int peer; /* DRBD's node id, or CORE_NONE */
	uint64_t asked_ms, deadline_ms;
};

struct core {
	const struct config *config;
	const struct config *staged; /* read for a reload */
	struct core_settings settings;
	struct core_durable durable;
	struct { /* of config and settings; see model_index() */
		enum core_mode mode;
		uint32_t lease_ms;
		/* After a change, also those before it that others may still count on. */
		uint32_t longest_lease_ms, shortest_lease_ms;
		uint64_t lease_changed_ms;
		uint32_t lease_sequence; /* the first state that has told the new one */
	} index;
	struct node nodes[CORE_NODES];
	struct service services[CONFIG_SERVICES];
	unsigned services_used; /* since the start: a command may still wait for one that is not
				   configured any more */
	struct command commands[COMMANDS];
	struct ask asks[ASKS];
	unsigned asks_used; /* those after them are not */

	/* This step */
	uint64_t now_ms;
	struct core_update *update;
	uint64_t next_id; /* of operations, fence agents and messages */
	bool started;	  /* the first step was taken */

	/* presence.c: corosync */
	bool connected;
	uint64_t incarnation; /* of this daemon's connection */
	int self;	      /* this node; CORE_NONE: corosync's list lacks it */
	bool ring_known; /* false without a connection, and between the news of a lost node and the
			    ring that goes with it */
	struct core_ring ring;
	uint64_t ring_ms; /* when it was told */
	uint32_t ring_nodeids[CORE_NODES * 2];
	unsigned ring_size;
	bool relisted; /* corosync's list of nodes was read anew */
	bool quorum_known;
	bool quorate;
	uint64_t quorate_ms; /* when it was told, for this ring */
	struct core_ring quorum_ring;
	uint64_t view; /* digest of ring and group, as in messages; 0: none */
	struct core_member members[CORE_NODES * 2];
	unsigned member_count;

	/* silence.c: did this daemon itself stand still? */
	uint64_t stepped_ms;	 /* the last step */
	uint32_t slept_sequence; /* states up to this one were sent before it stood still */

	/* state.c */
	bool state_due;		/* something changed that the others must know */
	uint64_t state_sent_ms; /* 0: never */
	uint32_t state_sequence;
	uint32_t changed_sequence; /* our first state since our claims, settings or peers changed */

	/* storing.c: writes of the state file are numbered */
	bool store_due;
	uint64_t store_running;	 /* 0: none */
	uint64_t store_sequence; /* of the last one that began */
	uint64_t store_began_ms;
	uint64_t stored; /* of the last one that succeeded */
	bool store_failed;
	uint64_t store_retry_ms;

	/* lease.c */
	bool lease_proved;	  /* lease_ms rests on a heartbeat that proved the majority, */
	uint64_t proved_since_ms; /* and has done so since then */
	uint64_t lease_ms;	  /* when the lease ends */
	uint64_t alone_ms;	  /* no other node could take over then; 0: one always could */
	uint64_t echo_ms;	  /* when the last heartbeat that has come back was sent */
	uint64_t proof_ms;	  /* when the last one that proved the majority was sent */
	uint64_t held_up_ms; /* corosync or this daemon stood still until then; 0: neither did */
	uint64_t held_up_for_ms; /* for that long, at most */
	uint64_t adopted_ms;	 /* connected then, with services of an earlier daemon; 0: not so */
	struct heartbeat {
		uint32_t sequence;
		uint64_t sent_ms;
		uint64_t lease_ms;	/* it renews the lease until then, as it told the others */
	} heartbeats[LEASE_HEARTBEATS]; /* the last states that were sent */
	uint32_t watchdog_ms;		/* timeout in force; 0: not armed */
	uint64_t armed_ms;		/* it is armed since then; 0: an earlier daemon did that */
	bool watchdog_known; /* this daemon was told so; else it is what an earlier one left */
	uint32_t guard; /* number of the order that it fires even if this daemon dies; 0: none */
	uint32_t guard_count; /* of the last such order */
	uint32_t guard_obeyed;
	uint64_t guard_since_ms;  /* a start waits for that since then; 0: none does */
	bool disarming;		  /* we tell the others that it is not armed any more, */
	uint32_t disarm_sequence; /* first in this state */
	bool disarmed;		  /* all have heard it, and the order was given */

	/* ending.c */
	bool ending; /* hand the services over, then say goodbye */
	uint64_t ending_ms;
	uint64_t goodbye_ms; /* we say goodbye since then; 0: not yet */
	bool detaching;	     /* leave the services running */
	bool ended;

	/* carrier.c */
	enum carrier gateway;

	/* continue_alone.c */
	uint64_t expires_ms; /* the peer may write alone from then on; UINT64_MAX: it may not */

	/* fencing.c */
	uint64_t doomed_ms; /* another node has reported a power-off of ours that may act until then
			     */

	/* self_fence.c */
	uint64_t
		last_words_ms; /* we tell the others since then that we feed no watchdog any more */
	uint32_t last_words;   /* the first state that tells it */
	uint64_t reset_ms;     /* this machine is reset then, or once all else has moved; 0: no */
	bool reset_told;
	bool reset_urgent; /* there is no time to tell anybody */

	/* reload.c */
	enum stage_result stage;
	int stage_service;
	uint64_t stage_id;
};

/* Loops: over the numbers of all nodes, and over all configured services. */
#define node_each(core, node) for (int node = 0; node < (int)(core)->settings.node_count; node++)
#define service_each(core, service)                                                                \
	for (__auto_type service = &(core)->services[0];                                           \
	     service < &(core)->services[(core)->config->service_count]; service++)

/* ---- look-ups: each gives an index, or CORE_NONE -------------------------------------------- */

int model_node(const struct core *core, uint32_t nodeid);
int model_node_named(const struct core *core, const char *name);
int model_place(const struct service_config *config, const char *node); /* in its `nodes` */
/* By the digest of its name; NULL: the configuration here does not have it. */
struct service *model_service(struct core *core, uint64_t name);
/* What the node has told is void, but for its watchdog: that outlives the daemon that has armed it
   for a service. So it counts until the next daemon tells of it. */
void model_forget_state(struct core *core, int node);
/* The node is one of some service's. */
bool model_may_serve(const struct core *core, int node);
/* The node is one of the service's. */
bool model_lists(const struct service *service, int node);
/* It is, and not this one. */
bool model_is_other(const struct core *core, const struct service *service, int node);
/* What is stored about a node, since it was in contact once or an operator had orders for it; or
   NULL. */
const struct core_durable_node *model_remembered(const struct core *core, int node);

enum core_mode model_mode(const struct core *core);
/* Without the majority a node may hold services only until its lease ends; also if there are fence
   agents. */
bool model_has_leases(const struct core *core);
/* See failover_renewal_ms(). */
uint64_t model_renewal_ms(const struct core *core);
/* The fencing delay D; see fence_race.c. */
uint64_t model_delay_ms(const struct core *core);
/* How long corosync takes to form a new ring when a node is lost, or is back. */
uint64_t model_new_ring_ms(const struct core *core);
/* The pause after that number of failures in a row: twice as long each time, up to `most_ms`. */
uint64_t model_pause_ms(unsigned before, uint64_t first_ms, uint64_t most_ms);
bool model_same_ring(struct core_ring a, struct core_ring b);
/* The number of a state is that one, or a later one; they begin again after the highest. */
bool model_reached(uint32_t sequence, uint32_t wanted);
/* One of our last states, by its number; NULL: it is too old. */
const struct heartbeat *model_heartbeat(const struct core *core, uint32_t sequence);
/* How long this node may hold a service without the majority, with that configuration. */
uint32_t model_lease_ms(const struct core *core, const struct config *config);
uint64_t model_digest(const struct config *config);
/* What the peer has acknowledged so far is out of date; see changed_sequence. */
void model_changed(struct core *core);
/* The node has acknowledged a state that we sent after the last model_changed(). */
bool model_is_acknowledged(const struct core *core, int node);
/* After any change of configuration or settings: prepares what is looked up all the time. */
void model_index(struct core *core);

static inline uint64_t model_later(uint64_t a_ms, uint64_t b_ms)
{
	return a_ms > b_ms ? a_ms : b_ms;
}

#endif
