/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Apart from driver.c, which tests replace with drivers of their own. */
#include "driver.h"

const char *driver_run_directory = "/run/zcsmgr";
