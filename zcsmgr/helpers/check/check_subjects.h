/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks that `zcsmgr check` runs one after another; each file has one subject. */
#ifndef ZCSMGR_CHECK_SUBJECTS_H
#define ZCSMGR_CHECK_SUBJECTS_H

#include "check_report.h"
#include "core.h"
#include "drbd_events.h"
#include "process.h"

/* All checks of this host. */
void check_all(struct check *check);

void check_services(struct check *check);
void check_service_resource(struct check *check, const struct service_config *service, int index);
/* The same for driver_dangers.h. A child has only findings to report with, so its inputs
   (validate_inputs.h) are passed checks with one of these causes. */
void check_service_dangers(struct check *check, const struct service_config *service, int index);
#define CHECK_CAUSE_INPUT      "input"
#define CHECK_CAUSE_UNREADABLE "unreadable"
/* Runs the monitor and the health checks of a resource once. The resource must be up here. */
void check_service_health(struct check *check, const struct service_config *service, int index);
/* The preflight check of the active node, for that resource and those above it. */
void check_service_restart(struct check *check, const struct service_config *service, int index);
void check_needs(struct check *check, struct service_config *service);

/* Whether `zcsmgr verify` has found differences that are not repaired yet. */
void check_verification(struct check *check);
void check_service_verification(struct check *check, const struct service_config *service);
/* Whether this output of `drbdsetup events2 --now --statistics` proves that no block is marked as
   out of sync with the near peer. events: initialised for the resource, and still empty. */
bool check_verification_in_sync(struct drbd_events *events, const char *dump);

/* Returns a new object: the "runs" of this host's report (findings.h). */
json_t *check_snapshot_runs_here(const struct config *config, const char *directory);
/* Stores the latest records of all hosts in the directory. Returns a new array with a finding for
   each backup or rehearsal that has failed or is overdue. */
json_t *check_snapshot_runs_compare(json_t *hosts, const char *directory);
/* Stores a PUBLISHED of snapshot_runs.h. Returns a new array with its one finding, which may be
   "ok", or an empty array if the message is malformed. */
json_t *check_snapshot_runs_take(const json_t *published, const char *directory);

/* The enabled timers of backups and rehearsals. Starts the clock of each that has none. */
void check_timers(struct check *check);
/* Returns a new object: the "timers" of this host's report (findings.h). */
json_t *check_timers_here(const struct check *check);
/* Returns a new array with a finding for each timer that only some of its nodes have enabled. */
json_t *check_timers_compare(json_t *hosts);

/* Sets check->corosync, which later checks need, and check->node if it is empty. */
void check_corosync_query(struct check *check);
void check_corosync(struct check *check);

/* The settings of the running Corosync and corosync-qdevice on which the proofs rest. */
void check_premises(struct check *check);
/* Whether corosync-qdevice is running, with the settings that Corosync has now. */
bool check_premises_client_is_current(const struct check *check);
/* Returns a new object: the "premises" of this host's report (findings.h). */
json_t *check_premises_here(const struct check *check);
/* Returns a new array with the findings about premises that differ between the hosts. */
json_t *check_premises_compare(json_t *hosts);

/* What the next boot would load: corosync.conf, the network files, cloud-init and SELinux. */
void check_drift(struct check *check);

/* Whether another cluster manager would start the same resources. */
void check_managers(struct check *check);

/* Whether Zimbra's packages are held, and completely installed. */
void check_packages(struct check *check);

/* Whether other nodes can reach corosync. Sets the links, which check_gateway() needs. */
void check_address(struct check *check);

/* Sets watchdog_works, which check_mode() needs. */
void check_watchdog(struct check *check);

void check_fencing(struct check *check);
enum check_agent {
	AGENT_FAILS,
	AGENT_UNUSED,	   /* the daemon never calls it */
	AGENT_LACKS_GUEST, /* one of several hosts reports off; the others decide what that means */
	AGENT_ANSWERS,
};
enum check_agent check_agent(struct check *check, const struct fencing_config *fencing);
/* Checks all agents of the node. Returns those that answer, as a set of topology.h. */
uint64_t check_node_agents(struct check *check, const char *node);
/* What the agents of a virtual machine assume about its host. */
void check_topology(struct check *check, const char *node);
/* Whether this is the first entry of `fencing` for its node. */
static inline bool check_is_first_agent(const struct config *config, unsigned index)
{
	return config_find_fencing(config, config->fencing[index].node) == &config->fencing[index];
}
/* What happens when contact with a node is lost. */
void check_mode(struct check *check, bool all_agents_answer);
/* What happens when a node loses all power, whether continue_alone_after has an effect, and
   whether the RTC is missing. */
void check_power_loss(struct check *check);
/* The longest stall that causes no restart, and whether the timers leave room for stall_grace. */
void check_stalls(struct check *check);
/* Whether the gateway and the peer can be probed. */
void check_gateway(struct check *check);
/* For a pair at two sites: the round trip, the times that depend on it, and the third vote.
   Sets has_two_sites, which check_tuning() needs. */
void check_sites(struct check *check);
/* The shortest round trip in this output of `ss -ti`, among the connections that have sent that
   many packets. 0: there is none. Overwrites the text. */
double check_sites_round_trip_ms(char *sockets, unsigned samples);
/* Whether DRBD's rates and buffers suit the speed of the replication link. */
void check_tuning(struct check *check);
/* Whether the alert commands can be run. */
void check_alerts(struct check *check);
/* What a daemon would do with the services that run here. */
void check_adoption(struct check *check);
/* Has the daemon query the other nodes. socket: the daemon's control socket. */
void check_nodes(struct check *check, const char *socket);

/* ---- shared helpers ------------------------------------------------------------------------- */

/* A check without a configuration. node may be NULL. */
struct check *check_new(const char *node, bool json, FILE *out);
/* Queries Corosync, and reads the file for the given node; node NULL: for this one. check->config
   is NULL if the file is invalid. */
struct check *check_open(const char *config_path, const char *node, bool json, FILE *out,
			 struct config_error *error);
void check_close(struct check *check);

/*
 * Runs a function in a child. Reports its findings under object, and an error if it hangs or exits
 * without an outcome. Returns the value of its outcome, or -1.
 */
int check_child_run(struct check *check, const char *object, void (*run)(int fd, void *data),
		    void *data, uint64_t timeout_ms);
/* Sends a finding from that child. */
void check_child_report(int fd, enum finding finding, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* The same with a risk and a cause, as in driver_report_cause(). */
void check_child_report_cause(int fd, enum finding finding, enum risk risk, const char *cause,
			      const char *format, ...) __attribute__((format(printf, 5, 6)));

/* Adds a pattern of validate_inputs.h to the "inputs" of findings.h. */
void check_inputs_add(json_t *inputs, const char *pattern);

/* The failover mode that the daemon would use, as the core itself computes it. two_node: whether
   that is in effect in Corosync. */
enum core_mode check_core_mode(const struct config *config, bool two_node);

/* Whether failover is possible whichever node fails, and Corosync behaves as zcsmgr expects. text
   describes which loss is survived, or the problem and its fix. */
bool check_quorum(const struct config *config, const struct cluster_info *info, char *text,
		  size_t size);
/* Whether the current voters keep quorum without the node at index lost. */
bool check_quorum_survives(const struct cluster_info *info, unsigned lost);

/* Describes the length of the lease, and the timeouts that it must outlast. */
void check_lease(const struct config *config, const struct cluster_info *info, char *text,
		 size_t size);
/* In third-vote mode, the time from the loss of a node to failover. A quorum device that votes late
   adds up to qdevice_sync_ms. */
uint64_t check_lease_failover_ms(const struct config *config, const struct cluster_info *info);
/* How long writes wait for a standby that cannot be fenced. has_rtc: whether the standby has one.
 */
uint64_t check_lease_standby_loss_ms(const struct config *config, const struct cluster_info *info,
				     bool has_rtc);
/* How long a node may need to renew its lease after it was cut off. */
uint64_t check_lease_renewal_ms(const struct config *config, const struct cluster_info *info);
/* By how much the lease is longer than that. */
uint64_t check_lease_spare_ms(const struct config *config, const struct cluster_info *info);

/* Rounds up, so that a finding never names too short a time. */
static inline unsigned check_seconds(uint64_t ms)
{
	return (unsigned)((ms + 999) / 1000);
}

#endif
