/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds processes that hold a file system, among processes that the test has started. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "folder.h"
#include "mount_users.h"

struct other {
	pid_t pid;
	struct mount_users_place at;
};

static char folder[64];

static int set_up(void **state)
{
	(void)state;
	folder_make(folder);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	folder_remove(folder);
	return 0;
}

static _Noreturn void be_other(const char *name, uid_t user, bool enters, int out)
{
	struct stat status;

	if (unshare(CLONE_NEWNS) != 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("other", folder, "tmpfs", 0, "mode=755") != 0 || stat(folder, &status) != 0 ||
	    (enters && chdir(folder) != 0) || (user && setresuid(user, user, user) != 0))
		_exit(1);
	prctl(PR_SET_NAME, name);
	if (write(out, &status.st_dev, sizeof(status.st_dev)) < 0)
		_exit(1);
	for (;;)
		pause();
}

/* Starts a process with a file system in its own mount namespace. */
static struct other begin(const char *name, uid_t user, bool enters)
{
	struct other other;
	dev_t device;
	int told[2];

	assert_int_equal(pipe(told), 0);
	other.pid = fork();
	if (other.pid == 0)
		be_other(name, user, enters, told[1]);
	close(told[1]);
	assert_int_equal(read(told[0], &device, sizeof(device)), sizeof(device));
	other.at = mount_users_place_of(device);
	close(told[0]);
	return other;
}

/* Ends the process, and returns the signal that killed it. */
static int end(const struct other *other)
{
	int status;

	kill(other->pid, SIGKILL);
	assert_int_equal(waitpid(other->pid, &status, 0), other->pid);
	return WTERMSIG(status);
}

static void it_is_unmounted_in_other_mount_namespaces_once_it_is_unmounted_here(void **state)
{
	struct other other = begin("sleep", 0, false);
	struct mount_users users = {0};
	char text[256];

	(void)state;
	assert_int_equal(mount_users_signal(&other.at, false, SIGTERM, &users), 0);
	assert_int_equal(users.count, 0);
	/* Without a signal it is only looked at. */
	assert_int_equal(mount_users_signal(&other.at, true, 0, &users), 0);
	assert_int_equal(users.count, 1);
	mount_users_describe(&users, text, sizeof(text));
	assert_non_null(strstr(text, "mount in its own mount namespace"));
	assert_int_equal(mount_users_signal(&other.at, true, SIGTERM, &users), 0);
	assert_int_equal(users.count, 0);
	snprintf(text, sizeof(text), "sleep (%d, root)", other.pid);
	assert_string_equal(users.freed, text);
	assert_int_equal(end(&other), SIGKILL);
}

static void only_roots_corosync_and_searches_are_spared(void **state)
{
	static const struct {
		const char *name;
		uid_t user;
		int ended_by;
	} others[] = {
		{"corosync", 0, SIGKILL},	   {"corosync-qdevic", 0, SIGKILL},
		{"corosync", 65534, SIGTERM},	   {"corosync\nmine", 65534, SIGTERM},
		{"zcsmgr-search", 65534, SIGTERM}, {"zcsmgr-watch", 0, SIGTERM},
	};

	(void)state;
	for (unsigned i = 0; i < sizeof(others) / sizeof(others[0]); i++) {
		struct other other = begin(others[i].name, others[i].user, true);
		struct mount_users users = {0};

		assert_int_equal(mount_users_signal(&other.at, false, SIGTERM, &users), 0);
		assert_int_equal(users.count, 1);
		assert_int_equal(users.list[0].spared, others[i].ended_by == SIGKILL);
		assert_int_equal(end(&other), others[i].ended_by);
	}
}

/* ---- two searches at once ------------------------------------------------------------------- */

static const struct stat *pause_at; /* NULL: nowhere */

/* Replaces libc's close(), to pause a search while it has a certain file open. */
int close(int fd)
{
	struct stat file;

	if (pause_at && fstat(fd, &file) == 0 && file.st_dev == pause_at->st_dev &&
	    file.st_ino == pause_at->st_ino) {
		pause_at = NULL;
		raise(SIGSTOP);
	}
	return (int)syscall(SYS_close, fd);
}

/* Starts a search for the users of an unrelated mount. Returns when the search has opened that
   entry of the user's /proc/PID. */
static pid_t begin_search(const struct other *user, const char *entry)
{
	int unrelated = INT32_MAX, status;
	const struct mount_users_place at = {.mounts = &unrelated, .mount_count = 1};
	struct mount_users users = {0};
	struct stat file;
	char path[64];
	pid_t pid;

	snprintf(path, sizeof(path), "/proc/%d/%s", user->pid, entry);
	assert_int_equal(stat(path, &file), 0);
	pid = fork();
	if (pid == 0) {
		prctl(PR_SET_NAME, "zcsmgr-operate");
		pause_at = &file;
		_exit(mount_users_signal(&at, true, 0, &users) != 0);
	}
	assert_int_equal(waitpid(pid, &status, WUNTRACED), pid);
	assert_true(WIFSTOPPED(status));
	return pid;
}

static void assert_search_finishes(pid_t search)
{
	int status;

	kill(search, SIGCONT);
	assert_int_equal(waitpid(search, &status, 0), search);
	assert_int_equal(status, 0);
}

static void the_stop_of_another_file_system_is_not_killed_for_examining_a_file(void **state)
{
	struct other user = begin("sleep", 0, true);
	pid_t search = begin_search(&user, "cwd");
	struct mount_users users = {0};
	char killed[64];

	(void)state;
	assert_int_equal(mount_users_signal(&user.at, false, SIGTERM, &users), 0);
	assert_int_equal(end(&user), SIGTERM);
	assert_search_finishes(search);
	assert_int_equal(users.count, 2);
	snprintf(killed, sizeof(killed), "sleep (%d, root)", user.pid);
	assert_string_equal(users.killed.others, killed);
}

static void the_stop_of_another_file_system_is_not_killed_for_examining_a_namespace(void **state)
{
	struct other user = begin("sleep", 0, false);
	pid_t search = begin_search(&user, "ns/mnt");
	struct mount_users users = {0};

	(void)state;
	end(&user); /* now only the search keeps the namespace */
	assert_int_equal(mount_users_signal(&user.at, true, 0, &users), 0);
	assert_search_finishes(search);
	assert_int_equal(users.count, 1);
	assert_int_equal(users.list[0].process.facts.pid, search);
	assert_true(users.list[0].spared);
}

/* ---- parsing -------------------------------------------------------------------------------- */

static void only_what_root_started_and_runs_counts_as_root(void **state)
{
	struct mount_users_process process;

	(void)state;
	assert_true(mount_users_process_parse_user("Uid:\t0\t0\t0\t0\n", &process));
	assert_true(process.root);
	/* A setuid program, and a program that can become root again. */
	assert_true(mount_users_process_parse_user("Uid:\t1000\t0\t0\t0\n", &process));
	assert_false(process.root);
	assert_int_equal(process.user, 1000);
	assert_true(mount_users_process_parse_user("Uid:\t0\t1000\t0\t1000\n", &process));
	assert_false(process.root);
	assert_false(mount_users_process_parse_user("Gid:\t0\t0\t0\t0\n", &process));
}

static void only_services_of_the_host_are_named(void **state)
{
	static const char *const none[] = {
		"0::/\n",
		"0::/init.scope\n",
		"0::/user.slice/user-0.slice/session-3.scope\n",
		"0::/user.slice/user-1000.slice/user@1000.service/app.slice/editor.service\n",
		"0::/system.slice/docker-0123456789ab.scope/system.slice/cron.service\n",
		"5:memory:\n",
	};
	char service[MOUNT_USERS_SERVICE_SIZE];

	(void)state;
	for (unsigned i = 0; i < sizeof(none) / sizeof(none[0]); i++)
		assert_false(mount_users_process_parse_service(none[i], service));
	assert_true(
		mount_users_process_parse_service("0::/system.slice/fail2ban.service\n", service));
	assert_string_equal(service, "fail2ban.service");
	assert_true(mount_users_process_parse_service(
		"1:name=systemd:/system.slice/system-getty.slice/getty@tty1.service/worker\n",
		service));
	assert_string_equal(service, "getty@tty1.service");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			it_is_unmounted_in_other_mount_namespaces_once_it_is_unmounted_here),
		cmocka_unit_test(only_roots_corosync_and_searches_are_spared),
		cmocka_unit_test(
			the_stop_of_another_file_system_is_not_killed_for_examining_a_file),
		cmocka_unit_test(
			the_stop_of_another_file_system_is_not_killed_for_examining_a_namespace),
		cmocka_unit_test(only_what_root_started_and_runs_counts_as_root),
		cmocka_unit_test(only_services_of_the_host_are_named),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
