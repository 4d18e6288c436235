/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks whether the interface of each VIP has a carrier on this node, also while the service runs
 * elsewhere. Polled on the core's timer, once a second: the system call is cheap, and unlike
 * netlink it does not wait for the kernel's network lock.
 */
#include "daemon.h"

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

static enum carrier service_carrier(int fd, const struct daemon *daemon, unsigned index)
{
	const struct service_config *service = &daemon->config->services[index];
	enum carrier fact = CARRIER_UNKNOWN;

	for (unsigned i = 0; i < service->resource_count && fact != CARRIER_LOST; i++)
		if (service->resources[i].type == RESOURCE_ADDRESS &&
		    !core_is_optional(daemon->core, (int)index, (int)i))
			fact = has_carrier(fd, service->resources[i].address.interface)
				       ? CARRIER_OK
				       : CARRIER_LOST;
	return fact;
}

void carriers_look(struct daemon *daemon)
{
	struct core_event event = {.type = CORE_CARRIER};
	int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return; /* keep the last known state */
	for (unsigned i = 0; i < daemon->config->service_count; i++) {
		enum carrier fact = service_carrier(fd, daemon, i);

		if (fact == daemon->carriers[i] || fact == CARRIER_UNKNOWN)
			continue;
		daemon->carriers[i] = fact;
		event.carrier.service = (int)i;
		event.carrier.ok = fact == CARRIER_OK;
		daemon_step(daemon, &event, NULL);
	}
	close(fd);
}

void carriers_begin_again(struct daemon *daemon)
{
	memset(daemon->carriers, 0, sizeof(daemon->carriers));
}
