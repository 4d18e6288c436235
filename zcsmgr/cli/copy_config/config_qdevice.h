/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The quorum device's section of corosync.conf. */
#ifndef ZCSMGR_CONFIG_QDEVICE_H
#define ZCSMGR_CONFIG_QDEVICE_H

#include <jansson.h>
#include <stdbool.h>

/* Whether both files have a quorum device, with different settings. The files are as
   config_files_read() returns them. */
bool config_qdevice_differs(const json_t *here, const json_t *there);

#endif
