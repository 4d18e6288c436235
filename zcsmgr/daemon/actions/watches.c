/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides which resources are monitored, and passes the monitors' results to the core. */
#include "daemon.h"

#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>

#include "driver.h"
#include "leftovers.h"

static bool is_always_watched(const struct daemon *daemon, int service, int resource)
{
	const struct resource_driver *driver =
		driver_find(daemon->config->services[service].resources[resource].type);

	return driver && driver->watch_always;
}

static void watch(struct daemon *daemon, int service, int resource)
{
	struct fact *fact = &daemon->facts.of[service][resource];
	const struct service_config *config = &daemon->config->services[service];

	if (fact->watched)
		return;
	fact->watched = executor_watch(daemon->executor, config, service, resource) == 0;
	if (!fact->watched)
		qb_log(LOG_ERR, "%s: cannot monitor resource %s: %s", config->name,
		       config->resources[resource].name, strerror(errno));
}

static void unwatch(struct daemon *daemon, int service, int resource)
{
	struct fact *fact = &daemon->facts.of[service][resource];

	watches_leftovers_end(daemon, service, resource);
	if (fact->watched)
		executor_unwatch(daemon->executor, service, resource);
	fact->watched = false;
}

void watches_begin(struct daemon *daemon, int service)
{
	leftovers_end_new_stack(&daemon->config->services[service]);
	watches_needs_begin(daemon, service);
	for (unsigned i = 0; i < daemon->config->services[service].resource_count; i++) {
		watches_leftovers_renew(daemon, service, (int)i);
		if (daemon->facts.of[service][i].up || is_always_watched(daemon, service, (int)i))
			watch(daemon, service, (int)i);
	}
}

void watches_before_stop(struct daemon *daemon, int service, int resource)
{
	facts_stopping(&daemon->facts.of[service][resource]);
	if (!is_always_watched(daemon, service, resource))
		unwatch(daemon, service, resource);
}

void watches_end(struct daemon *daemon)
{
	for (unsigned i = 0; i < daemon->config->service_count; i++) {
		watches_needs_end(daemon, (int)i);
		for (unsigned j = 0; j < daemon->config->services[i].resource_count; j++)
			unwatch(daemon, (int)i, (int)j);
	}
}

/* Logs a warning about a running resource when it begins, changes and ends. */
static void log_complaint(struct daemon *daemon, const struct service_config *config, int resource,
			  const struct fact *fact, const char *text)
{
	bool is_filesystem = config->resources[resource].type == RESOURCE_FILESYSTEM;
	char over[CONFIG_NAME_SIZE * 2 + 48];

	if (!is_filesystem && config->resources[resource].type != RESOURCE_ADDRESS)
		return;
	if (*text && (!fact->complaint || strcmp(fact->text, text) != 0))
		records_note(daemon, REASON_WARNING,
			     is_filesystem ? "FILESYSTEM_TROUBLE" : "ADDRESS_TROUBLE", config->name,
			     text, NULL);
	if (*text || !fact->complaint)
		return;
	snprintf(over, sizeof(over), "%s: resource %s is healthy again", config->name,
		 config->resources[resource].name);
	records_note(daemon, REASON_NOTICE, is_filesystem ? "FILESYSTEM_FINE" : "ADDRESS_FINE",
		     config->name, over, NULL);
}

/* Monitors begin when the whole stack is up, which a full disk may prevent. So the message of a
   successful mount, which is always a warning, stands in for the monitor's first. */
void watches_after_start(struct daemon *daemon, int service, int resource, const char *text)
{
	const struct service_config *config = &daemon->config->services[service];
	struct fact *fact = &daemon->facts.of[service][resource];

	if (config->resources[resource].type != RESOURCE_FILESYSTEM)
		return;
	log_complaint(daemon, config, resource, fact, text);
	facts_verdict(fact, VERDICT_OK, text);
}

void watches_verdict(void *data, int service, int resource, enum verdict verdict, const char *text)
{
	struct core_event event = {.type = CORE_WATCH};
	struct daemon *daemon = data;
	const struct service_config *config = &daemon->config->services[service];
	struct fact *fact = &daemon->facts.of[service][resource];
	struct occasion occasion;
	char lost[FACTS_TEXT_SIZE];

	if (daemon->core && core_is_left_alone(daemon->core, service, resource)) {
		unwatch(daemon, service, resource);
		*fact = (struct fact){0};
		return;
	}
	if (verdict == VERDICT_OK && !*text &&
	    reach_is_lost(daemon, service, resource, lost, sizeof(lost)))
		text = lost;
	if (fact->up && verdict == VERDICT_OK)
		log_complaint(daemon, config, resource, fact, text);
	facts_verdict(fact, verdict, text);
	daemon_set_occasion(&occasion, service, resource, text);
	event.watch.service = service;
	event.watch.resource = resource;
	event.watch.verdict = verdict;
	daemon_step(daemon, &event, &occasion);
}

/* The core wants the facts of the first DRBD resource of a stack only. */
void watches_storage(void *data, int service, int resource, const struct storage *storage)
{
	struct core_event event = {.type = CORE_STORAGE};
	struct daemon *daemon = data;
	const struct service_config *config = &daemon->config->services[service];
	struct fact *fact = &daemon->facts.of[service][resource];

	/* The text of an earlier probe ("not configured") is outdated by these facts. */
	if (!fact->up)
		fact->text[0] = '\0';
	for (int i = 0; i < resource; i++)
		if (config->resources[i].type == RESOURCE_DRBD)
			return;
	event.storage.service = service;
	event.storage.storage = *storage;
	daemon_step(daemon, &event, NULL);
}
