/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files of the lvm driver. */
#ifndef ZCSMGR_LVM_H
#define ZCSMGR_LVM_H

#include <stddef.h>

#include "driver.h"
#include "lvm_volumes.h"

enum {
	LVM_OUTPUT = 4096,
	LVM_DEVICES_SIZE = 1024,
	LVM_EXIT_USAGE = 3, /* exit code for an unknown option */
};

/* The resource's volume group, and how LVM's commands must look for it. */
struct lvm_group {
	struct driver_context *context;
	const char *name;
	const char *drbd; /* the DRBD resources below the group; NULL: shared storage */
	char devices_file[CONFIG_PATH_SIZE]; /* on DRBD: the devices file in force; "": none */
	char devices[LVM_DEVICES_SIZE]; /* use only these, separated by commas; "": as configured */
	char owner[CONFIG_PATH_SIZE];	/* act as this host, too; "": no other */
};

void lvm_group_init(struct lvm_group *group, struct driver_context *context);

/* Lists the DRBD devices below the group that exist now and may be physical volumes, separated by
   commas. */
void lvm_drbd_devices(const struct lvm_group *group, char devices[LVM_DEVICES_SIZE]);

/* Runs an LVM command, and kills it early enough before the operation's deadline to report the
   failure. Returns its exit code, or PROGRAM_*. */
int lvm_run(const struct driver_context *context, const char *const *argv, char output[LVM_OUTPUT]);

/* The same for a command that scans disks. argv has at most 8 words. */
int lvm_scan(const struct lvm_group *group, const char *const *argv, char output[LVM_OUTPUT]);

/* Reads a setting of lvm.conf as it is written there: [...], "..." or 1. False: it is not set. */
bool lvm_setting(const struct driver_context *context, const char *name, char value[LVM_OUTPUT]);

/* Extracts the error message from a command's output, skipping the warnings before it. */
void lvm_error_message(int code, const char *output, char *text, size_t size);

/* Reads a field of the group, as `vgs -o FIELD` prints it. False: there is no such group, or LVM
   does not know the field. */
bool lvm_field(const struct lvm_group *group, const char *field, char *value, size_t size);

/* Returns how many physical volumes of the group this host does not find; 0 if that is not known.
   Otherwise sets total to the number of all of them. */
unsigned lvm_missing(const struct lvm_group *group, unsigned *total);

/* Reads this host's LVM system ID; "" if it has none. */
void lvm_system_id(const struct driver_context *context, char *value, size_t size);

void lvm_validate(struct driver_context *context, struct driver_report *report);
void lvm_validate_dangers(struct driver_context *context, struct driver_report *report);

#endif
