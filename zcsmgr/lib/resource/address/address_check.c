/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_check.h"

#include <string.h>

void address_explain(struct driver_context *context, const struct address_interface *interface)
{
	const char *name = context->resource->address.interface;

	context->text[0] = '\0';
	if (!interface->up)
		driver_say(context, "interface %s is down: run `ip link set %s up`", name, name);
	else if (!interface->carrier)
		driver_say(context, "interface %s has no carrier: check the cable and the switch",
			   name);
}

/* A restart of the network deletes a bridge, bond or VLAN, and creates it again. The daemon counts
   that as a lost carrier. When the interface is back, the VIP is reported gone, and restored. */
enum verdict address_report_missing_interface(struct driver_context *context)
{
	const struct address_config *config = &context->resource->address;

	driver_say(context, "interface %s does not exist; VIP %s is restored when it returns",
		   config->interface, config->ip);
	return VERDICT_OK;
}

enum verdict address_check(struct driver_context *context, struct address_interface *interface)
{
	const struct address_config *config = &context->resource->address;
	struct address_place places[ADDRESS_PLACES];
	const struct address_place *here = NULL;
	int found = address_netlink_interface(config->interface, interface);
	int count = found < 0 ? found : address_netlink_find(config, places);
	bool renamed = found == 0 && count == 1;

	context->text[0] = '\0';
	if (renamed)
		found = address_netlink_interface(places[0].interface, interface);
	if (count < 0) {
		driver_say(context, "cannot query interface %s: %s", config->interface,
			   strerror(-count));
		return VERDICT_TIMEOUT;
	}
	if (found == 0)
		return address_report_missing_interface(context);
	for (int i = 0; i < count && i < ADDRESS_PLACES && !here; i++)
		if (places[i].index == interface->index)
			here = &places[i];
	if (!here) {
		driver_say(context, "VIP %s was removed from %s", config->ip, config->interface);
		return VERDICT_GONE;
	}
	if (here->duplicate) {
		driver_say(
			context,
			"duplicate address: another host has VIP %s, so the kernel does not use it",
			config->ip);
		return VERDICT_FAILED;
	}
	address_explain(context, interface);
	if (renamed && !context->text[0])
		driver_say(context,
			   "VIP %s is on %s, and interface %s no longer exists: correct "
			   "'interface', or the VIP cannot start on this node again",
			   config->ip, here->interface, config->interface);
	return VERDICT_OK;
}
