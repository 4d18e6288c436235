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

unsigned zimbra_names_count(const struct service_config *service, const char *name)
{
	unsigned count = 0;

	config_each_resource(resource, service, RESOURCE_ADDRESS)
		if (count == 0)
			count = count_answers(name, &resource->address);
	return count;
}

bool zimbra_names_has_ldap(const struct zimbra_config *zimbra)
{
	char path[CONFIG_PATH_SIZE + 32];

	snprintf(path, sizeof(path), "%s/data/ldap/config", zimbra->directory);
	return access(path, F_OK) == 0;
}

/* slapd listens once for each answer, and fails at the second. */
bool zimbra_names_judge(const char *name, unsigned count, bool has_ldap,
			char text[ZIMBRA_NAMES_TEXT_SIZE])
{
	const char *problem = NULL;

	if (count == 0)
		problem = "does not resolve to the VIP on this node; add it to the VIP's line in "
			  "/etc/hosts, and to the DNS";
	else if (count > 1 && has_ldap)
		problem = "resolves to the VIP twice, so slapd cannot start on this node; keep one "
			  "line for that address in /etc/hosts";
	snprintf(text, ZIMBRA_NAMES_TEXT_SIZE, "zimbra_server_hostname %.100s %s", name,
		 problem ? problem : "resolves to the VIP");
	return !problem;
}

void zimbra_names_validate(const struct driver_context *context, struct driver_report *report)
{
	const struct zimbra_config *zimbra = &context->resource->zimbra;
	char name[NI_MAXHOST], text[ZIMBRA_NAMES_TEXT_SIZE];
	bool is_good;

	if (!config_next_resource(context->service, RESOURCE_ADDRESS, NULL) ||
	    zimbra_localconfig_server_name(zimbra_localconfig_read(zimbra), name, sizeof(name)) !=
		    0)
		return;
	is_good = zimbra_names_judge(name, zimbra_names_count(context->service, name),
				     zimbra_names_has_ldap(zimbra), text);
	driver_report(report, is_good ? FINDING_OK : FINDING_ERROR, "%s", text);
}
