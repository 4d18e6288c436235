/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The results of `zcsmgr verify` in the status. They come from files, not from the daemon. */
#ifndef ZCSMGR_CLI_VERIFICATION_VIEW_H
#define ZCSMGR_CLI_VERIFICATION_VIEW_H

#include <jansson.h>
#include <stdio.h>

/* Adds "verification" to each service that was verified on this node. */
void verification_view_add(json_t *status);

/* Prints the age and the result for each of these services. */
void verification_view_print(FILE *out, const json_t *status);

#endif
