/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "server.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "clocks.h"
#include "control.h"
#include "timer.h"

enum {
	LINE_MS = 10000,
	IDLE_MS = 60000,
	STALL_MS = 30000,
	SWEEP_MS = 1000,
	WAITING_SIZE = 2 * CONTROL_LINE_SIZE, /* most unsent bytes for one client */
};

struct client {
	uint64_t id; /* 0: unused */
	int fd;
	struct server *server;
	struct peer peer;
	bool busy;	   /* its request was not answered yet */
	bool advancing;	   /* callbacks.request() is running for it */
	bool lasting;	   /* see server_make_lasting() */
	bool ended;	   /* drop it once its answer is sent */
	uint64_t since_ms; /* when its line began, it became idle, or it last read */
	size_t used;
	char *line;    /* of CONTROL_REQUEST_SIZE bytes */
	char *waiting; /* what was not sent yet */
	size_t waiting_size;
};

struct server {
	qb_loop_t *loop;
	struct server_options options;
	struct server_callbacks callbacks;
	void *data;
	char path[sizeof(((struct sockaddr_un *)NULL)->sun_path)];
	int fd;
	bool listening; /* new connections are accepted */
	uint64_t last_id;
	unsigned count;
	struct client clients[SERVER_CLIENTS];
	struct timer sweep;
};

static int32_t on_client(int32_t fd, int32_t revents, void *data);
static int32_t on_connection(int32_t fd, int32_t revents, void *data);

/* ---- one client ----------------------------------------------------------------------------- */

static void drop(struct client *client)
{
	struct server *server = client->server;
	uint64_t id = client->id;

	qb_loop_poll_del(server->loop, client->fd);
	close(client->fd);
	free(client->waiting);
	free(client->line);
	client->waiting = client->line = NULL;
	client->id = 0;
	server->count--;
	server->callbacks.gone(server->data, id);
}

static struct client *find(const struct server *server, uint64_t id)
{
	const struct client *client = &server->clients[id % SERVER_CLIENTS];

	return client->id == id && id != 0 ? (struct client *)client : NULL;
}

/* Nothing is read from a client whose request is not answered yet: what it sends stays in the
   kernel's buffer. */
static void listen_to(struct client *client)
{
	int32_t events = 0;

	if (client->waiting_size > 0)
		events = POLLOUT;
	else if (!client->busy)
		events = POLLIN;
	qb_loop_poll_mod(client->server->loop, QB_LOOP_LOW, client->fd, events, client, on_client);
}

static void send_waiting(struct client *client)
{
	while (client->waiting_size > 0) {
		ssize_t count = send(client->fd, client->waiting, client->waiting_size,
				     MSG_DONTWAIT | MSG_NOSIGNAL);

		if (count < 0 && errno == EINTR)
			continue;
		if (count < 0 && (errno == EAGAIN || errno == EWOULDBLOCK))
			break;
		if (count < 0) {
			drop(client);
			return;
		}
		client->since_ms = monotonic_ms();
		client->waiting_size -= (size_t)count;
		memmove(client->waiting, client->waiting + count, client->waiting_size);
	}
	if (client->waiting_size == 0) {
		free(client->waiting);
		client->waiting = NULL;
		if (client->ended && !client->busy && !client->advancing) {
			drop(client);
			return;
		}
	}
	listen_to(client);
}

static void add_line(struct client *client, const json_t *line)
{
	enum { FLAGS = JSON_COMPACT | JSON_REAL_PRECISION(13) };
	size_t size = json_dumpb(line, NULL, 0, FLAGS);
	char *waiting;

	if (size == 0 || size >= CONTROL_LINE_SIZE || client->waiting_size + size > WAITING_SIZE) {
		drop(client);
		return;
	}
	waiting = realloc(client->waiting, client->waiting_size + size + 1);
	if (!waiting) {
		drop(client);
		return;
	}
	client->waiting = waiting;
	json_dumpb(line, waiting + client->waiting_size, size, FLAGS);
	waiting[client->waiting_size + size] = '\n';
	if (client->waiting_size == 0)
		client->since_ms = monotonic_ms();
	client->waiting_size += size + 1;
	send_waiting(client);
}

static void answer(struct client *client, const json_t *line)
{
	client->busy = false;
	client->since_ms = monotonic_ms();
	add_line(client, line);
}

static void refuse(struct client *client, const char *code, const char *text)
{
	json_auto_t *line =
		json_pack("{s:s, s:s, s:s}", "result", "refused", "code", code, "text", text);

	client->ended = true;
	answer(client, line);
}

/* ---- its lines ------------------------------------------------------------------------------ */

static void take_line(struct client *client)
{
	struct server *server = client->server;
	uint64_t id = client->id;
	size_t size = client->used;
	char *line = client->line;

	client->line = NULL; /* it must outlive a client that the callback drops */
	client->used = 0;
	client->busy = true;
	client->advancing = true;
	server->callbacks.request(server->data, id, &client->peer, line, size);
	if (client->id != id) {
		free(line);
		return;
	}
	client->line = line;
	client->advancing = false;
	send_waiting(client);
}

/* Reads up to the end of the line: the next one stays in the kernel's buffer until this one is
   answered. */
static ssize_t receive(struct client *client, bool *whole)
{
	size_t room = CONTROL_REQUEST_SIZE - client->used;
	char *at = client->line + client->used;
	ssize_t count = recv(client->fd, at, room, MSG_PEEK | MSG_DONTWAIT);
	const char *end = count > 0 ? memchr(at, '\n', (size_t)count) : NULL;

	*whole = end != NULL;
	if (count <= 0)
		return count;
	return recv(client->fd, at, end ? (size_t)(end - at) + 1 : (size_t)count, MSG_DONTWAIT);
}

static void read_from(struct client *client)
{
	bool whole;
	ssize_t count = receive(client, &whole);

	if (count < 0 && (errno == EINTR || errno == EAGAIN || errno == EWOULDBLOCK))
		return;
	if (count <= 0) {
		drop(client); /* no request is pending, or we would not be reading */
		return;
	}
	if (client->used == 0)
		client->since_ms = monotonic_ms();
	client->used += (size_t)count;
	if (whole) {
		client->used--;
		take_line(client);
	} else if (client->used == CONTROL_REQUEST_SIZE) {
		refuse(client, "BAD_REQUEST", "the request is longer than 4096 bytes");
	}
}

static int32_t on_client(int32_t fd, int32_t revents, void *data)
{
	struct client *client = data;

	if (client->id == 0 || client->fd != fd)
		return 0;
	if (revents & POLLOUT)
		send_waiting(client);
	else if (revents & POLLIN && !client->busy && !client->ended)
		read_from(client);
	else if (revents & (POLLHUP | POLLERR | POLLNVAL))
		drop(client);
	return 0;
}

/* ---- time ----------------------------------------------------------------------------------- */

static void on_sweep(void *data);

static void sweep_later(struct server *server)
{
	if (server->sweep.handle || (server->count == 0 && server->listening))
		return;
	timer_arm(server->loop, QB_LOOP_LOW, &server->sweep, SWEEP_MS, on_sweep, server);
}

static bool is_overdue(const struct server *server, const struct client *client, uint64_t now_ms)
{
	const struct server_options *options = &server->options;
	uint32_t limit_ms = options->idle_ms ? options->idle_ms : IDLE_MS;

	if (client->waiting_size > 0)
		limit_ms = options->stall_ms ? options->stall_ms : STALL_MS;
	else if (client->busy)
		return false;
	else if (client->used > 0)
		limit_ms = options->line_ms ? options->line_ms : LINE_MS;
	return now_ms >= client->since_ms + limit_ms;
}

static void listen_again(struct server *server)
{
	if (!server->listening)
		server->listening = qb_loop_poll_add(server->loop, QB_LOOP_LOW, server->fd, POLLIN,
						     server, on_connection) == 0;
}

static void on_sweep(void *data)
{
	struct server *server = data;
	uint64_t now_ms = monotonic_ms();

	for (unsigned i = 0; i < SERVER_CLIENTS; i++)
		if (server->clients[i].id != 0 && is_overdue(server, &server->clients[i], now_ms))
			drop(&server->clients[i]);
	listen_again(server);
	sweep_later(server);
}

/* ---- new clients ---------------------------------------------------------------------------- */

static void turn_away(int fd, const char *code, const char *text)
{
	char line[256];
	int size =
		snprintf(line, sizeof(line),
			 "{\"result\":\"refused\",\"code\":\"%s\",\"text\":\"%s\"}\n", code, text);

	(void)send(fd, line, (size_t)size, MSG_DONTWAIT | MSG_NOSIGNAL);
	close(fd);
}

/* The clients with the same rights as that peer. */
static unsigned count_class(const struct server *server, const struct peer *peer, bool only_lasting)
{
	unsigned count = 0;

	array_each(client, server->clients, SERVER_CLIENTS)
		count += client->id != 0 && (client->peer.uid == 0) == (peer->uid == 0) &&
			 client->peer.may_act == peer->may_act &&
			 (client->lasting || !only_lasting);
	return count;
}

static struct client *free_place(struct server *server, const struct peer *peer)
{
	unsigned places = peer->uid == 0 ? SERVER_CLIENTS_FOR_ROOT : SERVER_CLIENTS_FOR_GROUP;

	if (count_class(server, peer, false) >= places)
		return NULL;
	for (unsigned i = 0; i < SERVER_CLIENTS; i++)
		if (server->clients[i].id == 0)
			return &server->clients[i];
	return NULL;
}

static void admit(struct server *server, int fd)
{
	struct peer peer;
	struct client *client;

	if (!peer_authorize(fd, server->options.act_group, server->options.read_group, &peer)) {
		turn_away(fd, "NOT_PERMITTED",
			  "permission denied: only root and members of the groups zcsadm (all "
			  "commands) and zcsview (read-only) may use zcsmgr");
		return;
	}
	client = free_place(server, &peer);
	if (!client) {
		turn_away(fd, "TOO_MANY_CLIENTS",
			  "too many clients are connected to zcsmgrd. Try again later");
		return;
	}
	memset(client, 0, sizeof(*client));
	client->server = server;
	client->fd = fd;
	client->peer = peer;
	client->since_ms = monotonic_ms();
	client->line = malloc(CONTROL_REQUEST_SIZE);
	if (!client->line ||
	    qb_loop_poll_add(server->loop, QB_LOOP_LOW, fd, POLLIN, client, on_client) != 0) {
		free(client->line);
		close(fd);
		return;
	}
	client->id = ++server->last_id * SERVER_CLIENTS + (uint64_t)(client - server->clients);
	server->count++;
	sweep_later(server);
}

static int32_t on_connection(int32_t fd, int32_t revents, void *data)
{
	struct server *server = data;
	int new_fd = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

	(void)revents;
	if (new_fd >= 0) {
		admit(server, new_fd);
	} else if (errno == EMFILE || errno == ENFILE || errno == ENOMEM || errno == ENOBUFS) {
		/* The connection could not be accepted and stays in the queue, so the loop would
		   call this again at once. Accepting pauses until the next sweep. */
		qb_loop_poll_del(server->loop, fd);
		server->listening = false;
		sweep_later(server);
	}
	return 0;
}

/* ---- what console.c says ------------------------------------------------------------------- */

bool server_make_lasting(struct server *server, uint64_t id)
{
	struct client *client = find(server, id);

	if (!client || count_class(server, &client->peer, true) >= SERVER_LASTING_CLIENTS)
		return false;
	client->lasting = true;
	return true;
}

void server_send(struct server *server, uint64_t id, const json_t *line)
{
	struct client *client = find(server, id);

	if (client)
		add_line(client, line);
}

void server_answer(struct server *server, uint64_t id, const json_t *line)
{
	struct client *client = find(server, id);

	if (client && client->busy)
		answer(client, line);
}

bool server_idle(const struct server *server, uint64_t id)
{
	const struct client *client = find(server, id);

	return client && client->waiting_size == 0;
}

/* ---- life ----------------------------------------------------------------------------------- */

static void set_mode(const struct server *server)
{
	gid_t act = server->options.act_group, read = server->options.read_group;
	gid_t none = (gid_t)PEER_NO_GROUP;
	mode_t mode = 0600;

	if (act != none && read != none && act != read)
		mode = 0666;
	else if (act != none || read != none)
		mode = 0660;
	if (mode == 0660 && chown(server->path, (uid_t)-1, act != none ? act : read) != 0)
		mode = 0600;
	/* If this fails, only root can connect, as the umask made it. */
	(void)chmod(server->path, mode);
}

/* The umask keeps all but root out until set_mode() is called. */
static int listen_at(struct server *server)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	mode_t mask;
	int result;

	strcpy(address.sun_path, server->path);
	if (unlink(server->path) != 0 && errno != ENOENT)
		return -1;
	mask = umask(0177);
	result = bind(server->fd, (const struct sockaddr *)&address, sizeof(address));
	umask(mask);
	if (result != 0 || listen(server->fd, SERVER_CLIENTS) != 0)
		return -1;
	set_mode(server);
	listen_again(server);
	return server->listening ? 0 : -1;
}

struct server *server_open(qb_loop_t *loop, const struct server_options *options,
			   const struct server_callbacks *callbacks, void *data)
{
	struct server *server;
	int error;

	if (strlen(options->path) >= sizeof(server->path)) {
		errno = ENAMETOOLONG;
		return NULL;
	}
	server = calloc(1, sizeof(*server));
	if (!server)
		return NULL;
	server->loop = loop;
	server->callbacks = *callbacks;
	server->data = data;
	strcpy(server->path, options->path);
	server->options = *options; /* options.path is not used again */
	server->fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (server->fd >= 0 && listen_at(server) == 0)
		return server;
	error = errno;
	server_close(server);
	errno = error;
	return NULL;
}

void server_close(struct server *server)
{
	if (!server)
		return;
	for (unsigned i = 0; i < SERVER_CLIENTS; i++)
		if (server->clients[i].id != 0)
			drop(&server->clients[i]);
	timer_disarm(server->loop, &server->sweep);
	if (server->listening)
		qb_loop_poll_del(server->loop, server->fd);
	if (server->fd >= 0) {
		close(server->fd);
		unlink(server->path);
	}
	free(server);
}
