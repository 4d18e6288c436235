/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the command line and runs its verb. Options may stand before or after the verb. */
#include "cli.h"

#include <errno.h>
#include <getopt.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client.h"
#include "output.h"
#include "verb_hint.h"

enum {
	ARGUMENTS = 4, /* of a verb, with its name and a NULL at the end */
	TIMEOUT_LIMIT_S =
		7 * 86400, /* in milliseconds it still fits into an int, as poll() wants */
	LAST_LIMIT = 1000 * 1000,
	OPTION_BASE = 256, /* above every character, so that no option has a short form */
	OPTION_VERBS = 6,
};

/* What is done with the value of an option. */
enum kind { FLAG, TEXT, TIMEOUT, LAST, COLOR };

static const struct row {
	const char *name;
	enum kind kind;
	size_t place; /* in struct cli_options */
	/* The verbs that take it; none: all do. The setup program checks its own options. */
	const char *verbs[OPTION_VERBS];
} rows[] = {
	{"json", FLAG, offsetof(struct cli_options, json), {NULL}},
	{"socket", TEXT, offsetof(struct cli_options, socket), {NULL}},
	{"timeout", TIMEOUT, offsetof(struct cli_options, timeout_ms), {NULL}},
	{"color", COLOR, offsetof(struct cli_options, color), {NULL}},
	{"help", FLAG, offsetof(struct cli_options, help), {NULL}},
	{"version", FLAG, offsetof(struct cli_options, version), {NULL}},
	{"yes",
	 FLAG,
	 offsetof(struct cli_options, yes),
	 {"confirm-down", "fence", "recover-split-brain", "crash-test", "copy-config", "report"}},
	{"accept-loss", FLAG, offsetof(struct cli_options, accept_loss), {"confirm-down"}},
	{"all", FLAG, offsetof(struct cli_options, all), {"history", "check", "simulate"}},
	{"since", TEXT, offsetof(struct cli_options, since), {"history"}},
	{"last", LAST, offsetof(struct cli_options, last), {"history"}},
	{"config", TEXT, offsetof(struct cli_options, config), {"check", "alert-test", "simulate"}},
	{"discard", TEXT, offsetof(struct cli_options, discard), {"recover-split-brain"}},
	{"without-saving",
	 FLAG,
	 offsetof(struct cli_options, without_saving),
	 {"recover-split-brain"}},
	{"save-to", TEXT, offsetof(struct cli_options, save_to), {"recover-split-brain"}},
	{"seen", TEXT, offsetof(struct cli_options, seen), {"recover-split-brain"}},
	{"until", TEXT, offsetof(struct cli_options, until), {"start"}},
	{"on", TEXT, offsetof(struct cli_options, on), {"start"}},
	{"move", FLAG, offsetof(struct cli_options, move), {"crash-test"}},
	{"force",
	 FLAG,
	 offsetof(struct cli_options, force),
	 {"restart", "move", "standby", "maintenance", "fence", "crash-test"}},
	{"mailbox", TEXT, offsetof(struct cli_options, mailbox), {"crash-test"}},
	{"password-file", TEXT, offsetof(struct cli_options, password_file), {"crash-test"}},
	{"imap-user", TEXT, offsetof(struct cli_options, imap_user), {"crash-test"}},
	{"login",
	 TEXT,
	 offsetof(struct cli_options, login),
	 {"copy-config", "report", "recover-split-brain"}},
};

enum { ROWS = sizeof(rows) / sizeof(rows[0]) };

static const char exit_codes[] = "Exit codes\n"
				 "  0  success; status: nothing needs attention\n"
				 "  1  refused; status: something needs attention\n"
				 "  2  failed\n"
				 "  3  usage error\n"
				 "  4  daemon not reachable, or permission denied\n"
				 "  5  timed out\n";

static const char global_options[] =
	"Options of every verb\n"
	"  --json             print JSON instead of text\n"
	"  --socket PATH      the daemon's socket, instead of /run/zcsmgr/zcsmgr.sock\n"
	"  --timeout SECONDS  maximum time to wait\n"
	"  --color WHEN       auto (on a terminal, unless NO_COLOR is set), always, never\n"
	"  -h, --help         show this help, or a verb's help with an example\n";

/* ---- help ----------------------------------------------------------------------------------- */

/* Shell completion finds the verbs under the headings that begin with "Verbs". */
static void print_group(FILE *out, enum cli_group group)
{
	static const char *const titles[CLI_GROUPS] = {
		[CLI_GROUP_DAILY] = "setup and daily work",
		[CLI_GROUP_SERVICES] = "services",
		[CLI_GROUP_NODES] = "nodes",
		[CLI_GROUP_RECOVERY] = "recovery",
		[CLI_GROUP_TESTS] = "backups and tests",
		[CLI_GROUP_CONFIG] = "configuration",
		[CLI_GROUP_MONITOR] = "monitoring",
	};

	fprintf(out, "\nVerbs for %s\n", titles[group]);
	for (const struct cli_verb *verb = cli_verbs; verb->name; verb++) {
		int width;

		if (verb->group != group)
			continue;
		width = fprintf(out, "  %s %s", verb->name, verb->arguments);
		if (width >= 30)
			width = fprintf(out, "\n") - 1;
		fprintf(out, "%*s%s\n", 30 - width, "", verb->summary);
	}
}

static void print_help(FILE *out)
{
	fputs("Usage: zcsmgr VERB [ARGUMENTS] [OPTIONS]\n\n"
	      "Shows and controls the services of this cluster, from any of its nodes.\n",
	      out);
	for (enum cli_group group = 0; group < CLI_GROUPS; group++)
		print_group(out, group);
	fprintf(out, "\n%s\n%s", global_options, exit_codes);
}

static void print_verb_help(const struct cli_verb *verb)
{
	printf("Usage: zcsmgr %s%s%s [OPTIONS]\n\n%s\n%s\n%s", verb->name,
	       verb->arguments[0] ? " " : "", verb->arguments, verb->help, global_options,
	       exit_codes);
}

/* ---- options -------------------------------------------------------------------------------- */

static bool parse_timeout(const char *text, long *timeout_ms)
{
	char *end;
	double seconds;

	errno = 0;
	seconds = strtod(text, &end);
	/* Written so that NaN is refused, too: every comparison with it is false. */
	if (errno != 0 || end == text || *end != '\0' || !(seconds >= 0.001) ||
	    !(seconds <= (double)TIMEOUT_LIMIT_S)) {
		output_error("--timeout %s: must be a number of seconds, from 0.001 to %d", text,
			     TIMEOUT_LIMIT_S);
		return false;
	}
	*timeout_ms = (long)(seconds * 1000);
	return true;
}

static bool parse_last(const char *text, long *last)
{
	char *end;

	errno = 0;
	*last = strtol(text, &end, 10);
	if (errno == 0 && end != text && *end == '\0' && *last >= 1 && *last <= LAST_LIMIT)
		return true;
	output_error("--last %s: must be a number of events, from 1 to %d", text, LAST_LIMIT);
	return false;
}

static bool parse_color(const char *text, enum cli_color *color)
{
	static const char *const names[] = {"auto", "always", "never"};

	for (unsigned i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (strcmp(text, names[i]) == 0) {
			*color = (enum cli_color)i;
			return true;
		}
	output_error("--color %s: must be auto, always or never", text);
	return false;
}

static bool take_option(const struct row *row, struct cli_options *options)
{
	void *place = (char *)options + row->place;

	switch (row->kind) {
	case FLAG:
		*(bool *)place = true;
		return true;
	case TEXT:
		*(const char **)place = optarg;
		return true;
	case TIMEOUT:
		return parse_timeout(optarg, place);
	case LAST:
		return parse_last(optarg, place);
	case COLOR:
		return parse_color(optarg, place);
	}
	return false;
}

static void list_options(struct option names[ROWS + 1])
{
	for (int i = 0; i < ROWS; i++)
		names[i] =
			(struct option){rows[i].name, rows[i].kind != FLAG, NULL, OPTION_BASE + i};
	names[ROWS] = (struct option){0};
	opterr = 0;
	optind = 0; /* makes getopt_long() start over */
}

/* The index of the first argument that is no option, or argc. */
static int find_verb_index(int argc, char **argv)
{
	struct option names[ROWS + 1];

	list_options(names);
	while (getopt_long(argc, argv, "+:h", names, NULL) != -1)
		continue;
	return optind;
}

/* *given: a bit for each row that was given. */
static bool parse_options(int argc, char **argv, struct cli_options *options, unsigned *given)
{
	struct option names[ROWS + 1];
	int value;

	list_options(names);
	while ((value = getopt_long(argc, argv, ":h", names, NULL)) != -1) {
		if (value == 'h') {
			options->help = true;
		} else if (value >= OPTION_BASE) {
			if (!take_option(&rows[value - OPTION_BASE], options))
				return false;
			*given |= 1u << (value - OPTION_BASE);
		} else {
			if (value == ':')
				output_error("%s needs a value", argv[optind - 1]);
			else if (optopt > 0 && optopt < OPTION_BASE)
				output_error("unknown option -%c; see `zcsmgr --help`", optopt);
			else
				output_error("unknown option %s; see `zcsmgr --help`",
					     argv[optind - 1]);
			return false;
		}
	}
	return true;
}

/* ---- the verb ------------------------------------------------------------------------------- */

static bool takes(const struct cli_verb *verb, const struct row *option)
{
	for (unsigned i = 0; i < OPTION_VERBS && option->verbs[i]; i++)
		if (strcmp(option->verbs[i], verb->name) == 0)
			return true;
	return !option->verbs[0];
}

static bool check_arguments(const struct cli_verb *verb, int count, unsigned given)
{
	if (count < verb->least || count > verb->most) {
		output_error("usage: zcsmgr %s%s%s; see `zcsmgr %s --help`", verb->name,
			     verb->arguments[0] ? " " : "", verb->arguments, verb->name);
		return false;
	}
	for (unsigned i = 0; i < ROWS; i++) {
		if (!(given >> i & 1) || takes(verb, &rows[i]))
			continue;
		output_error("%s does not take --%s; see `zcsmgr %s --help`", verb->name,
			     rows[i].name, verb->name);
		return false;
	}
	return true;
}

/* These take relative paths, or must end with their terminal. */
static bool needs_directory(const struct cli_options *options, const struct cli_verb *verb)
{
	return verb->run == check_verb || verb->run == simulate_verb || verb->run == monitor_verb ||
	       verb->run == copy_config_verb || verb->run == import_verb ||
	       verb->run == alert_test_verb || verb->run == report_verb || options->password_file;
}

static enum cli_exit run_verb(const struct cli_options *options, unsigned given, int count,
			      char **words)
{
	bool help = strcmp(words[0], "help") == 0 && count <= 2;
	const struct cli_verb *verb = cli_find_verb(words[help && count == 2]);
	char *arguments[ARGUMENTS] = {NULL};

	if (help && count == 1) {
		print_help(stdout);
		return CLI_DONE;
	}
	if (!verb) {
		verb_hint_refuse(words[help], !help && count > 1 ? words[1] : NULL);
		return CLI_USAGE;
	}
	if (help || options->help) {
		print_verb_help(verb);
		return CLI_DONE;
	}
	if (!check_arguments(verb, count - 1, given))
		return CLI_USAGE;
	for (int i = 0; i < count && i < ARGUMENTS - 1; i++)
		arguments[i] = words[i];
	if (!needs_directory(options, verb))
		client_leave_directory(options, STDERR_FILENO + 1);
	return verb->run(options, arguments);
}

/* The setup program parses its own options, so it gets the whole command line. */
static enum cli_exit pass_on(const struct cli_options *options, const struct cli_verb *verb,
			     char **argv, int verb_index)
{
	char *name = argv[verb_index];

	for (char **word = argv + 1; *word && strcmp(*word, "--") != 0; word++) {
		if (strcmp(*word, "--help") == 0 || strcmp(*word, "-h") == 0) {
			print_verb_help(verb);
			return output_written() ? CLI_DONE : CLI_FAILED;
		}
	}
	for (int i = verb_index; i > 1; i--)
		argv[i] = argv[i - 1];
	argv[1] = name;
	return setup_program_verb(options, argv + 1);
}

static bool has_word(char **argv, const char *word)
{
	for (; *argv; argv++)
		if (strcmp(*argv, word) == 0)
			return true;
	return false;
}

static bool is_for_setup_program(const struct cli_verb *verb, char **argv)
{
	if (verb->run == copy_config_verb)
		return has_word(argv, "--apply");
	if (verb->run == recover_verb)
		return !has_word(argv, "--without-saving");
	return verb->run == setup_program_verb;
}

enum cli_exit cli_main(int argc, char **argv, const struct version *build)
{
	struct cli_options options = {.build = build};
	int verb_index = find_verb_index(argc, argv);
	const struct cli_verb *verb = verb_index < argc ? cli_find_verb(argv[verb_index]) : NULL;
	unsigned given = 0;
	enum cli_exit result;

	output_begin();
	if (verb && is_for_setup_program(verb, argv))
		return pass_on(&options, verb, argv, verb_index);
	if (!parse_options(argc, argv, &options, &given))
		return CLI_USAGE;
	output_open(options.color);
	if (options.version)
		return version_verb(&options, NULL);
	if (optind == argc) {
		print_help(options.help ? stdout : stderr);
		return options.help ? CLI_DONE : CLI_USAGE;
	}
	result = run_verb(&options, given, argc - optind, argv + optind);
	return result == CLI_DONE && !output_written() ? CLI_FAILED : result;
}
