/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `check` finds in the options of a mount, and in what the host mounts at boot. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "filesystem.h"
#include "skip.h"

static char errors[4096];

static void take(struct driver_report *report, enum finding finding, const char *text)
{
	(void)report;
	if (finding == FINDING_ERROR)
		strncat(errors, text, sizeof(errors) - strlen(errors) - 1);
}

/* The mount is below the mail suite, as it is in the example, or below files alone. */
static void check(const char *options, bool zimbra)
{
	struct service_config service = {.resource_count = 2};
	struct filesystem_config *config = &service.resources[0].filesystem;
	struct driver_context context = {.service = &service, .resource = &service.resources[0]};
	struct driver_report report = {.add = take};

	service.resources[0].type = RESOURCE_FILESYSTEM;
	strcpy(config->device, "/dev/drbd0");
	strcpy(config->directory, "/opt/zimbra");
	strcpy(config->fstype, "ext4");
	strcpy(config->options, options);
	service.resources[1].type = zimbra ? RESOURCE_ZIMBRA : RESOURCE_ADDRESS;
	if (zimbra)
		strcpy(service.resources[1].zimbra.directory, "/opt/zimbra");
	errors[0] = '\0';
	filesystem_validate(&context, &report);
}

static void options_under_which_the_suite_does_not_start_are_errors(void **state)
{
	static const struct {
		const char *options, *with;
	} mounts[] = {
		{"nodev,nosuid,noexec", "with nosuid noexec, "},
		{"ro", "with ro, "},
		{"user", "with nosuid noexec, "},
		{"user,exec,suid", NULL},
		{"owner", "with nosuid, "},
		{"nosuid,suid,noatime", NULL},
		{"", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(mounts) / sizeof(mounts[0]); i++) {
		check(mounts[i].options, true);
		if (!mounts[i].with)
			assert_string_equal(errors, "");
		else if (!strstr(errors, mounts[i].with))
			fail_msg("'%s' is missing for %s in: %s", mounts[i].with, mounts[i].options,
				 errors);
		check(mounts[i].options, false);
		assert_string_equal(errors, "");
	}
}

/* Which the other node would find out at a takeover. */
static void options_that_the_file_system_does_not_know_are_errors(void **state)
{
	struct utsname kernel;

	(void)state;
	assert_int_equal(uname(&kernel), 0);
	if (strverscmp(kernel.release, "5.17") < 0)
		skip_because("not applicable: before Linux 5.17, ext4 checks options at mount");
	check("noatme,errors=remount-ro", false);
	assert_non_null(strstr(errors, "rejects the mount option 'noatme' ("));
	check("noatime,data=disordered", false);
	assert_non_null(strstr(errors, "rejects the mount option 'data' ("));
	check("noatime,nodev,errors=remount-ro,x-own.option,_netdev", false);
	assert_string_equal(errors, "");
}

static void write_file(const char *path, const char *text)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0644);

	assert_true(fd >= 0);
	assert_int_equal(write(fd, text, strlen(text)), strlen(text));
	close(fd);
}

static void what_systemd_mounts_at_boot_is_an_error(void **state)
{
	static const char fstab[] = "/dev/drbd0 /opt/zimbra ext4 noauto%s 0 0\n";
	char line[128];

	(void)state;
	mkdir("/etc/systemd", 0755);
	mkdir("/etc/systemd/system", 0755);
	mkdir("/etc/systemd/system/local-fs.target.wants", 0755);
	write_file("/etc/systemd/system/local-fs.target.wants/opt-zimbra.mount", "");
	check("", false);
	assert_non_null(
		strstr(errors, "even on a standby; run `systemctl disable 'opt-zimbra.mount'`"));
	assert_int_equal(unlink("/etc/systemd/system/local-fs.target.wants/opt-zimbra.mount"), 0);

	snprintf(line, sizeof(line), fstab, "");
	write_file("/etc/fstab", line);
	check("", false);
	assert_string_equal(errors, "");
	snprintf(line, sizeof(line), fstab, ",x-systemd.automount");
	write_file("/etc/fstab", line);
	check("", false);
	assert_non_null(strstr(errors, "remove that line"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(options_under_which_the_suite_does_not_start_are_errors),
		cmocka_unit_test(options_that_the_file_system_does_not_know_are_errors),
		cmocka_unit_test(what_systemd_mounts_at_boot_is_an_error),
	};

	/* A host of the test's own, on which nothing is mounted at boot. */
	if (unshare(CLONE_NEWNS) != 0 || mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("tmpfs", "/etc", "tmpfs", 0, NULL) != 0 ||
	    mount("tmpfs", "/opt", "tmpfs", 0, NULL) != 0 || mkdir("/opt/zimbra", 0755) != 0) {
		perror("this test needs root");
		return 1;
	}
	return cmocka_run_group_tests_name("filesystem_validate", tests, NULL, NULL);
}
