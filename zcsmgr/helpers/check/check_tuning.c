/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Names the DRBD options that are lower than `zcsmgr setup` would write for the replication link.
   That is a note and no warning: the pair is safe, and the administrator may have chosen them. */
#include <ifaddrs.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>

#include "check_subjects.h"
#include "drbd_options.h"
#include "drbd_tool.h"
#include "drbd_tuning.h"
#include "proc.h"
#include "text.h"

enum { QUERY_MS = 10 * 1000 };

static bool is_in_dump(const struct sockaddr *address, const char *dump)
{
	char ip[NI_MAXHOST], text[NI_MAXHOST + 4];

	if (!address || getnameinfo(address, sizeof(struct sockaddr_in6), ip, sizeof(ip), NULL, 0,
				    NI_NUMERICHOST) != 0)
		return false;
	snprintf(text, sizeof(text), address->sa_family == AF_INET6 ? "[%s]:" : " %s:", ip);
	return strstr(dump, text) != NULL;
}

/* The speed of the interface that has the resource's address. 0: unknown, as with virtio. */
static unsigned link_mbit(const char *dump)
{
	struct ifaddrs *all;
	char speed[32] = "";
	long mbit;

	if (getifaddrs(&all) != 0)
		return 0;
	for (const struct ifaddrs *one = all; one; one = one->ifa_next)
		if (is_in_dump(one->ifa_addr, dump))
			proc_kernel_line(speed, sizeof(speed), "/sys/class/net/%.*s/speed",
					 (int)strcspn(one->ifa_name, ":"), one->ifa_name);
	freeifaddrs(all);
	mbit = strtol(speed, NULL, 10);
	return mbit > 0 ? (unsigned)mbit : 0;
}

static void check_resource(struct check *check, const char *name)
{
	static struct drbd_result dump;
	struct drbd_tuning tuning;
	char lines[256] = "", timeout[16];
	unsigned mbit;

	/* With a fixed resync-rate, DRBD ignores most of these options. */
	if (drbd_tool_dump(name, QUERY_MS, &dump) != 0 ||
	    drbd_options_have(dump.output, "c-plan-ahead", "0"))
		return;
	mbit = link_mbit(dump.output);
	drbd_option(dump.output, "net", "timeout", 0, timeout, sizeof(timeout));
	tuning = drbd_tuning_advised(
		mbit, false, *timeout ? (unsigned)strtoul(timeout, NULL, 10) : DRBD_TIMEOUT);
	array_each(option, tuning.options, tuning.count)
		if (drbd_tuning_is_lacking(dump.output, option))
			text_join(lines, sizeof(lines), ", ", "`%s %u%s;` in %s", option->name,
				  option->value, option->unit, option->section);
	if (*lines)
		check_report_add(check, FINDING_OK, CHECK_TUNING,
				 "DRBD resource %s can be faster on %s link of %u Mbit/s. Set %s, "
				 "and run `zcsmgr copy-config --apply`",
				 name, mbit ? "its" : "an assumed",
				 mbit ? mbit : DRBD_TUNING_ASSUMED_MBIT, lines);
}

void check_tuning(struct check *check)
{
	/* Between two sites, the interface's speed says nothing about the route. */
	if (check->for_daemon || check->has_two_sites)
		return;
	array_each(service, check->config->services, check->config->service_count)
		if (config_has_node(service, check->node))
			config_each_resource(resource, service, RESOURCE_DRBD)
				config_each(name, resource->drbd.resources)
					check_resource(check, name);
}
