/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "log.h"

#include <poll.h>
#include <qb/qblog.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "text.h"

#define DEBUG_FORMAT "debug: %s"

static bool is_journal;

/* $JOURNAL_STREAM names the device and inode of the journal's stream (systemd.exec(5)). */
static bool stderr_is_journal(void)
{
	const char *stream = getenv("JOURNAL_STREAM");
	unsigned long long device, inode;
	struct stat status;

	return stream && sscanf(stream, "%llu:%llu", &device, &inode) == 2 &&
	       fstat(STDERR_FILENO, &status) == 0 && status.st_dev == device &&
	       status.st_ino == inode;
}

/* libqb gives a custom logger the time as a timespec, before version 2 in seconds. */
#ifdef QB_FEATURE_LOG_HIRES_TIMESTAMPS
typedef struct timespec *log_time;
#else
typedef time_t log_time;
#endif

/* If the reader of standard error hangs, the daemon must not hang, too: a line that cannot be
   written at once is dropped. */
static void write_stderr(int32_t target, struct qb_log_callsite *callsite, log_time time,
			 const char *message)
{
	struct pollfd fd = {.fd = STDERR_FILENO, .events = POLLOUT};
	char line[QB_LOG_MAX_LEN + 16], clean[QB_LOG_MAX_LEN];
	int size;

	(void)target;
	(void)time;
	text_clean(clean, sizeof(clean), message, strlen(message));
	if (is_journal)
		size = snprintf(line, sizeof(line), "<%u>%s\n", callsite->priority, clean);
	else
		size = snprintf(line, sizeof(line), "%s\n", clean);
	if (size >= (int)sizeof(line)) {
		size = sizeof(line) - 1;
		line[size - 1] = '\n';
	}
	if (poll(&fd, 1, 0) == 1 && fd.revents & POLLOUT &&
	    write(STDERR_FILENO, line, (size_t)size) < 0)
		return;
}

/* Selects the lines of log_debug() by their format, so that libqb's own debug lines stay out. */
static void admit_debug(int32_t target)
{
	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FORMAT, DEBUG_FORMAT, LOG_DEBUG);
}

/* syslog() waits for a logger that hangs, so libqb calls it in a thread, with a bounded queue.
   The stream of the journal is written by write_stderr(), without a thread. */
static void open_syslog(void)
{
	qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, is_journal ? QB_FALSE : QB_TRUE);
	if (is_journal)
		return;
	admit_debug(QB_LOG_SYSLOG);
	qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_THREADED, QB_TRUE);
	qb_log_thread_start();
}

void log_open(void)
{
	int32_t target;

	qb_log_init("zcsmgrd", LOG_DAEMON, LOG_INFO);
	is_journal = stderr_is_journal();
	open_syslog();
	target = qb_log_custom_open(write_stderr, NULL, NULL, NULL);
	if (target < 0)
		return;
	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_INFO);
	admit_debug(target);
	qb_log_format_set(target, "%b");
	qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
}

void log_debug(const char *format, ...)
{
	char line[QB_LOG_MAX_LEN - sizeof(DEBUG_FORMAT)];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(line, sizeof(line), format, arguments);
	va_end(arguments);
	qb_log(LOG_DEBUG, DEBUG_FORMAT, line);
}

void log_close(void)
{
	qb_log_fini();
}
