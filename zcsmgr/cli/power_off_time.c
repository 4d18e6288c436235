/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "power_off_time.h"

#include <stdio.h>

#include "failover_times.h"
#include "field.h"
#include "text.h"

/* From the start of the fence agent until the node was proved off; 0: the events are missing. */
static uint64_t measure_ms(const json_t *records, const char *node)
{
	double off_ms = 0;

	for (size_t i = json_array_size(records); i-- > 0;) {
		const json_t *record = json_array_get(records, i);
		double at_ms = field_number(record, "boot_ms");

		if (!field_is(record, "about", node))
			continue;
		if (off_ms == 0 && field_is(record, "code", "POWER_CUT"))
			off_ms = at_ms;
		else if (off_ms > 0 && field_is(record, "code", "FENCING"))
			return off_ms > at_ms ? (uint64_t)(off_ms - at_ms) : 0;
	}
	return 0;
}

void power_off_time_judge(const json_t *records, const char *node, const json_t *fencing,
			  char text[POWER_OFF_TIME_SIZE])
{
	uint64_t took_ms = measure_ms(records, node);
	uint64_t needed_ms =
		failover_delay_needed_ms((uint32_t)field_number(fencing, "token_ms"), took_ms);
	uint64_t needed_s = (needed_ms + 999) / 1000;
	double delay_ms = field_number(fencing, "delay_ms");

	text[0] = '\0';
	/* With a real majority only one side fences, so there is no race. */
	if (!field_true(fencing, "two_node") || (double)needed_ms <= delay_ms)
		return;
	snprintf(text, POWER_OFF_TIME_SIZE,
		 "failover worked, but the fence device took %.1f s to power %s off. That is too "
		 "slow for the fencing delay of %g s: "
		 "in a network partition both nodes could be powered off. ",
		 (double)took_ms / 1000, node, delay_ms / 1000);
	if (needed_s > CONFIG_DELAY_MAX_S)
		text_append(text, POWER_OFF_TIME_SIZE,
			    "No fencing_delay is long enough: use a faster fence device, or add a "
			    "quorum device");
	else
		text_append(text, POWER_OFF_TIME_SIZE,
			    "Set `fencing_delay = %u` in zcsmgr.conf on both nodes, then run "
			    "`zcsmgr reload`",
			    (unsigned)needed_s);
}
