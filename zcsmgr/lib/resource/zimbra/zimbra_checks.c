/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_checks.h"

#include "clocks.h"
#include "health_endpoints.h"
#include "health_listeners.h"
#include "health_round.h"
#include "text.h"
#include "zimbra_client_port.h"
#include "zimbra_installed.h"
#include "zimbra_process.h"
#include "zimbra_servers.h"

#include <ifaddrs.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

enum {
	RECHECK_MS = 250, /* before checking again a state that may be changing */
	/* Reserved before the deadline, at which the caller is killed. */
	RESERVE_MS = 500,
};

static const struct {
	enum health_type type;
	/* The first port is the one that clients use. Behind a proxy, the mail store uses the
	   second one. 0: none. */
	uint16_t ports[HEALTH_PORTS];
	bool local;	    /* checked only at the loopback addresses, not at the VIPs */
	bool logs;	    /* it writes a line to its log for every connection */
	const char *socket; /* path of a UNIX socket, below Zimbra's directory */
} parts[ZIMBRA_CHECKS] = {
	[ZIMBRA_CHECK_SMTP] = {.type = HEALTH_SMTP, .ports = {25}, .logs = true},
	[ZIMBRA_CHECK_LMTP] = {.type = HEALTH_LMTP, .ports = {7025}},
	[ZIMBRA_CHECK_IMAP] = {.type = HEALTH_IMAP, .ports = {143, 7143}, .logs = true},
	[ZIMBRA_CHECK_LDAP] = {.type = HEALTH_LDAP, .ports = {389}},
	[ZIMBRA_CHECK_MYSQL] = {.type = HEALTH_MYSQL,
				.ports = {7306},
				.local = true,
				.logs = true,
				.socket = "data/tmp/mysql/mysql.sock"},
	[ZIMBRA_CHECK_HTTPS] = {.type = HEALTH_TLS, .ports = {443, 8443}, .logs = true},
};

/* The servers that answer each check. */
static const uint32_t answered_by[ZIMBRA_CHECKS] = {
	[ZIMBRA_CHECK_SMTP] = ZIMBRA_BIT(ZIMBRA_POSTFIX),
	[ZIMBRA_CHECK_LMTP] = ZIMBRA_BIT(ZIMBRA_MAILBOXD),
	[ZIMBRA_CHECK_IMAP] = ZIMBRA_BIT(ZIMBRA_MAILBOXD) | ZIMBRA_BIT(ZIMBRA_NGINX),
	[ZIMBRA_CHECK_LDAP] = ZIMBRA_BIT(ZIMBRA_LDAP),
	[ZIMBRA_CHECK_MYSQL] = ZIMBRA_BIT(ZIMBRA_MYSQL),
	[ZIMBRA_CHECK_HTTPS] = ZIMBRA_BIT(ZIMBRA_MAILBOXD) | ZIMBRA_BIT(ZIMBRA_NGINX),
};

_Static_assert((int)ZIMBRA_CHECKS <= (int)HEALTH_PARTS, "a round has room for all servers");

static enum zimbra_check check_of(const struct health_part *part)
{
	return (enum zimbra_check)part->index;
}

/* ---- which checks to run -------------------------------------------------------------------- */

void zimbra_checks_read_roles(const struct driver_context *context,
			      struct zimbra_checks_memory *memory)
{
	uint32_t servers =
		context->resource->zimbra.checks_set ? 0 : zimbra_installed_servers(context);

	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		if (servers & answered_by[i])
			memory->servers = servers;
}

/* Returns the enabled servers, or 0 if the roles are not known or do not matter. */
static uint32_t enabled_servers(const struct driver_context *context,
				struct zimbra_checks_memory *memory)
{
	struct zimbra_checks_memory none = {0};

	if (!memory)
		memory = &none;
	if (memory->servers == 0)
		zimbra_checks_read_roles(context, memory);
	return memory->servers;
}

static bool is_wanted(const struct driver_context *context, uint32_t servers, unsigned check)
{
	return servers ? (servers & answered_by[check]) != 0
		       : context->resource->zimbra.checks[check];
}

/* ---- where to connect ----------------------------------------------------------------------- */

static void add_port(const struct service_config *service, const struct ifaddrs *own,
		     struct health_part *part, uint16_t port)
{
	unsigned first = part->count;

	health_endpoints_add_loopback(part, port);
	if (!parts[check_of(part)].local)
		health_endpoints_add_vips(part, service, own, port);
	for (unsigned i = first; i < part->count; i++)
		part->endpoints[i].for_clients = port == parts[check_of(part)].ports[0];
}

static void find_endpoints(const struct driver_context *context, const struct ifaddrs *own,
			   struct health_part *part)
{
	char path[2 * CONFIG_PATH_SIZE];

	if (parts[check_of(part)].socket) {
		snprintf(path, sizeof(path), "%s/%s", context->resource->zimbra.directory,
			 parts[check_of(part)].socket);
		health_endpoints_add_socket(part, path);
	}
	part->client_port_only = parts[check_of(part)].ports[1] != 0 &&
				 zimbra_client_port_was_served(context, check_of(part));
	for (unsigned i = 0; i < HEALTH_PORTS && parts[check_of(part)].ports[i] != 0; i++)
		if (i == 0 || !part->client_port_only)
			add_port(context->service, own, part, parts[check_of(part)].ports[i]);
}

/* slapd listens only at the VIP. The address resource reports a missing interface, and a restart of
   Zimbra could not succeed without it. */
static void tolerate_lost_vip(struct health_part *ldap, struct zimbra_checks_memory *memory)
{
	bool has_vip = false;

	for (unsigned i = 0; i < ldap->count; i++)
		has_vip = has_vip || ldap->endpoints[i].own;
	if (has_vip)
		memory->had_vip = true;
	else if (memory->had_vip)
		ldap->answered = true;
}

/* ---- results -------------------------------------------------------------------------------- */

static void name_failure(const struct health_part *part, char text[ZIMBRA_CHECKS_TEXT_SIZE])
{
	text_join(text, ZIMBRA_CHECKS_TEXT_SIZE, ", ", "%s (%s)",
		  config_zimbra_check_name(check_of(part)), health_round_failure(part));
}

static unsigned report(const struct health_round *round, char text[ZIMBRA_CHECKS_TEXT_SIZE],
		       bool *late)
{
	unsigned failing = 0;

	text[0] = '\0';
	*late = true;
	array_each(part, round->parts, ZIMBRA_CHECKS) {
		if (part->answered || part->busy)
			continue;
		failing++;
		*late = *late && health_round_timed_out(part);
		name_failure(part, text);
	}
	return failing;
}

static void report_busy(const struct health_round *round, char text[ZIMBRA_CHECKS_TEXT_SIZE])
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		if (round->parts[i].busy)
			name_failure(&round->parts[i], text);
}

static void hang_up(struct health_round *round)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		health_round_hang_up(&round->parts[i]);
}

/* ---- servers that log every connection ------------------------------------------------------ */

/* Whether a server that logs connections needs no new connection: it has answered before, the same
   sockets still listen, and no client is waiting. */
static bool has_answered(struct health_part *part, const struct zimbra_checks_memory *memory)
{
	uint16_t port = parts[check_of(part)].ports[0];
	struct health_sockets sockets = health_listeners_scan(port);

	if (sockets.listening.count == 0 && !part->client_port_only) {
		port = parts[check_of(part)].ports[1];
		sockets = health_listeners_scan(port);
	}
	part->sockets = sockets.listening.digest;
	if (part->sockets == 0 || part->sockets != memory->answered[check_of(part)])
		return false;
	if (!sockets.waiting)
		return true;
	sleep_ms(RECHECK_MS); /* clients may be waiting for a moment only */
	return !health_listeners_scan(port).waiting;
}

static void remember(const struct health_round *round, struct zimbra_checks_memory *memory)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		memory->answered[i] = round->parts[i].answered && !round->parts[i].busy
					      ? round->parts[i].sockets
					      : 0;
}

/* ---- servers that are busy ------------------------------------------------------------------ */

static struct health_sockets find_sockets(const struct health_part *part)
{
	struct health_sockets sockets = {0};

	for (unsigned i = 0; i < HEALTH_PORTS && parts[check_of(part)].ports[i] != 0; i++)
		if (i == 0 || !part->client_port_only)
			health_listeners_add(parts[check_of(part)].ports[i], &sockets);
	return sockets;
}

/* A server that timed out, but has served other clients since the last check, is only busy. */
static void detect_busy(struct health_round *round, struct zimbra_checks_memory *memory)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		struct health_part *part = &round->parts[i];
		struct health_sockets sockets = {0};

		if (!part->answered && part->begun > 0 && health_round_timed_out(part)) {
			sockets = find_sockets(part);
			part->busy = health_listeners_have_served(&memory->silent[i], &sockets);
		}
		memory->silent[i] = sockets;
	}
}

/* While Postfix drains its queue, as after each start, it opens as many connections as mailboxd has
   LMTP threads. No user is refused, so that is a problem only if it lasts. */
static void tolerate_busy_lmtp(const struct driver_context *context, struct health_part *lmtp,
			       struct zimbra_checks_memory *memory)
{
	if (!lmtp->busy) {
		memory->lmtp_busy_ms = 0;
		return;
	}
	if (memory->lmtp_busy_ms == 0)
		memory->lmtp_busy_ms = monotonic_ms();
	if (monotonic_ms() < memory->lmtp_busy_ms + context->resource->start_timeout_ms) {
		lmtp->busy = false;
		lmtp->answered = true;
	}
}

static void check_all(const struct driver_context *context, struct health_round *round,
		      uint32_t servers, const struct zimbra_checks_memory *memory)
{
	uint64_t end_ms = context->deadline_ms > RESERVE_MS ? context->deadline_ms - RESERVE_MS : 0;
	struct ifaddrs *own = NULL;

	memset(round, 0, sizeof(*round));
	if (getifaddrs(&own) != 0)
		own = NULL; /* use only the loopback addresses */
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		struct health_part *part = &round->parts[i];

		part->index = i;
		part->type = parts[i].type;
		find_endpoints(context, own, part);
		part->answered = !is_wanted(context, servers, i) ||
				 (memory && parts[i].logs && has_answered(part, memory));
	}
	freeifaddrs(own);
	/* The timeout begins here: the scans above take long on a busy host. */
	health_round_run(round, MIN(monotonic_ms() + HEALTH_TIMEOUT_MS, end_ms));
}

/* ---- the proxy ------------------------------------------------------------------------------ */

static bool finds_proxy(const struct driver_context *context)
{
	const struct zimbra_processes *processes = zimbra_process_find(context);

	for (unsigned i = 0; i < processes->count; i++)
		if (strcmp(processes->list[i].facts.name, "nginx") == 0)
			return true;
	return false;
}

/* Checks twice, because a proxy that is stopping refuses connections before its last process is
   gone. */
static bool has_proxy(const struct driver_context *context)
{
	if (!finds_proxy(context))
		return false;
	sleep_ms(RECHECK_MS);
	return finds_proxy(context);
}

/* If the proxy runs but refuses connections at a port, an administrator has changed Zimbra's
   settings, and the mail store may serve that port's clients elsewhere from now on. */
static bool settings_have_changed(const struct driver_context *context,
				  const struct health_round *round)
{
	bool changed = false;

	array_each(part, round->parts, ZIMBRA_CHECKS) {
		if (part->answered || !part->client_port_only || part->wrong ||
		    health_round_timed_out(part))
			continue;
		if (!changed && !has_proxy(context))
			return false;
		zimbra_client_port_forget(context, check_of(part));
		changed = true;
	}
	return changed;
}

static void note_clients(const struct driver_context *context, const struct health_round *round)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		if (round->parts[i].serves_clients && !round->parts[i].client_port_only &&
		    parts[i].ports[1] != 0)
			zimbra_client_port_remember(context, (enum zimbra_check)i);
}

unsigned zimbra_checks_failing(const struct driver_context *context,
			       struct zimbra_checks_memory *memory,
			       char text[ZIMBRA_CHECKS_TEXT_SIZE], bool *late)
{
	/* Static, because it is too large for the stack. A driver has only one thread. */
	static struct health_round round;
	uint32_t servers = enabled_servers(context, memory);
	unsigned failing;

	check_all(context, &round, servers, memory);
	if (settings_have_changed(context, &round)) {
		hang_up(&round);
		check_all(context, &round, servers, NULL);
	}
	note_clients(context, &round);
	if (memory) {
		remember(&round, memory);
		detect_busy(&round, memory);
		tolerate_lost_vip(&round.parts[ZIMBRA_CHECK_LDAP], memory);
		tolerate_busy_lmtp(context, &round.parts[ZIMBRA_CHECK_LMTP], memory);
	}
	failing = report(&round, text, late);
	if (failing == 0)
		report_busy(&round, text);
	else if (servers == 0 && !context->resource->zimbra.checks_set)
		text_append(text, ZIMBRA_CHECKS_TEXT_SIZE,
			    "; all are checked: no role in " ZIMBRA_SERVICES_FILE);
	hang_up(&round);
	return failing;
}

bool zimbra_checks_all_listen(const struct driver_context *context,
			      struct zimbra_checks_memory *memory)
{
	uint32_t servers = enabled_servers(context, memory);

	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		uint16_t other_port = zimbra_client_port_was_served(context, (enum zimbra_check)i)
					      ? 0
					      : parts[i].ports[1];

		if (is_wanted(context, servers, i) &&
		    health_listeners_scan(parts[i].ports[0]).listening.count == 0 &&
		    (other_port == 0 || health_listeners_scan(other_port).listening.count == 0))
			return false;
	}
	return true;
}

uint16_t zimbra_checks_local_port(const struct driver_context *context,
				  const struct zimbra_checks_memory *memory)
{
	static const enum zimbra_check for_clients[] = {ZIMBRA_CHECK_SMTP, ZIMBRA_CHECK_IMAP,
							ZIMBRA_CHECK_HTTPS};

	for (unsigned i = 0; i < sizeof(for_clients) / sizeof(for_clients[0]); i++) {
		uint16_t port = parts[for_clients[i]].ports[0];

		if (is_wanted(context, memory->servers, for_clients[i]) &&
		    health_listeners_miss_vips(context->service, port))
			return port;
	}
	return 0;
}
