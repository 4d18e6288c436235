/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_files.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "all_bytes.h"
#include "cleanup.h"
#include "config.h"
#include "drbd_tool.h"
#include "field.h"

enum {
	SERVE_S = 3600, /* how long the operator may take to confirm */
	DRBDADM_MS = 10 * 1000,
	SUFFIX = 8, /* ".new", ".old" */
};

/* ---- reading -------------------------------------------------------------------------------- */

json_t *config_files_hex(const void *data, size_t size)
{
	static const char digits[] = "0123456789abcdef";
	const unsigned char *bytes = data;
	char *text = malloc(2 * size + 1);
	json_t *value;

	if (!text)
		return NULL;
	for (size_t i = 0; i < size; i++) {
		text[2 * i] = digits[bytes[i] >> 4];
		text[2 * i + 1] = digits[bytes[i] & 15];
	}
	value = json_stringn(text, 2 * size);
	free(text);
	return value;
}

static int digit(char character)
{
	if (character >= '0' && character <= '9')
		return character - '0';
	return character >= 'a' && character <= 'f' ? character - 'a' + 10 : -1;
}

char *config_files_content(const json_t *file, size_t *size)
{
	const json_t *value = json_object_get(file, "content");
	const char *text = json_string_value(value);
	char *bytes = text ? malloc(json_string_length(value) / 2 + 1) : NULL;

	*size = 0;
	for (; bytes && *text; text += 2) {
		int high = digit(text[0]), low = high < 0 ? -1 : digit(text[1]);

		if (low < 0) {
			free(bytes);
			return NULL;
		}
		bytes[(*size)++] = (char)(high << 4 | low);
	}
	if (bytes)
		bytes[*size] = '\0';
	return bytes;
}

static void read_content(json_t *file, int fd)
{
	static unsigned char bytes[CONFIG_FILE_SIZE + 1];
	struct stat status;
	ssize_t size;

	if (fstat(fd, &status) != 0 || !S_ISREG(status.st_mode)) {
		json_object_set_new(file, "problem", json_string("not a regular file"));
		return;
	}
	size = read_all(fd, bytes, sizeof(bytes));
	if (size < 0 || size == sizeof(bytes)) {
		json_object_set_new(file, "problem",
				    json_string(size < 0 ? strerror(errno) : "file too large"));
		return;
	}
	json_object_set_new(file, "mode", json_integer(status.st_mode & 07777));
	json_object_set_new(file, "owner", json_integer(status.st_uid));
	json_object_set_new(file, "changed", json_integer(status.st_mtime));
	json_object_set_new(file, "content", config_files_hex(bytes, (size_t)size));
}

static const char *missing(const char *path)
{
	char folder[PATH_MAX];

	snprintf(folder, sizeof(folder), "%s", path);
	return access(dirname(folder), F_OK) == 0 ? "file" : "folder";
}

static json_t *read_file(const char *path)
{
	json_t *file = json_pack("{s:s}", "path", path);
	auto_close int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);

	if (fd >= 0)
		read_content(file, fd);
	else if (errno == ENOENT)
		json_object_set_new(file, "missing", json_string(missing(path)));
	else
		json_object_set_new(file, "problem", json_string(strerror(errno)));
	return file;
}

json_t *config_files_read(const json_t *paths)
{
	json_t *files = json_array();

	json_each(path, paths) {
		if (json_is_string(path))
			json_array_append_new(files, read_file(json_string_value(path)));
	}
	return files;
}

int config_files_drbd_version(void)
{
	struct drbd_result result;

	return drbd_tool_version(DRBDADM_MS, &result);
}

/* ---- writing -------------------------------------------------------------------------------- */

/* The file is synced before it is renamed. */
static int write_new(const char *path, mode_t mode, const char *bytes, size_t size)
{
	auto_close int fd = -1;

	unlink(path); /* left by an interrupted attempt */
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return -1;
	errno = write_all(fd, bytes, size);
	if (errno != 0 || fchown(fd, 0, 0) != 0 || fchmod(fd, mode) != 0)
		return -1;
	return fsync(fd);
}

/* The old file may have been world-readable, and contains the same secrets. */
static int keep_old(const char *path, const char *old, mode_t mode)
{
	if (unlink(old) != 0 && errno != ENOENT)
		return -1;
	if (link(path, old) != 0)
		return errno == ENOENT ? 0 : -1;
	return chmod(old, mode);
}

static int replace(const char *path, mode_t mode, const char *bytes, size_t size)
{
	char new[PATH_MAX + SUFFIX], old[PATH_MAX + SUFFIX];

	snprintf(new, sizeof(new), "%s.new", path);
	snprintf(old, sizeof(old), "%s.old", path);
	if (write_new(new, mode, bytes, size) == 0 && keep_old(path, old, mode) == 0 &&
	    rename(new, path) == 0)
		return 0;
	return -1;
}

/* Returns an answer. After an error the files before it are replaced, and the others are not. */
static json_t *write_files(const json_t *files)
{
	json_each(file, files) {
		const char *path = field_text(file, "path");
		size_t size;
		char *bytes = config_files_content(file, &size);
		int result = bytes && strlen(path) < PATH_MAX
				     ? replace(path, (mode_t)field_number(file, "mode") & 0777,
					       bytes, size)
				     : (errno = EINVAL, -1);
		int error = errno;

		free(bytes);
		if (result != 0)
			return json_pack("{s:o}", "text",
					 json_sprintf("%s: %s", path, strerror(error)));
	}
	return json_pack("{s:s}", "text", "");
}

/* ---- for the other node --------------------------------------------------------------------- */

static json_t *answer(const json_t *request, json_t *(*make_report)(const char *name))
{
	const json_t *paths = json_object_get(request, "read");

	if (json_object_get(request, "report"))
		return make_report(field_text(request, "report"));
	if (!paths)
		return write_files(json_object_get(request, "write"));
	return json_pack("{s:s, s:i, s:o}", "version", ZCSMGR_VERSION, "drbd",
			 config_files_drbd_version(), "files", config_files_read(paths));
}

int config_files_serve(json_t *(*make_report)(const char *name))
{
	alarm(SERVE_S);
	for (;;) {
		json_auto_t *request = json_loadf(stdin, JSON_DISABLE_EOF_CHECK, NULL);
		json_auto_t *line = request ? answer(request, make_report) : NULL;

		if (!line)
			return 0;
		field_print(stdout, line, false);
		fflush(stdout);
	}
}
