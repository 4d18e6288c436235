/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes of Corosync's node list, and members of the process group that are not daemons. */
#include "core.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

static const struct core_ring ring = {.nodeid = 1, .seq = 8};

static const struct core_member daemons[] = {{.nodeid = 1, .pid = 10}, {.nodeid = 2, .pid = 20}};
static struct core_update update;
static uint64_t now_ms = 1000;

static void step(struct core *core, struct core_event *event)
{
	event->now_ms = now_ms;
	core_step(core, event, &update);
}

/* Both nodes are in the ring, and the group has these members. */
static void join(struct core *core, const struct core_member *members, unsigned count)
{
	static const uint32_t nodeids[] = {1, 2};
	struct core_event connected = {.type = CORE_CONNECTED, .connected = {7}};
	struct core_event group = {.type = CORE_MEMBERS,
				   .members = {.members = members,
					       .joined = members,
					       .member_count = count,
					       .joined_count = count}};
	struct core_event totem = {.type = CORE_RING,
				   .ring = {.ring = ring, .nodeids = nodeids, .nodeid_count = 2}};

	step(core, &connected);
	step(core, &group);
	step(core, &totem);
}

static void a_node_that_is_listed_after_it_has_joined_is_here(void **state)
{
	static struct config config = {.state_interval_ms = 1000};
	static const struct core_durable durable;
	static struct core_status status;
	struct core_settings settings = {
		.nodeid = 1, .node_count = 1, .nodes = {{1, "astapor"}, {2, "braavos"}}};
	struct core_event tick = {.type = CORE_TICK};
	void *memory = calloc(1, core_size());
	struct core *core;

	(void)state;
	assert_non_null(memory);
	core = core_init(memory, &config, &settings, &durable);
	join(core, daemons, 2);
	settings.node_count = 2;
	core_settings(core, &settings);
	step(core, &tick);
	core_status(core, 1000, &status);
	assert_int_equal(status.node_count, 2);
	assert_true(status.nodes[0].member && status.nodes[0].present);
	assert_true(status.nodes[1].member && status.nodes[1].present);
	free(memory);
}

/* Delivers what that node's daemon has just sent to both daemons, and then their answers. */
static void multicast(struct core *cores[2], unsigned sender, const struct core_update *sent)
{
	for (unsigned i = 0; i < sent->message_count; i++) {
		struct core_update *answers = calloc(2, sizeof(*answers));
		struct core_event event = {.type = CORE_MESSAGE,
					   .message = {.nodeid = daemons[sender].nodeid,
						       .pid = daemons[sender].pid,
						       .bytes = sent->messages[i].bytes,
						       .size = sent->messages[i].size}};

		for (unsigned node = 0; node < 2; node++) {
			step(cores[node], &event);
			answers[node] = update;
		}
		for (unsigned node = 0; node < 2; node++)
			multicast(cores, node, &answers[node]);
		free(answers);
	}
}

static void exchange_heartbeats(struct core *cores[2])
{
	static struct core_update sent;

	for (unsigned turn = 0; turn < 10; turn++, now_ms += 500) {
		step(cores[turn % 2], &(struct core_event){.type = CORE_TICK});
		sent = update;
		multicast(cores, turn % 2, &sent);
	}
}

static void assert_hears_both(struct core *core)
{
	static struct core_status status;

	core_status(core, now_ms, &status);
	assert_true(status.nodes[0].heard && status.nodes[1].heard);
}

/* After an aborted sync, Corosync on astapor alone may still list a former daemon of braavos. */
static void a_dead_process_in_the_group_does_not_hide_the_daemon(void **state)
{
	static const struct core_member dead = {.nodeid = 2, .pid = 15, .reason = CORE_PROCDOWN};
	static struct config config = {.state_interval_ms = 1000};
	static const struct core_durable durable;
	const struct core_member listed[] = {daemons[0], dead, daemons[1]};
	struct core_event removed = {
		.type = CORE_MEMBERS,
		.members = {.members = daemons, .member_count = 2, .left = &dead, .left_count = 1}};
	void *memory[2] = {calloc(1, core_size()), calloc(1, core_size())};
	struct core *cores[2];

	(void)state;
	for (unsigned i = 0; i < 2; i++) {
		struct core_settings settings = {.nodeid = daemons[i].nodeid,
						 .node_count = 2,
						 .nodes = {{1, "astapor"}, {2, "braavos"}}};

		cores[i] = core_init(memory[i], &config, &settings, &durable);
	}
	join(cores[0], listed, 3);
	join(cores[1], daemons, 2);
	exchange_heartbeats(cores);
	assert_hears_both(cores[0]);
	assert_hears_both(cores[1]);

	step(cores[0], &removed);
	assert_hears_both(cores[0]);
	free(memory[0]);
	free(memory[1]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_is_listed_after_it_has_joined_is_here),
		cmocka_unit_test(a_dead_process_in_the_group_does_not_hide_the_daemon),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
