/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_names.h"

#include "health_endpoints.h"
#include "zimbra_localconfig.h"

#include <netdb.h>
#include <stdio.h>
#include <unistd.h>

/* How often the resolver returns the VIP for the name. */
static unsigned count_answers(const char *name, const struct address_config *vip)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
	struct addrinfo *found = NULL;
	unsigned count = 0;

	if (getaddrinfo(name, NULL, &hints, &found) != 0)
		return 0;
	for (const struct addrinfo *each = found; each; each = each->ai_next)
		count += health_endpoints_is_address(vip, each->ai_addr);
	freeaddrinfo(found);
	return count;
}

/* slapd listens once for each answer, and fails at the second. */
static bool report_repeated(const char *name, const struct address_config *vip,
			    struct driver_report *report)
{
	if (count_answers(name, vip) < 2)
		return false;
	driver_report(report, FINDING_ERROR,
		      "%.150s resolves to %s twice, so slapd cannot start on this node; keep one "
		      "line for that address in /etc/hosts",
		      name, vip->ip);
	return true;
}

static bool has_ldap(const struct zimbra_config *zimbra)
{
	char path[CONFIG_PATH_SIZE + 32];

	snprintf(path, sizeof(path), "%s/data/ldap/config", zimbra->directory);
	return access(path, F_OK) == 0;
}

static void validate_server_name(const struct driver_context *context, const char *name,
				 struct driver_report *report)
{
	config_each_resource(resource, context->service, RESOURCE_ADDRESS) {
		if (count_answers(name, &resource->address) == 0)
			continue;
		if (!has_ldap(&context->resource->zimbra) ||
		    !report_repeated(name, &resource->address, report))
			driver_report(report, FINDING_OK,
				      "zimbra_server_hostname %.150s resolves to the VIP", name);
		return;
	}
	driver_report(report, FINDING_ERROR,
		      "zimbra_server_hostname %.100s does not resolve to the VIP on this node; add "
		      "it to the VIP's line in /etc/hosts, and to the DNS",
		      name);
}

/* A standby cannot read Zimbra's name, so it takes the name of each VIP. */
static void validate_vip_names(const struct driver_context *context, struct driver_report *report)
{
	config_each_resource(resource, context->service, RESOURCE_ADDRESS) {
		const struct address_config *vip = &resource->address;
		const struct hostent *host =
			gethostbyaddr(vip->bytes, vip->family == AF_INET ? 4 : 16, vip->family);
		char name[NI_MAXHOST];

		if (!host)
			continue;
		snprintf(name, sizeof(name), "%s", host->h_name);
		report_repeated(name, vip, report);
	}
}

void zimbra_names_validate(const struct driver_context *context, struct driver_report *report)
{
	const char *xml = zimbra_localconfig_read(&context->resource->zimbra);
	char name[NI_MAXHOST];

	if (!config_next_resource(context->service, RESOURCE_ADDRESS, NULL))
		return;
	if (zimbra_localconfig_server_name(xml, name, sizeof(name)) == 0)
		validate_server_name(context, name, report);
	else
		validate_vip_names(context, report);
}
