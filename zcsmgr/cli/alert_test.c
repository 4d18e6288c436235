/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb alert-test: runs the alert commands of zcsmgr.conf on this node, without the daemon. */
#include <stdio.h>
#include <unistd.h>

#include "alert.h"
#include "cleanup.h"
#include "cli.h"
#include "clocks.h"
#include "config_load.h"
#include "field.h"
#include "output.h"

#define CONFIG "/etc/zcsmgr/zcsmgr.conf"

/* Adds {"command", "ok", "text"} to the results. */
static bool try_command(const struct alert_config *alert, const struct cli_options *options,
			json_t *results)
{
	long timeout_ms = options->timeout_ms ? options->timeout_ms : ALERT_TIMEOUT_MS;
	char node[CONFIG_NAME_SIZE] = "", record[512], text[512];
	bool ok;

	gethostname(node, sizeof(node) - 1);
	snprintf(record, sizeof(record),
		 "{\"time\":%.3f,\"node\":\"%s\",\"level\":\"%s\",\"code\":\"ALERT_TEST\","
		 "\"text\":\"test alert from `zcsmgr alert-test`; no action is needed\"}\n",
		 wall_time(), node, alert->level);
	ok = alert_run(alert->command, record, (uint32_t)timeout_ms, text, sizeof(text));
	json_array_append_new(results, json_pack("{s:s, s:b, s:s}", "command", alert->command, "ok",
						 ok, "text", text));
	if (!options->json)
		output_say(stdout, ok ? OUTPUT_GOOD : OUTPUT_ERROR, 0, "%s %s%s%s", alert->command,
			   ok ? "succeeded" : "failed", text[0] ? ": " : "", text);
	return ok;
}

enum cli_exit alert_test_verb(const struct cli_options *options, char **arguments)
{
	const char *path = options->config ? options->config : CONFIG;
	struct config_error refused;
	auto_free struct config *config = config_load(path, NULL, &refused);
	json_auto_t *results = json_array();
	bool all = true;

	(void)arguments;
	if (!config || config->alert_count == 0) {
		output_error("%s%s", config ? path : refused.text,
			     config ? " has no 'alerts'; see `man zcsmgr.conf`" : "");
		return CLI_FAILED;
	}
	for (unsigned i = 0; i < config->alert_count; i++)
		all = try_command(&config->alerts[i], options, results) && all;
	if (options->json)
		field_print(stdout, results, false);
	return all ? CLI_DONE : CLI_FAILED;
}
