/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "snapshot_runs.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cleanup.h"
#include "clocks.h"
#include "field.h"
#include "text.h"

const char *const snapshot_run_kinds[SNAPSHOT_RUN_KINDS] = {"backup", "rehearsal"};

static bool is_valid(const json_t *record)
{
	return *field_text(record, "result") && field_number(record, "time") > 0;
}

/* The name of the service may come from another node. */
static bool path_of(const char *directory, const char *service, const char *kind,
		    char path[PATH_MAX])
{
	return !strchr(service, '/') &&
	       snprintf(path, PATH_MAX, "%s/%s.%s.json", directory, service, kind) < PATH_MAX;
}

json_t *snapshot_runs_read(const char *directory, const char *service, const char *kind)
{
	char path[PATH_MAX];
	json_t *record =
		path_of(directory, service, kind, path) ? json_load_file(path, 0, NULL) : NULL;

	if (is_valid(record))
		return record;
	json_decref(record);
	return NULL;
}

static bool restarts_schedule(const json_t *later, const json_t *earlier)
{
	return field_is(later, "result", "scheduled") && is_valid(earlier) &&
	       json_object_get(earlier, "due_time");
}

json_t *snapshot_runs_merge(const json_t *one, const json_t *other)
{
	static const char *const of_success[] = {"success_time", "duration_s", "due_time"};
	bool is_later = is_valid(other) &&
			(!is_valid(one) || field_number(other, "time") > field_number(one, "time"));
	const json_t *later = is_later ? other : one, *earlier = is_later ? one : other;
	json_t *merged;

	if (restarts_schedule(later, earlier))
		return json_deep_copy(earlier);
	merged = is_valid(later) ? json_deep_copy(later) : NULL;
	if (!merged || field_is(merged, "result", "forgotten") ||
	    field_number(earlier, "success_time") <= field_number(merged, "success_time"))
		return merged;
	for (unsigned i = 0; i < sizeof(of_success) / sizeof(of_success[0]); i++)
		if (json_object_get(earlier, of_success[i]))
			json_object_set(merged, of_success[i],
					json_object_get(earlier, of_success[i]));
	return merged;
}

/* Without fsync(), which may be slow: after a power failure the peer still has the record. */
static void replace(int directory, const char *path, const json_t *record)
{
	static const char temporary[] = ".adopted";
	auto_close int fd =
		openat(directory, temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);

	if (fd < 0)
		return;
	if (json_dumpfd(record, fd, 0) != 0 || fchmod(fd, 0644) != 0 ||
	    renameat(directory, temporary, AT_FDCWD, path) != 0)
		unlinkat(directory, temporary, 0);
}

static bool lock(int directory)
{
	enum { TRIES = 50, PAUSE_MS = 20 };

	for (unsigned i = 0; i < TRIES; i++) {
		if (flock(directory, LOCK_EX | LOCK_NB) == 0)
			return true;
		sleep_ms(PAUSE_MS);
	}
	return false;
}

json_t *snapshot_runs_adopt(const char *directory, const char *service, const char *kind,
			    const json_t *record)
{
	char path[PATH_MAX];
	json_auto_t *own = NULL;
	json_t *merged;
	bool may_write;
	auto_close int fd = -1;

	if (mkdir(directory, 0755) == 0)
		chmod(directory, 0755); /* whatever the umask is */
	fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	may_write = fd >= 0 && path_of(directory, service, kind, path) && lock(fd);
	own = snapshot_runs_read(directory, service, kind);
	merged = snapshot_runs_merge(own, record);
	if (may_write && merged && !json_equal(merged, own))
		replace(fd, path, merged);
	return merged;
}

bool snapshot_runs_overdue(const json_t *record, double now)
{
	return field_number(record, "due_time") > 0 && now > field_number(record, "due_time");
}

bool snapshot_runs_problem(const json_t *record, const char *service, const char *kind, double now,
			   char text[SNAPSHOT_RUN_TEXT_SIZE])
{
	if (field_is(record, "result", "failed"))
		snprintf(text, SNAPSHOT_RUN_TEXT_SIZE, "%.64s: the last %s failed on %.64s: %s",
			 service, kind, field_known(record, "node"), field_known(record, "text"));
	else if (snapshot_runs_overdue(record, now))
		snprintf(text, SNAPSHOT_RUN_TEXT_SIZE,
			 "%.64s: the %s is overdue. See `systemctl list-timers 'zcsmgr-*'` on each "
			 "node",
			 service, kind);
	else
		return false;
	text_clean(text, SNAPSHOT_RUN_TEXT_SIZE, text, strlen(text));
	return true;
}
