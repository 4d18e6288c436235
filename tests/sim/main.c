/* SPDX-License-Identifier: GPL-2.0-or-later */
/* zcsim: runs random schedules of faults, or scenario files, and checks the promises. */
#include "generate.h"
#include "report.h"
#include "scenario_print.h"
#include "shrink.h"

#include <errno.h>
#include <getopt.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static const char usage[] =
	"Usage: zcsim --seeds A..B [--mode MODE] [--lonely] [--focused] [--stacks] [--jobs N]\n"
	"                          [--coverage] [--excuses] [--save FILE]\n"
	"       zcsim --seed S [--mode MODE] [--lonely] [--focused] [--stacks] [--all] [--print]\n"
	"       zcsim --scenario FILE... [--all] [--story] [--lucks N] [--excuses] [--costs]\n"
	"\n"
	"Runs random schedules of faults and commands in a simulated cluster with the real core,\n"
	"and checks the promises after every event. If one is broken, the schedule is shortened "
	"to\n"
	"a small scenario file that still breaks it, which is printed or saved.\n"
	"\n"
	"  --seeds A..B    runs the schedules of these seeds, and prints the totals\n"
	"  --seed S        runs one schedule, and prints what happens\n"
	"  --scenario      runs scenario files; --story prints what happens in them\n"
	"  --lucks N       runs each scenario with the seeds 1 to N instead of its own, and "
	"prints\n"
	"                  the seeds with which something is not as expected, how long its last\n"
	"                  `until` took, and the first service's downtime and restarts\n"
	"  --mode MODE     two_node, wait_for_all, majority, qdevice, split_brain, recommended;\n"
	"                  default: all\n"
	"  --lonely        at the end the operator only undoes commands and helps no further, "
	"and\n"
	"                  a node may be lost for good; prints how often a service stays down "
	"then\n"
	"  --focused       each schedule repeats a few kinds of faults, so that rare ones meet\n"
	"  --stacks        adds optional resources, needed units, and reloads that change a stack\n"
	"  --jobs N        the number of processes; default: one for each core\n"
	"  --coverage      also prints how often everything was exercised; fails if something "
	"never was\n"
	"  --excuses       also lists the excuses that no schedule needed; with --scenario, "
	"prints\n"
	"                  those that each file needed. docs/dev/exceptions.md has them\n"
	"  --costs         with --scenario, prints each file's downtime, full resyncs and advised\n"
	"                  commands, and whether it needed an operator\n"
	"  --all           prints all events, not only the important ones\n"
	"  --print         prints the schedule of the seed as a scenario file, and does not run "
	"it\n"
	"  --save FILE     writes the shortened scenario to FILE\n"
	"\n"
	"Exit codes: 0 all promises were kept, 1 one was broken or something was not exercised,\n"
	"2 wrong usage or files.\n";

struct options {
	uint64_t first, last;
	bool seeds, seed, scenarios, coverage, all, print, story, excuses, costs;
	struct variety variety;
	int mode; /* MODES: all */
	long jobs;
	uint64_t lucks; /* 0: each scenario with its own seed */
	const char *save;
};

static bool run_one(const struct options *options, enum mode mode, uint64_t seed, FILE *story,
		    struct report *report, struct scenario_error *error)
{
	struct scenario *scenario = generate(mode, seed, options->variety);
	struct sim_numbers numbers;
	bool good;

	if (!scenario) {
		fprintf(stderr, "zcsim: out of memory\n");
		exit(2);
	}
	good = scenario_run(scenario, story, options->all, &report->coverage, &numbers, error);
	report_add(report, &numbers);
	scenario_free(scenario);
	return good;
}

/* ---- many ------------------------------------------------------------------------------------ */

/* Runs every jobs-th seed until a promise is broken, here or in another process. */
static void work(const struct options *options, int mode, long job, struct report *reports)
{
	struct scenario_error error;

	for (uint64_t seed = options->first + (uint64_t)job; seed <= options->last;
	     seed += (uint64_t)options->jobs) {
		for (long i = 0; i < options->jobs; i++)
			if (reports[i].failed)
				return;
		if (run_one(options, (enum mode)mode, seed, NULL, &reports[job], &error))
			continue;
		reports[job].failed = true;
		reports[job].failed_seed = seed;
		return;
	}
}

static void run_jobs(const struct options *options, int mode, struct report *reports)
{
	for (long i = 0; i < options->jobs; i++) {
		pid_t child = fork();

		if (child < 0) {
			perror("zcsim: fork");
			exit(2);
		}
		if (child == 0) {
			work(options, mode, i, reports);
			_exit(0);
		}
	}
	for (long i = 0; i < options->jobs; i++) {
		int status;

		if (wait(&status) < 0 || !WIFEXITED(status) || WEXITSTATUS(status) != 0) {
			fprintf(stderr, "zcsim: a worker process failed\n");
			exit(2);
		}
	}
}

static void explain(const struct options *options, enum mode mode, uint64_t seed)
{
	struct scenario *scenario = generate(mode, seed, options->variety);
	struct scenario_error error;
	FILE *file = stdout;

	if (!scenario)
		exit(2);
	scenario_run(scenario, NULL, false, NULL, NULL, &error);
	printf("%s seed %llu: %s\n", mode_names[mode], (unsigned long long)seed, error.text);
	shrink(scenario, &error);
	printf("shrunk: %s\n\n", error.text);
	if (options->save)
		file = fopen(options->save, "w");
	if (!file) {
		fprintf(stderr, "zcsim: %s: %s\n", options->save, strerror(errno));
		exit(2);
	}
	scenario_print(scenario, file);
	if (file != stdout)
		fclose(file);
	printf("\n");
	scenario_run(scenario, stdout, false, NULL, NULL, &error);
	scenario_free(scenario);
}

static int run_seeds(const struct options *options)
{
	size_t size = (size_t)options->jobs * sizeof(struct report);
	struct report *reports =
		mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	struct report all = {0};
	bool good = true;

	if (reports == MAP_FAILED) {
		perror("zcsim: mmap");
		return 2;
	}
	for (int mode = 0; mode < MODES && good; mode++) {
		struct report sum = {0};

		if (options->mode != MODES && options->mode != mode)
			continue;
		memset(reports, 0, size);
		report_begin(&sum);
		run_jobs(options, mode, reports);
		for (long i = 0; i < options->jobs; i++)
			report_sum(&sum, &reports[i]);
		report_end(&sum);
		report_print(&sum, mode_names[mode], options->jobs);
		report_excuses(&sum, options->excuses);
		if (options->variety.lonely)
			report_dead_nodes(&sum);
		report_sum(&all, &sum);
		if (sum.failed) {
			explain(options, (enum mode)mode, sum.failed_seed);
			good = false;
		}
	}
	munmap(reports, size);
	if (options->coverage)
		good = report_coverage(&all.coverage) && good;
	return good ? 0 : 1;
}

/* ---- one ------------------------------------------------------------------------------------- */

static int run_seed(const struct options *options)
{
	enum mode mode = options->mode == MODES ? MODE_OF_TWO_NODE : (enum mode)options->mode;
	struct report report = {0};
	struct scenario_error error;

	if (options->print) {
		struct scenario *scenario = generate(mode, options->first, options->variety);

		if (!scenario)
			return 2;
		scenario_print(scenario, stdout);
		scenario_free(scenario);
		return 0;
	}
	if (run_one(options, mode, options->first, stdout, &report, &error))
		return 0;
	printf("%s\n", error.text);
	return 1;
}

/* ---- files ----------------------------------------------------------------------------------- */

static char *read_file(const char *path, size_t *size)
{
	FILE *file = fopen(path, "r");
	char *text = malloc(CONFIG_FILE_SIZE);

	if (!file || !text) {
		fprintf(stderr, "zcsim: %s: %s\n", path, strerror(errno));
		exit(2);
	}
	*size = fread(text, 1, CONFIG_FILE_SIZE, file);
	fclose(file);
	return text;
}

static bool play(const struct options *options, const struct scenario *scenario,
		 struct report *report, struct scenario_error *error)
{
	struct sim_numbers numbers = {0};
	bool good = scenario_run(scenario, options->story ? stdout : NULL, options->all,
				 &report->coverage, &numbers, error);

	report_add(report, &numbers);
	report->numbers.waited_ms = numbers.waited_ms;
	return good;
}

static int compare_seconds(const void *a, const void *b)
{
	return (*(const double *)a > *(const double *)b) -
	       (*(const double *)a < *(const double *)b);
}

/* Runs a scenario with many seeds: a mistake may show with only some of them. */
static bool run_with_seeds(const struct options *options, const char *path,
			   struct scenario *scenario, struct report *report)
{
	struct scenario_error error;
	const struct sim_numbers before = report->numbers;
	uint64_t failed = 0, longest_down_ms = 0;
	double *waited = calloc(options->lucks, sizeof(*waited));

	if (!waited)
		exit(2);
	for (scenario->seed = 1; scenario->seed <= options->lucks; scenario->seed++) {
		uint64_t down_before_ms = report->numbers.down_ms;
		bool good = play(options, scenario, report, &error);

		if (report->numbers.down_ms - down_before_ms > longest_down_ms)
			longest_down_ms = report->numbers.down_ms - down_before_ms;
		waited[scenario->seed - 1] = (double)report->numbers.waited_ms / 1000;
		if (good)
			continue;
		printf("%s: seed %llu: %s\n", path, (unsigned long long)scenario->seed, error.text);
		failed++;
	}
	qsort(waited, options->lucks, sizeof(*waited), compare_seconds);
	printf("%s: the last `until` took %.1f s (median), %.1f s at most\n", path,
	       waited[options->lucks / 2], waited[options->lucks - 1]);
	free(waited);
	printf("%s: on average %.2f s of downtime, and %.3f restarts\n", path,
	       (double)(report->numbers.down_ms - before.down_ms) / 1000 / (double)options->lucks,
	       (double)(report->numbers.restarts - before.restarts) / (double)options->lucks);
	printf("%s: %.2f s of downtime at most; on average %.3f power-offs\n", path,
	       (double)longest_down_ms / 1000,
	       (double)(report->numbers.power_offs - before.power_offs) / (double)options->lucks);
	printf("%s: not as expected with %llu of %llu seeds\n", path, (unsigned long long)failed,
	       (unsigned long long)options->lucks);
	return failed == 0;
}

static int run_scenario(const struct options *options, const char *path, struct report *report)
{
	const struct sim_numbers before = report->numbers;
	struct scenario_error error;
	size_t size;
	char *text = read_file(path, &size);
	struct scenario *scenario = scenario_parse(path, text, size, NULL, &error);
	bool good;

	free(text);
	if (!scenario) {
		fprintf(stderr, "zcsim: %s\n", error.text);
		return 2;
	}
	if (options->lucks > 0) {
		good = run_with_seeds(options, path, scenario, report);
	} else {
		good = play(options, scenario, report, &error);
		if (!good)
			printf("%s: %s\n", path, error.text);
	}
	for (int i = 0; i < EXCUSES && options->excuses; i++)
		if (report->numbers.excused[i] > before.excused[i])
			printf("%s: excused: %s\n", path, excuse_names[i]);
	if (options->costs)
		printf("%s: costs: %llu ms of downtime, %llu full resyncs, %llu commands%s\n", path,
		       (unsigned long long)(report->numbers.down_ms - before.down_ms),
		       (unsigned long long)(report->numbers.full_resyncs - before.full_resyncs),
		       (unsigned long long)(report->numbers.advised_commands -
					    before.advised_commands),
		       report->numbers.operator_needed > before.operator_needed
			       ? ", and an operator"
			       : "");
	scenario_free(scenario);
	return good ? 0 : 1;
}

static int run_scenarios(const struct options *options, char **paths, int count)
{
	struct report report = {0};
	int worst = 0;

	for (int i = 0; i < count; i++) {
		int result = run_scenario(options, paths[i], &report);

		if (result > worst)
			worst = result;
	}
	if (options->coverage && !report_coverage(&report.coverage) && worst == 0)
		worst = 1;
	if (!options->story)
		printf("%d scenarios, %s\n", count,
		       worst == 0 ? "all as expected" : "not all as expected");
	return worst;
}

/* ---- options --------------------------------------------------------------------------------- */

static void wrong(const char *what, const char *text)
{
	fprintf(stderr, "zcsim: %s '%s'\n%s", what, text, usage);
	exit(2);
}

static uint64_t parse_number(const char *text, char **end)
{
	if (text[0] < '0' || text[0] > '9') {
		*end = (char *)(uintptr_t)text;
		return 0;
	}
	return strtoull(text, end, 10);
}

static void parse_seeds(struct options *options, const char *text)
{
	char *end;

	options->first = options->last = parse_number(text, &end);
	if (end != text && strncmp(end, "..", 2) == 0) {
		const char *last = end + 2;

		options->last = parse_number(last, &end);
		if (end == last)
			wrong("invalid seeds:", text);
	}
	if (end == text || *end || options->last < options->first)
		wrong("invalid seeds:", text);
}

static int find_mode(const char *text)
{
	for (int i = 0; i < MODES; i++)
		if (strcmp(mode_names[i], text) == 0)
			return i;
	if (strcmp(text, "all") != 0)
		wrong("unknown mode:", text);
	return MODES;
}

static void parse(struct options *options, int argc, char **argv)
{
	static const struct option longs[] = {
		{"seeds", required_argument, NULL, 'S'}, {"seed", required_argument, NULL, 's'},
		{"scenario", no_argument, NULL, 'f'},	 {"mode", required_argument, NULL, 'm'},
		{"jobs", required_argument, NULL, 'j'},	 {"coverage", no_argument, NULL, 'c'},
		{"all", no_argument, NULL, 'a'},	 {"print", no_argument, NULL, 'p'},
		{"story", no_argument, NULL, 't'},	 {"save", required_argument, NULL, 'o'},
		{"lucks", required_argument, NULL, 'l'}, {"help", no_argument, NULL, 'h'},
		{"lonely", no_argument, NULL, 'L'},	 {"focused", no_argument, NULL, 'F'},
		{"stacks", no_argument, NULL, 'K'},	 {"excuses", no_argument, NULL, 'e'},
		{"costs", no_argument, NULL, 'C'},	 {0},
	};
	int letter;
	char *end;

	while ((letter = getopt_long(argc, argv, "h", longs, NULL)) != -1) {
		switch (letter) {
		case 'S':
			options->seeds = true;
			parse_seeds(options, optarg);
			break;
		case 's':
			options->seed = true;
			parse_seeds(options, optarg);
			break;
		case 'f':
			options->scenarios = true;
			break;
		case 'm':
			options->mode = find_mode(optarg);
			break;
		case 'j':
			options->jobs = (long)parse_number(optarg, &end);
			if (options->jobs < 1 || options->jobs > 256 || *end)
				wrong("invalid number of processes:", optarg);
			break;
		case 'c':
			options->coverage = true;
			break;
		case 'a':
			options->all = true;
			break;
		case 'p':
			options->print = true;
			break;
		case 't':
			options->story = true;
			break;
		case 'e':
			options->excuses = true;
			break;
		case 'C':
			options->costs = true;
			break;
		case 'L':
			options->variety.lonely = true;
			break;
		case 'F':
			options->variety.focused = true;
			break;
		case 'K':
			options->variety.stacks = true;
			break;
		case 'l':
			options->lucks = parse_number(optarg, &end);
			if (options->lucks < 1 || options->lucks > 1000000 || *end)
				wrong("invalid number of seeds:", optarg);
			break;
		case 'o':
			options->save = optarg;
			break;
		case 'h':
			fputs(usage, stdout);
			exit(0);
		default:
			fputs(usage, stderr);
			exit(2);
		}
	}
	if (options->seeds + options->seed + options->scenarios != 1)
		wrong("missing option:", "one of --seeds, --seed, --scenario");
	if (options->lucks > 0 && !options->scenarios)
		wrong("invalid options:", "--lucks needs --scenario");
}

int main(int argc, char **argv)
{
	struct options options = {.mode = MODES, .jobs = sysconf(_SC_NPROCESSORS_ONLN)};

	/* A configuration has megabytes, nearly all unused. With pages of its own, calloc() need
	   not clear it for every seed. Everything else stays in the heap. */
	mallopt(M_MMAP_THRESHOLD, 2 * 1024 * 1024);
	mallopt(M_TRIM_THRESHOLD, 64 * 1024 * 1024);
	parse(&options, argc, argv);
	if (options.seeds)
		return run_seeds(&options);
	if (options.seed)
		return run_seed(&options);
	return run_scenarios(&options, argv + optind, argc - optind);
}
