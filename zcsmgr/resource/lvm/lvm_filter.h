/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_LVM_FILTER_H
#define ZCSMGR_LVM_FILTER_H

#include <stdbool.h>

/*
 * Whether a filter of lvm.conf lets LVM see the device. filter is as lvmconfig prints it:
 * ["a|^/dev/sda|","r|.*|"]. The first pattern that matches decides, and what matches none is seen.
 */
bool lvm_filter_accepts(const char *filter, const char *device);

#endif
