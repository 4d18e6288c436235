/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "netlink.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

enum { ANSWER_SIZE = 32768 }; /* the kernel sends larger answers in pieces of at most this size */

void *netlink_begin(union netlink_request *request, uint16_t type, uint16_t flags, size_t size)
{
	struct nlmsghdr *header = mnl_nlmsg_put_header(request);

	header->nlmsg_type = type;
	header->nlmsg_flags = NLM_F_REQUEST | NLM_F_ACK | flags;
	return mnl_nlmsg_put_extra_header(header, size);
}

static int exchange(const struct mnl_socket *kernel, const struct nlmsghdr *request, mnl_cb_t see,
		    void *data)
{
	_Alignas(struct nlmsghdr) char answer[ANSWER_SIZE];
	ssize_t size;
	int rc;

	if (mnl_socket_sendto(kernel, request, request->nlmsg_len) < 0)
		return -errno;
	do {
		size = mnl_socket_recvfrom(kernel, answer, sizeof(answer));
		if (size < 0)
			return -errno;
		rc = mnl_cb_run(answer, (size_t)size, 0, mnl_socket_get_portid(kernel), see, data);
	} while (rc > MNL_CB_STOP);
	return rc == MNL_CB_STOP ? 0 : -errno;
}

/* Each request has its own socket, so it cannot read the remainder of an earlier reply. */
int netlink_ask(int protocol, union netlink_request *request, mnl_cb_t see, void *data)
{
	struct mnl_socket *kernel = mnl_socket_open2(protocol, SOCK_CLOEXEC);
	int rc;

	if (!kernel)
		return -errno;
	rc = mnl_socket_bind(kernel, 0, MNL_SOCKET_AUTOPID) == 0
		     ? exchange(kernel, &request->header, see, data)
		     : -errno;
	mnl_socket_close(kernel);
	return rc;
}

const void *netlink_find(const struct nlmsghdr *message, size_t header, uint16_t type, size_t size)
{
	const struct nlattr *attribute = mnl_nlmsg_get_payload_offset(message, header);
	const char *end = mnl_nlmsg_get_payload_tail(message);

	for (; mnl_attr_ok(attribute, (int)(end - (const char *)attribute));
	     attribute = mnl_attr_next(attribute))
		if (mnl_attr_get_type(attribute) == type &&
		    mnl_attr_get_payload_len(attribute) == size)
			return mnl_attr_get_payload(attribute);
	return NULL;
}

int netlink_subscribe(int protocol, uint32_t groups)
{
	const struct sockaddr_nl name = {.nl_family = AF_NETLINK, .nl_groups = groups};
	int fd = socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, protocol);

	if (fd >= 0 && bind(fd, (const struct sockaddr *)&name, sizeof(name)) != 0) {
		close(fd);
		return -1;
	}
	return fd;
}

void netlink_drain(int reports)
{
	char discarded[16384];

	/* ENOBUFS means that the kernel dropped notifications. They would have been discarded here
	   anyway. */
	while (recv(reports, discarded, sizeof(discarded), MSG_TRUNC) >= 0 || errno == ENOBUFS ||
	       errno == EINTR)
		;
}
