/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_handler.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <syslog.h>
#include <time.h>
#include <unistd.h>

#include "config.h"
#include "control.h"
#include "drbd_tool.h"
#include "field.h"
#include "names.h"
#include "syslog_queue.h"

enum {
	/* The daemon answers within CONTROL_FENCE_PEER_MS; this is a little more. */
	LIMIT_MS = CONTROL_FENCE_PEER_MS + 1000,
	/* How long to wait for a daemon that is being restarted: the kernel asks only once. */
	RESTART_MS = 5000,
	RETRY_MS = 100,
	KERNEL_MS = 2000, /* to read a peer's state from the kernel */
	/* Exit codes; from LEAST to MOST they are answers. */
	UNKNOWN = 1,
	LEAST = 3,
	OUTDATED = 4,
	MOST = 7,
	/* DRBD's node ids */
	NO_PEER = -1,
	MOST_PEERS = 31,
};

static void give_up(int number)
{
	(void)number;
	_exit(UNKNOWN);
}

/* Ends this process in time, whatever it hangs on: the daemon or the disk. */
static void set_limit(void)
{
	struct sigaction action = {.sa_handler = give_up};
	struct itimerval timer = {.it_value = {.tv_sec = (LIMIT_MS + KERNEL_MS) / 1000},
				  .it_interval = {.tv_sec = 1}};
	sigset_t none;

	sigaction(SIGALRM, &action, NULL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	signal(SIGPIPE, SIG_IGN);
	setitimer(ITIMER_REAL, &timer, NULL);
}

/* The kernel starts the handler without open files, so a socket could become standard output. */
static void fill_descriptors(void)
{
	int fd;

	do
		fd = open("/dev/null", O_RDWR);
	while (fd >= 0 && fd <= STDERR_FILENO);
	if (fd >= 0)
		close(fd);
}

/* DRBD 9 names the peer that it has lost. DRBD 8.4 has only one: NO_PEER. */
static int lost_peer(void)
{
	const char *text = getenv("DRBD_PEER_NODE_ID");
	char *end;
	long id = text ? strtol(text, &end, 10) : NO_PEER;

	return text && end != text && *end == '\0' && id >= 0 && id <= MOST_PEERS ? (int)id
										  : NO_PEER;
}

static json_t *request_of(const char *resource, int peer)
{
	json_t *request = json_pack("{s:s, s:s}", "verb", "drbd-fence-peer", "resource", resource);

	if (request && peer != NO_PEER)
		json_object_set_new(request, "peer", json_integer(peer));
	return request;
}

static int answer_of(const json_t *line)
{
	const json_t *answer = json_object_get(line, "answer");
	json_int_t code = json_is_integer(answer) ? json_integer_value(answer) : UNKNOWN;

	if (strcmp(field_text(line, "result"), "done") != 0) {
		syslog_queue_add(LOG_ERR, "zcsmgrd refused the request: %s",
				 field_text(line, "text"));
		return UNKNOWN;
	}
	return code >= LEAST && code <= MOST ? (int)code : UNKNOWN;
}

static struct control *find_daemon(const char *socket)
{
	const struct timespec pause = {.tv_nsec = RETRY_MS * 1000000L};
	struct control *control = control_connect(socket, LIMIT_MS);

	for (int waited_ms = 0; !control && waited_ms < RESTART_MS; waited_ms += RETRY_MS) {
		nanosleep(&pause, NULL);
		control = control_connect(socket, LIMIT_MS);
	}
	return control;
}

/* Returns the daemon's answer, or NULL if there is none. */
static json_t *exchange(const char *socket, json_t *request)
{
	struct control *control = find_daemon(socket);
	json_t *line = NULL;

	if (control && request && control_send(control, request) == 0)
		line = control_receive(control, LIMIT_MS);
	control_close(control);
	return line;
}

/* A diskless tiebreaker has no data to fence. The daemon gives the same answer, but may be down;
 * the kernel asks only once, and would suspend I/O until the tiebreaker is back. */
static bool is_diskless(const char *resource, int peer)
{
	struct drbd_events events;
	struct drbd_result result;
	struct storage storage;

	if (peer == NO_PEER || drbd_tool_look(resource, KERNEL_MS, &events, &result) != 0)
		return false;
	drbd_events_storage(&events, &storage);
	return (storage.diskless >> peer & 1) != 0;
}

static int ask_daemon(const char *socket, const char *resource, int peer)
{
	json_auto_t *request = request_of(resource, peer), *line = exchange(socket, request);

	/* A daemon of an older version refuses the field "peer". */
	if (line && json_object_get(request, "peer") &&
	    strcmp(field_text(line, "code"), "BAD_REQUEST") == 0) {
		json_decref(line);
		json_object_del(request, "peer");
		line = exchange(socket, request);
	}
	if (line)
		return answer_of(line);
	syslog_queue_add(LOG_ERR, "%s: no answer from zcsmgrd: %s", resource, strerror(errno));
	return UNKNOWN;
}

int drbd_handler_fence_peer(const char *socket)
{
	const char *resource = getenv("DRBD_RESOURCE");
	int peer = lost_peer();
	int code;

	set_limit();
	fill_descriptors();
	if (resource && *resource == '\0') /* `zcsmgr check` tests that DRBD can run this */
		return UNKNOWN;
	syslog_queue_open("zcsmgr drbd-fence-peer");
	atexit(syslog_queue_close);
	if (!resource || strlen(resource) >= CONFIG_NAME_SIZE) {
		syslog_queue_add(LOG_ERR,
				 "DRBD_RESOURCE is not set; only DRBD should run this handler");
		return UNKNOWN;
	}
	code = ask_daemon(socket, resource, peer);
	if (code == UNKNOWN && is_diskless(resource, peer))
		code = OUTDATED;
	syslog_queue_add(LOG_NOTICE, "%s: DRBD fence-peer handler returned %d (%s)", resource, code,
			 names_fence_peer((uint64_t)code));
	return code;
}
