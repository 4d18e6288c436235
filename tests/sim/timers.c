/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The timers of a random cluster: those that setup writes, or any that the configuration accepts.
 */
#include "generator.h"

#include <string.h>

#include "config_settings.h"
#include "failover_times.h"

enum {
	SLOW_BOOT_MS = 120000, /* of a server that tests its memory */
	NEAR_MS = 8000,	       /* for the nodes to notice a fault, and its end */
	RANKS = 4,	       /* as in the core's fence_race.c */
};

/* Mostly short times, which make short schedules; but the limits, too. */
static uint32_t draw_ms(struct generator *generator, uint32_t lowest_ms, uint32_t highest_ms)
{
	unsigned kind = generator_below(generator, 16);

	if (kind < 2)
		return lowest_ms;
	if (kind == 2)
		return highest_ms;
	return (uint32_t)generator_between(
		generator, lowest_ms,
		lowest_ms + ((highest_ms - lowest_ms) >> generator_below(generator, 7)));
}

static uint32_t draw_setting_ms(struct generator *generator, const char *key,
				const struct settings *group)
{
	const struct setting *setting = group->rows;

	while (strcmp(setting->key, key) != 0)
		setting++;
	return draw_ms(generator, (uint32_t)(setting->lowest * 1000),
		       (uint32_t)(setting->highest * 1000));
}

/* Half of the time the setting keeps its value. */
static void vary(struct generator *generator, uint32_t *value_ms, const char *key,
		 const struct settings *group)
{
	if (generator_below(generator, 2))
		*value_ms = draw_setting_ms(generator, key, group);
}

/* Corosync has no limits to speak of. These include its defaults, and what clouds recommend. */
static void draw_corosync(struct generator *generator)
{
	struct sim_cluster *cluster = &generator->scenario->cluster;

	if (generator_below(generator, 2)) {
		cluster->token_ms = draw_ms(generator, 500, 30000);
		cluster->consensus_ms = cluster->token_ms * 6 / 5;
	}
	if (generator_below(generator, 2)) {
		cluster->device_timeout_ms = draw_ms(generator, 2000, 30000);
		cluster->sync_timeout_ms = draw_ms(generator, cluster->device_timeout_ms, 60000);
	}
}

static void draw_settings(struct generator *generator)
{
	const struct settings *root = &config_root_settings, *watchdog = &config_watchdog_settings;
	struct config *config = generator->scenario->config;

	vary(generator, &config->stall_grace_ms, "stall_grace", root);
	vary(generator, &config->fencing_delay_ms, "fencing_delay", root);
	vary(generator, &config->corosync_grace_ms, "corosync_grace", root);
	vary(generator, &config->silence_ms, "silence", root);
	/* Rarely, since the time to run a schedule grows with its heartbeats. */
	if (generator_below(generator, 4) == 0)
		vary(generator, &config->state_interval_ms, "state_interval", root);
	if (config->continue_alone_ms != 0) {
		do
			config->continue_alone_ms =
				draw_setting_ms(generator, "continue_alone_after", root);
		while (config->continue_alone_ms < 2 * config->fencing_delay_ms);
	}
	if (config->watchdog_set) {
		config->watchdog_timeout_ms = draw_setting_ms(generator, "timeout", watchdog);
		config->watchdog_lease_ms = draw_setting_ms(generator, "lease", watchdog);
	}
	for (unsigned i = 0; i < config->service_count; i++)
		vary(generator, &config->services[i].carrier_grace_ms, "carrier_grace",
		     &config_service_settings);
}

/* As `zcsmgr setup --timing patient` does, for one link or two. */
static void set_patient(struct generator *generator)
{
	struct sim_cluster *cluster = &generator->scenario->cluster;
	struct config *config = generator->scenario->config;

	cluster->token_ms = 1000;
	cluster->consensus_ms = 1200;
	cluster->sync_timeout_ms = 6000;
	cluster->drbd_timeout_ms = 2500;
	config->stall_grace_ms = 30000;
	if (config->watchdog_set) {
		config->watchdog_timeout_ms = 35000;
		config->watchdog_lease_ms = generator_below(generator, 2) ? 45000 : 150000;
	}
	for (unsigned i = 0; i < config->service_count; i++)
		config->services[i].carrier_grace_ms = 60000;
}

/* The longest that the nodes wait for each other, if one wait follows the other. */
static uint64_t longest_wait_ms(const struct scenario *scenario)
{
	const struct config *config = scenario->config;
	struct corosync_times times = sim_corosync_times(&scenario->cluster);
	uint64_t wait_ms = (uint64_t)times.token_ms + times.consensus_ms + times.sync_ms;

	if (config->fencing_count > 0)
		wait_ms += RANKS * failover_delay_ms(config, times.token_ms);
	if (config->watchdog_set)
		wait_ms += failover_without_agents_ms(config, &times);
	return wait_ms + config->corosync_grace_ms;
}

void timers_choose(struct generator *generator, enum timers timers)
{
	struct sim_cluster *cluster = &generator->scenario->cluster;
	uint32_t usual_boot_ms = cluster->boot_ms;

	generator->timers = timers;
	if (timers == TIMERS_FAST)
		return;
	if (timers == TIMERS_PATIENT) {
		set_patient(generator);
	} else {
		draw_corosync(generator);
		draw_settings(generator);
	}
	if (generator_below(generator, 2))
		cluster->boot_ms = SLOW_BOOT_MS;
	generator->slower_boot_ms = cluster->boot_ms - usual_boot_ms;
	generator->longer_wait_ms = longest_wait_ms(generator->scenario);
}

/* The least lease follows from sync_timeout, and must still leave time for the vote to move. */
void timers_answer_promptly(struct generator *generator)
{
	struct scenario *scenario = generator->scenario;
	struct corosync_times times;

	scenario->cluster.sync_timeout_ms = SIM_VOTE_MS;
	times = sim_corosync_times(&scenario->cluster);
	scenario->config->watchdog_lease_ms = failover_lease_ms(scenario->config, &times);
	scenario->cluster.sync_timeout_ms = 1000;
}

uint64_t timers_near_one_ms(struct generator *generator)
{
	const struct sim_cluster *cluster = &generator->scenario->cluster;
	const struct config *config = generator->scenario->config;
	const uint64_t timers_ms[] = {
		cluster->boot_ms,
		cluster->token_ms,
		failover_delay_ms(config, cluster->token_ms),
		config->stall_grace_ms,
		config->corosync_grace_ms,
		config->silence_ms,
		config->continue_alone_ms,
		config->watchdog_timeout_ms,
		config->watchdog_lease_ms,
		failover_expiry_ms(config->watchdog_lease_ms, config->watchdog_timeout_ms),
		config->services[0].carrier_grace_ms,
	};
	uint64_t timer_ms =
		timers_ms[generator_below(generator, sizeof(timers_ms) / sizeof(timers_ms[0]))];

	return generator_between(generator, timer_ms > NEAR_MS ? timer_ms - NEAR_MS / 2 : 1,
				 timer_ms + NEAR_MS);
}
