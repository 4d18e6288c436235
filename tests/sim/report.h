/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sums up many runs, and prints the sums. */
#ifndef ZCSMGR_SIM_REPORT_H
#define ZCSMGR_SIM_REPORT_H

#include "simulator.h"

struct report {
	uint64_t schedules;
	struct sim_numbers numbers;
	struct sim_coverage coverage;
	double began, seconds;
	bool failed;
	uint64_t failed_seed;
};

extern const char *const excuse_names[EXCUSES];

void report_begin(struct report *report);
void report_end(struct report *report);
void report_add(struct report *report, const struct sim_numbers *numbers);
void report_sum(struct report *sum, const struct report *report);
void report_print(const struct report *report, const char *name, long jobs);
/* Prints how many runs needed each excuse. */
void report_excuses(const struct report *report, bool with_unused);
void report_dead_nodes(const struct report *report);
/* Prints how often everything was exercised. False: something never was. */
bool report_coverage(const struct sim_coverage *coverage);

#endif
