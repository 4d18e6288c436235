/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which processes belong to Zimbra, which ones are signalled, and which pid files are stale. Needs
 * root. The tests are process 1 of a namespace: what they start looks as if its parent had ended,
 * as a server does.
 */
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "zimbra_host.h"
#include "zimbra_pid_files.h"
#include "zimbra_process.h"

/* ---- stale files ---------------------------------------------------------------------------- */

/* The path of a file in the directory "stale"; valid until the next call. */
static const char *stale_path(const char *name)
{
	char below[128];

	snprintf(below, sizeof(below), "stale/%s", name);
	return path_of(below);
}

static void make_stale_file(const char *name)
{
	char directory[128];

	snprintf(directory, sizeof(directory), "stale/%s", name);
	*strrchr(directory, '/') = '\0';
	make_directory(directory);
	write_file(stale_path(name), "1073741824\n"); /* larger than any pid */
}

static bool exists(const char *path)
{
	struct stat facts;

	return lstat(path, &facts) == 0;
}

static void pid_and_lock_files_are_removed_and_nothing_else(void **state)
{
	static const char *const stale[] = {
		"log/zmmailboxd_java.pid",
		"log/mysql.pid",
		"zmstat/pid/zmstat-proc.pid",
		"data/ldap/state/run/slapd.pid",
		"data/sasl2/state/saslauthd.pid",
		"data/tmp/mysql/mysql.server.lock",
		"data/tmp/mysql/mysql.sock.lock",
		"data/amavisd/mysql/mysql.pid",
		"data/tmp/antispam-mysql/antispam-mysql.server.lock",
	};
	static const char *const kept[] = {
		"log/zimbra.log",
		"log/pid",
		"data/ldap/state/run/slapd.args",
		"data/other.pid",
		"data/tmp/mysql/mysql.sock",
		"log/old.pid/inside.pid", /* in a directory that is named like a pid file */
	};
	enum { STALE = sizeof(stale) / sizeof(stale[0]), KEPT = sizeof(kept) / sizeof(kept[0]) };

	(void)state;
	configure("suite", "stale");
	for (unsigned i = 0; i < STALE; i++)
		make_stale_file(stale[i]);
	for (unsigned i = 0; i < KEPT; i++)
		make_stale_file(kept[i]);
	assert_int_equal(zimbra_pid_files_remove_stale(&context), STALE);
	for (unsigned i = 0; i < STALE; i++)
		assert_false(exists(stale_path(stale[i])));
	for (unsigned i = 0; i < KEPT; i++)
		assert_true(exists(stale_path(kept[i])));
	assert_int_equal(zimbra_pid_files_remove_stale(&context), 0);
}

/* Root removes the files, and the Zimbra user can create symbolic links in these directories. */
static void symbolic_links_are_not_followed(void **state)
{
	char target[256];

	(void)state;
	make_directory("victim");
	write_file(path_of("victim/sshd.pid"), "1\n");
	make_directory("linked/data");
	snprintf(target, sizeof(target), "%s", path_of("victim"));
	assert_int_equal(symlink(target, path_of("linked/log")), 0);
	assert_int_equal(symlink(target, path_of("linked/data/ldap")), 0);
	make_directory("linked/zmstat/pid");
	snprintf(target, sizeof(target), "%s", path_of("victim/sshd.pid"));
	assert_int_equal(symlink(target, path_of("linked/zmstat/pid/a.pid")), 0);
	if (geteuid() == 0) { /* symbolic links of root are followed */
		assert_int_equal(chown(path_of("linked"), ZIMBRA_UID, ZIMBRA_UID), 0);
		assert_int_equal(chown(path_of("linked/data"), ZIMBRA_UID, ZIMBRA_UID), 0);
	}
	configure("suite", "linked");
	assert_int_equal(zimbra_pid_files_remove_stale(&context), 0);
	assert_true(exists(path_of("victim/sshd.pid")));
}

static void without_a_directory_nothing_is_stale(void **state)
{
	(void)state;
	configure("suite", "nonexistent");
	assert_int_equal(zimbra_pid_files_remove_stale(&context), 0);
}

enum { PID_NEVER = 1 << 30 }; /* larger than any pid */

/* ---- its processes -------------------------------------------------------------------------- */

struct how {
	uid_t uid;
	const char *where; /* its current directory, below the folder; NULL: / */
	const char *holds; /* a file below the folder that it has open; it is deleted afterwards */
	const char *program;	  /* the program that it runs: a copy of sleep, below the folder */
	const char *name;	  /* the name that the kernel shows */
	bool stubborn;		  /* ignores SIGTERM */
	bool shows_terminal;	  /* holds the master side of a terminal, as tmux does */
	bool at_terminal;	  /* leads a session at a terminal, as a login shell does */
	const struct how *starts; /* another process */
};

/* Keeps the master side open, or the terminal would be gone. */
static void lead_terminal(void)
{
	int master = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);

	if (setsid() < 0 || master < 0 || grantpt(master) != 0 || unlockpt(master) != 0 ||
	    open(ptsname(master), O_RDWR | O_CLOEXEC) < 0)
		_exit(1);
	if (fork() == 0) { /* who shows it is another process */
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		for (;;)
			pause();
	}
	close(master);
}

static void become(const struct how *how, int ready)
{
	while (how->starts && fork() == 0)
		how = how->starts;
	if (how->at_terminal)
		lead_terminal();
	if (how->shows_terminal && posix_openpt(O_RDWR | O_NOCTTY) < 0)
		_exit(1);
	if (setgid(how->uid) != 0 || setuid(how->uid) != 0 ||
	    prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 ||
	    chdir(how->where ? path_of(how->where) : "/") != 0 ||
	    (how->holds && open(path_of(how->holds), O_RDONLY) < 0))
		_exit(1);
	if (how->name)
		prctl(PR_SET_NAME, how->name);
	if (how->stubborn)
		signal(SIGTERM, SIG_IGN);
	/* The test reads from a pipe until it is written to, or closed by exec. */
	if (how->program)
		execl(path_of(how->program), "sleep", "infinity", NULL);
	if (how->program || write(ready, "", 1) != 1)
		_exit(1);
	for (;;)
		pause();
}

static pid_t spawn(struct how how)
{
	int ends[2], count = how.program ? 0 : 1;
	char byte;
	pid_t pid;

	for (const struct how *next = how.starts; next; next = next->starts)
		count++;
	assert_int_equal(pipe2(ends, O_CLOEXEC), 0);
	pid = fork();
	if (pid == 0)
		become(&how, ends[1]);
	close(ends[1]);
	for (int i = 0; i < count; i++)
		assert_int_equal(read(ends[0], &byte, 1), 1);
	if (how.program)
		assert_int_equal(read(ends[0], &byte, 1), 0);
	close(ends[0]);
	return pid;
}

/* Returns the signal that has ended the process. */
static int end_of(pid_t pid)
{
	int status;

	assert_int_equal(waitpid(pid, &status, 0), pid);
	return WIFSIGNALED(status) ? WTERMSIG(status) : 0;
}

static void end(pid_t pid)
{
	kill(pid, SIGKILL);
	assert_int_equal(end_of(pid), SIGKILL);
}

/* The search runs in a child process, because a driver ignores its own children. */
static struct zimbra_processes *found;

static void look(void)
{
	pid_t pid = fork();
	int status;

	if (pid == 0) {
		*found = *zimbra_process_find(&context);
		_exit(0);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(status, 0);
}

static const struct zimbra_process *find(pid_t pid)
{
	look();
	for (unsigned i = 0; i < found->count; i++)
		if (found->list[i].facts.pid == pid)
			return &found->list[i];
	return NULL;
}

static unsigned signal_all(int number, bool database_too)
{
	pid_t pid = fork();
	int status;

	if (pid == 0)
		_exit((int)zimbra_process_signal(&context, number, database_too));
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return (unsigned)WEXITSTATUS(status);
}

static void copy_sleep(const char *name)
{
	char command[512];

	snprintf(command, sizeof(command), "cp /bin/sleep %s", path_of(name));
	assert_int_equal(system(command), 0);
}

static int make_install(void **state)
{
	(void)state;
	configure("suite", "suite");
	make_directory("suite/log");
	make_directory("suite2");
	write_file(path_of("suite/log/zimbra.log"), "");
	return 0;
}

/* Ends all that a test has left. */
static int end_all(void **state)
{
	(void)state;
	kill(-1, SIGKILL); /* in this namespace */
	while (wait(NULL) > 0)
		;
	return 0;
}

static void a_process_in_zimbras_directory_belongs_to_it(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite/log", .name = "java"});
	const struct zimbra_process *process = find(pid);

	(void)state;
	assert_non_null(process);
	assert_int_equal(found->count, 1);
	assert_string_equal(process->facts.name, "java");
	assert_int_equal(process->facts.parent, getpid());
	assert_false(process->database);
	end(pid);
	look();
	assert_int_equal(found->count, 0);
}

static void a_process_with_an_open_file_there_belongs_to_it(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .holds = "suite/log/zimbra.log"});

	(void)state;
	assert_non_null(find(pid));
	assert_int_equal(unlink(path_of("suite/log/zimbra.log")), 0);
	assert_non_null(find(pid));
	end(pid);
}

/* A shell of the Zimbra user that was opened on this node before the file system was mounted. */
static void a_process_below_the_mount_point_does_not_belong_to_it(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite/log"});

	(void)state;
	assert_non_null(find(pid));
	assert_int_equal(mount("suite", path_of("suite"), "tmpfs", 0, "mode=755"), 0);
	assert_null(find(pid));
	make_directory("suite/log");
	end(pid);
	pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite/log"});
	assert_non_null(find(pid));
	end(pid);
	assert_int_equal(umount(path_of("suite")), 0);
}

static void write_pid_file(const char *name, pid_t pid)
{
	char text[16];

	snprintf(text, sizeof(text), "%d\n", pid);
	write_file(path_of(name), text);
}

static pid_t child_of(pid_t parent)
{
	char path[64], text[16];
	FILE *file;

	snprintf(path, sizeof(path), "/proc/%d/task/%d/children", parent, parent);
	file = fopen(path, "re");
	assert_non_null(file);
	assert_non_null(fgets(text, sizeof(text), file));
	fclose(file);
	return (pid_t)atoi(text);
}

/* Runs in a child process, too. */
static unsigned remove_stale(void)
{
	pid_t pid = fork();
	int status;

	if (pid == 0)
		_exit((int)zimbra_pid_files_remove_stale(&context));
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return (unsigned)WEXITSTATUS(status);
}

static void a_pid_file_is_stale_unless_its_pid_is_a_server(void **state)
{
	const struct how shell = {.uid = ZIMBRA_UID, .where = "suite"};
	pid_t server = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite"});
	pid_t stranger = spawn((struct how){.uid = OTHER_UID, .starts = &shell});

	(void)state;
	write_pid_file("suite/log/slapd.pid", server);
	write_pid_file("suite/log/zmmailboxd_java.pid", child_of(stranger));
	write_pid_file("suite/log/zmmailboxd_manager.pid", stranger);
	write_file(path_of("suite/log/zmconfigd.pid"), "0\n"); /* this names no process */
	assert_int_equal(remove_stale(), 2);
	assert_true(exists(path_of("suite/log/slapd.pid")));
	assert_true(exists(path_of("suite/log/zmconfigd.pid")));
	end(server);
	assert_int_equal(remove_stale(), 2);
}

#define PID_LIST "suite/onlyoffice/bin/process_id.json"

static void write_pid_list(const char *text)
{
	make_directory("suite/onlyoffice/bin");
	write_file(path_of(PID_LIST), text);
	assert_int_equal(chown(path_of(PID_LIST), ZIMBRA_UID, ZIMBRA_UID), 0);
}

static void expect_content(const char *name, const char *expected)
{
	char text[256] = "";
	int fd = open(path_of(name), O_RDONLY | O_CLOEXEC);

	assert_true(read(fd, text, sizeof(text) - 1) >= 0);
	close(fd);
	assert_string_equal(text, expected);
}

static void stale_pids_of_onlyoffice_are_reset(void **state)
{
	pid_t server = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite"});
	pid_t stranger = spawn((struct how){.uid = OTHER_UID});
	char text[128];

	(void)state;
	snprintf(text, sizeof(text), "{\n  \"converter\": %d,\n  \"docservice\": %d, \"x\": 7\n}\n",
		 stranger, server);
	write_pid_list(text);
	assert_int_equal(remove_stale(), 1);
	snprintf(text, sizeof(text), "{\"converter\": -1, \"docservice\": %d, \"x\": 7}", server);
	expect_content(PID_LIST, text);
	assert_int_equal(remove_stale(), 0);
	end(server);
	assert_int_equal(remove_stale(), 1);
	expect_content(PID_LIST, "{\"converter\": -1, \"docservice\": -1, \"x\": 7}");
}

/* zmonlyofficectl truncates the file and does not sync it. It cannot refill an empty one. */
static void a_damaged_pid_list_of_onlyoffice_is_written_anew(void **state)
{
	static const char *const damaged[] = {"", "\n", "{\"converter\": 12", "[]"};

	(void)state;
	for (unsigned i = 0; i < sizeof(damaged) / sizeof(damaged[0]); i++) {
		write_pid_list(damaged[i]);
		assert_int_equal(remove_stale(), 1);
		expect_content(PID_LIST, "{\"converter\": -1, \"docservice\": -1}");
	}
}

static void no_other_file_is_overwritten_as_a_pid_list(void **state)
{
	int (*const links[])(const char *, const char *) = {symlink, link};
	char victim[256];

	(void)state;
	snprintf(victim, sizeof(victim), "%s", path_of("suite/roots"));
	write_file(victim, "precious");
	write_pid_list("");
	assert_int_equal(chown(path_of("suite/onlyoffice/bin"), ZIMBRA_UID, ZIMBRA_UID), 0);
	for (unsigned i = 0; i < 2; i++) {
		assert_int_equal(unlink(path_of(PID_LIST)), 0);
		assert_int_equal(links[i](victim, path_of(PID_LIST)), 0);
		assert_int_equal(remove_stale(), 0);
		expect_content("suite/roots", "precious");
	}
	assert_int_equal(unlink(path_of(PID_LIST)), 0);
}

static void a_zimbra_program_that_root_runs_keeps_its_pid_file(void **state)
{
	pid_t manager;

	(void)state;
	copy_sleep("suite/zmmailboxdmgr");
	manager = spawn((struct how){.uid = 0, .program = "suite/zmmailboxdmgr"});
	write_pid_file("suite/log/zmmailboxd_manager.pid", manager);
	assert_int_equal(remove_stale(), 0);
	end(manager);
	assert_int_equal(remove_stale(), 1);
}

/* The master process of nginx or Postfix, which would restart the processes that it has started. */
static void servers_of_other_users_belong_to_it(void **state)
{
	(void)state;
	copy_sleep("suite/nginx");
	spawn((struct how){.uid = 0, .program = "suite/nginx"});
	spawn((struct how){.uid = OTHER_UID, .program = "suite/nginx"});
	look();
	assert_int_equal(found->count, 2);
	assert_int_equal(signal_all(SIGTERM, true), 2);
	while (found->count != 0)
		look();
}

/* sudo has started it, and stays as long as it runs. */
static void a_zimbra_script_that_root_runs_belongs_to_it(void **state)
{
	const struct how script = {.uid = 0, .name = "zmstat-fd", .holds = "suite/log/zimbra.log"};
	const struct how sudo = {.uid = 0, .name = "sudo", .starts = &script};

	(void)state;
	spawn((struct how){.uid = ZIMBRA_UID, .where = "suite", .name = "zmstat", .starts = &sudo});
	look();
	assert_int_equal(found->count, 2);
	assert_string_equal(found->list[0].facts.name, "zmstat");
	assert_string_equal(found->list[1].facts.name, "zmstat-fd");
}

/* ---- people --------------------------------------------------------------------------------- */

static const struct how editor = {.uid = ZIMBRA_UID, .holds = "suite/log/zimbra.log", .name = "vi"};
static const struct how shell = {
	.uid = ZIMBRA_UID, .where = "suite", .name = "bash", .starts = &editor};

static void somebody_does(struct how how)
{
	spawn(how);
	look();
	assert_int_equal(found->count, 0);
	assert_int_equal(signal_all(SIGKILL, true), 0);
	end_all(NULL);
}

static void a_shell_and_what_runs_in_it_do_not_belong_to_it(void **state)
{
	const struct how sudo = {.uid = 0, .name = "sudo", .starts = &shell};
	struct how at_terminal = shell;

	(void)state;
	at_terminal.at_terminal = true;
	somebody_does((struct how){.uid = 0, .name = "su", .starts = &shell});
	somebody_does((struct how){.uid = 0, .name = "bash", .starts = &sudo});
	somebody_does((struct how){.uid = OTHER_UID, .name = "bash", .starts = &sudo});
	somebody_does(at_terminal); /* "machinectl shell": its parent is process 1 */
}

static void nor_do_the_programs_that_keep_a_login_alive(void **state)
{
	const struct how bus = {.uid = ZIMBRA_UID, .where = "suite", .name = "dbus-daemon"};

	(void)state;
	somebody_does((struct how){.uid = ZIMBRA_UID,
				   .where = "suite",
				   .name = "tmux: server",
				   .shows_terminal = true,
				   .starts = &shell});
	somebody_does((struct how){.uid = ZIMBRA_UID, .name = "systemd", .starts = &bus});
}

/* It may start a server in the next moment. */
static void a_control_script_that_runs_in_a_shell_belongs_to_it(void **state)
{
	const struct how java = {.uid = ZIMBRA_UID, .where = "suite", .name = "java"};
	const struct how control = {
		.uid = ZIMBRA_UID, .where = "suite", .name = "zmcontrol", .starts = &java};
	struct how busy = shell;

	(void)state;
	busy.starts = &control;
	spawn((struct how){.uid = 0, .name = "su", .starts = &busy});
	look();
	assert_int_equal(found->count, 2);
	assert_string_equal(found->list[0].facts.name, "zmcontrol");
	assert_string_equal(found->list[1].facts.name, "java");
}

/* systemd adopts orphans, too, if it is not process 1. */
static void a_server_that_another_process_adopted_belongs_to_it(void **state)
{
	const struct how server = {.uid = ZIMBRA_UID, .where = "suite", .name = "java"};

	(void)state;
	spawn((struct how){.uid = 0, .name = "systemd", .starts = &server});
	look();
	assert_int_equal(found->count, 1);
	assert_string_equal(found->list[0].facts.name, "java");
}

static void a_process_that_runs_a_program_from_there_belongs_to_it(void **state)
{
	pid_t pid;

	(void)state;
	copy_sleep("suite/zmconfigd");
	pid = spawn((struct how){.uid = ZIMBRA_UID, .program = "suite/zmconfigd"});
	assert_non_null(find(pid));
	end(pid);
}

static void zimbras_directory_may_be_a_symbolic_link(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite"});
	char target[256];

	(void)state;
	snprintf(target, sizeof(target), "%s", path_of("suite"));
	assert_int_equal(symlink(target, path_of("link")), 0);
	configure("suite", "link");
	assert_non_null(find(pid));
	end(pid);
	unlink(path_of("link"));
}

static void other_processes_do_not_belong_to_it(void **state)
{
	pid_t strangers[] = {
		spawn((struct how){.uid = OTHER_UID, .where = "suite"}),
		spawn((struct how){.uid = 0, .where = "suite"}),
		spawn((struct how){.uid = ZIMBRA_UID}),
		spawn((struct how){.uid = ZIMBRA_UID, .where = "suite2"}),
	};

	(void)state;
	look();
	assert_int_equal(found->count, 0);
	assert_int_equal(signal_all(SIGKILL, true), 0);
	for (unsigned i = 0; i < sizeof(strangers) / sizeof(strangers[0]); i++) {
		kill(strangers[i], SIGTERM);
		assert_int_equal(end_of(strangers[i]), SIGTERM); /* and not SIGKILL */
	}
}

static void what_a_driver_started_itself_does_not_count(void **state)
{
	pid_t driver = fork();

	(void)state;
	if (driver == 0) {
		spawn((struct how){.uid = ZIMBRA_UID, .where = "suite", .name = "zmcontrol"});
		_exit((int)zimbra_process_find(&context)->count);
	}
	assert_int_equal(end_of(driver), 0);
}

static void zombies_do_not_count(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite"});
	siginfo_t info;

	(void)state;
	kill(pid, SIGKILL);
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WEXITED | WNOWAIT), 0);
	assert_null(find(pid));
	assert_int_equal(end_of(pid), SIGKILL);
}

static void if_root_is_the_zimbra_user_roots_processes_are_spared(void **state)
{
	pid_t pid = spawn((struct how){.uid = 0, .where = "suite"});

	(void)state;
	configure("root", "suite");
	assert_null(find(pid));
	configure("nobody-of-that-name", "suite");
	assert_null(find(pid));
	end(pid);
}

/* ---- its cgroup ----------------------------------------------------------------------------- */

/* A directory can stand for a cgroup, because the driver only reads its files. */
static void write_member(const char *cgroup, pid_t pid)
{
	char path[256], text[64];

	make_directory(cgroup);
	snprintf(path, sizeof(path), "%s/cgroup.procs", path_of(cgroup));
	snprintf(text, sizeof(text), "%d\n1\n%d\n", pid, getpid());
	write_file(path, text);
}

static void every_process_in_the_cgroup_belongs_to_it(void **state)
{
	pid_t outer = spawn((struct how){.uid = 0, .name = "master"});
	pid_t inner = spawn((struct how){.uid = OTHER_UID, .name = "mariadbd"});
	char cgroup[256];

	(void)state;
	write_member("payload", outer);
	write_member("payload/below/that", inner);
	snprintf(cgroup, sizeof(cgroup), "%s", path_of("payload"));
	context.payload_cgroup = cgroup;
	assert_non_null(find(outer));
	assert_non_null(find(inner));
	assert_true(find(inner)->database);
	/* Process 1 and the driver's parent are listed, but do not count. */
	assert_int_equal(found->count, 2);
	assert_int_equal(signal_all(SIGKILL, true), 2);
	assert_int_equal(end_of(outer), SIGKILL);
	assert_int_equal(end_of(inner), SIGKILL);
}

static void a_process_in_both_cgroup_and_directory_counts_once(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite"});
	char cgroup[256];

	(void)state;
	write_member("payload", pid);
	write_member("payload/below/that", PID_NEVER); /* a process that has ended since */
	snprintf(cgroup, sizeof(cgroup), "%s", path_of("payload"));
	context.payload_cgroup = cgroup;
	look();
	assert_int_equal(found->count, 1);
	end(pid);
}

/* ---- signals -------------------------------------------------------------------------------- */

static void the_database_ends_after_its_clients(void **state)
{
	pid_t client = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite", .name = "java"});
	pid_t database = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite", .name = "mysqld"});

	(void)state;
	assert_int_equal(signal_all(SIGTERM, false), 1);
	assert_int_equal(end_of(client), SIGTERM);
	assert_non_null(find(database));
	assert_int_equal(signal_all(SIGTERM, true), 1);
	assert_int_equal(end_of(database), SIGTERM);
}

static void stopped_processes_act_on_a_signal_too(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite"});
	siginfo_t info;

	(void)state;
	kill(pid, SIGSTOP);
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WSTOPPED), 0);
	assert_int_equal(signal_all(SIGTERM, true), 1);
	assert_int_equal(end_of(pid), SIGTERM);
}

static void a_process_that_ignores_term_dies_by_kill(void **state)
{
	pid_t pid = spawn((struct how){.uid = ZIMBRA_UID, .where = "suite", .stubborn = true});

	(void)state;
	assert_int_equal(signal_all(SIGTERM, true), 1);
	assert_int_equal(signal_all(SIGKILL, true), 1);
	assert_int_equal(end_of(pid), SIGKILL);
}

static void survivors_are_named_and_the_rest_counted(void **state)
{
	static struct zimbra_processes some;
	char text[64], exact[10];

	(void)state;
	zimbra_process_describe(&some, text, sizeof(text));
	assert_string_equal(text, "");
	for (some.count = 0; some.count < 7; some.count++)
		some.list[some.count] = (struct zimbra_process){
			.facts = {.pid = 810 + (pid_t)some.count, .name = "java"}};
	zimbra_process_describe(&some, text, sizeof(text));
	assert_string_equal(text, "java 810, java 811, java 812, java 813 and 3 more");
	zimbra_process_describe(&some, exact, sizeof(exact));
	assert_string_equal(exact, "java 810,");
	some.count = 1;
	zimbra_process_describe(&some, text, sizeof(text));
	assert_string_equal(text, "java 810");
}

static int open_group(void **state)
{
	found = mmap(NULL, sizeof(*found), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		     0);
	return found == MAP_FAILED || host_open(state) != 0
		       ? -1
		       : mount("proc", "/proc", "proc", 0, NULL);
}

#define OF_THE_SUITE(test) cmocka_unit_test_setup_teardown(test, make_install, end_all)

static int run(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pid_and_lock_files_are_removed_and_nothing_else),
		cmocka_unit_test(symbolic_links_are_not_followed),
		cmocka_unit_test(without_a_directory_nothing_is_stale),
		OF_THE_SUITE(a_process_in_zimbras_directory_belongs_to_it),
		OF_THE_SUITE(a_process_with_an_open_file_there_belongs_to_it),
		OF_THE_SUITE(a_process_below_the_mount_point_does_not_belong_to_it),
		OF_THE_SUITE(a_pid_file_is_stale_unless_its_pid_is_a_server),
		OF_THE_SUITE(stale_pids_of_onlyoffice_are_reset),
		OF_THE_SUITE(a_damaged_pid_list_of_onlyoffice_is_written_anew),
		OF_THE_SUITE(no_other_file_is_overwritten_as_a_pid_list),
		OF_THE_SUITE(a_zimbra_program_that_root_runs_keeps_its_pid_file),
		OF_THE_SUITE(servers_of_other_users_belong_to_it),
		OF_THE_SUITE(a_zimbra_script_that_root_runs_belongs_to_it),
		OF_THE_SUITE(a_shell_and_what_runs_in_it_do_not_belong_to_it),
		OF_THE_SUITE(nor_do_the_programs_that_keep_a_login_alive),
		OF_THE_SUITE(a_control_script_that_runs_in_a_shell_belongs_to_it),
		OF_THE_SUITE(a_server_that_another_process_adopted_belongs_to_it),
		OF_THE_SUITE(a_process_that_runs_a_program_from_there_belongs_to_it),
		OF_THE_SUITE(zimbras_directory_may_be_a_symbolic_link),
		OF_THE_SUITE(other_processes_do_not_belong_to_it),
		OF_THE_SUITE(what_a_driver_started_itself_does_not_count),
		OF_THE_SUITE(zombies_do_not_count),
		OF_THE_SUITE(if_root_is_the_zimbra_user_roots_processes_are_spared),
		OF_THE_SUITE(every_process_in_the_cgroup_belongs_to_it),
		OF_THE_SUITE(a_process_in_both_cgroup_and_directory_counts_once),
		OF_THE_SUITE(the_database_ends_after_its_clients),
		OF_THE_SUITE(stopped_processes_act_on_a_signal_too),
		OF_THE_SUITE(a_process_that_ignores_term_dies_by_kill),
		cmocka_unit_test(survivors_are_named_and_the_rest_counted),
	};

	return cmocka_run_group_tests(tests, open_group, host_close);
}

int main(void)
{
	pid_t pid;
	int status;

	if (unshare(CLONE_NEWPID) != 0) {
		perror("unshare");
		return EXIT_FAILURE;
	}
	pid = fork();
	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		exit(run());
	}
	/* Without process 1 there can be no other thread, which the leak sanitizer would start. */
	_exit(waitpid(pid, &status, 0) == pid && status == 0 ? EXIT_SUCCESS : EXIT_FAILURE);
}
