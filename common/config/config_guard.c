/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_guard.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "harmless.h"
#include "redact.h"
#include "text.h"

/* Not `credentials=FILE`, which is the way to keep the password out of this file. */
static bool has_mount_password(const char *options)
{
	return strcasestr(options, "pass") || strcasestr(options, "secret=") ||
	       strcasestr(options, "token=");
}

static bool has_secret_options(const struct resource_config *resource)
{
	char name[CONFIG_NAME_SIZE];

	if (config_checks_have_secrets(&resource->checks))
		return true;
	if (resource->type == RESOURCE_FILESYSTEM)
		return has_mount_password(resource->filesystem.options) ||
		       redact_finds_password(resource->filesystem.device);
	if (resource->type != RESOURCE_OCF)
		return false;
	config_each(option, resource->ocf.options) {
		snprintf(name, sizeof(name), "%.*s", (int)strcspn(option, "="), option);
		if (harmless_never(name) || redact_finds_password(option))
			return true;
	}
	return false;
}

bool config_guard_has_secrets(const struct config *config)
{
	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].resource_count; j++)
			if (has_secret_options(&config->services[i].resources[j]))
				return true;
	for (unsigned i = 0; i < config->fencing_count; i++)
		for (unsigned j = 0; j < config->fencing[i].option_count; j++)
			if (harmless_never(config->fencing[i].options[j].name) ||
			    redact_finds_password(config->fencing[i].options[j].value))
				return true;
	return false;
}

/* ---- paths ---------------------------------------------------------------------------------- */

/* In a sticky directory, such as /tmp, other users cannot replace a file of root. */
static bool only_root_writes(const char *path)
{
	struct stat found;

	if (stat(path, &found) != 0)
		return true; /* the code that opens it reports that it is missing */
	if (found.st_uid != 0 && found.st_uid != geteuid())
		return false;
	return !(found.st_mode & (S_IWGRP | S_IWOTH)) ||
	       (S_ISDIR(found.st_mode) && (found.st_mode & S_ISVTX));
}

static bool guard_all(char *path, char *place, size_t size)
{
	for (char *slash; (slash = strrchr(path, '/')) != NULL; *slash = '\0') {
		if (only_root_writes(path))
			continue;
		snprintf(place, size, "%s", path);
		return false;
	}
	return true;
}

/* Checks the path as it is written, and the one that its symbolic links lead to. */
bool config_guard_path(const char *path, char *place, size_t size)
{
	char named[PATH_MAX], real[PATH_MAX];

	snprintf(named, sizeof(named), "%s", path);
	return guard_all(named, place, size) &&
	       (!realpath(path, real) || guard_all(real, place, size));
}

/* ---- the configuration ---------------------------------------------------------------------- */

enum config_exposure config_guard_file(const struct config *config, char *text, size_t size)
{
	const char *path = config->path;
	char place[CONFIG_PATH_SIZE];

	text[0] = '\0';
	if (config->owner != 0 && config->owner != geteuid()) {
		snprintf(text, size,
			 "the file is owned by UID %u, who could run any program as root. Run "
			 "`chown root:root %s && chmod 600 %s`",
			 (unsigned)config->owner, text_shell_word(path), text_shell_word(path));
		return CONFIG_WRITABLE;
	}
	if (config->mode & (S_IWGRP | S_IWOTH)) {
		snprintf(text, size,
			 "the file is writable by non-root users (mode %03o), who could run any "
			 "program as root. Run `chown root:root %s && chmod 600 %s`",
			 (unsigned)config->mode & 0777, text_shell_word(path),
			 text_shell_word(path));
		return CONFIG_WRITABLE;
	}
	if (!config_guard_path(path, place, sizeof(place))) {
		snprintf(text, size,
			 "%s is writable by non-root users, who could replace the file. Run `chown "
			 "root:root %s && chmod go-w %s`",
			 place, text_shell_word(place), text_shell_word(place));
		return CONFIG_WRITABLE;
	}
	if ((config->mode & (S_IRGRP | S_IROTH)) && config_guard_has_secrets(config)) {
		snprintf(text, size,
			 "the file contains passwords and is readable by non-root users (mode "
			 "%03o). Run `chmod 600 %s`",
			 (unsigned)config->mode & 0777, text_shell_word(path));
		return CONFIG_READABLE;
	}
	return CONFIG_GUARDED;
}
