/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_LVM_FILTER_H
#define ZCSMGR_LVM_FILTER_H

#include <stdbool.h>

/*
 * Whether an lvm.conf filter accepts the device. filter is as lvmconfig prints it:
 * ["a|^/dev/sda|","r|.*|"]. The first matching pattern decides, and a device that matches none is
 * accepted.
 */
bool lvm_filter_accepts(const char *filter, const char *device);

#endif
