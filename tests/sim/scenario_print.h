/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes a generated scenario as a file that scenario_parse() reads. */
#ifndef ZCSMGR_SIM_SCENARIO_PRINT_H
#define ZCSMGR_SIM_SCENARIO_PRINT_H

#include <stdio.h>

#include "scenario.h"

void scenario_print(const struct scenario *scenario, FILE *file);

#endif
