/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The words of a scenario file: numbers, times and names. */
#include "scenario_reader.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "text.h"

void reader_refuse(struct reader *reader, const char *format, ...)
{
	size_t length;

	if (reader->failed)
		return;
	reader->failed = true;
	snprintf(reader->error->text, sizeof(reader->error->text), "%s:%u: ", reader->name,
		 reader->line);
	length = strlen(reader->error->text);
	text_format_arguments(reader->error->text + length, sizeof(reader->error->text) - length,
			      format);
}

/* ---- words ----------------------------------------------------------------------------------- */

void reader_split(struct reader *reader, const char *line)
{
	reader->count = reader->at = 0;
	while (*line && *line != '#') {
		size_t length = 0;

		if (isspace((unsigned char)*line)) {
			line++;
			continue;
		}
		while (line[length] && !isspace((unsigned char)line[length]))
			length++;
		if (reader->count == READER_WORDS || length >= READER_WORD_SIZE) {
			reader_refuse(
				reader,
				"line too long; at most %d words, each shorter than %d characters",
				READER_WORDS, READER_WORD_SIZE);
			return;
		}
		memcpy(reader->words[reader->count], line, length);
		reader->words[reader->count++][length] = '\0';
		line += length;
	}
}

const char *reader_peek(const struct reader *reader)
{
	return reader->at < reader->count ? reader->words[reader->at] : NULL;
}

bool reader_take(struct reader *reader, const char *word)
{
	if (!reader_peek(reader) || strcmp(reader_peek(reader), word) != 0)
		return false;
	reader->at++;
	return true;
}

const char *reader_next(struct reader *reader, const char *what)
{
	if (!reader_peek(reader)) {
		reader_refuse(reader, "%s is missing", what);
		return "";
	}
	return reader->words[reader->at++];
}

uint64_t reader_number(struct reader *reader, const char *what, uint64_t limit)
{
	const char *word = reader_next(reader, what);
	char *end;
	unsigned long long value = strtoull(word, &end, 10);

	if (reader->failed)
		return 0;
	if (!isdigit((unsigned char)word[0]) || *end || value > limit) {
		reader_refuse(reader, "'%s' is not a valid %s; allowed: 0 to %llu", word, what,
			      (unsigned long long)limit);
		return 0;
	}
	return value;
}

static uint64_t parse_time(struct reader *reader, const char *word)
{
	static const struct {
		const char *unit;
		double ms;
	} units[] = {{"ms", 1}, {"s", 1000}, {"m", 60000}, {"h", 3600000}};
	char *end;
	double value = strtod(word, &end);

	if (isdigit((unsigned char)word[0])) {
		if (value == 0 && *end == '\0')
			return 0;
		for (unsigned i = 0; i < sizeof(units) / sizeof(units[0]); i++)
			if (strcmp(end, units[i].unit) == 0 && value * units[i].ms <= 1e10)
				return (uint64_t)(value * units[i].ms + 0.5);
	}
	reader_refuse(reader, "invalid time '%s'; allowed: a number and ms, s, m or h", word);
	return 0;
}

uint64_t reader_time(struct reader *reader)
{
	const char *word = reader_next(reader, "a time");

	return reader->failed ? 0 : parse_time(reader, word);
}

/* ---- names ----------------------------------------------------------------------------------- */

int reader_find_node(const struct reader *reader, const char *word)
{
	const struct sim_cluster *cluster = &reader->scenario->cluster;
	char *end;
	unsigned long number = strtoul(word, &end, 10);

	for (unsigned i = 0; i < cluster->node_count; i++)
		if (strcmp(cluster->names[i], word) == 0)
			return (int)i;
	if (reader->own_config && strncmp(word, "node", 4) == 0)
		number = strtoul(word += 4, &end, 10);
	if (isdigit((unsigned char)word[0]) && !*end && number >= 1 &&
	    number <= cluster->node_count)
		return (int)number - 1;
	return CORE_NONE;
}

int reader_node(struct reader *reader)
{
	const char *word = reader_next(reader, "a node");
	int node = reader_find_node(reader, word);

	if (node == CORE_NONE && !reader->failed)
		reader_refuse(reader, "unknown node '%s'; allowed: 1 to %u, or their names", word,
			      reader->scenario->cluster.node_count);
	return node;
}

int reader_service(struct reader *reader)
{
	const char *word = reader_next(reader, "a service");
	const struct config *config = reader->scenario->config;
	char *end;
	unsigned long number = strtoul(word, &end, 10);

	for (unsigned i = 0; i < config->service_count; i++)
		if (strcmp(config->services[i].name, word) == 0)
			return (int)i;
	for (unsigned i = 0; i < reader->alias_count && i < config->service_count; i++)
		if (strcmp(reader->aliases[i], word) == 0)
			return (int)i;
	if (isdigit((unsigned char)word[0]) && !*end && number >= 1 &&
	    number <= config->service_count)
		return (int)number - 1;
	reader_refuse(reader, "unknown service '%s'; allowed: 1 to %u, or their names", word,
		      config->service_count);
	return 0;
}

int reader_resource(struct reader *reader, int service)
{
	const char *word = reader_next(reader, "a resource");
	const struct service_config *config = &reader->scenario->config->services[service];

	for (unsigned i = 0; i < config->resource_count; i++)
		if (strcmp(config->resources[i].name, word) == 0 ||
		    strcmp(config_resource_type_name(config->resources[i].type), word) == 0)
			return (int)i;
	reader_refuse(reader, "service '%s' has no resource '%s'", config->name, word);
	return 0;
}

bool reader_flag(struct reader *reader)
{
	const char *word = reader_next(reader, "on or off");

	if (strcmp(word, "on") != 0 && strcmp(word, "off") != 0)
		reader_refuse(reader, "'%s' is neither on nor off", word);
	return strcmp(word, "on") == 0;
}

enum reason_code reader_code(struct reader *reader)
{
	const char *word = reader_next(reader, "a reason code");

	for (int i = 1; i < REASON_COUNT; i++)
		if (strcmp(names_reason_code((enum reason_code)i), word) == 0)
			return (enum reason_code)i;
	reader_refuse(reader, "unknown reason code '%s'", word);
	return REASON_NONE;
}
