/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_checks.h"

#include <arpa/inet.h>
#include <string.h>

#include "config_value.h"
#include "digest.h"
#include "redact.h"
#include "text.h"

static const struct {
	const char *name;
	uint16_t port; /* the default; 0: none */
} types[HEALTH_TYPES] = {
	[HEALTH_SMTP] = {"smtp", 25},	  [HEALTH_LMTP] = {"lmtp", 0},
	[HEALTH_IMAP] = {"imap", 143},	  [HEALTH_LDAP] = {"ldap", 389},
	[HEALTH_MYSQL] = {"mysql", 3306}, [HEALTH_TLS] = {"tls", 0},
	[HEALTH_HTTP] = {"http", 80},	  [HEALTH_POSTGRESQL] = {"postgresql", 5432},
	[HEALTH_TCP] = {"tcp", 0},	  [HEALTH_COMMAND] = {"command", 0},
};

static const struct settings network_keys = {
	"a network check", {{.key = "type"}, {.key = "port"}, {.key = "ip"}, {.key = "socket"}}};
static const struct settings http_keys = {
	"an http check",
	{{.key = "type"}, {.key = "port"}, {.key = "ip"}, {.key = "socket"}, {.key = "path"}}};
static const struct settings command_keys = {
	"a command check",
	{{.key = "type"}, {.key = "command", .needed = "command = \"/usr/local/sbin/check-app\""}}};

static const struct setting port_row = {.key = "port",
					.type = SETTING_COUNT,
					.place = offsetof(struct health_check_config, port),
					.lowest = 1,
					.highest = UINT16_MAX};

const char *config_checks_type_name(enum health_type type)
{
	return types[type].name;
}

/* ---- one check ------------------------------------------------------------------------------ */

static int read_type(struct reader *reader, const config_setting_t *setting,
		     struct health_check_config *check)
{
	char name[CONFIG_NAME_SIZE], allowed[128] = "";

	if (reader_text(reader, setting, name, sizeof(name)) != 0)
		return -1;
	for (unsigned i = 0; i < HEALTH_TYPES; i++) {
		if (strcmp(types[i].name, name) == 0) {
			check->type = (enum health_type)i;
			return 0;
		}
		text_join(allowed, sizeof(allowed), ", ", "%s", types[i].name);
	}
	return reader_fail(reader, setting,
			   "'checks' has the type '%s'; allowed: %s. For HTTPS, IMAPS and the "
			   "like, write { type = \"tls\"; port = 443; }",
			   name, allowed);
}

/* Stores the canonical form, so that the digest does not depend on the notation. */
static void read_ip(struct reader *reader, const config_setting_t *setting,
		    struct health_check_config *check)
{
	char text[CONFIG_NAME_SIZE];
	struct in6_addr bytes;
	int family;

	if (reader_text(reader, setting, text, sizeof(text)) != 0)
		return;
	family = strchr(text, ':') ? AF_INET6 : AF_INET;
	if (inet_pton(family, text, &bytes) != 1 ||
	    !inet_ntop(family, &bytes, check->place, sizeof(check->place)))
		reader_fail(reader, setting,
			    "'ip' is '%s'; give an IPv4 or IPv6 address of the node, without a "
			    "prefix length",
			    text);
}

/* The error does not quote the path, which may hold a token. */
static void read_http_path(struct reader *reader, const config_setting_t *setting,
			   struct health_check_config *check)
{
	if (reader_text(reader, setting, check->path, sizeof(check->path)) == 0 &&
	    (check->path[0] != '/' || strchr(check->path, ' ')))
		reader_fail(reader, setting,
			    "'path' must begin with '/' and have no spaces, such as \"/health\"");
}

/* Arguments are refused: they may hold a password, and all users can see them in `ps`. */
static void read_command(struct reader *reader, const config_setting_t *setting,
			 struct health_check_config *check)
{
	if (reader_text(reader, setting, check->path, sizeof(check->path)) != 0)
		return;
	if (strchr(check->path, ' '))
		reader_fail(reader, setting,
			    "'command' has a space, but takes no arguments; put the command line "
			    "in a script, and give the path of that script");
	else
		reader_check_path(reader, setting, check->path);
}

static void read_place(struct reader *reader, const config_setting_t *group,
		       struct health_check_config *check)
{
	const config_setting_t *port = config_setting_get_member(group, "port");
	const config_setting_t *ip = config_setting_get_member(group, "ip");
	const config_setting_t *local = config_setting_get_member(group, "socket");

	if (local && (port || ip)) {
		reader_fail(reader, local, "a check has both 'socket' and '%s'; remove one",
			    port ? "port" : "ip");
		return;
	}
	if (local) {
		reader_path(reader, local, check->place, sizeof(check->place));
		return;
	}
	check->port = types[check->type].port;
	if (port)
		config_value_read(reader, group, &port_row, check);
	else if (check->port == 0)
		reader_fail(reader, group,
			    "the check '%s' has no default port; write { type = \"%s\"; port = "
			    "...; }",
			    types[check->type].name, types[check->type].name);
	read_ip(reader, reader_of_node(reader, ip), check);
}

/* An element is a group, or only the type's name. libconfig finds no members in a string. */
static void read_check(struct reader *reader, const config_setting_t *element,
		       struct health_check_config *check)
{
	const config_setting_t *type = element;

	if (config_setting_is_group(element))
		type = reader_need(reader, element, "type", "a check", "type = \"smtp\"");
	if (read_type(reader, type, check) != 0)
		return;
	if (check->type == HEALTH_COMMAND) {
		config_values_expect(reader, element, &command_keys);
		read_command(reader, config_setting_get_member(element, "command"), check);
		return;
	}
	config_values_expect(reader, element,
			     check->type == HEALTH_HTTP ? &http_keys : &network_keys);
	read_place(reader, element, check);
	if (check->type != HEALTH_HTTP)
		return;
	strcpy(check->path, "/");
	read_http_path(reader, config_setting_get_member(element, "path"), check);
}

/* ---- all checks of a resource --------------------------------------------------------------- */

void config_checks_read(struct reader *reader, const config_setting_t *group,
			struct health_config *checks, uint32_t *fall)
{
	const config_setting_t *list = reader_list(
		reader, config_setting_get_member(group, "checks"),
		"checks = ( \"smtp\", { type = \"http\"; port = 8080; } )", CONFIG_HEALTH_CHECKS);

	if (!list)
		return;
	memset(checks, 0, sizeof(*checks));
	for (; checks->count < (unsigned)config_setting_length(list); checks->count++)
		read_check(reader, config_setting_get_elem(list, checks->count),
			   &checks->of[checks->count]);
	if (!config_setting_get_member(group, "fall"))
		*fall = CONFIG_HEALTH_FALL;
}

void config_checks_digest(uint64_t *digest, const struct health_config *checks, bool with_secrets)
{
	array_each(check, checks->of, checks->count) {
		const char *name = types[check->type].name;

		*digest = digest_add_text(*digest, name);
		*digest = digest_add_number(*digest, check->port);
		*digest = digest_add_text(*digest, check->place);
		if (with_secrets || check->type != HEALTH_HTTP)
			*digest = digest_add_text(*digest, check->path);
	}
}

bool config_checks_have_secrets(const struct health_config *checks)
{
	for (unsigned i = 0; i < checks->count; i++)
		if (checks->of[i].type == HEALTH_HTTP && redact_finds_password(checks->of[i].path))
			return true;
	return false;
}
