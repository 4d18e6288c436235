/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_value.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config_reader.h"
#include "text.h"

/* ---- numbers -------------------------------------------------------------------------------- */

uint32_t config_value_default(const struct setting *row)
{
	double unit = row->type == SETTING_SECONDS ? 1000 : 1;

	return (uint32_t)(row->default_number * unit + 0.5);
}

static int read_number(struct reader *reader, const config_setting_t *setting,
		       const struct setting *row, uint32_t *value)
{
	bool whole = row->type == SETTING_COUNT;
	double number;

	if (!config_setting_is_number(setting))
		return reader_refuse_type(reader, setting, "a number, without quotes");
	number = config_setting_type(setting) == CONFIG_TYPE_FLOAT
			 ? config_setting_get_float(setting)
			 : (double)config_setting_get_int64(setting);
	if (!(number >= row->lowest && number <= row->highest) ||
	    (whole && number != (uint32_t)number))
		return reader_fail(reader, setting, "'%s' is %.10g; it %s from %g to %g", row->key,
				   number,
				   whole ? "must be a whole number" : "must be a number of seconds",
				   row->lowest, row->highest);
	*value = whole ? (uint32_t)number : (uint32_t)(number * 1000 + 0.5);
	return 0;
}

static int read_bool(struct reader *reader, const config_setting_t *setting, bool *value)
{
	if (config_setting_type(setting) != CONFIG_TYPE_BOOL)
		return reader_refuse_type(reader, setting, "true or false, without quotes");
	*value = config_setting_get_bool(setting);
	return 0;
}

/* ---- addresses ------------------------------------------------------------------------------ */

static int parse_ip(struct address_config *address, const char *text)
{
	char ip[64];
	const char *slash = strchr(text, '/');
	char *end;
	unsigned long length;

	if (!slash || slash == text || (size_t)(slash - text) >= sizeof(ip) || slash[1] < '0' ||
	    slash[1] > '9')
		return -1;
	memcpy(ip, text, (size_t)(slash - text));
	ip[slash - text] = '\0';
	length = strtoul(slash + 1, &end, 10);
	address->family = strchr(ip, ':') ? AF_INET6 : AF_INET;
	if (*end != '\0' || length == 0 || length > (address->family == AF_INET ? 32 : 128) ||
	    inet_pton(address->family, ip, address->bytes) != 1)
		return -1;
	address->prefix_length = (unsigned)length;
	return inet_ntop(address->family, address->bytes, address->ip, sizeof(address->ip)) ? 0
											    : -1;
}

/* Neither the address of the network nor its broadcast address. */
static bool is_host(const struct address_config *address)
{
	const uint8_t *bytes = address->bytes;
	uint32_t ip = (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 |
		      (uint32_t)bytes[2] << 8 | bytes[3];
	uint32_t host;

	if (address->prefix_length > 30)
		return true;
	host = UINT32_MAX >> address->prefix_length;
	return (ip & host) != 0 && (ip & host) != host;
}

/* A service cannot have a loopback, multicast, broadcast or unspecified address. */
static bool is_unicast_host(const struct address_config *address)
{
	static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};
	const uint8_t *bytes = address->bytes;

	if (address->family == AF_INET)
		return bytes[0] != 0 && bytes[0] != 127 && bytes[0] < 224 && is_host(address);
	if (bytes[0] == 0xff || memcmp(bytes, mapped, sizeof(mapped)) == 0)
		return false;
	for (unsigned i = 0; i < 15; i++)
		if (bytes[i] != 0)
			return true;
	return bytes[15] > 1;
}

static int read_ip(struct reader *reader, const config_setting_t *setting,
		   struct address_config *address)
{
	char text[64];

	if (reader_text(reader, setting, text, sizeof(text)) != 0)
		return -1;
	if (parse_ip(address, text) != 0)
		return reader_fail(reader, setting,
				   "'ip' is '%s'; give an IPv4 or IPv6 address and its prefix "
				   "length, such as \"172.17.18.190/24\" or \"fd00::190/64\"",
				   text);
	if (!is_unicast_host(address))
		return reader_fail(reader, setting,
				   "'ip' is '%s', which cannot be a VIP; give a unicast host "
				   "address on the clients' network",
				   text);
	return 0;
}

/* Stores the canonical form, so that the digest does not depend on the notation. */
static int read_host(struct reader *reader, const config_setting_t *setting,
		     const struct setting *row, char *host)
{
	struct address_config address = {.prefix_length = 32};
	char text[64];

	if (reader_text(reader, setting, text, sizeof(text)) != 0)
		return -1;
	address.family = strchr(text, ':') ? AF_INET6 : AF_INET;
	if (inet_pton(address.family, text, address.bytes) != 1)
		return reader_fail(reader, setting,
				   "'%s' is '%s'; give an IPv4 or IPv6 address without prefix "
				   "length or interface, such as \"172.17.18.1\" or \"fd00::1\"",
				   row->key, text);
	if (!is_unicast_host(&address))
		return reader_fail(reader, setting,
				   "'%s' is '%s', which cannot be a router's address; give a "
				   "unicast address on the clients' network",
				   row->key, text);
	return inet_ntop(address.family, address.bytes, host, (socklen_t)row->size) ? 0 : -1;
}

/* ---- Zimbra's checks ------------------------------------------------------------------------ */

static int find_check(const char *name)
{
	for (int i = 0; i < ZIMBRA_CHECKS; i++)
		if (strcmp(config_zimbra_check_name((enum zimbra_check)i), name) == 0)
			return i;
	return -1;
}

static int read_checks(struct reader *reader, const config_setting_t *setting, bool *checks)
{
	const config_setting_t *list = reader_list(
		reader, setting,
		"some of [ \"smtp\", \"lmtp\", \"imap\", \"ldap\", \"mysql\", \"https\" ]",
		CONFIG_CHECKS);

	memset(checks, false, ZIMBRA_CHECKS * sizeof(*checks));
	reader_each(element, list) {
		char name[CONFIG_NAME_SIZE];
		int check;

		if (reader_text(reader, element, name, sizeof(name)) != 0)
			continue;
		check = find_check(name);
		if (check < 0)
			reader_fail(
				reader, element,
				"'checks' has '%s'; allowed: smtp, lmtp, imap, ldap, mysql, https",
				name);
		else if (checks[check])
			reader_fail(reader, element, "'checks' has '%s' twice; remove one", name);
		else
			checks[check] = true;
	}
	return 0;
}

/* ---- names ---------------------------------------------------------------------------------- */

static bool has_name(const char *names, const char *sought)
{
	config_each(name, names)
		if (strcmp(name, sought) == 0)
			return true;
	return false;
}

/* One name, or a list of them; for config_each(). */
static int read_names(struct reader *reader, const config_setting_t *setting,
		      const struct setting *row, char *names)
{
	const config_setting_t *list;
	char *end = names;

	if (!config_setting_is_list(setting) && !config_setting_is_array(setting))
		return reader_name(reader, setting, names, CONFIG_NAME_SIZE);
	list = reader_list(reader, setting, "\"r0\" or [ \"r0\", \"r1\" ]",
			   (unsigned)row->size / CONFIG_NAME_SIZE);
	reader_each(element, list) {
		char name[CONFIG_NAME_SIZE];

		if (reader_name(reader, element, name, sizeof(name)) != 0)
			return -1;
		if (has_name(names, name))
			return reader_fail(reader, element, "'%s' has '%s' twice; remove one",
					   row->key, name);
		end = stpcpy(end, name) + 1;
	}
	return list ? 0 : -1;
}

/* ---- OCF agents and their options ------------------------------------------------------------ */

/* Strict, because the name becomes part of a path. */
static bool is_agent_name(const char *name, size_t length)
{
	if (length == 0 || length >= CONFIG_NAME_SIZE || name[0] == '.' || name[0] == '-')
		return false;
	for (size_t i = 0; i < length; i++)
		if (!isalnum((unsigned char)name[i]) && !strchr("_-.", name[i]))
			return false;
	return true;
}

/* "provider:name", also when it is written as Pacemaker does: "ocf:provider:name". */
static int read_ocf_agent(struct reader *reader, const config_setting_t *setting, char *agent,
			  size_t size)
{
	char text[CONFIG_PATH_SIZE];
	const char *name = text, *colon;

	if (reader_text(reader, setting, text, sizeof(text)) != 0)
		return -1;
	if (strncmp(name, "ocf:", 4) == 0 && strchr(name + 4, ':'))
		name += name[4] == ':' ? 5 : 4; /* some tools show two colons there */
	colon = strchr(name, ':');
	if (!colon || !is_agent_name(name, (size_t)(colon - name)) ||
	    !is_agent_name(colon + 1, strlen(colon + 1)))
		return reader_fail(reader, setting,
				   "'agent' is '%s'; give the provider and the name of an OCF "
				   "resource agent, such as \"heartbeat:nginx\"",
				   text);
	snprintf(agent, size, "%s", name);
	return 0;
}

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
static int read_option_value(struct reader *reader, const config_setting_t *option, char *value,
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
	if (read_option_value(reader, option, value, sizeof(value)) != 0)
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

/* A group of options, each of which may be a group with a value for each node. */
static int read_ocf_options(struct reader *reader, const config_setting_t *group, char *options,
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

/* ---- systemd units --------------------------------------------------------------------------- */

static const struct {
	const char *suffix;
	const char *why; /* the kind is refused, and the fix; NULL: allowed */
} unit_kinds[] = {
	{".service", NULL},
	{".target", NULL},
	{".socket", "a socket unit only activates a service; name that service"},
	{".timer", "stopping a timer does not stop the service that it started; name a service"},
	{".path", "a path unit only activates a service; name that service"},
	{".mount", "use { type = \"filesystem\"; ... } for a mount"},
	{".automount", "use { type = \"filesystem\"; ... } for a mount"},
	{".swap", "swap space cannot fail over; name a service or a target"},
	{".device", "a device cannot be started; name a service or a target"},
	{".slice", "a slice only groups processes; name a service or a target"},
	{".scope", "systemd cannot start a scope; name a service or a target"},
};

static int check_unit_kind(struct reader *reader, const config_setting_t *setting, const char *unit,
			   const char **suffix)
{
	const char *dot = strrchr(unit, '.');

	*suffix = NULL;
	for (size_t i = 0; dot && i < sizeof(unit_kinds) / sizeof(unit_kinds[0]); i++) {
		if (strcmp(dot, unit_kinds[i].suffix) != 0)
			continue;
		*suffix = unit_kinds[i].suffix;
		if (unit_kinds[i].why && !config_setting_name(setting))
			return reader_fail(reader, setting,
					   "the list has '%s'; name a service or a target", unit);
		if (unit_kinds[i].why)
			return reader_fail(reader, setting, "'unit' is '%s'; %s", unit,
					   unit_kinds[i].why);
	}
	return 0;
}

int config_value_read_unit(struct reader *reader, const config_setting_t *setting, char *unit,
			   size_t size)
{
	const char *what = config_setting_name(setting) ? "'unit'" : "an element of the list";
	const char *suffix, *at;

	if (reader_name_with(reader, setting, unit, size, "-.:@\\") != 0 ||
	    check_unit_kind(reader, setting, unit, &suffix) != 0)
		return -1;
	if (!suffix) {
		suffix = unit_kinds[0].suffix;
		if (strlen(unit) + strlen(suffix) >= size)
			return reader_fail(reader, setting,
					   "%s is too long; at most %zu bytes are allowed, "
					   "with \"%s\" at its end",
					   what, size - 1, suffix);
		strcat(unit, suffix);
	}
	at = strchr(unit, '@');
	if (at && strcmp(at + 1, suffix) == 0)
		return reader_fail(reader, setting,
				   "%s is the template '%s'; name an instance of it, such as "
				   "\"%.*s@main%s\"",
				   what, unit, (int)(at - unit), unit, suffix);
	return 0;
}

/* ---- any value ------------------------------------------------------------------------------ */

static void set_default(const struct setting *row, void *value)
{
	if (row->type == SETTING_SECONDS || row->type == SETTING_COUNT)
		*(uint32_t *)value = config_value_default(row);
	else if (row->type == SETTING_BOOL || row->type == SETTING_CHECKS)
		memset(value, row->default_number != 0, row->size);
	else if (row->default_text)
		strcpy(value, row->default_text);
}

static int read_value(struct reader *reader, const config_setting_t *setting,
		      const struct setting *row, void *value)
{
	switch (row->type) {
	case SETTING_SECONDS:
	case SETTING_COUNT:
		return read_number(reader, setting, row, value);
	case SETTING_BOOL:
		return read_bool(reader, setting, value);
	case SETTING_TEXT:
		return reader_text(reader, setting, value, row->size);
	case SETTING_NAME:
		return reader_name(reader, setting, value, row->size);
	case SETTING_NAMES:
		return read_names(reader, setting, row, value);
	case SETTING_PATH:
		return reader_path(reader, setting, value, row->size);
	case SETTING_UNIT:
		return config_value_read_unit(reader, setting, value, row->size);
	case SETTING_IP:
		return read_ip(reader, setting, value);
	case SETTING_HOST:
		return read_host(reader, setting, row, value);
	case SETTING_CHECKS:
		return read_checks(reader, setting, value);
	case SETTING_AGENT:
		return read_ocf_agent(reader, setting, value, row->size);
	case SETTING_OPTIONS:
		return read_ocf_options(reader, setting, value, row->size);
	case SETTING_INSTANCE: /* Pacemaker calls the instances of a clone "NAME:0", "NAME:1" */
		return reader_name_with(reader, setting, value, row->size, "-.:");
	case SETTING_OWN:
		break;
	}
	return -1;
}

void config_value_read(struct reader *reader, const config_setting_t *group,
		       const struct setting *row, void *values)
{
	const config_setting_t *setting = group ? config_setting_get_member(group, row->key) : NULL;
	void *value = (char *)values + row->place;

	set_default(row, value);
	if (row->by_node)
		setting = reader_of_node(reader, setting);
	if (setting && read_value(reader, setting, row, value) == 0 && row->check)
		row->check(reader, setting, values);
}

void config_values_read(struct reader *reader, const config_setting_t *group,
			const struct setting *row, void *values)
{
	for (; row->key; row++)
		config_value_read(reader, group, row, values);
}

/* ---- keys ----------------------------------------------------------------------------------- */

static void refuse_key(struct reader *reader, const config_setting_t *setting,
		       const struct settings *settings)
{
	const char *keys[SETTINGS_ROWS], *name = config_setting_name(setting), *nearest;
	char allowed[300] = "";

	for (unsigned i = 0; i < SETTINGS_ROWS; i++) {
		keys[i] = settings->rows[i].key;
		if (keys[i])
			text_join(allowed, sizeof(allowed), ", ", "%s", keys[i]);
	}
	nearest = text_nearest(name, keys);
	if (nearest)
		reader_fail(reader, setting,
			    "unknown key '%.60s' in %s; did you mean '%s'? Allowed: %s", name,
			    settings->what, nearest, allowed);
	else
		reader_fail(reader, setting, "unknown key '%.60s' in %s; allowed: %s", name,
			    settings->what, allowed);
}

void config_values_expect(struct reader *reader, const config_setting_t *group,
			  const struct settings *settings)
{
	const struct setting *row;

	reader_each(member, group) {
		row = settings->rows;
		while (row->key && strcmp(row->key, config_setting_name(member)) != 0)
			row++;
		if (!row->key)
			refuse_key(reader, member, settings);
	}
	for (row = settings->rows; row->key; row++)
		if (row->needed)
			reader_need(reader, group, row->key, settings->what, row->needed);
}
