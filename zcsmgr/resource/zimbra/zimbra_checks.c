/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_checks.h"

#include "clocks.h"
#include "text.h"
#include "zimbra_client_port.h"
#include "zimbra_listeners.h"
#include "zimbra_process.h"
#include "zimbra_round.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

enum {
	RECHECK_MS = 250, /* before checking again a state that may be changing */
	/* Reserved before the deadline, at which the caller is killed. */
	RESERVE_MS = 500,
};

static const struct {
	/* The first port is the one that clients use. Behind a proxy, the mail store uses the
	   second one. 0: none. */
	uint16_t ports[ZIMBRA_PORTS];
	bool local;	    /* checked only at the loopback addresses, not at the VIPs */
	bool logs;	    /* it writes a line to its log for every connection */
	const char *socket; /* path of a UNIX socket, below Zimbra's directory */
} parts[ZIMBRA_CHECKS] = {
	[ZIMBRA_CHECK_SMTP] = {.ports = {25}},
	[ZIMBRA_CHECK_LMTP] = {.ports = {7025}},
	[ZIMBRA_CHECK_IMAP] = {.ports = {143, 7143}, .logs = true},
	[ZIMBRA_CHECK_LDAP] = {.ports = {389}},
	[ZIMBRA_CHECK_MYSQL] = {.ports = {7306},
				.local = true,
				.logs = true,
				.socket = "data/tmp/mysql/mysql.sock"},
	[ZIMBRA_CHECK_HTTPS] = {.ports = {443, 8443}, .logs = true},
};

/* ---- where to connect ----------------------------------------------------------------------- */

static void add_socket(struct zimbra_part *part, const char *directory, const char *name)
{
	struct sockaddr_un *address = &part->endpoints[part->count].address.local;
	int length =
		snprintf(address->sun_path, sizeof(address->sun_path), "%s/%s", directory, name);

	if (length < 0 || (size_t)length >= sizeof(address->sun_path))
		return;
	address->sun_family = AF_UNIX;
	part->endpoints[part->count++].length = sizeof(*address);
}

static void add_address(struct zimbra_part *part, int family, const void *bytes, uint16_t port)
{
	struct zimbra_endpoint *endpoint = &part->endpoints[part->count++];

	if (family == AF_INET6) {
		endpoint->address.v6 =
			(struct sockaddr_in6){.sin6_family = AF_INET6, .sin6_port = htons(port)};
		memcpy(&endpoint->address.v6.sin6_addr, bytes, sizeof(struct in6_addr));
		endpoint->length = sizeof(endpoint->address.v6);
	} else {
		endpoint->address.v4 =
			(struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port)};
		memcpy(&endpoint->address.v4.sin_addr, bytes, sizeof(struct in_addr));
		endpoint->length = sizeof(endpoint->address.v4);
	}
}

bool zimbra_checks_is_address(const struct address_config *config, const struct sockaddr *address)
{
	if (!address || address->sa_family != config->family)
		return false;
	if (config->family == AF_INET6)
		return memcmp(&((const struct sockaddr_in6 *)address)->sin6_addr, config->bytes,
			      16) == 0;
	return memcmp(&((const struct sockaddr_in *)address)->sin_addr, config->bytes, 4) == 0;
}

static bool has(const struct ifaddrs *own, const struct address_config *config)
{
	while (own && !zimbra_checks_is_address(config, own->ifa_addr))
		own = own->ifa_next;
	return own != NULL;
}

static void add_port(const struct service_config *service, const struct ifaddrs *own,
		     struct zimbra_part *part, uint16_t port)
{
	const struct in_addr v4 = {.s_addr = htonl(INADDR_LOOPBACK)};
	unsigned first = part->count;

	add_address(part, AF_INET, &v4, port);
	add_address(part, AF_INET6, &in6addr_loopback, port);
	for (unsigned i = 0; !parts[part->check].local && i < service->resource_count; i++) {
		const struct resource_config *resource = &service->resources[i];

		if (resource->type != RESOURCE_ADDRESS || !has(own, &resource->address))
			continue;
		part->endpoints[part->count].own = true;
		add_address(part, resource->address.family, resource->address.bytes, port);
	}
	for (unsigned i = first; i < part->count; i++)
		part->endpoints[i].for_clients = port == parts[part->check].ports[0];
}

static void find_endpoints(const struct driver_context *context, const struct ifaddrs *own,
			   struct zimbra_part *part)
{
	memset(part->endpoints, 0, sizeof(part->endpoints));
	for (unsigned i = 0; i < ZIMBRA_ENDPOINTS; i++)
		part->endpoints[i].fd = -1;
	if (parts[part->check].socket)
		add_socket(part, context->resource->zimbra.directory, parts[part->check].socket);
	part->client_port_only = parts[part->check].ports[1] != 0 &&
				 zimbra_client_port_was_served(context, part->check);
	for (unsigned i = 0; i < ZIMBRA_PORTS && parts[part->check].ports[i] != 0; i++)
		if (i == 0 || !part->client_port_only)
			add_port(context->service, own, part, parts[part->check].ports[i]);
}

/* ---- results -------------------------------------------------------------------------------- */

static const char *describe_failure(const struct zimbra_part *part)
{
	if (part->busy)
		return "busy";
	if (part->begun == 0)
		return "not checked";
	if (part->wrong)
		return "bad response";
	return zimbra_round_timed_out(part) ? "timeout" : "refused";
}

static void name_failure(const struct zimbra_part *part, char text[ZIMBRA_CHECKS_TEXT_SIZE])
{
	text_join(text, ZIMBRA_CHECKS_TEXT_SIZE, ", ", "%s (%s)",
		  config_zimbra_check_name(part->check), describe_failure(part));
}

static unsigned report(const struct zimbra_round *round, char text[ZIMBRA_CHECKS_TEXT_SIZE],
		       bool *late)
{
	unsigned failing = 0;

	text[0] = '\0';
	*late = true;
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		const struct zimbra_part *part = &round->parts[i];

		if (part->answered || part->busy)
			continue;
		failing++;
		*late = *late && zimbra_round_timed_out(part);
		name_failure(part, text);
	}
	return failing;
}

static void report_busy(const struct zimbra_round *round, char text[ZIMBRA_CHECKS_TEXT_SIZE])
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		if (round->parts[i].busy)
			name_failure(&round->parts[i], text);
}

static void hang_up(struct zimbra_round *round)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		zimbra_round_hang_up(&round->parts[i]);
}

/* ---- servers that log every connection ------------------------------------------------------ */

/* Whether a server that logs connections needs no new connection: it has answered before, the same
   sockets still listen, and no client is waiting. */
static bool has_answered(struct zimbra_part *part, const struct zimbra_checks_memory *memory)
{
	uint16_t port = parts[part->check].ports[0];
	struct zimbra_sockets sockets = zimbra_listeners_scan(port);

	if (sockets.listening.count == 0 && !part->client_port_only) {
		port = parts[part->check].ports[1];
		sockets = zimbra_listeners_scan(port);
	}
	part->sockets = sockets.listening.digest;
	if (part->sockets == 0 || part->sockets != memory->answered[part->check])
		return false;
	if (!sockets.waiting)
		return true;
	driver_sleep_ms(RECHECK_MS); /* clients may be waiting for a moment only */
	return !zimbra_listeners_scan(port).waiting;
}

static void remember(const struct zimbra_round *round, struct zimbra_checks_memory *memory)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		memory->answered[i] = round->parts[i].answered && !round->parts[i].busy
					      ? round->parts[i].sockets
					      : 0;
}

/* ---- servers that are busy ------------------------------------------------------------------ */

static struct zimbra_sockets find_sockets(const struct zimbra_part *part)
{
	struct zimbra_sockets sockets = {0};

	for (unsigned i = 0; i < ZIMBRA_PORTS && parts[part->check].ports[i] != 0; i++)
		if (i == 0 || !part->client_port_only)
			zimbra_listeners_add(parts[part->check].ports[i], &sockets);
	return sockets;
}

/* A server that timed out, but has served other clients since the last check, is only busy. */
static void detect_busy(struct zimbra_round *round, struct zimbra_checks_memory *memory)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		struct zimbra_part *part = &round->parts[i];
		struct zimbra_sockets sockets = {0};

		if (!part->answered && part->begun > 0 && zimbra_round_timed_out(part)) {
			sockets = find_sockets(part);
			part->busy = zimbra_listeners_have_served(&memory->silent[i], &sockets);
		}
		memory->silent[i] = sockets;
	}
}

static void check_all(const struct driver_context *context, struct zimbra_round *round,
		      const struct zimbra_checks_memory *memory)
{
	uint64_t deadline_ms = monotonic_ms() + ZIMBRA_CHECKS_TIMEOUT_MS;
	uint64_t end_ms = context->deadline_ms > RESERVE_MS ? context->deadline_ms - RESERVE_MS : 0;
	struct ifaddrs *own = NULL;

	memset(round, 0, sizeof(*round));
	if (getifaddrs(&own) != 0)
		own = NULL; /* use only the loopback addresses */
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		struct zimbra_part *part = &round->parts[i];

		part->check = (enum zimbra_check)i;
		find_endpoints(context, own, part);
		part->answered = !context->resource->zimbra.checks[i] ||
				 (memory && parts[i].logs && has_answered(part, memory));
	}
	freeifaddrs(own);
	zimbra_round_run(round, deadline_ms < end_ms ? deadline_ms : end_ms);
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
	driver_sleep_ms(RECHECK_MS);
	return finds_proxy(context);
}

/* If the proxy runs but refuses connections at a port, an administrator has changed Zimbra's
   settings, and the mail store may serve that port's clients elsewhere from now on. */
static bool settings_have_changed(const struct driver_context *context,
				  const struct zimbra_round *round)
{
	bool changed = false;

	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		const struct zimbra_part *part = &round->parts[i];

		if (part->answered || !part->client_port_only || part->wrong ||
		    zimbra_round_timed_out(part))
			continue;
		if (!changed && !has_proxy(context))
			return false;
		zimbra_client_port_forget(context, part->check);
		changed = true;
	}
	return changed;
}

static void note_clients(const struct driver_context *context, const struct zimbra_round *round)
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
	static struct zimbra_round round;
	unsigned failing;

	check_all(context, &round, memory);
	if (settings_have_changed(context, &round)) {
		hang_up(&round);
		check_all(context, &round, NULL);
	}
	note_clients(context, &round);
	if (memory) {
		remember(&round, memory);
		detect_busy(&round, memory);
	}
	failing = report(&round, text, late);
	if (failing == 0)
		report_busy(&round, text);
	hang_up(&round);
	return failing;
}
