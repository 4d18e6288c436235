/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_installed.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cleanup.h"
#include "text.h"
#include "user_file.h"
#include "zimbra_servers.h"

/* ---- files ---------------------------------------------------------------------------------- */

const struct filesystem_config *zimbra_installed_filesystem(const struct driver_context *context)
{
	const struct filesystem_config *found = NULL;
	const char *directory = context->resource->zimbra.directory;
	char target[CONFIG_PATH_SIZE] = "";

	/* Not realpath(): on a standby, the target of a symbolic link does not exist. */
	if (readlink(directory, target, sizeof(target) - 1) < 0)
		target[0] = '\0';
	config_each_resource(resource, context->service, RESOURCE_FILESYSTEM) {
		const struct filesystem_config *filesystem = &resource->filesystem;

		if (config_lies_in(directory, filesystem->directory) ||
		    config_lies_in(target, filesystem->directory))
			found = filesystem; /* a later one is mounted below those before it */
	}
	return found;
}

int zimbra_installed_open(const struct driver_context *context, const char *name, int flags)
{
	char path[CONFIG_PATH_SIZE + ZIMBRA_LINE_SIZE];

	snprintf(path, sizeof(path), "%s/%s", context->resource->zimbra.directory, name);
	return user_file_open(path, flags);
}

bool zimbra_installed_stat(const struct driver_context *context, const char *name,
			   struct stat *facts)
{
	auto_close int fd = zimbra_installed_open(context, name, O_PATH);

	return fd >= 0 && fstat(fd, facts) == 0;
}

FILE *zimbra_installed_lines(const struct driver_context *context, const char *name)
{
	int fd = zimbra_installed_open(context, name, O_RDONLY);
	FILE *file = fd >= 0 ? fdopen(fd, "r") : NULL;

	if (fd >= 0 && !file)
		close(fd);
	return file;
}

bool zimbra_installed_next_line(FILE *file, char line[ZIMBRA_LINE_SIZE])
{
	if (!file || !fgets(line, ZIMBRA_LINE_SIZE, file))
		return false;
	line[strcspn(line, "\r\n")] = '\0';
	return true;
}

void zimbra_installed_close(FILE **file)
{
	if (*file)
		fclose(*file);
}

bool zimbra_installed_refuse(char why[ZIMBRA_WHY_SIZE], const char *format, ...)
{
	text_format_arguments(why, ZIMBRA_WHY_SIZE, format);
	text_clean(why, ZIMBRA_WHY_SIZE, why, strlen(why));
	return false;
}

/* ---- services and version ------------------------------------------------------------------- */

static bool has_milter(const struct driver_context *context)
{
	char line[ZIMBRA_LINE_SIZE];

	zimbra_installed_each_line(line, context, "conf/mta_milter_options")
		if (strstr(line, "zimbraMilterServerEnabled=") == line && strstr(line, "TRUE"))
			return true;
	return false;
}

uint32_t zimbra_installed_servers(const struct driver_context *context)
{
	char line[ZIMBRA_LINE_SIZE];
	uint32_t set = 0;

	zimbra_installed_each_line(line, context, ZIMBRA_SERVICES_FILE)
		set |= zimbra_servers_of_service(line);
	if ((set & ZIMBRA_BIT(ZIMBRA_POSTFIX)) && has_milter(context))
		set |= ZIMBRA_BIT(ZIMBRA_MILTER);
	return set;
}

/* The installer logs each package: "1700000000: UPGRADED zimbra-core_10.0.8.GA.4518[...].deb". */
static bool is_known_version(const struct driver_context *context, char why[ZIMBRA_WHY_SIZE])
{
	char line[ZIMBRA_LINE_SIZE];
	unsigned major = 0, minor = 0, micro = 0;
	bool found = false;

	zimbra_installed_each_line(line, context, ".install_history")
		if (sscanf(line, "%*s %*s zimbra-core%*[-_]%4u.%4u.%4u", &major, &minor, &micro) ==
		    3)
			found = true;
	if (!found)
		return zimbra_installed_refuse(why, ".install_history names no version of Zimbra");
	if ((major == 8 && minor == 8 && micro == 15) || (major == 9 && minor == 0) ||
	    (major == 10 && minor <= 1))
		return true;
	return zimbra_installed_refuse(
		why, "Zimbra %u.%u.%u is not a known version (8.8.15, 9.0, 10.0, 10.1)", major,
		minor, micro);
}

bool zimbra_installed_is_known(const struct driver_context *context, char why[ZIMBRA_WHY_SIZE])
{
	/* zmcontrol skips these, or starts them last, so no server needs them. */
	static const char unneeded[] = "license-daemon syncshare vmware-ha";
	char line[ZIMBRA_LINE_SIZE];

	if (!is_known_version(context, why))
		return false;
	if (zimbra_installed_servers(context) == 0)
		return zimbra_installed_refuse(why, ZIMBRA_SERVICES_FILE " is missing or empty");
	zimbra_installed_each_line(line, context, ZIMBRA_SERVICES_FILE)
		if (line[0] && !zimbra_servers_of_service(line) &&
		    !zimbra_servers_lists(unneeded, line))
			return zimbra_installed_refuse(
				why, "service %s is enabled, and its dependencies are not known",
				line);
	return true;
}
