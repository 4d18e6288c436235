/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether Postfix would find Zimbra's mail store from this node. It delivers by LMTP to the
 * server's name. By default it asks only the name server, not /etc/hosts, and bounces the mail if
 * the name is unknown. Only the active node can read the name and that setting, so a standby asks
 * for the name that it has stored, or else for all names of the VIP, and host_compare_delivery.c
 * picks the answer that matters.
 */
#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <resolv.h>
#include <stdio.h>
#include <string.h>

#include "host_internal.h"
#include "program.h"
#include "zimbra_control.h"
#include "zimbra_localconfig.h"

enum { NAMES = 4 }; /* of one VIP; each may take some seconds */

static bool is_vip(const struct service_config *service, const char *ip)
{
	config_each_resource(resource, service, RESOURCE_ADDRESS) {
		if (strcmp(ip, resource->address.ip) == 0)
			return true;
		for (unsigned i = 0; resource->address.by_node && i < service->node_count; i++)
			if (strcmp(ip, resource->address.of_node[i].ip) == 0)
				return true;
	}
	return false;
}

/* The mail store listens on all addresses, so a node's own name server may give any of them. */
static bool is_of_this_node(const char *ip)
{
	bool found = strncmp(ip, "127.", strlen("127.")) == 0;
	struct ifaddrs *own;

	if (getifaddrs(&own) != 0)
		return found;
	for (const struct ifaddrs *each = own; each && !found; each = each->ifa_next) {
		char text[NI_MAXHOST];

		found = each->ifa_addr &&
			getnameinfo(each->ifa_addr, sizeof(struct sockaddr_in6), text, sizeof(text),
				    NULL, 0, NI_NUMERICHOST) == 0 &&
			strcmp(text, ip) == 0;
	}
	freeifaddrs(own);
	return found;
}

/* Queries as Postfix does, without the search list. Changes `answer` unless the name is unknown. */
static void ask(const struct service_config *service, const char *name, int family,
		char answer[HOST_VALUE_SIZE])
{
	ns_type type = family == AF_INET ? ns_t_a : ns_t_aaaa;
	unsigned char reply[4096];
	int size = res_query(name, ns_c_in, (int)type, reply, sizeof(reply));
	ns_msg message;
	ns_rr record;

	if (size < 0 && (h_errno == HOST_NOT_FOUND || h_errno == NO_DATA))
		return;
	if (size < 0 || size > (int)sizeof(reply) || ns_initparse(reply, size, &message) != 0) {
		snprintf(answer, HOST_VALUE_SIZE, HOST_DNS_SILENT);
		return;
	}
	for (int i = 0; ns_parserr(&message, ns_s_an, i, &record) == 0; i++) {
		char ip[INET6_ADDRSTRLEN];

		if (ns_rr_type(record) != type ||
		    ns_rr_rdlen(record) != (family == AF_INET ? 4 : 16) ||
		    !inet_ntop(family, ns_rr_rdata(record), ip, sizeof(ip)))
			continue;
		if (is_vip(service, ip) || is_of_this_node(ip)) {
			snprintf(answer, HOST_VALUE_SIZE, HOST_DNS_LOCAL);
			return;
		}
		snprintf(answer, HOST_VALUE_SIZE, "%s", ip);
	}
}

static void add_answer(struct host *host, const struct service_config *service, const char *name)
{
	char answer[HOST_VALUE_SIZE] = HOST_DNS_UNKNOWN_NAME;

	config_each_resource(resource, service, RESOURCE_ADDRESS)
		if (strcmp(answer, HOST_DNS_LOCAL) != 0 && strcmp(answer, HOST_DNS_SILENT) != 0)
			ask(service, name, resource->address.family, answer);
	host_add(host, HOST_DNS, name, answer);
}

static void add_candidate(struct host *host, const struct service_config *service, const char *name)
{
	add_answer(host, service, name);
	host_server_name_resolve(host, service, name);
}

static void add_names_of_vip(struct host *host, const struct service_config *service,
			     const struct address_config *vip)
{
	const struct hostent *entry =
		gethostbyaddr(vip->bytes, vip->family == AF_INET ? 4 : 16, vip->family);
	char names[NAMES][HOST_KEY_SIZE];
	unsigned count = 0;

	for (int i = -1; entry && count < NAMES && (i < 0 || entry->h_aliases[i]); i++) {
		const char *name = i < 0 ? entry->h_name : entry->h_aliases[i];

		if (strchr(name, '.'))
			snprintf(names[count++], sizeof(names[0]), "%s", name);
	}
	for (unsigned i = 0; i < count; i++)
		add_candidate(host, service, names[i]);
}

static void add_standby(struct host *host, const struct service_config *service)
{
	char name[HOST_VALUE_SIZE];

	host_add(host, "standby", service->name, "yes");
	host_server_name_recall(service->name, name);
	if (*name)
		add_candidate(host, service, name);
	else
		config_each_resource(resource, service, RESOURCE_ADDRESS)
			add_names_of_vip(host, service, &resource->address);
}

/* Returns NULL if Postfix asks no name server, or if this server has no MTA. */
static const char *lookup_of_postfix(const struct service_config *service,
				     const struct resource_config *zimbra)
{
	struct driver_context context = {.service = service, .resource = zimbra};
	char path[CONFIG_PATH_SIZE + 32], output[1024], *rest = output;
	const char *const argv[] = {
		path, "-xh", "lmtp_host_lookup", "lmtp_dns_support_level", "disable_dns_lookups",
		NULL};
	const struct program postconf = {.argv = argv,
					 .timeout_ms = HOST_COMMAND_MS,
					 .prepare = zimbra_control_become_user,
					 .data = &context,
					 .output = output,
					 .output_size = sizeof(output)};
	const char *lookup, *level;

	snprintf(path, sizeof(path), "%s/common/sbin/postconf", zimbra->zimbra.directory);
	if (program_run(&postconf) != 0)
		return NULL;
	do
		lookup = strsep(&rest, "\n");
	while (rest && strstr(lookup, "warning:"));
	level = strsep(&rest, "\n");
	if (!rest || !strcasestr(lookup, "dns") || strcasecmp(level, "disabled") == 0 ||
	    (!*level && strncasecmp(rest, "yes", strlen("yes")) == 0))
		return NULL;
	return strcasestr(lookup, "native") ? HOST_LMTP_DNS_FIRST : HOST_LMTP_DNS_ONLY;
}

static void add_service(struct host *host, const struct service_config *service,
			const struct resource_config *zimbra)
{
	char name[HOST_KEY_SIZE - sizeof(HOST_LMTP)];
	const char *lookup;

	host_add(host, "all", HOST_DNS, "yes");
	if (zimbra_localconfig_server_name(zimbra_localconfig_read(&zimbra->zimbra), name,
					   sizeof(name)) != 0) {
		add_standby(host, service);
		return;
	}
	host_add(host, "server", service->name, name);
	host_server_name_add_ldap(host, service, zimbra);
	lookup = lookup_of_postfix(service, zimbra);
	if (!lookup)
		return;
	host_add(host, HOST_LMTP, name, lookup);
	add_answer(host, service, name);
}

void host_delivery(struct host *host)
{
	array_each(service, host->config->services, host->config->service_count) {
		const struct resource_config *zimbra =
			config_next_resource(service, RESOURCE_ZIMBRA, NULL);

		if (zimbra && config_has_node(service, host->node) &&
		    config_next_resource(service, RESOURCE_ADDRESS, NULL))
			add_service(host, service, zimbra);
	}
}
