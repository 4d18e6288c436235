/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_SERVICE_H
#define ZCSMGR_CONFIG_SERVICE_H

#include "config_reader.h"

/* Adds a service to config, for reader->node. */
void config_service_read(struct reader *reader, const config_setting_t *group,
			 struct config *config);

#endif
