/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "vips.h"

#include <stdio.h>
#include <string.h>

#include "field.h"

bool vips_have(const struct vips *vips, const char *ip)
{
	for (unsigned i = 0; i < vips->count; i++)
		if (strcmp(vips->of[i], ip) == 0)
			return true;
	return false;
}

static void add_vip(struct vips *vips, const char *address)
{
	char ip[INET6_ADDRSTRLEN];

	snprintf(ip, sizeof(ip), "%.*s", (int)strcspn(address, "/"), address);
	if (*ip && vips->count < CONFIG_RESOURCES && !vips_have(vips, ip))
		strcpy(vips->of[vips->count++], ip);
}

struct vips vips_on_node(const json_t *service, const char *node)
{
	struct vips vips = {0};

	json_each(resource, json_object_get(service, "resources")) {
		const json_t *by_node = json_object_get(resource, "addresses");

		add_vip(&vips, node && by_node ? field_text(by_node, node)
					       : field_text(resource, "address"));
	}
	return vips;
}

struct vips vips_of_sites(const json_t *service)
{
	struct vips vips = {0};

	add_vip(&vips, vips_on_node(service, NULL).of[0]);
	json_each(node, json_object_get(service, "nodes"))
		add_vip(&vips, vips_on_node(service, field_text(node, "name")).of[0]);
	return vips;
}
