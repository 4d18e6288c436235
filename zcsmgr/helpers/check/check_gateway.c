/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether `gateway` can do its two jobs: to move a service off a node that has lost the clients'
   network, and with two_node, to let a node fence without the delay. */
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "address_probe.h"
#include "check_subjects.h"
#include "clocks.h"
#include "failover_times.h"
#include "process.h"

#define OBJECT "gateway"

enum { PROBE_MS = 15 * 1000 };

/* The probes run in a child, which sends its findings to fd. */
struct probe {
	const struct check *check;
	bool fences; /* the gateway decides when a node fences */
	int fd;
	struct address_network *network;
	struct address_answer gateway;
};

enum { REQUESTS = 3, REQUEST_MS = 333 };

static int request_and_wait(struct address_probe *probe, const struct address_network *network,
			    const struct address_ip *ip, struct address_answer *answer)
{
	const uint64_t end_ms = monotonic_ms() + REQUEST_MS;

	if (address_probe_send(probe, network, ip) != 0)
		return -1;
	for (uint64_t now_ms = monotonic_ms(); now_ms < end_ms; now_ms = monotonic_ms()) {
		struct pollfd answers = {.fd = ip->family == AF_INET ? probe->arp.fd
								     : probe->ndisc.fd,
					 .events = POLLIN};

		poll(&answers, 1, (int)(end_ms - now_ms));
		if (address_probe_receive(probe, network, answer) &&
		    address_ip_equal(&answer->ip, ip))
			return 1;
	}
	return 0;
}

/* Sends three requests and waits up to a second. Returns 1 and the reply, 0 if there is none, or -1
   with errno. */
static int probe_and_wait(const struct address_network *network, const struct address_ip *ip,
			  struct address_answer *answer)
{
	struct address_probe probe = {0};
	int rc = 0;

	for (unsigned i = 0; i < REQUESTS && rc == 0; i++)
		rc = request_and_wait(&probe, network, ip, answer);
	address_probe_close(&probe);
	return rc;
}

static bool is_attached(const struct probe *probe)
{
	const char *ip = probe->check->config->gateway, *interface = probe->network->name;

	switch (probe->network->attachment) {
	case ATTACHMENT_NONE:
		check_child_report(
			probe->fd, FINDING_ERROR,
			"%s is not on a directly attached network, so the setting has no effect on "
			"this node. Set `gateway` to the router on the clients' network (see `ip "
			"route`)",
			ip);
		break;
	case ATTACHMENT_OWN_ADDRESS:
		check_child_report(probe->fd, FINDING_ERROR,
				   "%s is an address of this node. Set `gateway` to the router on "
				   "the clients' network",
				   ip);
		break;
	case ATTACHMENT_NOT_ETHERNET:
		check_child_report(
			probe->fd, FINDING_ERROR,
			"%s is on %s, which has no ARP or neighbour discovery; remove `gateway`",
			ip, interface);
		break;
	case ATTACHMENT_NO_INTERFACE:
		check_child_report(probe->fd, FINDING_ERROR,
				   "%s is on %s, which does not exist here; set the VIP's "
				   "'interface' for this node",
				   ip, interface);
		break;
	case ATTACHMENT_OK:
		return true;
	}
	return false;
}

static bool gateway_answers(struct probe *probe)
{
	const struct address_network *network = probe->network;
	const char *ip = probe->check->config->gateway;
	int rc = probe_and_wait(network, &network->gateway, &probe->gateway);
	bool sourceless = network->gateway.family == AF_INET && network->ipv4.family == 0;

	if (rc == 1)
		check_child_report(probe->fd, FINDING_OK, "%s answers on %s", ip, network->name);
	else if (rc < 0 && errno == EPERM)
		check_child_report(probe->fd, FINDING_WARNING,
				   "%s was not probed; run the check as root", ip);
	else if (rc < 0)
		check_child_report(
			probe->fd, FINDING_ERROR,
			"%s cannot be probed on %s (%s); bring that interface up%s", ip,
			network->name, strerror(errno),
			network->gateway.family == AF_INET6 ? ", with a link-local address" : "");
	else
		check_child_report(
			probe->fd, FINDING_ERROR,
			"%s does not answer on %s%s; correct `gateway`, or check the cable and the "
			"VLAN%s",
			ip, network->name,
			probe->fences ? ", so this node would not fence a dead peer" : "",
			sourceless ? ", or give this node an address on that network" : "");
	return rc == 1;
}

/* ---- fencing -------------------------------------------------------------------------------- */

/* The interface of the network that a Corosync address is in; empty: it is routed. */
static const char *interface_of(const char *address, char name[CONFIG_NAME_SIZE])
{
	const struct address_ip ip = address_ip_parse(address);

	name[0] = '\0';
	address_network_of(&ip, name);
	return name;
}

static void check_link_networks(const struct probe *probe)
{
	const struct check_links *links = &probe->check->own_links;
	char first[CONFIG_NAME_SIZE], other[CONFIG_NAME_SIZE];

	for (unsigned i = 1; i < links->count; i++)
		if (strcmp(interface_of(links->addresses[0], first),
			   interface_of(links->addresses[i], other)) != 0)
			return;
	check_child_report(
		probe->fd, FINDING_WARNING,
		"Corosync does not have two links on different networks: if the link fails and "
		"both "
		"nodes still reach the gateway, they fence each other at once and both are powered "
		"off. Add a ring1_addr on a direct cable, or remove `gateway`");
}

static void check_own_address(const struct probe *probe)
{
	const struct address_network *network = probe->network;
	const struct address_ip *own = network->ipv4.family ? &network->ipv4 : &network->link_local;
	char ip[ADDRESS_TEXT_SIZE];

	if (own->family != 0)
		check_child_report(probe->fd, FINDING_OK, "the peer probes this node at %s",
				   address_ip_text(own, ip));
	else
		check_child_report(
			probe->fd, FINDING_WARNING,
			"this node has no address of its own on %s, so the nodes cannot probe each "
			"other and a standby waits for the fencing delay; add one, or enable IPv6 "
			"there",
			network->name);
}

/* Other addresses of the peer are known only to the daemon, which logs whether they answer. */
static void check_peer(const struct probe *probe)
{
	const struct check_links *links = &probe->check->peer_links;

	for (unsigned i = 0; i < links->count; i++) {
		const struct address_ip ip = address_ip_parse(links->addresses[i]);
		char name[CONFIG_NAME_SIZE];
		struct address_answer answer;

		if (strcmp(interface_of(links->addresses[i], name), probe->network->name) != 0)
			continue;
		if (probe_and_wait(probe->network, &ip, &answer) == 1 &&
		    memcmp(answer.mac, probe->gateway.mac, sizeof(answer.mac)) != 0)
			check_child_report(probe->fd, FINDING_OK, "the peer answers at %s",
					   links->addresses[i]);
		else
			check_child_report(
				probe->fd, FINDING_WARNING,
				"the peer itself does not answer at %s, so a standby waits for the "
				"fencing delay. Check the peer's link, and the switch for port "
				"isolation or proxy ARP",
				links->addresses[i]);
		return;
	}
}

static void run(int fd, void *data)
{
	struct probe *probe = data;

	probe->fd = fd;
	probe->network = address_network_new(probe->check->config);
	if (!probe->network || address_network_find(probe->network) != 0) {
		check_child_report(probe->fd, FINDING_ERROR, "cannot list the interfaces: %s",
				   strerror(errno));
	} else if (is_attached(probe) && gateway_answers(probe) && probe->fences) {
		check_own_address(probe);
		check_peer(probe);
		check_link_networks(probe);
	}
	free(probe->network);
	process_send_text(fd, PROCESS_OUTCOME, OUTCOME_OK, "");
}

/* ---- the setting ---------------------------------------------------------------------------- */

void check_gateway(struct check *check)
{
	static const char needs[] = "fencing uses it only with quorum.two_node and a fence agent "
				    "for both nodes, on one network, and without stall_grace";
	struct probe probe = {.check = check};

	if (!check->config->gateway[0])
		return;
	probe.fences = failover_gateway_breaks_ties(check->config) && check->corosync.two_node &&
		       check_core_mode(check->config, true) == MODE_FENCING;
	check_child_run(check, OBJECT, run, &probe, PROBE_MS);
	if (probe.fences || check->corosync.node_count == 0)
		return;
	if (config_has_type(check->config, RESOURCE_ADDRESS))
		check_report_add(
			check, FINDING_OK, OBJECT,
			"used only to move a service off a node that cannot reach the gateway; %s",
			needs);
	else
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "has no effect: no service has a VIP, and %s. Remove the setting",
				 needs);
}
