/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a node reports in its messages. message.h has the wire format. */
#ifndef ZCSMGR_CORE_NODE_STATE_H
#define ZCSMGR_CORE_NODE_STATE_H

#include "core.h"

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

/* The progress of a restart at the operator's request. */
enum restart { RESTART_NONE, RESTART_UNDER_WAY, RESTART_DONE, RESTART_FAILED };

/* The progress of the preflight check before a planned command. */
enum preflight { PREFLIGHT_NONE, PREFLIGHT_UNDER_WAY, PREFLIGHT_PASSED, PREFLIGHT_FAILED };

/* The result of reading a new configuration file. RUNNING: a service would have to stop first. */
enum stage_result { STAGE_NONE, STAGE_READY, STAGE_BAD, STAGE_RUNNING };

/* What a node reports about its part in a pledge; see pledge.c. */
struct pledge {
	bool given;	/* it is the active node, and will not write alone before others know */
	bool bound;	/* it has stored that it must not write alone */
	bool noted;	/* it has stored the note of the pledge */
	bool forgotten; /* no slot of its state file has the note any more */
};

/* What a node reports about the past of its replica and its peer's; see stamps.c. */
struct stamps {
	bool told; /* false: the message has an older version */
	uint64_t own, peer;
	enum core_rollback rollback;
	uint64_t floor;	 /* its `stamp_floor` */
	bool continuous; /* it cannot have gone back in time; see stamps.c */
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
	bool trial;	  /* added resources are not all up; if active, `step` is one that failed */
	struct storage storage;
	enum discard discard;
	uint64_t discard_order; /* the request that `discard` is about */
	enum carrier carrier;
	unsigned until;	      /* number of resources that are up while active; 0: all */
	uint32_t last_holder; /* nodeid of the last active node; 0: unknown */
	struct pledge pledge;
	unsigned unmet;	   /* the state of its `needs`; see CORE_NEEDS_MET */
	enum carrier ldap; /* whether one of Zimbra's remote LDAP servers answers there */
	enum restart restart;
	uint64_t restart_request; /* the request that `restart` is about */
	struct stamps stamps;
	enum preflight preflight;
	uint64_t preflight_request; /* the request that `preflight` is about */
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
	bool fence_failed;	   /* a fence agent failed there, and none has succeeded since */
	uint32_t cuts;		   /* nodeid that it is powering off, or about to; 0: none */
	uint32_t watchdog_ms;	   /* its watchdog's timeout; 0: not armed, or being disarmed */
	uint32_t lease_ms;	   /* length of its lease; 0: it needs no majority to go on */
	uint8_t mode;		   /* by its configuration: enum core_mode */
	enum carrier gateway;	   /* whether the gateway answers there */
	uint32_t alone_after_ms;   /* its replicas expire after this time; 0: never */
	uint32_t replica_lease_ms; /* they expire after this time without the majority; 0: no */
};

#endif
