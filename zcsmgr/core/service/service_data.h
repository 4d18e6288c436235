/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the service layer: the resources of a service on this node. */
#ifndef ZCSMGR_CORE_SERVICE_DATA_H
#define ZCSMGR_CORE_SERVICE_DATA_H

#include "node_state.h"

enum { FAILURES_KEPT = 16, REPAIRS_KEPT = 10 };

_Static_assert(CONFIG_RESOURCES <= 32, "sets of resources are bit masks of 32 bits");

enum after_stop { AFTER_RELEASE, AFTER_RESTART };

/* ---- for each service (struct service) ------------------------------------------------------- */

/* The resources that run on this node, and our claim to them.
   Owner: service.c */
struct service_stack {
	unsigned up;		 /* resources [0, up) are up, or may be */
	bool left_above;	 /* higher resources are left to the operator, and may be up */
	uint64_t epoch;		 /* of our claim */
	uint64_t last_epoch;	 /* of our last claim since this daemon started */
	uint32_t claim_sequence; /* a start waits until this state of ours is delivered */
	uint64_t started_ms;	 /* when the start began, or the downtime that it ends */
	bool superseded;	 /* another node has claimed the service after us */
};

/* The stop in progress.
   Owner: service.c */
struct service_stop {
	unsigned goal; /* the stop ends when this many resources are left up */
	enum after_stop after;
	bool failed;	/* the last attempt to stop a resource failed */
	bool busy;	/* it failed because a service that the operator stopped is in use */
	bool cancelled; /* a resource was busy, so the stop has ended before its goal */
};

/* The resource operation in progress.
   Owner: steps.c */
struct service_op {
	uint64_t id; /* 0: none is in progress */
	enum operation kind;
	int resource;		/* index of its resource, or CORE_NONE */
	uint64_t since_ms;	/* when the operation began */
	uint64_t stop_since_ms; /* when the first attempt to stop this resource began */
	uint64_t retry_ms;	/* when the next probe or stop is due; 0: none is */
	bool cancelled;		/* we have asked the operation to end */
	bool repairing;		/* it repairs a resource in place */
};

/* Probes and monitors of the resources.
   Owner: monitoring.c
   Also: adoption.c (lost, probed)
   Also: service.c (checking, lost, probed, stopped) */
struct service_monitor {
	bool checking;	  /* all resources are to be probed once the service is active */
	unsigned probed;  /* number of resources probed so far */
	int lost;	  /* a vanished resource that is not handled yet, or CORE_NONE */
	uint32_t stopped; /* bit mask of those that somebody else has stopped in order */
};

/* What the probes of a new daemon have found.
   Owner: adoption.c */
struct service_adoption {
	unsigned up;	     /* number of resources that are up */
	unsigned repairable; /* number that are not up, but can be repaired in place */
	uint32_t found;	     /* bit mask of the resources that are not down */
	uint32_t leftovers;  /* bit mask of those still to be stopped without a claim */
	bool tidied;	     /* the leftovers were stopped once */
	bool optional_down;  /* an optional resource is not up, and was counted as up */
	bool disk_unused;    /* the last probe found the disk not in use */
};

/* Whether another machine uses the VIP.
   Owner: foreign_address.c */
struct service_vip {
	bool foreign;	      /* another machine answers for the VIP */
	int resource;	      /* if foreign: which VIP, of several */
	uint64_t detect_ms;   /* when the last probe of the VIP began */
	uint64_t answered_ms; /* when the last result arrived */
};

/* Failure counts and bans on this node.
   Owner: failures.c */
struct service_failures {
	unsigned failed_in_row[CONFIG_RESOURCES];   /* consecutive monitor failures */
	unsigned timeouts_in_row[CONFIG_RESOURCES]; /* consecutive monitor timeouts */
	uint64_t excused_ms[CONFIG_RESOURCES];	    /* first timeout during slow writes; 0: none */
	uint64_t repairs_ms[REPAIRS_KEPT];	    /* repairs in place, newest first; 0: unused */
	uint64_t times_ms[FAILURES_KEPT];	    /* failures, newest first; 0: unused */
	unsigned start_retries;	 /* retries since the service failed on all nodes */
	uint64_t start_retry_ms; /* when the next such retry is due; 0: none is */
	uint64_t well_ms;	 /* since when it is active on some node; 0: it is not */
	uint64_t unbanned_ms;	 /* when the last ban was lifted; 0: never */
	unsigned ban_doublings;	 /* how often the length of the ban has doubled */
};

/* Optional resources that have failed.
   Owner: optional.c */
struct service_optional {
	uint32_t failed;		   /* bit mask of those that wait for a restart */
	bool retrying;			   /* the operation in progress is part of such a restart */
	int stopped;			   /* 1 + the resource whose start comes next; 0: none */
	uint64_t idle_ms;		   /* when the last operation of the service ended */
	uint64_t due_ms[CONFIG_RESOURCES]; /* of the next restart, or of the last one */
	uint8_t retries[CONFIG_RESOURCES]; /* since the resource last ran for a while */
};

/* The units and the remote LDAP servers that the service needs, as seen from this node.
   Owner: needs.c */
struct service_needs {
	bool known;	   /* they were reported for the configuration in force */
	unsigned unmet;	   /* if known; see CORE_NEEDS_MET */
	enum carrier ldap; /* unknown: none is needed, or none was probed yet */
	uint64_t worse_ms; /* since when a peer is better off; 0: it is not */
};

/* The move away from a node that cannot write its state file.
   Owner: evacuation.c */
struct service_evacuation {
	uint64_t worse_ms; /* since when writes fail here, and a peer is eligible; 0: not so */
};

/* The removal of resources from the top of the running stack, before a reload.
   Owner: shrink.c */
struct service_shrink {
	unsigned goal; /* the number of resources that stay; 0: none is being removed */
	bool stopping; /* the operation in progress stops one of them */
	bool failed;   /* one of them has failed to stop */
};

/* The last restart that the operator has requested.
   Owner: restart.c */
struct service_restart {
	enum restart state;
	uint64_t request;
	int lowest; /* the lowest resource that is restarted */
	bool alone; /* it is optional, so those above it keep running */
};

/* The last preflight check that a command has requested.
   Owner: preflight_check.c */
struct service_preflight {
	enum preflight state;
	uint64_t request;
	int lowest;	       /* the lowest resource that is checked */
	bool flush;	       /* the active node also writes its dirty pages back */
	bool due;	       /* the operation for this request has not begun yet */
	uint64_t id;	       /* of the operation in progress; 0: none */
	enum core_phase phase; /* of the service, when the operation began */
	bool ending;	       /* the operation was cancelled, or cannot be killed */
};

/* The planned move in progress, from the release until the service is active again.
   Owner: handover.c */
struct service_handover {
	uint32_t origin; /* nodeid of the node that has released the service; 0: there is no move */
	uint64_t released_ms; /* when that node, or the target after it, released the service */
	uint64_t stranded_ms; /* since when no other node can run it; 0: one can */
};

/* The link of the VIP's interface.
   Owner: carrier.c */
struct service_carrier {
	enum carrier state;
	uint64_t worse_ms; /* since when a peer has a carrier and we have none; 0: not so */
};

/* ---- once for the daemon (struct core) ------------------------------------------------------- */

/* Whether the gateway answers this node.
   Owner: carrier.c */
struct core_gateway {
	enum carrier state;
};

/* The reset of this machine.
   Owner: self_fence.c */
struct core_self_fence {
	uint64_t at_ms;		  /* when it resets, or once other services have moved; 0: never */
	bool logged;		  /* the reset is in the event log */
	bool urgent;		  /* there is no time to notify the peers */
	uint64_t notice_ms;	  /* since when our states report that the watchdog is not fed */
	uint32_t notice_sequence; /* the first state that reports it */
};

#endif
