/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_claim.h"

#include <arpa/inet.h>
#include <assert.h>
#include <errno.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address_frames.h"
#include "clocks.h"

enum {
	PROBES = 3,
	FRAME_SIZE = 1514,
};

/* Frames that are too short are dropped. */
static int attach_filter(int fd, const struct address_mark *marks, unsigned count)
{
	struct sock_filter filter[2 * ADDRESS_MARKS + 2];
	const struct sock_fprog program = {.len = (uint16_t)(2 * count + 2), .filter = filter};

	for (unsigned i = 0; i < count; i++) {
		filter[2 * i] = (struct sock_filter)BPF_STMT(
			BPF_LD | BPF_ABS | (marks[i].size == 4 ? BPF_W : BPF_H), marks[i].at);
		filter[2 * i + 1] =
			(struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, marks[i].value, 0,
						     (uint8_t)(2 * (count - i) - 1));
	}
	filter[2 * count] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, UINT32_MAX);
	filter[2 * count + 1] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, 0);
	return setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof(program));
}

int address_claim_socket(int family, int index, const struct address_mark *marks, unsigned count)
{
	const struct sockaddr_ll name = {
		.sll_family = AF_PACKET,
		.sll_protocol = htons(family == AF_INET ? ETH_P_ARP : ETH_P_IPV6),
		.sll_ifindex = index,
	};
	/* With protocol 0 the socket receives nothing before bind(), when the filter is in place.
	   Without the filter every broadcast of a big network would wake this process. */
	int fd = socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), error;

	if (fd < 0 || (attach_filter(fd, marks, count) == 0 &&
		       bind(fd, (const struct sockaddr *)&name, sizeof(name)) == 0))
		return fd;
	error = errno;
	close(fd);
	errno = error;
	return -1;
}

int address_claim_open(struct address_claim *claim, const struct address_config *config,
		       const struct address_interface *interface)
{
	struct address_mark marks[ADDRESS_MARKS];
	unsigned count = config->family == AF_INET ? address_arp_marks(marks, config->bytes)
						   : address_ndisc_marks(marks, config->bytes);

	assert(interface->ethernet);
	*claim = (struct address_claim){.config = config, .interface = *interface};
	claim->fd = address_claim_socket(config->family, interface->index, marks, count);
	return claim->fd < 0 ? -1 : 0;
}

void address_claim_close(struct address_claim *claim)
{
	int error = errno;

	if (claim->fd >= 0)
		close(claim->fd);
	claim->fd = -1;
	errno = error;
}

static int send_frame(struct address_claim *claim, const uint8_t *frame, size_t size)
{
	return send(claim->fd, frame, size, 0) == (ssize_t)size ? 0 : -1;
}

int address_claim_send_probe(struct address_claim *claim)
{
	const struct address_interface *interface = &claim->interface;
	uint8_t arp[ADDRESS_ARP_SIZE];
	uint8_t ndisc[ADDRESS_NDISC_SIZE];
	uint8_t local[16];
	size_t size;

	if (claim->config->family == AF_INET) {
		address_arp_request(arp, interface->mac, claim->source, claim->config->bytes);
		return send_frame(claim, arp, sizeof(arp));
	}
	size = address_ndisc_probe(ndisc, interface->mac,
				   address_netlink_local(interface->index, local) == 1 ? local
										       : NULL,
				   claim->config->bytes);
	return send_frame(claim, ndisc, size);
}

int address_claim_announce(struct address_claim *claim)
{
	uint8_t arp[ADDRESS_ARP_SIZE];
	uint8_t ndisc[ADDRESS_NDISC_SIZE];
	size_t size;

	if (claim->config->family == AF_INET6) {
		size = address_ndisc_announce(ndisc, claim->interface.mac, claim->config->bytes);
		return send_frame(claim, ndisc, size);
	}
	address_arp_request(arp, claim->interface.mac, claim->config->bytes, claim->config->bytes);
	if (send_frame(claim, arp, sizeof(arp)) != 0)
		return -1;
	address_arp_reply(arp, claim->interface.mac, claim->config->bytes);
	return send_frame(claim, arp, sizeof(arp));
}

static bool is_claim(struct address_claim *claim, const uint8_t *frame, size_t size, uint8_t *mac)
{
	if (claim->config->family == AF_INET)
		return address_arp_claims(frame, mac);
	return address_ndisc_claims(frame, size, mac);
}

int address_claim_receive(struct address_claim *claim, uint8_t mac[ADDRESS_MAC_SIZE])
{
	char text[ADDRESS_MAC_TEXT_SIZE];
	uint8_t frame[FRAME_SIZE];
	ssize_t size;

	for (;;) {
		size = recv(claim->fd, frame, sizeof(frame), MSG_DONTWAIT);
		if (size < 0 && errno == EINTR)
			continue;
		if (size < 0)
			return errno == EAGAIN ? 0 : -1;
		/* Our own frames may come back through a bridge, or from another network card of
		   this host. */
		if (!is_claim(claim, frame, (size_t)size, mac) ||
		    memcmp(mac, claim->interface.mac, ADDRESS_MAC_SIZE) == 0 ||
		    address_netlink_has_mac(mac))
			continue;
		if (!claim->ignored_macs ||
		    !strstr(claim->ignored_macs, address_mac_text(mac, text)))
			return 1;
		claim->heard_ignored = true;
	}
}

int address_claim_probe(struct address_claim *claim, uint32_t time_ms,
			uint8_t mac[ADDRESS_MAC_SIZE])
{
	struct pollfd answers = {.fd = claim->fd, .events = POLLIN};
	uint64_t begun_ms = monotonic_ms();
	uint32_t gap_ms = time_ms / PROBES;
	uint64_t now_ms;
	unsigned sent = 0;
	int rc;

	while ((now_ms = monotonic_ms()) < begun_ms + time_ms) {
		uint64_t until_ms = begun_ms + time_ms;

		if (sent < PROBES && now_ms >= begun_ms + sent * gap_ms) {
			sent++;
			if (address_claim_send_probe(claim) != 0)
				return -1;
		}
		if (sent < PROBES)
			until_ms = begun_ms + sent * gap_ms;
		if (until_ms > now_ms && poll(&answers, 1, (int)(until_ms - now_ms)) < 0 &&
		    errno != EINTR)
			return -1;
		rc = address_claim_receive(claim, mac);
		if (rc != 0)
			return rc;
	}
	return 0;
}

int address_claim_find(const struct address_config *config,
		       const struct address_interface *interface, const uint8_t *source,
		       uint32_t time_ms, uint8_t mac[ADDRESS_MAC_SIZE])
{
	struct address_claim claim;
	int rc;

	if (address_claim_open(&claim, config, interface) != 0)
		return -1;
	claim.source = source;
	rc = address_claim_probe(&claim, time_ms, mac);
	address_claim_close(&claim);
	return rc;
}
