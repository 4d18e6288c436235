/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The driver for a virtual IP (VIP). Start runs duplicate address detection, adds the VIP to an
 * interface, and announces it by gratuitous ARP (IPv6: an unsolicited neighbour advertisement).
 * Stop removes it. address_watch.c monitors the VIP while it is up.
 */
#include "address.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>

#include "address_check.h"
#include "address_claim.h"
#include "address_source.h"
#include "clocks.h"
#include "common_preflight.h"

/*
 * RFC 5227 probes for up to six seconds, because the other owner may be a sleeping host. Here it
 * would be a server, which replies within a millisecond, and every wait adds to the downtime.
 * address_watch() keeps probing, so a late reply is detected too.
 */
enum {
	DETECT_MS = 100,
	DETECT_AT_START_MS = 10,
	CARRIER_WAIT_MS = 5000, /* an interface that has just come up has no carrier yet */
	POLL_MS = 50,
	ADD_ATTEMPTS = 3, /* attempts, if another program removes the VIP immediately */
};

static enum outcome fail(struct driver_context *context, const char *what, const char *why)
{
	const struct address_config *config = &context->resource->address;

	return driver_fail(context, "%s VIP %s on %s: %s", what, config->ip, config->interface,
			   why);
}

static enum verdict address_monitor(struct driver_context *context)
{
	struct address_interface interface;

	return address_check(context, &interface);
}

/* ---- probe ---------------------------------------------------------------------------------- */

static enum outcome find_vip(struct driver_context *context)
{
	const struct address_config *config = &context->resource->address;
	struct address_place places[ADDRESS_PLACES];
	int count = address_netlink_find(config, places);
	struct address_interface interface;

	if (count < 0)
		return fail(context, "cannot query", strerror(-count));
	if (count == 0)
		return OUTCOME_DOWN;
	if (count == 1 && !places[0].duplicate &&
	    address_netlink_interface(config->interface, &interface) == 0)
		return OUTCOME_UP; /* the interface was renamed, and the address went with it */
	for (int i = 0; i < count && i < ADDRESS_PLACES; i++) {
		if (strcmp(places[i].interface, config->interface) != 0) {
			driver_say(context, "VIP %s is on %s, but belongs only on %s", config->ip,
				   places[i].interface, config->interface);
			return OUTCOME_PARTIAL;
		}
		if (places[i].duplicate) {
			driver_say(
				context,
				"duplicate address: VIP %s is on %s, and another host has it too",
				config->ip, config->interface);
			return OUTCOME_PARTIAL;
		}
	}
	return OUTCOME_UP;
}

static enum outcome address_probe(struct driver_context *context)
{
	enum outcome outcome = find_vip(context);
	struct address_interface interface;

	if (outcome != OUTCOME_DOWN || !context->is_active ||
	    address_netlink_interface(context->resource->address.interface, &interface) != 0)
		return outcome;
	address_report_missing_interface(context);
	return OUTCOME_UP;
}

/* ---- detect --------------------------------------------------------------------------------- */

static enum outcome detect_duplicate(struct driver_context *context, struct address_claim *claim,
				     uint32_t time_ms)
{
	const struct address_config *config = &context->resource->address;
	char text[ADDRESS_MAC_TEXT_SIZE];
	uint8_t mac[ADDRESS_MAC_SIZE];
	int rc;

	claim->ignored_macs = context->peer_macs;
	rc = address_claim_probe(claim, time_ms, mac);
	if (rc < 0)
		return fail(context, "cannot run duplicate address detection for", strerror(errno));
	if (rc == 0)
		return OUTCOME_OK;
	driver_say(context, "duplicate address: %s on %s answers for VIP %s",
		   address_mac_text(mac, text), config->interface, config->ip);
	return OUTCOME_FOREIGN;
}

/* Waits for a carrier, because the interface may be restarting right now. OUTCOME_OK does not mean
   that it has one. */
static enum outcome wait_for_carrier(struct driver_context *context,
				     struct address_interface *interface)
{
	const char *name = context->resource->address.interface;
	uint64_t until_ms = monotonic_ms() + CARRIER_WAIT_MS;

	for (;;) {
		int rc = address_netlink_interface(name, interface);

		if (rc < 0)
			return fail(context, "cannot query", strerror(-rc));
		if (rc == 0 && !context->is_active)
			return fail(context, "cannot add", "no such interface on this node");
		if (interface->carrier || monotonic_ms() >= until_ms ||
		    monotonic_ms() + POLL_MS >= context->deadline_ms)
			return OUTCOME_OK;
		sleep_ms(POLL_MS);
	}
}

static enum outcome address_detect(struct driver_context *context)
{
	struct address_interface interface;
	struct address_claim claim;
	enum outcome outcome = wait_for_carrier(context, &interface);

	if (outcome != OUTCOME_OK)
		return outcome;
	if (!interface.carrier) {
		address_explain(context, &interface);
		return OUTCOME_FAILED;
	}
	if (!interface.ethernet)
		return OUTCOME_OK;
	if (address_claim_open(&claim, &context->resource->address, &interface) != 0)
		return fail(context, "cannot open a packet socket for", strerror(errno));
	outcome = detect_duplicate(context, &claim, DETECT_MS);
	address_claim_close(&claim);
	return outcome;
}

/* ---- preflight ------------------------------------------------------------------------------ */

static enum outcome check_standby(struct driver_context *context,
				  const struct address_interface *interface)
{
	const struct address_config *config = &context->resource->address;
	struct address_place places[ADDRESS_PLACES];

	if (interface->index == 0)
		return preflight_refuse(
			context,
			"interface %s does not exist; create it, or set 'interface' "
			"for this node",
			config->interface);
	if (address_netlink_find(config, places) > 0)
		return preflight_refuse(
			context,
			"duplicate address: this standby has VIP %s too; run `ip addr "
			"del %s/%u dev %s`",
			config->ip, config->ip, places[0].prefix_length, places[0].interface);
	address_explain(context, interface);
	return interface->carrier ? OUTCOME_OK : OUTCOME_BUSY;
}

/* A broken link of the active node is no obstacle, but a reason for the move. */
static enum outcome address_preflight(struct driver_context *context)
{
	const struct address_config *config = &context->resource->address;
	struct address_interface interface;

	if (context->resource->optional ||
	    address_netlink_interface(config->interface, &interface) < 0)
		return OUTCOME_OK;
	if (!context->is_active && check_standby(context, &interface) != OUTCOME_OK)
		return OUTCOME_BUSY;
	/* Without the peers' MAC addresses, the active node would look like a third host. */
	if (!context->is_active && !context->peer_macs && !config->by_node)
		return OUTCOME_OK;
	if (interface.carrier && address_detect(context) == OUTCOME_FOREIGN) {
		driver_say_more(context, "find that host and remove the address from it");
		return OUTCOME_BUSY;
	}
	return OUTCOME_OK;
}

/* ---- stop ----------------------------------------------------------------------------------- */

/* Removes the VIP from every interface, not only from the configured one: this node has no other
   use for the address. */
static enum outcome address_stop(struct driver_context *context)
{
	const struct address_config *config = &context->resource->address;
	struct address_place places[ADDRESS_PLACES];
	int count, rc;

	while ((count = address_netlink_find(config, places)) > 0) {
		for (int i = 0; i < count && i < ADDRESS_PLACES; i++) {
			rc = address_netlink_delete(config, &places[i]);
			if (rc < 0)
				return fail(context, "cannot remove", strerror(-rc));
		}
		if (monotonic_ms() >= context->deadline_ms)
			return fail(context, "cannot remove", "another program keeps adding it");
	}
	if (count < 0)
		return fail(context, "cannot verify the removal of", strerror(-count));
	return OUTCOME_OK;
}

/* ---- start ---------------------------------------------------------------------------------- */

static enum outcome add_address(struct driver_context *context, const struct address_claim *claim,
				bool skip_detection)
{
	int rc = address_netlink_add(&context->resource->address, claim->interface.index,
				     skip_detection);

	return rc < 0 ? fail(context, "cannot add", strerror(-rc)) : OUTCOME_OK;
}

/* IPv6: waits until the kernel has finished its own duplicate address detection, since it does not
   use the address before. */
static enum outcome wait_for_duplicate_detection(struct driver_context *context,
						 struct address_claim *claim)
{
	const struct address_config *config = &context->resource->address;
	struct address_place place[ADDRESS_PLACES];
	enum outcome outcome;
	int count;

	for (;;) {
		count = address_netlink_find(config, place);
		if (count < 0)
			return fail(context, "cannot query", strerror(-count));
		if (count == 0)
			return fail(context, "cannot add",
				    "another program removed it immediately");
		if (place[0].duplicate)
			break;
		if (!place[0].tentative)
			return OUTCOME_OK;
		if (monotonic_ms() + POLL_MS >= context->deadline_ms) {
			address_stop(context);
			return fail(context, "cannot use",
				    "the kernel's duplicate address detection timed out");
		}
		sleep_ms(POLL_MS);
	}
	/* The kernel would never use a duplicate address, and nobody would notice that. */
	address_stop(context);
	outcome = claim->fd < 0 ? OUTCOME_OK : detect_duplicate(context, claim, DETECT_MS);
	/* The kernel cannot ignore a switch that answers with a peer's MAC address. */
	if (outcome == OUTCOME_OK && claim->heard_ignored)
		return add_address(context, claim, true);
	if (outcome != OUTCOME_FOREIGN)
		driver_say(context, "duplicate address: another host on %s has or is adding VIP %s",
			   config->interface, config->ip);
	return OUTCOME_FOREIGN;
}

static enum outcome add(struct driver_context *context, struct address_claim *claim)
{
	const struct address_config *config = &context->resource->address;
	enum outcome outcome = OUTCOME_OK;

	if (claim->fd >= 0 && !context->peer_fenced)
		outcome = detect_duplicate(context, claim, DETECT_AT_START_MS);
	if (outcome == OUTCOME_OK)
		outcome = add_address(context, claim,
				      context->peer_fenced || !claim->interface.carrier);
	if (outcome != OUTCOME_OK)
		return outcome;
	return config->family == AF_INET6 && claim->interface.carrier
		       ? wait_for_duplicate_detection(context, claim)
		       : OUTCOME_OK;
}

/* Adds the routes and sends the first gratuitous ARP. address_watch() repeats both. */
static enum outcome announce(struct driver_context *context, struct address_claim *claim)
{
	int rc;

	if (!claim->interface.carrier) {
		address_explain(context, &claim->interface);
		return OUTCOME_OK; /* nobody can hear an announcement without a carrier */
	}
	rc = address_netlink_add_route(&context->resource->address, claim->interface.index);
	if (rc < 0)
		return fail(context, "cannot add a route to the network of", strerror(-rc));
	rc = address_source_follow(&context->resource->address, claim->interface.index);
	if (rc < 0)
		return fail(context, "cannot add source routes for", strerror(-rc));
	if (claim->fd >= 0 && address_claim_announce(claim) != 0)
		return fail(context, "cannot announce", strerror(errno));
	return OUTCOME_OK;
}

/* `ip addr flush` goes on until no address is left, so it may remove ours before its routes exist.
 */
static enum outcome bring_up(struct driver_context *context, struct address_claim *claim, bool here)
{
	struct address_place places[ADDRESS_PLACES];

	for (unsigned adds = 1;; adds++) {
		enum outcome outcome = here ? OUTCOME_OK : add(context, claim);

		if (outcome != OUTCOME_OK)
			return outcome;
		outcome = announce(context, claim);
		if (outcome == OUTCOME_OK || adds == ADD_ATTEMPTS ||
		    address_netlink_find(&context->resource->address, places) != 0)
			return outcome;
		context->text[0] = '\0';
		here = false;
	}
}

static enum outcome address_start(struct driver_context *context)
{
	const struct address_config *config = &context->resource->address;
	struct address_claim claim = {.fd = -1};
	enum outcome here = find_vip(context);
	enum outcome outcome;

	/* An address that is a duplicate or on the wrong interface must go before it is added
	   properly. */
	if (here == OUTCOME_PARTIAL && address_stop(context) != OUTCOME_OK)
		return OUTCOME_FAILED;
	if (here == OUTCOME_FAILED)
		return OUTCOME_FAILED;
	context->text[0] = '\0';
	outcome = wait_for_carrier(context, &claim.interface);
	if (outcome != OUTCOME_OK)
		return outcome;
	if (claim.interface.index == 0) {
		address_report_missing_interface(context);
		return OUTCOME_OK;
	}
	if (claim.interface.ethernet && claim.interface.carrier &&
	    address_claim_open(&claim, config, &claim.interface) != 0)
		return fail(context, "cannot open a packet socket for", strerror(errno));
	/* The socket is closed when this process ends, since closing it here would take more than
	   10 ms. */
	return bring_up(context, &claim, here == OUTCOME_UP);
}

const struct resource_driver address_driver = {
	.probe = address_probe,
	.start = address_start,
	.stop = address_stop,
	.monitor = address_monitor,
	.watch = address_watch,
	.detect = address_detect,
	.preflight = address_preflight,
};
