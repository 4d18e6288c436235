/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_guard.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "digest.h"
#include "helper_program.h"
#include "program.h"
#include "text.h"
#include "zimbra_control.h"
#include "zimbra_guard_record.h"
#include "zimbra_localconfig.h"
#include "zimbra_timing.h"
#include "zimbra_validate_data.h"

/* A *_SHARE of n means 1/n of the operation's time that is left. */
enum {
	BEFORE_START_SHARE = 8,
	REPAIR_SHARE = 2,
	RUNS = 3, /* a repair, its verification, and one more for a concurrent change */
	ANSWER_MS = 2000,
	SENTENCE_SIZE = 190, /* leaves room for the advice */
};

/* Static, because it is too large for the stack. A driver has only one thread. */
static struct zimbra_record record;

struct examination {
	struct driver_report report; /* first, so that its callback finds the rest */
	const struct zimbra_guard_request *request;
	struct zimbra_guard_result *result;
	enum { FINE, UNCHECKED, DANGER, REPAIR_FAILED, LOCAL_DATA } worst;
};

bool zimbra_guard_applies(const struct driver_context *context)
{
	return zimbra_validate_data_has_tools(&context->resource->zimbra);
}

static bool has_line(const char *kind)
{
	struct zimbra_record_line line;

	return zimbra_guard_record_find(record.lines, kind, &line) != NULL;
}

static bool has_failed(void)
{
	return has_line("failed") || has_line("warning");
}

/* ---- watches -------------------------------------------------------------------------------- */

/* Returns false if the path does not exist. */
static bool add_watch(const struct examination *examination, const char *path, uint32_t events)
{
	int inotify = examination->request->inotify;

	if (inotify < 0 || inotify_add_watch(inotify, path, events | IN_MASK_ADD | IN_ONESHOT) >= 0)
		return true;
	if (errno == ENOSPC || errno == ENOMEM)
		examination->result->lacks_watches = true;
	return false;
}

static bool watch_entries(const struct examination *examination, const char *directory)
{
	return add_watch(examination, directory,
			 IN_ONLYDIR | IN_CREATE | IN_DELETE | IN_MOVE | IN_MOVE_SELF);
}

static void watch_parent(const struct examination *examination, const char *path)
{
	char parent[PATH_MAX];

	snprintf(parent, sizeof(parent), "%s", path);
	watch_entries(examination, dirname(parent));
}

/* A file that is replaced loses a link, which is a change of its attributes. */
static void watch_settings(const struct examination *examination, const char *path)
{
	const uint32_t events = IN_MODIFY | IN_ATTRIB | IN_MOVE_SELF;

	if (watch_entries(examination, path))
		return;
	if (!add_watch(examination, path, events | IN_DONT_FOLLOW) ||
	    !add_watch(examination, path, events))
		watch_parent(examination, path);
}

static void watch_data(struct driver_report *report, const char *directory, bool has_parts)
{
	watch_parent((struct examination *)report, directory);
	if (has_parts)
		watch_entries((struct examination *)report, directory);
}

/* ---- the fingerprint ------------------------------------------------------------------------ */

/* Without the device, whose number may differ between the nodes. Each watch is added first, so that
   no later change is missed. */
static uint64_t fingerprint_files(const struct examination *examination)
{
	uint64_t digest = DIGEST_OF_NOTHING;
	struct zimbra_record_line line;

	zimbra_guard_record_each(&line, &record, "depends") {
		struct stat facts = {0};

		watch_settings(examination, line.text);
		stat(line.text, &facts);
		digest = digest_add_text(digest, line.text);
		digest = digest_add_number(digest, facts.st_ino);
		digest = digest_add_number(digest, (uint64_t)facts.st_size);
		digest = digest_add_number(digest, (uint64_t)facts.st_ctim.tv_sec);
		digest = digest_add_number(digest, (uint64_t)facts.st_ctim.tv_nsec);
	}
	return digest;
}

/* The password is not in the record, which ends up wherever logs are collected. */
static void find_login(const struct driver_context *context, struct zimbra_login *login)
{
	struct zimbra_record_line line;

	*login = (struct zimbra_login){.password = "zimbra"}; /* Zimbra's default */
	if (!zimbra_guard_record_find(record.lines, "mariadb", &line))
		return;
	snprintf(login->user, sizeof(login->user), "%s", line.about);
	snprintf(login->socket, sizeof(login->socket), "%.107s", line.text);
	zimbra_localconfig_value(zimbra_localconfig_read(&context->resource->zimbra),
				 "zimbra_mysql_password", login->password, sizeof(login->password));
}

/* A server that does not answer counts as unchanged since its last answer. */
static uint64_t fingerprint_mariadb(const struct examination *examination)
{
	const struct zimbra_guard_request *request = examination->request;
	uint64_t digest = request->mariadb_digest ?: record.fingerprint.mariadb;
	struct zimbra_login *login = &examination->result->login;
	struct zimbra_mariadb mariadb = {.fd = -1};

	find_login(request->context, login);
	if (login->socket[0])
		zimbra_mariadb_ask(&mariadb, login,
				   (uint32_t)MIN(ANSWER_MS, monotonic_left_ms(request->end_ms)),
				   &digest);
	zimbra_mariadb_close(&mariadb);
	return digest;
}

/* ---- the script ----------------------------------------------------------------------------- */

/* Replaces the record's lines, and logs the repairs. */
static void run_script(const struct zimbra_guard_request *request, const char *mode)
{
	struct driver_context *context = request->context;
	const struct zimbra_config *zimbra = &context->resource->zimbra;
	char script[PATH_MAX], safe_ms[24];
	const char *const argv[] = {script, zimbra->directory, zimbra->user, mode, safe_ms, NULL};
	struct zimbra_record_line line;
	int code;

	helper_program_path("zimbra-guard", X_OK, script);
	snprintf(safe_ms, sizeof(safe_ms), "%" PRIu64, request->safe_ms);
	code = program_read(argv, (uint32_t)monotonic_left_ms(request->end_ms), record.lines,
			    sizeof(record.lines));
	if (code != 0)
		text_append(record.lines, sizeof(record.lines), "\nfailed\t-\t%s %s\n", script,
			    zimbra_control_ended(code));
	zimbra_guard_record_each(&line, &record, "repaired")
		if (context->tell_repair)
			context->tell_repair(context, line.text);
}

/*
 * The script's lines count only if the fingerprint is the same before and after its run. So a
 * repair is followed by a run that sees its effect, and no concurrent change is missed.
 */
static void update_record(const struct examination *examination)
{
	const struct zimbra_guard_request *request = examination->request;
	bool must_run = request->is_retry;

	for (unsigned runs = 0;; runs++) {
		const struct zimbra_fingerprint now = {fingerprint_files(examination),
						       fingerprint_mariadb(examination)};

		if (!must_run && now.files == record.fingerprint.files &&
		    now.mariadb == record.fingerprint.mariadb) {
			if (runs > 0)
				zimbra_guard_record_write(request->context, &record);
			return;
		}
		record.fingerprint = now;
		if (runs == RUNS || monotonic_ms() >= request->end_ms)
			break;
		run_script(request, request->may_repair ? "repair" : "report");
		must_run = false;
	}
	text_append(record.lines, sizeof(record.lines),
		    "\nfailed\t-\tthe settings keep changing\n");
}

/* ---- starts and adoptions ------------------------------------------------------------------- */

static struct zimbra_guard_request begin_operation(struct driver_context *context, unsigned share)
{
	zimbra_guard_record_read(context, &record);
	return (struct zimbra_guard_request){
		.context = context,
		.may_repair = true,
		.is_retry = has_line("unsynced") || has_failed(),
		.inotify = -1,
		.end_ms = monotonic_ms() + zimbra_left_ms(context) / share,
	};
}

void zimbra_guard_before_start(struct driver_context *context)
{
	struct zimbra_guard_request request;
	struct zimbra_guard_result result;
	const struct examination examination = {.request = &request, .result = &result};

	if (!zimbra_guard_applies(context))
		return;
	request = begin_operation(context, BEFORE_START_SHARE);
	if (request.is_retry || fingerprint_files(&examination) != record.fingerprint.files)
		run_script(&request, "files");
}

void zimbra_guard_repair(struct driver_context *context)
{
	struct zimbra_guard_request request;
	struct zimbra_guard_result result;

	if (!zimbra_guard_applies(context))
		return;
	request = begin_operation(context, REPAIR_SHARE);
	update_record(&(struct examination){.request = &request, .result = &result});
}

/* ---- the monitor's examination -------------------------------------------------------------- */

/* Keeps the first sentence of the worst finding that is about data. */
static void take_finding(struct driver_report *report, enum finding finding, const char *text)
{
	struct examination *examination = (struct examination *)report;
	const char *end = strstr(text, ". ") ?: text + strlen(text);
	bool is_paused = report->cause && !examination->request->may_repair;
	unsigned rank = finding == FINDING_WARNING	  ? UNCHECKED
			: report->risk == RISK_LOCAL_DATA ? LOCAL_DATA
							  : DANGER;

	if (report->risk == RISK_NONE || rank <= examination->worst)
		return;
	examination->worst = rank;
	snprintf(examination->result->text, ZIMBRA_GUARD_TEXT_SIZE, "%.*s. %s",
		 (int)MIN(end - text, SENTENCE_SIZE), text,
		 is_paused ? "zcsmgr repairs that when maintenance ends"
			   : "Run `zcsmgr check` for the fix");
}

static void take_failure(struct examination *examination)
{
	struct zimbra_record_line line;

	if (!zimbra_guard_record_find(record.lines, "failed", &line))
		return;
	examination->worst = REPAIR_FAILED;
	snprintf(examination->result->text, ZIMBRA_GUARD_TEXT_SIZE,
		 "cannot make sure that Zimbra syncs, so a failover may lose mail: %.180s",
		 line.text);
}

void zimbra_guard_examine(const struct zimbra_guard_request *request,
			  struct zimbra_guard_result *result)
{
	struct examination examination = {
		.report.add = take_finding, .request = request, .result = result};

	*result = (struct zimbra_guard_result){.lacks_watches = request->inotify < 0};
	zimbra_guard_record_read(request->context, &record);
	update_record(&examination);
	result->mariadb_digest = record.fingerprint.mariadb;
	result->is_unsynced = has_line("unsynced");
	result->has_failed = has_failed();
	take_failure(&examination);
	zimbra_validate_data_lines(request->context, &examination.report, record.lines, watch_data);
	result->has_local_data = examination.worst == LOCAL_DATA;
	text_clean(result->text, sizeof(result->text), result->text, strlen(result->text));
}
