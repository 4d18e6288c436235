/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "journal_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "all_bytes.h"

void journal_file_init(struct journal_file *file, const char *directory)
{
	snprintf(file->path, sizeof(file->path), "%s/journal.jsonl", directory);
	snprintf(file->old_path, sizeof(file->old_path), "%s.1", file->path);
	file->fd = -1;
}

/* ---- reading -------------------------------------------------------------------------------- */

static size_t read_tail(const char *path, char *bytes, bool *cut)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	ssize_t size;

	*cut = false;
	if (fd < 0)
		return 0;
	*cut = lseek(fd, -JOURNAL_TAIL_SIZE, SEEK_END) > 0; /* fails if the file is smaller */
	size = read_all(fd, bytes, JOURNAL_TAIL_SIZE);
	close(fd);
	return size > 0 ? (size_t)size : 0;
}

/* Calls line() for each whole line at the end of the file. True: the file has older ones, too. */
static bool read_lines(const char *path, char *bytes,
		       void (*line)(void *data, const char *text, size_t size), void *data)
{
	bool cut, more;
	size_t left = read_tail(path, bytes, &cut);
	const char *at = bytes;

	more = cut;
	while (left > 0) {
		const char *end = memchr(at, '\n', left);
		size_t size;

		if (!end)
			break; /* the last line was cut by a power failure */
		size = (size_t)(end - at);
		if (!cut)
			line(data, at, size);
		cut = false; /* the first line may lack its beginning, the others do not */
		at = end + 1;
		left -= size + 1;
	}
	return more;
}

bool journal_file_read(const struct journal_file *file,
		       void (*line)(void *data, const char *text, size_t size), void *data)
{
	char *bytes = malloc(JOURNAL_TAIL_SIZE);

	bool more;

	if (!bytes)
		return false;
	more = read_lines(file->old_path, bytes, line, data);
	more = read_lines(file->path, bytes, line, data) || more;
	free(bytes);
	return more;
}

/* ---- writing -------------------------------------------------------------------------------- */

/* If a power failure has cut the last line, it is ended here, so that the next record is not
   joined to it. */
static int end_last_line(int fd, off_t size)
{
	char last = '\n';

	if (size == 0 || (pread(fd, &last, 1, size - 1) == 1 && last == '\n'))
		return 0;
	return write_all(fd, "\n", 1);
}

static int open_file(struct journal_file *file)
{
	struct stat status;
	int error;

	file->fd = open(file->path, O_RDWR | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	if (file->fd < 0)
		return errno;
	error = fstat(file->fd, &status) == 0 ? end_last_line(file->fd, status.st_size) : errno;
	if (error != 0)
		journal_file_close(file);
	return error;
}

static bool is_in_place(const struct journal_file *file)
{
	struct stat ours, there;

	return fstat(file->fd, &ours) == 0 && lstat(file->path, &there) == 0 &&
	       ours.st_dev == there.st_dev && ours.st_ino == there.st_ino;
}

/* Reopens the file if it was moved away or deleted. */
static int prepare(struct journal_file *file, off_t *size)
{
	struct stat status;
	int error = 0;

	if (file->fd >= 0 && !is_in_place(file))
		journal_file_close(file);
	if (file->fd < 0)
		error = open_file(file);
	if (error == 0 && fstat(file->fd, &status) != 0)
		error = errno;
	*size = error == 0 ? status.st_size : 0;
	return error;
}

static int rotate(struct journal_file *file)
{
	off_t size;

	if (fdatasync(file->fd) != 0 || rename(file->path, file->old_path) != 0)
		return errno;
	journal_file_close(file);
	return prepare(file, &size);
}

static int append(struct journal_file *file, const char *lines, size_t size, off_t before)
{
	int error = write_all(file->fd, lines, size);

	/* If only a part could be written, it is removed again. */
	if (error != 0 && ftruncate(file->fd, before) != 0)
		journal_file_close(file);
	return error;
}

int journal_file_append(struct journal_file *file, const char *lines, size_t size, bool sync)
{
	off_t before;
	int error = prepare(file, &before);

	if (error == 0 && before > 0 && before + (off_t)size > JOURNAL_FILE_SIZE) {
		error = rotate(file);
		before = 0;
	}
	if (error == 0)
		error = append(file, lines, size, before);
	if (error == 0 && sync && fdatasync(file->fd) != 0)
		error = errno;
	return error;
}

void journal_file_close(struct journal_file *file)
{
	if (file->fd >= 0)
		close(file->fd);
	file->fd = -1;
}
