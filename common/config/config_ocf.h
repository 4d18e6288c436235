/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the fields of a struct ocf_config. Both functions return 0, or -1 with an error. */
#ifndef ZCSMGR_CONFIG_OCF_H
#define ZCSMGR_CONFIG_OCF_H

#include "config_reader.h"

/* "provider:name", also when it is written as Pacemaker does: "ocf:provider:name". */
int config_ocf_read_agent(struct reader *reader, const config_setting_t *setting, char *agent,
			  size_t size);

/* A group of options, each of which may be a group with a value for each node. */
int config_ocf_read_options(struct reader *reader, const config_setting_t *group, char *options,
			    size_t size);

#endif
