/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "syslog_queue.h"

#include <poll.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/socket.h>
#include <syslog.h>

#include "text.h"
#include "thread.h"

enum {
	LINE_SIZE = 512, /* as in libqb */
	DRAIN_MS = 200,	 /* DRBD keeps I/O suspended until its handler has exited */
};
enum { WRITER, READER };

/* A pair of sockets. Each packet is a byte with the priority, and a string. */
static int queue[] = {[WRITER] = -1, [READER] = -1};
static atomic_uint lost;

static void *forward_lines(void *data)
{
	char packet[1 + LINE_SIZE] = "";

	while (recv(queue[READER], packet, sizeof(packet) - 1, 0) > 0) {
		syslog(packet[0], "%s", &packet[1]);
		if (atomic_load(&lost) > 0)
			syslog(LOG_WARNING, LOG_LINES_LOST, atomic_exchange(&lost, 0));
	}
	shutdown(queue[READER], SHUT_WR); /* for syslog_queue_close() */
	return data;
}

void syslog_queue_open(const char *name)
{
	pthread_t thread;

	openlog(name, LOG_PID, LOG_DAEMON);
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, queue) == 0 &&
	    thread_start(&thread, forward_lines, NULL) == 0)
		pthread_detach(thread);
}

void syslog_queue_add(int priority, const char *format, ...)
{
	char packet[1 + LINE_SIZE] = {(char)priority};

	text_format_arguments(&packet[1], LINE_SIZE, format);
	if (send(queue[WRITER], packet, 2 + strlen(&packet[1]), MSG_DONTWAIT | MSG_NOSIGNAL) < 0)
		atomic_fetch_add(&lost, 1);
}

void syslog_queue_close(void)
{
	if (shutdown(queue[WRITER], SHUT_WR) == 0)
		poll(&(struct pollfd){.fd = queue[WRITER], .events = POLLIN}, 1, DRAIN_MS);
}
