/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "metrics.h"

#include <math.h>
#include <string.h>

#include "cli.h"
#include "client.h"
#include "failover_view.h"
#include "field.h"
#include "text.h"

/* What a sample is about. A service on a node has both, and the service's state on that node. */
struct subject {
	const json_t *status, *service, *node, *resource, *link;
};

/* ---- values that no key of the status has --------------------------------------------------- */

static double online(const struct subject *of, const char *unused)
{
	(void)unused;
	return field_true(of->node, "present") && field_true(of->node, "heard") &&
	       !field_true(of->node, "silent");
}

static double device_votes(const struct subject *of, const char *unused)
{
	(void)unused;
	if (!*field_text(of->node, "quorum_device"))
		return NAN;
	return field_is(of->node, "quorum_device", "votes");
}

static double failover_ready(const struct subject *of, const char *unused)
{
	char reason[FAILOVER_REASON_SIZE];

	(void)unused;
	return failover_view_ready(of->service, "failover", reason);
}

static double resync_ratio(const struct subject *of, const char *unused)
{
	const json_t *storage = json_object_get(of->node, "storage");

	(void)unused;
	return field_true(storage, "syncing") ? field_number(storage, "percent") / 100 : NAN;
}

static double run_failed(const struct subject *of, const char *kind)
{
	const json_t *record = json_object_get(of->service, kind);

	return record ? (double)field_is(record, "result", "failed") : NAN;
}

static double problems(const struct subject *of, const char *level)
{
	unsigned count = 0;

	json_each(problem, json_object_get(of->status, "attention"))
		count += field_is(problem, "level", level);
	return count;
}

/* ---- the metrics ---------------------------------------------------------------------------- */

enum each { CLUSTER, NODE, LINK, SERVICE, SERVICE_ON_NODE, RESOURCE };

static const struct metric {
	const char *name, *help;
	enum each each; /* has a sample */
	/* Its value is that of the key, or 1 if the key has the text `is`, else 0; or a function
	   returns it, which is NAN if there is no sample. */
	const char *key, *within, *is;
	double (*value)(const struct subject *of, const char *is);
	bool counts;
} metrics[] = {
	{"corosync_connected", "The daemon is connected to Corosync", CLUSTER, .key = "connected"},
	{"quorate", "This node's partition has quorum", CLUSTER, .key = "quorate"},
	{"manual", "Manual mode: failover needs an operator", CLUSTER, .key = "mode",
	 .is = "manual"},
	{"errors", "Problems of level error, on any node", CLUSTER, .value = problems,
	 .is = "error"},
	{"warnings", "Problems of level warning, on any node", CLUSTER, .value = problems,
	 .is = "warning"},
	{"node_member", "The node is a Corosync member", NODE, .key = "member"},
	{"node_online", "The node's daemon is running and responding", NODE, .value = online},
	{"node_standby", "The node is in standby and may not run services", NODE, .key = "standby"},
	{"node_fenced", "The node was fenced (powered off)", NODE, .key = "fenced"},
	{"quorum_device_votes", "The quorum device votes for the node", NODE,
	 .value = device_votes},
	{"corosync_link_up", "The Corosync link from this node to that one is connected", LINK,
	 .key = "up"},
	{"service_served", "The service is available to clients", SERVICE, .key = "state",
	 .within = "users", .is = "served"},
	{"service_in_doubt", "The service is running, but degraded", SERVICE, .key = "state",
	 .within = "users", .is = "in doubt"},
	{"service_takeover_ready", "The service would fail over now if the active node were lost",
	 SERVICE, .value = failover_ready},
	{"service_acquisitions", "Times that a node has acquired the service (its epoch)", SERVICE,
	 .key = "epoch", .counts = true},
	{"service_failures", "Failures on this node within the restart window", SERVICE,
	 .key = "failures"},
	{"service_stopped", "The operator has stopped the service", SERVICE, .key = "stopped"},
	{"service_maintenance", "The service is in maintenance", SERVICE, .key = "maintenance"},
	{"service_active", "The service is active on the node", SERVICE_ON_NODE, .key = "phase",
	 .is = "active"},
	{"copy_current", "The node's replica is up to date", SERVICE_ON_NODE, .key = "current"},
	{"copy_split_brain", "Split brain: each replica has writes that the other lacks",
	 SERVICE_ON_NODE, .key = "split_brain", .within = "storage"},
	{"copy_frozen", "DRBD has suspended I/O on the node", SERVICE_ON_NODE, .key = "suspended",
	 .within = "storage"},
	{"copy_renewed_ratio", "Progress of a running resync, from 0 to 1", SERVICE_ON_NODE,
	 .value = resync_ratio},
	{"copy_renewal_left_seconds", "DRBD's estimate of the remaining resync time",
	 SERVICE_ON_NODE, .key = "left_s", .within = "storage"},
	{"verify_timestamp_seconds", "When the last verification from this node had its result",
	 SERVICE, .key = "time", .within = "verification"},
	{"verify_differing_bytes", "Differences that it found, and that are not repaired yet",
	 SERVICE, .key = "differing_bytes", .within = "verification"},
	{"backup_success_timestamp_seconds", "When the last successful backup ended", SERVICE,
	 .key = "success_time", .within = "backup"},
	{"backup_failed", "The last backup has failed", SERVICE, .value = run_failed,
	 .is = "backup"},
	{"backup_overdue", "A scheduled backup has not succeeded in time", SERVICE,
	 .key = "overdue", .within = "backup"},
	{"rehearsal_success_timestamp_seconds", "When the last successful rehearsal ended", SERVICE,
	 .key = "success_time", .within = "rehearsal"},
	{"rehearsal_failed", "The last rehearsal has failed", SERVICE, .value = run_failed,
	 .is = "rehearsal"},
	{"rehearsal_overdue", "A scheduled rehearsal has not succeeded in time", SERVICE,
	 .key = "overdue", .within = "rehearsal"},
	{"resource_up", "The resource is up on this node", RESOURCE, .key = "state", .is = "up"},
	{"resource_failed", "The resource has failed on this node", RESOURCE, .key = "state",
	 .is = "failed"},
};

/* ---- writing -------------------------------------------------------------------------------- */

static void write_label(FILE *out, char separator, const char *name, const char *value)
{
	char text[256];

	text_clean(text, sizeof(text), value, strlen(value));
	fprintf(out, "%c%s=\"", separator, name);
	for (const char *at = text; *at; at++) {
		if (*at == '"' || *at == '\\')
			fputc('\\', out);
		fputc(*at, out);
	}
	fputc('"', out);
}

static double find_value(const struct metric *metric, const struct subject *of)
{
	const json_t *object = of->link	      ? of->link
			       : of->resource ? of->resource
			       : of->node     ? of->node
			       : of->service  ? of->service
					      : of->status;
	const json_t *value;

	if (metric->value)
		return metric->value(of, metric->is);
	if (metric->within)
		object = json_object_get(object, metric->within);
	value = json_object_get(object, metric->key);
	if (metric->is)
		return field_is(object, metric->key, metric->is);
	return json_is_boolean(value)  ? json_is_true(value)
	       : json_is_number(value) ? json_number_value(value)
				       : NAN;
}

static void write_sample(FILE *out, const struct metric *metric, const struct subject *of)
{
	double value = find_value(metric, of);

	if (isnan(value))
		return;
	fprintf(out, "zcsmgr_%s%s", metric->name, metric->counts ? "_total" : "");
	if (of->service)
		write_label(out, '{', "service", field_text(of->service, "name"));
	if (of->node)
		write_label(out, of->service ? ',' : '{', "node", field_text(of->node, "name"));
	if (of->link)
		fprintf(out, ",link=\"%.0f\"", field_number(of->link, "link"));
	if (of->resource) {
		write_label(out, ',', "resource", field_text(of->resource, "name"));
		write_label(out, ',', "type", field_text(of->resource, "type"));
	}
	fprintf(out, "%s %.10g\n", of->service || of->node ? "}" : "", value);
}

static void write_services(FILE *out, const struct metric *metric, struct subject of)
{
	size_t i, j;

	json_array_foreach(json_object_get(of.status, "services"), i, of.service) {
		if (metric->each == SERVICE)
			write_sample(out, metric, &of);
		json_array_foreach(json_object_get(of.service, "nodes"), j, of.node) {
			if (metric->each == SERVICE_ON_NODE)
				write_sample(out, metric, &of);
		}
		of.node = NULL;
		json_array_foreach(json_object_get(of.service, "resources"), j, of.resource) {
			if (metric->each == RESOURCE)
				write_sample(out, metric, &of);
		}
		of.resource = NULL;
	}
}

static void write_nodes(FILE *out, const struct metric *metric, struct subject of)
{
	size_t i, j;

	json_array_foreach(json_object_get(of.status, "nodes"), i, of.node) {
		if (metric->each == NODE)
			write_sample(out, metric, &of);
		json_array_foreach(json_object_get(of.node, "links"), j, of.link) {
			if (metric->each == LINK)
				write_sample(out, metric, &of);
		}
		of.link = NULL;
	}
}

static void write_metric(FILE *out, const struct metric *metric, const json_t *status,
			 enum metrics_format format)
{
	const char *suffix = metric->counts && format == METRICS_PROMETHEUS ? "_total" : "";
	struct subject of = {.status = status};

	fprintf(out, "# TYPE zcsmgr_%s%s %s\n# HELP zcsmgr_%s%s %s.\n", metric->name, suffix,
		metric->counts ? "counter" : "gauge", metric->name, suffix, metric->help);
	if (metric->each == CLUSTER)
		write_sample(out, metric, &of);
	else if (metric->each == NODE || metric->each == LINK)
		write_nodes(out, metric, of);
	else
		write_services(out, metric, of);
}

void metrics_write(FILE *out, const json_t *status, enum metrics_format format)
{
	fprintf(out,
		"# TYPE zcsmgr_up gauge\n# HELP zcsmgr_up The daemon of this node answers.\n"
		"zcsmgr_up %d\n",
		status != NULL);
	for (unsigned i = 0; status && i < sizeof(metrics) / sizeof(metrics[0]); i++)
		write_metric(out, &metrics[i], status, format);
	fputs("# EOF\n", out);
}

enum cli_exit metrics_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_DONE;
	json_auto_t *status = client_status(options, &failure);

	(void)arguments;
	metrics_write(stdout, status, METRICS_PROMETHEUS);
	return failure;
}
