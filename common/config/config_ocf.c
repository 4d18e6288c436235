/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_ocf.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* ---- the agent ------------------------------------------------------------------------------ */

/* Strict, because the name becomes part of a path. */
static bool is_name(const char *name, size_t length)
{
	if (length == 0 || length >= CONFIG_NAME_SIZE || name[0] == '.' || name[0] == '-')
		return false;
	for (size_t i = 0; i < length; i++)
		if (!isalnum((unsigned char)name[i]) && !strchr("_-.", name[i]))
			return false;
	return true;
}

int config_ocf_read_agent(struct reader *reader, const config_setting_t *setting, char *agent,
			  size_t size)
{
	char text[CONFIG_PATH_SIZE];
	const char *name = text, *colon;

	if (reader_text(reader, setting, text, sizeof(text)) != 0)
		return -1;
	if (strncmp(name, "ocf:", 4) == 0 && strchr(name + 4, ':'))
		name += name[4] == ':' ? 5 : 4; /* some tools show two colons there */
	colon = strchr(name, ':');
	if (!colon || !is_name(name, (size_t)(colon - name)) ||
	    !is_name(colon + 1, strlen(colon + 1)))
		return reader_fail(reader, setting,
				   "'agent' is '%s'; give the provider and the name of an OCF "
				   "resource agent, such as \"heartbeat:nginx\"",
				   text);
	snprintf(agent, size, "%s", name);
	return 0;
}

/* ---- its options ---------------------------------------------------------------------------- */

/* Returns the option whose name sorts next after the given one, or NULL. */
static const config_setting_t *next_option(const config_setting_t *group, const char *after)
{
	const config_setting_t *next = NULL;

	reader_each(option, group) {
		const char *name = config_setting_name(option);

		if (strcmp(name, after) > 0 &&
		    (!next || strcmp(name, config_setting_name(next)) < 0))
			next = option;
	}
	return next;
}

/* Booleans become "true" and "false", as they are written for Pacemaker. Agents compare with "true"
   as often as with "1". */
static int read_value(struct reader *reader, const config_setting_t *option, char *value,
		      size_t size)
{
	const config_setting_t *setting = reader_of_node(reader, option);

	if (!setting)
		return -1;
	if (config_setting_type(setting) != CONFIG_TYPE_BOOL)
		return reader_option(reader, setting, value, size);
	snprintf(value, size, "%s", config_setting_get_bool(setting) ? "true" : "false");
	return 0;
}

static int add_option(struct reader *reader, const config_setting_t *option, char *options,
		      size_t size, size_t *used)
{
	const char *name = config_setting_name(option);
	char value[CONFIG_PATH_SIZE];
	int length;

	if (strlen(name) >= CONFIG_NAME_SIZE)
		return reader_fail(reader, option,
				   "the option '%.20s...' is too long; at most %d characters are "
				   "allowed",
				   name, CONFIG_NAME_SIZE - 1);
	if (read_value(reader, option, value, sizeof(value)) != 0)
		return -1;
	length = snprintf(options + *used, size - *used, "%s=%s", name, value);
	/* Room for the two NULs at the end. */
	if (*used + (size_t)length + 2 > size) {
		options[*used] = '\0';
		return reader_fail(reader, option,
				   "'options' are too long; all names and values together are "
				   "limited to about %zu characters",
				   size);
	}
	*used += (size_t)length + 1;
	return 0;
}

int config_ocf_read_options(struct reader *reader, const config_setting_t *group, char *options,
			    size_t size)
{
	const config_setting_t *option = NULL;
	size_t used = 0;
	int result = 0;

	if (!config_setting_is_group(group))
		return reader_refuse_type(
			reader, group,
			"a group, such as { ip = \"10.0.0.9\"; cidr_netmask = 24; }");
	/* Non-root users may read errors, and a password may be in any value. */
	reader->has_secrets = true;
	while ((option = next_option(group, option ? config_setting_name(option) : "")) != NULL &&
	       result == 0)
		result = add_option(reader, option, options, size, &used);
	reader->has_secrets = false;
	return result;
}
