/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf_dnsupdate.h"

#include <string.h>

/* Any other address may be right: a router may translate the VIP. */
static void check_ip(const struct service_config *service, const char *ip,
		     struct driver_report *report)
{
	const struct address_config *vip = config_site_vip(service);

	if (!ip || !vip || strcmp(ip, vip->ip) == 0)
		return;
	for (unsigned i = 0; i < service->node_count; i++)
		if (strcmp(ip, vip->of_node[i].ip) == 0)
			driver_report(report, FINDING_ERROR,
				      "option 'ip' is the VIP of %s, so the name would not follow "
				      "the service to this node; give 'ip' a value for each node",
				      service->nodes[i]);
}

void ocf_dnsupdate_validate(const struct driver_context *context, struct driver_report *report)
{
	const struct ocf_config *ocf = &context->resource->ocf;

	if (!context->resource->optional)
		driver_report(report, FINDING_WARNING,
			      "the service would stop while the DNS server is away; set optional = "
			      "true");
	if (!config_ocf_option(ocf, "server"))
		driver_report(
			report, FINDING_WARNING,
			"the agent asks this node's resolver, whose cache makes a good update "
			"look failed; set option 'server' to the zone's primary server");
	check_ip(context->service, config_ocf_option(ocf, "ip"), report);
}
