/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_guard_record.h"

#include <fcntl.h>
#include <inttypes.h>
#include <string.h>

#include "all_bytes.h"
#include "cleanup.h"
#include "zimbra_installed.h"

#define FOLDER "log"
#define RECORD ".zcsmgr-settings"
#define DRAFT  RECORD ".new"
/* Raise the number when the script's lines or rules change, so that older records do not count. */
#define FORMAT "format 1 "

void zimbra_guard_record_read(const struct driver_context *context, struct zimbra_record *record)
{
	auto_close int fd = zimbra_installed_open(context, FOLDER "/" RECORD, O_RDONLY);
	ssize_t size = fd >= 0 ? read_all(fd, record->lines, sizeof(record->lines) - 1) : 0;

	record->lines[size > 0 ? size : 0] = '\0';
	if (sscanf(record->lines, FORMAT "%16" SCNx64 " %16" SCNx64, &record->fingerprint.files,
		   &record->fingerprint.mariadb) == 2)
		return;
	record->fingerprint = (struct zimbra_fingerprint){0};
	record->lines[0] = '\0';
}

static bool write_draft(int folder, const struct zimbra_record *record)
{
	auto_close int fd = -1;

	unlinkat(folder, DRAFT, 0);
	fd = openat(folder, DRAFT, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
	return fd >= 0 &&
	       dprintf(fd, FORMAT "%016" PRIx64 " %016" PRIx64 "\n%s", record->fingerprint.files,
		       record->fingerprint.mariadb, record->lines) > 0 &&
	       fsync(fd) == 0;
}

void zimbra_guard_record_write(const struct driver_context *context,
			       const struct zimbra_record *record)
{
	auto_close int folder = zimbra_installed_open(context, FOLDER, O_RDONLY | O_DIRECTORY);

	if (folder < 0 || !write_draft(folder, record) ||
	    renameat(folder, DRAFT, folder, RECORD) != 0 || fsync(folder) != 0)
		fprintf(stderr, "cannot write " FOLDER "/" RECORD ": %s\n", strerror(errno));
}

const char *zimbra_guard_record_find(const char *lines, const char *kind,
				     struct zimbra_record_line *line)
{
	while (*lines) {
		const char *end = strchrnul(lines, '\n'), *about = NULL, *tab = NULL;

		if (strncmp(lines, kind, strlen(kind)) == 0 && lines[strlen(kind)] == '\t') {
			about = lines + strlen(kind) + 1;
			tab = memchr(about, '\t', (size_t)(end - about));
		}
		lines = *end ? end + 1 : end;
		if (!tab)
			continue;
		snprintf(line->about, sizeof(line->about), "%.*s", (int)(tab - about), about);
		snprintf(line->text, sizeof(line->text), "%.*s", (int)(end - tab - 1), tab + 1);
		return lines;
	}
	return NULL;
}
