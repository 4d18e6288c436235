/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks the settings of Corosync on which the proofs rest, as the running programs use them. Equal
 * files are not enough: a program may have started before the last edit. The findings have
 * RISK_PROOF, so the status shows their first sentence.
 */
#include <stdarg.h>
#include <string.h>
#include <sys/param.h>

#include "check_subjects.h"
#include "field.h"
#include "findings.h"
#include "host.h"
#include "text.h"

/* ---- this node ------------------------------------------------------------------------------ */

__attribute__((format(printf, 3, 4))) static void warn_of(struct check *check, const char *object,
							  const char *format, ...)
{
	char text[512];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	check_report_risk(check, FINDING_WARNING, RISK_PROOF, object, text);
}

/* The name in corosync.conf of an algorithm that votes for one partition only; NULL: it is none. */
static const char *safe_algorithm(const char *shown)
{
	static const char *const names[][2] = {
		{"Fifty-Fifty split", "ffsplit"}, {"LMS", "lms"}, {"2 Node LMS", "2nodelms"}};

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (strcmp(shown, names[i][0]) == 0)
			return names[i][1];
	return NULL;
}

/* The first setting that the client has not loaded; NULL: there is none. */
static const char *find_unloaded(const struct cluster_qdevice *client,
				 const struct cluster_info *info)
{
	char tie_breaker[CLUSTER_NAME_SIZE + 32];

	if (info->qdevice_tie_breaker[0] >= '0' && info->qdevice_tie_breaker[0] <= '9')
		snprintf(tie_breaker, sizeof(tie_breaker), "Node with node ID %s",
			 info->qdevice_tie_breaker);
	else
		snprintf(tie_breaker, sizeof(tie_breaker), "Node with %s node ID",
			 info->qdevice_tie_breaker[0] ? info->qdevice_tie_breaker : "lowest");
	if (strcmp(client->host, info->qdevice_host) != 0)
		return "net.host or port";
	if (strcmp(safe_algorithm(client->algorithm),
		   info->qdevice_algorithm[0] ? info->qdevice_algorithm : "ffsplit") != 0)
		return "net.algorithm";
	if (strcmp(client->tie_breaker, tie_breaker) != 0)
		return "net.tie_breaker";
	if (client->timeout_ms != info->qdevice_ms)
		return "timeout";
	return client->sync_timeout_ms != info->qdevice_sync_ms ? "sync_timeout" : NULL;
}

bool check_premises_client_is_current(const struct check *check)
{
	const struct cluster_qdevice *client = &check->qdevice;

	return client->pid != 0 && safe_algorithm(client->algorithm) &&
	       !find_unloaded(client, &check->corosync);
}

static void check_client(struct check *check)
{
	const struct cluster_qdevice *client = &check->qdevice;
	const char *unloaded;

	if (check->corosync.device == CLUSTER_DEVICE_VOTES && !client->server[0])
		warn_of(check, "quorum device",
			"cannot find out which server corosync-qdevice on %s uses, so its vote may "
			"not count. "
			"`corosync-qdevice-tool -s` must work there without further options",
			check->node);
	if (client->pid == 0)
		return;
	if (!safe_algorithm(client->algorithm)) {
		warn_of(check, "quorum device",
			"corosync-qdevice on %s uses the algorithm %s, which may vote for both "
			"sides of a partition. Set `algorithm: ffsplit` in "
			"corosync.conf, and run `zcsmgr copy-config --apply`",
			check->node, client->algorithm);
		return;
	}
	unloaded = find_unloaded(client, &check->corosync);
	if (unloaded)
		warn_of(check, "quorum device",
			"corosync-qdevice on %s has not loaded the new quorum.device.%s. Run "
			"`systemctl restart corosync-qdevice` on each node",
			check->node, unloaded);
}

/* With two_node no proof rests on quorum. */
static void check_majority(struct check *check)
{
	const struct cluster_info *info = &check->corosync;
	uint32_t votes = 0, needed = info->expected_votes / 2 + 1;

	for (unsigned i = 0; i < info->node_count; i++)
		votes += info->nodes[i].votes;
	/* expected_votes of the file applies again when a node boots alone. */
	if (!info->last_man_standing)
		needed = MIN(needed, info->needed_votes);
	if (2 * needed <= votes)
		warn_of(check, "corosync",
			"%u of the nodes' %u votes give %s quorum, so both sides of a partition "
			"may have it. Remove expected_votes and "
			"allow_downscale from corosync.conf, and restart Corosync on each node",
			needed, votes, check->node);
	if (info->last_man_standing && !info->wait_for_all)
		warn_of(check, "corosync",
			"%s runs with last_man_standing and without wait_for_all, so nodes that "
			"boot behind a partition may get quorum too. "
			"Remove last_man_standing from corosync.conf, and restart Corosync on each "
			"node",
			check->node);
}

void check_premises(struct check *check)
{
	if (check->corosync.node_count == 0 || check->corosync.two_node)
		return;
	check_majority(check);
	if (check->corosync.qdevice)
		check_client(check);
}

/* ---- all nodes ------------------------------------------------------------------------------ */

json_t *check_premises_here(const struct check *check)
{
	const struct cluster_info *info = &check->corosync;

	if (info->node_count == 0)
		return json_object();
	return json_pack("{s:i, s:i, s:i, s:i, s:i, s:i, s:i}", "two_node", (int)info->two_node,
			 "last_man_standing", (int)info->last_man_standing, "auto_tie_breaker_node",
			 (int)info->tie_breaker, "token", (int)info->token_ms, "consensus",
			 (int)info->consensus_ms, "quorum.device.timeout", (int)info->qdevice_ms,
			 "quorum.device.sync_timeout", (int)info->qdevice_sync_ms);
}

/* The daemons compare the servers continuously, and show a difference in the status themselves. */
static json_t *compare_servers(json_t *hosts)
{
	const char *node, *first = NULL;
	char servers[512] = "";
	bool differ = false;
	json_t *host;

	json_object_foreach(hosts, node, host) {
		const char *server = field_text(host, "quorum_server");

		if (!*server)
			continue;
		first = first ? first : server;
		differ = differ || strcmp(first, server) != 0;
		text_append(servers, sizeof(servers), ". %s uses %s", node, server);
	}
	if (!differ)
		return NULL;
	return host_finding(NULL, "error", "quorum device",
			    "the nodes use different quorum hosts, so the vote does not "
			    "count%s. " QUORUM_SERVER_FIX,
			    servers);
}

/* Returns a finding for the first setting in which the two nodes differ, or NULL. */
static json_t *compare_pair(json_t *hosts, const char *one, const char *other)
{
	const json_t *theirs = json_object_get(json_object_get(hosts, other), "premises");
	const char *key;
	json_t *value;

	json_object_foreach(json_object_get(json_object_get(hosts, one), "premises"), key, value) {
		if (json_object_get(theirs, key) &&
		    !json_equal(json_object_get(theirs, key), value))
			return host_with_risk(
				host_finding(
					NULL, "warning", "corosync",
					"%s is %.0f on %s, but %.0f on %s. Make corosync.conf the "
					"same on all nodes, and run `corosync-cfgtool -R`. "
					"If the difference stays, restart Corosync on each node",
					key, json_number_value(value), one,
					field_number(theirs, key), other),
				RISK_PROOF);
	}
	return NULL;
}

json_t *check_premises_compare(json_t *hosts)
{
	json_t *findings = json_array(), *host;
	const char *node, *previous = NULL;

	json_array_append_new(findings, compare_servers(hosts));
	json_object_foreach(hosts, node, host) {
		if (json_object_size(json_object_get(host, "premises")) == 0)
			continue;
		if (previous)
			json_array_append_new(findings, compare_pair(hosts, previous, node));
		previous = node;
	}
	return findings;
}
