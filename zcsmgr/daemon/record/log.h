/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends what qb_log() logs to standard error, and to syslog unless standard error is systemd's
   journal. */
#ifndef ZCSMGR_LOG_H
#define ZCSMGR_LOG_H

void log_open(void);
void log_close(void);
/* Logs a line at debug priority. The caller decides whether debugging is on. */
void log_debug(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
