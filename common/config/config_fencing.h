/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CONFIG_FENCING_H
#define ZCSMGR_CONFIG_FENCING_H

#include "config_reader.h"

/* Adds an element of 'fencing' to config. The services must have been read. */
void config_fencing_read(struct reader *reader, const config_setting_t *group,
			 struct config *config);

#endif
