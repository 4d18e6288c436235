/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The input of a fence agent: the action and its options, one name=value per line. */
#ifndef ZCSMGR_AGENT_INPUT_H
#define ZCSMGR_AGENT_INPUT_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"

enum { AGENT_INPUT_SIZE = CONFIG_OPTIONS * (CONFIG_NAME_SIZE + CONFIG_PATH_SIZE + 2) + 64 };

/* Returns 0, or -1 if an option cannot be passed. text then names the option and the fix. */
int agent_input_write(const struct fencing_config *fencing, const char *action,
		      char input[AGENT_INPUT_SIZE], char *text, size_t text_size);

/* The same as a shell command, with "***" for secrets. Empty if it does not fit. */
void agent_input_command(const struct fencing_config *fencing, const char *action, char *text,
			 size_t text_size);

/* Why this option is not passed to the agent. Empty: withheld silently. NULL: it is passed. */
const char *agent_input_withheld(const char *option);

/* The value of an option, or NULL. */
const char *agent_input_option(const struct fencing_config *fencing, const char *name);

/* Whether agents read the value unchanged. Many strip surrounding blanks and a pair of quotes. */
bool agent_input_arrives(const char *value);

#endif
