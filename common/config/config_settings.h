/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The settings of zcsmgr.conf, one per row. The reader, the digest and `zcsmgr reload` walk these
 * tables, and a test compares the man page with them. Nodes of different versions compare digests,
 * so rows must keep their order, and a new row must set `later`.
 */
#ifndef ZCSMGR_CONFIG_SETTINGS_H
#define ZCSMGR_CONFIG_SETTINGS_H

#include "config_reader.h"

enum {
	SETTINGS_ROWS = 16,		/* more than a group has */
	SETTINGS_OF_EVERY_RESOURCE = 7, /* the first rows of each type */
};

enum setting_type {
	SETTING_OWN,	 /* a list, a group, or a dependent value: read by its own code */
	SETTING_SECONDS, /* kept in milliseconds */
	SETTING_COUNT,
	SETTING_BOOL,
	SETTING_TEXT, /* those above are numbers */
	SETTING_NAME,
	SETTING_NAMES, /* one, or a list of them */
	SETTING_PATH,
	SETTING_UNIT,	/* of systemd */
	SETTING_IP,	/* a struct address_config, without its interface */
	SETTING_HOST,	/* an IP address without prefix length, as a text */
	SETTING_CHECKS, /* of struct zimbra_config */
	SETTING_AGENT,	/* of struct ocf_config */
	SETTING_OPTIONS,
	SETTING_INSTANCE,
};

struct setting {
	const char *key;
	enum setting_type type;
	size_t place, size;	  /* in the struct of its group */
	double lowest, highest;	  /* of a number */
	double default_number;	  /* the default of a number, */
	const char *default_text; /* and of a text */
	const char *needed;	  /* if required: an example for the error message */
	bool by_node;		  /* may be a group with a value for each node */
	bool fixed;		  /* cannot change while the service runs */
	bool unique;		  /* no other resource may have the same */
	bool later;		  /* unknown to older versions: only in the digest if it is set */
	bool keyed; /* its key is in the digest, so that it cannot pass for another `later` row */
	/* Extra validation of a well-formed value; only for resources. */
	void (*check)(struct reader *reader, const config_setting_t *setting,
		      const struct resource_config *resource);
};

/* The settings of one group. The row after the last has no key. */
struct settings {
	const char *what;
	struct setting rows[SETTINGS_ROWS];
};

extern const struct settings config_root_settings, config_watchdog_settings,
	config_service_settings, config_restart_settings, config_fencing_settings,
	config_alert_settings, config_resource_settings[]; /* by type */

/* The first row with that key in any group, or NULL. */
const struct setting *config_settings_find(const char *key, size_t length);

#endif
