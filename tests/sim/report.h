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

void report_begin(struct report *report);
void report_end(struct report *report);
void report_add(struct report *report, const struct sim_numbers *numbers);
void report_sum(struct report *sum, const struct report *report);
void report_print(const struct report *report, const char *name, long jobs);
/* Prints how often a service stayed down while a node was dead, and why it was allowed to. */
void report_excuses(const struct report *report);
/* Prints how often everything was exercised. False: something never was. */
bool report_coverage(const struct sim_coverage *coverage);
/* How often two nodes have powered each other off, by class. */
void report_both_off(const struct report *report);

#endif
