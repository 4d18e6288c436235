/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_round.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

#include "clocks.h"

enum {
	/* After this time the next endpoint is tried too, while this one may still respond. */
	PATIENCE_MS = 250,
	FAREWELL_MS = 250, /* time for the server to close after our logout */
};

/* ---- one part ------------------------------------------------------------------------------- */

static void leave(struct zimbra_place *place)
{
	if (place->fd >= 0)
		close(place->fd);
	place->fd = -1;
}

void zimbra_round_hang_up(struct zimbra_part *part)
{
	for (unsigned i = 0; i < part->begun; i++)
		leave(&part->places[i]);
}

/* Binds the connection to its own destination address. If another host takes over that address at
   this moment, the connection cannot reach it. */
static int bind_to_itself(const struct zimbra_place *place)
{
	struct zimbra_place from = *place;

	if (from.address.any.sa_family == AF_INET6)
		from.address.v6.sin6_port = 0;
	else
		from.address.v4.sin_port = 0;
	return bind(place->fd, &from.address.any, from.length);
}

/* Connects without waiting. The endpoint is closed at once if that fails. */
static void begin(struct zimbra_place *place)
{
	place->fd =
		socket(place->address.any.sa_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (place->fd < 0)
		return;
	if ((place->own && bind_to_itself(place) != 0) ||
	    (connect(place->fd, &place->address.any, place->length) != 0 && errno != EINPROGRESS))
		leave(place);
}

static bool is_talking(const struct zimbra_part *part)
{
	for (unsigned i = 0; i < part->begun; i++)
		if (part->places[i].fd >= 0)
			return true;
	return false;
}

/* Connects to the next endpoint if no connection is open, or if the open ones have been silent for
   too long. */
static void begin_next(struct zimbra_part *part, uint64_t now_ms)
{
	while (!part->answered && part->begun < part->count &&
	       (!is_talking(part) || now_ms >= part->next_ms)) {
		part->next_ms = now_ms + PATIENCE_MS;
		begin(&part->places[part->begun++]);
	}
}

static void say(int fd, const struct zimbra_words *words)
{
	/* The socket's buffer is empty, so the few bytes fit. If they do not, no good answer will
	   come. */
	if (words->bytes && send(fd, words->bytes, words->size, MSG_NOSIGNAL | MSG_DONTWAIT) !=
				    (ssize_t)words->size)
		shutdown(fd, SHUT_WR);
}

static bool is_connected(struct zimbra_part *part, struct zimbra_place *place)
{
	int error = 0;
	socklen_t length = sizeof(error);

	if (place->connected)
		return true;
	if (getsockopt(place->fd, SOL_SOCKET, SO_ERROR, &error, &length) != 0 || error != 0)
		return false;
	place->connected = true;
	say(place->fd, &zimbra_requests[part->check]);
	return true;
}

/* The part has answered. Closes its other connections, and lets the server close this one, because
   it would log a lost connection otherwise. */
static void say_goodbye(struct zimbra_part *part, struct zimbra_place *place)
{
	const struct zimbra_words *farewell = &zimbra_farewells[part->check];

	part->answered = true;
	part->serves_clients = place->for_clients;
	for (unsigned i = 0; i < part->begun; i++)
		if (&part->places[i] != place || !farewell->bytes)
			leave(&part->places[i]);
	if (!farewell->bytes)
		return;
	place->closing = true;
	part->leave_ms = monotonic_ms() + FAREWELL_MS;
	say(place->fd, farewell);
}

static void judge(struct zimbra_part *part, struct zimbra_place *place)
{
	switch (zimbra_protocol_judge(part->check, place->answer, place->size)) {
	case ZIMBRA_ANSWER_BUSY:
		part->busy = true;
		say_goodbye(part, place);
		return;
	case ZIMBRA_ANSWER_GOOD:
		say_goodbye(part, place);
		return;
	case ZIMBRA_ANSWER_MORE:
		if (place->size < sizeof(place->answer))
			return;
		break;
	case ZIMBRA_ANSWER_BAD:
		break;
	}
	part->wrong = true;
	leave(place);
}

static void listen_to(struct zimbra_part *part, struct zimbra_place *place)
{
	ssize_t count;

	count = recv(place->fd, place->answer + place->size, sizeof(place->answer) - place->size,
		     MSG_DONTWAIT);
	if (count < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (count <= 0) {
		leave(place);
		return;
	}
	place->size += (size_t)count;
	judge(part, place);
}

static void attend(struct zimbra_part *part, struct zimbra_place *place)
{
	bool fresh = !place->connected;

	if (place->closing || !is_connected(part, place))
		leave(place);
	else if (!fresh)
		listen_to(part, place);
}

/* ---- all parts ------------------------------------------------------------------------------ */

/* After the logout, only the end of the connection matters. */
static short awaited(const struct zimbra_place *place)
{
	if (place->closing)
		return POLLRDHUP;
	return place->connected ? POLLIN : POLLOUT;
}

static void collect_part(struct zimbra_round *round, struct zimbra_part *part)
{
	uint64_t wake_ms = UINT64_MAX;

	for (unsigned i = 0; i < part->begun; i++) {
		struct zimbra_place *place = &part->places[i];

		if (place->fd < 0)
			continue;
		round->fds[round->count] =
			(struct pollfd){.fd = place->fd, .events = awaited(place)};
		round->of[round->count].part = part;
		round->of[round->count++].place = place;
	}
	if (part->answered && is_talking(part))
		wake_ms = part->leave_ms;
	else if (!part->answered && part->begun < part->count)
		wake_ms = part->next_ms;
	if (wake_ms < round->wake_ms)
		round->wake_ms = wake_ms;
}

/* Starts what can be started now, and collects what to wait for. */
static void collect(struct zimbra_round *round, uint64_t now_ms, uint64_t deadline_ms)
{
	round->count = 0;
	round->wake_ms = deadline_ms;
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		if (round->parts[i].answered && now_ms >= round->parts[i].leave_ms)
			zimbra_round_hang_up(&round->parts[i]);
		begin_next(&round->parts[i], now_ms);
		collect_part(round, &round->parts[i]);
	}
}

void zimbra_round_ask(struct zimbra_round *round, uint64_t deadline_ms)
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
			if (round->fds[i].revents && round->of[i].place->fd == round->fds[i].fd)
				attend(round->of[i].part, round->of[i].place);
	}
}

bool zimbra_round_is_late(const struct zimbra_part *part)
{
	return part->begun == 0 || (!part->wrong && is_talking(part));
}
