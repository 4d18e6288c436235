/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tuning.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config_load.h"
#include "failover_times.h"
#include "field.h"
#include "text.h"

enum { TOKEN_MS = 1000 /* in our example of corosync.conf */ };

static const double worth_it_s = 0.5;
/* With that token a loss is detected sooner than this. */
static const double slow_notice_s = 3;

void tuning_open(struct tuning *tuning, const json_t *status)
{
	struct config_error unreadable;

	*tuning = (struct tuning){
		.config = config_load(field_text(json_object_get(status, "config"), "path"), NULL,
				      &unreadable)};
	if (tuning->config)
		host_cluster_read(&tuning->cluster, tuning->config);
}

void tuning_close(struct tuning *tuning)
{
	free(tuning->config);
}

/* ---- the parts ------------------------------------------------------------------------------ */

static void notice(const struct tuning *tuning, double seconds, char text[TUNING_SIZE])
{
	const struct host_cluster *cluster = &tuning->cluster;

	if (cluster->token_ms > TOKEN_MS)
		snprintf(text, TUNING_SIZE,
			 "corosync.conf has `token: %u`. Detection takes `token` plus `consensus` "
			 "(default: 1.2 times `token`). zcsmgr's example has "
			 "`token: %d`.",
			 cluster->token_ms, TOKEN_MS);
	else if (cluster->line_count > 0 && cluster->token_ms == 0 && seconds > slow_notice_s)
		snprintf(text, TUNING_SIZE,
			 "corosync.conf sets no `token`. With `token: %d` in the totem section on "
			 "every node, detection takes about 2.2 s.",
			 TOKEN_MS);
}

static void delay(const struct config *config, char text[TUNING_SIZE])
{
	if (config && config->stall_grace_ms != 0)
		snprintf(text, TUNING_SIZE,
			 "zcsmgr.conf has `stall_grace = %g`, so that a stall of the active node "
			 "causes no failover.",
			 (double)config->stall_grace_ms / 1000);
	else if (config && config->fencing_delay_ms != 0)
		snprintf(text, TUNING_SIZE,
			 "zcsmgr.conf has `fencing_delay = %g`. A standby can skip the delay with "
			 "the vote of a quorum device, or with a `gateway` to probe.",
			 (double)config->fencing_delay_ms / 1000);
	else if (config)
		snprintf(text, TUNING_SIZE,
			 "A standby can skip the delay with the vote of a quorum device, or with a "
			 "`gateway` in zcsmgr.conf to probe.");
}

/* Fence agents have an option `delay`, for clusters without a fencing_delay. */
static void fence(const struct config *config, const char *node, char text[TUNING_SIZE])
{
	const struct fencing_config *fencing = config ? config_find_fencing(config, node) : NULL;

	for (unsigned i = 0; fencing && i < fencing->option_count; i++)
		if (strcmp(fencing->options[i].name, "delay") == 0 &&
		    strtod(fencing->options[i].value, NULL) > 0)
			snprintf(text, TUNING_SIZE,
				 "Remove `delay = %.32s` from the fence agent's options: "
				 "fencing_delay replaces it.",
				 fencing->options[i].value);
}

static void lease(const struct config *config, char text[TUNING_SIZE])
{
	if (config && config->watchdog_set)
		snprintf(text, TUNING_SIZE,
			 "Configure a fence agent for every node to avoid this wait.");
}

const char *tuning_advice(const struct tuning *tuning, const char *part, const char *node,
			  double seconds, char text[TUNING_SIZE])
{
	text[0] = '\0';
	if (seconds < worth_it_s)
		return text;
	if (strcmp(part, "notice") == 0)
		notice(tuning, seconds, text);
	else if (strcmp(part, "disk") == 0)
		snprintf(text, TUNING_SIZE,
			 "This depends on `ping-int`, `ping-timeout` and `timeout` of the DRBD "
			 "resource; zcsmgr's examples have short values.");
	else if (strcmp(part, "delay") == 0)
		delay(tuning->config, text);
	else if (strcmp(part, "fence") == 0)
		fence(tuning->config, node, text);
	else if (strcmp(part, "lease") == 0)
		lease(tuning->config, text);
	return text;
}

/* ---- the speed of the fence device ----------------------------------------------------------- */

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

void tuning_check_power_off(const json_t *records, const char *node, const json_t *fencing,
			    char text[TUNING_PROBLEM_SIZE])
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
	snprintf(text, TUNING_PROBLEM_SIZE,
		 "failover worked, but the fence device took %.1f s to power %s off. That is too "
		 "slow for the fencing delay of %g s: "
		 "in a network partition both nodes could be powered off. ",
		 (double)took_ms / 1000, node, delay_ms / 1000);
	if (needed_s > CONFIG_DELAY_MAX_S)
		text_append(text, TUNING_PROBLEM_SIZE,
			    "No fencing_delay is long enough: use a faster fence device, or add a "
			    "quorum device");
	else
		text_append(text, TUNING_PROBLEM_SIZE,
			    "Set `fencing_delay = %u` in zcsmgr.conf on both nodes, then run "
			    "`zcsmgr reload`",
			    (unsigned)needed_s);
}
