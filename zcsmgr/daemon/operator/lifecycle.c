/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lifecycle.h"

#include <signal.h>

#include "clocks.h"
#include "daemon.h"
#include "notify.h"
#include "situation.h"
#include "text.h"

enum {
	READY_MS = 10000,
	BUSY_PULSE_MS = 1000,	    /* notification interval during startup and shutdown */
	ANNOUNCE_MS = 200,	    /* timeout for the delivery of the restart announcement */
	SHUTDOWN_MARGIN_MS = 60000, /* added to the stop timeouts of all resources */
};

#define MORE_TIME "EXTEND_TIMEOUT_USEC=15000000" /* extends the stop timeout */

/* ---- the service manager -------------------------------------------------------------------- */

static bool is_probed(const struct core_status *status)
{
	unsigned self = 0;

	while (self < status->node_count && !status->nodes[self].self)
		self++;
	for (unsigned i = 0; i < status->service_count; i++)
		if (self == status->node_count ||
		    status->services[i].phase_of[self] == PHASE_UNKNOWN)
			return false;
	return true;
}

static void consider_ready(struct daemon *daemon)
{
	struct core_status status;
	bool probed = false;

	if (daemon->lifecycle.ready)
		return;
	if (daemon->core) {
		core_status(daemon->core, monotonic_ms(), &status);
		probed = is_probed(&status);
	}
	if (!probed && monotonic_ms() < daemon->lifecycle.started_ms + READY_MS)
		return;
	daemon->lifecycle.ready = true;
	notify("READY=1");
}

/* "zimbra: active on astapor" */
static void format_status(struct daemon *daemon, char *text, size_t size)
{
	struct core_status status;
	struct situation situation;

	daemon_situation(daemon, &situation);
	status.connected = false;
	status.service_count = 0;
	if (daemon->core)
		core_status(daemon->core, situation.now_ms, &status);
	text[0] = '\0';
	if (!status.connected)
		text_append(text, size, "%s",
			    situation.problem ? situation.problem : "not connected to Corosync");
	for (unsigned i = 0; i < status.service_count; i++) {
		const char *holder =
			situation_node_name(situation.settings, status.services[i].holder);

		text_join(text, size, "; ", "%s: %s%s%s", situation.config->services[i].name,
			  situation_phase_name(status.services[i].phase), holder ? " on " : "",
			  holder ? holder : "");
	}
}

void lifecycle_tell(struct daemon *daemon)
{
	char line[256];

	consider_ready(daemon);
	problems_follow(daemon);
	if (daemon->core && daemon->update.record_count == 0)
		return; /* the status line is unchanged */
	format_status(daemon, line, sizeof(line));
	notify_status(line);
}

/* ---- the pulse ------------------------------------------------------------------------------ */

static void set_pulse(struct daemon *daemon);

/* Runs in the main loop. If the loop hangs, the service manager gets no WATCHDOG=1 and restarts the
 * daemon. */
static void on_pulse(void *data)
{
	struct daemon *daemon = data;

	notify("WATCHDOG=1");
	lifecycle_tell(daemon);
	if (monotonic_ms() < daemon->lifecycle.ending_until_ms)
		notify(MORE_TIME);
	set_pulse(daemon);
}

static void set_pulse(struct daemon *daemon)
{
	uint64_t wait_ms = notify_watchdog_ms() / 3;

	if (!daemon->lifecycle.ready || daemon->lifecycle.ending_until_ms != 0)
		wait_ms = BUSY_PULSE_MS;
	if (wait_ms != 0 && !daemon->lifecycle.pulse.handle)
		timer_arm(daemon->loop, QB_LOOP_MED, &daemon->lifecycle.pulse, wait_ms, on_pulse,
			  daemon);
}

/* ---- signals -------------------------------------------------------------------------------- */

/* The longest possible shutdown: all services may have to stop, one after another. */
static uint64_t shutdown_timeout_ms(const struct config *config)
{
	uint64_t sum_ms = SHUTDOWN_MARGIN_MS;

	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].resource_count; j++)
			sum_ms += config->services[i].resources[j].stop_timeout_ms;
	return sum_ms;
}

static void detach(void *data)
{
	const struct core_event event = {.type = CORE_DETACH};
	struct daemon *daemon = data;

	timer_disarm(daemon->loop, &daemon->lifecycle.announcing);
	daemon_step(daemon, &event, NULL);
}

/* To the other nodes a restart looks like a crash, and would raise an alert. The core may end this
   daemon at once, so the announcement has to be delivered first. */
static void announce_restart(struct daemon *daemon)
{
	comparison_send(daemon, json_pack("{s:b}", "restart", true));
	timer_arm(daemon->loop, QB_LOOP_HIGH, &daemon->lifecycle.announcing, ANNOUNCE_MS, detach,
		  daemon);
}

void lifecycle_take_restart(struct daemon *daemon, uint32_t sender)
{
	if (sender != daemon->settings.nodeid)
		problems_expect_restart(daemon);
	else if (daemon->lifecycle.announcing.handle)
		detach(daemon);
}

static void begin_shutdown(struct daemon *daemon, enum core_event_type type)
{
	struct core_event event = {.type = type};

	notify("STOPPING=1");
	daemon->lifecycle.hands_over = type == CORE_SHUTDOWN;
	daemon->lifecycle.ending_until_ms = monotonic_ms() + shutdown_timeout_ms(daemon->config);
	notify(MORE_TIME);
	if (!daemon->core) {
		daemon_stop(daemon);
		return;
	}
	if (type == CORE_DETACH && cluster_connected(daemon->cluster))
		announce_restart(daemon);
	else
		daemon_step(daemon, &event, NULL);
	timer_disarm(daemon->loop, &daemon->lifecycle.pulse);
	set_pulse(daemon);
}

static int32_t on_signal(int32_t number, void *data)
{
	struct daemon *daemon = data;

	if (daemon->left)
		return 0;
	switch (number) {
	case SIGTERM:
	case SIGINT:
		if (daemon->lifecycle.ending_until_ms == 0)
			begin_shutdown(daemon, CORE_SHUTDOWN);
		break;
	case SIGUSR1:
		begin_shutdown(daemon, CORE_DETACH);
		break;
	case SIGUSR2:
		debug_log_switch(daemon, !daemon->debug_log.on);
		break;
	case SIGHUP:
		if (daemon->core)
			commands_reload(daemon);
		break;
	}
	return 0;
}

/* ---- startup and shutdown ------------------------------------------------------------------- */

int lifecycle_open(struct daemon *daemon)
{
	static const int numbers[] = {SIGTERM, SIGINT, SIGUSR1, SIGUSR2, SIGHUP};

	daemon->lifecycle.started_ms = monotonic_ms();
	for (unsigned i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (qb_loop_signal_add(daemon->loop, QB_LOOP_HIGH, numbers[i], daemon, on_signal,
				       NULL) != 0)
			return -1;
	set_pulse(daemon);
	return 0;
}

void lifecycle_close(struct daemon *daemon)
{
	timer_disarm(daemon->loop, &daemon->lifecycle.pulse);
	timer_disarm(daemon->loop, &daemon->lifecycle.announcing);
}
