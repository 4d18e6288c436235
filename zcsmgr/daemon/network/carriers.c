/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "carriers.h"

#include <net/if.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

/* If the kernel is asked for an interface that does not exist, it tries to load a module of that
   name. So this is checked first. */
static bool interface_exists(const char *interface)
{
	char path[128];

	snprintf(path, sizeof(path), "/proc/sys/net/ipv4/conf/%s", interface);
	return access(path, F_OK) == 0;
}

static bool has_carrier(int fd, const char *interface)
{
	struct ifreq request = {.ifr_flags = 0};

	if (!interface_exists(interface))
		return false;
	snprintf(request.ifr_name, sizeof(request.ifr_name), "%s", interface);
	if (ioctl(fd, SIOCGIFFLAGS, &request) != 0)
		return false;
	return request.ifr_flags & IFF_UP && request.ifr_flags & IFF_RUNNING;
}

static enum carrier service_carrier(int fd, const struct carriers *carriers, unsigned index)
{
	const struct service_config *service = &carriers->context->config->services[index];
	enum carrier fact = CARRIER_UNKNOWN;

	for (unsigned i = 0; i < service->resource_count && fact != CARRIER_LOST; i++)
		if (service->resources[i].type == RESOURCE_ADDRESS &&
		    !core_is_optional(carriers->context->core, (int)index, (int)i))
			fact = has_carrier(fd, service->resources[i].address.interface)
				       ? CARRIER_OK
				       : CARRIER_LOST;
	return fact;
}

void carriers_poll(struct carriers *carriers)
{
	struct core_event event = {.type = CORE_CARRIER};
	int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return; /* keep the last known state */
	for (unsigned i = 0; i < carriers->context->config->service_count; i++) {
		enum carrier fact = service_carrier(fd, carriers, i);

		if (fact == carriers->of[i] || fact == CARRIER_UNKNOWN)
			continue;
		carriers->of[i] = fact;
		event.carrier.service = (int)i;
		event.carrier.ok = fact == CARRIER_OK;
		context_step(carriers->context, &event, NULL);
	}
	close(fd);
}

void carriers_reloaded(struct carriers *carriers)
{
	memset(carriers->of, 0, sizeof(carriers->of));
}
