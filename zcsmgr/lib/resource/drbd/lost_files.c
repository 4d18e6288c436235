/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lost_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "clocks.h"
#include "mail_header.h"
#include "text.h"

enum {
	KEPT = 20000,	/* only the newest files are read */
	REPORTED = 200, /* number of mails that are reported individually */
	PATH_SIZE = 4096,
	REPORTED_FROM_SIZE = 80,
	REPORTED_PATH_SIZE = 160,
	REPORTED_REMARK_SIZE = 300,
	DEPTH = 64, /* of nested directories */
};

struct file {
	int64_t time_ns;
	char *path; /* relative to the root */
};

struct search {
	const struct lost_files *files;
	int64_t since_s;
	struct file *found; /* room for 2 * KEPT */
	size_t count;
	uint64_t all;	 /* number of files found */
	bool incomplete; /* some files may not have been examined */
	FILE *list;
	const char *remark;
	unsigned mails, others;
};

/* ---- search --------------------------------------------------------------------------------- */

static int newer_first(const void *a, const void *b)
{
	int64_t first = ((const struct file *)a)->time_ns,
		second = ((const struct file *)b)->time_ns;

	return first < second ? 1 : first > second ? -1 : 0;
}

static void keep_newest(struct search *search)
{
	qsort(search->found, search->count, sizeof(*search->found), newer_first);
	while (search->count > KEPT)
		free(search->found[--search->count].path);
}

static void lack_memory(struct search *search)
{
	search->incomplete = true;
	search->remark = "this list is incomplete because that node ran out of memory; free some "
			 "memory and try again";
}

static void add(struct search *search, const char *path, const struct stat *status)
{
	struct file file = {.time_ns =
				    status->st_ctim.tv_sec * 1000000000LL + status->st_ctim.tv_nsec,
			    .path = strdup(path)};

	if (!file.path) {
		lack_memory(search);
		return;
	}
	if (search->count == 2 * (size_t)KEPT)
		keep_newest(search);
	search->found[search->count++] = file;
	search->all++;
}

static void walk(struct search *search, int parent, const char *name, char *path, unsigned depth);

/* An entry that cannot be examined may be a mail, so it makes the list incomplete. */
static void visit(struct search *search, int directory, const char *name, char *path,
		  unsigned depth)
{
	size_t length = strlen(path), room = PATH_SIZE - length;
	struct stat status;

	if (fstatat(directory, name, &status, AT_SYMLINK_NOFOLLOW) != 0 ||
	    (size_t)snprintf(path + length, room, "/%s", name) >= room)
		search->incomplete = true;
	else if (S_ISDIR(status.st_mode))
		walk(search, directory, name, path, depth + 1);
	else if (S_ISREG(status.st_mode) && status.st_ctim.tv_sec >= search->since_s)
		add(search, path, &status);
	path[length] = '\0';
}

/* path has PATH_SIZE bytes and is the same again afterwards. */
static void walk(struct search *search, int parent, const char *name, char *path, unsigned depth)
{
	int fd = depth > DEPTH
			 ? -1
			 : openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	DIR *directory = fd < 0 ? NULL : fdopendir(fd);
	struct dirent *entry;

	if (!directory) {
		search->incomplete = true;
		if (fd >= 0)
			close(fd);
		return;
	}
	while (errno = 0, (entry = readdir(directory)) != NULL) {
		if (monotonic_ms() >= search->files->search_until_ms) {
			search->incomplete = true;
			break;
		}
		if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
			visit(search, fd, entry->d_name, path, depth);
	}
	if (!entry && errno != 0)
		search->incomplete = true;
	closedir(directory);
}

/* ---- report --------------------------------------------------------------------------------- */

static void send_line(struct driver_context *context, json_t *line)
{
	static const char *const texts[] = {"subject", "from", "remark"};
	char *text = json_dumps(line, JSON_COMPACT);

	/* The escapes made the line too long. A truncated text would be unreadable. */
	if (text && strlen(text) >= DRIVER_LINE) {
		free(text);
		for (size_t i = 0; i < sizeof(texts) / sizeof(*texts); i++)
			if (json_object_get(line, texts[i]))
				json_object_set_new(line, texts[i], json_string("..."));
		text = json_dumps(line, JSON_COMPACT);
	}
	if (text && strlen(text) < DRIVER_LINE)
		context->tell_line(context, text);
	free(text);
	json_decref(line);
}

enum content { MAIL, OTHER, UNREADABLE };

static enum content read_header(const struct search *search, const char *path,
				struct mail_header *header)
{
	char bytes[MAIL_HEADER_SIZE], whole[PATH_SIZE + 128];
	ssize_t size;
	int fd;

	snprintf(whole, sizeof(whole), "%s%s", search->files->root, path);
	fd = open(whole, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return UNREADABLE;
	size = read(fd, bytes, sizeof(bytes));
	close(fd);
	if (size < 0)
		return UNREADABLE;
	return size > 0 && mail_header_read(header, bytes, (size_t)size) ? MAIL : OTHER;
}

static void report_file(struct driver_context *context, struct search *search, const char *path)
{
	char from[REPORTED_FROM_SIZE], short_path[REPORTED_PATH_SIZE], whole[PATH_SIZE];
	struct mail_header header;
	enum content content = read_header(search, path, &header);

	text_clean(whole, sizeof(whole), path, strlen(path));
	if (content != MAIL) {
		search->others += content == OTHER;
		if (search->list)
			fprintf(search->list, "%s\t\t\t\t%s\n",
				content == OTHER ? "other" : "unreadable", whole);
		return;
	}
	search->mails++;
	if (search->list)
		fprintf(search->list, "mail\t%s\t%s\t%s\t%s\n", header.date, header.from,
			header.subject, whole);
	if (search->mails > REPORTED)
		return;
	text_clean(from, sizeof(from), header.from, strlen(header.from));
	text_clean(short_path, sizeof(short_path), whole, strlen(whole));
	send_line(context, json_pack("{s:s, s:s, s:s, s:s}", "date", header.date, "from", from,
				     "subject", header.subject, "path", short_path));
}

static void report_all(struct driver_context *context, struct search *search)
{
	char path[128], remark[REPORTED_REMARK_SIZE] = "";

	snprintf(path, sizeof(path), "%s/lost-%s.txt", context->directory, context->service->name);
	unlink(path);
	search->list = fopen(path, "wxe");
	if (search->list)
		fchmod(fileno(search->list), 0600);
	keep_newest(search);
	for (size_t i = 0; i < search->count && monotonic_ms() < search->files->read_until_ms; i++)
		report_file(context, search, search->found[i].path);
	search->incomplete = search->incomplete || search->mails + search->others < search->all;
	if (search->list && fclose(search->list) != 0)
		search->list = NULL;
	if (search->remark)
		text_clean(remark, sizeof(remark), search->remark, strlen(search->remark));
	send_line(context, json_pack("{s:o, s:i, s:i, s:b, s:s?, s:s?}", "since",
				     search->since_s ? json_integer(search->since_s) : json_null(),
				     "mails", (int)search->mails, "others", (int)search->others,
				     "all", !search->incomplete, "remark", *remark ? remark : NULL,
				     "file", search->list ? path : NULL));
}

void lost_files_report(struct driver_context *context, const struct lost_files *files)
{
	struct search search = {
		.files = files, .since_s = (int64_t)context->number, .remark = files->remark};
	char path[PATH_SIZE] = "";

	search.found = calloc(2 * (size_t)KEPT, sizeof(*search.found));
	if (search.found)
		walk(&search, AT_FDCWD, files->root, path, 0);
	else
		lack_memory(&search);
	report_all(context, &search);
	for (size_t i = 0; i < search.count; i++)
		free(search.found[i].path);
	free(search.found);
}
