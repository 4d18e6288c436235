/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The answer to `zcsmgr status`: STATUS of control.h, made from what the core, the drivers and
   the daemon know. */
#ifndef ZCSMGR_STATUS_JSON_H
#define ZCSMGR_STATUS_JSON_H

#include <jansson.h>

#include "situation.h"

/* A new STATUS; NULL: no memory. */
json_t *status_json_build(const struct situation *situation);

#endif
