/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends a netlink(7) request and reads the whole reply, or subscribes to the kernel's
   notifications. */
#ifndef ZCSMGR_NETLINK_H
#define ZCSMGR_NETLINK_H

#include <libmnl/libmnl.h>
#include <linux/netlink.h>
#include <stddef.h>
#include <stdint.h>

union netlink_request {
	struct nlmsghdr header; /* add attributes to it with mnl_attr_put() */
	char room[512];
};

/* Begins a request. Returns the header of the netlink family, which has the given size and is zero,
   to be filled in. */
void *netlink_begin(union netlink_request *request, uint16_t type, uint16_t flags, size_t size);

/* Calls see() for each message of the answer; see() must return MNL_CB_OK. Returns 0 or a negative
   error number. -EINTR: something changed meanwhile, and the answer is incomplete. */
int netlink_ask(int protocol, union netlink_request *request, mnl_cb_t see, void *data);

/* Returns the value of an attribute of this type and size, or NULL. header is the size of the
   family's header, which comes before the attributes. */
const void *netlink_find(const struct nlmsghdr *message, size_t header, uint16_t type, size_t size);

/* Returns a descriptor that becomes readable when the kernel notifies one of these groups (a bit
   mask), or -1 with errno. */
int netlink_subscribe(int protocol, uint32_t groups);

/* Discards all pending notifications: the caller reads the current state anyway. */
void netlink_drain(int reports);

#endif
