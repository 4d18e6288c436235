/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_progress.h"

#include <string.h>

#include "clocks.h"
#include "health_endpoints.h"
#include "zimbra_installed.h"
#include "zimbra_ldap_monitor.h"
#include "zimbra_timing.h"

enum {
	ROUNDS = ZIMBRA_ZMCONFIGD / HEALTH_PARTS + 1,
	ROUND_MS = 5,
	RECONNECT_MS = 100,
	SILENCE_MS = 10 * 1000, /* then a connection is replaced */
};

_Static_assert((int)ZIMBRA_ZMCONFIGD < (int)START_PROGRESS_SERVERS, "all servers are shown");

/* Static, because they are too large for the stack. A driver has only one thread. */
static struct health_round rounds[ROUNDS];

static struct health_part *part_of(enum zimbra_server server)
{
	return &rounds[server / HEALTH_PARTS].parts[server % HEALTH_PARTS];
}

static void end_probe(enum zimbra_server server)
{
	health_round_hang_up(part_of(server));
	memset(part_of(server), 0, sizeof(struct health_part));
}

/* ---- reports -------------------------------------------------------------------------------- */

void zimbra_progress_set(struct zimbra_progress *progress, uint32_t set, enum server_state state)
{
	char line[DRIVER_LINE];

	for (unsigned i = 0; i < SERVER_STATES; i++)
		progress->in_state[i] &= ~set;
	progress->in_state[state] |= set;
	zimbra_servers_each(server, set) {
		if (state != SERVER_UP) /* otherwise the probe goes on, to log out */
			end_probe(server);
		snprintf(line, sizeof(line), START_PROGRESS_SERVER "%s %s",
			 zimbra_servers[server].name, start_progress_state_name(state));
		if (!progress->quiet && progress->context->tell_line)
			progress->context->tell_line(progress->context, line);
	}
}

void zimbra_progress_begin(struct zimbra_progress *progress, struct driver_context *context)
{
	*progress = (struct zimbra_progress){
		.context = context, .enabled = zimbra_installed_servers(context) & ZIMBRA_PROBED};
	zimbra_progress_set(progress, progress->enabled, SERVER_WAITING);
}

void zimbra_progress_catch_up(struct zimbra_progress *progress)
{
	if (progress->enabled)
		return;
	progress->enabled = zimbra_installed_servers(progress->context) & ZIMBRA_PROBED;
	progress->quiet = true;
}

void zimbra_progress_end(struct zimbra_progress *progress)
{
	zimbra_servers_each(server, progress->enabled)
		end_probe(server);
}

/* ---- probes --------------------------------------------------------------------------------- */

static void begin_probe(const struct driver_context *context, enum zimbra_server server,
			const struct ifaddrs *own)
{
	const struct zimbra_server_facts *facts = &zimbra_servers[server];
	struct health_part *part = part_of(server);
	char path[2 * CONFIG_PATH_SIZE];

	end_probe(server);
	part->type = facts->probe.type;
	part->expected = facts->probe.expected;
	if (facts->probe.request)
		part->request =
			(struct health_message){facts->probe.request, strlen(facts->probe.request)};
	if (facts->probe.socket) {
		snprintf(path, sizeof(path), "%s/%s", context->resource->zimbra.directory,
			 facts->probe.socket);
		health_endpoints_add_socket(part, path);
	}
	for (unsigned i = 0; i < HEALTH_PORTS && facts->probe.ports[i] != 0; i++) {
		health_endpoints_add_loopback(part, facts->probe.ports[i]);
		if (!facts->probe
			     .socket) /* the database would block the VIP; see zimbra_checks.h */
			health_endpoints_add_vips(part, context->service, own,
						  facts->probe.ports[i]);
	}
}

static void renew_probes(struct zimbra_progress *progress, uint32_t set)
{
	uint64_t now_ms = monotonic_ms();
	struct ifaddrs *own = NULL;

	zimbra_servers_each(server, set) {
		const struct health_part *part = part_of(server);
		bool pending = part->count > 0 &&
			       (part->begun < part->count || health_round_timed_out(part));

		if (now_ms - progress->probed_ms[server] < (pending ? SILENCE_MS : RECONNECT_MS))
			continue;
		if (!own && getifaddrs(&own) != 0)
			own = NULL;
		begin_probe(progress->context, server, own);
		progress->probed_ms[server] = now_ms;
	}
	freeifaddrs(own);
}

static void follow_recovery(struct zimbra_progress *progress)
{
	uint64_t now_ms = monotonic_ms();

	if (!zimbra_recovery_is_due(&progress->recovery, progress->context, now_ms))
		return;
	zimbra_progress_catch_up(progress);
	zimbra_recovery_follow(&progress->recovery, progress->context, progress->enabled,
			       progress->in_state[SERVER_UP], now_ms);
}

void zimbra_progress_probe(struct zimbra_progress *progress, uint32_t set)
{
	uint32_t silent = progress->enabled & ~progress->in_state[SERVER_UP];

	renew_probes(progress, set & silent);
	for (unsigned i = 0; i < ROUNDS; i++)
		health_round_run(&rounds[i], monotonic_ms() + ROUND_MS);
	zimbra_servers_each(server, silent)
		if (part_of(server)->answered)
			zimbra_progress_set(progress, ZIMBRA_BIT(server), SERVER_UP);
	progress->lost_ldap = progress->lost_ldap || zimbra_ldap_is_lost(progress->context);
	follow_recovery(progress);
}

bool zimbra_progress_await(struct zimbra_progress *progress, uint32_t set, uint64_t end_ms)
{
	for (;;) {
		zimbra_progress_probe(progress, progress->enabled);
		if (!(set & progress->enabled & ~progress->in_state[SERVER_UP]))
			return true;
		if (monotonic_ms() >= end_ms)
			return false;
		sleep_ms(ZIMBRA_POLL_MS);
	}
}
