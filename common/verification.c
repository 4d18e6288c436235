/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "verification.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "field.h"

json_t *verification_read(const char *directory, const char *service)
{
	char path[PATH_MAX];
	json_t *record;

	snprintf(path, sizeof(path), "%s/%s.json", directory, service);
	if (strchr(service, '/') || access(path, F_OK) != 0)
		return NULL;
	record = json_load_file(path, 0, NULL);
	if (*field_text(record, "result"))
		return record;
	json_decref(record);
	return json_pack("{s:s}", "result", "unknown");
}

static int replace(int directory, const char *service, const json_t *record)
{
	static const char temporary[] = ".new";
	int fd = openat(directory, temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
	char name[NAME_MAX];
	bool written;

	if (fd < 0)
		return -1;
	written = json_dumpfd(record, fd, 0) == 0 && fchmod(fd, 0644) == 0 && fsync(fd) == 0;
	close(fd);
	snprintf(name, sizeof(name), "%s.json", service);
	return written ? renameat(directory, temporary, directory, name) : -1;
}

int verification_set_resynced(const char *directory, const char *service, const json_t *seen)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC), lock, result = -1;
	json_auto_t *record = NULL;

	if (fd < 0)
		return -1;
	lock = openat(fd, "lock", O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (lock >= 0 && flock(lock, LOCK_EX | LOCK_NB) == 0)
		record = verification_read(directory, service);
	if (json_equal(record, (json_t *)seen)) {
		json_object_set_new(record, "result", json_string("resynced"));
		json_object_set_new(record, "differing_bytes", json_integer(0));
		result = replace(fd, service, record);
	}
	if (lock >= 0)
		close(lock);
	close(fd);
	return result;
}
