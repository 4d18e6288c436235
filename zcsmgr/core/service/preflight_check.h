/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_PREFLIGHT_CHECK_H
#define ZCSMGR_CORE_PREFLIGHT_CHECK_H

#include "model.h"

/* A command's request was delivered. resource: the lowest one to check; CORE_NONE: all. */
void preflight_check_requested(struct core *core, struct service *service, int resource, bool flush,
			       uint64_t request);
/* Begins a check that is due, or cancels one that a start or stop has overtaken. */
void preflight_check_advance(struct core *core, struct service *service);
/* The check's operation has ended, or is stuck. */
void preflight_check_ended(struct core *core, struct service *service, enum outcome outcome);
/* Whether a check may be writing dirty pages back, which slows the service down. */
bool preflight_check_is_flushing(const struct service *service);

#endif
