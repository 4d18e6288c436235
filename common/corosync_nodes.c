/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "corosync_nodes.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/utsname.h>

/* ---- which node this is --------------------------------------------------------------------- */

/* The name of this host; one of the two may lack the domain. */
static bool is_own_name(const char *name)
{
	struct utsname host;
	size_t length = strcspn(name, ".");

	if (uname(&host) != 0)
		return false;
	if (name[length] && host.nodename[strcspn(host.nodename, ".")])
		return strcasecmp(name, host.nodename) == 0;
	return strcspn(host.nodename, ".") == length &&
	       strncasecmp(name, host.nodename, length) == 0;
}

static bool has_address(const struct ifaddrs *interface, int family, const void *address)
{
	const struct sockaddr *own = interface->ifa_addr;

	if (!own || own->sa_family != family)
		return false;
	if (family == AF_INET)
		return memcmp(&((const struct sockaddr_in *)own)->sin_addr, address,
			      sizeof(struct in_addr)) == 0;
	return memcmp(&((const struct sockaddr_in6 *)own)->sin6_addr, address,
		      sizeof(struct in6_addr)) == 0;
}

static bool is_own_address(const char *text)
{
	int family = strchr(text, ':') ? AF_INET6 : AF_INET;
	struct in6_addr address; /* large enough for both */
	struct ifaddrs *all = NULL;
	bool found = false;

	if (inet_pton(family, text, &address) != 1 || getifaddrs(&all) != 0)
		return false;
	for (const struct ifaddrs *one = all; one && !found; one = one->ifa_next)
		found = has_address(one, family, &address);
	freeifaddrs(all);
	return found;
}

/* ---- the file ------------------------------------------------------------------------------- */

/* Reads "key: value" up to the end of the line. False: it is no such line, or has another key. */
static bool get_value(const char *line, const char *key, char *value, size_t size)
{
	size_t length = strlen(key), end;

	if (strncmp(line, key, length) != 0)
		return false;
	line += length;
	line += strspn(line, " \t");
	if (*line++ != ':')
		return false;
	line += strspn(line, " \t");
	end = strcspn(line, "\r\n");
	while (end > 0 && strchr(" \t", line[end - 1]))
		end--;
	snprintf(value, size, "%.*s", (int)end, line);
	return true;
}

static void read_line(const char *line, struct corosync_node *node)
{
	char address[CONFIG_PATH_SIZE];
	unsigned link;

	if (get_value(line, "name", node->name, sizeof(node->name)))
		node->self = node->self || is_own_name(node->name);
	if (strncmp(line, "ring", 4) != 0 || !line[4] ||
	    !get_value(line + 5, "_addr", address, sizeof(address)))
		return;
	node->self = node->self || is_own_name(address) || is_own_address(address);
	link = (unsigned)(line[4] - '0');
	if (link < COROSYNC_LINKS)
		memcpy(node->addresses[link], address, sizeof(address));
}

unsigned corosync_nodes_parse(const char *text, struct corosync_node nodes[COROSYNC_NODES])
{
	struct corosync_node node = {.name = ""};
	bool within = false;
	unsigned count = 0;

	for (const char *line = text; line && count < COROSYNC_NODES; line = strchr(line, '\n')) {
		line += strspn(line, " \t\r\n");
		if (strncmp(line, "node", 4) == 0 && line[4 + strspn(line + 4, " \t")] == '{') {
			node = (struct corosync_node){.name = ""};
			within = true;
		} else if (within && *line == '}') {
			within = false;
			if (!node.name[0])
				snprintf(node.name, sizeof(node.name), "%.*s",
					 (int)sizeof(node.name) - 1, node.address);
			if (node.address[0])
				nodes[count++] = node;
		} else if (within) {
			read_line(line, &node);
		}
	}
	return count;
}
