/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cluster.h"

#include <errno.h>
#include <poll.h>
#include <qb/qblog.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cmap_adapter.h"
#include "cpg_adapter.h"
#include "links_adapter.h"
#include "premises.h"
#include "qdevice_adapter.h"
#include "quorum_adapter.h"
#include "timer.h"
#include "votes_adapter.h"
#include "worker.h"

enum {
	QUEUE = 256,
	RECONNECT_MS = 500,
	RESEND_MS = 50, /* after Corosync refused a message because its buffers were full */
	LEAVE_MS = 1000,
	POLL_MS = 5000, /* for votes and links, while none is missing */
};

struct queued {
	struct queued *next;
	size_t size;
	uint8_t bytes[];
};

/* A worker job on a connection. */
struct task {
	struct job job;
	struct cluster *cluster;
	struct connection connection;
	struct cluster_qdevice client; /* when connecting and polling */
	struct cluster_quorum quorum;  /* when polling */
	bool ok;		       /* it has succeeded */
	bool leave;		       /* when closing: leave the group first */
};

struct cluster {
	qb_loop_t *loop;
	const struct cluster_callbacks *callbacks;
	void *data;
	struct worker *worker;
	struct task connect, read, poll, close;
	struct connection_events events;
	struct connection connection;
	bool connected, reading, polling;
	bool ending;	 /* a connection attempt in progress is no longer wanted */
	bool read_again; /* the configuration was reloaded once more while it was being read */
	/* The worker writes `polled` while `polling` is set. */
	struct cluster_redundancy polled, previous, reported;
	struct cluster_qdevice client; /* as last reported */
	struct cluster_quorum quorum;  /* the same */
	char last_error[sizeof(
		((struct connection *)0)->error)]; /* the last error logged, to avoid repeats */
	struct timer reconnect_timer, resend_timer, read_timer, poll_timer;
	struct queued *first, **end;
	unsigned queued;
};

/* ---- timers and queue ----------------------------------------------------------------------- */

static void start_timer(struct cluster *cluster, struct timer *timer, uint64_t after_ms,
			void (*expired)(void *))
{
	timer_arm(cluster->loop, QB_LOOP_MED, timer, after_ms, expired, cluster);
}

static void drop_first(struct cluster *cluster)
{
	struct queued *first = cluster->first;

	cluster->first = first->next;
	if (!cluster->first)
		cluster->end = &cluster->first;
	cluster->queued--;
	free(first);
}

/* ---- blocking calls ------------------------------------------------------------------------- */

/*
 * These jobs run in the worker thread, one at a time: the libraries' handle tables are not safe for
 * concurrent opens and closes, and a new connection cannot join the group before the previous one
 * has left. A job that hangs on a frozen Corosync delays only jobs that would hang, too. Nothing is
 * dispatched here: dispatching needs 1 MiB of stack, which the thread does not have.
 */

static void run_connect(struct job *job)
{
	struct task *task = (struct task *)job;
	struct connection *connection = &task->connection;
	const struct connection_events *events = &task->cluster->events;

	memset(connection, 0, sizeof(*connection));
	task->ok = cmap_adapter_open(connection, events) == 0 &&
		   quorum_adapter_open(connection, events) == 0 &&
		   cpg_adapter_open(connection, events) == 0;
	connection->info.local_pid = (uint32_t)getpid();
	if (!task->ok)
		connection_close(connection, true);
	else if (connection->info.qdevice)
		qdevice_adapter_read(&task->client);
}

/* Reads corosync's configuration again, with a handle of its own. */
static void run_read(struct job *job)
{
	struct task *task = (struct task *)job;
	struct connection *connection = &task->connection;

	memset(connection, 0, sizeof(*connection));
	task->ok = cmap_adapter_open(connection, NULL) == 0;
	connection_close(connection, false);
}

/* The handles are not kept open, because each one maps 3 MiB. */
static void run_poll(struct job *job)
{
	struct task *task = (struct task *)job;
	struct cluster_redundancy *polled = &task->cluster->polled;

	memset(polled, 0, sizeof(*polled));
	task->quorum = (struct cluster_quorum){0};
	if (votes_adapter_count(&task->connection.info, polled, &task->quorum) == 0 &&
	    links_adapter_read(&task->connection.info, polled) == 0)
		polled->known = true;
	else
		memset(polled, 0, sizeof(*polled));
	if (task->connection.info.qdevice)
		qdevice_adapter_read(&task->client);
}

static void run_close(struct job *job)
{
	struct task *task = (struct task *)job;

	connection_close(&task->connection, task->leave);
}

/* The queue cannot be full: each task is queued at most once, because a connection is opened only
 * after the previous one was closed. */
static void submit(struct task *task)
{
	worker_submit(task->cluster->worker, &task->job);
}

/* ---- connection loss ------------------------------------------------------------------------ */

static void connect_now(void *data)
{
	submit(&((struct cluster *)data)->connect);
}

/*
 * When Corosync exits, one handle fails first and the others later, so the first error closes all
 * of them. The descriptors are removed from the loop before they are closed: libqb's loop sleeps
 * 100 ms in each iteration that finds a closed descriptor.
 */
static void close_connection(struct cluster *cluster, bool leave)
{
	cluster->connected = false;
	qb_loop_poll_del(cluster->loop, cluster->connection.cpg_fd);
	qb_loop_poll_del(cluster->loop, cluster->connection.quorum_fd);
	qb_loop_poll_del(cluster->loop, cluster->connection.cmap_fd);
	timer_disarm(cluster->loop, &cluster->resend_timer);
	timer_disarm(cluster->loop, &cluster->read_timer);
	timer_disarm(cluster->loop, &cluster->poll_timer);
	cluster->previous = cluster->reported = (struct cluster_redundancy){0};
	cluster->quorum = (struct cluster_quorum){0};
	while (cluster->first)
		drop_first(cluster);
	cluster->close.connection = cluster->connection;
	cluster->close.leave = leave;
	submit(&cluster->close);
}

static void disconnect(struct cluster *cluster, const char *why)
{
	if (!cluster->connected)
		return;
	qb_log(LOG_ERR, "lost the connection to Corosync: %s", why);
	close_connection(cluster, false);
	cluster->callbacks->disconnected(cluster->data, why);
	start_timer(cluster, &cluster->reconnect_timer, RECONNECT_MS, connect_now);
}

/* ---- sending -------------------------------------------------------------------------------- */

static void flush(void *data)
{
	struct cluster *cluster = data;

	while (cluster->first) {
		int sent = cpg_adapter_send(&cluster->connection, cluster->first->bytes,
					    cluster->first->size);

		if (sent < 0) {
			disconnect(cluster, "Corosync refused a message");
			return;
		}
		if (sent == 0) {
			start_timer(cluster, &cluster->resend_timer, RESEND_MS, flush);
			return;
		}
		drop_first(cluster);
	}
}

int cluster_send(struct cluster *cluster, const void *bytes, size_t size)
{
	struct queued *queued;

	if (size > CLUSTER_MESSAGE_SIZE) {
		errno = EMSGSIZE;
		return -1;
	}
	if (!cluster->connected || cluster->queued == QUEUE) {
		errno = cluster->connected ? ENOBUFS : ENOTCONN;
		return -1;
	}
	queued = malloc(sizeof(*queued) + size);
	if (!queued)
		return -1;
	queued->next = NULL;
	queued->size = size;
	memcpy(queued->bytes, bytes, size);
	*cluster->end = queued;
	cluster->end = &queued->next;
	cluster->queued++;
	/* Send from the timer, not from here: a refused message closes the connection, and the
	 * caller may be in the middle of its work. */
	if (!cluster->resend_timer.handle)
		start_timer(cluster, &cluster->resend_timer, 0, flush);
	return 0;
}

/* ---- votes and links ------------------------------------------------------------------------ */

/* Corosync reports neither the loss of the quorum device's vote nor that of a link. */
static void poll_now(void *data)
{
	struct cluster *cluster = data;

	if (cluster->polling)
		return;
	cluster->polling = true;
	cluster->poll.connection.info = cluster->connection.info;
	cluster->poll.client = cluster->client;
	submit(&cluster->poll);
}

static bool is_complete(const struct cluster_redundancy *redundancy)
{
	for (unsigned i = 0; i < redundancy->device_count; i++)
		if (redundancy->devices[i].state != CLUSTER_DEVICE_VOTES)
			return false;
	return redundancy->known && links_adapter_all_up(redundancy);
}

static bool same_redundancy(const struct cluster_redundancy *a, const struct cluster_redundancy *b)
{
	if (a->known != b->known || a->votes != b->votes ||
	    a->expected_votes != b->expected_votes || a->needed_votes != b->needed_votes ||
	    a->device_count != b->device_count || a->link_count != b->link_count)
		return false;
	for (unsigned i = 0; i < a->device_count; i++)
		if (a->devices[i].nodeid != b->devices[i].nodeid ||
		    a->devices[i].state != b->devices[i].state)
			return false;
	for (unsigned i = 0; i < a->link_count; i++)
		if (a->links[i].nodeid != b->links[i].nodeid ||
		    a->links[i].number != b->links[i].number || a->links[i].up != b->links[i].up)
			return false;
	return true;
}

static void take_client(struct cluster *cluster, const struct cluster_qdevice *client)
{
	if (client->pid == cluster->client.pid && client->inode == cluster->client.inode &&
	    strcmp(client->server, cluster->client.server) == 0)
		return;
	cluster->client = *client;
	cluster->callbacks->qdevice(cluster->data, client);
}

static void take_quorum(struct cluster *cluster, const struct cluster_quorum *quorum)
{
	const struct cluster_quorum *last = &cluster->quorum;

	if (quorum->needed_votes == 0 ||
	    (quorum->votes == last->votes && quorum->needed_votes == last->needed_votes &&
	     quorum->two_node == last->two_node && quorum->wait_for_all == last->wait_for_all &&
	     quorum->last_man_standing == last->last_man_standing))
		return;
	cluster->quorum = *quorum;
	cluster->callbacks->counting(cluster->data, quorum);
}

static void poll_done(struct job *job)
{
	struct cluster *cluster = ((struct task *)job)->cluster;
	bool complete = is_complete(&cluster->polled);
	bool confirmed = complete || same_redundancy(&cluster->polled, &cluster->previous);

	cluster->polling = false;
	if (!cluster->connected)
		return;
	take_client(cluster, &cluster->poll.client);
	take_quorum(cluster, &cluster->poll.quorum);
	if (cluster->connection.info.qdevice && !qdevice_adapter_is_connected(&cluster->client))
		complete = false;
	start_timer(cluster, &cluster->poll_timer, complete ? POLL_MS : LINKS_CONFIRM_MS, poll_now);
	cluster->previous = cluster->polled;
	if (!confirmed || same_redundancy(&cluster->polled, &cluster->reported))
		return;
	cluster->reported = cluster->polled;
	cluster->callbacks->redundancy(cluster->data, &cluster->reported);
}

/* ---- reading the configuration again -------------------------------------------------------- */

static void read_now(void *data)
{
	struct cluster *cluster = data;

	cluster->read_again = cluster->reading;
	if (!cluster->reading)
		submit(&cluster->read);
	cluster->reading = true;
}

/* Compares all but the local ids, which are not part of the configuration. memcmp() would compare
   the padding, too. */
static bool same_info(const struct cluster_info *a, const struct cluster_info *b)
{
	if (strcmp(a->cluster_name, b->cluster_name) != 0 || a->node_count != b->node_count ||
	    a->token_ms != b->token_ms || a->consensus_ms != b->consensus_ms ||
	    a->two_node != b->two_node || a->two_node_set != b->two_node_set ||
	    a->tie_breaker != b->tie_breaker || a->wait_for_all != b->wait_for_all ||
	    a->last_man_standing != b->last_man_standing || a->qdevice != b->qdevice ||
	    a->qdevice_votes != b->qdevice_votes || a->qdevice_ms != b->qdevice_ms ||
	    a->qdevice_sync_ms != b->qdevice_sync_ms || a->expected_votes != b->expected_votes ||
	    strcmp(a->qdevice_host, b->qdevice_host) != 0)
		return false;
	for (unsigned i = 0; i < a->node_count; i++)
		if (a->nodes[i].nodeid != b->nodes[i].nodeid ||
		    strcmp(a->nodes[i].name, b->nodes[i].name) != 0 ||
		    strcmp(a->nodes[i].address, b->nodes[i].address) != 0)
			return false;
	return true;
}

static void read_done(struct job *job)
{
	struct task *task = (struct task *)job;
	struct cluster *cluster = task->cluster;
	struct cluster_info *info = &cluster->connection.info, *new = &task->connection.info;

	cluster->reading = false;
	if (!cluster->connected)
		return;
	if (!task->ok || cluster->read_again)
		start_timer(cluster, &cluster->read_timer, task->ok ? 0 : RECONNECT_MS, read_now);
	if (!task->ok)
		return;
	new->local_nodeid = info->local_nodeid;
	new->local_pid = info->local_pid;
	if (!same_info(info, new)) {
		*info = *new;
		cluster->callbacks->reloaded(cluster->data, info);
		poll_now(cluster);
	}
}

/* ---- callbacks from Corosync ---------------------------------------------------------------- */

static void on_members(void *data, const struct cluster_member *members, unsigned member_count,
		       const struct cluster_member *left, unsigned left_count,
		       const struct cluster_member *joined, unsigned joined_count)
{
	struct cluster *cluster = data;

	if (cluster->connected)
		cluster->callbacks->members(cluster->data, members, member_count, left, left_count,
					    joined, joined_count);
}

static void on_ring(void *data, struct cluster_ring ring, const uint32_t *nodeids,
		    unsigned nodeid_count)
{
	struct cluster *cluster = data;

	if (cluster->connected)
		cluster->callbacks->ring(cluster->data, ring, nodeids, nodeid_count);
}

/* The ring's members come with the notification, so the answer is about the same ring. */
static bool needs_device(const struct cluster_info *info, const uint32_t *nodeids,
			 unsigned nodeid_count)
{
	uint32_t here = 0;

	for (unsigned i = 0; i < info->node_count; i++)
		for (unsigned j = 0; j < nodeid_count; j++)
			here += nodeids[j] == info->nodes[i].nodeid ? info->nodes[i].votes : 0;
	return info->qdevice && !info->two_node && 2 * here <= premises_all_votes(info);
}

static void on_quorum(void *data, bool quorate, struct cluster_ring ring, const uint32_t *nodeids,
		      unsigned nodeid_count)
{
	struct cluster *cluster = data;

	if (!cluster->connected)
		return;
	cluster->callbacks->quorum(cluster->data, quorate,
				   needs_device(&cluster->connection.info, nodeids, nodeid_count),
				   ring);
	cluster->previous.known = false; /* it confirms nothing about the new membership */
	start_timer(cluster, &cluster->poll_timer, 0, poll_now);
}

static void on_message(void *data, uint32_t nodeid, uint32_t pid, const void *bytes, size_t size)
{
	struct cluster *cluster = data;

	if (!cluster->connected)
		return;
	/* The vote of a new connection counts only after it has been observed and reported. */
	if (cluster->client.server[0] && !qdevice_adapter_is_connected(&cluster->client))
		poll_now(cluster);
	cluster->callbacks->message(cluster->data, nodeid, pid, bytes, size);
}

static void on_reload(void *data)
{
	struct cluster *cluster = data;

	if (!cluster->connected)
		return;
	timer_disarm(cluster->loop, &cluster->read_timer);
	read_now(cluster);
}

static int dispatch(struct cluster *cluster, int32_t events,
		    bool (*adapter)(struct connection *connection))
{
	bool alive = adapter(&cluster->connection);

	/* A dispatch may succeed although corosync is gone, so the poll events count, too. */
	if (!alive || events & (POLLHUP | POLLERR | POLLNVAL))
		disconnect(cluster, "connection closed by Corosync");
	return 0;
}

static int dispatch_cpg(int fd, int32_t events, void *data)
{
	(void)fd;
	return dispatch(data, events, cpg_adapter_dispatch);
}

static int dispatch_quorum(int fd, int32_t events, void *data)
{
	(void)fd;
	return dispatch(data, events, quorum_adapter_dispatch);
}

static int dispatch_cmap(int fd, int32_t events, void *data)
{
	(void)fd;
	return dispatch(data, events, cmap_adapter_dispatch);
}

/* ---- connecting ----------------------------------------------------------------------------- */

static void connected(struct cluster *cluster)
{
	struct connection *connection = &cluster->connection;

	cluster->connected = true;
	cluster->last_error[0] = '\0';
	cluster->read_again = false;
	take_client(cluster, &cluster->connect.client);
	cluster->callbacks->connected(cluster->data, &connection->info);
	/* If one descriptor is not polled, its events are never seen. */
	if (qb_loop_poll_add(cluster->loop, QB_LOOP_HIGH, connection->cpg_fd, POLLIN, cluster,
			     dispatch_cpg) != 0 ||
	    qb_loop_poll_add(cluster->loop, QB_LOOP_HIGH, connection->quorum_fd, POLLIN, cluster,
			     dispatch_quorum) != 0 ||
	    qb_loop_poll_add(cluster->loop, QB_LOOP_MED, connection->cmap_fd, POLLIN, cluster,
			     dispatch_cmap) != 0)
		disconnect(cluster, "cannot add the connection to the main loop");
}

static void not_connected(struct cluster *cluster)
{
	const char *error = cluster->connection.error;

	if (strcmp(cluster->last_error, error) != 0)
		qb_log(LOG_WARNING, "cannot connect to Corosync: %s", error);
	memcpy(cluster->last_error, error, sizeof(cluster->last_error));
	start_timer(cluster, &cluster->reconnect_timer, RECONNECT_MS, connect_now);
}

static void connect_done(struct job *job)
{
	struct task *task = (struct task *)job;
	struct cluster *cluster = task->cluster;

	cluster->connection = task->connection;
	if (cluster->ending && task->ok)
		close_connection(cluster, true);
	else if (task->ok)
		connected(cluster);
	else if (!cluster->ending)
		not_connected(cluster);
}

static void close_done(struct job *job)
{
	(void)job;
}

/* ---- construction --------------------------------------------------------------------------- */

struct cluster *cluster_open(qb_loop_t *loop, const struct cluster_callbacks *callbacks, void *data)
{
	struct cluster *cluster = calloc(1, sizeof(*cluster));

	if (!cluster)
		return NULL;
	*cluster = (struct cluster){
		.loop = loop,
		.callbacks = callbacks,
		.data = data,
		.worker = worker_open(loop),
		.connect = {.job = {.run = run_connect, .done = connect_done}, .cluster = cluster},
		.read = {.job = {.run = run_read, .done = read_done}, .cluster = cluster},
		.poll = {.job = {.run = run_poll, .done = poll_done}, .cluster = cluster},
		.close = {.job = {.run = run_close, .done = close_done}, .cluster = cluster},
		.events = {.members = on_members,
			   .ring = on_ring,
			   .quorum = on_quorum,
			   .message = on_message,
			   .reload = on_reload,
			   .data = cluster},
		.end = &cluster->first,
	};
	if (!cluster->worker) {
		free(cluster);
		return NULL;
	}
	connect_now(cluster);
	return cluster;
}

bool cluster_connected(const struct cluster *cluster)
{
	return cluster->connected;
}

void cluster_close(struct cluster *cluster)
{
	if (!cluster)
		return;
	cluster->ending = true;
	timer_disarm(cluster->loop, &cluster->reconnect_timer);
	if (cluster->connected)
		close_connection(cluster, true);
	if (worker_close(cluster->worker, LEAVE_MS))
		free(cluster);
}
