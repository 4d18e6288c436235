/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The control socket: /run/zcsmgr/zcsmgr.sock, one JSON object a line.
 *
 * Request:  {"verb": "move", "service": "zimbra", "node": "braavos"}
 *   verbs: status, why, history, monitor (read; monitor sends status until the client disconnects),
 *          start, stop, move, standby, online, maintenance ("on": true|false), cleanup,
 *          confirm-down ("accept_loss": true|false), fence, crash-test, reload (act),
 *          start with "until" (a resource) and maybe "node" starts the stack only up to that
 *          resource,
 *          restart ("resource": that one and those above it; default: all but DRBD; act),
 *          standby, fence and maintenance with "force": true even if no node could then run a
 *          service (otherwise REFUSED_LAST),
 *          move with "force": true also to a node on which `check` has found an error,
 *          restart with "force": true even if the next start is known to fail,
 *          compare (all nodes check their hosts, which may take two minutes; act),
 *          compare with "run" (a PUBLISHED of snapshot_runs.h, as text) only sends that to all,
 *          recover-split-brain ("node": whose replica is discarded, "seen": as below; act),
 *          drbd-fence-peer ("resource": DRBD's name, "peer": DRBD's node id of the lost peer, if
 *          there may be several) by DRBD's handler, as root
 * Answers:  any number of  {"progress": RECORD}  and one last
 *           {"result": "done" | "refused" | "failed", "code": "REFUSED_LOSS", "text": "..."}
 *   status adds "status": STATUS; why adds "status" too (it is a part of it); history adds
 *   "records": [RECORD...], oldest first, and "older": the file with those that did not fit in.
 * compare adds "findings": [{"finding": "ok" | "warning" | "error", "object", "text", "node",
 * "breaks": true}], "node" only if it concerns one, "breaks" only if it would make a failover fail.
 * crash-test is fence, but the other nodes then take over as after a power failure.
 * drbd-fence-peer adds "answer": the handler's exit code. recover-split-brain without "seen" does
 * nothing but add "losses": LOSSES; to discard, repeat the request with its "seen". Refusals by the
 * server itself have the codes BAD_REQUEST, UNKNOWN_VERB, UNKNOWN_SERVICE, UNKNOWN_NODE,
 * UNKNOWN_RESOURCE, NOT_PERMITTED, TOO_MANY_CLIENTS, NOT_READY.
 *
 * RECORD:   {"time": 1764000000.123, "boot_ms": 123456, "node": "astapor", "level": "notice",
 *            "code": "ACQUIRED", "service": "zimbra", "resource": "drbd", "about": "braavos",
 *            "number": 7, "text": "sentence", "detail": "what the driver said"}
 *           (service, resource, about, detail only where they apply; the codes PROBLEM and
 *           PROBLEM_ENDED add "problem", the code of a warning or error of the status; OUTAGE*
 *           may add "bound": "at least" | "at most")
 *
 * LOSSES:   {"seen": "8cd0c5ee6036105e:a1e6778831bd008a"}, the generations of both replicas
 *
 * STATUS:   {"version": "0.2.0", "node": "astapor", "cluster": "zcs", "time": 1764000000.1,
 *            "connected": true, "quorate": true, "settled": true, "ring": "1.2a",
 *            "mode": "manual" | "fencing" | "third-vote", "protocol": 2 | null,
 *            "lease_left_s": 9.2 | null, "config": {"path", "digest"},
 *            "fencing": {"two_node", "token_ms", "delay_ms"} | null,
 *            "nodes": [{"name", "id", "self", "member", "present", "heard", "silent", "standby",
 *                       "fencing", "fenced", "confirmed", "same_config", "protocol": 2 | null,
 *                       "version": "0.2.0" | null, "watchdog": SECONDS | null, "since_s"}],
 *            "services": [{"name", "phase": "active", "holder": "astapor" | null, "epoch",
 *                "step": "drbd" | null, "since_s", "target": NODE | null, "stopped",
 *                "until": "address" | null, "maintenance", "failures",
 *                "users": {"state": "served" | "not served" | "in doubt" | "unknown", "since_s",
 *                          "at_least": true if it began before this daemon started},
 *                "failover": ANSWER, "switchover": ANSWER, "saved": [{"node", "path", "complete"}],
 *                "progress": that of a start, stop or flush (docs/json.md), or null,
 *                "resources": [{"name", "type", "state": "up" | "down" | "unknown" | "failed",
 *                               "detail"}],                        (of this node)
 *                "nodes": [{"name", "phase", "step", "barred", "current",
 *                           "failover": ANSWER, "switchover": ANSWER,       (of standbys only)
 *                           "storage": {"role", "disk", "link", "peer_role", "peer_disk",
 *                                       "syncing", "percent", "suspended", "split_brain"}}],
 *                "why": [REASON]}],
 *            "attention": [REASON]}
 * REASON:   {"code", "level", "text"}, and where they apply: "advice", "detail", "service",
 *           "resource", "about", "object", "number"
 *                                                   (all problems, the worst first)
 *
 * ANSWER:   {"ready": false, "reasons": [{"code", "text"}]}: whether a standby would start the
 *           service if the active node were lost (failover), or stopped it cleanly (switchover).
 */
#ifndef ZCSMGR_CONTROL_H
#define ZCSMGR_CONTROL_H

#include <jansson.h>

#define CONTROL_SOCKET "/run/zcsmgr/zcsmgr.sock"

/* Keys of STATUS whose values come from other nodes' reports, for the daemon and its clients. */
#define STATUS_NODE_VERSION	  "version"
#define STATUS_NODE_QUORUM_SERVER "quorum_server"
#define STATUS_NODE_FENCE_DEVICE  "fence_device"
#define STATUS_SERVICE_PROGRESS	  "progress"

enum {
	CONTROL_LINE_SIZE = 1024 * 1024, /* the longest line either side accepts */
	CONTROL_LIST_SIZE = 256 * 1024,	 /* limit of older clients; lists are truncated to fit */
	CONTROL_REQUEST_SIZE = 4096,	 /* the longest request */
	/* The daemon answers drbd-fence-peer within this time, with 1 if the peer's state is
	 * unknown. */
	CONTROL_FENCE_PEER_MS = 19 * 1000,
};

/* A client's connection. */
struct control;

/* Returns NULL with errno: ENOENT or ECONNREFUSED (no daemon), EACCES, EAGAIN (a hung daemon did
 * not accept in time). path NULL: CONTROL_SOCKET. */
struct control *control_connect(const char *path, long timeout_ms);
/* Uses the same protocol over a connected socket. NULL: out of memory. */
struct control *control_adopt(int fd, size_t request_size, size_t line_size, long timeout_ms);
void control_close(struct control *control);

/* Returns 0, or -1 with errno. Also 0 if the daemon refused the client before it read the request:
   control_receive() then returns that refusal. */
int control_send(struct control *control, const json_t *request);

/* Returns the next line as a new reference. NULL with errno: ETIMEDOUT, ECONNRESET (the daemon has
   closed the connection), EPROTO (not JSON, or too long). timeout_ms < 0: no time limit. */
json_t *control_receive(struct control *control, int timeout_ms);

#endif
