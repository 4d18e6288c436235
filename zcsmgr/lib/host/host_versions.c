/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The versions of zcsmgr, corosync, the operating system and Zimbra's packages. */
#include <stdio.h>
#include <string.h>

#include "host_internal.h"
#include "host_packages.h"

enum { VALUE_SIZE = 64 };

/* Reads "Corosync Cluster Engine, version '3.1.7'". */
static void add_corosync(struct host *host)
{
	static const char *const argv[] = {"corosync", "-v", NULL};
	char output[512], *version, *end;

	host_run(argv, output, sizeof(output));
	version = strchr(output, '\'');
	end = version ? strchr(version + 1, '\'') : NULL;
	if (!end)
		return;
	*end = '\0';
	host_add(host, "version", "corosync", version + 1);
}

/* Reads the value of KEY=VALUE, which may be quoted. Keeps `value` if the line has another key. */
static void read_value(const char *line, const char *key, char value[VALUE_SIZE])
{
	if (strncmp(line, key, strlen(key)) != 0)
		return;
	line += strlen(key);
	line += strspn(line, "\"'");
	snprintf(value, VALUE_SIZE, "%.*s", (int)strcspn(line, "\"'\r\n"), line);
}

/* Programs and data on the shared disk fit one major release. The rebuilds of Enterprise Linux have
   a common PLATFORM_ID, and Ubuntu's VERSION_ID has no minor part. */
static void add_system(struct host *host)
{
	char id[VALUE_SIZE] = "", version[VALUE_SIZE] = "", platform[VALUE_SIZE] = "";
	char line[256], text[HOST_VALUE_SIZE];
	FILE *file = fopen("/etc/os-release", "re");

	if (!file)
		return;
	while (fgets(line, sizeof(line), file)) {
		read_value(line, "ID=", id);
		read_value(line, "VERSION_ID=", version);
		read_value(line, "PLATFORM_ID=", platform);
	}
	fclose(file);
	snprintf(text, sizeof(text), "%s %s", id, version);
	host_add(host, "version", "system", text);
	if (strcmp(id, "ubuntu") != 0)
		text[strcspn(text, ".")] = '\0';
	if (host_find(host, RESOURCE_FILESYSTEM)) /* a witness may run any release */
		host_add(host, "major", "system", *platform ? platform : text);
}

/* If the query fails, no fact is added, so that the packages do not count as missing. */
static void add_packages(struct host *host)
{
	static struct host_packages packages;

	if (!host_packages_read(&packages))
		return;
	host_add(host, "package", "zimbra-core", "");
	for (unsigned i = 0; i < packages.count; i++)
		host_add(host, "package", packages.all[i].name, packages.all[i].version);
}

void host_versions(struct host *host)
{
	host_add(host, "version", "zcsmgr", ZCSMGR_VERSION);
	add_corosync(host);
	add_system(host);
	if (host_find(host, RESOURCE_ZIMBRA))
		add_packages(host);
}
