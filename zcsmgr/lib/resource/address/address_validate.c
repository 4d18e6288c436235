/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a VIP: whether this node can run it. */
#include <net/if.h>
#include <string.h>
#include <sys/socket.h>

#include "address.h"
#include "address_check.h"
#include "address_reach.h"
#include "address_source.h"
#include "proc.h"
#include "text.h"

static void list_interfaces(char *text, size_t size)
{
	struct if_nameindex *all = if_nameindex();

	text[0] = '\0';
	for (struct if_nameindex *one = all; one && one->if_index != 0; one++)
		text_join(text, size, ", ", "%s", one->if_name);
	if_freenameindex(all);
}

static bool check_interface(struct driver_context *context,
			    const struct address_interface *interface, int found,
			    struct driver_report *report)
{
	const struct address_config *config = &context->resource->address;
	char names[256];

	if (found == 0) {
		list_interfaces(names, sizeof(names));
		driver_report(report, FINDING_ERROR,
			      "VIP %s: interface '%s' does not exist on this node (found: %s). Set "
			      "'interface' for this node",
			      config->ip, config->interface, names);
		return false;
	}
	address_explain(context, interface);
	if (context->text[0])
		driver_report(report, FINDING_WARNING, "%s", context->text);
	if (!interface->ethernet)
		driver_report(report, FINDING_WARNING,
			      "%s is not an Ethernet interface: zcsmgr cannot detect a duplicate "
			      "address for VIP %s, or announce a move (gratuitous ARP)",
			      config->interface, config->ip);
	return true;
}

static void check_family(const struct address_config *config, struct driver_report *report)
{
	char off[8];

	if (config->family != AF_INET6)
		return;
	proc_kernel_line(off, sizeof(off), "/proc/sys/net/ipv6/conf/%s/disable_ipv6",
			 config->interface);
	if (strcmp(off, "0") != 0)
		driver_report(
			report, FINDING_ERROR,
			"IPv6 is disabled on %s: run `sysctl net.ipv6.conf.%s.disable_ipv6=0`",
			config->interface, config->interface);
}

/* A single address in no subnet is routed to the node, as a provider's floating IP is. */
static void check_network(const struct address_config *config, int index,
			  struct driver_report *report)
{
	bool is_single = config->prefix_length == (config->family == AF_INET ? 32 : 128);
	uint8_t own[16];
	int length = address_netlink_network(config, index, own);

	if (length < 0)
		driver_report(report, FINDING_WARNING, "cannot list the subnets of %s: %s",
			      config->interface, strerror(-length));
	else if (length == 0 && !is_single)
		driver_report(report, FINDING_WARNING,
			      "VIP %s is in no subnet of %s: its clients must be in %s/%u, on the "
			      "same network segment",
			      config->ip, config->interface, config->ip, config->prefix_length);
	else if (length > 0 && (unsigned)length != config->prefix_length)
		driver_report(report, FINDING_WARNING,
			      "'ip' is %s/%u, but the subnet of %s has prefix length %d",
			      config->ip, config->prefix_length, config->interface, length);
}

/* The kernel resolves the gateway in the same way, so without a reply no client behind the gateway
   is served. */
static void check_gateway(const struct address_config *config, struct driver_report *report)
{
	if (address_reach_gateway(config) == 0)
		driver_report(report, FINDING_ERROR,
			      "the gateway on %s does not respond, so clients behind it could not "
			      "reach VIP %s on this node: check the bridge, VLAN or uplink of %s",
			      config->interface, config->ip, config->interface);
}

static void check_source(const struct address_config *config, int index,
			 struct driver_report *report)
{
	char why[128];

	if (config->source && !address_source_possible(index, why, sizeof(why)))
		driver_report(report, FINDING_WARNING,
			      "'source' has no effect: %s, so outgoing connections do not come "
			      "from VIP %s",
			      why, config->ip);
}

/* Whether the service runs on this node. If so, the VIP may have been added by another cluster
   manager that zcsmgr is replacing. */
static bool is_served_here(const struct driver_context *context)
{
	struct driver_context lowest = *context;

	lowest.resource = context->service->resources;
	return lowest.resource != context->resource &&
	       driver_find(lowest.resource->type)->probe(&lowest) == OUTCOME_UP;
}

static void check_places(const struct driver_context *context, int index,
			 struct driver_report *report)
{
	const struct address_config *config = &context->resource->address;
	struct address_place places[ADDRESS_PLACES];
	int count = address_netlink_find(config, places);

	for (int i = 0; i < count && i < ADDRESS_PLACES; i++) {
		const struct address_place *place = &places[i];

		if (place->ours && context->before_change) /* the change restarts the service */
			continue;
		if (place->index != index &&
		    place->ours) /* the service is up, and clients use this address */
			driver_report(report, FINDING_WARNING,
				      "VIP %s is up on %s, but 'interface' is %s: stop the service "
				      "before `zcsmgr reload`",
				      config->ip, place->interface, config->interface);
		else if (place->index != index)
			driver_report(report, FINDING_ERROR,
				      "VIP %s is on the wrong interface, %s: run `ip addr del "
				      "%s/%u dev %s`",
				      config->ip, place->interface, config->ip,
				      place->prefix_length, place->interface);
		else if (place->duplicate)
			driver_report(report, FINDING_ERROR,
				      "duplicate address: VIP %s is on %s, and another host has it "
				      "too: remove it from that host",
				      config->ip, config->interface);
		else if (!place->ours && !is_served_here(context))
			driver_report_cause(
				report, FINDING_WARNING, RISK_NONE, "foreign-vip",
				"VIP %s/%u is on %s, but zcsmgr did not add it: remove it "
				"from this node's network configuration, or the other nodes "
				"will detect a duplicate address",
				config->ip, place->prefix_length, config->interface);
	}
}

void address_validate(struct driver_context *context, struct driver_report *report)
{
	const struct address_config *config = &context->resource->address;
	struct address_interface interface;
	int found;

	found = address_netlink_interface(config->interface, &interface);
	if (found < 0) {
		driver_report(report, FINDING_ERROR, "cannot query interface %s: %s",
			      config->interface, strerror(-found));
	} else if (check_interface(context, &interface, found, report)) {
		check_family(config, report);
		check_network(config, interface.index, report);
		check_gateway(config, report);
		check_source(config, interface.index, report);
		check_places(context, interface.index, report);
		driver_report(report, FINDING_OK, "VIP %s on %s checked", config->ip,
			      config->interface);
	} else {
		check_places(context, 0, report);
	}
}
