/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a node, and what can happen to its power, clock, daemon and resources. */
#ifndef ZCSMGR_SIMULATOR_MACHINE_H
#define ZCSMGR_SIMULATOR_MACHINE_H

#include "queue.h"

enum {
	SIM_CHILDREN = 32, /* child processes of a node at once */
	HELD_PARCELS = 64, /* messages that corosync accepts while it forms a ring, */
	HELD_CONTROLS = 8, /* and announcements that a daemon joins or leaves */

	RESTART_MS = 300,    /* until the service manager has restarted a daemon */
	RECONNECT_MS = 1000, /* between two tries of a daemon to reach corosync */
	CARRIER_MS = 500,    /* until the daemon notices a change of the carrier */
};

/* A child process of the daemon, which carries out one operation. */
struct child {
	bool used;
	struct core_operation operation;
	uint64_t started_ms;
	enum sim_end end; /* how it will end; SIM_END_WELL: as it should */
	bool cancelled, stuck;
	bool was_refused; /* its last promotion, by the fence-peer handler */
	bool has_waited;  /* for LDAP */
	uint64_t life;	  /* of the daemon that waits for it */
};

/* Of a resource; RES_HALF: a part of it is up. */
enum condition { RES_DOWN, RES_HALF, RES_UP };

/* Who wants a BMC to power its node off. */
enum shot {
	SHOT_NOT,
	SHOT_BY_A_NODE,
	SHOT_BY_COMMAND, /* of the operator */
};

#define SIM_NEVER UINT64_MAX

/* What a node can know about its lost peer; see verify_memory.c. */
struct memory {
	/* What has happened to the node since its last contact with the peer's replica: */
	enum sim_excuse doubt[CONFIG_SERVICES];
	bool state_lost[CONFIG_SERVICES]; /* its state file may lack something */
	bool lease_ended;		  /* it was without the majority for its replica's lease */
	bool was_cut_off;		  /* it could not have fenced its lost peer for a while */
	uint64_t contact_ms;		  /* it last heard another daemon, and was heard itself */
	uint64_t majority_ms;		  /* it was last quorate, and heard a member */
	uint64_t life;			  /* of the daemon that has heard a member last */
	uint64_t awake_ms; /* until then, after a pause or a restart, messages are no answers */
	uint64_t stale_ms; /* until then its quorum may predate a stall; SIM_NEVER: it is stalled */
	bool corosync_was_down; /* since the node last had the majority */
	/* The first ring without the peer, and when it formed; 0: there is none yet. */
	uint64_t loss_ring, loss_ring_ms;
	bool missed_loss; /* its daemon ended before it could store that ring */
	/* Since the loss; SIM_NEVER: not yet. */
	uint64_t device_since_ms; /* it can use the peer's fence device, */
	uint64_t off_since_ms;	  /* and that device would say "off" */
	uint64_t provable_ms;	  /* it could have had proof that the peer is off */
};

struct machine {
	bool power;
	bool dead;	       /* permanent power loss: nothing powers it on */
	bool booted;	       /* its kernel is up, and answers on the network */
	bool frozen;	       /* the whole node hangs, but its clock runs */
	bool paused;	       /* the clock is stopped too */
	bool suspended;	       /* paused, and its hypervisor reports it off */
	bool guest;	       /* its fence device is its hypervisor */
	uint64_t woken_ms;     /* when it last went on */
	bool no_rtc;	       /* no other clock shows its pauses */
	uint64_t wall_lag_ms;  /* without an RTC: by how much pauses have set its wall clock back */
	uint64_t unnoticed_ms; /* its clock has lost so much, and its daemon does not know */
	uint64_t doubted_ms; /* the daemon knows, but has not saved the new reading of the clocks */
	bool daemon_frozen;
	bool main_loop_only; /* of a frozen daemon: the thread that feeds the watchdog goes on */
	bool corosync, corosync_frozen, corosync_stops; /* it runs; is stalled; is exiting */
	uint64_t boots; /* counts also power cuts: an event of an earlier boot is void */
	int64_t drift;	/* by how many parts in a million the clock is fast */
	uint64_t clock_at_ms, clock_ms; /* the clock showed clock_ms at clock_at_ms */
	struct core *core;		/* of the daemon; NULL: it does not run */
	uint64_t deadline_ms;		/* when the core wants to be called, by the node's clock */
	unsigned records;		/* events logged since records_ms, see verify.c */
	uint64_t records_ms;

	/* corosync */
	bool seen_all, forming;
	struct core_ring ring;
	uint32_t ring_nodes; /* its members, as bits */
	uint32_t gathers;    /* the members of the next one, once corosync misses or finds a node */
	uint64_t highest_seq;
	uint32_t group; /* nodes with a daemon in the group, as this node knows; bits */
	uint32_t group_pid[SIM_NODES];
	uint32_t ghosts; /* lost nodes that stay members of the group by a fault, as bits */
	uint64_t last_delivery_ms;
	struct parcel *held[HELD_PARCELS + HELD_CONTROLS]; /* while a ring is formed */
	unsigned held_count;
	struct parcel *missed[64]; /* messages of nodes that are out of reach, and all later ones */
	unsigned missed_count;
	bool vote;     /* the quorum device votes for this node's partition */
	bool outvoted; /* it has voted for another one since it did */
	bool quorate;  /* as the daemon heard last */
	struct core_ring quorate_ring;
	uint64_t form_id, votes_id, quorum_notified_ms;
	unsigned lose, wild;  /* how many of the next messages are lost, or have wild numbers */
	uint64_t throttle_ms; /* the delay of each message */

	/* the daemon */
	bool wanted;	/* the service manager restarts it if it dies */
	bool connected; /* to corosync */
	bool restarts;	/* it is ending, to be started again */
	bool rebooting; /* it is ending, then the node reboots */
	uint64_t life;	/* counts starts and ends: an event for an earlier daemon is void */
	uint32_t pid;	/* of its connection to corosync */
	unsigned protocol;
	const struct config *config; /* in force */
	const struct config *staged; /* read by a reload, not yet in force */
	bool config_kept; /* the run directory has a copy of `config` for the next daemon */
	unsigned file;	  /* the number of its zcsmgr.conf, see file_of(); 0: a bad one */
	struct storage told[CONFIG_SERVICES]; /* the disks, as the daemon heard last */
	uint64_t
		verdict_ms[CONFIG_SERVICES]; /* when the last verdict of the disk's monitor comes */
	struct event *inbox, **inbox_end;    /* notices for a stalled daemon */
	struct memory memory;
	uint32_t left_off; /* nodes with unfinished fencing in the event log, as bits */

	/* the state file, and its content before the last write */
	struct core_durable durable, old_durable;
	bool store_fails; /* it cannot be written */
	bool store_hangs; /* if so: a write waits for the repair instead of failing */

	/* Its replica was given up and not resynced since: the operator must not start it alone. */
	bool given_up;
	uint32_t met; /* the nodes whose daemons its own has seen since its boot */

	bool unplugged; /* the interface to the clients has no carrier */
	bool uplink_cut;

	/* the watchdog */
	uint32_t watchdog_ms;	  /* 0: not armed */
	uint32_t guard;		  /* not 0: the watchdog stays armed if the daemon dies */
	uint64_t guard_ms;	  /* when the last change of guard takes effect */
	uint32_t guard_was;	  /* what guard was before that change */
	uint64_t watchdog_life;	  /* of the daemon that opened the device */
	uint64_t feed_until_ms;	  /* by the node's clock */
	uint64_t fed_from_ms;	  /* when the regular feeding began, */
	uint64_t fed_ms;	  /* and when it ended, or will end; by the world's clock */
	bool soft_watchdog;	  /* it is paused together with the node, as softdog is */
	uint64_t watchdog_lag_ms; /* how long it has been paused since it was fed */
	uint64_t watchdog_at_ms;  /* when the next EVENT_WATCHDOG is due */
	bool reset_fails;
	uint64_t self_fencing_life; /* of the last daemon that has decided to self-fence */
	bool lost_unguarded;   /* it ran a service with its watchdog disarmed, when it was lost */
	bool was_reported_off; /* while it was suspended, and no daemon has heard it since */
	bool zombie; /* it was replaced while it was paused or suspended; see verify_guest.c */
	struct {
		int by;
		bool by_lease; /* otherwise by its hypervisor's "off" */
		uint64_t life; /* of its daemon then */
		uint64_t knows_since_ms;
	} replaced;

	/* resources */
	enum condition up[CONFIG_SERVICES][CONFIG_RESOURCES];
	enum verdict sick[CONFIG_SERVICES][CONFIG_RESOURCES]; /* what the monitor reports */
	/* Up without the service: a stray VIP, or a process of Zimbra's user. */
	bool leftover[CONFIG_SERVICES][CONFIG_RESOURCES];
	/* Bits of the resources whose stop is busy, until a reboot, and whose start fails. */
	uint32_t stop_obstacles[CONFIG_SERVICES], start_obstacles[CONFIG_SERVICES];
	bool probes_ldap[CONFIG_SERVICES], lacks_ldap[CONFIG_SERVICES];
	bool lacks_unit[CONFIG_SERVICES]; /* the first one of `needs` is not active */
	bool began[CONFIG_SERVICES];	  /* a start has begun, and no release has followed */
	bool by_hand[CONFIG_SERVICES];	  /* what runs of it was started by hand */
	bool drbd_hung; /* DRBD hangs in the kernel, and keeps reporting its last state */
	unsigned starts[CONFIG_SERVICES][CONFIG_RESOURCES];
	struct child children[SIM_CHILDREN];

	/* its BMC, see fence.c */
	bool fence_fails;  /* no agent reaches it */
	bool fence_blind;  /* the agent does not find the node */
	bool fence_locked; /* it accepts a power-off, and never carries it out */
	bool bmc_dead;	   /* it has no power either */
	bool outlet_off;   /* of the PDU, which is used only then */
	uint64_t fence_slow_ms;
	uint64_t session_ms;	 /* of its agent with its BMC; 0: typical */
	uint64_t bmc_delay_ms;	 /* how long it needs to act; 0: random */
	uint64_t bmc_done_ms;	 /* when it will have executed all requests */
	uint64_t off_pending_ms; /* until then its peers allow for a cancelled power-off */
	enum shot cause;	 /* of the last one */
	enum shot shot;		 /* the BMC has powered the node off */
	int shot_by;		 /* the node that has requested the last power-off */
	uint64_t shot_life;	 /* of that node's daemon then */
	bool shot_unwatched;	 /* no agent waited for that power-off any more */
	bool command_timed_out;	 /* the agent of the operator's last power-off gave up on it */
	bool confirmed_down;	 /* by the operator, since the agent of the last power-off began */
	bool left_to_operator;	 /* zcsmgr need not power it on again; see verify_power.c */
	uint64_t power_on_due_since_ms;
	uint64_t power_off_ms; /* what the last power-off takes, from the start of its agent */
	uint64_t cut_off_since_ms, cut_off_ms; /* see verify_race.c */
	/* For each node, a bit for each unanswered command given here to power it off. */
	uint64_t fence_requests[CORE_NODES];

	unsigned saw[REASON_COUNT]; /* how often each reason was logged */
};

/* ---- machine.c ------------------------------------------------------------------------------- */

void machine_boot(struct sim *sim, int node);
void machine_powered(struct sim *sim, int node, uint64_t boots);
void machine_keep_given_up_off(struct sim *sim);
void machine_crash(struct sim *sim, int node, const char *why);
void machine_die(struct sim *sim, int node);
void machine_reset(struct sim *sim, int node, const char *why); /* a crash, and a boot */
void machine_watch(struct sim *sim, int node);
void machine_watchdog(struct sim *sim, int node);
/* The node would have been reset by now, if its watchdog had not been paused with it. */
bool machine_is_overdue(const struct sim *sim, int node);
bool machine_is_guarded(const struct sim *sim, int node);
void machine_set_watchdog(struct sim *sim, int node, enum core_watchdog order, uint64_t until_ms,
			  uint32_t guard);
void machine_freeze(struct sim *sim, int node, bool clock);
void machine_thaw(struct sim *sim, int node);

static inline bool machine_is_stalled(const struct machine *machine)
{
	return machine->frozen || machine->paused;
}

/* The whole machine, its Corosync or its daemon is stalled. */
static inline bool machine_has_stalled_part(const struct machine *machine)
{
	return machine_is_stalled(machine) || machine->corosync_frozen || machine->daemon_frozen;
}

/* Its daemon runs, and exchanges messages with Corosync. */
static inline bool machine_has_working_daemon(const struct machine *machine)
{
	return machine->connected && !machine_has_stalled_part(machine) &&
	       machine->throttle_ms == 0 && machine->lose == 0 && machine->wild == 0;
}

/* ---- fence.c --------------------------------------------------------------------------------- */

void fence_sweep(struct sim *sim, int node);
/* The node has a fence device that answers: its BMC, or a PDU as a second level. */
bool fence_is_reachable(const struct sim *sim, int node);
/* That device also works, and is no slower than usual. */
bool fence_is_prompt(const struct sim *sim, int node);
/* A PDU says "on" for a node that has lost power behind its outlet. */
bool fence_says_off(const struct sim *sim, int node);
void fence_call(struct sim *sim, int node, const struct core_fence *fence);
void fence_cancel(struct sim *sim, int node, uint64_t id);
void fence_go_on(struct sim *sim, unsigned agent);
void fence_bmc_acts(struct sim *sim, int node, bool on);

/* ---- lan.c ----------------------------------------------------------------------------------- */

bool lan_reaches_gateway(const struct sim *sim, int node);
/* The node's daemon has started, or its way to the gateway has changed. */
void lan_changed(struct sim *sim, int node);
/* Its daemon learns that, unless it has changed again. */
void lan_report(struct sim *sim, int node, bool reached);
enum core_probe lan_probe(const struct sim *sim, int node, int peer);

/* ---- clock.c --------------------------------------------------------------------------------- */

uint64_t clock_of(const struct sim *sim, int node); /* what CLOCK_MONOTONIC shows on that node */
uint64_t clock_wall_s(const struct sim *sim, int node);
/* How long until the node's clock shows that time; UINT64_MAX: never. */
uint64_t clock_wait(const struct sim *sim, int node, uint64_t at_ms);
void clock_set_drift(struct sim *sim, int node, int64_t drift);
void clock_stop(struct sim *sim, int node);
void clock_go(struct sim *sim, int node);

/* ---- daemon.c -------------------------------------------------------------------------------- */

/* The daemon receives the notice now, or when it is no longer stalled. */
void daemon_notify(struct sim *sim, int node, struct notice *notice);
void daemon_notify_later(struct sim *sim, int node, uint64_t delay_ms, const struct notice *notice);
void daemon_take(struct sim *sim, int node, struct notice *notice);
void daemon_start(struct sim *sim, int node);
void daemon_end(struct sim *sim, int node); /* at once, as if killed */
void daemon_tick(struct sim *sim, int node);
/* Must not be called from within a step. */
void daemon_core_step(struct sim *sim, int node, struct core_event *event);
bool daemon_runs(const struct sim *sim, int node);
void daemon_stored(struct sim *sim, int node, const struct event *event);
void daemon_staged(struct sim *sim, int node, const struct event *event);
void daemon_connect(struct sim *sim, int node);
void daemon_thaw(struct sim *sim, int node);
void daemon_notify_carrier(struct sim *sim, int node, uint64_t delay_ms);
void daemon_notify_needs(struct sim *sim, int node);
/* Carries out sim->update. */
void daemon_apply_update(struct sim *sim, int node);
void daemon_obey(struct sim *sim, const struct core_command *command, int node);

/* ---- child.c --------------------------------------------------------------------------------- */

void child_run(struct sim *sim, int node, const struct core_operation *operation);
void child_cancel(struct sim *sim, int node, uint64_t id);
void child_ended(struct sim *sim, int node, uint64_t id);
/* Kills the children of an earlier daemon. False: one cannot be killed. */
bool child_reap(struct sim *sim, int node);
void child_unstick(struct sim *sim, int node);
void child_promoted(struct sim *sim, int node, int service, enum outcome outcome);

/* ---- resource.c ------------------------------------------------------------------------------ */

/* `verdict` is what its monitor reports. */
void resource_went_down(struct sim *sim, int node, int service, int resource, enum verdict verdict);
void resource_broke(struct sim *sim, int node, int service, int resource);
void resource_fell_sick(struct sim *sim, int node, int service, int resource, enum verdict verdict);
void resource_monitor(struct sim *sim, int node, int service, int resource);
void resource_by_hand(struct sim *sim, int node, int service);
/* An installer starts or stops Zimbra. False: Zimbra's files are not here. */
bool resource_install(struct sim *sim, int node, int service, int resource);
bool resource_leave(struct sim *sim, int node, int service, int resource);
void resource_clear(struct sim *sim, int node); /* removes what resource_leave() has left */
bool resource_serves(const struct sim *sim, int node, int service); /* the whole stack is up */
enum resource_type resource_type_of(const struct sim *sim, int service, int resource);
bool resource_is_replicated(const struct sim *sim, int service, int resource);
void resource_set(struct sim *sim, int node, int service, int resource, enum condition state);
/* The resource that it depends on is up: for Zimbra the file system, for that the disk. */
bool resource_has_its_base(const struct sim *sim, int node, int service, int resource);
/* A resource above, which needs this one, is still up. */
bool resource_is_used(const struct sim *sim, int node, int service, int resource);
/* An operation on it hangs, because I/O to the disk below is suspended. */
bool resource_is_frozen(struct sim *sim, int node, int service, int resource);
/* Another machine answers for the VIP. */
bool resource_answers_elsewhere(const struct sim *sim, int node,
				const struct core_operation *operation);

#endif
