/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The reasons that the core gives for a service, between two messages of a one-node cluster. */
#include "core.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { NODEID = 1, PID = 10, QUEUE = 64, NOW_MS = 1000 };

/* Operations and writes succeed at once. Messages wait in a queue until the test delivers them. */
struct cluster {
	struct core *core;
	struct {
		uint8_t bytes[CORE_MESSAGE_SIZE];
		size_t size;
	} messages[QUEUE];
	unsigned sent, delivered;
	struct core_status status;
};

static void step(struct cluster *cluster, struct core_event event)
{
	static struct core_update update;
	struct core_event results[QUEUE] = {event};

	for (unsigned done = 0, count = 1; done < count; done++) {
		results[done].now_ms = NOW_MS;
		core_step(cluster->core, &results[done], &update);
		assert_true(cluster->sent + update.message_count <= QUEUE);
		assert_true(count + update.operation_count < QUEUE);
		for (unsigned i = 0; i < update.message_count; i++) {
			memcpy(cluster->messages[cluster->sent].bytes, update.messages[i].bytes,
			       update.messages[i].size);
			cluster->messages[cluster->sent++].size = update.messages[i].size;
		}
		for (unsigned i = 0; i < update.operation_count; i++) {
			bool probe = update.operations[i].operation == OPERATION_PROBE;

			results[count++] = (struct core_event){
				.type = CORE_OPERATION,
				.operation = {.id = update.operations[i].id,
					      .outcome = probe ? OUTCOME_DOWN : OUTCOME_OK}};
		}
		if (update.store != 0)
			results[count++] = (struct core_event){
				.type = CORE_STORED,
				.stored = {.sequence = update.store, .ok = true}};
	}
	core_status(cluster->core, NOW_MS, &cluster->status);
}

static void deliver_all(struct cluster *cluster)
{
	while (cluster->delivered < cluster->sent) {
		unsigned next = cluster->delivered++;

		step(cluster,
		     (struct core_event){.type = CORE_MESSAGE,
					 .message = {.nodeid = NODEID,
						     .pid = PID,
						     .bytes = cluster->messages[next].bytes,
						     .size = cluster->messages[next].size}});
	}
}

static void boot(struct cluster *cluster, void *memory)
{
	static const struct config config = {
		.state_interval_ms = 1000,
		.service_count = 1,
		.services = {{.name = "mail",
			      .node_count = 1,
			      .nodes = {"astapor"},
			      .resource_count = 1,
			      .resources = {{.type = RESOURCE_FILESYSTEM}}}}};
	static const struct core_settings settings = {
		.nodeid = NODEID, .node_count = 1, .nodes = {{NODEID, "astapor"}}};
	static const struct core_durable durable;
	const struct core_ring ring = {.nodeid = NODEID, .seq = 8};
	const struct core_member member = {.nodeid = NODEID, .pid = PID};

	cluster->core = core_init(memory, &config, &settings, &durable);
	step(cluster, (struct core_event){.type = CORE_CONNECTED, .connected = {7}});
	step(cluster, (struct core_event){.type = CORE_MEMBERS,
					  .members = {.members = &member, .member_count = 1}});
	step(cluster,
	     (struct core_event){
		     .type = CORE_RING,
		     .ring = {.ring = ring, .nodeids = &member.nodeid, .nodeid_count = 1}});
	step(cluster,
	     (struct core_event){.type = CORE_QUORUM, .quorum = {.quorate = true, .ring = ring}});
	deliver_all(cluster);
}

/* The node's claim ends only when its own state message is delivered. */
static void the_end_of_a_stop_is_reported_as_a_release(void **state)
{
	static struct cluster cluster;
	const struct core_service_status *mail = &cluster.status.services[0];
	void *memory = calloc(1, core_size());

	(void)state;
	assert_non_null(memory);
	boot(&cluster, memory);
	assert_int_equal(mail->phase, PHASE_ACTIVE);

	step(&cluster,
	     (struct core_event){.type = CORE_COMMAND, .command = {.verb = CORE_VERB_STOP}});
	assert_int_equal(mail->phase, PHASE_STOPPED);
	assert_int_equal(mail->why_count, 2);
	assert_int_equal(mail->why[0].code, REASON_WHY_STOPPED);
	assert_int_equal(mail->why[1].code, REASON_RELEASED);
	assert_int_equal(mail->why[1].node, NODEID);

	deliver_all(&cluster);
	assert_int_equal(mail->holder, 0);
	assert_int_equal(mail->why_count, 1);
	assert_int_equal(mail->why[0].code, REASON_WHY_STOPPED);
	free(memory);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_end_of_a_stop_is_reported_as_a_release),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
