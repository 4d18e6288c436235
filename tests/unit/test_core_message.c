/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages survive the wire, and nothing else passes for one. */
#include "message.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void fill_state(struct message *message)
{
	memset(message, 0, sizeof(*message));
	message->version = message->speaks = MESSAGE_VERSION;
	message->type = MESSAGE_STATE;
	message->leaving = true;
	message->incarnation = 0x1122334455667788;
	message->view = 0x99aabbccddeeff00;
	message->state.sequence = 7;
	message->state.digest = 0xd1;
	message->state.stage = STAGE_RUNNING;
	message->state.stage_service = 1;
	message->state.store_failed = message->state.fence_failed = true;
	message->service_count = CONFIG_SERVICES;
	for (unsigned i = 0; i < CONFIG_SERVICES; i++) {
		struct message_service *service = &message->services[i];

		service->name = 1000 + i;
		service->phase = PHASE_STARTING;
		service->epoch = 5 + i;
		service->state.step = i % 2 ? CORE_NONE : (int)(i % CONFIG_RESOURCES);
		service->state.last_epoch = 4;
		service->state.failures = 3;
		service->state.barred = i % 2;
		service->state.current = !(i % 2);
		service->state.stop_failed = i % 2;
		service->state.stuck = !(i % 2);
		service->state.storage = (struct storage){.known = true,
							  .link = STORAGE_CONNECTED,
							  .disk = STORAGE_UPTODATE,
							  .peer_role = STORAGE_PRIMARY,
							  .percent = 42,
							  .current = 0xc0ffee,
							  .history = {1, 2}};
		service->state.discard = i % 2 ? DISCARD_UNDER_WAY : DISCARD_FAILED;
		service->state.discard_order = 0xabcdef0123456789 + i;
		service->state.carrier = i % 2 ? CARRIER_LOST : CARRIER_OK;
		service->state.until = i % CONFIG_RESOURCES;
		service->state.last_holder = 0xfedcba98 + i;
		service->state.unmet = i % (CORE_NEEDS_UNKNOWN + 1);
		service->state.ldap = i % (CARRIER_OK + 1);
		service->state.restart = i % (RESTART_FAILED + 1);
		service->state.restart_request = 0xfedcba9876543210 + i;
		service->state.preflight = i % (PREFLIGHT_FAILED + 1);
		service->state.preflight_request = 0xdcba9876543210fe + i;
		service->state.stamps = (struct stamps){.own = 0x923456789abcdef0 + i,
							.floor = 0xa1b2c3d4e5f60718 + i,
							.continuous = i % 2,
							.peer = 0xedcba98765432100 + i,
							.rollback = i % (ROLLBACK_RESYNC + 1)};
		service->state.pledge = (struct pledge){
			.given = i & 1, .bound = i & 2, .noted = i & 4, .forgotten = !(i & 4)};
		service->target = (struct core_intent){.sequence = 9, .value = 2};
		service->maintenance = (struct core_intent){.sequence = 11, .value = 1};
	}
	message->standby_count = CORE_NODES;
	for (unsigned i = 0; i < CORE_NODES; i++) {
		message->standby[i].nodeid = i + 1;
		message->standby[i].intent.value = i % 2;
	}
	message->state.watchdog_ms = 10000;
	message->state.lease_ms = 12000;
	message->state.gateway = CARRIER_LOST;
	message->state.alone_after_ms = 60000;
	message->state.replica_lease_ms = 11000;
	message->heard_count = CORE_NODES;
	for (unsigned i = 0; i < CORE_NODES; i++) {
		message->heard[i].nodeid = i + 1;
		message->heard[i].sequence = 100 + i;
	}
}

static void the_largest_state_fits_and_comes_back_the_same(void **state)
{
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];
	size_t size;

	(void)state;
	fill_state(&sent);
	size = message_encode(&sent, bytes);
	print_message("the state of %u services: %zu bytes\n", CONFIG_SERVICES, size);
	assert_true(size < CORE_MESSAGE_SIZE);
	assert_true(message_decode(&received, bytes, size, MESSAGE_VERSION));
	assert_true(received.understood && received.leaving);
	assert_int_equal(received.incarnation, sent.incarnation);
	assert_int_equal(received.view, sent.view);
	assert_int_equal(received.state.stage, STAGE_RUNNING);
	assert_int_equal(received.state.stage_service, 1);
	assert_true(received.state.store_failed && received.state.fence_failed);
	for (unsigned i = 0; i < CONFIG_SERVICES; i++) {
		const struct message_service *got = &received.services[i];

		assert_int_equal(got->name, 1000 + i);
		assert_int_equal(got->state.phase, PHASE_STARTING);
		assert_int_equal(got->state.epoch, 5 + i);
		assert_int_equal(got->state.step, sent.services[i].state.step);
		assert_int_equal(got->state.barred, i % 2);
		assert_int_equal(got->state.storage.percent, 42);
		assert_int_equal(got->state.storage.history[1], 2);
		assert_int_equal(got->target.value, 2);
		assert_int_equal(got->maintenance.sequence, 11);
		assert_int_equal(got->state.discard, sent.services[i].state.discard);
		assert_true(got->state.discard_order == 0xabcdef0123456789 + i);
		assert_int_equal(got->state.carrier, sent.services[i].state.carrier);
		assert_int_equal(got->state.until, i % CONFIG_RESOURCES);
		assert_int_equal(got->state.unmet, sent.services[i].state.unmet);
		assert_int_equal(got->state.restart, sent.services[i].state.restart);
		assert_true(got->state.restart_request == 0xfedcba9876543210 + i);
		assert_int_equal(got->state.preflight, sent.services[i].state.preflight);
		assert_true(got->state.preflight_request == 0xdcba9876543210fe + i);
		assert_true(got->state.stamps.told);
		assert_true(got->state.stamps.floor == 0xa1b2c3d4e5f60718 + i);
		assert_int_equal(got->state.stamps.continuous, i % 2);
		assert_true(got->state.stamps.own == 0x923456789abcdef0 + i);
		assert_true(got->state.stamps.peer == 0xedcba98765432100 + i);
		assert_int_equal(got->state.stamps.rollback, i % (ROLLBACK_RESYNC + 1));
		assert_int_equal(got->state.last_holder, 0xfedcba98 + i);
		assert_memory_equal(&got->state.pledge, &sent.services[i].state.pledge,
				    sizeof(struct pledge));
	}
	assert_int_equal(received.standby[15].nodeid, 16);
	assert_int_equal(received.state.watchdog_ms, 10000);
	assert_int_equal(received.state.lease_ms, 12000);
	assert_int_equal(received.heard[15].sequence, 115);
	assert_int_equal(received.state.gateway, CARRIER_LOST);
	assert_int_equal(received.state.alone_after_ms, 60000);
	assert_int_equal(received.state.replica_lease_ms, 11000);
}

/* Version 5 has a power-off time for each node, and lacks the gateway, continue_alone_after and
   `needs`. */
static void version_5_keeps_its_layout(void **state)
{
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];
	size_t sixth, size;

	(void)state;
	fill_state(&sent);
	sent.version = 6;
	sixth = message_encode(&sent, bytes);
	sent.version = 5;
	size = message_encode(&sent, bytes);
	assert_int_equal(size, sixth + CORE_NODES * (size_t)12 - 5 - CONFIG_SERVICES);
	assert_true(message_decode(&received, bytes, size, 5));
	assert_int_equal(received.service_count, CONFIG_SERVICES);
	assert_int_equal(received.state.gateway, CARRIER_UNKNOWN);
	assert_int_equal(received.state.alone_after_ms, 0);
	assert_int_equal(received.state.replica_lease_ms, 0);
}

/* A daemon of version 5 would drop the whole message, and take its sender for hung. */
static void version_5_names_no_resource_beyond_the_eighth(void **state)
{
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];

	(void)state;
	fill_state(&sent);
	sent.version = 5;
	for (unsigned i = 0; i < CONFIG_SERVICES; i++) {
		sent.services[i].state.step = (int)i;
		sent.services[i].state.until = i;
	}
	assert_true(message_decode(&received, bytes, message_encode(&sent, bytes), 5));
	for (unsigned i = 0; i < CONFIG_SERVICES; i++) {
		assert_int_equal(received.services[i].state.step, i < 8 ? (int)i : CORE_NONE);
		assert_int_equal(received.services[i].state.until, i < 8 ? i : 7);
	}
}

/* Older versions reject a header with more services, and ignore what follows a state. */
static void older_versions_are_told_of_the_first_services(void **state)
{
	enum { COUNT_AT = 4 + 4 + 8 + 8 };
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];
	size_t size;

	(void)state;
	fill_state(&sent);
	sent.version = 4;
	sent.state.stage_service = CONFIG_SERVICES - 1;
	size = message_encode(&sent, bytes);
	assert_int_equal(bytes[COUNT_AT], FEW_SERVICES);
	assert_true(message_decode(&received, bytes, size, 4));
	assert_true(received.understood);
	assert_int_equal(received.service_count, FEW_SERVICES);
	assert_int_equal(received.services[FEW_SERVICES - 1].state.carrier, CARRIER_LOST);
	assert_int_equal(received.state.stage_service, 0);
	/* This version decodes all services, even from a message of the older one. */
	assert_true(message_decode(&received, bytes, size, MESSAGE_VERSION));
	assert_int_equal(received.service_count, CONFIG_SERVICES);
	assert_int_equal(received.state.stage_service, CONFIG_SERVICES - 1);
	assert_int_equal(received.services[CONFIG_SERVICES - 1].name, 1000 + CONFIG_SERVICES - 1);
	assert_false(message_decode(&received, bytes, size - 1, MESSAGE_VERSION));
}

/* This version has no lease. A daemon of protocol 3 sends it until it has heard all its peers. */
static void a_state_of_version_1_is_understood(void **state)
{
	enum { VERSION_AT = 4, ADDED_SINCE = 4 + 4 + 1 };
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];
	size_t size;

	(void)state;
	fill_state(&sent);
	sent.service_count = sent.heard_count = 0;
	sent.speaks = 3;
	size = message_encode(&sent, bytes) - ADDED_SINCE;
	bytes[VERSION_AT] = 1;
	assert_true(message_decode(&received, bytes, size, MESSAGE_VERSION));
	assert_true(received.understood && received.leaving);
	assert_int_equal(received.speaks, 3);
	assert_int_equal(received.standby[15].nodeid, 16);
	assert_int_equal(received.state.watchdog_ms, 0);
}

static void version_3_tells_nothing_of_carriers_and_agents(void **state)
{
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];

	(void)state;
	fill_state(&sent);
	sent.version = sent.speaks = 3;
	assert_true(
		message_decode(&received, bytes, message_encode(&sent, bytes), MESSAGE_VERSION));
	assert_int_equal(received.services[1].state.discard, DISCARD_UNDER_WAY);
	assert_int_equal(received.services[1].state.carrier, CARRIER_UNKNOWN);
	assert_true(received.state.store_failed && !received.state.fence_failed);
}

static void a_message_cut_anywhere_is_none(void **state)
{
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];
	size_t size;

	(void)state;
	fill_state(&sent);
	size = message_encode(&sent, bytes);
	for (size_t i = 0; i < size; i++)
		assert_false(message_decode(&received, bytes, i, MESSAGE_VERSION));
}

static void an_acquire_carries_its_proofs(void **state)
{
	struct message sent = {.version = MESSAGE_VERSION,
			       .type = MESSAGE_ACQUIRE,
			       .incarnation = 1,
			       .service_count = 1,
			       .epoch = 12,
			       .cleared_count = 2,
			       .cleared = {{2, CLEARANCE_FENCED}, {3, CLEARANCE_RELEASED}}};
	struct message received;
	uint8_t bytes[CORE_MESSAGE_SIZE];

	(void)state;
	assert_true(
		message_decode(&received, bytes, message_encode(&sent, bytes), MESSAGE_VERSION));
	assert_int_equal(received.epoch, 12);
	assert_int_equal(received.cleared_count, 2);
	assert_int_equal(received.cleared[0].nodeid, 2);
	assert_int_equal(received.cleared[0].clearance, CLEARANCE_FENCED);
}

static void an_order_to_discard_names_both_copies(void **state)
{
	struct message sent = {.version = MESSAGE_VERSION,
			       .type = MESSAGE_DISCARD,
			       .incarnation = 1,
			       .service_count = 1,
			       .nodeid = 2,
			       .seen = {0xa1e6778831bd008a, 0x8cd0c5ee6036105e}};
	struct message received;
	uint8_t bytes[CORE_MESSAGE_SIZE];

	(void)state;
	assert_true(
		message_decode(&received, bytes, message_encode(&sent, bytes), MESSAGE_VERSION));
	assert_int_equal(received.nodeid, 2);
	assert_true(received.seen.lost == sent.seen.lost && received.seen.kept == sent.seen.kept);
	sent.service_count = 0;
	assert_false(
		message_decode(&received, bytes, message_encode(&sent, bytes), MESSAGE_VERSION));
}

static void of_a_newer_version_the_header_is_understood(void **state)
{
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];
	size_t size;

	(void)state;
	fill_state(&sent);
	size = message_encode(&sent, bytes);
	bytes[4] = MESSAGE_VERSION + 1;
	assert_true(message_decode(&received, bytes, size, MESSAGE_VERSION));
	assert_false(received.understood);
	assert_int_equal(received.services[3].epoch, 8);
	assert_int_equal(received.services[3].phase, PHASE_STARTING);
}

static void values_out_of_range_are_refused(void **state)
{
	struct message sent, received;
	uint8_t bytes[CORE_MESSAGE_SIZE];
	size_t size;

	(void)state;
	fill_state(&sent);
	sent.services[0].phase = (enum core_phase)9;
	size = message_encode(&sent, bytes);
	assert_false(message_decode(&received, bytes, size, MESSAGE_VERSION));
	fill_state(&sent);
	sent.services[0].state.storage.link = (enum storage_link)9;
	size = message_encode(&sent, bytes);
	assert_false(message_decode(&received, bytes, size, MESSAGE_VERSION));
	fill_state(&sent);
	sent.services[0].state.storage.percent = 101;
	size = message_encode(&sent, bytes);
	assert_false(message_decode(&received, bytes, size, MESSAGE_VERSION));
	fill_state(&sent);
	sent.incarnation = 0;
	size = message_encode(&sent, bytes);
	assert_false(message_decode(&received, bytes, size, MESSAGE_VERSION));
	fill_state(&sent);
	sent.type = (enum message_type)99;
	size = message_encode(&sent, bytes);
	assert_false(message_decode(&received, bytes, size, MESSAGE_VERSION));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_largest_state_fits_and_comes_back_the_same),
		cmocka_unit_test(version_5_keeps_its_layout),
		cmocka_unit_test(version_5_names_no_resource_beyond_the_eighth),
		cmocka_unit_test(older_versions_are_told_of_the_first_services),
		cmocka_unit_test(a_state_of_version_1_is_understood),
		cmocka_unit_test(version_3_tells_nothing_of_carriers_and_agents),
		cmocka_unit_test(a_message_cut_anywhere_is_none),
		cmocka_unit_test(an_acquire_carries_its_proofs),
		cmocka_unit_test(an_order_to_discard_names_both_copies),
		cmocka_unit_test(of_a_newer_version_the_header_is_understood),
		cmocka_unit_test(values_out_of_range_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
