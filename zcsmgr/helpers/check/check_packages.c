/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks that Zimbra's packages are held, completely installed, and on the replica. Each node has
 * its own package database, but their files are on the replicated disk. So a routine upgrade of the
 * system would change a running Zimbra, or write into the standby's empty mount point.
 */
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "check_subjects.h"
#include "cleanup.h"
#include "field.h"
#include "host.h"
#include "host_packages.h"
#include "process.h"
#include "user_file.h"

#define OBJECT	 "Zimbra's packages"
#define PATTERN	 "'" HOST_PACKAGES_PATTERN "'"
#define APT_HOLD "apt-mark hold " PATTERN
#define MANUAL	 ZCSMGR_DOC_DIR "/zimbra.md"
/* dnf adds no lock if one already matches the pattern. */
#define DNF_HOLD                                                                                   \
	"dnf install python3-dnf-plugin-versionlock; dnf versionlock delete " PATTERN              \
	"; dnf versionlock add " PATTERN

/* The files of admin/verbs/zimbra_update/contents.py and installer.py. */
#define HOME	   "/opt/zimbra"
#define VERSIONS   HOME "/.zcsmgr-packages"
#define FILES	   HOME "/.zcsmgr-files"
#define UNDONE	   HOME "/.zcsmgr-undone"
#define UNFINISHED "/var/lib/zcsmgr/zimbra-installer.json"

enum { REPLICA_MS = 10 * 1000 };

static void check_holds(struct check *check, const struct host_packages *packages)
{
	const char *example = NULL;
	unsigned count = 0;

	for (unsigned i = 0; i < packages->count; i++)
		if (!packages->all[i].held && count++ == 0)
			example = packages->all[i].name;
	if (count == 0)
		check_report_add(check, FINDING_OK, OBJECT, "%u installed, all held",
				 packages->count);
	else
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "%u of %u not held, such as %s, so an upgrade of the system would "
				 "patch Zimbra on this node alone. Run `%s`, and install patches "
				 "as described in " MANUAL,
				 count, packages->count, example,
				 packages->from_rpm ? DNF_HOLD : APT_HOLD);
}

static void check_finished(struct check *check, const struct host_packages *packages)
{
	for (unsigned i = 0; i < packages->count; i++) {
		if (!packages->all[i].unfinished)
			continue;
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "the installation of %s is unfinished. See \"If an update fails\" "
				 "in " MANUAL,
				 packages->all[i].name);
		return;
	}
}

/* NULL if the replica has exactly the node's packages. zimbra-core names the release, so it is the
   best example. */
static const char *find_difference(json_t *replica, json_t *node)
{
	const char *name, *found = NULL;
	json_t *version;

	json_object_foreach(node, name, version) {
		if (!json_equal(version, json_object_get(replica, name)) &&
		    (!found || strcmp(name, "zimbra-core") == 0))
			found = name;
	}
	json_object_foreach(replica, name, version) {
		if (!found && !json_object_get(node, name))
			found = name;
	}
	return found;
}

static void report_difference(int fd, const char *name, const char *on_replica, const char *on_node)
{
	char arguments[sizeof(" --package ") + 95] = "";

	if (strcmp(name, "zimbra-core") == 0)
		snprintf(arguments, sizeof(arguments), " INSTALLER");
	else if (!*on_node)
		snprintf(arguments, sizeof(arguments), " --package %.95s", name);
	check_child_report_cause(
		fd, FINDING_WARNING, RISK_PACKAGES, NULL,
		"the replicated disk and the active node differ, such as in %.95s (%.60s on the "
		"disk, %.60s on the node). Run `zcsmgr zimbra-update%s` on the active node%s",
		name, *on_replica ? on_replica : "none", *on_node ? on_node : "none", arguments,
		*on_node ? "" : "; without the option if you have removed that package");
}

static json_t *load(const char *path)
{
	auto_close int file = user_file_open(path, O_RDONLY);

	return json_loadfd(file, 0, NULL);
}

/* An undo leaves the newer packages on the nodes. Gives `node` the replica's versions in their
   place, and returns one of their names, or NULL. */
static const char *discount_undone(json_t *undone, json_t *replica, json_t *node)
{
	const char *name, *found = NULL;
	json_t *version;

	json_object_foreach(undone, name, version) {
		json_t *earlier = json_object_get(replica, name);

		if (*field_text(undone, name) && *field_text(node, name) &&
		    (!found || strcmp(name, "zimbra-patch") == 0))
			found = name;
		if (strcmp(field_text(undone, name), field_text(node, name)) != 0)
			continue;
		if (earlier)
			json_object_set(node, name, earlier);
		else
			json_object_del(node, name);
	}
	return found;
}

static void compare_record(int fd, const struct host_packages *packages)
{
	json_auto_t *replica = load(VERSIONS), *undone = load(UNDONE), *node = json_object();
	const char *name, *undone_name;

	for (unsigned i = 0; i < packages->count; i++)
		json_object_set_new(node, packages->all[i].name,
				    json_string(packages->all[i].version));
	undone_name = discount_undone(undone, replica, node);
	name = find_difference(replica, node);
	if (name && json_is_object(replica))
		report_difference(fd, name, field_text(replica, name), field_text(node, name));
	else if (name || access(FILES, F_OK) != 0)
		check_child_report(
			fd, FINDING_WARNING,
			"the replicated disk has no verified record of its packages, so it may "
			"lack a patch. The next `zcsmgr zimbra-update` on the active node makes "
			"one");
	else if (undone_name)
		check_child_report(fd, FINDING_WARNING,
				   "the update to %.95s %.60s was undone, so Zimbra lacks its "
				   "fixes until a newer patch is published",
				   undone_name, field_text(undone, undone_name));
	else
		check_child_report(fd, FINDING_OK, "the replicated disk has the same versions");
}

/* Runs in a child, because the disk may be frozen. */
static void check_replica(int fd, void *packages)
{
	const struct process_record done = {.kind = PROCESS_OUTCOME};

	if (access(HOME "/conf/localconfig.xml", F_OK) == 0)
		compare_record(fd, packages);
	process_send(fd, &done);
}

/* The installer may have purged the sudo rules. An error of a resource makes failover "not ready".
 */
static void check_installer(struct check *check, const struct service_config *service)
{
	char object[2 * CONFIG_NAME_SIZE];

	for (unsigned i = 0; i < service->resource_count; i++) {
		if (service->resources[i].type != RESOURCE_ZIMBRA || access(UNFINISHED, F_OK) != 0)
			continue;
		snprintf(object, sizeof(object), "%s/%s", service->name,
			 service->resources[i].name);
		check_report_add(
			check, FINDING_ERROR, object,
			"Zimbra's installer has not finished, so Zimbra may not start on this "
			"node. "
			"Unless it is still running, repeat `zcsmgr zimbra-update INSTALLER`");
	}
}

void check_packages(struct check *check)
{
	static struct host_packages packages;

	if (!host_runs_zimbra(check->config, check->node))
		return;
	for (unsigned i = 0; i < check->config->service_count; i++)
		check_installer(check, &check->config->services[i]);
	if (!host_packages_read(&packages)) {
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "not checked or compared: the package database did not answer. "
				 "Unless Zimbra is being updated, run `%s " PATTERN "` to see why",
				 packages.from_rpm ? "rpm -qa" : "dpkg-query -W");
	} else if (packages.count > 0) {
		check_holds(check, &packages);
		check_finished(check, &packages);
		check_child_run(check, OBJECT, check_replica, &packages, REPLICA_MS);
	}
}
