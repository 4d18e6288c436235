/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "watches.h"

#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "clocks.h"
#include "records.h"
#include "text.h"

/* Between two attempts, a monitor may wait for a tool or for its own restart. */
enum { BRING_UP_MS = 60 * 1000 };

enum { EVENT_TEXT_SIZE = 512 };

/* The core needs the state of a replica on a standby, too. */
static bool is_always_watched(const struct context *context, int service, int resource)
{
	return context->config->services[service].resources[resource].type == RESOURCE_DRBD;
}

/* No operation of the service is under way, so its stack is no longer new. */
static void end_new_stack(const struct context *context, int service)
{
	char path[CONFIG_PATH_SIZE];

	snprintf(path, sizeof(path), OPERATION_NEW_STACK, context->options.run_directory,
		 context->config->services[service].name);
	unlink(path);
}

static void watch(struct watches *watches, int service, int resource)
{
	struct fact *fact = &watches->facts->of[service][resource];
	const struct service_config *config = &watches->context->config->services[service];

	if (fact->watched)
		return;
	fact->watched = executor_watch(watches->context->executor, config, service, resource) == 0;
	if (!fact->watched)
		qb_log(LOG_ERR, "%s: cannot monitor resource %s: %s", config->name,
		       config->resources[resource].name, strerror(errno));
}

static void unwatch(struct watches *watches, int service, int resource)
{
	const struct service_config *config = &watches->context->config->services[service];
	struct fact *fact = &watches->facts->of[service][resource];

	facts_saved_tree(watches->facts, config->name, config->resources[resource].name, "");
	watches_leftovers_end(watches->leftovers, service, resource);
	if (fact->watched)
		executor_unwatch(watches->context->executor, service, resource);
	fact->watched = false;
}

void watches_begin(struct watches *watches, int service)
{
	end_new_stack(watches->context, service);
	watches_needs_begin(watches->needs, service);
	for (unsigned i = 0; i < watches->context->config->services[service].resource_count; i++) {
		watches_leftovers_restart(watches->leftovers, service, (int)i);
		if (watches->facts->of[service][i].up ||
		    is_always_watched(watches->context, service, (int)i))
			watch(watches, service, (int)i);
	}
}

void watches_before_stop(struct watches *watches, int service, int resource)
{
	facts_stopping(&watches->facts->of[service][resource]);
	if (!is_always_watched(watches->context, service, resource))
		unwatch(watches, service, resource);
}

void watches_end(struct watches *watches)
{
	for (unsigned i = 0; i < watches->context->config->service_count; i++) {
		watches_needs_end(watches->needs, (int)i);
		for (unsigned j = 0; j < watches->context->config->services[i].resource_count; j++)
			unwatch(watches, (int)i, (int)j);
		watches->maintenance[i] = MARK_UNKNOWN; /* a reload may change the indexes */
	}
}

void watches_follow(struct watches *watches, const struct core_status *status)
{
	const struct context *context = watches->context;

	for (unsigned i = 0; i < status->service_count; i++) {
		bool is_on = status->services[i].maintenance;
		char path[CONFIG_PATH_SIZE];

		if (watches->maintenance[i] == (is_on ? MARK_PRESENT : MARK_ABSENT))
			continue;
		watches->maintenance[i] = is_on ? MARK_PRESENT : MARK_ABSENT;
		snprintf(path, sizeof(path), OPERATION_MAINTENANCE, context->options.run_directory,
			 context->config->services[i].name);
		if (!is_on)
			unlink(path);
		else if (mknod(path, S_IFREG | 0600, 0) != 0 && errno != EEXIST)
			qb_log(LOG_ERR, "cannot create %s: %s", path, strerror(errno));
	}
}

void watches_repair(void *data, int service, const char *text)
{
	const struct child_owners *owners = data;
	const struct context *context = ((struct watches *)owners->watches)->context;
	char note[EVENT_TEXT_SIZE];
	const char *name;

	if ((unsigned)service >= context->config->service_count)
		return; /* a reload has removed it */
	name = context->config->services[service].name;
	snprintf(note, sizeof(note), "%s: repaired a setting that loses data in a failover: %s",
		 name, text);
	text_clean(note, sizeof(note), note, strlen(note));
	records_note(context, REASON_NOTICE, "SETTING_REPAIRED", name, note, NULL);
}

/* Logs a warning about a running resource when it begins, changes and ends. */
static void log_complaint(const struct context *context, const struct service_config *config,
			  int resource, const struct fact *fact, const char *text)
{
	bool is_filesystem = config->resources[resource].type == RESOURCE_FILESYSTEM;
	char over[CONFIG_NAME_SIZE * 2 + 48];

	if (!is_filesystem && config->resources[resource].type != RESOURCE_ADDRESS)
		return;
	if (*text && (!fact->complaint || strcmp(fact->text, text) != 0))
		records_note(context, REASON_WARNING,
			     is_filesystem ? "FILESYSTEM_TROUBLE" : "ADDRESS_TROUBLE", config->name,
			     text, NULL);
	if (*text || !fact->complaint)
		return;
	snprintf(over, sizeof(over), "%s: resource %s is healthy again", config->name,
		 config->resources[resource].name);
	records_note(context, REASON_NOTICE, is_filesystem ? "FILESYSTEM_FINE" : "ADDRESS_FINE",
		     config->name, over, NULL);
}

/* Monitors begin when the whole stack is up, which a full disk may prevent. So the message of a
   successful mount, which is always a warning, stands in for the monitor's first. */
void watches_after_start(struct watches *watches, int service, int resource, const char *text)
{
	const struct service_config *config = &watches->context->config->services[service];
	struct fact *fact = &watches->facts->of[service][resource];

	if (config->resources[resource].type != RESOURCE_FILESYSTEM)
		return;
	log_complaint(watches->context, config, resource, fact, text);
	facts_verdict(fact, VERDICT_OK, text);
}

/* error NULL: the monitor works. It has been silent for long before it counts as timed out. */
static void note_monitor(struct watches *watches, int service, int resource, const char *error)
{
	const struct attempt attempt = {"monitor", service, resource, .is_hung = true};

	retries_note(&watches->facts->retries, attempt, error, monotonic_ms());
}

static void note_bring_up(struct watches *watches, int service, int resource, const char *error)
{
	const struct attempt attempt = {"bring up", service, resource, .took_ms = BRING_UP_MS};

	retries_note(&watches->facts->retries, attempt, error, monotonic_ms());
}

void watches_verdict(void *data, int service, int resource, enum verdict verdict, const char *text,
		     unsigned flags)
{
	struct core_event event = {.type = CORE_WATCH};
	struct watches *watches = ((struct child_owners *)data)->watches;
	const struct service_config *config = &watches->context->config->services[service];
	struct fact *fact = &watches->facts->of[service][resource];
	struct step_cause cause;
	char lost[FACTS_TEXT_SIZE];

	if (watches->context->core &&
	    core_is_left_alone(watches->context->core, service, resource)) {
		unwatch(watches, service, resource);
		*fact = (struct fact){0};
		return;
	}
	if (verdict == VERDICT_OK && !*text &&
	    reach_is_lost(watches->reach, service, resource, lost, sizeof(lost)))
		text = lost;
	if (fact->up && verdict == VERDICT_OK)
		log_complaint(watches->context, config, resource, fact, text);
	facts_verdict(fact, verdict, text);
	fact->cannot_start = flags & PROCESS_CANNOT_START;
	if (flags & PROCESS_BRING_UP_FAILED)
		note_bring_up(watches, service, resource, text);
	/* While the resource is up, its fact shows a timeout. */
	if (is_always_watched(watches->context, service, resource))
		note_monitor(watches, service, resource,
			     verdict == VERDICT_TIMEOUT && !fact->up ? text : NULL);
	context_set_cause(&cause, service, resource, text);
	event.watch.service = service;
	event.watch.resource = resource;
	event.watch.verdict = verdict;
	context_step(watches->context, &event, &cause);
}

/* The core wants the facts of the first DRBD resource of a stack only. */
void watches_storage(void *data, int service, int resource, const struct storage *storage)
{
	struct core_event event = {.type = CORE_STORAGE};
	struct watches *watches = ((struct child_owners *)data)->watches;
	const struct service_config *config = &watches->context->config->services[service];
	struct fact *fact = &watches->facts->of[service][resource];

	if (storage->known)
		note_monitor(watches, service, resource, NULL);
	if (storage->disk > STORAGE_DISKLESS &&
	    (storage->held || storage->listening || storage->link == STORAGE_CONNECTED))
		note_bring_up(watches, service, resource, NULL);
	/* The text of an earlier probe ("not configured") is outdated by these facts. */
	if (!fact->up)
		fact->text[0] = '\0';
	for (int i = 0; i < resource; i++)
		if (config->resources[i].type == RESOURCE_DRBD)
			return;
	event.storage.service = service;
	event.storage.storage = *storage;
	context_step(watches->context, &event, NULL);
}

void watches_line(void *data, int service, int resource, const char *line)
{
	struct watches *watches = ((struct child_owners *)data)->watches;
	const struct service_config *config = &watches->context->config->services[service];

	if (config->resources[resource].type == RESOURCE_DRBD)
		facts_drbd_problem(watches->facts, config->name, line);
	else if (config->resources[resource].type == RESOURCE_FILESYSTEM)
		facts_saved_tree(watches->facts, config->name, config->resources[resource].name,
				 line);
}
