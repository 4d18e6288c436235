/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds an agent by name, and suggests alternatives if there is none. */
#include "ocf_agent.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "text.h"

enum { NAMES = 512 }; /* the package resource-agents has some 120 */

const char *ocf_agent_root(void)
{
	const char *root = getenv("OCF_ROOT");

	return root && root[0] == '/' && strlen(root) < CONFIG_PATH_SIZE ? root : "/usr/lib/ocf";
}

/* The names in a folder, valid until the next call; the last one is NULL. */
static unsigned list(const char *folder, const char *names[NAMES + 1])
{
	static struct dirent **entries;
	static int count;
	unsigned used = 0;

	while (count > 0)
		free(entries[--count]);
	free(entries);
	entries = NULL;
	count = scandir(folder, &entries, NULL, alphasort);
	for (int i = 0; i < count && used < NAMES; i++)
		if (entries[i]->d_name[0] != '.')
			names[used++] = entries[i]->d_name;
	names[used] = NULL;
	return used;
}

static void suggest_providers(const char *root, const char *provider, char *why, size_t size)
{
	const char *names[NAMES + 1], *nearest;
	char folder[OCF_PATH_SIZE];

	snprintf(folder, sizeof(folder), "%s/resource.d", root);
	if (list(folder, names) == 0) {
		snprintf(why, size,
			 "no OCF agents found in %s; install the package resource-agents", folder);
		return;
	}
	nearest = text_nearest(provider, names);
	snprintf(why, size, "%s has no provider %s", folder, provider);
	if (nearest) {
		text_append(why, size, "; did you mean %s?", nearest);
		return;
	}
	text_append(why, size, "; available: ");
	for (unsigned i = 0; names[i]; i++)
		text_append(why, size, "%s%s", i ? ", " : "", names[i]);
}

/* Lists agents of the same name from other providers. */
static void suggest_other_providers(const char *root, const char *name, char *why, size_t size)
{
	const char *providers[NAMES + 1];
	char path[OCF_PATH_SIZE];

	snprintf(path, sizeof(path), "%s/resource.d", root);
	list(path, providers);
	for (unsigned i = 0; providers[i]; i++) {
		snprintf(path, sizeof(path), "%s/resource.d/%s/%s", root, providers[i], name);
		if (access(path, X_OK) == 0)
			text_append(why, size, "; found %s:%s", providers[i], name);
	}
}

static void suggest_agents(const char *root, const char *provider, const char *name, char *why,
			   size_t size)
{
	const char *names[NAMES + 1], *nearest;
	char folder[OCF_PATH_SIZE];

	snprintf(folder, sizeof(folder), "%s/resource.d/%s", root, provider);
	list(folder, names);
	snprintf(why, size, "%s has no agent %s", folder, name);
	nearest = text_nearest(name, names);
	if (nearest)
		text_append(why, size, "; did you mean %s:%s?", provider, nearest);
	suggest_other_providers(root, name, why, size);
	if (!strchr(why, ';'))
		text_append(why, size, "; install its package on every node");
}

bool ocf_agent_find(const struct ocf_config *ocf, char path[OCF_PATH_SIZE], char *why, size_t size)
{
	const char *root = ocf_agent_root(), *name = strchr(ocf->agent, ':') + 1;
	char provider[CONFIG_NAME_SIZE];
	struct stat facts;

	snprintf(provider, sizeof(provider), "%.*s", (int)(name - 1 - ocf->agent), ocf->agent);
	snprintf(path, OCF_PATH_SIZE, "%s/resource.d/%s", root, provider);
	if (stat(path, &facts) != 0 || !S_ISDIR(facts.st_mode)) {
		suggest_providers(root, provider, why, size);
		return false;
	}
	snprintf(path, OCF_PATH_SIZE, "%s/resource.d/%s/%s", root, provider, name);
	if (stat(path, &facts) != 0 || !S_ISREG(facts.st_mode)) {
		suggest_agents(root, provider, name, why, size);
		return false;
	}
	if (facts.st_mode & 0111)
		return true;
	snprintf(why, size, "%s is not executable; run `chmod 755 %s`", path,
		 text_shell_word(path));
	return false;
}
