/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_shown.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "all_bytes.h"
#include "cleanup.h"
#include "config_settings.h"
#include "config_syntax.h"
#include "harmless.h"
#include "redact.h"
#include "text.h"

/* ---- zcsmgr.conf ---------------------------------------------------------------------------- */

enum place {
	IN_SETTINGS,
	IN_OPTIONS, /* the group of an agent's options */
	IN_OPTION,  /* the value of one option, perhaps by node */
	IN_MOUNT_OPTIONS,
};

static bool is_harmless_setting(const char *key, const char *value)
{
	size_t tag = strcspn(value, "=@");

	if (!config_settings_find(key, strlen(key)))
		return harmless_option(key, value);
	/* "UUID=...", and an instance of a unit */
	if (value[tag] == '='
		    ? harmless_listed("UUID LABEL PARTUUID PARTLABEL", value, tag)
		    : value[tag] == '@' && harmless_listed("unit needs", key, strlen(key)))
		value += tag + 1;
	return harmless_form(value);
}

void config_shown_mount_options(const char *options, char *shown, size_t size)
{
	bool after_secret = false;

	shown[0] = '\0';
	while (*options) {
		size_t length = strcspn(options, ","), name = strcspn(options, "=,");
		bool harmless = harmless_mount_option(options, length);

		if (harmless)
			text_join(shown, size, ",", "%.*s", (int)length, options);
		else if (name < length && !after_secret) /* else perhaps the rest of a password */
			text_join(shown, size, ",", "%.*s=...", (int)name, options);
		else if (length > 0)
			text_join(shown, size, ",", "...");
		after_secret = !harmless;
		options += length + (options[length] == ',');
	}
}

static void hide_value(config_setting_t *setting, const char *name, enum place place,
		       json_t *secrets)
{
	const char *value = config_setting_get_string(setting);
	char text[CONFIG_PATH_SIZE];

	if (config_setting_type(setting) == CONFIG_TYPE_BOOL)
		return;
	if (value && place == IN_MOUNT_OPTIONS) {
		redact_add_mount_options(secrets, value);
		config_shown_mount_options(value, text, sizeof(text));
		config_setting_set_string(setting, text);
		return;
	}
	/* A password of digits alone may be written without quotes. */
	if (config_setting_type(setting) == CONFIG_TYPE_FLOAT)
		snprintf(text, sizeof(text), "%g", config_setting_get_float(setting));
	else
		snprintf(text, sizeof(text), "%lld", config_setting_get_int64(setting));
	value = value ? value : text;
	if (place == IN_SETTINGS ? is_harmless_setting(name, value) : harmless_option(name, value))
		return;
	redact_add_option(secrets, name, value);
	config_setting_set_string(setting, "...");
	config_setting_set_int(setting, 0);
	config_setting_set_int64(setting, 0);
	config_setting_set_float(setting, 0);
}

static enum place place_of_options(const config_setting_t *group)
{
	const char *type = "";

	config_setting_lookup_string(group, "type", &type);
	return strcmp(type, "filesystem") == 0 ? IN_MOUNT_OPTIONS : IN_OPTIONS;
}

/* Whether the members of that group are per-node values, which are redacted by the group's name. */
static bool is_by_node(const config_setting_t *group, enum place place)
{
	const char *name = config_setting_name(group);

	if (place != IN_SETTINGS)
		return place != IN_OPTIONS;
	return name && !harmless_listed("watchdog restart", name, strlen(name));
}

static void hide(config_setting_t *setting, const char *name, enum place place, json_t *secrets)
{
	if (!config_setting_is_aggregate(setting))
		hide_value(setting, name, place, secrets);
	for (int i = 0; i < config_setting_length(setting); i++) {
		config_setting_t *member = config_setting_get_elem(setting, (unsigned)i);
		const char *key = config_setting_name(member);

		if (!key || (is_by_node(setting, place) && !harmless_never(key)))
			hide(member, name, place, secrets);
		else if (place != IN_SETTINGS)
			hide(member, key, IN_OPTION, secrets);
		else if (strcmp(key, "options") == 0)
			hide(member, key, place_of_options(setting), secrets);
		else
			hide(member, key, IN_SETTINGS, secrets);
	}
}

static char *write_shown(config_t *parsed, json_t *secrets)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return NULL;
	hide(config_root_setting(parsed), "", IN_SETTINGS, secrets);
	config_write(parsed, out);
	fclose(out);
	return text;
}

char *config_shown_text(const char *path, const char *bytes, size_t size, json_t *secrets)
{
	struct config_error error = {.text = ""};
	struct reader reader = {.file = path, .has_secrets = true, .error = &error};
	char *shown = NULL;
	config_t parsed;

	if (config_syntax_parse(&reader, bytes, size, &parsed) == 0)
		shown = write_shown(&parsed, secrets);
	config_destroy(&parsed);
	return shown ? shown : strdup(error.text);
}

char *config_shown(const char *path, json_t *secrets)
{
	auto_close int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	char *bytes = malloc(CONFIG_FILE_SIZE), *shown;
	ssize_t size = fd >= 0 && bytes ? read_all(fd, bytes, CONFIG_FILE_SIZE) : -1;

	shown = size < 0 ? strdup(strerror(errno))
			 : config_shown_text(path, bytes, (size_t)size, secrets);
	free(bytes);
	return shown;
}

/* ---- the files of DRBD and Corosync --------------------------------------------------------- */

#define BLANKS	       " \t\r"
#define KEY_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789_-"

/* Keys whose values are names, addresses or methods. */
static const char plain_keys[] =
	/* DRBD */
	"resource on floating stacked-on-top-of volume device disk meta-disk address host hosts "
	"connection _name include protocol fencing after-sb-0pri after-sb-1pri after-sb-2pri "
	"rr-conflict on-io-error on-no-quorum on-no-data-accessible on-congestion quorum "
	"on-suspended-primary-outdated cram-hmac-alg verify-alg csums-alg data-integrity-alg "
	"read-balancing resync-after become-primary-on transport usage-count "
	/* Corosync */
	"name cluster_name ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr ring5_addr "
	"ring6_addr ring7_addr bindnetaddr mcastaddr provider model algorithm tls tie_breaker "
	"crypto_cipher crypto_hash crypto_model link_mode ip_version knet_transport subsys "
	"syslog_facility syslog_priority logfile_priority timestamp mode";

static bool is_harmless_word(const char *key, const char *word, size_t length)
{
	bool is_time = strncmp(key, "token", strlen("token")) == 0; /* Corosync's */
	char value[CONFIG_PATH_SIZE];
	size_t digits;

	if (length >= sizeof(value) || (harmless_never(key) && !is_time))
		return false;
	snprintf(value, sizeof(value), "%.*s", (int)length, word);
	digits = strspn(value, "0123456789");
	if (digits > 0 && digits <= 8 && length <= digits + 1)
		return true;
	return harmless_anywhere(value) ||
	       harmless_listed("--socket drbd-fence-peer", word, length) ||
	       (harmless_listed(plain_keys, key, strlen(key)) && harmless_form(value));
}

/* Skips the values of a statement. Stops at its end, or at the first that is not harmless. */
static const char *skip_values(const char *key, const char *at)
{
	/* A handler is a command line, in which only the program is known to be harmless. */
	bool is_command = !harmless_listed(plain_keys, key, strlen(key)), quoted = false;

	for (unsigned count = 0;; count++) {
		size_t length;

		for (; *at && strchr(BLANKS "\"", *at); at++)
			quoted = quoted != (*at == '"');
		length = strcspn(at, quoted ? BLANKS "\"" : BLANKS "\";{}");
		if (length == 0 || !is_harmless_word(key, at, length) ||
		    (is_command && count > 0 && isdigit((unsigned char)*at)))
			return at;
		at += length;
	}
}

size_t config_shown_length(const char *line)
{
	const char *at = line;

	for (;;) {
		char key[CONFIG_NAME_SIZE];
		size_t length;

		at += strspn(at, BLANKS ";{}");
		length = strspn(at, KEY_CHARACTERS);
		if (length == 0 || length >= sizeof(key) || !at[length] ||
		    !strchr(BLANKS ":;{", at[length]))
			return (size_t)(at - line) + (*at == '#');
		snprintf(key, sizeof(key), "%.*s", (int)length, at);
		at += length + (at[length] == ':');
		if (harmless_never(key) && strncmp(key, "token", strlen("token")) != 0)
			return (size_t)(at - line);
		at = skip_values(key, at);
		if (!*at || !strchr(";{}", *at))
			return (size_t)(at - line);
	}
}
