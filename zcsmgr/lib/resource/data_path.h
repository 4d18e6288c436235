/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For `check`: whether a server's data is on a file system of its service, and so fails over. */
#ifndef ZCSMGR_DATA_PATH_H
#define ZCSMGR_DATA_PATH_H

#include <limits.h>
#include <stdbool.h>

#include "driver.h"

/* The mount that a path leads to, after all symbolic links. */
struct data_path {
	char real[PATH_MAX];
	const struct resource_config *resource; /* the service's filesystem resource, or NULL */
	char mount_point[CONFIG_PATH_SIZE];
	char fstype[CONFIG_NAME_SIZE];
	dev_t device;
	bool is_remote; /* on a file server */
	bool syncs_directories;
};

/* Returns 0, or -1 with errno. */
int data_path_find(const struct service_config *service, const char *path, struct data_path *found);

/* Reports data that is not on DRBD, so that `zcsmgr backup` can name it. */
void data_path_report_outside(struct driver_report *report, const char *what, const char *path);

/*
 * Returns true if the path is on a file system of the service, or if the service has none.
 * Otherwise reports that. what names the data, such as "the volume message1". Call it only where
 * the service's file systems are mounted. It also calls data_path_report_outside().
 */
bool data_path_validate(const struct driver_context *context, struct driver_report *report,
			const char *what, const char *path);

#endif
