/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Collects the secrets in the options of resources and fence agents; see redact.h. */
#include <stdio.h>
#include <string.h>

#include "harmless.h"
#include "redact.h"
#include "redact_marks.h"

/* A key of `secrets` is a text to hide; its value says whether also within a longer word. */
static void add(json_t *secrets, const char *secret, size_t length, bool within_words)
{
	char key[CONFIG_PATH_SIZE];

	snprintf(key, sizeof(key), "%.*s", (int)length, secret);
	if (*key && !json_is_true(json_object_get(secrets, key)))
		json_object_set_new_nocheck(secrets, key, json_boolean(within_words));
}

/* A tool may print only a part of a value: one argument, or the token of a URL. */
static void add_parts(json_t *secrets, const char *value, const char *separators)
{
	while (*value) {
		size_t length = strcspn(value, separators);
		bool is_name = value[length] == '=' && !strchr("=" BLANKS, value[length + 1]);
		char part[CONFIG_PATH_SIZE];

		snprintf(part, sizeof(part), "%.*s", (int)length, value);
		if (part[0] == '-' && part[1] != '-' && length > 2) /* as mysql's -pPASSWORD */
			add(secrets, part + 2, length - 2 < WORD_LENGTH ? 0 : length - 2, false);
		else if (part[0] != '-' && !is_name && !redact_is_ordinary(part, length) &&
			 !harmless_anywhere(part))
			add(secrets, part, length, false);
		value += length + (value[length] != '\0');
	}
}

/* What has the form of a secret within a value is one even if it is an ordinary word. */
static void add_announced(json_t *secrets, const char *value)
{
	char text[CONFIG_PATH_SIZE];
	bool hidden[CONFIG_PATH_SIZE] = {false};
	struct marks marks = {.text = text, .hidden = hidden};

	snprintf(text, sizeof(text), "%s", value);
	redact_mark_announced(&marks);
	for (const char *at = text; (at = strchr(at, ':')) != NULL; at++) {
		size_t length = strcspn(at + 1, "@/" BLANKS);

		if (at[1 + length] == '@')
			redact_mark(&marks, at + 1, at + 1 + length);
	}
	for (size_t at = 0, length = 0; text[at]; at += length > 0 ? length : 1) {
		for (length = 0; hidden[at + length];)
			length++;
		add(secrets, text + at, length, length >= WORD_LENGTH);
	}
}

void redact_add_option(json_t *secrets, const char *name, const char *value)
{
	size_t length = strlen(value);

	if (harmless_option(name, value))
		return;
	if (harmless_never(name) || length >= WORD_LENGTH)
		add(secrets, value, length,
		    length >= WORD_LENGTH &&
			    (harmless_never(name) || !redact_is_ordinary(value, length)));
	add_announced(secrets, value);
	add_parts(secrets, value, BLANKS QUOTES "=,;&");
	if (strpbrk(value, ":@%"))
		add_parts(secrets, value, BLANKS QUOTES "=,;&:@/?#%");
}

/* "name=value", or a value alone. */
static void add_assignment(json_t *secrets, const char *option, size_t length)
{
	char name[CONFIG_NAME_SIZE + CONFIG_PATH_SIZE], *sign;

	snprintf(name, sizeof(name), "%.*s", (int)length, option);
	sign = strchr(name, '=');
	if (sign)
		*sign = '\0';
	redact_add_option(secrets, sign ? name : "", sign ? sign + 1 : name);
}

void redact_add_mount_options(json_t *secrets, const char *options)
{
	bool after_secret = false;

	while (*options) {
		size_t length = strcspn(options, ",");
		bool has_value = memchr(options, '=', length) != NULL;
		bool harmless = harmless_mount_option(options, length);

		/* A misspelt flag must be named in errors, but not the rest of a password. */
		if (!harmless && (has_value || after_secret))
			add_assignment(secrets, options, length);
		if (length > 0)
			after_secret = !harmless && (has_value || after_secret);
		options += length + (options[length] == ',');
	}
}

void redact_resource(const struct resource_config *resource, char *text)
{
	json_auto_t *secrets = NULL;

	if (!*text) /* as in every OK report of a monitor */
		return;
	secrets = json_object();
	if (resource->type == RESOURCE_OCF)
		config_each(option, resource->ocf.options)
			add_assignment(secrets, option, strlen(option));
	if (resource->type == RESOURCE_FILESYSTEM) {
		redact_add_mount_options(secrets, resource->filesystem.options);
		add_announced(secrets, resource->filesystem.device);
	}
	redact_secrets(secrets, text);
}

void redact_fencing(const struct fencing_config *fencing, char *text)
{
	json_auto_t *secrets = json_object();

	for (unsigned i = 0; i < fencing->option_count; i++)
		redact_add_option(secrets, fencing->options[i].name, fencing->options[i].value);
	redact_secrets(secrets, text);
}
