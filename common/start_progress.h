/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The lines in which a driver reports the progress of a start, for a resource that consists of
 * several servers:
 *
 *     server NAME STATE
 *     note TEXT
 *
 * All servers are first reported as waiting, in the order in which they are shown. A server may
 * skip a state, or begin again if it is restarted. A note goes to the event log.
 *
 * Any operation that is slow may also report how far it has come, every few seconds:
 *
 *     work TEXT
 *
 * The status shows the latest of these lines, and the event log gets the first.
 */
#ifndef ZCSMGR_START_PROGRESS_H
#define ZCSMGR_START_PROGRESS_H

#define START_PROGRESS_SERVER "server "
#define START_PROGRESS_NOTE   "note "
#define START_PROGRESS_WORK   "work "

enum { START_PROGRESS_SERVERS = 16, START_PROGRESS_NAME_SIZE = 16 };

enum server_state {
	SERVER_WAITING,
	SERVER_STARTING,
	SERVER_UP, /* it answers */
	SERVER_FAILED,
	SERVER_STATES,
};

static inline const char *start_progress_state_name(enum server_state state)
{
	static const char *const names[SERVER_STATES] = {"waiting", "starting", "up", "failed"};

	return names[state];
}

#endif
