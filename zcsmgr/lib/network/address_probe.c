/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_probe.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address_claim.h"
#include "address_frames.h"

enum {
	FRAME_SIZE = 128,  /* the rest of a frame is of no interest */
	SKIP_FRAMES = 512, /* more than a socket holds: a flood must not stall the caller */
};

static struct address_probe_socket *socket_of(struct address_probe *probe, int family)
{
	return family == AF_INET ? &probe->arp : &probe->ndisc;
}

static void close_socket(struct address_probe_socket *packets)
{
	int error = errno;

	if (packets->open)
		close(packets->fd);
	packets->open = false;
	errno = error;
}

/* Only replies pass the filter: a request from the gateway does not prove that the gateway receives
   our frames. */
static int open_socket(struct address_probe_socket *packets, int family)
{
	struct address_mark marks[ADDRESS_MARKS];
	unsigned count = family == AF_INET ? address_arp_answer_marks(marks)
					   : address_ndisc_answer_marks(marks);

	packets->fd = address_claim_socket(family, 0, marks, count);
	packets->open = packets->fd >= 0;
	return packets->open ? 0 : -1;
}

int address_probe_send(struct address_probe *probe, const struct address_network *network,
		       const struct address_ip *ip)
{
	struct address_probe_socket *packets = socket_of(probe, ip->family);
	const struct sockaddr_ll to = {
		.sll_family = AF_PACKET,
		.sll_protocol = htons(ip->family == AF_INET ? ETH_P_ARP : ETH_P_IPV6),
		.sll_ifindex = network->interface.index};
	uint8_t frame[ADDRESS_NDISC_SIZE];
	size_t size = ADDRESS_ARP_SIZE;

	if (network->attachment != ATTACHMENT_OK) {
		errno = ENODEV;
		return -1;
	}
	/* A solicitation without a source would make the owner's duplicate detection fail. */
	if (ip->family == AF_INET6 && network->link_local.family == 0) {
		errno = EADDRNOTAVAIL;
		return -1;
	}
	if (!packets->open && open_socket(packets, ip->family) != 0)
		return -1;
	if (ip->family == AF_INET)
		address_arp_request(frame, network->interface.mac, network->ipv4.bytes, ip->bytes);
	else
		size = address_ndisc_probe(frame, network->interface.mac, network->link_local.bytes,
					   ip->bytes);
	return sendto(packets->fd, frame, size, 0, (const struct sockaddr *)&to, sizeof(to)) < 0
		       ? -1
		       : 0;
}

static bool receive(const struct address_probe_socket *packets, int family, int index,
		    struct address_answer *answer)
{
	for (unsigned i = 0; packets->open && i < SKIP_FRAMES; i++) {
		struct sockaddr_ll from = {0};
		socklen_t from_size = sizeof(from);
		uint8_t frame[FRAME_SIZE];
		ssize_t size = recvfrom(packets->fd, frame, sizeof(frame), 0,
					(struct sockaddr *)&from, &from_size);

		if (size < 0)
			return false;
		if (from.sll_ifindex != index || from.sll_pkttype == PACKET_OTHERHOST)
			continue;
		*answer = (struct address_answer){.ip.family = family};
		if (family == AF_INET
			    ? address_arp_answer(frame, (size_t)size, answer->ip.bytes, answer->mac)
			    : address_ndisc_answer(frame, (size_t)size, answer->ip.bytes,
						   answer->mac))
			return true;
	}
	return false;
}

bool address_probe_receive(struct address_probe *probe, const struct address_network *network,
			   struct address_answer *answer)
{
	return receive(&probe->arp, AF_INET, network->interface.index, answer) ||
	       receive(&probe->ndisc, AF_INET6, network->interface.index, answer);
}

void address_probe_close(struct address_probe *probe)
{
	close_socket(&probe->arp);
	close_socket(&probe->ndisc);
}
