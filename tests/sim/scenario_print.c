/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "scenario_print.h"

#include "names.h"

static void print_stack_options(FILE *file, const struct service_config *service)
{
	unsigned units = 0;

	for (unsigned i = 0; i < service->resource_count; i++)
		units += service->resources[i].type == RESOURCE_SYSTEMD;
	if (units > 0)
		fprintf(file, " units %u", units);
	for (unsigned i = 0; i < service->resource_count; i++)
		if (service->resources[i].optional)
			fprintf(file, " optional %s", service->resources[i].name);
	if (service->needs_count > 0)
		fprintf(file, " needs %s", service->needs[0]);
}

static void print_service(FILE *file, const struct service_config *service)
{
	static const enum resource_type all[] = {RESOURCE_DRBD, RESOURCE_FILESYSTEM,
						 RESOURCE_ADDRESS, RESOURCE_ZIMBRA};

	fprintf(file, "service %s nodes", service->name);
	for (unsigned i = 0; i < service->node_count; i++)
		fprintf(file, " %s", service->nodes[i]);
	for (unsigned i = 0; i < sizeof(all) / sizeof(all[0]); i++) {
		bool has = false;

		for (unsigned j = 0; j < service->resource_count; j++)
			has = has || service->resources[j].type == all[i];
		if (!has)
			fprintf(file, " without %s", config_resource_type_name(all[i]));
	}
	print_stack_options(file, service);
	if (service->restart_limit != 1)
		fprintf(file, " restarts %u", service->restart_limit);
	if (service->carrier_grace_ms != CONFIG_CARRIER_GRACE_MS)
		fprintf(file, " carrier-grace %ums", service->carrier_grace_ms);
	fprintf(file, "%s\n", service->failback ? " failback" : "");
}

static void print_timers(FILE *file, const struct config *config)
{
	if (config->continue_alone_ms != 0)
		fprintf(file, "continue-alone-after %ums\n", config->continue_alone_ms);
	if (config->stall_grace_ms != 0)
		fprintf(file, "stall-grace %ums\n", config->stall_grace_ms);
	if (config->fencing_delay_ms != 0)
		fprintf(file, "fencing-delay %ums\n", config->fencing_delay_ms);
	fprintf(file, "corosync-grace %ums\nsilence %ums\nstate-interval %ums\n",
		config->corosync_grace_ms, config->silence_ms, config->state_interval_ms);
	if (config->watchdog_set)
		fprintf(file, "watchdog %ums lease %ums\n", config->watchdog_timeout_ms,
			config->watchdog_lease_ms);
}

static void print_cluster(FILE *file, const struct scenario *scenario)
{
	static const char *const quorums[] = {"two_node", "majority", "qdevice"};
	const struct sim_cluster *cluster = &scenario->cluster;
	const struct config *config = scenario->config;

	fprintf(file, "nodes %u\n", cluster->node_count);
	fprintf(file, "quorum %s%s%s%s\n", quorums[cluster->quorum],
		cluster->one_vote ? " one-vote" : "", cluster->heuristics ? " heuristics" : "",
		cluster->wait_for_all ? " wait_for_all" : "");
	fprintf(file, "drbd %s%s%s\n",
		cluster->drbd_fencing == SIM_DRBD_STONITH ? "stonith" : "dont-care",
		cluster->drbd == SIM_DRBD_9 ? " 9" : "",
		cluster->tie_breaker ? " tie-breaker" : "");
	fprintf(file, "drbd-timeout %ums\n", cluster->drbd_timeout_ms);
	fprintf(file, "boot-time %ums\n", cluster->boot_ms);
	fprintf(file, "token %ums\n", cluster->token_ms);
	if (cluster->quorum == SIM_QDEVICE)
		fprintf(file, "device-timeout %ums\nsync-timeout %ums\n",
			cluster->device_timeout_ms, cluster->sync_timeout_ms);
	fprintf(file, "fencing %s%s%s%s\n", config->fencing_count ? "all" : "none",
		config->fencing_count && !config->fencing[0].power_on ? " off" : "",
		config->fencing_count && config->fencing[0].reboot ? " reboot" : "",
		config->fencing_count > cluster->node_count ? " pdu" : "");
	if (config->gateway[0])
		fprintf(file, "gateway\n");
	print_timers(file, config);
	for (unsigned i = 0; i < config->service_count; i++)
		print_service(file, &config->services[i]);
	fprintf(file, "seed %llu\n\n", (unsigned long long)scenario->seed);
}

/* Prints only the conditions with which generated scenarios end. */
static void print_condition(FILE *file, const struct scenario *scenario,
			    const struct scenario_statement *statement)
{
	const struct scenario_condition *condition = &statement->condition;
	const struct service_config *service = &scenario->config->services[condition->service];

	fprintf(file, "until %llums ", (unsigned long long)statement->within_ms);
	if (condition->what == WHAT_STARTS)
		fprintf(file, "starts %s %s %s times %lld\n", service->name,
			config_resource_type_name(service->resources[condition->resource].type),
			scenario->cluster.names[condition->node], (long long)condition->times);
	else if (condition->what == WHAT_COMPLETE)
		fprintf(file, "complete %s\n", service->name);
	else if (condition->what == WHAT_IN_SYNC)
		fprintf(file, "in-sync %s\n", service->name);
	else if (condition->what == WHAT_WRITABLE)
		fprintf(file, "writable %s\n", service->name);
	else
		fprintf(file, "%s %s%s%s\n", condition->what == WHAT_BACK ? "back" : "active",
			service->name, condition->node == CORE_NONE ? "" : " ",
			condition->node == CORE_NONE ? ""
						     : scenario->cluster.names[condition->node]);
}

static void print_when(FILE *file, const struct scenario *scenario,
		       const struct scenario_statement *statement)
{
	const struct scenario_condition *condition = &statement->condition;
	char text[SCENARIO_TEXT];

	scenario_action_text(&scenario->cluster, scenario->config, &statement->action, text,
			     sizeof(text));
	fprintf(file, "at %llu.%03llus when %s", (unsigned long long)statement->at_ms / 1000,
		(unsigned long long)statement->at_ms % 1000, names_reason_code(condition->code));
	if (condition->node != CORE_NONE)
		fprintf(file, " by %s", scenario->cluster.names[condition->node]);
	if (condition->times > 1)
		fprintf(file, " times %llu", (unsigned long long)condition->times);
	fprintf(file, " after %llums %s\n", (unsigned long long)statement->within_ms, text);
}

void scenario_print(const struct scenario *scenario, FILE *file)
{
	char text[SCENARIO_TEXT];

	if (scenario->title[0])
		fprintf(file, "title %s\n", scenario->title);
	print_cluster(file, scenario);
	for (unsigned i = 0; i < scenario->count; i++) {
		const struct scenario_statement *statement = &scenario->statements[i];

		switch (statement->kind) {
		case STATEMENT_ACT:
			scenario_action_text(&scenario->cluster, scenario->config,
					     &statement->action, text, sizeof(text));
			fprintf(file, "at %llu.%03llus %s\n",
				(unsigned long long)statement->at_ms / 1000,
				(unsigned long long)statement->at_ms % 1000, text);
			break;
		case STATEMENT_WHEN:
			print_when(file, scenario, statement);
			break;
		case STATEMENT_MEND:
			fprintf(file, "at %llu.%03llus %s%s%s\n",
				(unsigned long long)statement->at_ms / 1000,
				(unsigned long long)statement->at_ms % 1000,
				statement->action.flag ? "repair" : "mend",
				statement->action.node == CORE_NONE ? "" : " but ",
				statement->action.node == CORE_NONE
					? ""
					: scenario->cluster.names[statement->action.node]);
			break;
		case STATEMENT_RUN:
			fprintf(file, "run %llums\n", (unsigned long long)statement->at_ms);
			break;
		case STATEMENT_UNTIL:
			print_condition(file, scenario, statement);
			break;
		case STATEMENT_ADVICE:
		case STATEMENT_EXPECT:
		case STATEMENT_WHY:
			break; /* generated scenarios have none */
		}
	}
}
