/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "log.h"

#include <fcntl.h>
#include <qb/qblog.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "syslog_queue.h"
#include "text.h"

#define DEBUG_FORMAT "debug: %s"

static bool is_journal;
static unsigned lost; /* lines that standard error has not taken since the last one that it did */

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

/* A pipe or terminal is opened anew, because O_NONBLOCK would also affect the other programs that
   have it. A socket, such as the journal's stream, cannot be. */
static void make_stderr_nonblocking(void)
{
	bool is_file = lseek(STDERR_FILENO, 0, SEEK_CUR) >= 0;
	int own = is_file ? -1 : open("/proc/self/fd/2", O_WRONLY | O_NONBLOCK | O_NOCTTY);

	if (own >= 0) {
		dup2(own, STDERR_FILENO);
		close(own);
	}
	fcntl(STDERR_FILENO, F_SETFL, fcntl(STDERR_FILENO, F_GETFL) | O_NONBLOCK);
}

/* libqb gives a custom logger the time as a timespec, before version 2 in seconds. */
#ifdef QB_FEATURE_LOG_HIRES_TIMESTAMPS
typedef struct timespec *log_time;
#else
typedef time_t log_time;
#endif

/* One call is one write(), so lines of the helper programs do not cut into it. */
static bool write_stderr(unsigned priority, const char *text)
{
	if (is_journal)
		return dprintf(STDERR_FILENO, "<%u>%s\n", priority, text) > 0;
	return dprintf(STDERR_FILENO, "%s\n", text) > 0;
}

static void write_line(int32_t target, struct qb_log_callsite *callsite, log_time time,
		       const char *message)
{
	char line[QB_LOG_MAX_LEN];

	(void)target;
	(void)time;
	if (lost > 0) {
		snprintf(line, sizeof(line), LOG_LINES_LOST, lost);
		if (write_stderr(LOG_WARNING, line))
			lost = 0;
	}
	text_clean(line, sizeof(line), message, strlen(message));
	if (!write_stderr(callsite->priority, line))
		lost++;
	if (!is_journal)
		syslog_queue_add(callsite->priority, "%s", line);
}

void log_open(void)
{
	int32_t target;

	make_stderr_nonblocking();
	is_journal = stderr_is_journal();
	qb_log_init("zcsmgrd", LOG_DAEMON, LOG_INFO);
	qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_FALSE);
	if (!is_journal)
		syslog_queue_open("zcsmgrd");
	target = qb_log_custom_open(write_line, NULL, NULL, NULL);
	if (target < 0)
		return;
	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*", LOG_INFO);
	/* Selects the lines of log_debug() by their format, so that libqb's own stay out. */
	qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FORMAT, DEBUG_FORMAT, LOG_DEBUG);
	qb_log_format_set(target, "%b");
	qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
}

void log_debug(const char *format, ...)
{
	char line[QB_LOG_MAX_LEN - sizeof(DEBUG_FORMAT)];

	text_format_arguments(line, sizeof(line), format);
	qb_log(LOG_DEBUG, DEBUG_FORMAT, line);
}

void log_close(void)
{
	qb_log_fini();
	syslog_queue_close();
}
