/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The record of `zcsmgr verify`, and when its differences count as repaired. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include <cmocka.h>

#include "check_subjects.h"
#include "field.h"
#include "verification.h"

#define DEVICE(volume) "exists device name:r0 volume:" #volume " disk:UpToDate\n"
#define PEER(id, name, volume, keys)                                                               \
	"exists connection name:r0 peer-node-id:" #id " conn-name:" name                           \
	"\nexists peer-device name:r0 peer-node-id:" #id " volume:" #volume " " keys               \
	" pending:0\n"
#define NEAR(volume, keys) DEVICE(volume) PEER(1, "braavos", volume, keys)
#define EQUAL		   "peer-disk:UpToDate out-of-sync:0"
#define MARKED		   "peer-disk:UpToDate out-of-sync:4"
#define CLEAN		   NEAR(0, EQUAL)
#define END		   "exists -\n"

static char directory[] = "/tmp/test_verification-XXXXXX";

static int enter_directory(void **state)
{
	(void)state;
	return mkdtemp(directory) ? chdir(directory) : -1;
}

static int remove_directory(void **state)
{
	(void)state;
	unlink("mail.json");
	unlink("lock");
	return rmdir(directory);
}

static json_t *store(const char *text)
{
	FILE *file = fopen("mail.json", "we");

	assert_non_null(file);
	fputs(text, file);
	fclose(file);
	return verification_read(directory, "mail");
}

static void a_damaged_record_has_no_result(void **state)
{
	json_auto_t *record = store("{\"result\": \"equal\"");

	(void)state;
	assert_string_equal(field_text(record, "result"), "unknown");
	assert_null(verification_read(directory, "wiki"));
}

static void only_the_record_that_was_seen_becomes_resynced(void **state)
{
	json_auto_t *old = store("{\"result\": \"different\", \"time\": 1}");
	json_auto_t *seen = store("{\"result\": \"different\", \"time\": 2}"), *after = NULL;
	int lock = open("lock", O_RDWR | O_CREAT | O_CLOEXEC, 0600);

	(void)state;
	assert_int_equal(verification_set_resynced(directory, "mail", old), -1);
	assert_int_equal(flock(lock, LOCK_EX | LOCK_NB), 0);
	assert_int_equal(verification_set_resynced(directory, "mail", seen), -1);
	close(lock);
	assert_int_equal(verification_set_resynced(directory, "mail", seen), 0);
	after = verification_read(directory, "mail");
	assert_string_equal(field_text(after, "result"), "resynced");
	assert_int_equal(json_integer_value(json_object_get(after, "time")), 2);
}

static bool in_sync(const char *dump)
{
	struct drbd_events events;

	drbd_events_init(&events, "r0");
	events.near_node = "braavos";
	return check_verification_in_sync(&events, dump);
}

static void in_sync_needs_proof_for_every_volume(void **state)
{
	(void)state;
	assert_true(in_sync(CLEAN NEAR(1, EQUAL) END));
	assert_true(in_sync(CLEAN PEER(2, "tie", 0, "peer-disk:Diskless peer-client:yes") END));
	assert_false(in_sync(CLEAN NEAR(1, MARKED) END));
	assert_false(in_sync(CLEAN DEVICE(1) END));
	assert_false(in_sync(NEAR(0, "peer-disk:DUnknown out-of-sync:0") END));
	assert_false(in_sync(NEAR(0, "peer-disk:UpToDate") END));
	assert_false(in_sync(CLEAN));
	assert_false(in_sync(END));
}

static void only_the_near_peer_counts(void **state)
{
	(void)state;
	assert_true(in_sync(PEER(0, "backup", 0, MARKED) CLEAN END));
	assert_false(in_sync(PEER(0, "backup", 0, EQUAL) NEAR(0, MARKED) END));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_damaged_record_has_no_result),
		cmocka_unit_test(only_the_record_that_was_seen_becomes_resynced),
		cmocka_unit_test(in_sync_needs_proof_for_every_volume),
		cmocka_unit_test(only_the_near_peer_counts),
	};

	return cmocka_run_group_tests(tests, enter_directory, remove_directory);
}
