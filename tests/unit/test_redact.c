/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Secrets are removed from texts, and what an administrator needs of these texts stays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "config_guard.h"
#include "config_shown.h"
#include "drbd_tool.h"
#include "redact.h"

#define each(row, rows) for (size_t row = 0; row < sizeof(rows) / sizeof((rows)[0]); row++)

static void test_what_has_the_form_of_a_secret_is_hidden(void **state)
{
	static const char *const cases[][2] = {
		{"run -e POSTGRES_PASSWORD=made,up db", "run -e POSTGRES_PASSWORD=*** db"},
		{"GET 'http://joe:made@up@db:80/x' failed", "GET 'http://***@db:80/*' failed"},
		{"http://joe:made/up@db/", "http://***"},
		{"https://chat.example.org/hooks/made-up: 404", "https://chat.example.org/*** 404"},
		{"mount joe:made-up@nas:/mail", "mount joe:***@nas:/mail"},
		{"{\"api_key\": \"made \\\" up\", \"a\": 1}", "{\"api_key\": \"***\", \"a\": 1}"},
		{"    TOKEN = 'made up'", "    TOKEN = '***'"},
		{"-H 'Authorization: Basic bWFkZQ==' x", "-H 'Authorization: Basic ***' x"},
		{"tool --password made-up --port 1", "tool --password *** --port 1"},
		{"shared-secret \"made up\";", "shared-secret \"***\";"},
		{"password=", "password="},
	};

	(void)state;
	each(i, cases)
	{
		char text[128];

		snprintf(text, sizeof(text), "%s", cases[i][0]);
		redact_text(text);
		assert_string_equal(text, cases[i][1]);
	}
}

static void test_ordinary_messages_stay(void **state)
{
	static const char *const cases[] = {
		"set `token: 3000` in corosync.conf",
		"/etc/corosync/authkey: No such file or directory",
		"postfix@-.service has KillMode=process and PrivateTmp=yes",
		"the password is wrong; write password = \"...\"",
		"Access denied for 'joe'@'db' (using password: YES)",
		"set `net { ping-int 2; }` on [fd00::1]:7788",
	};

	(void)state;
	each(i, cases)
	{
		char text[128];

		snprintf(text, sizeof(text), "%s", cases[i]);
		redact_text(text);
		assert_string_equal(text, cases[i]);
	}
}

static void assert_redacted(const struct resource_config *resource, const char *said,
			    const char *shown)
{
	char text[256];

	snprintf(text, sizeof(text), "%s", said);
	redact_resource(resource, text);
	assert_string_equal(text, shown);
}

static void test_options_of_an_ocf_agent_and_their_parts_are_hidden(void **state)
{
	static const struct resource_config ocf = {
		.type = RESOURCE_OCF,
		.ocf.options = "config=/etc/db.conf\0"
			       "more=start -e DB_PASSWORD=swordfish -pMade1Up\0"
			       "phrase=Made2Up-And-Long\0"
			       "port=5432\0"
			       "url=http://joe:tuna@db/Made3Up\0"};

	(void)state;
	assert_redacted(&ocf, "start: no /etc/db.conf for 5432", "start: no /etc/db.conf for 5432");
	assert_redacted(&ocf, "swordfish, Made1Up, tuna, Made3Up.", "***, ***, ***, ***.");
	assert_redacted(&ocf, "xMade2Up-And-Longx", "x***x");
	assert_redacted(&ocf, "truncated in Made2Up-A", "truncated in ***");
	assert_redacted(&ocf, "And-Long was truncated", "*** was truncated");
}

static void test_a_misspelt_mount_option_is_named_but_no_password(void **state)
{
	static const struct resource_config cifs = {
		.type = RESOURCE_FILESYSTEM,
		.filesystem.options = "noatme,vers=3.0,password=Made1,,Up2Rest,ro"};

	(void)state;
	assert_redacted(&cifs, "noatme, 3.0, Made1, Up2Rest", "noatme, 3.0, ***, ***");
}

static void test_options_of_a_fence_agent_are_hidden(void **state)
{
	static const struct fencing_config fencing = {.option_count = 3,
						      .options = {{"ip", "192.0.2.1"},
								  {"password", "a"},
								  {"ssh_options", "-o X=Made1Up"}}};
	char text[] = "192.0.2.1 has refused a and Made1Up";

	(void)state;
	redact_fencing(&fencing, text);
	assert_string_equal(text, "192.0.2.1 has refused * and ***");
}

static void test_lines_of_drbd_and_corosync_end_before_what_is_unknown(void **state)
{
	static const char *const cases[][2] = {
		{"net { protocol C; ping-int 2; }", "net { protocol C; ping-int 2; }"},
		{"\ttoken: 3000", "\ttoken: 3000"},
		{"c-max-rate 100M; # made up", "c-max-rate 100M; #"},
		{"net { shared-secret 1234; }", "net { shared-secret"},
		{"out-of-sync \"/usr/bin/page 123456\";", "out-of-sync \"/usr/bin/page "},
		{"split-brain \"KEY=x /usr/bin/page\";", "split-brain \""},
		{"  \"made up\";", "  "},
		{"madeup", ""},
	};

	(void)state;
	each(i, cases)
	{
		char text[128];

		snprintf(text, sizeof(text), "%.*s", (int)config_shown_length(cases[i][0]),
			 cases[i][0]);
		assert_string_equal(text, cases[i][1]);
	}
}

static void test_drbdadm_is_not_quoted_quoting_its_file(void **state)
{
	static const struct drbd_result result = {
		.code = 10, .output = "r0.res:7: Token too long >>>made-up...<<<\n"};
	char text[256];

	(void)state;
	drbd_tool_explain(&result, "r0", text, sizeof(text));
	assert_string_equal(text, "r0: exit code 10: r0.res:7: Token too long");
}

static void test_a_readable_file_with_a_password_inside_a_value_is_exposed(void **state)
{
	static struct config config = {.path = "/none", .mode = 0644, .service_count = 1};
	struct resource_config *resource = &config.services[0].resources[0];
	char text[512];

	(void)state;
	config.services[0].resource_count = 1;
	*resource = (struct resource_config){.type = RESOURCE_FILESYSTEM,
					     .filesystem.options = "credentials=/etc/nas"};
	assert_int_equal(config_guard_file(&config, text, sizeof(text)), CONFIG_GUARDED);
	strcpy(resource->filesystem.options, "password=made-up");
	assert_int_equal(config_guard_file(&config, text, sizeof(text)), CONFIG_READABLE);
	*resource = (struct resource_config){.type = RESOURCE_OCF,
					     .ocf.options = "url=http://joe:made-up@db/"};
	assert_int_equal(config_guard_file(&config, text, sizeof(text)), CONFIG_READABLE);
}

static void test_a_readable_file_is_exposed_by_the_names_that_messages_hide(void **state)
{
	static struct config config = {.path = "/none", .mode = 0644, .fencing_count = 1};
	char text[512];

	(void)state;
	config.fencing[0].option_count = 1;
	strcpy(config.fencing[0].options[0].name, "psk");
	assert_int_equal(config_guard_file(&config, text, sizeof(text)), CONFIG_READABLE);
	strcpy(config.fencing[0].options[0].name, "ping_count");
	assert_int_equal(config_guard_file(&config, text, sizeof(text)), CONFIG_GUARDED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_what_has_the_form_of_a_secret_is_hidden),
		cmocka_unit_test(test_ordinary_messages_stay),
		cmocka_unit_test(test_a_readable_file_is_exposed_by_the_names_that_messages_hide),
		cmocka_unit_test(test_options_of_an_ocf_agent_and_their_parts_are_hidden),
		cmocka_unit_test(test_a_misspelt_mount_option_is_named_but_no_password),
		cmocka_unit_test(test_options_of_a_fence_agent_are_hidden),
		cmocka_unit_test(test_lines_of_drbd_and_corosync_end_before_what_is_unknown),
		cmocka_unit_test(test_drbdadm_is_not_quoted_quoting_its_file),
		cmocka_unit_test(test_a_readable_file_with_a_password_inside_a_value_is_exposed),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
