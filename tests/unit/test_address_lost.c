/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The other node gets no answer from the service's address: what the holder makes of it. */
#include "played_daemon.h"

#include "address_reach.h"

static int reaches_others; /* as address_reach_others() tells */
static unsigned looks;

/* In the place of those that ask the network. */
int address_reach_others(const struct address_config *config, struct address_neighbours *neighbours)
{
	(void)config;
	(void)neighbours;
	looks++;
	return reaches_others;
}

int address_reach_answers(const struct address_config *config)
{
	(void)config;
	return 1;
}

int address_reach_gateway(const struct address_config *config)
{
	(void)config;
	return 1;
}

static const char with_address[] =
	"services = ( { name = \"mail\"; nodes = [ \"astapor\", \"braavos\" ];\n"
	"  stack = ( { type = \"address\"; ip = \"192.0.2.25/24\"; interface = \"lo\"; } ); } );\n";

static void begin_as_holder(void)
{
	write_config(with_address);
	played.is_up[0][0] = true;
	begin();
	corosync_connect();
	wait_for_phase(PHASE_ACTIVE);
}

static void hear(const char *unreached)
{
	char bytes[256];

	snprintf(bytes, sizeof(bytes),
		 "ZCSH{\"unreached\": %s, \"service\": \"mail\", \"resource\": \"address\"}",
		 unreached);
	corosync_tell(2, bytes, strlen(bytes));
}

static bool has_looked(void *data)
{
	return looks > *(unsigned *)data && !daemon_->reach.probe;
}

static void check_the_address(void)
{
	played.callbacks->verdict(played.data, 0, 0, VERDICT_OK, "", 0);
}

/* The holder looks whether it reaches others. */
static void hear_and_look(const char *unreached)
{
	unsigned before = looks;

	hear(unreached);
	assert_true(loop_until(daemon_->context.loop, has_looked, &before, WAIT_MS));
	check_the_address();
}

static void who_reaches_nobody_either_is_cut_off(void **state)
{
	(void)state;
	reaches_others = 0;
	begin_as_holder();
	check_the_address();
	assert_false(attention_has("no answer")); /* the other node reaches it */
	hear_and_look("true");
	assert_true(attention_has("braavos gets no answer from 192.0.2.25, and astapor reaches "
				  "no host on that network"));
	hear_and_look("false");
	assert_false(attention_has("no answer"));
}

static void who_reaches_others_knows_that_the_asker_is_cut_off(void **state)
{
	(void)state;
	reaches_others = 1;
	begin_as_holder();
	hear_and_look("true");
	assert_false(attention_has("no answer"));
}

static bool is_alone(void *data)
{
	(void)data;
	return daemon_->reach.of[0][0].alone_ms != 0;
}

static bool has_met(void *data)
{
	(void)data;
	return daemon_->reach.of[0][0].met;
}

static void a_gateway_that_is_lost_needs_no_other_node(void **state)
{
	(void)state;
	reaches_others = 1;
	begin_as_holder();
	assert_true(loop_until(daemon_->context.loop, has_met, NULL, WAIT_MS));
	reaches_others = 0;
	assert_true(loop_until(daemon_->context.loop, is_alone, NULL, WAIT_MS));
	check_the_address();
	assert_false(attention_has("gateway")); /* it may be restarting */
	daemon_->reach.of[0][0].alone_ms -= 60000;
	check_the_address();
	assert_true(attention_has("the gateway no longer answers astapor"));
}

static void what_is_not_told_again_is_forgotten(void **state)
{
	(void)state;
	reaches_others = 0;
	begin_as_holder();
	hear_and_look("true");
	daemon_->reach.of[0][0].unreached_ms -= 30000;
	check_the_address();
	assert_false(attention_has("no answer"));
}

static void nonsense_is_ignored(void **state)
{
	static const char *const messages[] = {
		"ZCSH{\"unreached\": true}",
		"ZCSH{\"unreached\": true, \"service\": 7, \"resource\": [\"address\"]}",
		"ZCSH{\"unreached\": true, \"service\": \"mail\", \"resource\": \"disk\"}",
		"ZCSH{\"unreached\": true, \"service\": \"archive\", \"resource\": \"address\"}",
	};

	(void)state;
	reaches_others = 0;
	begin_as_holder();
	for (unsigned i = 0; i < sizeof(messages) / sizeof(messages[0]); i++)
		corosync_tell(2, messages[i], strlen(messages[i]));
	assert_int_equal(daemon_->reach.of[0][0].unreached_ms, 0);
}

#define STORY(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(who_reaches_nobody_either_is_cut_off),
		STORY(who_reaches_others_knows_that_the_asker_is_cut_off),
		STORY(a_gateway_that_is_lost_needs_no_other_node),
		STORY(what_is_not_told_again_is_forgotten),
		STORY(nonsense_is_ignored),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
