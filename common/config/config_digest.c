/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_digest.h"

#include <stdio.h>
#include <string.h>

#include "config_value.h"
#include "digest.h"

static void add_number(uint64_t *digest, uint64_t number)
{
	*digest = digest_add_number(*digest, number);
}

/* With the NUL at its end, so that "ab", "c" differs from "a", "bc". */
static void add_text(uint64_t *digest, const char *text)
{
	*digest = digest_add_text(*digest, text);
}

static uint32_t number_of(const struct setting *row, const void *value)
{
	return row->type == SETTING_BOOL ? *(const bool *)value : *(const uint32_t *)value;
}

static bool is_default(const struct setting *row, const void *value)
{
	if (row->type < SETTING_TEXT)
		return number_of(row, value) == config_value_default(row);
	return strcmp(value, row->default_text ? row->default_text : "") == 0;
}

/* Nodes of different versions compare the digest, so this list must not follow harmless_never(). */
static bool is_left_out(const char *option)
{
	static const char *const parts[] = {
		"pass", "pwd",	"secret", "token",     "key",	  "kg",
		"pin",	"cred", "auth",	  "community", "private",
	};

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (strcasestr(option, parts[i]))
			return true;
	return false;
}

/* "name=value" of an OCF agent. */
static void add_option(uint64_t *digest, const char *option, enum config_digest_of of)
{
	char name[CONFIG_NAME_SIZE];

	snprintf(name, sizeof(name), "%.*s", (int)strcspn(option, "="), option);
	add_text(digest, of == CONFIG_DIGEST_SHOWN && is_left_out(name) ? name : option);
}

static void add_value(uint64_t *digest, const struct setting *row, const void *value,
		      enum config_digest_of of)
{
	if (row->later && is_default(row, value))
		return;
	if (row->keyed)
		add_text(digest, row->key);
	switch (row->type) {
	case SETTING_OWN:
		break;
	case SETTING_SECONDS:
	case SETTING_COUNT:
	case SETTING_BOOL:
		add_number(digest, number_of(row, value));
		break;
	case SETTING_CHECKS:
		for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
			add_number(digest, ((const bool *)value)[i]);
		break;
	case SETTING_IP:
		add_text(digest, value);
		add_number(digest, ((const struct address_config *)value)->prefix_length);
		break;
	case SETTING_NAMES:
		config_each(name, (const char *)value)
			add_text(digest, name);
		break;
	case SETTING_OPTIONS:
		config_each(option, (const char *)value)
			add_option(digest, option, of);
		add_text(digest, "");
		break;
	default:
		add_text(digest, value);
	}
}

static void add_values(uint64_t *digest, const struct setting *settings, const void *values,
		       enum config_digest_of of)
{
	for (; settings->key; settings++)
		add_value(digest, settings, (const char *)values + settings->place, of);
}

static uint64_t digest_fixed(const struct resource_config *resource)
{
	const struct setting *row = config_resource_settings[resource->type].rows;
	uint64_t digest = resource->type;

	for (; row->key; row++)
		if (row->fixed)
			add_value(&digest, row, (const char *)resource + row->place,
				  CONFIG_DIGEST_ALL);
	return digest;
}

bool config_same_resource(const struct resource_config *a, const struct resource_config *b)
{
	return digest_fixed(a) == digest_fixed(b);
}

bool config_may_come_and_go(const struct resource_config *resource)
{
	return resource->type != RESOURCE_DRBD && resource->type != RESOURCE_ZIMBRA;
}

bool config_stacks_fit(const struct service_config *a, const struct service_config *b)
{
	const struct service_config *shorter = a->resource_count < b->resource_count ? a : b;
	const struct service_config *longer = shorter == a ? b : a;

	for (unsigned i = 0; i < longer->resource_count; i++)
		if (i < shorter->resource_count
			    ? !config_same_resource(&a->resources[i], &b->resources[i])
			    : !config_may_come_and_go(&longer->resources[i]))
			return false;
	return true;
}

static void add_service(uint64_t *digest, const struct service_config *service,
			enum config_digest_of of)
{
	add_text(digest, service->name);
	add_number(digest, service->node_count);
	for (unsigned i = 0; i < service->node_count; i++)
		add_text(digest, service->nodes[i]);
	add_number(digest, service->resource_count);
	array_each(resource, service->resources, service->resource_count) {
		add_text(digest, config_resource_type_name(resource->type));
		add_values(digest, config_resource_settings[resource->type].rows, resource, of);
		config_checks_digest(digest, &resource->checks, of == CONFIG_DIGEST_ALL);
	}
	add_values(digest, config_restart_settings.rows, service, of);
	add_values(digest, config_service_settings.rows, service, of);
	/* No count is added, so that without these lists the digest matches older versions. */
	for (unsigned i = 0; i < service->needs_count; i++) {
		add_text(digest, "needs");
		add_text(digest, service->needs[i]);
	}
	config_each(pattern, service->same_files) {
		add_text(digest, "same_files");
		add_text(digest, pattern);
	}
}

/*
 * The last step of MurmurHash3. The digests of options are added up, and those of FNV-1a would
 * often have the same sum after two options have swapped their values.
 */
static uint64_t spread(uint64_t digest)
{
	digest = (digest ^ digest >> 33) * 0xff51afd7ed558ccd;
	digest = (digest ^ digest >> 33) * 0xc4ceb9fe1a85ec53;
	return digest ^ digest >> 33;
}

static void add_fencing(uint64_t *digest, const struct fencing_config *fencing,
			enum config_digest_of of)
{
	uint64_t options = 0; /* a sum, since their order is irrelevant */

	add_text(digest, fencing->node);
	add_text(digest, fencing->agent);
	for (unsigned i = 0; i < fencing->option_count; i++) {
		uint64_t option = 0;

		add_text(&option, fencing->options[i].name);
		if (of == CONFIG_DIGEST_ALL)
			add_text(&option, fencing->options[i].value);
		options += spread(option);
	}
	add_number(digest, options);
	add_values(digest, config_fencing_settings.rows, fencing, of);
	/* Added only if set, so that the digest matches older versions, which lack 'action'. */
	if (fencing->reboot)
		add_text(digest, "reboot");
}

void config_digest_add(uint64_t *digest, const struct config *config, enum config_digest_of of)
{
	add_number(digest, config->service_count);
	for (unsigned i = 0; i < config->service_count; i++)
		add_service(digest, &config->services[i], of);
	add_number(digest, config->fencing_count);
	for (unsigned i = 0; i < config->fencing_count; i++)
		add_fencing(digest, &config->fencing[i], of);
	add_values(digest, config_root_settings.rows, config, of);
	add_number(digest, config->watchdog_set);
	add_values(digest, config_watchdog_settings.rows, config, of);
	/* No count is added, so that without alerts the digest matches older versions. */
	for (unsigned i = 0; i < config->alert_count; i++)
		add_values(digest, config_alert_settings.rows, &config->alerts[i], of);
}

void config_digest_write(uint64_t digest, uint8_t bytes[CONFIG_DIGEST_SIZE])
{
	for (unsigned i = 0; i < CONFIG_DIGEST_SIZE; i++)
		bytes[i] = (uint8_t)(digest >> (8 * (CONFIG_DIGEST_SIZE - 1 - i)));
}

void config_digest_text(const struct config *config, char text[CONFIG_DIGEST_TEXT_SIZE])
{
	for (size_t i = 0; i < CONFIG_DIGEST_SIZE; i++)
		snprintf(text + 2 * i, 3, "%02x", config->digest[i]);
}
