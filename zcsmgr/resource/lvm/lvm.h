/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files of the lvm driver. */
#ifndef ZCSMGR_LVM_H
#define ZCSMGR_LVM_H

#include <stddef.h>

#include "driver.h"
#include "lvm_volumes.h"

enum { LVM_OUTPUT = 4096 };

/* Runs an LVM command, and kills it early enough before the operation's deadline to report the
   failure. Returns its exit code, or PROGRAM_*. */
int lvm_run(const struct driver_context *context, const char *const *argv, char output[LVM_OUTPUT]);

/* Extracts the error message from a command's output, skipping the warnings before it. */
void lvm_error_message(int code, const char *output, char *text, size_t size);

/* Reads a field of the group, as `vgs -o FIELD` prints it. False: there is no such group, or LVM
   does not know the field. */
bool lvm_field(const struct driver_context *context, const char *field, char *value, size_t size);

/* Reads this host's LVM system ID; "" if it has none. */
void lvm_system_id(const struct driver_context *context, char *value, size_t size);

void lvm_validate(struct driver_context *context, struct driver_report *report);

#endif
