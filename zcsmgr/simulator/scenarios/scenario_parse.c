/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads scenario files. Every error names its line and what is allowed there. */
#include "scenario_reader.h"

#include "names.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { LINE_SIZE = 256 };

/* ---- actions --------------------------------------------------------------------------------- */

static void read_argument(struct reader *reader, char kind, struct sim_action *action)
{
	switch (kind) {
	case 'n':
		action->node = reader_node(reader);
		break;
	case 'm':
		action->other = reader_node(reader);
		break;
	case 's':
		action->service = reader_service(reader);
		break;
	case 'r':
		action->resource = reader_resource(reader, action->service);
		break;
	case 'o': {
		const char *word = reader_next(reader, "an operation");

		for (int i = OPERATION_PROBE; i <= OPERATION_PREFLIGHT; i++)
			if (strcmp(names_operation((enum operation)i), word) == 0) {
				action->operation = (enum operation)i;
				return;
			}
		reader_refuse(reader,
			      "unknown operation '%s'; allowed: probe, start, stop, detect, "
			      "outdate, resume, discard, reconnect, hold, connect, invalidate, "
			      "preflight",
			      word);
		break;
	}
	case 'e': {
		const char *word = reader_next(reader, "an outcome");

		for (int i = 0; i < SIM_END_WELL; i++)
			if (strcmp(scenario_end((enum sim_end)i), word) == 0) {
				action->end = (enum sim_end)i;
				return;
			}
		reader_refuse(reader,
			      "unknown outcome '%s'; allowed: fails, half, hangs, sticks, lies, "
			      "slow, foreign, busy, progresses",
			      word);
		break;
	}
	case 'N':
	case 'V':
		action->number = reader_number(reader, "number", 100000000);
		break;
	case 't':
		action->number = reader_time(reader);
		break;
	case 'b':
		action->flag = reader_flag(reader);
		break;
	default:
		break;
	}
}

static const struct sim_action no_action = {
	.node = CORE_NONE, .other = CORE_NONE, .service = CORE_NONE, .resource = CORE_NONE};

static void read_arguments(struct reader *reader, struct sim_action *action)
{
	bool optional = false;

	for (const char *kind = scenario_arguments(action->verb); *kind; kind++) {
		if (*kind == '[')
			optional = true;
		else if (*kind != ' ' && *kind != ']' && (!optional || reader_peek(reader)))
			read_argument(reader, *kind, action);
	}
}

static bool read_action(struct reader *reader, struct sim_action *action)
{
	int at = CORE_NONE;

	*action = no_action;
	if (reader_take(reader, "on"))
		at = reader_node(reader);
	for (int i = 0; i < SIM_VERBS && !reader->failed; i++) {
		if (!reader_take(reader, scenario_verb((enum sim_verb)i)))
			continue;
		action->verb = (enum sim_verb)i;
		if (scenario_is_command(action->verb))
			action->node = at;
		else if (at != CORE_NONE)
			reader_refuse(reader, "'on' is allowed only before an operator command");
		read_arguments(reader, action);
		return true;
	}
	return false;
}

/* ---- conditions ------------------------------------------------------------------------------ */

static void read_times(struct reader *reader, struct scenario_condition *condition)
{
	condition->times = -1;
	if (reader_take(reader, "times"))
		condition->times = (int64_t)reader_number(reader, "number of times", 1000000);
}

static void read_answer(struct reader *reader, struct scenario_condition *condition)
{
	static const char *const results[] = {
		[CORE_DONE] = "done", [CORE_REFUSED] = "refused", [CORE_UNSUCCESSFUL] = "failed"};
	const char *word = reader_next(reader, "an answer");

	condition->result = -1;
	for (int i = 0; i < 3; i++)
		if (strcmp(word, results[i]) == 0)
			condition->result = i;
	if (condition->result < 0)
		reader_refuse(reader, "unknown answer '%s'; allowed: done, refused, failed", word);
	if (reader_peek(reader))
		condition->code = reader_code(reader);
}

static void read_condition(struct reader *reader, struct scenario_condition *condition)
{
	memset(condition, 0, sizeof(*condition));
	condition->node = CORE_NONE;
	condition->negated = reader_take(reader, "not");
	if (reader_take(reader, "active")) {
		condition->what = WHAT_ACTIVE;
		condition->service = reader_service(reader);
		if (reader_peek(reader))
			condition->node = reader_node(reader);
	} else if (reader_take(reader, "back")) {
		condition->what = WHAT_BACK;
		condition->service = reader_service(reader);
	} else if (reader_take(reader, "complete")) {
		condition->what = WHAT_COMPLETE;
		condition->service = reader_service(reader);
	} else if (reader_take(reader, "writable")) {
		condition->what = WHAT_WRITABLE;
		condition->service = reader_service(reader);
	} else if (reader_take(reader, "stopped")) {
		condition->what = WHAT_STOPPED;
		condition->service = reader_service(reader);
	} else if (reader_take(reader, "up")) {
		condition->what = WHAT_UP;
		condition->service = reader_service(reader);
		condition->resource = reader_resource(reader, condition->service);
		condition->node = reader_node(reader);
	} else if (reader_take(reader, "power")) {
		condition->what = WHAT_POWER;
		condition->node = reader_node(reader);
	} else if (reader_take(reader, "saw")) {
		condition->what = WHAT_SAW;
		condition->code = reader_code(reader);
		if (reader_peek(reader) && strcmp(reader_peek(reader), "times") != 0)
			condition->node = reader_node(reader);
		read_times(reader, condition);
	} else if (reader_take(reader, "why")) {
		condition->what = WHAT_WHY;
		condition->code = reader_code(reader);
		condition->service = reader_service(reader);
		condition->node = reader_node(reader);
	} else if (reader_take(reader, "answer")) {
		condition->what = WHAT_ANSWER;
		read_answer(reader, condition);
	} else if (reader_take(reader, "starts")) {
		condition->what = WHAT_STARTS;
		condition->service = reader_service(reader);
		condition->resource = reader_resource(reader, condition->service);
		condition->node = reader_node(reader);
		read_times(reader, condition);
	} else if (reader_take(reader, "in-sync")) {
		condition->what = WHAT_IN_SYNC;
		condition->service = reader_service(reader);
	} else if (reader_take(reader, "split")) {
		condition->what = WHAT_SPLIT;
		condition->service = reader_service(reader);
	} else if (reader_take(reader, "current")) {
		condition->what = WHAT_CURRENT;
		condition->service = reader_service(reader);
		condition->node = reader_node(reader);
	} else {
		reader_refuse(
			reader,
			"unknown condition '%s'; allowed: active, back, complete, writable, "
			"stopped, up, power, saw, why, answer, starts, in-sync, split, current",
			reader_peek(reader) ? reader_peek(reader) : "");
	}
}

/* ---- statements ------------------------------------------------------------------------------ */

static struct scenario_statement *add(struct reader *reader)
{
	struct scenario *scenario = reader->scenario;

	if (scenario->count == SCENARIO_STATEMENTS) {
		reader_refuse(reader, "too many statements; at most %d", SCENARIO_STATEMENTS);
		return NULL;
	}
	scenario->statements[scenario->count].line = reader->line;
	return &scenario->statements[scenario->count++];
}

/* boot all */
static bool read_boot_all(struct reader *reader, struct scenario_statement *statement)
{
	if (reader->count < reader->at + 2 || strcmp(reader_peek(reader), "boot") != 0 ||
	    strcmp(reader->words[reader->at + 1], "all") != 0)
		return false;
	reader->at += 2;
	for (unsigned i = 0; i < reader->scenario->cluster.node_count && statement; i++) {
		statement->kind = STATEMENT_ACT;
		statement->action = no_action;
		statement->action.verb = SIM_BOOT;
		statement->action.node = (int)i;
		if (i + 1 < reader->scenario->cluster.node_count)
			statement = add(reader);
	}
	return true;
}

static void read_what(struct reader *reader, struct scenario_statement *statement)
{
	if (!read_action(reader, &statement->action) && !reader->failed)
		reader_refuse(reader, "unknown statement or event '%s'",
			      reader_peek(reader) ? reader_peek(reader) : "");
}

/* when CODE [by NODE] [times N] [after TIME] WHAT */
static void read_when(struct reader *reader, struct scenario_statement *statement)
{
	statement->kind = STATEMENT_WHEN;
	statement->condition.code = reader_code(reader);
	statement->condition.node = reader_take(reader, "by") ? reader_node(reader) : CORE_NONE;
	statement->condition.times = 1;
	if (reader_take(reader, "times"))
		statement->condition.times =
			(int64_t)reader_number(reader, "number of times", 1000);
	if (statement->condition.times == 0)
		reader_refuse(reader, "the number of times must not be 0");
	if (reader_take(reader, "after"))
		statement->within_ms = reader_time(reader);
	if (!reader->failed)
		read_what(reader, statement);
}

static void read_mend(struct reader *reader, struct scenario_statement *statement, bool is_repair)
{
	statement->kind = STATEMENT_MEND;
	statement->action.flag = is_repair;
	statement->action.node = reader_take(reader, "but") ? reader_node(reader) : CORE_NONE;
}

static void read_wait(struct reader *reader, struct scenario_statement *statement,
		      enum scenario_kind kind)
{
	statement->kind = kind;
	statement->within_ms = reader_time(reader);
	read_condition(reader, &statement->condition);
}

static void read_statement(struct reader *reader)
{
	struct scenario_statement *statement = add(reader);

	if (!statement)
		return;
	reader->begun = true;
	if (reader_take(reader, "at")) {
		statement->at_ms = reader_time(reader);
	} else if (reader_take(reader, "after")) {
		statement->relative = true;
		statement->at_ms = reader_time(reader);
	}
	if (reader->failed)
		return;
	if (reader_take(reader, "run")) {
		statement->kind = STATEMENT_RUN;
		statement->relative = true;
		statement->at_ms = reader_time(reader);
	} else if (reader_take(reader, "when")) {
		read_when(reader, statement);
	} else if (reader_take(reader, "mend")) {
		read_mend(reader, statement, false);
	} else if (reader_take(reader, "repair")) {
		read_mend(reader, statement, true);
	} else if (reader_take(reader, "why")) {
		statement->kind = STATEMENT_WHY;
		statement->condition.service = reader_service(reader);
	} else if (reader_take(reader, "until")) {
		read_wait(reader, statement, STATEMENT_UNTIL);
	} else if (reader_take(reader, "follow-advice")) {
		read_wait(reader, statement, STATEMENT_ADVICE);
	} else if (reader_take(reader, "expect")) {
		statement->kind = STATEMENT_EXPECT;
		read_condition(reader, &statement->condition);
	} else if (reader_peek(reader) && !read_boot_all(reader, statement)) {
		statement->kind = STATEMENT_ACT;
		read_what(reader, statement);
	}
}

static void read_line(struct reader *reader, const char *line)
{
	reader_split(reader, line);
	if (reader->failed || reader->count == 0)
		return;
	if (strcmp(reader->words[0], "title") == 0) {
		const char *text = strstr(line, "title") + 5;

		while (isspace((unsigned char)*text))
			text++;
		snprintf(reader->scenario->title, sizeof(reader->scenario->title), "%s", text);
		return;
	}
	if (!scenario_read_cluster(reader)) {
		if (reader->scenario->config->service_count == 0)
			scenario_fill_service(reader->scenario->config, &reader->scenario->cluster,
					      reader->scenario->config->service_count++, "mail");
		read_statement(reader);
	}
	if (!reader->failed && reader->at < reader->count)
		reader_refuse(reader, "unexpected '%s'", reader_peek(reader));
}

static bool covers(const struct scenario *scenario, struct scenario_error *error, const char *name)
{
	const struct config *config = scenario->config;

	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].node_count; j++) {
			bool known = false;

			for (unsigned k = 0; k < scenario->cluster.node_count; k++)
				known = known || strcmp(scenario->cluster.names[k],
							config->services[i].nodes[j]) == 0;
			if (known)
				continue;
			snprintf(
				error->text, sizeof(error->text),
				"%s: service '%s' names the node '%s', which is not in the cluster",
				name, config->services[i].name, config->services[i].nodes[j]);
			return false;
		}
	return true;
}

/* The cluster gets the nodes that the services name, in the same order. */
static void name_nodes(struct scenario *scenario)
{
	struct sim_cluster *cluster = &scenario->cluster;

	cluster->node_count = 0;
	for (unsigned i = 0; i < scenario->config->service_count; i++)
		for (unsigned j = 0; j < scenario->config->services[i].node_count; j++) {
			const char *name = scenario->config->services[i].nodes[j];
			bool known = false;

			for (unsigned k = 0; k < cluster->node_count; k++)
				known = known || strcmp(cluster->names[k], name) == 0;
			if (!known && cluster->node_count < SIM_NODES)
				memcpy(cluster->names[cluster->node_count++], name,
				       CONFIG_NAME_SIZE);
		}
}

struct scenario *scenario_parse(const char *name, const char *text, size_t size,
				const struct config *config, struct scenario_error *error)
{
	struct scenario *scenario = scenario_new();
	struct reader reader = {.name = name, .scenario = scenario, .error = error};

	error->text[0] = '\0';
	if (!scenario) {
		snprintf(error->text, sizeof(error->text), "%s: out of memory", name);
		return NULL;
	}
	if (config) {
		*scenario->config = *config;
		reader.own_config = true;
		snprintf(reader.aliases[reader.alias_count++], CONFIG_NAME_SIZE, "mail");
		name_nodes(scenario);
	}
	while (size > 0 && !reader.failed) {
		const char *end = memchr(text, '\n', size);
		size_t length = end ? (size_t)(end - text) : size;
		char line[LINE_SIZE];

		reader.line++;
		if (length >= sizeof(line) || memchr(text, '\0', length)) {
			reader_refuse(&reader, "not a line of text, or longer than %d characters",
				      LINE_SIZE - 1);
			break;
		}
		memcpy(line, text, length);
		line[length] = '\0';
		read_line(&reader, line);
		text += length + (end != NULL);
		size -= length + (end != NULL);
	}
	if (!reader.failed && covers(scenario, error, name))
		return scenario;
	scenario_free(scenario);
	return NULL;
}
