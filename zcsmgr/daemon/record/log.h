/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends what qb_log() logs to standard error, and to syslog unless standard error is systemd's
   journal. Logging never blocks: a line that cannot be written at once is dropped, and the next
   line that gets through is preceded by their number. */
#ifndef ZCSMGR_LOG_H
#define ZCSMGR_LOG_H

/* Also makes standard error non-blocking, for everything else that writes to it: libraries, and the
   helper programs, which inherit it. Linux ignores that for a regular file. */
void log_open(void);
void log_close(void);
/* Logs a line at debug priority. The caller decides whether debugging is on. */
void log_debug(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
