/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The DRBD driver, with scripts instead of drbdadm and drbdsetup. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "driver.h"
#include "folder.h"

static char folder[64];

static void write_tool(const char *name, const char *script)
{
	folder_write(folder, name, 0755, "#!/bin/sh\n%s\n", script);
}

static int set_up(void **state)
{
	char path[256];

	(void)state;
	folder_make(folder);
	snprintf(path, sizeof(path), "%s:/usr/sbin:/usr/bin:/sbin:/bin", folder);
	return setenv("PATH", path, 1);
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(folder);
	return 0;
}

/* Another daemon on the same host, as in a test or a container, has its own run directory. */
static void test_marks_are_in_the_run_directory(void **state)
{
	static const struct resource_config resource = {.type = RESOURCE_DRBD,
							.drbd.resources = "optzimbra"};
	struct driver_context context = {.resource = &resource,
					 .deadline_ms = monotonic_ms() + 20000};
	char path[128];

	(void)state;
	write_tool("drbdsetup", "echo 'exists -'");
	write_tool("drbdadm", "exit 10");
	driver_run_directory = folder;
	assert_int_equal(drbd_driver.start(&context), OUTCOME_FAILED);
	snprintf(path, sizeof(path), "%s/optzimbra.bringing-up", folder);
	assert_int_equal(access(path, F_OK), 0);
}

/* The output is that of drbd-utils 9.22, for good metadata with another node id. */
static void test_a_failed_attach_has_the_kernels_reason_and_no_advice_to_erase(void **state)
{
	static const struct resource_config resource = {.type = RESOURCE_DRBD,
							.drbd.resources = "optzimbra"};
	struct driver_context context = {.resource = &resource,
					 .deadline_ms = monotonic_ms() + 20000};

	(void)state;
	write_tool("drbdsetup", "echo 'exists -'");
	write_tool("drbdadm",
		   "cat >&2 <<END\n"
		   "0: Failure: (119) No valid meta-data signature found.\n\n"
		   "\t==> Use 'drbdadm create-md res' to initialize meta-data area. <==\n\n"
		   "additional info from kernel:\nambiguous node id: meta-data: 1, config: 0\n\n"
		   "END\nexit 1");
	driver_run_directory = folder;
	assert_int_equal(drbd_driver.start(&context), OUTCOME_FAILED);
	assert_string_equal(
		context.text,
		"optzimbra: exit code 1: 0: Failure: (119) No valid meta-data "
		"signature found. (kernel: ambiguous node id: meta-data: 1, config: 0)");
}

/* Writes tools that report such a copy, and that log a forced promotion. */
static void pretend_copy(const char *link, const char *disk)
{
	char script[1024];

	snprintf(script, sizeof(script),
		 "case $1 in get-gi) echo "
		 "00000000000000AA:0000000000000000:0000000000000000:0000000000000000:1:1:0;;\n"
		 "*) echo 'exists resource name:optzimbra role:Secondary suspended:no'\n"
		 "echo 'exists connection name:optzimbra peer-node-id:1 conn-name:braavos "
		 "connection:%s role:Unknown'\n"
		 "echo 'exists device name:optzimbra volume:0 minor:0 disk:%s'\n"
		 "echo 'exists -';; esac",
		 link, disk);
	write_tool("drbdsetup", script);
	snprintf(script, sizeof(script),
		 "case $1 in primary) echo \"$*\" >>%s/forced;; get-gi) exec drbdsetup get-gi;; "
		 "*) echo DRBD_KERNEL_VERSION_CODE=0x09020a;; esac",
		 folder);
	write_tool("drbdadm", script);
}

static enum outcome start_by_force(uint64_t generation)
{
	static const struct resource_config resource = {.type = RESOURCE_DRBD,
							.drbd.resources = "optzimbra"};
	struct driver_context context = {
		.resource = &resource, .deadline_ms = monotonic_ms() + 20000, .number = generation};

	driver_run_directory = folder;
	return drbd_driver.start(&context);
}

static bool is_forced(void)
{
	char path[128], line[64] = "";
	FILE *file;

	snprintf(path, sizeof(path), "%s/forced", folder);
	file = fopen(path, "r");
	if (!file)
		return false;
	assert_non_null(fgets(line, sizeof(line), file));
	fclose(file);
	assert_string_equal(line, "primary --force optzimbra\n");
	return true;
}

static void test_only_the_chosen_outdated_copy_is_forced(void **state)
{
	(void)state;
	pretend_copy("Connecting", "Outdated");
	assert_int_equal(start_by_force(0xab), OUTCOME_FAILED);
	pretend_copy("Connected", "Outdated");
	assert_int_equal(start_by_force(0xaa), OUTCOME_FAILED);
	pretend_copy("Connecting", "Inconsistent");
	assert_int_equal(start_by_force(0xaa), OUTCOME_FAILED);
	assert_false(is_forced());
	pretend_copy("Connecting", "Outdated");
	assert_int_equal(start_by_force(0xaa), OUTCOME_OK);
	assert_true(is_forced());
}

/* The next attempt had no time to be answered. */
static void test_the_last_refusal_is_told(void **state)
{
	static const struct resource_config resource = {.type = RESOURCE_DRBD,
							.drbd.resources = "optzimbra"};
	struct driver_context context = {.resource = &resource,
					 .deadline_ms = monotonic_ms() + 4000};

	(void)state;
	pretend_copy("Connected", "UpToDate");
	folder_write(
		folder, "drbdsetup", 0755,
		"#!/bin/sh\n"
		"if [ $1 != primary ]; then\n"
		"echo 'exists resource name:optzimbra role:Secondary suspended:no'\n"
		"echo 'exists -'; exit; fi\n"
		"[ -e %s/asked ] && exec sleep 100\n"
		"touch %s/asked\n"
		"echo 'State change failed: (-1) Multiple primaries not allowed by config' >&2\n"
		"exit 11\n",
		folder, folder);
	assert_int_equal(drbd_driver.start(&context), OUTCOME_FAILED);
	assert_non_null(strstr(context.text, "DRBD still sees the peer as Primary"));
}

/* Writes tools of a DRBD 8.4 that refuses a disconnect, and then shows the link `afterwards`.
   A connect always works. */
static void pretend_refused_disconnect(const char *afterwards)
{
	folder_write(folder, "link", 0644, "Connecting\n");
	folder_write(folder, "drbdsetup", 0755,
		     "#!/bin/sh\n"
		     "if [ $1 = get-gi ]; then\n"
		     "printf '%%016X:%%016X:%%016X:%%016X:1:1:0\\n' 170 0 0 0; exit; fi\n"
		     "read link <%s/link\n"
		     "echo 'exists resource name:optzimbra role:Secondary suspended:no'\n"
		     "[ $link = StandAlone ] || echo \"exists connection name:optzimbra "
		     "conn-name:peer connection:$link role:Unknown\"\n"
		     "echo 'exists device name:optzimbra volume:0 minor:0 disk:UpToDate'\n"
		     "[ $link != Connected ] || echo 'exists peer-device name:optzimbra "
		     "conn-name:peer volume:0 replication:Established peer-disk:UpToDate'\n"
		     "echo 'exists -'\n",
		     folder);
	folder_write(
		folder, "drbdadm", 0755,
		"#!/bin/sh\n"
		"case $1 in\n"
		"disconnect) echo %s >%s/link\n"
		"echo 'optzimbra: Failure: (162) Invalid configuration request' >&2; exit 10;;\n"
		"connect) echo Connected >%s/link;;\n"
		"get-gi) exec drbdsetup get-gi;;\n"
		"*) echo DRBD_KERNEL_VERSION_CODE=0x08040b;;\n"
		"esac\n",
		afterwards, folder, folder);
}

/* A failed handshake makes DRBD StandAlone between the driver's query and its disconnect. */
static void test_a_refused_disconnect_fails_only_if_the_connection_remains(void **state)
{
	static const struct resource_config resource = {.type = RESOURCE_DRBD,
							.drbd.resources = "optzimbra"};
	enum outcome (*const operations[])(struct driver_context *) = {
		drbd_driver.hold, drbd_driver.invalidate, drbd_driver.discard};

	(void)state;
	driver_run_directory = folder;
	for (size_t i = 0; i < sizeof(operations) / sizeof(*operations); i++) {
		struct driver_context context = {.resource = &resource,
						 .deadline_ms = monotonic_ms() + 20000,
						 .number = 0xaa};

		pretend_refused_disconnect("Connecting");
		assert_int_equal(operations[i](&context), OUTCOME_FAILED);
		assert_non_null(strstr(context.text, "(162)"));

		pretend_refused_disconnect("StandAlone");
		assert_int_equal(operations[i](&context), OUTCOME_OK);
		assert_string_equal(context.text, "");
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_marks_are_in_the_run_directory, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(
			test_a_failed_attach_has_the_kernels_reason_and_no_advice_to_erase, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(test_only_the_chosen_outdated_copy_is_forced,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_the_last_refusal_is_told, set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			test_a_refused_disconnect_fails_only_if_the_connection_remains, set_up,
			tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
