/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The versions of DRBD's module and tools, and the configuration of its resources. */
#include <stdio.h>
#include <string.h>

#include "drbd_tool.h"
#include "host_internal.h"
#include "proc.h"
#include "text.h"

/* Finds the value after a key, up to the end of its line; "" if there is none. */
static void get_value(const char *output, const char *key, char *value, size_t size)
{
	const char *at = text_after(output, key);

	snprintf(value, size, "%.*s", (int)strcspn(at, "\r\n"), at);
}

/* Reports the version of the loaded module, or of the one that would be loaded. */
static void add_module(struct host *host)
{
	static const char *const argv[] = {"modinfo", "-F", "version", "drbd", NULL};
	char version[64];

	if (!proc_kernel_line(version, sizeof(version), "/sys/module/drbd/version"))
		host_run(argv, version, sizeof(version));
	version[strcspn(version, "\r\n")] = '\0';
	host_add(host, "module", "drbd", version);
	version[strcspn(version, ".")] = '\0';
	if (*version)
		host_add(host, "major", "drbd", version);
}

/* Whether a line of the dump is left out of the digest. DRBD 9 names each connection after the
   peer, so that line differs between nodes. Different secrets are noticed anyway: DRBD does not
   connect. */
static bool is_own(const char *line)
{
	line += strspn(line, " \t");
	return strncmp(line, "_name ", strlen("_name ")) == 0 || strstr(line, "shared-secret");
}

/* `drbdadm dump` prints the same text no matter how the files are written. Its warnings come first
   and are skipped, since they may apply only to this host. */
static void add_resource(struct host *host, const char *name, struct drbd_result *result)
{
	char text[HOST_DIGEST_SIZE], *rest, *line;
	struct host_lines lines = {0};

	if (drbd_tool_dump(name, HOST_COMMAND_MS, result) != 0)
		return; /* `check` of the resource explains why */
	rest = strstr(result->output, "\nresource ");
	while ((line = strsep(&rest, "\n")) != NULL)
		if (!is_own(line))
			host_lines_add(&lines, &host->key, line);
	host_lines_write(&lines, text);
	host_add(host, "drbd", name, text);
}

void host_drbd(struct host *host)
{
	static struct drbd_result result;
	const struct resource_config *resource = host_find(host, RESOURCE_DRBD);
	char version[64];

	if (!resource)
		return;
	add_module(host);
	if (drbd_tool_call("drbdadm", "--version", NULL, HOST_COMMAND_MS, &result) == 0) {
		get_value(result.output, "DRBDADM_VERSION=", version, sizeof(version));
		host_add(host, "version", "drbd-utils", version);
	}
	for (unsigned i = 0; i < host->config->service_count; i++) {
		const struct resource_config *first = &host->config->services[i].resources[0];

		if (first->type == RESOURCE_DRBD)
			config_each(name, first->drbd.resources)
				add_resource(host, name, &result);
	}
}
