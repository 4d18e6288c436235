/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Zimbra's servers: the script of each, what it needs, and where it answers. The scripts are the
 * leaf programs. zmmtactl, zmstorectl and the like call several of them without a lock, so two of
 * those at a time would launch a server twice.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_SERVERS_H
#define ZCSMGR_RESOURCE_ZIMBRA_SERVERS_H

#include <stdbool.h>
#include <stdint.h>

#include "health_round.h"

/* A server comes after the servers that it needs. */
enum zimbra_server {
	ZIMBRA_LDAP,
	ZIMBRA_MYSQL,
	ZIMBRA_CBPOLICYD,
	ZIMBRA_MILTER,
	ZIMBRA_POSTFIX,
	ZIMBRA_OPENDKIM,
	ZIMBRA_MEMCACHED,
	ZIMBRA_CLAMD,
	ZIMBRA_AMAVIS,
	ZIMBRA_MAILBOXD,
	ZIMBRA_NGINX,
	ZIMBRA_SASLAUTHD,
	/* Only zmcontrol starts the following. No server may start during zmconfigd's first pass,
	   which removes each generated file for a moment. */
	ZIMBRA_ZMCONFIGD,
	ZIMBRA_LOGGER,
	ZIMBRA_FRESHCLAM,
	ZIMBRA_SNMP,
	ZIMBRA_SPELL,
	ZIMBRA_STATS,
	ZIMBRA_ONLYOFFICE,
	ZIMBRA_IMAPD,
	ZIMBRA_SERVERS,
};

/* A set of servers has one bit for each. */
#define ZIMBRA_BIT(server)	(1u << (server))
#define ZIMBRA_STARTED_DIRECTLY (ZIMBRA_BIT(ZIMBRA_ZMCONFIGD) - 1)
#define ZIMBRA_PROBED		(ZIMBRA_STARTED_DIRECTLY | ZIMBRA_BIT(ZIMBRA_ZMCONFIGD))

#define zimbra_servers_each(server, set)                                                           \
	for (enum zimbra_server server = zimbra_servers_next(set, 0); (server) < ZIMBRA_SERVERS;   \
	     (server) = zimbra_servers_next(set, (server) + 1))

struct zimbra_server_facts {
	const char *name;
	const char *script;   /* below Zimbra's directory */
	const char *services; /* any of these values of zimbraServiceEnabled enables the server */
	const char *sections; /* of zmconfigd.cf, with the files that the server reads */
	/* The process names of a server that may go on loading after its script has ended. */
	const char *processes;
	uint32_t needs; /* these answer before the server starts, and stop after it */
	uint32_t after; /* these start first, only to have the processors for themselves */
	bool unnoticed; /* clients are served without the server */
	struct {
		enum health_type type;
		uint16_t ports[HEALTH_PORTS];
		const char *socket; /* below Zimbra's directory */
		const char *request, *expected;
	} probe;
};

extern const struct zimbra_server_facts zimbra_servers[ZIMBRA_SERVERS];

/* The first member of the set from `from` on, or ZIMBRA_SERVERS. */
enum zimbra_server zimbra_servers_next(uint32_t set, unsigned from);

/* Whether one of the table's lists has the word. words may be NULL. */
bool zimbra_servers_lists(const char *words, const char *word);

uint32_t zimbra_servers_of_service(const char *service);
uint32_t zimbra_servers_of_section(const char *section);

/* The servers that need a member of the set, directly or not. */
uint32_t zimbra_servers_dependents(uint32_t set);

/* "clamd, amavis" */
void zimbra_servers_name(uint32_t set, char *text, size_t size);

#endif
