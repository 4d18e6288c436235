/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "check.h"

#include <err.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "agent_memory.h"
#include "cgroup_tree.h"
#include "check_subjects.h"
#include "cleanup.h"
#include "config_digest.h"
#include "config_guard.h"
#include "config_load.h"
#include "host.h"
#include "proc.h"
#include "snapshot_runs.h"
#include "topology.h"

/* Size limit of this host's report; a message between nodes is a little larger. */
enum { HOST_REPORT_SIZE = 56 * 1024 };

static void check_cgroups(struct check *check)
{
	char why[2 * CGROUP_PATH_SIZE];

	if (cgroup_tree_look(why, sizeof(why)) == 0)
		check_report_add(check, FINDING_OK, "cgroups",
				 "available: zcsmgr can find and kill every process that an "
				 "operation starts");
	else
		check_report_add(check, FINDING_WARNING, "cgroups",
				 "%s. If an operation hangs, zcsmgr can kill only the processes "
				 "that stayed in its session. Mount a writable cgroup hierarchy",
				 why);
}

static int refuse(struct check *check, const char *path, const char *text)
{
	if (check->json) {
		check_report_add(check, FINDING_ERROR, path, "%s", text);
		return check_report_end(check);
	}
	fprintf(check->out, "%s%s", text, text[0] && text[strlen(text) - 1] == '\n' ? "" : "\n");
	return CHECK_ERRORS;
}

/* Returns false if non-root users can write to the file. No program that it names may be run then.
 */
static bool check_file(struct check *check)
{
	char text[1024];
	enum config_exposure exposure = config_guard_file(check->config, text, sizeof(text));

	if (exposure != CONFIG_GUARDED)
		check_report_add(check, FINDING_ERROR, check->config->path, "%s", text);
	return exposure != CONFIG_WRITABLE;
}

void check_all(struct check *check)
{
	if (!check_file(check))
		return;
	check_report_add(check, FINDING_OK, check->config->path,
			 "valid, %u service%s; checking as node %s", check->config->service_count,
			 check->config->service_count == 1 ? "" : "s", check->node);
	if (geteuid() != 0)
		check_report_add(check, FINDING_WARNING, "check",
				 "not running as root, so the results below may be wrong. Run "
				 "`zcsmgr check` as root");
	check_services(check);
	check_verification(check);
	check_timers(check);
	check_managers(check);
	check_packages(check);
	check_corosync(check);
	check_premises(check);
	check_drift(check);
	check_address(check);
	check_watchdog(check);
	check_fencing(check);
	check_power_loss(check);
	check_stalls(check);
	check_gateway(check);
	check_sites(check);
	check_tuning(check);
	check_alerts(check);
	check_cgroups(check);
}

static bool is_named(const char *config_path, const char *node)
{
	struct config_error error;
	auto_free struct config *config = config_load(config_path, NULL, &error);

	return config && config_serves(config, node);
}

/* The daemon gets its node name from Corosync. Without Corosync, use the host name, with or without
   its domain, whichever the configuration lists. */
static void use_host_name(struct check *check, const char *config_path)
{
	gethostname(check->node, sizeof(check->node) - 1);
	if (!is_named(config_path, check->node))
		check->node[strcspn(check->node, ".")] = '\0';
}

static bool can_read_rtc(void)
{
	char seconds[32] = "";

	proc_kernel_line(seconds, sizeof(seconds), "/sys/class/rtc/rtc0/since_epoch");
	return seconds[0] != '\0';
}

struct check *check_new(const char *node, bool json, FILE *out)
{
	struct check *check = mmap(NULL, sizeof(*check), PROT_READ | PROT_WRITE,
				   MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (check == MAP_FAILED)
		err(CHECK_ERRORS, "zcsmgr check");
	*check = (struct check){.out = out, .json = json, .findings = json_array()};
	if (node)
		snprintf(check->node, sizeof(check->node), "%s", node);
	return check;
}

struct check *check_open(const char *config_path, const char *node, bool json, FILE *out,
			 struct config_error *error)
{
	struct check *check = check_new(node, json, out);

	check->has_rtc = can_read_rtc();
	check->has_one_processor = sysconf(_SC_NPROCESSORS_ONLN) == 1;
	check_corosync_query(check);
	if (!check->node[0])
		use_host_name(check, config_path);
	check->config = config_load(config_path, check->node, error);
	return check;
}

void check_close(struct check *check)
{
	json_decref(check->findings);
	free(check->config);
	munmap(check, sizeof(*check));
}

int check_run(const char *config_path, const char *node, const char *socket, enum check_form form,
	      FILE *out)
{
	struct config_error error;
	struct check *check = check_open(config_path, node, form == CHECK_FORM_JSON, out, &error);
	int code;

	check->brief = form == CHECK_FORM_BRIEF;
	if (check->config) {
		check_all(check);
		if (socket)
			check_nodes(check, socket);
		code = check_report_end(check);
	} else {
		code = refuse(check, config_path, error.text);
	}
	check_close(check);
	return code;
}

/* Leaves out the last findings if there are too many. */
static int print_host(json_t *host, FILE *out)
{
	json_t *findings = json_object_get(host, "findings");
	const size_t flags = JSON_COMPACT | JSON_ENSURE_ASCII;

	while (json_dumpb(host, NULL, 0, flags) > HOST_REPORT_SIZE && json_array_size(findings) > 0)
		json_array_remove(findings, json_array_size(findings) - 1);
	return json_dumpf(host, out, flags) == 0 && fflush(out) == 0 ? CHECK_OK : CHECK_ERRORS;
}

/* By id, because the file that was checked need not be the one in force. */
static json_t *list_agents_off(const struct check *check)
{
	json_t *ids = json_array();

	for (unsigned i = 0; check->config && i < check->config->fencing_count; i++)
		if (topology_has(check->agents_off, i))
			json_array_append_new(
				ids, json_sprintf("%" PRIx64,
						  agent_memory_id(&check->config->fencing[i])));
	return ids;
}

int check_tell_host(const char *config_path, const char *node, FILE *out)
{
	struct config_error error;
	struct check *check = check_open(config_path, node, true, out, &error);
	char digest[CONFIG_DIGEST_TEXT_SIZE] = "";
	json_auto_t *host = NULL;

	check->for_daemon = true;
	if (check->config)
		config_digest_text(check->config, digest);
	if (check->config)
		check_all(check);
	else
		check_report_add(check, FINDING_ERROR, config_path, "%s", error.text);
	host = json_pack("{s:o, s:O}", "facts",
			 check->config ? host_facts(check->config, check->node) : json_object(),
			 "findings", check->findings);
	json_object_set_new(host, "quorum_server", json_string(check->qdevice.server));
	json_object_set_new(host, "premises", check_premises_here(check));
	json_object_set_new(host, "agents_off", list_agents_off(check));
	json_object_set_new(host, "digest", json_string(digest));
	if (check->config) {
		json_object_set_new(
			host, "runs",
			check_snapshot_runs_here(check->config, SNAPSHOT_RUNS_DIRECTORY));
		json_object_set_new(host, "timers", check_timers_here(check));
	}
	check_close(check);
	return print_host(host, out);
}
