/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_generated.h"

#include <dirent.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "digest.h"
#include "zimbra_installed.h"

#define RULES_FILE "conf/zmconfigd.cf"

enum rule_side { TEMPLATES, TARGETS };

/* The rules are "SECTION name ..." and, below it, "REWRITE template target ...". */
static void visit_rules(const struct driver_context *context, enum rule_side side,
			const struct zimbra_generated_visitor *visitor)
{
	char line[ZIMBRA_LINE_SIZE], section[32], names[2][256];
	uint32_t readers = 0;

	zimbra_installed_each_line(line, context, RULES_FILE) {
		if (sscanf(line, " SECTION %31s", section) == 1)
			readers = zimbra_servers_of_section(section);
		else if (sscanf(line, " REWRITE %255s %255s", names[TEMPLATES], names[TARGETS]) ==
			 2)
			visitor->visit(context, names[side], readers, visitor->data);
	}
}

static void visit_directory(const struct driver_context *context, const char *name,
			    uint32_t readers, const struct zimbra_generated_visitor *visitor)
{
	int fd = zimbra_installed_open(context, name, O_RDONLY | O_DIRECTORY);
	DIR *directory = fd >= 0 ? fdopendir(fd) : NULL;
	const struct dirent *entry;
	char path[ZIMBRA_LINE_SIZE];

	while (directory && (entry = readdir(directory))) {
		snprintf(path, sizeof(path), "%s/%s", name, entry->d_name);
		if (entry->d_name[0] != '.')
			visitor->visit(context, path, readers, visitor->data);
	}
	if (directory)
		closedir(directory);
	else if (fd >= 0)
		close(fd);
}

void zimbra_generated_each(const struct driver_context *context,
			   const struct zimbra_generated_visitor *visitor)
{
	visit_rules(context, TARGETS, visitor);
	visitor->visit(context, "common/conf/main.cf", ZIMBRA_BIT(ZIMBRA_POSTFIX), visitor->data);
	visitor->visit(context, "conf/nginx.conf", ZIMBRA_BIT(ZIMBRA_NGINX), visitor->data);
	visit_directory(context, "conf/nginx/includes", ZIMBRA_BIT(ZIMBRA_NGINX), visitor);
}

/* Without localconfig.xml: zmconfigd polls its settings, as it does those in LDAP. */
void zimbra_generated_each_source(const struct driver_context *context,
				  const struct zimbra_generated_visitor *visitor)
{
	visitor->visit(context, ".install_history", ZIMBRA_STARTED_DIRECTLY, visitor->data);
	visitor->visit(context, RULES_FILE, ZIMBRA_STARTED_DIRECTLY, visitor->data);
	visit_rules(context, TEMPLATES, visitor);
	visit_directory(context, "conf/zmconfigd", ZIMBRA_BIT(ZIMBRA_POSTFIX), visitor);
	visit_directory(context, "conf/nginx/templates", ZIMBRA_BIT(ZIMBRA_NGINX), visitor);
}

/* The digests of the files are added up, because a directory has no fixed order. */
static void add_file(const struct driver_context *context, const char *name, uint32_t readers,
		     void *data)
{
	uint64_t *digests = data, digest = digest_add(DIGEST_OF_NOTHING, name, strlen(name));
	int fd = zimbra_installed_open(context, name, O_RDONLY);
	char block[4096];
	ssize_t count;

	if (fd < 0)
		return;
	while ((count = read(fd, block, sizeof(block))) > 0)
		digest = digest_add(digest, block, (size_t)count);
	close(fd);
	zimbra_servers_each(server, readers)
		digests[server] += digest;
}

void zimbra_generated_digests(const struct driver_context *context,
			      uint64_t digests[ZIMBRA_SERVERS])
{
	memset(digests, 0, ZIMBRA_SERVERS * sizeof(digests[0]));
	zimbra_generated_each(context, &(struct zimbra_generated_visitor){add_file, digests});
}

uint32_t zimbra_generated_changed(const struct driver_context *context,
				  const uint64_t before[ZIMBRA_SERVERS])
{
	uint64_t after[ZIMBRA_SERVERS];
	uint32_t changed = 0;

	zimbra_generated_digests(context, after);
	for (unsigned i = 0; i < ZIMBRA_SERVERS; i++)
		if (after[i] != before[i])
			changed |= ZIMBRA_BIT(i);
	return changed;
}
