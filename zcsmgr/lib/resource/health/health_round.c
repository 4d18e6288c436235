/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_round.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

#include "clocks.h"

enum {
	/* After this time the next endpoint is tried too, while this one may still respond. */
	NEXT_ENDPOINT_MS = 250,
	LOGOUT_MS = 250, /* time for the server to close after our logout */
};

/* ---- one part ------------------------------------------------------------------------------- */

static void disconnect(struct health_endpoint *endpoint)
{
	if (endpoint->fd >= 0)
		close(endpoint->fd);
	endpoint->fd = -1;
}

void health_round_hang_up(struct health_part *part)
{
	for (unsigned i = 0; i < part->begun; i++)
		disconnect(&part->endpoints[i]);
}

/* Binds the connection to its own destination address. If another host takes over that address at
   this moment, the connection cannot reach it. */
static int bind_to_itself(const struct health_endpoint *endpoint)
{
	struct health_endpoint from = *endpoint;

	if (from.address.any.sa_family == AF_INET6)
		from.address.v6.sin6_port = 0;
	else
		from.address.v4.sin_port = 0;
	return bind(endpoint->fd, &from.address.any, from.length);
}

/* Connects without waiting. The endpoint is closed at once if that fails. */
static void begin(struct health_part *part, struct health_endpoint *endpoint)
{
	endpoint->fd = socket(endpoint->address.any.sa_family,
			      SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (endpoint->fd < 0)
		return;
	if ((endpoint->own && bind_to_itself(endpoint) != 0) ||
	    (connect(endpoint->fd, &endpoint->address.any, endpoint->length) != 0 &&
	     errno != EINPROGRESS)) {
		if (errno == EAGAIN && endpoint->address.any.sa_family == AF_UNIX)
			part->queue_full = true;
		disconnect(endpoint);
	}
}

static bool has_connection(const struct health_part *part)
{
	for (unsigned i = 0; i < part->begun; i++)
		if (part->endpoints[i].fd >= 0)
			return true;
	return false;
}

/* Connects to the next endpoint if no connection is open, or if the open ones have been silent for
   too long. */
static void begin_next(struct health_part *part, uint64_t now_ms)
{
	while (!part->answered && part->begun < part->count &&
	       (!has_connection(part) || now_ms >= part->next_ms)) {
		part->next_ms = now_ms + NEXT_ENDPOINT_MS;
		begin(part, &part->endpoints[part->begun++]);
	}
}

static void send_message(int fd, const struct health_message *message)
{
	/* The socket's buffer is empty, so the few bytes fit. If they do not, no good answer will
	   come. */
	if (message->bytes &&
	    (message->size == 0 || send(fd, message->bytes, message->size,
					MSG_NOSIGNAL | MSG_DONTWAIT) != (ssize_t)message->size))
		shutdown(fd, SHUT_WR);
}

static bool is_connected(struct health_part *part, struct health_endpoint *endpoint)
{
	int error = 0;
	socklen_t length = sizeof(error);

	if (endpoint->connected)
		return true;
	if (getsockopt(endpoint->fd, SOL_SOCKET, SO_ERROR, &error, &length) != 0 || error != 0)
		return false;
	endpoint->connected = true;
	send_message(endpoint->fd,
		     part->request.bytes ? &part->request : &health_requests[part->type]);
	return true;
}

/* The part has answered. Closes its other connections, and lets the server close this one, because
   it would log a lost connection otherwise. */
static void log_out(struct health_part *part, struct health_endpoint *endpoint)
{
	const struct health_message *logout = &health_logouts[part->type];

	part->answered = true;
	part->serves_clients = endpoint->for_clients;
	for (unsigned i = 0; i < part->begun; i++)
		if (&part->endpoints[i] != endpoint || !logout->bytes)
			disconnect(&part->endpoints[i]);
	if (!logout->bytes)
		return;
	endpoint->closing = true;
	part->disconnect_ms = monotonic_ms() + LOGOUT_MS;
	send_message(endpoint->fd, logout);
}

static void handle_response(struct health_part *part, struct health_endpoint *endpoint)
{
	switch (part->expected
			? health_protocol_expect(part->expected, endpoint->answer, endpoint->size)
			: health_protocol_classify(part->type, endpoint->answer, endpoint->size)) {
	case HEALTH_ANSWER_BUSY:
		part->busy = true;
		log_out(part, endpoint);
		return;
	case HEALTH_ANSWER_GOOD:
		log_out(part, endpoint);
		return;
	case HEALTH_ANSWER_MORE:
		if (endpoint->size < sizeof(endpoint->answer))
			return;
		break;
	case HEALTH_ANSWER_NOT_READY:
		part->not_ready = true;
		break;
	case HEALTH_ANSWER_REJECTED:
		health_protocol_rejection(part->type, endpoint->answer, endpoint->size,
					  part->rejection);
		break;
	case HEALTH_ANSWER_BAD:
		break;
	}
	part->wrong = true;
	disconnect(endpoint);
}

static void receive(struct health_part *part, struct health_endpoint *endpoint)
{
	ssize_t count;

	count = recv(endpoint->fd, endpoint->answer + endpoint->size,
		     sizeof(endpoint->answer) - endpoint->size, MSG_DONTWAIT);
	if (count < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (count <= 0) {
		disconnect(endpoint);
		return;
	}
	endpoint->size += (size_t)count;
	handle_response(part, endpoint);
}

static void handle_event(struct health_part *part, struct health_endpoint *endpoint)
{
	bool fresh = !endpoint->connected;

	if (endpoint->closing || !is_connected(part, endpoint))
		disconnect(endpoint);
	else if (part->type == HEALTH_TCP && !part->expected)
		log_out(part, endpoint);
	else if (!fresh)
		receive(part, endpoint);
}

/* ---- all parts ------------------------------------------------------------------------------ */

/* After the logout, only the end of the connection matters. */
static short awaited(const struct health_endpoint *endpoint)
{
	if (endpoint->closing)
		return POLLRDHUP;
	return endpoint->connected ? POLLIN : POLLOUT;
}

static void collect_part(struct health_round *round, struct health_part *part)
{
	uint64_t wake_ms = UINT64_MAX;

	array_each(endpoint, part->endpoints, part->begun) {
		if (endpoint->fd < 0)
			continue;
		round->fds[round->count] =
			(struct pollfd){.fd = endpoint->fd, .events = awaited(endpoint)};
		round->of[round->count].part = part;
		round->of[round->count++].endpoint = endpoint;
	}
	if (part->answered && has_connection(part))
		wake_ms = part->disconnect_ms;
	else if (!part->answered && part->begun < part->count)
		wake_ms = part->next_ms;
	if (wake_ms < round->wake_ms)
		round->wake_ms = wake_ms;
}

/* Starts what can be started now, and collects what to wait for. */
static void collect(struct health_round *round, uint64_t now_ms, uint64_t deadline_ms)
{
	round->count = 0;
	round->wake_ms = deadline_ms;
	for (unsigned i = 0; i < HEALTH_PARTS; i++) {
		if (round->parts[i].answered && now_ms >= round->parts[i].disconnect_ms)
			health_round_hang_up(&round->parts[i]);
		begin_next(&round->parts[i], now_ms);
		collect_part(round, &round->parts[i]);
	}
}

void health_round_run(struct health_round *round, uint64_t deadline_ms)
{
	for (;;) {
		uint64_t now_ms = monotonic_ms();

		if (now_ms >= deadline_ms)
			return;
		collect(round, now_ms, deadline_ms);
		if (round->count == 0)
			return; /* all parts have answered or have no endpoint left */
		if (poll(round->fds, round->count,
			 round->wake_ms > now_ms ? (int)(round->wake_ms - now_ms) : 0) < 0 &&
		    errno != EINTR)
			return;
		for (nfds_t i = 0; i < round->count; i++)
			if (round->fds[i].revents && round->of[i].endpoint->fd == round->fds[i].fd)
				handle_event(round->of[i].part, round->of[i].endpoint);
	}
}

bool health_round_timed_out(const struct health_part *part)
{
	return part->begun == 0 || (!part->wrong && (part->queue_full || has_connection(part)));
}

const char *health_round_failure(const struct health_part *part)
{
	if (part->busy)
		return "busy";
	if (part->begun == 0)
		return "not checked";
	if (part->not_ready)
		return "not ready";
	if (part->wrong)
		return part->rejection[0] ? part->rejection : "bad response";
	return health_round_timed_out(part) ? "timeout" : "refused";
}
