/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zcsmgrd. It always runs in the foreground, as service managers expect. The SysV init script puts
 * it into the background.
 */
#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <sysexits.h>
#include <unistd.h>

#include "daemon.h"
#include "helper_program.h"
#include "lock.h"
#include "log.h"
#include "memory_lock.h"
#include "notify.h"
#include "version.h"

#define CHECK_PROGRAM "zcsmgr-check"

enum { CHECK_CANNOT_RUN = 2 }; /* the exit code of a check that has found errors */

struct arguments {
	struct daemon_options options;
	bool check, tell_host;
	const char *node, *socket, *form;
	int exit_code; /* exit at once with this code; -1: continue */
};

/* ---- arguments ------------------------------------------------------------------------------ */

static void print_usage(FILE *out)
{
	fputs("Usage: zcsmgrd [OPTIONS]\n"
	      "\n"
	      "The daemon of zcsmgr, a high-availability manager for Corosync clusters.\n"
	      "\n"
	      "  --config FILE     configuration file (default /etc/zcsmgr/zcsmgr.conf)\n"
	      "  --state-dir DIR   state file and event log (default /var/lib/zcsmgr)\n"
	      "  --run-dir DIR     control socket and pid file (default /run/zcsmgr)\n"
	      "  --foreground      run in the foreground (the default and only mode)\n"
	      "  --debug           log each decision with its reason\n"
	      "  --check           check the configuration against this host, and exit\n"
	      "  --node NAME       with --check: check as node NAME\n"
	      "  --brief           with --check: omit most of the checks that passed\n"
	      "  --json            with --check: print JSON\n"
	      "  --socket PATH     with --check: query the other nodes through this socket\n"
	      "  --tell-host       print this host's report for the other nodes (JSON), and exit\n"
	      "  --version         print the version, and exit\n"
	      "  --help            print this help, and exit\n"
	      "\n"
	      "Signals:\n"
	      "  SIGTERM, SIGINT   stop the services here so that another node takes over, and "
	      "exit\n"
	      "  SIGUSR1           exit and leave the services running\n"
	      "  SIGHUP            reload the configuration on every node\n"
	      "  SIGUSR2           turn the debug log on or off\n"
	      "\n"
	      "Exit codes:\n"
	      "  0    clean shutdown\n"
	      "  1    error that may be temporary\n"
	      "  75   another zcsmgrd is running\n"
	      "  77   not run as root\n"
	      "  78   invalid configuration, unusable state file, or kernel too old\n",
	      out);
}

static void take_option(int option, const char *value, struct arguments *arguments)
{
	switch (option) {
	case 'c':
		arguments->options.config_path = value;
		break;
	case 's':
		arguments->options.state_directory = value;
		break;
	case 'r':
		arguments->options.run_directory = value;
		break;
	case 'd':
		arguments->options.debug = true;
		break;
	case 'k':
		arguments->check = true;
		break;
	case 'o':
		arguments->socket = value;
		break;
	case 't':
		arguments->tell_host = true;
		break;
	case 'b':
	case 'j':
		arguments->form = option == 'j' ? "json" : "brief";
		break;
	case 'n':
		arguments->node = value;
		break;
	case 'f':
		break;
	case 'v':
		version_print("zcsmgrd", &this_version);
		arguments->exit_code = EXIT_SUCCESS;
		break;
	case 'h':
		print_usage(stdout);
		arguments->exit_code = EXIT_SUCCESS;
		break;
	default:
		print_usage(stderr);
		arguments->exit_code = EX_USAGE;
		break;
	}
}

/* The daemon changes its working directory, which would break relative paths. */
static bool is_absolute(const char *option, const char *path)
{
	if (path[0] == '/' && strlen(path) < CONFIG_PATH_SIZE - 32)
		return true;
	fprintf(stderr, "zcsmgrd: %s %s: the path must be absolute and shorter than %d bytes\n",
		option, path, CONFIG_PATH_SIZE - 32);
	return false;
}

static bool are_absolute(const struct daemon_options *options)
{
	return is_absolute("--config", options->config_path) &&
	       is_absolute("--state-dir", options->state_directory) &&
	       is_absolute("--run-dir", options->run_directory);
}

static void parse_arguments(int argc, char **argv, struct arguments *arguments)
{
	static const struct option options[] = {
		{"config", required_argument, NULL, 'c'},
		{"state-dir", required_argument, NULL, 's'},
		{"run-dir", required_argument, NULL, 'r'},
		{"foreground", no_argument, NULL, 'f'},
		{"debug", no_argument, NULL, 'd'},
		{"check", no_argument, NULL, 'k'},
		{"brief", no_argument, NULL, 'b'},
		{"json", no_argument, NULL, 'j'},
		{"socket", required_argument, NULL, 'o'},
		{"tell-host", no_argument, NULL, 't'},
		{"node", required_argument, NULL, 'n'},
		{"version", no_argument, NULL, 'v'},
		{"help", no_argument, NULL, 'h'},
		{NULL, 0, NULL, 0},
	};
	int option;

	*arguments = (struct arguments){
		.options = {.config_path = "/etc/zcsmgr/zcsmgr.conf",
			    .state_directory = "/var/lib/zcsmgr",
			    .run_directory = "/run/zcsmgr"},
		.exit_code = -1,
	};
	while (arguments->exit_code < 0 &&
	       (option = getopt_long(argc, argv, "c:h", options, NULL)) != -1)
		take_option(option, optarg, arguments);
	if (arguments->exit_code >= 0)
		return;
	if (optind == argc) {
		if (!arguments->check && !arguments->tell_host &&
		    !are_absolute(&arguments->options))
			arguments->exit_code = EX_USAGE;
		return;
	}
	fprintf(stderr, "zcsmgrd: unexpected argument %s; see --help\n", argv[optind]);
	arguments->exit_code = EX_USAGE;
}

/* ---- the kernel ----------------------------------------------------------------------------- */

/* Linux 4.18 has all system calls that are used. */
static bool is_new_enough(void)
{
	struct utsname system;
	unsigned major, minor;

	if (uname(&system) != 0 || sscanf(system.release, "%u.%u", &major, &minor) != 2 ||
	    major > 4 || (major == 4 && minor >= 18))
		return true;
	fprintf(stderr, "zcsmgrd: Linux 4.18 or newer is required, but this kernel is %s\n",
		system.release);
	return false;
}

/* ---- the process ---------------------------------------------------------------------------- */

static void write_file(const char *path, const char *text)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC);

	if (fd < 0)
		return;
	if (write(fd, text, strlen(text)) < 0)
		fprintf(stderr, "zcsmgrd: cannot write %s: %s\n", path, strerror(errno));
	close(fd);
}

/*
 * Keeps the passwords of fence agents out of core dumps, including those of the agents. A limit of
 * 0 only prevents core files: where cores are piped to a program such as apport or abrt, the kernel
 * ignores every limit but 1. Zimbra inherits the limit, and may raise it.
 */
static void limit_cores(void)
{
	struct rlimit limit = {0};

	getrlimit(RLIMIT_CORE, &limit);
	limit.rlim_cur = 1;
	if (limit.rlim_max == 0)
		limit.rlim_max = 1;
	setrlimit(RLIMIT_CORE, &limit);
}

/* Resets the process state inherited from whoever started the daemon. */
static void reset_inherited_state(void)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	sigset_t blocked;

	umask(022);
	/* Linux 6.16 and newer can send cores to a socket regardless of the limit. Executed
	 * programs lose this flag, so they can still be traced. */
	prctl(PR_SET_DUMPABLE, 0);
	/* The main loop learns of exited children from a descriptor. SIGCHLD is blocked before any
	 * thread starts, so that no thread can consume the signal. */
	sigemptyset(&blocked);
	sigaddset(&blocked, SIGCHLD);
	sigprocmask(SIG_SETMASK, &blocked, NULL);
	signal(SIGPIPE, SIG_IGN);
	signal(SIGCHLD, SIG_DFL);
	if (null >= 0) {
		dup2(null, STDIN_FILENO);
		close(null);
	}
	if (chdir("/") != 0)
		fprintf(stderr, "zcsmgrd: cannot change directory to /: %s\n", strerror(errno));
}

static bool make_directory(const char *path, mode_t mode)
{
	if (mkdir(path, mode) == 0 || errno == EEXIST)
		return true;
	fprintf(stderr, "zcsmgrd: cannot create %s: %s\n", path, strerror(errno));
	return false;
}

/* Returns the lock's descriptor, or -1: then the program exits with *code. */
static int take_lock(const char *run_directory, int *code)
{
	pid_t other = 0;
	int fd = lock_take(run_directory, &other);

	if (fd >= 0)
		return fd;
	*code = errno == EWOULDBLOCK ? EX_TEMPFAIL : EXIT_FAILURE;
	if (errno == EWOULDBLOCK)
		fprintf(stderr, "zcsmgrd: already running (pid %d)\n", (int)other);
	else
		fprintf(stderr, "zcsmgrd: cannot lock %s/zcsmgr.pid: %s\n", run_directory,
			strerror(errno));
	return -1;
}

/* ---- main ----------------------------------------------------------------------------------- */

/*
 * Most of the daemon's structures are sized for the largest cluster, and are mostly empty. With a
 * low mmap threshold they get their own zero pages, which take no memory until they are written.
 * The threads allocate too little to need an arena each.
 */
static void tune_malloc(void)
{
	mallopt(M_MMAP_THRESHOLD, 16 * 1024);
	mallopt(M_ARENA_MAX, 1);
}

static void lock_memory(void)
{
	int error = memory_lock();

	if (error != 0)
		fprintf(stderr,
			"zcsmgrd: cannot lock its memory: %s. Under memory pressure the daemon may "
			"stall. Give it CAP_IPC_LOCK, or no limit on locked memory\n",
			strerror(error));
}

static int run(struct daemon_options *options)
{
	char text[2048] = "";
	struct daemon *daemon;
	int code = EXIT_SUCCESS;

	/* This may be the middle of an upgrade, so the service manager should try again. */
	if (helpers_open(&options->helpers, &this_version, text, sizeof(text)) != 0) {
		fprintf(stderr, "zcsmgrd: %s\n", text);
		return EXIT_FAILURE;
	}
	notify_open();
	daemon = daemon_open(options, text, sizeof(text));
	if (daemon) {
		lock_memory();
		daemon_run(daemon);
		daemon_close(daemon);
	} else {
		code = errno == EBADMSG ? EX_CONFIG : EXIT_FAILURE;
		fprintf(stderr, "zcsmgrd: %s\n", text);
	}
	notify_close();
	return code;
}

/* The checks are a helper program. Returns only if it cannot be run. */
static int check(const struct arguments *arguments)
{
	const struct daemon_options *options = &arguments->options;
	const char *form = !arguments->check ? "host" : arguments->form ? arguments->form : "text";
	char socket[CONFIG_PATH_SIZE], path[PATH_MAX];

	snprintf(socket, sizeof(socket), "%s/zcsmgr.sock", options->run_directory);
	helper_program_path(CHECK_PROGRAM, F_OK, path);
	execl(path, CHECK_PROGRAM, form, options->config_path,
	      arguments->socket ? arguments->socket : socket, arguments->node, NULL);
	fprintf(stderr, "zcsmgrd: cannot run %s: %s; reinstall the package zcsmgr\n", path,
		strerror(errno));
	return CHECK_CANNOT_RUN;
}

int main(int argc, char **argv)
{
	struct arguments arguments;
	int lock, code;

	parse_arguments(argc, argv, &arguments);
	if (arguments.exit_code >= 0)
		return arguments.exit_code;
	if (!is_new_enough())
		return EX_CONFIG;
	limit_cores();
	if (arguments.check || arguments.tell_host)
		return check(&arguments);
	if (geteuid() != 0) {
		fputs("zcsmgrd: must be run as root\n", stderr);
		return EX_NOPERM;
	}
	tune_malloc();
	reset_inherited_state();
	log_open(); /* before the first message, so that none can block the start */
	write_file("/proc/self/oom_score_adj", "-1000");
	if (!make_directory(arguments.options.run_directory, 0755) ||
	    !make_directory(arguments.options.state_directory, 0700))
		return EXIT_FAILURE;
	lock = take_lock(arguments.options.run_directory, &code);
	if (lock < 0)
		return code;
	code = run(&arguments.options);
	log_close();
	lock_release(arguments.options.run_directory, lock);
	return code;
}
