/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_checks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "clocks.h"
#include "health_endpoints.h"
#include "program.h"
#include "redact.h"
#include "text.h"

enum {
	REQUEST_SIZE = CONFIG_HEALTH_PATH_SIZE + 96,
	OUTPUT_SIZE = 1024,
	WHY_SIZE = HEALTH_ANSWER_SIZE,
};

_Static_assert((int)CONFIG_HEALTH_CHECKS <= (int)HEALTH_PARTS, "a round has room for all checks");

void health_checks_name(const struct health_check_config *check, char name[HEALTH_NAME_SIZE])
{
	const char *type = config_checks_type_name(check->type);
	const char *path = check->type == HEALTH_COMMAND ? check->path : check->place;

	if (check->port != 0)
		snprintf(name, HEALTH_NAME_SIZE, "%.12s port %u", type, check->port);
	else
		snprintf(name, HEALTH_NAME_SIZE, "%.12s %.48s", type, basename(path));
}

/* ---- network checks ------------------------------------------------------------------------- */

static void find_endpoints(const struct service_config *service,
			   const struct health_check_config *check, struct health_part *part)
{
	uint16_t port = (uint16_t)check->port;
	struct ifaddrs *own;

	if (port == 0) {
		health_endpoints_add_socket(part, check->place);
		return;
	}
	if (check->place[0]) {
		health_endpoints_add_ip(part, check->place, port);
		return;
	}
	health_endpoints_add_loopback(part, port);
	/* MySQL blocks any other address after a few connections without a login. */
	if (check->type == HEALTH_MYSQL || getifaddrs(&own) != 0)
		return;
	health_endpoints_add_vips(part, service, own, port);
	freeifaddrs(own);
}

static void prepare_part(const struct service_config *service,
			 const struct health_check_config *check, struct health_part *part,
			 char request[REQUEST_SIZE])
{
	part->type = check->type;
	find_endpoints(service, check, part);
	if (check->type != HEALTH_HTTP)
		return;
	snprintf(request, REQUEST_SIZE,
		 "GET %s HTTP/1.0\r\nHost: localhost\r\nUser-Agent: zcsmgr\r\n\r\n", check->path);
	part->request = (struct health_message){request, strlen(request)};
}

/*
 * A server that timed out, but has served other clients since the last check, is only busy. A web
 * server goes on serving when the application behind one path hangs, so it counts as busy only
 * while clients wait to be accepted.
 */
static void detect_busy(const struct health_check_config *check, struct health_part *part,
			struct health_sockets *before)
{
	struct health_sockets sockets = {0};

	if (!part->answered && check->port != 0 && health_round_timed_out(part)) {
		health_listeners_add((uint16_t)check->port, &sockets);
		part->busy = health_listeners_have_served(before, &sockets) &&
			     (check->type != HEALTH_HTTP || sockets.waiting);
	}
	*before = sockets;
}

static enum health_state judge_part(const struct health_part *part, char why[WHY_SIZE])
{
	if (part->answered && !part->busy)
		return HEALTH_PASSED;
	snprintf(why, WHY_SIZE, "%s", health_round_failure(part));
	if (part->busy)
		return HEALTH_BUSY;
	if (part->not_ready)
		return HEALTH_NOT_READY;
	for (unsigned i = 0; part->type == HEALTH_HTTP && i < part->begun; i++) {
		const struct health_endpoint *endpoint = &part->endpoints[i];
		unsigned status = health_protocol_http_status(endpoint->answer, endpoint->size);

		if (status != 0)
			snprintf(why, WHY_SIZE, "status %u", status);
	}
	return health_round_timed_out(part) ? HEALTH_TIMED_OUT : HEALTH_FAILED;
}

/* ---- commands ------------------------------------------------------------------------------- */

/* Runs in the child. Nothing of the daemon's own environment is passed on. */
static int prepare_command(void *data)
{
	const struct driver_context *context = data;

	umask(022);
	return chdir("/") || clearenv() ||
	       setenv("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", 1) ||
	       setenv("ZCSMGR_SERVICE", context->service->name, 1) ||
	       setenv("ZCSMGR_RESOURCE", context->resource->name, 1);
}

/* Secrets are removed before the line is cut, while they still have their form. */
static void describe_exit(const struct driver_context *context, int code, char *output,
			  char why[WHY_SIZE])
{
	char line[WHY_SIZE];

	redact_resource(context->resource, output);
	output += strspn(output, " \r\n");
	text_clean(line, sizeof(line), output, strcspn(output, "\r\n"));
	snprintf(why, WHY_SIZE, "exit code %d", code);
	if (line[0])
		text_join(why, WHY_SIZE, ": ", "%s", line);
}

static enum health_state run_command(const struct driver_context *context, const char *path,
				     uint64_t end_ms, char why[WHY_SIZE])
{
	struct driver_context copy = *context;
	uint64_t now_ms = monotonic_ms();
	char output[OUTPUT_SIZE];
	const struct program program = {
		.argv = (const char *const[]){path, NULL},
		.timeout_ms = (uint32_t)(end_ms - now_ms),
		.prepare = prepare_command,
		.data = &copy,
		.output = output,
		.output_size = sizeof(output),
	};
	int code = now_ms < end_ms ? program_run(&program) : PROGRAM_TIMEOUT;

	if (code == 0)
		return HEALTH_PASSED;
	if (code > 0)
		describe_exit(context, code, output, why);
	else
		snprintf(why, WHY_SIZE, "%s",
			 code == PROGRAM_TIMEOUT  ? "timeout"
			 : code == PROGRAM_KILLED ? "killed by a signal"
						  : "cannot be executed");
	return code == PROGRAM_TIMEOUT ? HEALTH_TIMED_OUT : HEALTH_FAILED;
}

/* ---- all checks ----------------------------------------------------------------------------- */

enum health_state health_checks_run(const struct driver_context *context,
				    struct health_memory *memory, uint64_t end_ms,
				    char text[HEALTH_TEXT_SIZE])
{
	/* Static, because it is too large for the stack. A driver has only one thread. */
	static struct health_round round;
	static unsigned used; /* parts; the pages of the others stay untouched */
	const struct health_config *checks = &context->resource->checks;
	char requests[CONFIG_HEALTH_CHECKS][REQUEST_SIZE];
	enum health_state worst = HEALTH_PASSED;

	memset(round.parts, 0, MAX(checks->count, used) * sizeof(round.parts[0]));
	used = checks->count;
	for (unsigned i = 0; i < checks->count; i++)
		if (checks->of[i].type != HEALTH_COMMAND)
			prepare_part(context->service, &checks->of[i], &round.parts[i],
				     requests[i]);
	health_round_run(&round, MIN(monotonic_ms() + HEALTH_TIMEOUT_MS, end_ms));
	text[0] = '\0';
	for (unsigned i = 0; i < checks->count; i++) {
		const struct health_check_config *check = &checks->of[i];
		char name[HEALTH_NAME_SIZE], why[WHY_SIZE];
		enum health_state state;

		if (check->type == HEALTH_COMMAND) {
			state = run_command(context, check->path, end_ms, why);
		} else {
			detect_busy(check, &round.parts[i], &memory->silent[i]);
			state = judge_part(&round.parts[i], why);
			health_round_hang_up(&round.parts[i]);
		}
		if (state == HEALTH_PASSED)
			continue;
		health_checks_name(check, name);
		text_join(text, HEALTH_TEXT_SIZE, ", ", "%s (%s)", name, why);
		worst = MAX(worst, state);
	}
	return worst;
}
