/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_reader.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "redact.h"
#include "text.h"

enum {
	SHOWN = 60,	  /* characters of a key in an error */
	HIDDEN_SIZE = 40, /* room for the last line, which counts the errors that did not fit */
};

/* Only whole lines, as half a message misleads. */
static void add_line(struct reader *reader, unsigned line, const char *text)
{
	char *end = reader->error->text + reader->length, place[16] = "";
	size_t left = sizeof(reader->error->text) - reader->length;
	int length = 0;

	if (line > 0)
		snprintf(place, sizeof(place), ":%u", line);
	if (reader->hidden == 0)
		length = snprintf(end, left, "%s%.255s%s: %s", reader->errors++ ? "\n" : "",
				  reader->file, place, text);
	if (reader->hidden == 0 && (size_t)length + HIDDEN_SIZE < left)
		reader->length += (size_t)length;
	else
		snprintf(end, left, "\n... and %u more errors", ++reader->hidden);
}

int reader_fail(struct reader *reader, const config_setting_t *setting, const char *format, ...)
{
	unsigned line = setting ? config_setting_source_line(setting) : reader->line;
	char text[640];

	text_format_arguments(text, sizeof(text), format);
	redact_text(text); /* a refused reload is an event, which non-root users may read */
	/* libconfig has no line for the outermost group. */
	add_line(reader, setting && line == 0 ? 1 : line, text);
	return -1;
}

const char *reader_shown(const struct reader *reader, const char *text)
{
	return reader->has_secrets ? "..." : text;
}

/* ---- members -------------------------------------------------------------------------------- */

config_setting_t *reader_need(struct reader *reader, const config_setting_t *group, const char *key,
			      const char *what, const char *example)
{
	config_setting_t *member = config_setting_get_member(group, key);

	if (!member)
		reader_fail(reader, group, "%s is missing '%s'; add %s", what, key, example);
	return member;
}

/* Lists have round brackets and arrays square ones. Both are allowed for either. */
static bool is_list(const config_setting_t *setting)
{
	return config_setting_is_list(setting) || config_setting_is_array(setting);
}

const config_setting_t *reader_list(struct reader *reader, const config_setting_t *setting,
				    const char *example, unsigned limit)
{
	if (!setting)
		return NULL;
	if (!is_list(setting) || config_setting_length(setting) == 0) {
		reader_fail(reader, setting,
			    "'%s' must be a list with at least one element; write %s",
			    config_setting_name(setting), example);
		return NULL;
	}
	if ((unsigned)config_setting_length(setting) > limit) {
		reader_fail(reader, setting, "'%s' has %d elements; at most %u are allowed",
			    config_setting_name(setting), config_setting_length(setting), limit);
		return NULL;
	}
	return setting;
}

bool reader_is_group(struct reader *reader, const config_setting_t *element, const char *key,
		     const char *example)
{
	if (config_setting_is_group(element))
		return true;
	reader_fail(reader, element, "an element of '%s' must be a group in braces, such as %s",
		    key, example);
	return false;
}

/* ---- texts ---------------------------------------------------------------------------------- */

static const char *label(const config_setting_t *setting)
{
	const char *name = config_setting_name(setting);

	return name ? name : "an element of the list";
}

int reader_refuse_type(struct reader *reader, const config_setting_t *setting, const char *wanted)
{
	const char *is = config_setting_get_bool(setting) ? "true" : "false";

	if (config_setting_type(setting) == CONFIG_TYPE_STRING)
		is = "a string";
	else if (config_setting_is_number(setting))
		is = "a number";
	else if (config_setting_is_group(setting))
		is = "a group in braces";
	else if (is_list(setting))
		is = "a list";
	return reader_fail(reader, setting, "'%s' is %s; it must be %s", label(setting), is,
			   wanted);
}

const config_setting_t *reader_group(struct reader *reader, const config_setting_t *parent,
				     const char *key, const char *example)
{
	const config_setting_t *group = config_setting_get_member(parent, key);

	if (!group || config_setting_is_group(group))
		return group;
	reader_refuse_type(reader, group, example);
	return NULL;
}

/* Escapes such as \x1b can put bytes into a string that are refused in the file itself. */
static int check_characters(struct reader *reader, const config_setting_t *setting,
			    const char *text)
{
	while (*text) {
		size_t length = text_character(text, strlen(text));
		unsigned char first = (unsigned char)text[0], second = (unsigned char)text[1];

		if (length == 0)
			return reader_fail(reader, setting,
					   "'%s' has a byte that is not UTF-8; remove it",
					   label(setting));
		if (iscntrl(first) || (first == 0xc2 && second < 0xa0))
			return reader_fail(reader, setting,
					   "'%s' has a control character (0x%02x); remove it",
					   label(setting), length == 1 ? first : second);
		text += length;
	}
	return 0;
}

int reader_text(struct reader *reader, const config_setting_t *setting, char *text, size_t size)
{
	const char *value;

	if (!setting)
		return -1;
	value = config_setting_get_string(setting);
	if (config_setting_type(setting) != CONFIG_TYPE_STRING || !value)
		return reader_refuse_type(reader, setting,
					  config_setting_is_group(setting)
						  ? "one string in quotes, the same for every node"
						  : "a string in quotes");
	if (value[0] == '\0')
		return reader_fail(reader, setting,
				   "'%s' is empty (\"\"); give it a value or leave it out",
				   label(setting));
	if (check_characters(reader, setting, value) != 0)
		return -1;
	if (strlen(value) >= size)
		return reader_fail(reader, setting,
				   "'%s' is too long; at most %zu bytes are allowed",
				   label(setting), size - 1);
	memcpy(text, value, strlen(value) + 1);
	return 0;
}

/* config_setting_get_member() takes a name with dots for a path, and finds 'a' for 'a.b'. */
static const config_setting_t *member_of(const config_setting_t *group, const char *name)
{
	reader_each(member, group) {
		if (strcmp(config_setting_name(member), name) == 0)
			return member;
	}
	return NULL;
}

static int check_names_are_nodes(struct reader *reader, const config_setting_t *group)
{
	const struct service_config *service = reader->service;
	int result = 0;

	reader_each(member, group) {
		const char *name = config_setting_name(member);

		if (!service && !config_serves(reader->config, name))
			result = reader_fail(
				reader, member,
				"'%.*s' is not a node of any service; use the names in 'nodes'",
				SHOWN, name);
		else if (service && !config_has_node(service, name))
			result = reader_fail(reader, member,
					     "'%.*s' is not a node of service '%s'; use the names "
					     "in its 'nodes'",
					     SHOWN, name, service->name);
	}
	return result;
}

static int check_nodes_named(struct reader *reader, const config_setting_t *group,
			     const struct service_config *service)
{
	int result = 0;

	for (unsigned i = 0; i < service->node_count; i++) {
		const char *node = service->nodes[i];
		/* Whether libconfig allows this name as a key. */
		bool possible = isalpha((unsigned char)node[0]) && !strchr(node, '.');

		if (member_of(group, node))
			continue;
		result = reader_fail(
			reader, group,
			possible ? "'%s' has no value for node '%s'; add one for every node of the "
				   "service, or use one string for all nodes"
				 : "'%s' has no value for node '%s', and that name is not a valid "
				   "key; rename the node (in corosync.conf too) to start with a "
				   "letter and have no dots, or use one string for all nodes",
			label(group), node);
	}
	return result;
}

static const config_setting_t *of_any_node(struct reader *reader, const config_setting_t *group)
{
	const struct config *config = reader->config;

	if (reader->nodes_unknown || check_names_are_nodes(reader, group) != 0)
		return NULL;
	for (unsigned i = 0; i < config->service_count; i++)
		if (check_nodes_named(reader, group, &config->services[i]) != 0)
			return NULL;
	return member_of(group, reader->node ? reader->node : config->services[0].nodes[0]);
}

const config_setting_t *reader_of_node(struct reader *reader, const config_setting_t *setting)
{
	const struct service_config *service = reader->service;
	const char *node = reader->node;
	int unknown;

	if (!setting || !config_setting_is_group(setting))
		return setting;
	if (!service)
		return of_any_node(reader, setting);
	unknown = check_names_are_nodes(reader, setting);
	if (check_nodes_named(reader, setting, service) != 0 || unknown != 0)
		return NULL;
	if (!node || !config_has_node(service, node))
		node = service->nodes[0];
	return member_of(setting, node);
}

int reader_name_with(struct reader *reader, const config_setting_t *setting, char *name,
		     size_t size, const char *also)
{
	if (reader_text(reader, setting, name, size) != 0)
		return -1;
	for (const char *at = name; *at; at++) {
		bool plain = isalnum((unsigned char)*at) || *at == '_';
		char wrong[5];

		/* A leading '-' would make the name a command-line option, a leading '.' a path. */
		if (plain || (at > name && strchr(also, *at)))
			continue;
		snprintf(wrong, sizeof(wrong), "%.*s", (int)text_character(at, strlen(at)), at);
		return reader_fail(reader, setting,
				   "'%s' has the character '%s' in '%s'; use letters, digits and "
				   "'_', and after the first character also '%s'",
				   label(setting), reader_shown(reader, wrong),
				   reader_shown(reader, name), also);
	}
	return 0;
}

int reader_name(struct reader *reader, const config_setting_t *setting, char *name, size_t size)
{
	return reader_name_with(reader, setting, name, size, "-.");
}

int reader_check_path(struct reader *reader, const config_setting_t *setting, const char *path)
{
	size_t length = strlen(path);

	if (length > 1 && path[length - 1] == '/')
		return reader_fail(reader, setting, "'%s' is '%s'; remove the trailing '/'",
				   label(setting), reader_shown(reader, path));
	for (const char *at = path; at; at = strchr(at + 1, '/')) {
		size_t part = strcspn(at + 1, "/");
		bool dots =
			(part == 1 && at[1] == '.') || (part == 2 && at[1] == '.' && at[2] == '.');

		if (*at != '/' || dots || (part == 0 && length > 1))
			return reader_fail(reader, setting,
					   "'%s' is '%s'; give an absolute path without '//', '.' "
					   "and '..'",
					   label(setting), reader_shown(reader, path));
	}
	return 0;
}

int reader_path(struct reader *reader, const config_setting_t *setting, char *path, size_t size)
{
	if (reader_text(reader, setting, path, size) != 0)
		return -1;
	return reader_check_path(reader, setting, path);
}

int reader_option(struct reader *reader, const config_setting_t *setting, char *value, size_t size)
{
	switch (config_setting_type(setting)) {
	case CONFIG_TYPE_STRING:
		return reader_text(reader, setting, value, size);
	case CONFIG_TYPE_INT:
	case CONFIG_TYPE_INT64:
		snprintf(value, size, "%lld", config_setting_get_int64(setting));
		return 0;
	case CONFIG_TYPE_BOOL:
		snprintf(value, size, "%d", config_setting_get_bool(setting));
		return 0;
	default:
		return reader_refuse_type(reader, setting,
					  "a string in quotes, a whole number, true or false");
	}
}
