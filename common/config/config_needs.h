/* SPDX-License-Identifier: GPL-2.0-or-later */
/* 'needs' of a service: units that run on every node, which zcsmgr neither starts nor stops. */
#ifndef ZCSMGR_CONFIG_NEEDS_H
#define ZCSMGR_CONFIG_NEEDS_H

#include "config_reader.h"

/* Reads 'needs' of the last service in config, whose stack has been read, and checks it against the
   stacks and needs of all services so far. */
void config_needs_read(struct reader *reader, const config_setting_t *group, struct config *config);

#endif
