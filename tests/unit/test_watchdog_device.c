/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the kernel tells of watchdogs that nobody opens. /dev and /sys are the test's own; /dev/full
   plays the device that a program has open, since nobody else uses it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <fcntl.h>
#include <linux/watchdog.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "check_subjects.h"
#include "field.h"
#include "watchdog_device.h"

static char text[512];

static void make_device(const char *path, unsigned first, unsigned second, const char *kernel)
{
	char link[64];

	assert_int_equal(mknod(path, S_IFCHR | 0600, makedev(first, second)), 0);
	snprintf(link, sizeof(link), "/sys/dev/char/%u:%u", first, second);
	assert_int_equal(symlink(kernel, link), 0);
}

static void tell(const char *attribute, const char *value)
{
	char path[128];
	FILE *file;

	snprintf(path, sizeof(path), "/sys/class/watchdog/watchdog0/%s", attribute);
	if (!value) {
		unlink(path);
		return;
	}
	file = fopen(path, "w");
	assert_non_null(file);
	fputs(value, file);
	fclose(file);
}

static int set_up(void **state)
{
	(void)state;
	mkdir("/sys/dev", 0755);
	mkdir("/sys/dev/char", 0755);
	mkdir("/sys/class", 0755);
	mkdir("/sys/class/watchdog", 0755);
	mkdir("/sys/class/watchdog/watchdog0", 0755);
	make_device("/dev/watchdog", 10, 130, "../../devices/virtual/misc/watchdog");
	make_device("/dev/watchdog0", 1, 7, "../../devices/virtual/watchdog/watchdog0");
	make_device("/dev/watchdog1", 249, 1, "../../devices/virtual/watchdog/watchdog1");
	return 0;
}

static void who_has_it_open_is_found_by_either_of_its_numbers(void **state)
{
	char self[32];
	int fd;

	(void)state;
	watchdog_device_holder("/dev/watchdog", text, sizeof(text));
	assert_string_equal(text, "");
	fd = open("/dev/watchdog0", O_WRONLY | O_CLOEXEC);
	assert_true(fd >= 0);
	snprintf(self, sizeof(self), "(pid %d)", getpid());
	watchdog_device_holder("/dev/watchdog0", text, sizeof(text));
	assert_non_null(strstr(text, self));
	watchdog_device_holder("/dev/watchdog", text, sizeof(text));
	assert_non_null(strstr(text, self));
	watchdog_device_holder("/dev/watchdog1", text, sizeof(text));
	assert_string_equal(text, "");
	close(fd);
}

static bool resets(void)
{
	text[0] = '\0';
	return watchdog_device_resets("/dev/watchdog", watchdog_device_options("/dev/watchdog"),
				      text, sizeof(text));
}

static void what_resets_nothing_is_refused_in_words(void **state)
{
	(void)state;
	tell("options", "0x8180\n");
	assert_true(resets());
	tell("options", "0x8480\n");
	assert_false(resets());
	assert_non_null(strstr(text, "/dev/watchdog only raises an alarm"));
	tell("options", "0x8080\n");
	assert_false(resets());
	assert_non_null(strstr(text, "is disarmed when the process that feeds it dies"));
	/* Then it stops for nobody. */
	tell("nowayout", "1\n");
	assert_true(watchdog_device_never_stops("/dev/watchdog"));
	assert_true(resets());
}

static void an_older_kernel_tells_only_whose_it_is(void **state)
{
	(void)state;
	tell("options", NULL);
	tell("identity", "iTCO_wdt\n");
	assert_true(resets());
	tell("identity", "iamt_wdt\n");
	assert_false(resets());
}

/* Leaves the text of the only finding, which must be OK, in `text`. */
static void check_passes(void)
{
	static struct config config = {.watchdog_set = true, .watchdog_device = "/dev/watchdog"};
	json_auto_t *findings = json_array();
	struct check check = {.out = stdout, .config = &config, .findings = findings};

	check_watchdog(&check);
	assert_int_equal(json_array_size(findings), 1);
	assert_string_equal(field_text(json_array_get(findings, 0), "finding"), "ok");
	snprintf(text, sizeof(text), "%s", field_text(json_array_get(findings, 0), "text"));
}

static void check_names_softdog_without_a_hidden_warning(void **state)
{
	(void)state;
	tell("options", NULL);
	tell("nowayout", "0\n");
	tell("identity", "iTCO_wdt\n");
	check_passes();
	assert_string_equal(text, "/dev/watchdog is available");
	tell("identity", "Software Watchdog\n");
	check_passes();
	assert_string_equal(text, "/dev/watchdog is available (softdog)");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(who_has_it_open_is_found_by_either_of_its_numbers),
		cmocka_unit_test(what_resets_nothing_is_refused_in_words),
		cmocka_unit_test(an_older_kernel_tells_only_whose_it_is),
		cmocka_unit_test(check_names_softdog_without_a_hidden_warning),
	};

	if (unshare(CLONE_NEWNS) != 0 || mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("tmpfs", "/dev", "tmpfs", 0, NULL) != 0 ||
	    mount("tmpfs", "/sys", "tmpfs", 0, NULL) != 0) {
		perror("this test needs root");
		return 1;
	}
	return cmocka_run_group_tests_name("watchdog_device", tests, set_up, NULL);
}
