/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The interface of the resource drivers. Every function runs in zcsmgr-resource, in its own session
 * and in the service's cgroup. It may block, because the daemon kills it at its deadline. So a
 * driver is plain sequential code, and a hanging kernel hangs only the child. One child may carry
 * out several operations, one after another, so an operation must leave no file open that could
 * hold the next resource.
 */
#ifndef ZCSMGR_DRIVER_H
#define ZCSMGR_DRIVER_H

#include <stdint.h>
#include <sys/types.h>

#include "clocks.h"
#include "config.h"
#include "operation.h"
#include "risk.h"
#include "storage.h"

/* Each OCF resource has a cgroup with this prefix below the payload's. The rest is Zimbra's. */
#define DRIVER_OCF_CGROUP "ocf-"

enum { DRIVER_LINE = 512 };

struct driver_context {
	const struct service_config *service;
	const struct resource_config *resource;
	const char *node;     /* this node's name */
	uint64_t deadline_ms; /* CLOCK_MONOTONIC; then the child is killed. watch() has none */
	uint32_t timeout_ms;  /* the time that the operation had when it began */
	uint32_t spare_ms;    /* what driver_progress() may still add to deadline_ms */
	int peer_fenced;      /* start: the other nodes are known to be powered off */
	bool is_active;	      /* preflight; probe, start of a VIP: the service is active here */
	bool is_adoption;     /* probe: the settings of a running resource may be repaired */
	bool flush;	      /* preflight: also write the dirty pages back */
	const int *minor;     /* start, stop: as the monitor last reported it; NULL: not known */
	/*
	 * discard: the generation that the replica must have. start: the same if promotion must be
	 * forced, otherwise 0.
	 */
	uint64_t number;
	/* start, detect, preflight: the other nodes' MAC addresses, whose answers for a VIP are no
	   duplicate. A list as of address_netlink_list_macs(); NULL: every answer counts. */
	const char *peer_macs;
	const struct config *config; /* driver_validate(): all services; NULL: not known */
	bool before_change;	     /* driver_validate(): the files are about to be applied */
	/*
	 * The cgroup for processes that outlive the operation. All others are killed when the
	 * operation ends. NULL: there are no cgroups, and processes are killed only at a deadline.
	 */
	const char *payload_cgroup;
	char text[256]; /* the result for the administrator: what happened, why, and the fix */
	/*
	 * Set by watch() before each report: the resource is being stopped, started or restarted by
	 * somebody else, and the driver is waiting for that. Its health checks are then suspended.
	 */
	bool in_transition;
	/* Also set by watch(): the resource runs, but could not start again on any node. */
	bool cannot_start;
	/* The same: it has failed to bring the resource up, for the reason in text, and retries. */
	bool bring_up_failed;

	/*
	 * For watch(): reports to the daemon. Both return -1 when the daemon is gone; then the
	 * watch must end. minor is that of the resource's only volume, or negative if it has none
	 * or several.
	 */
	int (*tell_verdict)(struct driver_context *context, enum verdict verdict);
	int (*tell_storage)(struct driver_context *context, const struct storage *storage,
			    int minor);
	/* For watch_leftover(), the watch() of DRBD and of a file system, and the progress of an
	 * operation (start_progress.h): reports one line, shorter than DRIVER_LINE. */
	int (*tell_line)(struct driver_context *context, const char *line);
	/*
	 * Asks the daemon to kill the child that much later; the caller then moves deadline_ms. The
	 * daemon grants no more than config_spare_ms() in all. Returns -1 when the daemon is gone.
	 * NULL: the deadline is fixed.
	 */
	int (*extend)(struct driver_context *context, uint32_t more_ms);
	/* For watch(): whether settings may be repaired now, which maintenance mode forbids. NULL:
	   never. */
	bool (*may_repair)(const struct driver_context *context);
	/* Writes a repaired setting to the event log. NULL: there is none. */
	void (*tell_repair)(struct driver_context *context, const char *text);
	int fd; /* hangs up when the daemon is gone; -1: there is no daemon */
};

/* A finding of driver_validate(). */
enum finding { FINDING_OK, FINDING_WARNING, FINDING_ERROR };

struct driver_report {
	/* Called for every finding. text says what was checked, what is wrong, and the fix. */
	void (*add)(struct driver_report *report, enum finding finding, const char *text);
	/* Both are of the finding that add() is called for. */
	enum risk risk;
	const char *cause; /* see driver_report_cause(); NULL: none */
	/* Called for data that a snapshot of the replica lacks; may be NULL. */
	void (*add_outside)(struct driver_report *report, const char *what, const char *path);
};

/* Sets context->text, or appends to it after a semicolon. Text that does not fit is truncated. */
void driver_say(struct driver_context *context, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
void driver_say_more(struct driver_context *context, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Appends to context->text the commands that leave only the resources below this one up, on this
   node. */
void driver_append_partial_start(struct driver_context *context);

/* As driver_say(). Returns OUTCOME_FAILED. */
enum outcome driver_fail(struct driver_context *context, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Call when slow work has advanced. Moves the deadline, as far as spare_ms allows, so that three
   quarters of the timeout remain. Work that hangs early thus ends at the original deadline. */
void driver_progress(struct driver_context *context);

/* Creates an empty file, whose existence records a fact for later children. Logs a failure. */
void driver_mark(const char *path);

/* Adds a finding to a report. */
void driver_report(struct driver_report *report, enum finding finding, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* The same for a finding with a risk. `zcsmgr status` shows its first sentence, so that sentence
   must name the problem, and must not change from day to day. */
void driver_report_risk(struct driver_report *report, enum finding finding, enum risk risk,
			const char *format, ...) __attribute__((format(printf, 4, 5)));

/* The same with a cause, by which a program recognises the finding; NULL: none. docs/json.md lists
   the causes. */
void driver_report_cause(struct driver_report *report, enum finding finding, enum risk risk,
			 const char *cause, const char *format, ...)
	__attribute__((format(printf, 5, 6)));

struct resource_driver {
	enum outcome (*probe)(struct driver_context *context);
	/* Both are idempotent: they succeed if the resource is already up or down. */
	enum outcome (*start)(struct driver_context *context);
	enum outcome (*stop)(struct driver_context *context);
	/* For a run by hand: checks once that a started resource is still up. */
	enum verdict (*monitor)(struct driver_context *context);
	/* Runs until it is killed. Reports a verdict at once when something happens, and otherwise
	   VERDICT_OK at least every config_sign_of_life_ms() + monitor_timeout_ms. DRBD's also runs
	   while the resource is down. */
	void (*watch)(struct driver_context *context);
	/*
	 * Before a start (leftovers.h): is any part of the resource already running? Returns
	 * OUTCOME_UP, OUTCOME_DOWN, or OUTCOME_FAILED if unknown. OUTCOME_PARTIAL: unclear, which
	 * is normal for a stopped resource, so the start goes ahead even if the stop fails. NULL: a
	 * resource that is already running can be used as it is.
	 */
	enum outcome (*find_leftover)(struct driver_context *context);
	/* On a standby; runs until the daemon is gone, without forks or periodic wake-ups. Reports
	   a line at first and after changes: what runs and how to stop it, or "". Only systemd's
	   driver has one. */
	void (*watch_leftover)(struct driver_context *context);
	/* Detects another host that uses the resource. NULL if that cannot happen. */
	enum outcome (*detect)(struct driver_context *context);
	/*
	 * Before a planned stop, while the service runs; changes nothing. On the active node: would
	 * the stop, or a start here, fail? On a standby: would a start fail? Returns OUTCOME_OK, or
	 * OUTCOME_BUSY with the obstacle and its fix as the text. NULL: nothing can be tried.
	 */
	enum outcome (*preflight)(struct driver_context *context);
	/* Writes cached data to the disk while the service runs, so that the stop is short. Returns
	   as preflight(). NULL: the resource caches nothing. */
	enum outcome (*flush)(struct driver_context *context);
	/* The replica operations of operation.h, which may run concurrently with any other
	   operation on the resource. NULL unless the resource is a replicated disk. */
	enum outcome (*outdate)(struct driver_context *context);
	enum outcome (*resume)(struct driver_context *context);
	enum outcome (*discard)(struct driver_context *context);
	enum outcome (*reconnect)(struct driver_context *context);
	enum outcome (*hold)(struct driver_context *context);
	enum outcome (*disconnect)(struct driver_context *context);
	enum outcome (*connect)(struct driver_context *context);
	enum outcome (*invalidate)(struct driver_context *context);
};

/* The drivers of units and OCF agents come with health checks (health_watch.h). */
const struct resource_driver *driver_find(enum resource_type type);

/* Runs an operation as the daemon requests it: a start stops leftovers first. */
enum outcome driver_operate(struct driver_context *context, enum operation operation);

/* Checks the configuration of a resource against this host, for `check`. Changes nothing. */
void driver_validate(struct driver_context *context, struct driver_report *report);

/* Where drivers keep files that must not outlive a boot. */
extern const char *driver_run_directory;

/* Returns the device of the file system that a mount on the directory hides, or 0 if nothing is
   mounted there. */
dev_t driver_hidden_by_mount(const char *directory);

extern const struct resource_driver drbd_driver;
extern const struct resource_driver filesystem_driver;
extern const struct resource_driver address_driver;
extern const struct resource_driver zimbra_driver;
extern const struct resource_driver systemd_driver; /* only with libsystemd */
extern const struct resource_driver ocf_driver;
extern const struct resource_driver lvm_driver;

#endif
