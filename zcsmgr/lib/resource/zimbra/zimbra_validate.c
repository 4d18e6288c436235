/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_validate.h"

#include "all_bytes.h"
#include "boot_unit.h"
#include "health_endpoints.h"
#include "user_file.h"
#include "zimbra_control.h"
#include "zimbra_last_start.h"
#include "zimbra_parallel.h"
#include "zimbra_validate_data.h"

#include <fcntl.h>
#include <netdb.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum {
	LOCALCONFIG_SIZE = 256 * 1024, /* normally about 10 kB */
	NAME_SIZE = 256,
};

static void validate_user(const struct driver_context *context, struct driver_report *report)
{
	const char *name = context->resource->zimbra.user;
	const struct passwd *user = getpwnam(name);

	if (!user) {
		driver_report(report, FINDING_ERROR,
			      "user %s does not exist; install the Zimbra packages on this node "
			      "too, with the same uid as on the other nodes",
			      name);
	} else if (user->pw_uid == 0) {
		driver_report(report, FINDING_ERROR,
			      "user %s is root, but Zimbra does not run as root; set 'user' to the "
			      "Zimbra user",
			      name);
	} else {
		driver_report(report, FINDING_OK,
			      "user %s has uid %u and gid %u, which must be the same on every node",
			      name, user->pw_uid, user->pw_gid);
	}
}

static void validate_boot_service(struct driver_report *report)
{
	char command[96];

	if (boot_unit_find("zimbra.service", command, sizeof(command)))
		driver_report(report, FINDING_ERROR,
			      "Zimbra is enabled at boot and would start outside of zcsmgr; "
			      "disable it: `%s`",
			      command);
	else
		driver_report(report, FINDING_OK, "Zimbra is not enabled at boot");
}

static void validate_directory(const struct driver_context *context, struct driver_report *report)
{
	const char *directory = context->resource->zimbra.directory;
	const struct filesystem_config *filesystem = zimbra_control_filesystem(context);
	char why[200];

	if (!filesystem) {
		driver_report(report, FINDING_ERROR,
			      "%.100s is not on a filesystem resource of this service, so mail "
			      "would stay on this node after a failover; add a filesystem resource "
			      "before Zimbra",
			      directory);
	} else if (zimbra_control_exists(context, why, sizeof(why))) {
		driver_report(report, FINDING_OK, "%.100s/bin/zmcontrol exists", directory);
	} else if (strstr(why, "not mounted")) {
		/* The file system is mounted only on the active node. */
		driver_report(report, FINDING_OK, "%s; zmcontrol is checked on the active node",
			      why);
	} else {
		driver_report(report, FINDING_ERROR, "%s", why);
	}
}

/* ---- Zimbra's host name --------------------------------------------------------------------- */

int zimbra_validate_server_name(const char *xml, char *name, size_t size)
{
	const char *key = strstr(xml, "name=\"zimbra_server_hostname\"");
	const char *end = key ? strstr(key, "</key>") : NULL;
	const char *value = key ? strstr(key, "<value>") : NULL;
	size_t length;

	if (!value || !end || value > end)
		return -1;
	value += strlen("<value>");
	value += strspn(value, " \t\r\n");
	length = strcspn(value, " \t\r\n<");
	if (length == 0 || length >= size)
		return -1;
	memcpy(name, value, length);
	name[length] = '\0';
	return 0;
}

static int read_server_name(const struct driver_context *context, char *name, size_t size)
{
	static char xml[LOCALCONFIG_SIZE];
	char path[CONFIG_PATH_SIZE + 32];
	ssize_t length;
	int fd;

	snprintf(path, sizeof(path), "%s/conf/localconfig.xml",
		 context->resource->zimbra.directory);
	fd = user_file_open(path, O_RDONLY);
	if (fd < 0)
		return -1;
	length = read_all(fd, xml, sizeof(xml) - 1);
	close(fd);
	xml[length > 0 ? length : 0] = '\0';
	return zimbra_validate_server_name(xml, name, size);
}

static bool is_of_service(const struct service_config *service, const struct sockaddr *address)
{
	config_each_resource(resource, service, RESOURCE_ADDRESS)
		if (health_endpoints_is_address(&resource->address, address))
			return true;
	return false;
}

static bool resolves_to_service(const struct driver_context *context, const char *name)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
	struct addrinfo *found = NULL;
	bool ours = false;

	if (getaddrinfo(name, NULL, &hints, &found) != 0)
		return false;
	for (const struct addrinfo *each = found; each && !ours; each = each->ai_next)
		ours = is_of_service(context->service, each->ai_addr);
	freeaddrinfo(found);
	return ours;
}

/* The name is in a file on the shared disk, so it is checked only where that is mounted. */
static void validate_name(const struct driver_context *context, struct driver_report *report)
{
	char name[NAME_SIZE];

	if (!config_next_resource(context->service, RESOURCE_ADDRESS, NULL) ||
	    read_server_name(context, name, sizeof(name)) != 0)
		return;
	if (resolves_to_service(context, name)) {
		driver_report(report, FINDING_OK,
			      "zimbra_server_hostname %.150s resolves to the VIP", name);
		return;
	}
	driver_report(report, FINDING_ERROR,
		      "zimbra_server_hostname %.100s does not resolve to the VIP on this node; add "
		      "it to DNS or /etc/hosts on every node",
		      name);
}

static void validate_start(const struct driver_context *context, struct driver_report *report)
{
	char why[ZIMBRA_WHY_SIZE];

	if (!zimbra_installed_is_known(context, why))
		driver_report(report, FINDING_WARNING, "start = \"parallel\" has no effect: %s",
			      why);
	else if (config_site_vip(context->service))
		driver_report(report, FINDING_OK,
			      "the first start at another site uses zmcontrol's order, because the "
			      "VIP changes");
	else if (!zimbra_last_start_is_current(context, why))
		driver_report(report, FINDING_OK, "the next start will use zmcontrol's order: %s",
			      why);
	else
		driver_report(report, FINDING_OK, "the generated files allow a parallel start");
}

void zimbra_validate(struct driver_context *context, struct driver_report *report)
{
	validate_user(context, report);
	validate_boot_service(report);
	validate_directory(context, report);
	validate_name(context, report);
	if (!zimbra_control_exists(context, NULL, 0)) {
		zimbra_port_conflicts_validate(&context->resource->zimbra, report);
		return;
	}
	if (zimbra_control_filesystem(context))
		zimbra_validate_data(context, report);
	if (zimbra_parallel_is_wanted(context))
		validate_start(context, report);
}
