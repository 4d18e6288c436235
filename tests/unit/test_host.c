/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Compares facts of several hosts, and checks the findings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "folder.h"
#include "host.h"
#include "host_digest.h"
#include "host_same_files.h"

/* ---- digests -------------------------------------------------------------------------------- */

static const struct host_key key = {.words = {0x0706050403020100, 0x0f0e0d0c0b0a0908}};

/* The first test vectors published with SipHash. */
static void the_digest_is_siphash(void **state)
{
	const uint8_t bytes[] = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14};

	(void)state;
	assert_true(host_digest(&key, bytes, 0) == 0x726fdb47dd0e0e31);
	assert_true(host_digest(&key, bytes, 1) == 0x74f839c593dc67fd);
	assert_true(host_digest(&key, bytes, 15) == 0xa129ca6149be45e5);
}

static const char *digest_of(const char *const *lines)
{
	static char texts[2][HOST_DIGEST_SIZE];
	static unsigned turn;
	struct host_lines sum = {0};

	turn = !turn;
	for (; *lines; lines++)
		host_lines_add(&sum, &key, *lines);
	host_lines_write(&sum, texts[turn]);
	return texts[turn];
}

static void comments_and_white_space_do_not_count(void **state)
{
	static const char *const file[] = {"a  b\n", "c\n", NULL};
	static const char *const alike[] = {"# with a remark\n", "\tc\r\n", "\n", "a\tb", NULL};
	static const char *const other[] = {"a b\n", "d\n", NULL};
	static const char *const twice[] = {"a b\n", "c\n", "c\n", NULL};
	static const char *const empty[] = {"  # nothing\n", "\n", NULL};

	(void)state;
	assert_string_equal(digest_of(file), digest_of(alike));
	assert_string_not_equal(digest_of(file), digest_of(other));
	assert_string_not_equal(digest_of(file), digest_of(twice));
	assert_string_equal(digest_of(empty), "");
}

static void only_regular_files_are_read_and_secret_ones_only_with_a_key(void **state)
{
	const struct host_key secret = {.words = {1, 2}, .secret = true};
	char folder[64], pattern[80], fifo[80];
	struct host_same_files found;

	(void)state;
	folder_make(folder);
	snprintf(pattern, sizeof(pattern), "%s/*", folder);
	snprintf(fifo, sizeof(fifo), "%s/fifo", folder);
	assert_int_equal(mkfifo(fifo, 0644), 0);
	folder_write(folder, "public", 0644, "a\nb\n");
	folder_write(folder, "private", 0600, "hunter2");
	found = host_same_files_read(&key, pattern);
	assert_int_equal(found.files.count, 1);
	assert_int_equal(found.secret, 1);
	found = host_same_files_read(&secret, pattern);
	assert_int_equal(found.files.count, 2);
	folder_write(folder, "public", 0644, "b\na\n"); /* in pg_hba.conf, the order matters */
	assert_true(host_same_files_read(&secret, pattern).files.sum != found.files.sum);
	folder_remove(folder);
}

/* ---- comparisons ---------------------------------------------------------------------------- */

static json_t *findings;

/* hosts is JSON with single quotes. */
static void compare(const char *hosts)
{
	char text[1024];
	json_error_t error;
	json_t *json;

	snprintf(text, sizeof(text), "%s", hosts);
	for (char *at = text; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	json = json_loads(text, 0, &error);

	if (!json)
		fail_msg("%s", error.text);
	json_decref(findings);
	findings = host_compare(json);
	json_decref(json);
}

static int forget(void **state)
{
	(void)state;
	json_decref(findings);
	findings = NULL;
	return 0;
}

/* Expects a finding: "error! ids of user zimbra: ...". The exclamation mark means that it breaks a
   failover. */
static void expect(size_t index, const char *begin)
{
	const json_t *one = json_array_get(findings, index);
	char line[2048];

	assert_non_null(one);
	snprintf(line, sizeof(line), "%s%s %s: %s",
		 json_string_value(json_object_get(one, "finding")),
		 json_object_get(one, "breaks") ? "!" : "",
		 json_string_value(json_object_get(one, "object")),
		 json_string_value(json_object_get(one, "text")));
	if (strncmp(line, begin, strlen(begin)) != 0)
		fail_msg("'%s' expected, not '%s'", begin, line);
}

static void equal_facts_are_no_finding(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'user.zimbra': '1:1', 'file.limits': ''}, 'clock': -0.1},"
		" 'braavos': {'facts': {'user.zimbra': '1:1', 'file.limits': ''}, 'clock': 0.8}}");
	assert_int_equal(json_array_size(findings), 0);
}

static void different_ids_break_a_takeover(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'user.zimbra': '998:998', 'group.postdrop': '90'}},"
		" 'braavos': {'facts': {'user.zimbra': '997:998', 'group.postdrop': ''}},"
		" 'volantis': {'facts': {'user.zimbra': '998:998'}}}");
	assert_int_equal(json_array_size(findings), 2);
	expect(0, "error! ids of user zimbra: 998:998 on astapor, volantis, 997:998 on braavos. ");
	expect(1, "error! id of group postdrop: 90 on astapor, none on braavos. ");
}

static void a_user_who_is_missing_breaks_a_takeover(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'user.postgres': '109:117', 'all.users': 'yes'}},"
		" 'braavos': {'facts': {'all.users': 'yes'}}, 'volantis': {'facts': {}}}");
	assert_int_equal(json_array_size(findings), 1);
	expect(0, "error! ids of user postgres: 109:117 on astapor, none on braavos. Files");
}

static void a_finding_about_a_file_does_not_show_its_digest(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'file.sudoers': 'aa', 'file.crontab': 'bb'}},"
		" 'braavos': {'facts': {'file.sudoers': '', 'file.crontab': 'cc'}}}");
	assert_int_equal(json_array_size(findings), 2);
	expect(0, "error! Zimbra's sudoers: missing on braavos. ");
	expect(1, "warning Zimbra's crontab: differs between astapor and braavos. ");
	compare("{'lys': {'facts': {'file.crontab': ''}}, 'astapor': {'facts': {'file.crontab': "
		"'bb'}}, 'braavos': {'facts': {'file.crontab': 'cc'}}}");
	expect(0, "warning Zimbra's crontab: differs between astapor and braavos; "
		  "missing on lys. ");
}

/* With different keys, all digests differ. */
static void files_are_not_compared_without_a_common_key(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'file.authkey': 'aa', 'file.crontab': 'bb'}},"
		" 'braavos': {'facts': {'file.authkey': '', 'file.crontab': 'cc'}}}");
	assert_int_equal(json_array_size(findings), 1);
	expect(0, "warning /etc/corosync/authkey: missing on braavos. ");
}

static void a_finding_about_a_version_names_the_program(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'version.corosync': '3.1.7', 'version.zcsmgr': '0.1'}},"
		" 'braavos': {'facts': {'version.corosync': '3.1.8', 'version.zcsmgr': '0.2'}}}");
	assert_int_equal(json_array_size(findings), 2);
	expect(0, "warning version of corosync: 3.1.7 on astapor, 3.1.8 on braavos. ");
	expect(1, "warning version of zcsmgr: 0.1 on astapor, 0.2 on braavos. ");
}

static void all_packages_share_one_finding(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'package.zimbra-core': '10.1', 'package.zimbra-mta': '10',"
		"                       'package.zimbra-spell': '3'}},"
		" 'braavos': {'facts': {'package.zimbra-core': '10.0', 'package.zimbra-mta': "
		"'10'}}}");
	assert_int_equal(json_array_size(findings), 1);
	expect(0, "warning Zimbra's packages: 2 differ: zimbra-core (10.1 on astapor, 10.0 on "
		  "braavos); zimbra-spell (3 on astapor, none on braavos). Install");
}

static void a_clock_that_is_ahead_is_named(void **state)
{
	(void)state;
	compare("{'astapor': {'clock': 0.1}, 'braavos': {'clock': 61.2}}");
	assert_int_equal(json_array_size(findings), 1);
	expect(0, "warning clock: braavos is 61 s ahead of astapor. ");
	assert_null(json_object_get(json_array_get(findings, 0), "risk"));
	compare("{'astapor': {'clock': 0.1}, 'braavos': {'clock': 3601.2}}");
	expect(0, "warning clock: braavos is 60 min ahead of astapor. ");
	assert_non_null(json_object_get(json_array_get(findings, 0), "risk"));
}

/* From another version of zcsmgr, or from a compromised machine. */
static void a_volume_group_is_active_on_one_node_alone(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'volumes.vgmail': 'active'}},"
		" 'braavos': {'facts': {'boot.zcsmgr': 'enabled'}}}");
	assert_int_equal(json_array_size(findings), 0);
	compare("{'astapor': {'facts': {'volumes.vgmail': 'active'}},"
		" 'braavos': {'facts': {'volumes.vgmail': 'active'}}}");
	expect(0, "error volume group vgmail: active on astapor, braavos, but only one node");
}

static void an_older_node_is_left_out_of_same_files(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'same./etc/a': 'aa'}}, 'braavos': {'facts': {}},"
		" 'volantis': {'facts': {'same./etc/a': ''}}}");
	expect(0, "warning file /etc/a: missing on volantis. ");
}

static void unknown_facts_are_ignored(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'moon.phase': 'new', 'user.zimbra': 7, 'user.': 'x'},"
		"             'clock': 'noon'},"
		" 'braavos': {'facts': {'moon.phase': 'old', 'user.zimbra': []}, 'clock': []},"
		" 'volantis': {'facts': 'none'}, 'lys': 4}");
	assert_int_equal(json_array_size(findings), 0);
}

static void control_characters_of_other_hosts_are_removed(void **state)
{
	(void)state;
	compare("{'astapor': {'facts': {'user.x\\nERROR': '\\u001b[2J'}},"
		" 'braavos': {'facts': {'user.x\\nERROR': 'b'}}}");
	expect(0, "error! ids of user x ERROR:  [2J on astapor, b on braavos. ");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_digest_is_siphash),
		cmocka_unit_test(comments_and_white_space_do_not_count),
		cmocka_unit_test_teardown(equal_facts_are_no_finding, forget),
		cmocka_unit_test_teardown(different_ids_break_a_takeover, forget),
		cmocka_unit_test_teardown(a_user_who_is_missing_breaks_a_takeover, forget),
		cmocka_unit_test_teardown(a_finding_about_a_file_does_not_show_its_digest, forget),
		cmocka_unit_test_teardown(files_are_not_compared_without_a_common_key, forget),
		cmocka_unit_test_teardown(a_finding_about_a_version_names_the_program, forget),
		cmocka_unit_test_teardown(all_packages_share_one_finding, forget),
		cmocka_unit_test_teardown(a_clock_that_is_ahead_is_named, forget),
		cmocka_unit_test_teardown(a_volume_group_is_active_on_one_node_alone, forget),
		cmocka_unit_test(only_regular_files_are_read_and_secret_ones_only_with_a_key),
		cmocka_unit_test_teardown(an_older_node_is_left_out_of_same_files, forget),
		cmocka_unit_test_teardown(unknown_facts_are_ignored, forget),
		cmocka_unit_test_teardown(control_characters_of_other_hosts_are_removed, forget),
	};

	return cmocka_run_group_tests_name("host", tests, NULL, NULL);
}
