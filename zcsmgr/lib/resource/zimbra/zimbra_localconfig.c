/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_localconfig.h"

#include "all_bytes.h"
#include "text.h"
#include "user_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define COPY  ZIMBRA_LOCALCONFIG ".zcsmgr"
#define DRAFT COPY ".new"

#define SPACE		" \t\r\n"
#define SERVER_NAME_KEY "name=\"zimbra_server_hostname\""

enum { FILE_SIZE = 256 * 1024 }; /* normally about 10 kB */

static int open_in_conf(const struct zimbra_config *zimbra, const char *name)
{
	char path[CONFIG_PATH_SIZE + 64];

	snprintf(path, sizeof(path), "%s/conf/%s", zimbra->directory, name);
	return user_file_open(path, O_RDONLY);
}

/* The text is valid until the next call. facts->st_mode is 0 if the file cannot be read. */
static const char *read_file(const struct zimbra_config *zimbra, const char *name,
			     struct stat *facts)
{
	static char text[FILE_SIZE];
	int fd = open_in_conf(zimbra, name);
	ssize_t length = 0;

	*facts = (struct stat){0};
	if (fd >= 0 && fstat(fd, facts) == 0)
		length = read_all(fd, text, sizeof(text) - 1);
	if (fd >= 0)
		close(fd);
	text[length > 0 ? length : 0] = '\0';
	return text;
}

/* Zimbra's package has a well-formed file without keys, which an interrupted upgrade leaves. */
static bool is_complete(const char *xml)
{
	return strstr(xml, SERVER_NAME_KEY) && strstr(xml, "</localconfig>");
}

const char *zimbra_localconfig_read(const struct zimbra_config *zimbra)
{
	struct stat facts;

	return read_file(zimbra, ZIMBRA_LOCALCONFIG, &facts);
}

static void decode_entities(char *text)
{
	static const char *const entities[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&apos;"};
	static const char characters[] = "&<>\"'";

	for (char *at = text; (at = strchr(at, '&')); at++)
		for (unsigned i = 0; characters[i]; i++) {
			size_t length = strlen(entities[i]);

			if (strncmp(at, entities[i], length) != 0)
				continue;
			*at = characters[i];
			memmove(at + 1, at + length, strlen(at + length) + 1);
			break;
		}
}

int zimbra_localconfig_value(const char *xml, const char *key, char *value, size_t size)
{
	char attribute[64];
	const char *element, *end, *text;
	size_t length;

	snprintf(attribute, sizeof(attribute), "name=\"%s\"", key);
	element = text_after(xml, attribute);
	end = strstr(element, "</key>");
	text = text_after(element, "<value>");
	if (!*text || !end || text > end)
		return -1;
	text += strspn(text, SPACE);
	length = strcspn(text, "<");
	while (length > 0 && strchr(SPACE, text[length - 1]))
		length--;
	if (length == 0 || length >= size)
		return -1;
	memcpy(value, text, length);
	value[length] = '\0';
	decode_entities(value);
	return 0;
}

int zimbra_localconfig_server_name(const char *xml, char *name, size_t size)
{
	return zimbra_localconfig_value(xml, "zimbra_server_hostname", name, size);
}

/* The copy has the file's owner and mode, so it shows the passwords to nobody else. */
static bool write_copy(int folder, const char *xml, const struct stat *original)
{
	bool written;
	int fd;

	unlinkat(folder, DRAFT, 0);
	fd = openat(folder, DRAFT, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return false;
	written = write_all(fd, xml, strlen(xml)) == 0 &&
		  fchown(fd, original->st_uid, original->st_gid) == 0 &&
		  fchmod(fd, original->st_mode & ACCESSPERMS) == 0 && fsync(fd) == 0;
	close(fd);
	return written && renameat(folder, DRAFT, folder, COPY) == 0 && fsync(folder) == 0;
}

void zimbra_localconfig_keep_copy(const struct zimbra_config *zimbra)
{
	struct stat facts;
	const char *xml = read_file(zimbra, ZIMBRA_LOCALCONFIG, &facts);
	int folder = is_complete(xml) ? open_in_conf(zimbra, "") : -1;

	if (folder < 0)
		return;
	if (!write_copy(folder, xml, &facts))
		fprintf(stderr, "cannot write conf/" COPY ": %s\n", strerror(errno));
	close(folder);
}

void zimbra_localconfig_explain_damage(struct driver_context *context)
{
	const struct zimbra_config *zimbra = &context->resource->zimbra;
	struct stat facts;
	bool has_copy = is_complete(read_file(zimbra, COPY, &facts));

	if (is_complete(read_file(zimbra, ZIMBRA_LOCALCONFIG, &facts)) ||
	    facts.st_size >= FILE_SIZE || (facts.st_mode == 0 && !has_copy))
		return;
	driver_say(context, "conf/" ZIMBRA_LOCALCONFIG " is damaged. Run ");
	driver_append_partial_start(context);
	/* Not as root: the file may be a link. -f replaces one that the user cannot write. */
	if (has_copy)
		text_append(context->text, sizeof(context->text),
			    ", `runuser -u %s -- cp -pf %s/conf/" ZIMBRA_LOCALCONFIG "{.zcsmgr,}`",
			    zimbra->user, zimbra->directory);
	else
		text_append(context->text, sizeof(context->text), ", restore it from a backup,");
	text_append(context->text, sizeof(context->text), " and `zcsmgr start %s`",
		    context->service->name);
}
