/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The daemon logs when a service stops being served, and when it is served again. */
#include "played_daemon.h"

#include "clocks.h"
#include "field.h"

/* The newest event of an outage that is in memory; to be freed. NULL: none. */
static json_t *newest(void)
{
	json_auto_t *events =
		journal_history(daemon_->context.journal, NULL, JOURNAL_RECORDS, SIZE_MAX, NULL);

	for (size_t i = json_array_size(events); i-- > 0;)
		if (strstr(field_text(json_array_get(events, i), "code"), "OUTAGE"))
			return json_incref(json_array_get(events, i));
	return NULL;
}

static bool is_newest(void *code)
{
	json_auto_t *event = newest();

	return field_is(event, "code", code);
}

/* Waits for that event, and returns the beginning of its outage. */
static uint64_t began_ms(const char *code, const char *bound)
{
	json_auto_t *event = NULL;

	if (!loop_until(daemon_->context.loop, is_newest, (void *)code, WAIT_MS))
		fail_msg("%s is not logged", code);
	event = newest();
	assert_string_equal(field_text(event, "bound"), bound);
	return (uint64_t)(field_number(event, "boot_ms") - field_number(event, "number"));
}

static void report_disk(enum storage_role role, bool suspended)
{
	const struct storage storage = {.known = true,
					.configured = true,
					.suspended = suspended,
					.role = role,
					.peer_role = STORAGE_SECONDARY,
					.disk = STORAGE_UPTODATE,
					.peer_disk = STORAGE_UPTODATE,
					.link = STORAGE_CONNECTED};

	played.callbacks->storage(played.data, 0, 0, &storage);
}

static void begin_served(void)
{
	write_config(with_drbd);
	begin();
	corosync_connect();
	wait_for("probe zimbra/filesystem");
	report_disk(STORAGE_SECONDARY, false);
	began_ms("OUTAGE_ENDED", "at least");
}

static void suspend(bool suspended)
{
	report_disk(STORAGE_PRIMARY, suspended);
}

static void writes_hang_from_the_last_heartbeat_of_a_peer_that_died(void **state)
{
	uint64_t heard_ms;

	(void)state;
	begin_served();
	pass(500);
	heard_ms = monotonic_ms() - 400;
	outages_node_lost(&daemon_->outages, 400);
	suspend(true);
	assert_in_range(began_ms("OUTAGE", ""), heard_ms, heard_ms + 200);
}

static void a_harmless_warning_does_not_lengthen_the_outage(void **state)
{
	uint64_t served_ms;

	(void)state;
	begin_served();
	played.callbacks->verdict(played.data, 0, 1, VERDICT_OK, "95 % full", 0);
	pass(300);
	served_ms = monotonic_ms();
	suspend(true);
	assert_true(began_ms("OUTAGE", "") >= served_ms);
}

static void an_open_outage_is_not_pushed_out_of_memory(void **state)
{
	uint64_t began;
	char code[16];

	(void)state;
	begin_served();
	suspend(true);
	began = began_ms("OUTAGE", "");
	for (unsigned i = 0; i <= JOURNAL_RECORDS; i++) {
		snprintf(code, sizeof(code), "EVENT_%u", i);
		records_note(&daemon_->context, REASON_INFO, code, NULL, "an event", NULL);
	}
	assert_in_range(began_ms("OUTAGE", ""), began - 200, began + 200);
}

static void the_rate_limit_drops_no_end_and_no_beginning(void **state)
{
	(void)state;
	begin_served();
	for (unsigned i = 0; i < 30; i++) {
		suspend(true);
		assert_true(is_newest("OUTAGE"));
		suspend(false);
		assert_true(is_newest("OUTAGE_ENDED"));
	}
}

/* ---- the gateway: these tests make up the core's status, and do not run the daemon's loop -----
 */

enum { ACTIVE = 1 << 0, STANDBY = 1 << 1 };

static void begin_pair(void)
{
	write_config("services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
		     "  stack = ( { type = \"filesystem\"; device = \"/dev/sdz1\";\n"
		     "              directory = \"/srv\"; fstype = \"ext4\"; } ); } );\n");
	begin();
	corosync_connect();
	began_ms("OUTAGE_POSSIBLE", "at least");
}

/* without_gateway: ACTIVE, STANDBY, both or none. */
static void observe(enum core_phase phase, unsigned without_gateway)
{
	struct core_status status = {
		.connected = true,
		.settled = true,
		.node_count = 2,
		.nodes = {{.nodeid = 1, .self = true}, {.nodeid = 2, .present = true}},
		.service_count = 1,
		.services = {{.phase = phase, .holder = 1}},
	};
	struct core_service_status *service = &status.services[0];
	struct situation situation;

	for (unsigned i = 0; i < status.node_count; i++)
		if (without_gateway & (1U << i))
			service->why[service->why_count++] =
				(struct reason){.code = REASON_WHY_GATEWAY, .node = i + 1};
	overview_situation(&daemon_->overview, &situation);
	situation.status = &status;
	outages_follow(&daemon_->outages, &situation);
}

static void a_router_that_restarts_is_no_outage(void **state)
{
	uint64_t events;

	(void)state;
	begin_pair();
	observe(PHASE_ACTIVE, 0);
	events = journal_count(daemon_->context.journal);
	observe(PHASE_ACTIVE, ACTIVE); /* the active node is the first to miss the router */
	observe(PHASE_ACTIVE, ACTIVE | STANDBY);
	observe(PHASE_ACTIVE, ACTIVE); /* and the last to find it again */
	observe(PHASE_ACTIVE, 0);
	assert_int_equal(journal_count(daemon_->context.journal), events);
}

static void a_lost_uplink_is_an_outage_from_its_beginning(void **state)
{
	uint64_t lost_ms;

	(void)state;
	begin_pair();
	observe(PHASE_ACTIVE, 0);
	lost_ms = monotonic_ms();
	while (!is_newest("OUTAGE") && monotonic_ms() < lost_ms + WAIT_MS) {
		observe(PHASE_ACTIVE, ACTIVE);
		usleep(100 * 1000);
	}
	assert_true(is_newest("OUTAGE"));
	assert_in_range(began_ms("OUTAGE", ""), lost_ms - 1000, lost_ms + 1000);
}

static void a_start_without_the_gateway_does_not_end_an_outage(void **state)
{
	(void)state;
	begin_pair();
	observe(PHASE_ACTIVE, 0);
	observe(PHASE_STARTING, 0);
	observe(PHASE_ACTIVE, ACTIVE);
	assert_true(is_newest("OUTAGE"));
	observe(PHASE_ACTIVE, 0);
	assert_true(is_newest("OUTAGE_ENDED"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(writes_hang_from_the_last_heartbeat_of_a_peer_that_died),
		TEST(a_harmless_warning_does_not_lengthen_the_outage),
		TEST(an_open_outage_is_not_pushed_out_of_memory),
		TEST(the_rate_limit_drops_no_end_and_no_beginning),
		TEST(a_router_that_restarts_is_no_outage),
		TEST(a_lost_uplink_is_an_outage_from_its_beginning),
		TEST(a_start_without_the_gateway_does_not_end_an_outage),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
