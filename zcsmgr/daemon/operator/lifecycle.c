/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lifecycle.h"

#include <signal.h>

#include "clocks.h"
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

static void consider_ready(struct lifecycle *lifecycle)
{
	struct core_status status;
	bool probed = false;

	if (lifecycle->ready)
		return;
	if (lifecycle->context->core) {
		core_status(lifecycle->context->core, monotonic_ms(), &status);
		probed = is_probed(&status);
	}
	if (!probed && monotonic_ms() < lifecycle->started_ms + READY_MS)
		return;
	lifecycle->ready = true;
	notify("READY=1");
}

/* "zimbra: active on astapor" */
static void format_status(struct lifecycle *lifecycle, char *text, size_t size)
{
	struct core_status status;
	struct situation situation;

	overview_situation(lifecycle->overview, &situation);
	status.connected = false;
	status.service_count = 0;
	if (lifecycle->context->core)
		core_status(lifecycle->context->core, situation.now_ms, &status);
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

void lifecycle_notify(struct lifecycle *lifecycle)
{
	char line[256];

	consider_ready(lifecycle);
	problems_follow(lifecycle->problems);
	if (lifecycle->context->core && lifecycle->update->record_count == 0)
		return; /* the status line is unchanged */
	format_status(lifecycle, line, sizeof(line));
	notify_status(line);
}

/* ---- the pulse ------------------------------------------------------------------------------ */

static void set_pulse(struct lifecycle *lifecycle);

/* Runs in the main loop. If the loop hangs, the service manager gets no WATCHDOG=1 and restarts the
 * daemon. */
static void on_pulse(void *data)
{
	struct lifecycle *lifecycle = data;

	notify("WATCHDOG=1");
	lifecycle_notify(lifecycle);
	if (monotonic_ms() < lifecycle->ending_until_ms)
		notify(MORE_TIME);
	set_pulse(lifecycle);
}

static void set_pulse(struct lifecycle *lifecycle)
{
	uint64_t wait_ms = notify_watchdog_ms() / 3;

	if (!lifecycle->ready || lifecycle->ending_until_ms != 0)
		wait_ms = BUSY_PULSE_MS;
	if (wait_ms != 0 && !lifecycle->pulse.handle)
		timer_arm(lifecycle->context->loop, QB_LOOP_MED, &lifecycle->pulse, wait_ms,
			  on_pulse, lifecycle);
}

/* ---- signals -------------------------------------------------------------------------------- */

/* The longest possible shutdown: all services may have to stop, one after another. */
static uint64_t shutdown_timeout_ms(const struct config *config)
{
	uint64_t sum_ms = SHUTDOWN_MARGIN_MS;

	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].resource_count; j++)
			sum_ms += config_longest_stop_ms(&config->services[i].resources[j]);
	return sum_ms;
}

static void detach(void *data)
{
	const struct core_event event = {.type = CORE_DETACH};
	struct lifecycle *lifecycle = data;

	timer_disarm(lifecycle->context->loop, &lifecycle->announcing);
	context_step(lifecycle->context, &event, NULL);
}

/* To the other nodes a restart looks like a crash, and would raise an alert. The core may end this
   daemon at once, so the announcement has to be delivered first. */
static void announce_restart(struct lifecycle *lifecycle)
{
	context_send(lifecycle->context, (struct peer_message){.kind = PEER_RESTART});
	timer_arm(lifecycle->context->loop, QB_LOOP_HIGH, &lifecycle->announcing, ANNOUNCE_MS,
		  detach, lifecycle);
}

void lifecycle_receive_restart(struct lifecycle *lifecycle, uint32_t sender)
{
	if (sender != lifecycle->context->settings.nodeid)
		problems_expect_restart(lifecycle->problems);
	else if (lifecycle->announcing.handle)
		detach(lifecycle);
}

static void begin_shutdown(struct lifecycle *lifecycle, enum core_event_type type)
{
	struct core_event event = {.type = type};

	notify("STOPPING=1");
	lifecycle->hands_over = type == CORE_SHUTDOWN;
	lifecycle->ending_until_ms =
		monotonic_ms() + shutdown_timeout_ms(lifecycle->context->config);
	problems_expect_shutdown(lifecycle->problems);
	notify(MORE_TIME);
	if (!lifecycle->context->core) {
		lifecycle->context->stop(lifecycle->context->daemon);
		return;
	}
	if (type == CORE_DETACH && cluster_connected(lifecycle->context->cluster))
		announce_restart(lifecycle);
	else
		context_step(lifecycle->context, &event, NULL);
	timer_disarm(lifecycle->context->loop, &lifecycle->pulse);
	set_pulse(lifecycle);
}

static int32_t on_signal(int32_t number, void *data)
{
	struct lifecycle *lifecycle = data;

	if (lifecycle->context->left)
		return 0;
	switch (number) {
	case SIGTERM:
	case SIGINT:
		if (lifecycle->ending_until_ms == 0)
			begin_shutdown(lifecycle, CORE_SHUTDOWN);
		break;
	case SIGUSR1:
		begin_shutdown(lifecycle, CORE_DETACH);
		break;
	case SIGUSR2:
		debug_log_switch(lifecycle->debug_log, !lifecycle->debug_log->on);
		break;
	case SIGHUP:
		if (lifecycle->context->core)
			commands_reload(lifecycle->commands);
		break;
	}
	return 0;
}

/* ---- startup and shutdown ------------------------------------------------------------------- */

int lifecycle_open(struct lifecycle *lifecycle)
{
	static const int numbers[] = {SIGTERM, SIGINT, SIGUSR1, SIGUSR2, SIGHUP};

	lifecycle->started_ms = monotonic_ms();
	for (unsigned i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		if (qb_loop_signal_add(lifecycle->context->loop, QB_LOOP_HIGH, numbers[i],
				       lifecycle, on_signal, NULL) != 0)
			return -1;
	set_pulse(lifecycle);
	return 0;
}

void lifecycle_close(struct lifecycle *lifecycle)
{
	timer_disarm(lifecycle->context->loop, &lifecycle->pulse);
	timer_disarm(lifecycle->context->loop, &lifecycle->announcing);
}
