/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf_dnsupdate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "program.h"
#include "text.h"

enum { ANSWER_MS = 6000, AGENT_TTL_S = 300, OUTPUT_SIZE = 2048, ARGUMENT_SIZE = 300 };

static const char *option_or(const struct ocf_config *ocf, const char *name, const char *otherwise)
{
	const char *value = config_ocf_option(ocf, name);

	return value && *value ? value : otherwise;
}

/* Output may quote the key, so only the server's verdict is shown. */
static void report_refusal(const struct ocf_config *ocf, const char *output,
			   struct driver_report *report)
{
	const char *verdict = text_after(output, "update failed: ");

	if (strstr(output, "could not read key"))
		driver_report(report, FINDING_ERROR,
			      "option 'keyfile' is not a key as `tsig-keygen` prints it; replace "
			      "the file");
	else if (*verdict)
		driver_report(report, FINDING_ERROR,
			      "the DNS server refuses updates from this node (%.*s), so the name "
			      "would not follow the service; give this node the server's key, and "
			      "grant that key %s in the zone's update-policy",
			      (int)strcspn(verdict, "\n"), verdict, option_or(ocf, "hostname", ""));
	else
		driver_report(
			report, FINDING_ERROR,
			"the DNS server does not answer this node, so the name would not follow "
			"the service; check option 'server', and the firewall for port 53");
}

/*
 * The agent sends no update while the record is right, so a wrong key would show only in a
 * failover. Deleting a record that cannot exist tests the key and the zone's policy, and changes
 * nothing. Like the agent, the shell splits nsupdate_opts.
 */
static bool check_update(const struct ocf_config *ocf, struct driver_report *report)
{
	const char *server = option_or(ocf, "server", NULL), *key = option_or(ocf, "keyfile", "");
	const char *const argv[] = {"sh",
				    "-c",
				    "exec nsupdate $1 ${2:+-k \"$2\"}",
				    "sh",
				    option_or(ocf, "nsupdate_opts", ""),
				    key,
				    NULL};
	char commands[3 * ARGUMENT_SIZE] = "", output[OUTPUT_SIZE];
	int code;

	if (*key && access(key, F_OK) != 0)
		return false; /* the agent's own validation reports that */
	if (server)
		snprintf(commands, sizeof(commands), "server %s %s\n", server,
			 option_or(ocf, "serverport", "53"));
	text_append(commands, sizeof(commands), "update delete %s A 0.0.0.0\nsend\n",
		    option_or(ocf, "hostname", ""));
	code = program_run(&(struct program){.argv = argv,
					     .input = commands,
					     .timeout_ms = ANSWER_MS,
					     .output = output,
					     .output_size = sizeof(output)});
	if (code == 0 && !strstr(output, "could not read key"))
		driver_report(report, FINDING_OK, "the DNS server accepts updates from this node");
	else if (code == 127)
		driver_report(report, FINDING_ERROR,
			      "nsupdate is missing; install bind9-dnsutils, or on Enterprise Linux "
			      "bind-utils");
	else
		report_refusal(ocf, output, report);
	return code == 0;
}

/* The agent sets the TTL only when it changes the address, which is too late for that failover. */
static void check_ttl(const struct ocf_config *ocf, struct driver_report *report)
{
	const char *name = option_or(ocf, "hostname", ""), *wanted = option_or(ocf, "ttl", NULL);
	char server[ARGUMENT_SIZE], output[OUTPUT_SIZE];
	const char *const argv[] = {"dig",
				    "+noall",
				    "+answer",
				    "+tries=1",
				    server,
				    "-p",
				    option_or(ocf, "serverport", "53"),
				    "-t",
				    "A",
				    "-q",
				    name,
				    NULL};
	unsigned long wanted_s = wanted ? strtoul(wanted, NULL, 10) : AGENT_TTL_S, ttl_s;

	snprintf(server, sizeof(server), "@%s", option_or(ocf, "server", ""));
	if (program_read(argv, ANSWER_MS, output, sizeof(output)) != 0) {
		driver_report(report, FINDING_WARNING,
			      "the TTL of %s could not be checked; run `dig %s %s`", name, server,
			      name);
		return;
	}
	ttl_s = strtoul(output + strcspn(output, " \t"), NULL, 10);
	if (ttl_s > wanted_s)
		driver_report(report, FINDING_ERROR,
			      "%s has a TTL of %lu s, so clients would need that long to follow "
			      "the service; lower it to %lu s in the zone",
			      name, ttl_s, wanted_s);
}

static void check_server(const struct ocf_config *ocf, struct driver_report *report)
{
	const char *name = option_or(ocf, "hostname", NULL);

	if (!name || strcmp(option_or(ocf, "type", "A"), "A") != 0)
		return;
	if (name[strlen(name) - 1] == '.')
		driver_report(
			report, FINDING_ERROR,
			"option 'hostname' ends with a dot, and the agent adds another; remove it");
	else if (check_update(ocf, report) && option_or(ocf, "server", NULL))
		check_ttl(ocf, report);
}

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
	check_server(ocf, report);
}
