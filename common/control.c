/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "control.h"

#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "clocks.h"

struct control {
	int fd;
	size_t most; /* maximum size of a request */
	size_t used, size;
	char line[];
};

struct control *control_adopt(int fd, size_t request_size, size_t line_size, long timeout_ms)
{
	struct timeval limit = {.tv_sec = timeout_ms / 1000, .tv_usec = timeout_ms % 1000 * 1000};
	struct control *control = malloc(sizeof(*control) + line_size);

	if (!control)
		return NULL;
	*control = (struct control){.fd = fd, .most = request_size, .size = line_size};
	/* Else even connect() would block for ever if a daemon hangs and its backlog is full. */
	if (fd >= 0)
		setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof(limit));
	return control;
}

struct control *control_connect(const char *path, long timeout_ms)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	struct control *control;

	if (!path)
		path = CONTROL_SOCKET;
	if (strlen(path) >= sizeof(address.sun_path)) {
		errno = ENAMETOOLONG;
		return NULL;
	}
	strcpy(address.sun_path, path);
	control = control_adopt(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0),
				CONTROL_REQUEST_SIZE, CONTROL_LINE_SIZE, timeout_ms);
	if (control && control->fd >= 0 &&
	    connect(control->fd, (const struct sockaddr *)&address, sizeof(address)) == 0)
		return control;
	control_close(control);
	return NULL;
}

void control_close(struct control *control)
{
	int saved = errno;

	if (!control)
		return;
	if (control->fd >= 0)
		close(control->fd);
	free(control);
	errno = saved;
}

static int send_all(int fd, const char *bytes, size_t size)
{
	while (size > 0) {
		ssize_t sent = send(fd, bytes, size, MSG_NOSIGNAL);

		if (sent < 0 && errno == EINTR)
			continue;
		if (sent < 0)
			return -1;
		bytes += sent;
		size -= (size_t)sent;
	}
	return 0;
}

/* A daemon that refuses a client sends the reason and closes, without reading a request. */
static bool is_answered(const struct control *control)
{
	int error = errno;
	char byte;
	bool answered = (error == EPIPE || error == ECONNRESET) &&
			recv(control->fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT) == 1;

	errno = error;
	return answered;
}

int control_send(struct control *control, const json_t *request)
{
	char *text = json_dumps(request, JSON_COMPACT);
	int result = -1;

	if (!text) {
		errno = EINVAL;
		return -1;
	}
	if (strlen(text) >= control->most)
		errno = EMSGSIZE;
	else if ((send_all(control->fd, text, strlen(text)) == 0 &&
		  send_all(control->fd, "\n", 1) == 0) ||
		 is_answered(control))
		result = 0;
	free(text);
	return result;
}

/* Takes the first line out of the buffer. NULL: it is not complete yet, or broken. */
static json_t *take_line(struct control *control, bool *broken)
{
	char *end = memchr(control->line, '\n', control->used);
	json_t *json;
	size_t size;

	if (!end)
		return NULL;
	size = (size_t)(end - control->line);
	json = json_loadb(control->line, size, JSON_REJECT_DUPLICATES, NULL);
	control->used -= size + 1;
	memmove(control->line, end + 1, control->used);
	*broken = !json;
	return json;
}

static int receive_more(struct control *control, int64_t deadline_ms)
{
	struct pollfd fd = {.fd = control->fd, .events = POLLIN};
	int64_t left_ms = deadline_ms < 0 ? -1 : deadline_ms - (int64_t)monotonic_ms();
	ssize_t count;
	int ready;

	if (deadline_ms >= 0 && left_ms < 0)
		left_ms = 0;
	ready = poll(&fd, 1, (int)left_ms);
	if (ready < 0 && errno == EINTR)
		return 0;
	if (ready == 0)
		errno = ETIMEDOUT;
	if (ready <= 0)
		return -1;
	count = recv(control->fd, control->line + control->used, control->size - control->used,
		     MSG_DONTWAIT);
	if (count == 0)
		errno = ECONNRESET;
	if (count < 0 && (errno == EINTR || errno == EAGAIN))
		return 0;
	if (count <= 0)
		return -1;
	control->used += (size_t)count;
	return 0;
}

json_t *control_receive(struct control *control, int timeout_ms)
{
	int64_t deadline_ms = timeout_ms < 0 ? -1 : (int64_t)monotonic_ms() + timeout_ms;

	for (;;) {
		bool broken = false;
		json_t *json = take_line(control, &broken);

		if (json)
			return json;
		if (broken || control->used == control->size) {
			errno = EPROTO;
			return NULL;
		}
		if (receive_more(control, deadline_ms) != 0)
			return NULL;
	}
}
