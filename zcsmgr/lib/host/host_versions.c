/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The versions of zcsmgr, corosync, the operating system and Zimbra's packages. */
#include <stdio.h>
#include <string.h>

#include "host_internal.h"
#include "host_packages.h"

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

/* Reads ID="debian" and VERSION_ID="12". Zimbra's packages are built for one release. */
static void add_system(struct host *host)
{
	char line[256], id[64] = "", version[64] = "", text[HOST_VALUE_SIZE];
	FILE *file = fopen("/etc/os-release", "re");

	if (!file)
		return;
	while (fgets(line, sizeof(line), file)) {
		sscanf(line, "ID=%*[\"]%63[^\"\n]", id);
		sscanf(line, "ID=%63[^\"\n]", id);
		sscanf(line, "VERSION_ID=%*[\"]%63[^\"\n]", version);
		sscanf(line, "VERSION_ID=%63[^\"\n]", version);
	}
	fclose(file);
	snprintf(text, sizeof(text), "%s %s", id, version);
	host_add(host, "version", "system", text);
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
