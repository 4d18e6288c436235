/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A DRBD 9 resource with a third replica, as astapor sees it. Scripts play drbdadm and drbdsetup.
   The third replica, meereen, has the lowest node id; the near peer, braavos, has 1. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "drbd.h"
#include "drbd_disk.h"
#include "drbd_near.h"
#include "folder.h"
#include "replica.h"
#include "text.h"

#define PEER(id, name, link, replication, disk)                                                    \
	"exists connection name:r0 peer-node-id:" #id " conn-name:" name " connection:" link       \
	" role:Secondary\nexists peer-device name:r0 peer-node-id:" #id " conn-name:" name         \
	" volume:0 replication:" replication " peer-disk:" disk " peer-client:no\n"
#define IN_SYNC(id, name) PEER(id, name, "Connected", "Established", "UpToDate")
#define LOST(id, name)	  PEER(id, name, "Connecting", "Off", "DUnknown")
#define ALONE(id, name)	  PEER(id, name, "StandAlone", "Off", "DUnknown")

#define GENERATIONS(current, bitmap)                                                               \
	"00000000000000" current ":00000000000000" bitmap ":0000000000000000:0000000000000000"

static char folder[64];
static struct service_config service;
static struct driver_context context;
static struct drbd_disk disk;

static int set_up(void **state)
{
	char path[256];

	(void)state;
	folder_make(folder);
	driver_run_directory = folder;
	service = (struct service_config){
		.node_count = 2,
		.nodes = {"astapor", "braavos"},
		.resource_count = 1,
		.resources = {{.type = RESOURCE_DRBD, .drbd.resources = "r0"}}};
	context = (struct driver_context){.service = &service,
					  .resource = service.resources,
					  .node = "astapor",
					  .deadline_ms = monotonic_ms() + 60000};
	folder_write(folder, "calls", 0644, "%s", "");
	folder_write(folder, "show", 0644, "%s", "");
	folder_write(folder, "gi", 0644, GENERATIONS("A0", "00") "\n");
	folder_write(
		folder, "drbdsetup", 0755,
		"#!/bin/sh\ncd %s\ncase $1 in\n"
		"events2) cat events;;\nshow|status) cat $1;;\n"
		"get-gi) [ $3 = 1 ] && cat gi;;\n"
		"*) echo \"drbdsetup $*\" >>calls; [ $1 != connect ] || cp connected events;;\n"
		"esac\n",
		folder);
	folder_write(folder, "drbdadm", 0755,
		     "#!/bin/sh\ncd %s\ncase $1 in\n"
		     "--version) echo DRBD_KERNEL_VERSION_CODE=0x09020a;;\n"
		     "-v) cat dump;;\nsh-dev) ;;\n*) echo \"drbdadm $*\" >>calls;;\nesac\n",
		     folder);
	snprintf(path, sizeof(path), "%s:/usr/sbin:/usr/bin:/sbin:/bin", folder);
	return setenv("PATH", path, 1);
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(folder);
	return 0;
}

static void write_events(const char *file, const char *role, const char *peers)
{
	folder_write(folder, file, 0644,
		     "exists resource name:r0 role:%s suspended:no\n"
		     "exists device name:r0 volume:0 minor:0 disk:UpToDate\n%sexists -\n",
		     role, peers);
}

static struct storage with_peers(const char *peers)
{
	struct storage storage;

	write_events("events", "Secondary", peers);
	assert_true(drbd_disk_query(&context, &disk));
	drbd_disk_storage(&disk, &storage);
	return storage;
}

static struct storage after(const char *events)
{
	struct storage storage;

	drbd_events_feed(&disk.resources[0], events, strlen(events));
	drbd_disk_storage(&disk, &storage);
	return storage;
}

/* The calls that have changed something. */
static void assert_calls(const char *expected)
{
	char path[128], calls[512] = "";
	FILE *file;

	snprintf(path, sizeof(path), "%s/calls", folder);
	file = fopen(path, "r");
	assert_non_null(file);
	calls[fread(calls, 1, sizeof(calls) - 1, file)] = '\0';
	fclose(file);
	assert_string_equal(calls, expected);
}

/* ---- what the core learns ------------------------------------------------------------------- */

static void test_the_link_is_that_to_the_near_peer(void **state)
{
	static const char *const thirds[] = {
		LOST(0, "meereen") IN_SYNC(1, "braavos"),
		PEER(0, "meereen", "Connected", "Ahead", "Outdated") IN_SYNC(1, "Braavos"),
		IN_SYNC(1, "braavos.example.org")
			PEER(0, "meereen", "Connected", "SyncSource", "Inconsistent"),
		LOST(0, "braavos.backup.example.org") IN_SYNC(1, "braavos"),
	};

	(void)state;
	for (size_t i = 0; i < sizeof(thirds) / sizeof(thirds[0]); i++) {
		struct storage storage = with_peers(thirds[i]);

		assert_int_equal(storage.link, STORAGE_CONNECTED);
		assert_int_equal(storage.peer_disk, STORAGE_UPTODATE);
		assert_false(storage.syncing);
		/* So a fence-peer call about the third replica is not taken for one about braavos.
		 */
		assert_int_equal(storage.diskless, 1U << 0);
	}
	assert_int_equal(with_peers(IN_SYNC(0, "meereen") ALONE(1, "braavos")).link,
			 STORAGE_STANDALONE);
	assert_int_equal(with_peers(IN_SYNC(0, "meereen") LOST(1, "braavos")).peer_disk,
			 STORAGE_DISK_UNKNOWN);
}

static void test_only_the_near_peer_begins_and_ends_a_split_brain(void **state)
{
	(void)state;
	with_peers(ALONE(0, "meereen") ALONE(1, "braavos"));
	assert_false(after("call helper name:r0 peer-node-id:0 helper:split-brain\n").split_brain);
	assert_true(after("call helper name:r0 peer-node-id:1 helper:split-brain\n").split_brain);
	assert_true(after(IN_SYNC(0, "meereen")).split_brain);
}

static void test_the_third_replica_does_not_replace_a_deleted_near_peer(void **state)
{
	(void)state;
	assert_int_equal(with_peers(IN_SYNC(1, "other-name")).link, STORAGE_CONNECTED);
	with_peers(IN_SYNC(0, "meereen") IN_SYNC(1, "braavos"));
	drbd_near_remember(&disk.resources[0]);
	assert_int_equal(after("destroy connection name:r0 peer-node-id:1\n").link,
			 STORAGE_STANDALONE);
	assert_int_equal(with_peers(IN_SYNC(0, "meereen")).link, STORAGE_STANDALONE);
	assert_int_equal(drbd_driver.reconnect(&context), OUTCOME_FAILED);
	assert_non_null(strstr(context.text, "no connection to braavos; run `drbdadm adjust r0`"));
	assert_calls("");
}

static void test_one_of_several_resources_has_a_third_replica(void **state)
{
	(void)state;
	with_peers(IN_SYNC(1, "braavos"));
	disk.resources[disk.count++] = disk.resources[0];
	assert_int_equal(after(LOST(0, "meereen")).diskless, 1U << 0);
	disk.resources[1].peers[0].id = 0; /* there braavos has the id that meereen has here */
	assert_int_equal(after("").diskless, 0);
}

static struct storage generations(const char *text)
{
	struct storage storage = {0};

	folder_write(folder, "gi", 0644, "%s\n", text);
	assert_int_equal(drbd_disk_generations(&disk, 20000, &storage), 0);
	return storage;
}

/* astapor went on without braavos and crashed. braavos has then resynced from meereen, which lacks
   the last writes. */
static void test_a_resync_from_the_third_replica_does_not_make_a_replica_current(void **state)
{
	struct storage astapor, before, resynced;

	(void)state;
	with_peers(IN_SYNC(0, "meereen") LOST(1, "braavos"));
	astapor = generations(GENERATIONS("A2", "A0"));
	before = generations(GENERATIONS("A0", "00"));
	resynced = generations(GENERATIONS("A2", "00"));
	assert_true(replica_as_new_as(&astapor, &before));
	assert_false(replica_as_new_as(&resynced, &astapor));
}

static void test_the_progress_is_that_of_the_near_peer(void **state)
{
	(void)state;
	with_peers(IN_SYNC(0, "meereen") IN_SYNC(1, "braavos"));
	folder_write(folder, "status", 0644,
		     "r0 role:Primary\n  disk:UpToDate\n"
		     "  braavos role:Secondary\n    replication:SyncSource done:70.10\n"
		     "  meereen role:Secondary\n    replication:SyncSource done:3.00\n");
	assert_int_equal(drbd_tool_progress(&disk.resources[0], 20000), 70);
}

/* ---- operations ----------------------------------------------------------------------------- */

static void test_the_loss_of_the_third_replica_outdates_nothing(void **state)
{
	(void)state;
	with_peers(LOST(0, "meereen") IN_SYNC(1, "braavos"));
	assert_int_equal(drbd_driver.outdate(&context), OUTCOME_OK);
	assert_calls("");
	with_peers(IN_SYNC(0, "meereen") LOST(1, "braavos"));
	assert_int_equal(drbd_driver.outdate(&context), OUTCOME_OK);
	assert_calls("drbdsetup outdate 0\n");
}

static void test_with_unidentified_peers_only_the_loss_of_the_primary_outdates(void **state)
{
	(void)state;
	with_peers(LOST(0, "meereen") IN_SYNC(
		1, "mail2") "change connection name:r0 peer-node-id:1 role:Primary\n");
	assert_int_equal(drbd_driver.outdate(&context), OUTCOME_OK);
	assert_calls("");
	with_peers(IN_SYNC(0, "meereen") LOST(1, "mail2"));
	assert_int_equal(drbd_driver.outdate(&context), OUTCOME_OK);
	assert_calls("drbdsetup outdate 0\n");
}

static void test_split_brain_recovery_names_the_near_peer(void **state)
{
	(void)state;
	write_events("connected", "Secondary", LOST(0, "meereen") IN_SYNC(1, "braavos"));
	with_peers(LOST(0, "meereen") ALONE(1, "braavos"));
	assert_int_equal(drbd_driver.reconnect(&context), OUTCOME_OK);
	with_peers(LOST(0, "meereen") LOST(1, "braavos"));
	assert_int_equal(drbd_driver.discard(&context), OUTCOME_FAILED); /* another generation */
	with_peers(LOST(0, "meereen") ALONE(1, "braavos"));
	context.number = 0xa0;
	assert_int_equal(drbd_driver.discard(&context), OUTCOME_OK);
	assert_calls("drbdsetup connect r0 1\n"
		     "drbdsetup disconnect r0 1\n"
		     "drbdsetup connect r0 1 --discard-my-data\n");
}

static void assert_all_is_refused(const char *peers)
{
	enum outcome (*const operations[])(struct driver_context *) = {
		drbd_driver.start, drbd_driver.discard, drbd_driver.reconnect};
	struct storage storage = with_peers(peers);

	assert_int_equal(storage.link, STORAGE_LINK_UNKNOWN);
	assert_int_equal(storage.diskless, 0);
	assert_int_equal(drbd_disk_generations(&disk, 20000, &storage), -1);
	for (size_t i = 0; i < sizeof(operations) / sizeof(operations[0]); i++) {
		assert_int_equal(operations[i](&context), OUTCOME_FAILED);
		assert_non_null(strstr(context.text, "a third replica is not supported"));
	}
	assert_calls("");
}

static void test_without_an_identified_near_peer_nothing_is_promoted(void **state)
{
	(void)state;
	assert_all_is_refused(IN_SYNC(0, "meereen") IN_SYNC(1, "mail2"));
	assert_all_is_refused(IN_SYNC(0, "braavos.b.example") IN_SYNC(1, "braavos.a.example"));
	strcpy(service.nodes[service.node_count++], "meereen");
	assert_all_is_refused(IN_SYNC(0, "meereen") IN_SYNC(1, "braavos"));
}

static int told_minor;

static int ignore_line(struct driver_context *watched, const char *line)
{
	(void)watched;
	(void)line;
	return 0;
}

static int end_watch(struct driver_context *watch, const struct storage *storage, int minor)
{
	(void)watch;
	(void)storage;
	told_minor = minor;
	return -1;
}

static void test_a_primary_with_unidentified_peers_goes_on_and_complains(void **state)
{
	(void)state;
	write_events("events", "Primary", IN_SYNC(0, "meereen") IN_SYNC(1, "mail2"));
	assert_int_equal(drbd_driver.monitor(&context), VERDICT_OK);
	assert_non_null(strstr(context.text, "which DRBD peer is braavos"));
	context.tell_storage = end_watch;
	context.tell_line = ignore_line;
	drbd_driver.watch(&context);
	/* With a minor, the next start would promote without a look. */
	assert_int_equal(told_minor, DRBD_EVENTS_NO_MINOR);
}

/* ---- check ---------------------------------------------------------------------------------- */

static char findings[2048];

static void add(struct driver_report *report, enum finding finding, const char *text)
{
	(void)report;
	if (finding != FINDING_OK && !strstr(text, "may boot next"))
		text_append(findings, sizeof(findings), "%s\n", text);
}

static void write_resource(const char *file, const char *near, const char *protocol, bool third)
{
	folder_write(folder, file, 0644,
		     "resource r0 {\n on astapor {\n  node-id 2;\n }\n on b {\n  node-id 1;\n }\n%s"
		     " connection {\n  net {\n   _name %s;\n   protocol %s;\n   ping-int 2;\n"
		     "   fencing resource-and-stonith;\n  }\n }\n"
		     " options {\n  auto-promote no;\n }\n"
		     " handlers {\n  fence-peer \"%s/zcsmgr drbd-fence-peer\";\n }\n}\n",
		     third ? " on meereen {\n  node-id 0;\n }\n connection {\n  net {\n"
			     "   _name meereen;\n   protocol A;\n   fencing dont-care;\n  }\n }\n"
			   : "",
		     near, protocol, folder);
}

static unsigned count_findings(void)
{
	struct driver_report report = {.add = add};
	unsigned count = 0;

	findings[0] = '\0';
	driver_validate(&context, &report);
	for (const char *at = findings; *at; at++)
		count += *at == '\n';
	assert_non_null(strstr(findings, "a third replica is not supported"));
	return count;
}

static void test_check_has_one_error_for_a_third_replica(void **state)
{
	(void)state;
	folder_write(folder, "zcsmgr", 0755, "#!/bin/sh\nexit 1\n");
	with_peers(IN_SYNC(0, "meereen") IN_SYNC(1, "braavos"));
	write_resource("show", "\"braavos\"", "C", true);
	write_resource("dump", "braavos", "C", true);
	assert_int_equal(count_findings(), 1);

	write_resource("dump", "braavos", "B", true);
	assert_int_equal(count_findings(), 2);
	assert_non_null(strstr(findings, "protocol B"));

	write_resource("dump", "mail2", "C", true);
	assert_int_equal(count_findings(), 1);
	assert_non_null(strstr(findings, "will not promote the resource on this node"));

	write_resource("dump", "braavos", "C", false);
	assert_int_equal(count_findings(), 1);
	assert_non_null(strstr(findings, "the kernel still has one"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(test_the_link_is_that_to_the_near_peer),
		TEST(test_only_the_near_peer_begins_and_ends_a_split_brain),
		TEST(test_the_third_replica_does_not_replace_a_deleted_near_peer),
		TEST(test_one_of_several_resources_has_a_third_replica),
		TEST(test_a_resync_from_the_third_replica_does_not_make_a_replica_current),
		TEST(test_the_progress_is_that_of_the_near_peer),
		TEST(test_the_loss_of_the_third_replica_outdates_nothing),
		TEST(test_with_unidentified_peers_only_the_loss_of_the_primary_outdates),
		TEST(test_split_brain_recovery_names_the_near_peer),
		TEST(test_without_an_identified_near_peer_nothing_is_promoted),
		TEST(test_a_primary_with_unidentified_peers_goes_on_and_complains),
		TEST(test_check_has_one_error_for_a_third_replica),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
