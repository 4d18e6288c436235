/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long a command waits for a service. */
#include "command_wait.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static uint64_t timeout_s_with(enum resource_type type)
{
	static struct service_config config = {
		.resource_count = 1,
		.resources = {{.start_timeout_ms = 360 * 1000, .stop_timeout_ms = 100 * 1000}}};
	static const struct service service = {.config = &config};

	config.resources[0].type = type;
	return (command_timeout_ms(&service) - command_timeout_ms(NULL)) / 1000;
}

/* Otherwise `move` would report a failure while the start is still allowed to succeed. */
static void a_command_outlasts_zimbras_longest_crash_recovery(void **state)
{
	(void)state;
	assert_int_equal(timeout_s_with(RESOURCE_ZIMBRA), 3600 + 100);
	assert_int_equal(timeout_s_with(RESOURCE_SYSTEMD), 360 + 100);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_outlasts_zimbras_longest_crash_recovery),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
