/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_RESIDENT_H
#define ZCSMGR_RESIDENT_H

/*
 * Takes the unmodified pages of the program and its libraries out of this process' resident set.
 * Most of them were needed only to link and to start it. They stay in the page cache for as long as
 * the kernel sees fit, and those that are used again come back with a minor fault.
 */
void resident_shrink(void);

#endif
