/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Cleans up and interprets the output of a fence agent. */
#ifndef ZCSMGR_AGENT_OUTPUT_H
#define ZCSMGR_AGENT_OUTPUT_H

#include <stdbool.h>

#include "config.h"

enum { AGENT_OUTPUT_SIZE = 8192 };

/*
 * Reduces the output to one line, without the secrets from the options and without noise such as
 * Python warnings.
 */
void agent_output_tidy(const struct fencing_config *fencing, char output[AGENT_OUTPUT_SIZE]);

/*
 * Whether a tidied line confirms that the machine is off. The exit code is not enough: 2 means
 * "off", but some agents, Python and shells also exit with 2 for bad arguments or files. They print
 * an error then, so an agent without output is believed.
 */
bool agent_output_says_off(const char *line);

#endif
