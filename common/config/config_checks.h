/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The `checks` of a systemd or OCF resource: their parsed form, parser and digest. config.h
   includes this file. */
#ifndef ZCSMGR_CONFIG_CHECKS_H
#define ZCSMGR_CONFIG_CHECKS_H

#include <stdbool.h>
#include <stdint.h>

enum {
	CONFIG_HEALTH_CHECKS = 4,
	CONFIG_HEALTH_FALL = 3,		/* the default of `fall` for a resource with checks */
	CONFIG_HEALTH_PLACE_SIZE = 108, /* that of sun_path */
	CONFIG_HEALTH_PATH_SIZE = 256,
};

enum health_type {
	HEALTH_SMTP,
	HEALTH_LMTP,
	HEALTH_IMAP,
	HEALTH_LDAP,
	HEALTH_MYSQL,
	HEALTH_TLS,
	HEALTH_HTTP,
	HEALTH_POSTGRESQL,
	HEALTH_TCP,
	HEALTH_COMMAND,
	HEALTH_TYPES,
};

struct health_check_config {
	enum health_type type;
	uint32_t port; /* 0: a UNIX socket or a command */
	/* With a port: an IP address, or empty for the loopback addresses and the VIPs. Without:
	   the UNIX socket. */
	char place[CONFIG_HEALTH_PLACE_SIZE];
	char path[CONFIG_HEALTH_PATH_SIZE]; /* the command, or the path of an HTTP request */
};

struct health_config {
	unsigned count;
	struct health_check_config of[CONFIG_HEALTH_CHECKS];
};

struct config_setting_t;
struct reader;

const char *config_checks_type_name(enum health_type type);

/* Reads the optional `checks` of a resource's group. If there are any, and the group does not set
   `fall`, sets *fall to CONFIG_HEALTH_FALL. */
void config_checks_read(struct reader *reader, const struct config_setting_t *group,
			struct health_config *checks, uint32_t *fall);

/* Adds nothing if there are no checks. HTTP paths, which may hold a token, are added only
   with_secrets. */
void config_checks_digest(uint64_t *digest, const struct health_config *checks, bool with_secrets);

/* Whether an HTTP path has a password or a token. */
bool config_checks_have_secrets(const struct health_config *checks);

#endif
