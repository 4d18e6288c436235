/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command line of zcsmgr-resource. */
#include <getopt.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <unistd.h>

#include "config_load.h"
#include "config_spare.h"
#include "field.h"
#include "names.h"
#include "redact.h"
#include "resource_helper.h"
#include "text.h"

/* The exit codes are those of zcsmgr. */
enum { DONE, ATTENTION, FAILED, USAGE, TIMED_OUT = 5 };

enum { DEFAULT_TIMEOUT_MS = 60 * 1000, TIMEOUT_LIMIT_S = 7 * 86400 };

/* Actions beyond those of enum operation. */
enum { START_ALONE = OPERATION_PREFLIGHT + 1, VALIDATE, MONITOR, WATCH, WATCH_LEFTOVER, ACTIONS };

static const char help[] =
	"Usage: zcsmgr-resource ACTION SERVICE [RESOURCE] [OPTIONS]\n\n"
	"Runs the driver of a resource, or those of a whole stack, without the daemon.\n\n"
	"Actions\n"
	"  probe     show whether the resource is up\n"
	"  monitor   check a running resource once\n"
	"  watch     monitor one resource, until interrupted\n"
	"  validate  check its configuration against this host\n"
	"  start     start it. A stack ends at the first required resource that fails\n"
	"  stop      stop it. A stack is stopped from the top\n"
	"start, stop and watch are refused beside a running cluster.\n\n"
	"Options\n"
	"  --from RESOURCE    leave out the resources below this one\n"
	"  --config FILE      instead of /etc/zcsmgr/zcsmgr.conf\n"
	"  --node NAME        this node's name, instead of the host name\n"
	"  --run-dir DIR      instead of /run/zcsmgr\n"
	"  --timeout SECONDS  for each resource, instead of its configured timeout\n"
	"  --json             print each result as a line of JSON\n\n"
	"Exit codes\n"
	"  0 success; up   1 refused; not up; a warning   2 failed   3 usage error   5 timed out\n";

static struct {
	const char *config, *from;
	uint32_t timeout_ms; /* 0: the resource's own */
	bool extend;	     /* progress extends even that timeout */
	bool unmanaged;	     /* the caller has taken Zimbra out of the daemon's control */
	bool json;
	int exit_code;
	struct driver_context context;
} run = {.config = "/etc/zcsmgr/zcsmgr.conf"};

/* ---- output --------------------------------------------------------------------------------- */

/* Prints one result, and raises the exit code to `code`. Takes the reference to `more`. */
static int report(const char *key, const char *word, const char *text, json_t *more, int code)
{
	const struct resource_config *resource = run.context.resource;
	json_auto_t *line = more ? more : json_object();
	char clean[1024];

	text_clean(clean, sizeof(clean), text, strlen(text));
	redact_resource(resource, clean);
	run.exit_code = code > run.exit_code ? code : run.exit_code;
	json_object_set_new(line, "resource", json_string(resource->name));
	json_object_set_new(line, key, json_string(word));
	json_object_set_new(line, "text", json_string(clean));
	if (run.json)
		field_print(stdout, line, false);
	else
		printf("%s: %s%s%s\n", resource->name, word, *clean ? ": " : "", clean);
	return fflush(stdout) == 0 ? 0 : -1;
}

static void report_outcome(enum outcome outcome)
{
	bool is_down = outcome == OUTCOME_DOWN || outcome == OUTCOME_PARTIAL;

	report("outcome", names_outcome(outcome), run.context.text, NULL,
	       outcome == OUTCOME_OK || outcome == OUTCOME_UP ? DONE
	       : is_down				      ? ATTENTION
							      : FAILED);
}

static int report_verdict(struct driver_context *context, enum verdict verdict)
{
	return report("verdict", names_verdict(verdict), context->text, NULL,
		      verdict == VERDICT_OK ? DONE : ATTENTION);
}

static int report_line(struct driver_context *context, const char *line)
{
	(void)context;
	return report("verdict", names_verdict(VERDICT_OK), line, NULL, DONE);
}

static int report_drbd_problem(struct driver_context *context, const char *line)
{
	(void)context;
	return *line ? report("finding", "warning", line, NULL, ATTENTION) : 0;
}

static json_t *generation(uint64_t value)
{
	return json_sprintf("%016" PRIX64, value);
}

static int report_storage(struct driver_context *context, const struct storage *storage, int minor)
{
	char text[64];

	(void)context;
	(void)minor;
	snprintf(text, sizeof(text), "%s, %s", names_disk(storage->disk),
		 names_link(storage->link));
	return report(
		"role", names_role(storage->role), text,
		json_pack("{s:{s:b, s:b, s:b, s:b, s:b, s:b, s:b, s:s, s:s, s:s, s:s, s:s, s:i, "
			  "s:b, s:o, s:o, s:o, s:o}}",
			  "storage", "known", storage->known, "configured", storage->configured,
			  "suspended", storage->suspended, "syncing", storage->syncing, "held",
			  storage->held, "unsafe", storage->unsafe, "split_brain",
			  storage->split_brain, "role", names_role(storage->role), "peer_role",
			  names_role(storage->peer_role), "disk", names_disk(storage->disk),
			  "peer_disk", names_disk(storage->peer_disk), "link",
			  names_link(storage->link), "percent", (int)storage->percent,
			  "generations_known", storage->generations_known, "current",
			  generation(storage->current), "bitmap", generation(storage->bitmap),
			  "history0", generation(storage->history[0]), "history1",
			  generation(storage->history[1])),
		DONE);
}

static void report_finding(struct driver_report *findings, enum finding finding, const char *text)
{
	static const char *const names[] = {"ok", "warning", "error"};
	static const int codes[] = {DONE, ATTENTION, FAILED};

	report("finding", names[finding], text,
	       json_pack("{s:s*}", "risk", risk_name(findings->risk)), codes[finding]);
}

/* ---- the deadline --------------------------------------------------------------------------- */

static void on_deadline(int number)
{
	static const char text[] = "zcsmgr-resource: timed out; raise --timeout\n";

	(void)number;
	_exit(write(STDERR_FILENO, text, sizeof(text) - 1) < 0 ? FAILED : TIMED_OUT);
}

static int extend(struct driver_context *context, uint32_t more_ms)
{
	uint64_t left_ms = monotonic_left_ms(context->deadline_ms + more_ms) + 1;
	const struct itimerval timer = {.it_value = {.tv_sec = (time_t)(left_ms / 1000),
						     .tv_usec = (long)(left_ms % 1000 * 1000)}};

	signal(SIGALRM, on_deadline);
	return setitimer(ITIMER_REAL, &timer, NULL);
}

static uint32_t timeout_of(const struct resource_config *resource, int action)
{
	if (run.timeout_ms != 0)
		return run.timeout_ms;
	if (action == START_ALONE || action == OPERATION_START)
		return resource->start_timeout_ms;
	if (action == OPERATION_STOP)
		return resource->stop_timeout_ms;
	return action == MONITOR ? resource->monitor_timeout_ms : DEFAULT_TIMEOUT_MS;
}

static uint32_t spare_of(const struct resource_config *resource, int action)
{
	if (action > START_ALONE || (run.timeout_ms != 0 && !run.extend))
		return 0;
	return config_spare_ms(resource,
			       action == START_ALONE ? OPERATION_START : (enum operation)action);
}

/* ---- actions -------------------------------------------------------------------------------- */

/* docs/dev/extending.md describes those that the help leaves out. ACTIONS: there is none. */
static int find_action(const char *name)
{
	static const char *const names[ACTIONS] = {[OPERATION_START] = "start-in-stack",
						   [START_ALONE] = "start",
						   [VALIDATE] = "validate",
						   [MONITOR] = "monitor",
						   [WATCH] = "watch",
						   [WATCH_LEFTOVER] = "watch-leftover"};
	int action = 0;

	while (action < ACTIONS &&
	       strcmp(name,
		      names[action] ? names[action] : names_operation((enum operation)action)) != 0)
		action++;
	return action;
}

/* DRBD's monitor brings the resource up, and the VIP's monitor defends the address. */
static bool only_reads(int action)
{
	return action == OPERATION_PROBE || action == OPERATION_DETECT || action == VALIDATE ||
	       action == MONITOR || action == WATCH_LEFTOVER || action == OPERATION_PREFLIGHT;
}

static void act(int action)
{
	struct driver_context *context = &run.context;
	const struct resource_driver *driver = driver_find(context->resource->type);

	context->text[0] = '\0';
	context->timeout_ms = timeout_of(context->resource, action);
	context->deadline_ms = monotonic_ms() + context->timeout_ms;
	context->spare_ms = spare_of(context->resource, action);
	if (action == WATCH && context->resource->type == RESOURCE_DRBD)
		context->tell_line = report_drbd_problem;
	if (action == WATCH && context->resource->type == RESOURCE_FILESYSTEM)
		context->tell_line = NULL; /* saved trees are no verdict */
	if (action < WATCH)
		extend(context, 0);
	if (action == START_ALONE)
		report_outcome(driver->start(context));
	else if (action == VALIDATE)
		driver_validate(context, &(struct driver_report){.add = report_finding});
	else if (action == MONITOR)
		report_verdict(context, driver->monitor(context));
	else if (action == WATCH)
		driver->watch(context);
	else if (action != WATCH_LEFTOVER)
		report_outcome(driver_operate(context, (enum operation)action));
	else if (driver->watch_leftover)
		driver->watch_leftover(context);
}

/* Acts on `count` resources of the stack, from `first` upward. */
static int act_on_all(int action, const struct resource_config *first, unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		const char *refusal;
		int code_before = run.exit_code;

		run.context.resource = first + (action == OPERATION_STOP ? count - 1 - i : i);
		if (only_reads(action) || (run.unmanaged && action == OPERATION_STOP &&
					   run.context.resource->type == RESOURCE_ZIMBRA)) {
			act(action);
			continue;
		}
		refusal = resource_refusal(&run.context);
		if (refusal) {
			fprintf(stderr, "zcsmgr-resource: refused: %s\n", refusal);
			return ATTENTION;
		}
		mkdir(driver_run_directory, 0755);
		act(action);
		if (run.exit_code == DONE)
			continue;
		if (count == 1 || action != START_ALONE || !run.context.resource->optional)
			break;
		run.exit_code = code_before;
	}
	return run.exit_code;
}

/* ---- arguments ------------------------------------------------------------------------------ */

static bool take_option(int option)
{
	char *end;
	double seconds;

	switch (option) {
	case 'c':
		run.config = optarg;
		break;
	case 'f':
		run.from = optarg;
		break;
	case 'n':
		run.context.node = optarg;
		break;
	case 'r':
		driver_run_directory = optarg;
		break;
	case 'e':
		run.extend = true;
		break;
	case 'o':
		run.unmanaged = true;
		break;
	case 'j':
		run.json = true;
		break;
	case 'p':
		run.context.peer_fenced = true;
		break;
	case 'm':
		run.context.peer_macs = optarg;
		break;
	case 'w':
		run.context.flush = true;
		break;
	case 'a':
		run.context.is_active = true;
		break;
	case 'g':
		run.context.payload_cgroup = optarg;
		break;
	case 'u':
		run.context.number = strtoull(optarg, NULL, 16);
		break;
	case 't':
		seconds = strtod(optarg, &end);
		if (*end || !(seconds >= 0.001 && seconds <= (double)TIMEOUT_LIMIT_S))
			return false;
		run.timeout_ms = (uint32_t)(seconds * 1000);
		break;
	default:
		return false;
	}
	return true;
}

static int usage_error(const char *problem, const char *word)
{
	fprintf(stderr, "zcsmgr-resource: %s%s; see --help\n", problem, word);
	return USAGE;
}

static int act_on_service(int action, const char *service_name, const char *resource_name)
{
	static struct config_error error;
	const char *first_name = resource_name ? resource_name : run.from;
	const struct service_config *service;
	unsigned first = 0;
	int index;

	run.context.config = config_load(run.config, run.context.node, &error);
	if (!run.context.config) {
		fprintf(stderr, "zcsmgr-resource: %s\n", error.text);
		return FAILED;
	}
	index = config_find_service(run.context.config, service_name);
	if (index < 0)
		return usage_error("the configuration has no service ", service_name);
	service = run.context.service = &run.context.config->services[index];
	/* Otherwise the stop would miss the processes that only their cgroup shows to be Zimbra's.
	 */
	if (run.unmanaged)
		run.context.payload_cgroup = resource_payload_cgroup(service);
	while (first_name && strcmp(service->resources[first].name, first_name) != 0)
		if (++first == service->resource_count)
			return usage_error("the service has no resource ", first_name);
	if (resource_name || action == OPERATION_PREFLIGHT) /* that covers the higher resources */
		return act_on_all(action, &service->resources[first], 1);
	return act_on_all(action, &service->resources[first], service->resource_count - first);
}

int resource_by_hand(int argc, char **argv)
{
	static const struct option options[] = {
		{"config", 1, NULL, 'c'},      {"from", 1, NULL, 'f'},
		{"node", 1, NULL, 'n'},	       {"run-dir", 1, NULL, 'r'},
		{"timeout", 1, NULL, 't'},     {"json", 0, NULL, 'j'},
		{"peer-fenced", 0, NULL, 'p'}, {"peer-macs", 1, NULL, 'm'},
		{"flush", 0, NULL, 'w'},       {"active", 0, NULL, 'a'},
		{"cgroup", 1, NULL, 'g'},      {"number", 1, NULL, 'u'},
		{"extend", 0, NULL, 'e'},      {"unmanaged", 0, NULL, 'o'},
		{"help", 0, NULL, 'h'},	       {0}};
	static char host[CONFIG_NAME_SIZE];
	int option, action;

	gethostname(host, sizeof(host) - 1);
	run.context = (struct driver_context){.node = host,
					      .tell_verdict = report_verdict,
					      .tell_storage = report_storage,
					      .tell_line = report_line,
					      .extend = extend,
					      .fd = -1};
	while ((option = getopt_long(argc, argv, ":h", options, NULL)) != -1) {
		if (option == 'h')
			return fputs(help, stdout) < 0 ? FAILED : DONE;
		if (!take_option(option))
			return usage_error("invalid option or value ", argv[optind - 1]);
	}
	if (argc - optind < 2 || argc - optind > (run.from ? 2 : 3))
		return usage_error("give an action, a service, and at most one resource", "");
	action = find_action(argv[optind]);
	if (action == ACTIONS)
		return usage_error("unknown action ", argv[optind]);
	if (action >= WATCH && !argv[optind + 2])
		return usage_error("name the resource to watch", "");
	return act_on_service(action, argv[optind + 1], argv[optind + 2]);
}
