/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One check of a DRBD resource: what its parts have read, and how they report a finding. */
#ifndef ZCSMGR_DRBD_CHECK_H
#define ZCSMGR_DRBD_CHECK_H

#include "drbd.h"

/* A finding's format, for an option and the resource. */
#define DRBD_NOT_ADJUSTED                                                                          \
	"`%s` is correct in the resource file, but the kernel still uses another value; run "      \
	"`drbdadm adjust %s`"

struct drbd_check {
	const char *name;
	const char *near_node; /* the service's other node, or NULL */
	struct driver_report *report;
	int version;
	bool is_up;
	struct drbd_result result; /* the dump of the resource file, until another call needs it */
	struct drbd_result in_force; /* the kernel's options, if the resource is up */
};

/* As driver_report() and driver_report_cause(), with the name of the DRBD resource in front. */
void drbd_check_add(struct drbd_check *check, enum finding finding, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void drbd_check_add_cause(struct drbd_check *check, enum finding finding, enum risk risk,
			  const char *cause, const char *format, ...)
	__attribute__((format(printf, 5, 6)));

/* Sets in_force and is_up. Returns false if it is unknown whether the resource is up. */
bool drbd_check_read_kernel(struct drbd_check *check);

#endif
