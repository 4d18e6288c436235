/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Names the usual fix for the failures that fence agents describe only vaguely. */
#ifndef ZCSMGR_AGENT_ADVICE_H
#define ZCSMGR_AGENT_ADVICE_H

#include "config.h"

/* failure: the text of a failed call, with the agent's output. Returns sentences without the final
 * full stop, or NULL. */
const char *agent_advice(const struct fencing_config *fencing, const char *failure);

/* The same for options that work now, but will not after a migration. */
const char *agent_advice_for_migration(const struct fencing_config *fencing);

#endif
