/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_netlink.h"

#include <linux/genetlink.h>
#include <string.h>

#include "digest.h"
#include "netlink.h"

/* From drbd_genl.h, which the kernel does not export. DRBD 8.4 and 9 have the same numbers. */
enum {
	GET_RESOURCES = 30,
	GET_DEVICES = 31,
	GET_CONNECTIONS = 32,
	CONTEXT = 2,
	CONTEXT_RESOURCE_NAME = 2,
	DISK_OPTIONS = 3,
	RESOURCE_OPTIONS = 4,
	NET_OPTIONS = 5,
};

struct header {
	struct genlmsghdr generic;
	uint32_t minor; /* UINT32_MAX: none */
	uint32_t flags;
};

struct section {
	uint8_t command;
	uint16_t attribute;
	const char *resource;
	bool is_ours; /* the current object belongs to that resource */
	uint64_t digest;
};

static int read_family(const struct nlmsghdr *message, void *family)
{
	const void *id = netlink_find(message, sizeof(struct genlmsghdr), CTRL_ATTR_FAMILY_ID,
				      sizeof(uint16_t));

	if (id)
		memcpy(family, id, sizeof(uint16_t));
	return MNL_CB_OK;
}

uint16_t drbd_netlink_family(void)
{
	union netlink_request request;
	struct genlmsghdr *header = netlink_begin(&request, GENL_ID_CTRL, 0, sizeof(*header));
	uint16_t family = 0;

	header->cmd = CTRL_CMD_GETFAMILY;
	header->version = 1;
	mnl_attr_put_strz(&request.header, CTRL_ATTR_FAMILY_NAME, "drbd");
	netlink_ask(NETLINK_GENERIC, &request, read_family, &family);
	return family;
}

static int read_context(const struct nlattr *attribute, void *data)
{
	struct section *section = data;

	if (mnl_attr_get_type(attribute) == CONTEXT_RESOURCE_NAME)
		section->is_ours = strncmp(mnl_attr_get_str(attribute), section->resource,
					   mnl_attr_get_payload_len(attribute)) == 0;
	return MNL_CB_OK;
}

/* An object's context comes before its options. */
static int read_attribute(const struct nlattr *attribute, void *data)
{
	struct section *section = data;

	if (mnl_attr_get_type(attribute) == CONTEXT)
		mnl_attr_parse_nested(attribute, read_context, section);
	else if (mnl_attr_get_type(attribute) == section->attribute && section->is_ours)
		section->digest = digest_add(section->digest ? section->digest : DIGEST_OF_NOTHING,
					     mnl_attr_get_payload(attribute),
					     mnl_attr_get_payload_len(attribute));
	return MNL_CB_OK;
}

static int read_object(const struct nlmsghdr *message, void *section)
{
	mnl_attr_parse(message, sizeof(struct header), read_attribute, section);
	return MNL_CB_OK;
}

/* Asks for the objects of all resources. The module could select one, but its dump never ends if
   that resource is down. */
static bool read_section(uint16_t family, struct section *section)
{
	union netlink_request request;
	struct header *header = netlink_begin(&request, family, NLM_F_DUMP, sizeof(*header));

	header->generic.cmd = section->command;
	header->minor = UINT32_MAX;
	return netlink_ask(NETLINK_GENERIC, &request, read_object, section) == 0;
}

bool drbd_netlink_digests(uint16_t family, const char *resource,
			  uint64_t digests[DRBD_NETLINK_SECTIONS])
{
	struct section sections[DRBD_NETLINK_SECTIONS] = {
		{.command = GET_RESOURCES, .attribute = RESOURCE_OPTIONS, .resource = resource},
		{.command = GET_DEVICES, .attribute = DISK_OPTIONS, .resource = resource},
		{.command = GET_CONNECTIONS, .attribute = NET_OPTIONS, .resource = resource},
	};

	for (unsigned i = 0; i < DRBD_NETLINK_SECTIONS; i++) {
		if (!read_section(family, &sections[i]))
			return false;
		digests[i] = sections[i].digest;
	}
	return true;
}
