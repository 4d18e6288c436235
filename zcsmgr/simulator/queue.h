/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Future events, and what they carry. */
#ifndef ZCSMGR_SIMULATOR_QUEUE_H
#define ZCSMGR_SIMULATOR_QUEUE_H

#include "simulator.h"

/* A message of corosync's process group. All nodes that will receive it share it. */
struct parcel {
	unsigned references;
	int sender;
	struct core_ring ring; /* in which it was sent */
	uint32_t received;     /* the nodes that have received it, as bits */
	enum { PARCEL_DATA, PARCEL_JOIN, PARCEL_LEAVE } kind;
	enum core_leave reason;
	uint32_t pid;
	uint16_t size;
	uint8_t bytes[]; /* size */
};

/* An event for the core of a node, while it is on its way. */
struct notice {
	struct core_event event;
	uint64_t life; /* of the daemon that it is meant for */
	uint32_t pid;  /* CORE_DISCONNECTED: of the connection that ended */
	union {	       /* what the event points to */
		struct {
			struct core_member members[SIM_NODES + 1], left[SIM_NODES],
				joined[SIM_NODES];
		};
		uint32_t nodeids[SIM_NODES];
		struct parcel *parcel;
	};
};

enum event_kind {
	EVENT_NOTICE,	/* the daemon receives a notice */
	EVENT_SEND,	/* corosync accepts a delayed message */
	EVENT_DELIVER,	/* corosync delivers a message on this node */
	EVENT_DETECT,	/* corosync notices that other nodes are out of reach, or back */
	EVENT_FORM,	/* corosync forms a new ring */
	EVENT_VOTES,	/* quorum is counted again */
	EVENT_CHILD,	/* a child process ends, and with it its operation */
	EVENT_STORED,	/* the state file is written */
	EVENT_STAGED,	/* a new configuration is read */
	EVENT_AGENT,	/* a fence agent goes on */
	EVENT_GATEWAY,	/* the daemon's probes show whether the gateway answers */
	EVENT_BMC,	/* a BMC executes a request */
	EVENT_POWERED,	/* the kernel has booted */
	EVENT_REBOOT,	/* everything is stopped for a reboot */
	EVENT_DAEMON,	/* the daemon starts */
	EVENT_CONNECT,	/* the daemon tries to reach corosync */
	EVENT_COROSYNC, /* a clean stop of corosync is done */
	EVENT_WATCHDOG, /* the watchdog may have run out */
	EVENT_LINK,	/* DRBD checks its connection */
	EVENT_SYNCED,	/* a resync has ended */
	EVENT_TIE,	/* DRBD 9 checks its connections to the tie-breaker */
	EVENT_SETTLED,	/* DRBD 9 has heard of its other peers after losing a Primary */
	EVENT_HANDLER,	/* the fence-peer handler has had no answer in time */
	EVENT_WRITE,	/* a user of a service writes */
	EVENT_MONITOR,	/* the monitor of a resource that is sick reports again */
	EVENT_SNAPSHOT, /* a snapshot is tried again */
	EVENT_CHOICE,	/* the operator looks whether a replica must be chosen */
	EVENT_OUTDATED, /* the operator's next step if both replicas are Outdated */
	EVENT_ACT,	/* an action is due that waited for a logged event */
};

struct event {
	uint64_t at_ms;
	struct event *next; /* in the list of unused events, or in the inbox of a frozen daemon */
	enum event_kind kind;
	int node, service;
	uint64_t number; /* what it is depends on the kind: an id, a resource, ... */
	union {
		struct parcel *parcel;
		struct notice *notice;
		struct core_durable *durable; /* EVENT_STORED: what is being written; owned */
	};
};

void parcel_drop(struct parcel *parcel);
struct event *queue_add(struct sim *sim, uint64_t delay_ms, enum event_kind kind, int node);
struct event *queue_first(struct sim *sim); /* NULL: there is none */
void queue_pop(struct sim *sim);
void queue_free(struct sim *sim);
void event_free(struct sim *sim, struct event *event); /* with what it carries */

/* ---- random.c -------------------------------------------------------------------------------- */

uint64_t random_next(struct sim *sim);
/* Evenly in [low, high]. */
uint64_t random_between(struct sim *sim, uint64_t low, uint64_t high);
bool random_one_in(struct sim *sim, unsigned of);

#endif
