/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Detects a running package manager, which stops units while it replaces their files. */
#ifndef ZCSMGR_SYSTEMD_PACKAGES_H
#define ZCSMGR_SYSTEMD_PACKAGES_H

#include <stdbool.h>

/* Whether apt, dpkg or rpm holds the lock of its database. */
bool systemd_packages_are_changing(void);

#endif
