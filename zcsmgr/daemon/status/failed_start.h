/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The next step for a service that starts on no node. Its logs and files are on a file system that
   is unmounted between the attempts, so the operator must start the lower part of the stack. */
#ifndef ZCSMGR_FAILED_START_H
#define ZCSMGR_FAILED_START_H

#include <jansson.h>

#include "situation.h"

/* Whether the service is down or is being retried, and `start --until` would be accepted. */
bool failed_start_is_current(const struct core_status *status,
			     const struct core_service_status *service);

/* A new line as of situation_line(). NULL: the service is not in that state, or no file system is
   below the resource that fails. */
json_t *failed_start_advice(const struct situation *situation, unsigned index);

#endif
