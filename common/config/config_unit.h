/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_UNIT_H
#define ZCSMGR_CONFIG_UNIT_H

#include "config_reader.h"

/* Reads the name of a systemd unit that can be started and stopped: a service or a target. As in
   systemctl, a name without a suffix means a service. */
int config_unit_read(struct reader *reader, const config_setting_t *setting, char *unit,
		     size_t size);

#endif
