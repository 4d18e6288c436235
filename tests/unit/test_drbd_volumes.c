/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A DRBD resource with two volumes, as for the data and the log of a database. What the tools print
   is that of DRBD 9.2. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "drbd_disk.h"
#include "drbd_volumes.h"
#include "driver.h"
#include "folder.h"
#include "replica.h"

#define PEER "peer-node-id:1 conn-name:braavos"

static char folder[64];

static int set_up(void **state)
{
	char path[256];

	(void)state;
	folder_make(folder);
	driver_run_directory = folder;
	snprintf(path, sizeof(path), "%s:/usr/sbin:/usr/bin:/sbin:/bin", folder);
	return setenv("PATH", path, 1);
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(folder);
	return 0;
}

/* ---- whose copy is newer -------------------------------------------------------------------- */

/* Writes tools that report such generations for volume 0 and volume 1. */
static void pretend(const char *data, const char *log)
{
	folder_write(folder, "drbdsetup", 0755,
		     "#!/bin/sh\n"
		     "[ \"$1 $2 $3\" = 'get-gi pg 1' ] || exit 10\n"
		     "case $4 in 0) echo %s:1:1:0;; 1) echo %s:1:1:0;; *) exit 10;; esac\n",
		     data, log);
	folder_write(folder, "drbdadm", 0755,
		     "#!/bin/sh\necho DRBD_KERNEL_VERSION_CODE=0x09020a\n");
}

static void dump(struct drbd_events *events)
{
	static const char text[] =
		"exists resource name:pg role:Secondary suspended:no\n"
		"exists connection name:pg " PEER " connection:Connecting role:Unknown\n"
		"exists device name:pg volume:1 minor:11 disk:UpToDate\n"
		"exists device name:pg volume:0 minor:10 disk:UpToDate\n"
		"exists peer-device name:pg " PEER " volume:0 replication:Off peer-disk:DUnknown\n"
		"exists peer-device name:pg " PEER " volume:1 replication:Off peer-disk:DUnknown\n"
		"exists -\n";

	drbd_events_init(events, "pg");
	drbd_events_feed(events, text, strlen(text));
}

static struct storage read_copy(const char *data, const char *log)
{
	static struct drbd_disk disk = {.count = 1};
	struct storage storage;

	pretend(data, log);
	dump(&disk.resources[0]);
	drbd_disk_storage(&disk, &storage);
	assert_int_equal(drbd_disk_generations(&disk, 20000, &storage), 0);
	assert_true(storage.generations_known);
	return storage;
}

#define OLD_DATA  "00000000000000A0:0000000000000000:0000000000000000:0000000000000000"
#define OLD_LOG	  "00000000000000B0:0000000000000000:0000000000000000:0000000000000000"
#define NEW_DATA  "00000000000000A2:00000000000000A0:0000000000000000:0000000000000000"
#define NEW_LOG	  "00000000000000B2:00000000000000B0:0000000000000000:0000000000000000"
#define NEWER_LOG "00000000000000B4:0000000000000000:00000000000000B0:0000000000000000"

static void the_copy_that_was_written_to_is_newer(void **state)
{
	static const struct {
		const char *data, *log;
	} newer[] = {{OLD_DATA, NEW_LOG}, {NEW_DATA, OLD_LOG}, {NEW_DATA, NEW_LOG}};
	struct storage old = read_copy(OLD_DATA, OLD_LOG);

	(void)state;
	assert_true(old.bitmap == 0);
	for (size_t i = 0; i < sizeof(newer) / sizeof(*newer); i++) {
		struct storage storage = read_copy(newer[i].data, newer[i].log);

		assert_true(replica_as_new_as(&storage, &old));
		assert_false(replica_as_new_as(&old, &storage));
		assert_true(storage.bitmap != 0); /* it has writes that the other one lacks */
	}
}

static void equal_copies_are_equal(void **state)
{
	struct storage here = read_copy(NEW_DATA, OLD_LOG), there = read_copy(NEW_DATA, OLD_LOG);

	(void)state;
	assert_true(replica_as_new_as(&here, &there) && replica_as_new_as(&there, &here));
}

static void what_was_renewed_since_is_found_in_the_history(void **state)
{
	struct storage here = read_copy(OLD_DATA, NEWER_LOG), there = read_copy(OLD_DATA, OLD_LOG);

	(void)state;
	assert_true(replica_as_new_as(&here, &there));
	assert_false(replica_as_new_as(&there, &here));
}

/* Each node has written to another volume. */
static void a_split_across_volumes_leaves_no_newer_copy(void **state)
{
	struct storage here = read_copy(NEW_DATA, OLD_LOG), there = read_copy(OLD_DATA, NEW_LOG);

	(void)state;
	assert_false(replica_as_new_as(&here, &there) || replica_as_new_as(&there, &here));
}

static void a_volume_that_does_not_answer_leaves_all_unknown(void **state)
{
	static struct drbd_disk disk = {.count = 1};
	struct storage storage = {.generations_known = true};

	(void)state;
	pretend(OLD_DATA, "");
	dump(&disk.resources[0]);
	assert_int_equal(drbd_disk_generations(&disk, 20000, &storage), -1);
	assert_false(storage.generations_known);
}

/* ---- a Primary that has lost disks ---------------------------------------------------------- */

static enum verdict monitor(const char *here_0, const char *here_1, const char *there_0,
			    const char *there_1)
{
	static const struct resource_config resource = {.type = RESOURCE_DRBD,
							.drbd.resources = "pg"};
	struct driver_context context = {.resource = &resource,
					 .deadline_ms = monotonic_ms() + 20000};

	folder_write(folder, "drbdsetup", 0755,
		     "#!/bin/sh\n: >%s/$1 # is done\ncat <<E\n"
		     "exists resource name:pg role:Primary suspended:no\n"
		     "exists connection name:pg " PEER " connection:Connected role:Secondary\n"
		     "exists device name:pg volume:0 minor:10 disk:%s\n"
		     "exists device name:pg volume:1 minor:11 disk:%s\n"
		     "exists peer-device name:pg " PEER
		     " volume:0 replication:Established peer-disk:%s\n"
		     "exists peer-device name:pg " PEER
		     " volume:1 replication:Established peer-disk:%s\n"
		     "exists -\nE\n",
		     folder, here_0, here_1, there_0, there_1);
	return drbd_driver.monitor(&context);
}

static void each_volume_needs_good_data_somewhere(void **state)
{
	(void)state;
	assert_int_equal(monitor("UpToDate", "UpToDate", "Diskless", "UpToDate"), VERDICT_OK);
	assert_int_equal(monitor("Diskless", "UpToDate", "UpToDate", "UpToDate"), VERDICT_OK);
	assert_int_equal(monitor("Diskless", "UpToDate", "UpToDate", "Diskless"), VERDICT_OK);
	assert_int_equal(monitor("UpToDate", "Diskless", "UpToDate", "Diskless"), VERDICT_FAILED);
}

/* DRBD 8.4 promotes volume by volume, and tells the best role of all. */
static void an_interrupted_promotion_is_finished(void **state)
{
	static const struct resource_config resource = {.type = RESOURCE_DRBD,
							.drbd.resources = "pg"};
	struct driver_context context = {.resource = &resource,
					 .deadline_ms = monotonic_ms() + 20000};
	char path[128];

	(void)state;
	monitor("UpToDate", "UpToDate", "UpToDate", "UpToDate");
	assert_int_equal(drbd_driver.start(&context), OUTCOME_OK);
	snprintf(path, sizeof(path), "%s/primary", folder);
	assert_int_equal(access(path, F_OK), 0);
}

/* ---- names ---------------------------------------------------------------------------------- */

static void a_file_system_is_on_the_volume_of_its_device(void **state)
{
	static const char list[] = "/dev/drbd10\n/dev/drbd1\n";
	char path[64];

	(void)state;
	assert_int_equal(drbd_volumes_find(list, "/dev/drbd1"), 1);
	assert_int_equal(drbd_volumes_find(list, "/dev/drbd10"), 0);
	assert_int_equal(drbd_volumes_find(list, "/dev/drbd2"), -1);
	assert_true(drbd_volumes_get(list, 1, path, sizeof(path)));
	assert_string_equal(path, "/dev/drbd1");
	assert_false(drbd_volumes_get(list, 2, path, sizeof(path)));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_copy_that_was_written_to_is_newer),
		cmocka_unit_test(equal_copies_are_equal),
		cmocka_unit_test(what_was_renewed_since_is_found_in_the_history),
		cmocka_unit_test(a_split_across_volumes_leaves_no_newer_copy),
		cmocka_unit_test(a_volume_that_does_not_answer_leaves_all_unknown),
		cmocka_unit_test(each_volume_needs_good_data_somewhere),
		cmocka_unit_test(an_interrupted_promotion_is_finished),
		cmocka_unit_test(a_file_system_is_on_the_volume_of_its_device),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
