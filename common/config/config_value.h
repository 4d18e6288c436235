/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the settings of a group by their table. */
#ifndef ZCSMGR_CONFIG_VALUE_H
#define ZCSMGR_CONFIG_VALUE_H

#include "config_settings.h"

/* The default of a number, in its stored unit. */
uint32_t config_value_default(const struct setting *row);

/* Refuses keys that are not in the table, and reports those that are missing. */
void config_values_expect(struct reader *reader, const config_setting_t *group,
			  const struct settings *settings);

/* Reads one setting into the struct of the group, or its default if it is missing or group is
   NULL. */
void config_value_read(struct reader *reader, const config_setting_t *group,
		       const struct setting *row, void *values);

/* The same for this row and all that follow. */
void config_values_read(struct reader *reader, const config_setting_t *group,
			const struct setting *row, void *values);

#endif
