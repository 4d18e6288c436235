/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "levels.h"

#include <stdio.h>
#include <string.h>

#include "agent.h"
#include "agent_kind.h"
#include "text.h"

enum {
	AGENT_SLACK_MS = 5000, /* beyond the timeouts of an agent's calls */
	TEXT_SIZE = 256,       /* the journal keeps no more */
};

struct switching {
	const struct config *config;
	const char *node;
	bool on;	   /* false also if they are only asked */
	uint64_t until_ms; /* no order is given later; 0: no limit */
	char *text;
	size_t text_size;
	size_t share; /* of the text, for each agent */
	/* By index in config: it knows nothing better than `reboot`. */
	bool reboots[CONFIG_FENCING];
};

static unsigned count_agents(const struct config *config, const char *node)
{
	unsigned count = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		count += strcmp(config->fencing[i].node, node) == 0;
	return count;
}

static bool is_called(const struct switching *switching, unsigned index, uint32_t level)
{
	const struct fencing_config *fencing = &switching->config->fencing[index];

	return strcmp(fencing->node, switching->node) == 0 && fencing->level == level &&
	       !agent_kind_flaw(fencing->agent) && !(switching->on && switching->reboots[index]);
}

/* ---- one agent ------------------------------------------------------------------------------ */

static bool call_agent(const struct switching *switching, unsigned index)
{
	enum agent_action action = switching->on	       ? AGENT_ON
				   : switching->reboots[index] ? AGENT_REBOOT
							       : AGENT_OFF;
	char said[TEXT_SIZE];
	bool done = agent_fence(&switching->config->fencing[index], action, switching->until_ms,
				said, switching->share);

	text_join(switching->text, switching->text_size, "; ", "%s", said);
	return done;
}

static enum levels_state ask_agent(const struct switching *switching, unsigned index)
{
	char said[TEXT_SIZE];
	int status = agent_status(&switching->config->fencing[index], said, switching->share);

	text_join(switching->text, switching->text_size, "; ", "%s", said);
	return status < 0 ? LEVELS_UNKNOWN : status == 0 ? LEVELS_OFF : LEVELS_ON;
}

/* ---- one level ------------------------------------------------------------------------------ */

/* Calls all agents of the level, also after one has failed. Returns how many there are. */
static unsigned call_level(const struct switching *switching, uint32_t level, unsigned *failed)
{
	unsigned called = 0;

	*failed = 0;
	for (unsigned i = 0; i < switching->config->fencing_count; i++) {
		if (!is_called(switching, i, level))
			continue;
		called++;
		*failed += !call_agent(switching, i);
	}
	return called;
}

/* Whether an agent of the level says that the node is off. */
static bool says_off(const struct switching *switching, uint32_t level)
{
	const struct config *config = switching->config;
	char said[TEXT_SIZE];

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (is_called(switching, i, level) &&
		    agent_status(&config->fencing[i], said, sizeof(said)) == 0)
			return true;
	return false;
}

/* What its agents say together: off only if all of them do. */
static enum levels_state ask_level(const struct switching *switching, uint32_t level)
{
	unsigned answers[LEVELS_OFF + 1] = {0};

	for (unsigned i = 0; i < switching->config->fencing_count; i++)
		if (is_called(switching, i, level) && !switching->reboots[i])
			answers[ask_agent(switching, i)]++;
	if (answers[LEVELS_ON] > 0)
		return LEVELS_ON;
	return answers[LEVELS_OFF] > 0 && answers[LEVELS_UNKNOWN] == 0 ? LEVELS_OFF
								       : LEVELS_UNKNOWN;
}

/* ---- all levels ----------------------------------------------------------------------------- */

static bool switch_off(const struct switching *switching)
{
	uint32_t level = 0;
	unsigned failed;

	while ((level = config_next_level(switching->config, switching->node, level)) != 0)
		if (call_level(switching, level, &failed) > 0 && failed == 0)
			return true;
	return false;
}

/*
 * It is not known any more which level has switched the node off. If that was the BMC, the PDUs
 * succeed without any effect. So only levels that say off before count, if there are any.
 */
static bool switch_on(const struct switching *switching)
{
	bool any_off = false, any_on = false, all_on = true;
	unsigned failed;

	for (uint32_t level = CONFIG_LEVELS; level > 0; level--) {
		bool off = says_off(switching, level);

		call_level(switching, level, &failed);
		any_off = any_off || off;
		any_on = any_on || (off && failed == 0);
		all_on = all_on && failed == 0;
	}
	return any_off ? any_on : all_on;
}

static struct switching begin(const struct config *config, const char *node, bool on, char *text,
			      size_t text_size)
{
	unsigned count = count_agents(config, node);
	size_t size = text_size < TEXT_SIZE ? text_size : TEXT_SIZE;
	struct switching switching = {
		.config = config,
		.node = node,
		.on = on,
		.text = text,
		.text_size = size,
		.share = size / (count ? count : 1),
	};

	text[0] = '\0';
	for (unsigned i = 0; i < config->fencing_count; i++)
		if (config->fencing[i].reboot && strcmp(config->fencing[i].node, node) == 0) {
			struct agent_kind kind = agent_kind_ask(&config->fencing[i]);

			switching.reboots[i] = agent_kind_only_reboots(&kind);
		}
	return switching;
}

bool levels_fence(const struct config *config, const char *node, bool on, uint64_t until_ms,
		  char *text, size_t text_size)
{
	struct switching switching = begin(config, node, on, text, text_size);
	bool done;

	switching.until_ms = until_ms;
	done = on ? switch_on(&switching) : switch_off(&switching);
	if (text[0] == '\0') /* no agent was called */
		snprintf(text, text_size, "%s",
			 done ? "it switches itself on again"
			      : "none of its fence agents can prove it off; see 'zcsmgr check'");
	return done;
}

enum levels_state levels_ask(const struct config *config, const char *node, char *text,
			     size_t text_size)
{
	struct switching asking = begin(config, node, false, text, text_size);
	enum levels_state state = LEVELS_UNKNOWN;
	uint32_t level = 0;

	while (state != LEVELS_OFF && (level = config_next_level(config, node, level)) != 0) {
		enum levels_state said = ask_level(&asking, level);

		if (said != LEVELS_UNKNOWN)
			state = said;
	}
	if (text[0] == '\0') /* no agent was asked */
		snprintf(text, text_size,
			 "it has no fence agent that can be asked; see 'zcsmgr check'");
	return state;
}

uint64_t levels_ms(const struct config *config, const char *node)
{
	uint64_t time_ms = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (strcmp(config->fencing[i].node, node) == 0)
			time_ms += (2 + (uint64_t)config->fencing[i].reboot) *
					   config->fencing[i].timeout_ms +
				   AGENT_SLACK_MS;
	return time_ms;
}
