/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_last_start.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "cleanup.h"
#include "digest.h"
#include "zimbra_generated.h"

#define FOLDER "log"
#define RECORD ".zcsmgr-start"
#define DRAFT  RECORD ".new"

static void describe_vips(const struct service_config *service, char line[ZIMBRA_LINE_SIZE])
{
	uint64_t sum = 0;

	config_each_resource(resource, service, RESOURCE_ADDRESS) {
		const struct address_config *address = &resource->address;

		sum += digest_add(DIGEST_OF_NOTHING, address->ip, strlen(address->ip));
	}
	snprintf(line, ZIMBRA_LINE_SIZE, "vips %016" PRIx64, sum);
}

/* ---- reading -------------------------------------------------------------------------------- */

static int64_t ms_of(struct timespec time)
{
	return (int64_t)time.tv_sec * 1000 + time.tv_nsec / 1000000;
}

struct generated {
	int64_t oldest_ms; /* wall clock */
	char *why;
	bool current;
};

/* By the inode's time: packages and `cp -p` install files with an old modification time. */
static void compare_source(const struct driver_context *context, const char *name, uint32_t readers,
			   void *data)
{
	struct generated *generated = data;
	struct stat facts;

	if (readers && zimbra_installed_stat(context, name, &facts) &&
	    ms_of(facts.st_ctim) > generated->oldest_ms)
		generated->current = zimbra_installed_refuse(
			generated->why, "%s is newer than the generated files", name);
}

static bool is_complete(const struct driver_context *context, struct generated *generated)
{
	char line[ZIMBRA_LINE_SIZE], vips[ZIMBRA_LINE_SIZE];
	unsigned count = 0;
	struct stat facts;

	describe_vips(context->service, vips);
	zimbra_installed_each_line(line, context, FOLDER "/" RECORD) {
		if (count++ == 0) {
			if (strcmp(line, vips) != 0)
				return zimbra_installed_refuse(generated->why,
							       "the VIP has changed");
			continue;
		}
		if (!zimbra_installed_stat(context, line, &facts) || facts.st_size == 0)
			return zimbra_installed_refuse(generated->why, "%s is missing or empty",
						       line);
		generated->oldest_ms = MIN(generated->oldest_ms, ms_of(facts.st_mtim));
	}
	return count > 1 ||
	       zimbra_installed_refuse(generated->why,
				       "this is the first start, or the last one did not complete");
}

/* As after `zcsmgr start --until`, when an administrator has changed settings in LDAP. Each start
   and stop of slapd changes the directory of its pid file. */
static bool has_ldap_run_since(const struct driver_context *context, int64_t generated_ms)
{
	struct stat ldap, record;

	return zimbra_installed_stat(context, "data/ldap/state/run", &ldap) &&
	       zimbra_installed_stat(context, FOLDER "/" RECORD, &record) &&
	       ms_of(ldap.st_mtim) > MAX(generated_ms, ms_of(record.st_mtim));
}

bool zimbra_last_start_is_current(const struct driver_context *context, char why[ZIMBRA_WHY_SIZE])
{
	struct generated generated = {.oldest_ms = INT64_MAX, .why = why, .current = true};

	if (!is_complete(context, &generated))
		return false;
	if (has_ldap_run_since(context, generated.oldest_ms))
		return zimbra_installed_refuse(
			why, "LDAP was started or stopped by hand, or by zmcontrol");
	zimbra_generated_each_source(
		context, &(struct zimbra_generated_visitor){compare_source, &generated});
	return generated.current;
}

/* ---- writing -------------------------------------------------------------------------------- */

static int open_folder(const struct driver_context *context)
{
	return zimbra_installed_open(context, FOLDER, O_RDONLY | O_DIRECTORY);
}

void zimbra_last_start_remove(const struct driver_context *context)
{
	auto_close int folder = open_folder(context);

	if (folder < 0)
		return;
	if (unlinkat(folder, RECORD, 0) == 0)
		fsync(folder);
}

void zimbra_last_start_touch(const struct driver_context *context)
{
	auto_close int folder = open_folder(context);

	if (folder < 0)
		return;
	utimensat(folder, RECORD, NULL, AT_SYMLINK_NOFOLLOW);
}

struct draft {
	int fd;
	time_t begin;
	int error;
};

/* zmconfigd does not sync its files. A power failure soon after the start would leave them empty.
 */
static void add_file(const struct driver_context *context, const char *name, uint32_t readers,
		     void *data)
{
	struct draft *draft = data;
	auto_close int fd = readers ? zimbra_installed_open(context, name, O_RDONLY) : -1;
	struct stat facts;

	if (fd < 0)
		return;
	if (fstat(fd, &facts) == 0 && facts.st_size > 0 && facts.st_mtime >= draft->begin &&
	    (fsync(fd) != 0 || dprintf(draft->fd, "%s\n", name) < 0))
		draft->error = errno;
}

/* Nor does zmcontrol sync its list of services. */
static void sync_services(const struct driver_context *context)
{
	auto_close int fd = zimbra_installed_open(context, ZIMBRA_SERVICES_FILE, O_RDONLY);

	if (fd < 0)
		return;
	fsync(fd);
}

/* Returns 0 or an error number. */
static int write_draft(const struct driver_context *context, int folder, time_t begin)
{
	struct draft draft = {.begin = begin};
	char vips[ZIMBRA_LINE_SIZE];

	unlinkat(folder, DRAFT, 0);
	draft.fd = openat(folder, DRAFT, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
	if (draft.fd < 0)
		return errno;
	describe_vips(context->service, vips);
	if (dprintf(draft.fd, "%s\n", vips) < 0)
		draft.error = errno;
	zimbra_generated_each(context, &(struct zimbra_generated_visitor){add_file, &draft});
	if (fsync(draft.fd) != 0)
		draft.error = errno;
	close(draft.fd);
	return draft.error;
}

void zimbra_last_start_write(const struct driver_context *context, time_t begin)
{
	auto_close int folder = open_folder(context);
	int error;

	if (folder < 0)
		return;
	sync_services(context);
	error = write_draft(context, folder, begin);
	if (error == 0 && (renameat(folder, DRAFT, folder, RECORD) != 0 || fsync(folder) != 0))
		error = errno;
	if (error != 0)
		fprintf(stderr, "cannot write " FOLDER "/" RECORD ": %s\n", strerror(error));
}
