/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Monitors a volume group. The kernel sends a uevent for each block device that is added or
   removed. */
#include <errno.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "lvm.h"
#include "netlink.h"

enum { KERNEL_EVENTS = 1 /* the netlink group that udev also listens to */ };

static void loop(struct driver_context *context, int events)
{
	struct pollfd fds[2] = {
		{.fd = events, .events = POLLIN},
		{.fd = context->fd}, /* only to notice that the daemon is gone */
	};
	enum verdict reported = VERDICT_TIMEOUT;
	uint64_t report_ms = 0;

	while (!fds[1].revents) {
		enum verdict verdict = lvm_monitor(context);
		uint64_t now_ms = monotonic_ms();

		if (verdict != reported || now_ms >= report_ms) {
			if (context->tell_verdict(context, verdict) != 0)
				return;
			reported = verdict;
			report_ms = now_ms + driver_sign_of_life_ms(context->resource);
		}
		poll(fds, 2, (int)(report_ms - now_ms));
		if (fds[0].revents)
			netlink_drain(events);
	}
}

void lvm_watch(struct driver_context *context)
{
	int events = netlink_subscribe(NETLINK_KOBJECT_UEVENT, KERNEL_EVENTS);

	if (events >= 0) {
		loop(context, events);
		close(events);
		return;
	}
	driver_say(context, "cannot monitor block devices: %s", strerror(errno));
	context->tell_verdict(context, VERDICT_TIMEOUT);
}
