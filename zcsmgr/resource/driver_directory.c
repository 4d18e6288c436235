/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Not in driver.c, which tests replace with their own drivers. */
#include "driver.h"

const char *driver_run_directory = "/run/zcsmgr";
