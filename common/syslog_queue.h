/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Logs to syslog without ever waiting for it. syslog() blocks while its daemon is stalled, so only
 * a thread of this module calls it. libqb's log thread would not do: it holds the lock of its queue
 * during the call.
 *
 * The queue takes about 200 lines. Further lines are dropped, and their number is logged as soon
 * as syslog reads again.
 */
#ifndef ZCSMGR_SYSLOG_QUEUE_H
#define ZCSMGR_SYSLOG_QUEUE_H

/* The format of the number of dropped lines, for every log. */
#define LOG_LINES_LOST "the log was stalled or full; log lines lost: %u"

/* Logs as `name`, a string that must stay valid, with the facility daemon. */
void syslog_queue_open(const char *name);

void syslog_queue_add(int priority, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Gives the queued lines a moment to reach syslog. For the end of the process. */
void syslog_queue_close(void);

#endif
