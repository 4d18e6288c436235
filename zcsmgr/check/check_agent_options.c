/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks the options of a fence agent, without running the agent. */
#include <stdlib.h>
#include <string.h>

#include "agent_input.h"
#include "check_subjects.h"

/* An entry that was copied for another node must get options of its own. */
static void check_copied(struct check *check, const char *object,
			 const struct fencing_config *fencing)
{
	for (const struct fencing_config *other = check->config->fencing; other < fencing; other++)
		if (strcmp(other->node, fencing->node) != 0 &&
		    strcmp(other->agent, fencing->agent) == 0 &&
		    memcmp(other->options, fencing->options, sizeof(other->options)) == 0)
			check_report_add(
				check, FINDING_ERROR, object,
				"%s has the same options as for %s, so it would power off the same "
				"machine. Correct the address, plug or port in the options",
				fencing->agent, other->node);
}

/* The agent waits power_wait after it has switched the power, and up to power_timeout for the
   device to react. */
static void check_waits(struct check *check, const char *object,
			const struct fencing_config *fencing)
{
	double seconds = 0;

	for (unsigned i = 0; i < fencing->option_count; i++)
		if (strcmp(fencing->options[i].name, "power_wait") == 0 ||
		    strcmp(fencing->options[i].name, "power_timeout") == 0)
			seconds += strtod(fencing->options[i].value, NULL);
	if (seconds * 1000 >= fencing->timeout_ms)
		check_report_add(check, FINDING_WARNING, object,
				 "%s may wait %.0f s (power_wait + power_timeout), but zcsmgr "
				 "kills it after %u s. Set a longer 'timeout'",
				 fencing->agent, seconds, fencing->timeout_ms / 1000);
}

static void check_passed_options(struct check *check, const char *object,
				 const struct fencing_config *fencing)
{
	for (unsigned i = 0; i < fencing->option_count; i++) {
		const char *name = fencing->options[i].name, *value = fencing->options[i].value;
		const char *why = agent_input_withheld(name);

		if (why && why[0] && strcmp(value, "0") != 0)
			check_report_add(
				check, FINDING_ERROR, object,
				"%s does not receive the option '%s': %s. Remove the option",
				fencing->agent, name, why);
		else if (!why && !agent_input_arrives(value))
			check_report_add(check, FINDING_ERROR, object,
					 "option '%s' has spaces or quotes around its value, which "
					 "%s may strip. Remove them; if they are part of the "
					 "value, choose another value",
					 name, fencing->agent);
	}
}

void check_agent_options(struct check *check, const char *object,
			 const struct fencing_config *fencing)
{
	check_copied(check, object, fencing);
	check_waits(check, object, fencing);
	check_passed_options(check, object, fencing);
}
