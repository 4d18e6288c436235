/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The status as metrics. */
#ifndef ZCSMGR_CLI_METRICS_H
#define ZCSMGR_CLI_METRICS_H

#include <jansson.h>
#include <stdio.h>

/* The text format of Prometheus declares a counter with its "_total", OpenMetrics without. */
enum metrics_format { METRICS_PROMETHEUS, METRICS_OPENMETRICS };

/* status NULL: the daemon does not answer. */
void metrics_write(FILE *out, const json_t *status, enum metrics_format format);

#endif
