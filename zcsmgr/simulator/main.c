/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zcsmgr-simulate auto|always|never text|json brief|all CONFIG SCENARIO
 *
 * The helper program of `zcsmgr simulate`, which has parsed the options. Runs a scenario file in
 * virtual time, with the configuration of zcsmgr and of Corosync on this host.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cli.h"
#include "config_load.h"
#include "field.h"
#include "host_cluster.h"
#include "output.h"
#include "plain_text.h"
#include "scenario.h"

enum { SCENARIO_FILE_SIZE = 64 * 1024 };
enum { ARG_COLOR = 1, ARG_FORM, ARG_DETAIL, ARG_CONFIG, ARG_SCENARIO, ARG_COUNT };

_Static_assert((int)HOST_CLUSTER_NODES == (int)SIM_NODES, "the host's cluster must fit");

/* Returns the text of the file, after the given lines. */
static char *read_text(const char *path, const char *lines, size_t *size)
{
	size_t before = strlen(lines);
	char *text = malloc(before + SCENARIO_FILE_SIZE);
	FILE *file = text ? fopen(path, "r") : NULL;
	const char *unreadable;

	if (!file) {
		output_error("%s: %s", path, strerror(errno));
		free(text);
		return NULL;
	}
	strcpy(text, lines);
	*size = fread(text + before, 1, SCENARIO_FILE_SIZE, file);
	unreadable = ferror(file)		   ? strerror(errno)
		     : *size == SCENARIO_FILE_SIZE ? "a scenario must be smaller than 64 KiB"
						   : plain_text_make(text + before, size);
	if (unreadable) {
		output_error("%s: %s", path, unreadable);
		free(text);
		text = NULL;
	}
	*size += before;
	fclose(file);
	return text;
}

/* Corrects the line number in "FILE:LINE: ...": `before` lines were put in front of the file. */
static void renumber_error(struct scenario_error *error, const char *path, unsigned before)
{
	char *number = strstr(error->text, path), rest[sizeof(error->text)], *end;
	unsigned long line;

	if (!number || number[strlen(path)] != ':')
		return;
	number += strlen(path) + 1;
	line = strtoul(number, &end, 10);
	if (line <= before)
		return;
	snprintf(rest, sizeof(rest), "%s", end);
	snprintf(number, (size_t)(error->text + sizeof(error->text) - number), "%lu%s",
		 line - before, rest);
}

static struct scenario *parse(const char *path, const struct config *config,
			      const struct host_cluster *cluster, enum cli_exit *failure)
{
	struct scenario *scenario;
	struct scenario_error wrong;
	size_t size;
	char *text = read_text(path, cluster->lines, &size);

	*failure = CLI_FAILED;
	if (!text)
		return NULL;
	scenario = scenario_parse(path, text, size, config, &wrong);
	free(text);
	if (!scenario) {
		renumber_error(&wrong, path, cluster->line_count);
		output_error("%s", wrong.text);
		*failure = CLI_USAGE;
		return NULL;
	}
	if (scenario->count == 0) {
		output_error("%s: the scenario has no statement; begin with `boot all`, then write "
			     "what happens and what is expected",
			     path);
		scenario_free(scenario);
		*failure = CLI_USAGE;
		return NULL;
	}
	for (unsigned i = 0; i < scenario->count; i++)
		scenario->statements[i].line -= cluster->line_count;
	return scenario;
}

/* Returns NULL after an error, which it has printed, with the exit code in *failure. */
static struct scenario *load(const struct cli_options *options, const char *path,
			     struct host_cluster *cluster, enum cli_exit *failure)
{
	struct config_error refused;
	struct config *config = config_load(options->config, NULL, &refused);
	struct scenario *scenario;

	*failure = CLI_FAILED;
	if (!config) {
		output_error("%s", refused.text);
		return NULL;
	}
	host_cluster_read(cluster, config);
	scenario = parse(path, config, cluster, failure);
	free(config);
	return scenario;
}

/* Describes the simulated cluster, and where its settings come from. */
static void describe(const struct scenario *scenario, const struct host_cluster *host, char *text,
		     size_t size)
{
	static const char *const quorums[] = {"two_node", "majority", "qdevice"};
	const struct sim_cluster *cluster = &scenario->cluster;

	snprintf(text, size, "Simulating %u nodes, quorum %s%s and token %u ms. %s%s%s.",
		 cluster->node_count, quorums[cluster->quorum],
		 cluster->wait_for_all ? " wait_for_all" : "", cluster->token_ms,
		 host->line_count
			 ? "Values that the scenario does not set come from this host's Corosync"
			 : "Values that the scenario does not set are assumed, because Corosync is "
			   "not running here with these nodes",
		 host->unlike[0] ? ". These Corosync settings are not simulated: " : "",
		 host->unlike);
}

static json_t *lines_of(char *text)
{
	json_t *lines = json_array();
	char *rest = NULL;

	for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
		json_array_append_new(lines, json_string(line));
	return lines;
}

static bool print_json(const struct cli_options *options, const struct scenario *scenario,
		       const char *cluster)
{
	struct scenario_error error = {{0}};
	char *text = NULL;
	size_t size;
	FILE *story = open_memstream(&text, &size);
	json_auto_t *answer = NULL;
	bool good;

	if (!story) {
		output_error("out of memory");
		return false;
	}
	good = scenario_run(scenario, story, options->all, NULL, NULL, &error);
	fclose(story);
	answer = json_pack("{s:b, s:s, s:s, s:o}", "expected", good, "wrong", error.text, "cluster",
			   cluster, "story", lines_of(text));
	field_print(stdout, answer, false);
	free(text);
	return good;
}

static bool print_text(const struct cli_options *options, const struct scenario *scenario,
		       const char *cluster)
{
	struct scenario_error error = {{0}};
	bool good;

	if (scenario->title[0])
		printf("%s\n\n", scenario->title);
	output_say(stdout, OUTPUT_PLAIN, 0, "%s", cluster);
	putchar('\n');
	good = scenario_run(scenario, stdout, options->all, NULL, NULL, &error);
	output_text(stdout, good ? OUTPUT_GOOD : OUTPUT_ERROR,
		    good ? "\nEverything happened as the file expects." : "\nNot as expected: ");
	if (!good)
		output_text(stdout, OUTPUT_PLAIN, error.text);
	putchar('\n');
	return good;
}

static enum cli_exit simulate(const struct cli_options *options, const char *path)
{
	struct host_cluster host;
	enum cli_exit failure;
	struct scenario *scenario = load(options, path, &host, &failure);
	char cluster[512];
	bool good;

	if (!scenario)
		return failure;
	describe(scenario, &host, cluster, sizeof(cluster));
	good = options->json ? print_json(options, scenario, cluster)
			     : print_text(options, scenario, cluster);
	scenario_free(scenario);
	return good ? CLI_DONE : CLI_REFUSED;
}

int main(int argc, char **argv)
{
	struct cli_options options = {0};
	enum cli_exit result;

	output_begin();
	if (argc != ARG_COUNT) {
		output_error("this is a helper program; run `zcsmgr simulate FILE`");
		return CLI_USAGE;
	}
	if (strcmp(argv[ARG_COLOR], "always") == 0)
		options.color = CLI_COLOR_ALWAYS;
	else if (strcmp(argv[ARG_COLOR], "never") == 0)
		options.color = CLI_COLOR_NEVER;
	options.json = strcmp(argv[ARG_FORM], "json") == 0;
	options.all = strcmp(argv[ARG_DETAIL], "all") == 0;
	options.config = argv[ARG_CONFIG];
	output_open(options.color);
	result = simulate(&options, argv[ARG_SCENARIO]);
	return result == CLI_DONE && !output_written() ? CLI_FAILED : (int)result;
}
