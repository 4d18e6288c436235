/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the settings of a group by their table. */
#ifndef ZCSMGR_CONFIG_VALUE_H
#define ZCSMGR_CONFIG_VALUE_H

#include "config_settings.h"

/* The default of a number, in its stored unit. */
uint32_t config_value_default(const struct setting *row);

/* Reads the name of a systemd service or target. As in systemctl, a name without a suffix means a
   service. Returns 0, or -1 with an error. */
int config_value_read_unit(struct reader *reader, const config_setting_t *setting, char *unit,
			   size_t size);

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
