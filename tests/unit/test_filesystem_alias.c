/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which mounts are aliases of an NFS mount, by mount tables as the kernel's NFS client writes them.
 */
#include "filesystem_alias.h"

#include <libmount.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "driver.h"
#include "filesystem_device.h"
#include "folder.h"
#include "text.h"

static const struct filesystem_config config = {
	.device = "nas:/export/mail", .directory = "/srv/mail", .fstype = "nfs"};

static const char host[] = "20 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw\n"
			   "30 20 0:50 / /mnt/earlier rw shared:10 - nfs4 nas:/export/mail rw\n"
			   "31 20 0:50 / /srv/mail rw shared:11 - nfs4 nas:/export/mail rw\n"
			   "32 20 0:50 / /mnt/later rw shared:12 - nfs4 nas:/export/mail rw\n"
			   "33 20 0:50 / /mnt/bound rw shared:11 - nfs4 nas:/export/mail/queue rw\n"
			   "34 20 0:50 / /mnt/other-export rw - nfs4 nas:/export/mail2 rw\n"
			   "35 20 0:50 / /srv/other-service rw - nfs4 nas:/export/mail rw\n"
			   "36 20 0:50 / /mnt/bound-private rw - nfs4 nas:/export/mail rw\n";

static const char container[] =
	"40 2 0:60 / / rw - overlay overlay rw\n"
	"41 40 8:1 / /host rw master:1 - ext4 /dev/sda1 rw\n"
	"42 41 0:50 / /host/srv/mail rw - nfs4 nas:/export/mail rw\n"
	"43 41 0:50 / /host/mnt/earlier rw - nfs4 nas:/export/mail rw\n"
	"44 40 0:50 / /from-later rw master:12 - nfs4 nas:/export/mail rw\n"
	"45 40 0:50 / /from-ours rw shared:70 master:11 - nfs4 nas:/export/mail rw\n"
	"46 40 0:50 / /unknown rw - nfs4 nas:/export/mail rw\n";

static struct libmnt_table *parse(const char *text)
{
	struct libmnt_table *table = mnt_new_table();
	FILE *file = fmemopen((void *)text, strlen(text), "r");

	assert_int_equal(mnt_table_parse_stream(table, file, "mountinfo"), 0);
	fclose(file);
	return table;
}

static void assert_aliases(const char *text, bool older, const char *expected)
{
	struct filesystem_reference reference = {
		.config = &config,
		.directory = config.directory,
		.identity = {.device = makedev(0, 50), .root = "/", .source = "nas:/export/mail"},
		.table = parse(host),
	};
	struct libmnt_iter *iterator = mnt_new_iter(MNT_ITER_FORWARD);
	struct libmnt_table *table = parse(text);
	struct libmnt_fs *fs;
	char found[256] = "";

	while (mnt_table_next_fs(reference.table, iterator, &fs) == 0)
		if (mnt_fs_get_id(fs) == 31)
			reference.ours = fs;
	mnt_reset_iter(iterator, MNT_ITER_FORWARD);
	while (mnt_table_next_fs(table, iterator, &fs) == 0)
		if (filesystem_is_alias(&reference, table, fs, older))
			text_join(found, sizeof(found), " ", "%s", mnt_fs_get_target(fs));
	mnt_free_iter(iterator);
	mnt_unref_table(table);
	mnt_unref_table(reference.table);
	assert_string_equal(found, expected);
}

static void only_what_may_come_from_our_mount_is_an_alias(void **state)
{
	static const struct filesystem_config other = {.directory = "/srv/other-service"};
	char folder[64];

	(void)state;
	folder_make(folder);
	driver_run_directory = folder;
	filesystem_device_remember(&other, makedev(0, 50));
	assert_aliases(host, false, "/srv/mail /mnt/bound /mnt/bound-private");
	assert_aliases(container, false, "/host/srv/mail /from-ours /unknown");
	assert_aliases(container, true, "/host/srv/mail /from-ours");
	folder_remove(folder);
}

static void an_export_has_several_spellings(void **state)
{
	(void)state;
	assert_true(filesystem_is_same_export("nas:/export/mail/", "[2001:db8::7]:/export//mail"));
	assert_true(filesystem_is_same_export("//nas/mail", "//nas.example.org/mail/"));
	assert_false(filesystem_is_same_export("nas:/export/mail", "nas:/export/mail2"));
	assert_false(filesystem_is_same_export("nas:/export/mail", "nas:/export"));
	assert_false(filesystem_is_same_export("none", "tmpfs"));
	assert_false(filesystem_is_same_export(NULL, "nas:/"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_what_may_come_from_our_mount_is_an_alias),
		cmocka_unit_test(an_export_has_several_spellings),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
