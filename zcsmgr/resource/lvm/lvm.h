/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files of the lvm driver. */
#ifndef ZCSMGR_LVM_H
#define ZCSMGR_LVM_H

#include <stddef.h>

#include "driver.h"
#include "lvm_volumes.h"

enum { LVM_OUTPUT = 4096 };

/* Runs one of LVM's commands, and kills it when that much of the operation's time is left that its
   failure can be told. Returns its exit code, or PROGRAM_*. */
int lvm_run(const struct driver_context *context, const char *const *argv, char output[LVM_OUTPUT]);

/* Finds what a command complains of; warnings come before that. */
void lvm_complaint(int code, const char *output, char *text, size_t size);

/* Reads a field of the group, as `vgs -o FIELD` prints it. False: there is no such group, or LVM
   does not know the field. */
bool lvm_field(const struct driver_context *context, const char *field, char *value, size_t size);

/* Reads the name by which LVM knows this host; "" if it has none. */
void lvm_system_id(const struct driver_context *context, char *value, size_t size);

enum verdict lvm_monitor(struct driver_context *context);
void lvm_watch(struct driver_context *context);
void lvm_validate(struct driver_context *context, struct driver_report *report);

#endif
