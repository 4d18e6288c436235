/* SPDX-License-Identifier: GPL-2.0-or-later */
/* 'needs' of a service in zcsmgr.conf. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "config_file.h"

#define NEEDS(units) "needs = [ " units " ];"

#if ZCSMGR_SYSTEMD

#define UNIT "{ type = \"systemd\"; unit = \"named\"; }"
#define VIP  "{ type = \"address\"; ip = \"10.0.0.9/8\"; interface = \"eth0\"; }"
#define SERVICE(name, node, resource)                                                              \
	"}, { name = \"" name "\"; nodes = [ \"" node "\" ]; stack = ( " resource " ); "

static void units_get_their_suffix_and_are_in_the_digest(void **state)
{
	static const char *const lines[] = {"", NEEDS("\"named\""), NEEDS("\"named.service\""),
					    NEEDS("\"named\", \"nfs-client.target\"")};
	uint8_t digests[4][CONFIG_DIGEST_SIZE];

	(void)state;
	for (unsigned i = 0; i < 4; i++) {
		accept_with(FAILBACK, lines[i], NULL);
		memcpy(digests[i], config->digest, CONFIG_DIGEST_SIZE);
	}
	assert_int_equal(config->services[0].needs_count, 2);
	assert_string_equal(config->services[0].needs[0], "named.service");
	assert_string_equal(config->services[0].needs[1], "nfs-client.target");
	assert_memory_not_equal(digests[1], digests[0], CONFIG_DIGEST_SIZE);
	assert_memory_equal(digests[1], digests[2], CONFIG_DIGEST_SIZE);
	assert_memory_not_equal(digests[1], digests[3], CONFIG_DIGEST_SIZE);
}

static void wrong_lists_are_refused(void **state)
{
	static const struct refusal list[] = {
		{FAILBACK, "needs = \"named\";", "'needs' must be a list", "write needs = [", 0},
		{FAILBACK, NEEDS("\"a\", \"a.service\""), "'needs' has 'a.service' twice",
		 "remove one", 0},
		{FAILBACK, NEEDS("\"srv.mount\""), "'srv.mount'", "name a service or a target", 0},
		{FAILBACK, NEEDS("\"getty@\""), "is the template", "name an instance", 0},
		{FAILBACK, NEEDS("1, 2, 3, 4, 5, 6, 7, 8, 9"), "'needs' has 9 elements",
		 "at most 8", 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
}

static void a_needed_unit_is_in_no_stack_of_the_same_node(void **state)
{
	static const char fix[] = "remove it from 'needs' or from the stack";
	static const struct refusal list[] = {
		{FAILBACK, SERVICE("b", "astapor", UNIT) NEEDS("\"named\""),
		 "service 'b' needs 'named.service' on every node, but the stack of 'b'", fix, 0},
		{FAILBACK, NEEDS("\"named\"") SERVICE("b", "braavos", UNIT),
		 "service 'zimbra' needs 'named.service' on every node, but the stack of 'b'", fix,
		 0},
		{FAILBACK,
		 SERVICE("b", "astapor", UNIT) SERVICE("c", "astapor", VIP) NEEDS("\"named\""),
		 "service 'c' needs 'named.service' on every node, but the stack of 'b'", fix, 0},
	};

	(void)state;
	ALL_ARE_REFUSED(list);
	accept_with(FAILBACK, NEEDS("\"named\"") SERVICE("b", "volantis", UNIT), NULL);
}

#else

static void it_is_refused_without_libsystemd(void **state)
{
	(void)state;
	assert_true(is_refused(&(struct refusal){FAILBACK, NEEDS("\"named\""),
						 "built without libsystemd", "rebuild", 0}));
}

#endif

int main(void)
{
	const struct CMUnitTest tests[] = {
#if ZCSMGR_SYSTEMD
		cmocka_unit_test(units_get_their_suffix_and_are_in_the_digest),
		cmocka_unit_test(wrong_lists_are_refused),
		cmocka_unit_test(a_needed_unit_is_in_no_stack_of_the_same_node),
#else
		cmocka_unit_test(it_is_refused_without_libsystemd),
#endif
	};

	return cmocka_run_group_tests(tests, NULL, forget_config);
}
