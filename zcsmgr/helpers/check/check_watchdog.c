/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether the watchdog of this machine can be used. It is not opened, since that would arm it. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "check_subjects.h"
#include "watchdog_device.h"

/* Writes why the watchdog cannot be armed, or "" if it can. */
static void find_problem(const char *device, char *problem, size_t size)
{
	char holder[128];

	problem[0] = '\0';
	if (access(device, W_OK) != 0) {
		snprintf(problem, size,
			 "%s: %s. Load the driver of the hardware watchdog, or softdog: `systemctl "
			 "enable --now zcsmgr-watchdog@softdog`; without systemd: `echo modprobe "
			 "softdog >>/etc/default/zcsmgr`, then `service zcsmgr restart`",
			 device, strerror(errno));
		return;
	}
	watchdog_device_holder(device, holder, sizeof(holder));
	if (holder[0] && strncmp(holder, "zcsmgrd ", 8) != 0)
		snprintf(problem, size,
			 "%s is in use by %s. Stop that program, or set another watchdog.device",
			 device, holder);
	else
		watchdog_device_resets(device, watchdog_device_options(device), problem, size);
}

void check_watchdog(struct check *check)
{
	const char *device = check->config->watchdog_device;
	char problem[512];

	if (!check->config->watchdog_set)
		return;
	find_problem(device, problem, sizeof(problem));
	check->watchdog_works = problem[0] == '\0';
	if (!check->watchdog_works)
		check_report_risk(check, FINDING_ERROR, RISK_PROOF, "watchdog", problem);
	else if (watchdog_device_never_stops(device))
		check_report_add(check, FINDING_WARNING, "watchdog",
				 "%s cannot be disarmed, so stopping zcsmgr reboots this node. "
				 "Load the watchdog driver with nowayout=0",
				 device);
	else if (watchdog_device_is_softdog(device))
		check_report_add(check, FINDING_OK, "watchdog", "%s is available (softdog)",
				 device);
	else
		check_report_add(check, FINDING_OK, "watchdog", "%s is available", device);
}
