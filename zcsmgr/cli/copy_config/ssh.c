/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ssh.h"

#include <ctype.h>
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "client.h"
#include "clocks.h"
#include "control.h"
#include "helper_program.h"
#include "program.h"
#include "ssh_sudo.h"

enum {
	ANSWER_MS = 30 * 1000,
	TYPE_MS = 150 * 1000, /* sshd gives two minutes for a password */
	END_MS = 2000,
	LINE_SIZE = 16 * 1024 * 1024, /* many files of the largest size */
	GREETING = 1000,	      /* lines */
	ARGUMENTS = 32,
	NOT_INSTALLED = 126,
	SSH_FAILED = 255,
	NOT_FOUND = 127, /* exit code of the remote shell */
};

struct ssh {
	const struct cli_options *options;
	const struct corosync_node *node;
	char user[SSH_USER_SIZE]; /* "": as ssh_config says, normally root */
	const char *key_name; /* of the host key in known_hosts: the node's address or its name */
	bool terminal, heard;
	bool awaits_sudo;
	int stream;		 /* the descriptor of `control` */
	pid_t pid;		 /* 0: it has ended */
	int status;		 /* then: as from waitpid() */
	int messages;		 /* its standard error */
	struct control *control; /* its standard input and output */
};

/* ---- the process ---------------------------------------------------------------------------- */

static bool is_known_host(const char *host)
{
	const char *const argv[] = {"ssh-keygen", "-F", host, NULL};

	return program_run(&(struct program){.argv = argv, .timeout_ms = ANSWER_MS}) == 0;
}

static void become_ssh(const struct ssh *ssh, int stream)
{
	char folder[PATH_MAX], command[PATH_MAX + 256], host[CONFIG_PATH_SIZE + 16];
	char alias[CONFIG_PATH_SIZE + 16];
	const char *argv[ARGUMENTS] = {"ssh",
				       "-T",
				       "-x",
				       "-o",
				       host,
				       "-o",
				       ssh->terminal ? "BatchMode=no" : "BatchMode=yes",
				       "-o",
				       "ConnectTimeout=10",
				       "-o",
				       "ServerAliveInterval=5",
				       "-o",
				       "ServerAliveCountMax=3",
				       "-o",
				       "ClearAllForwardings=yes"};
	size_t count = 0;

	/* The PATH of a command run by ssh may lack the sbin directories. Both nodes most likely
	   have zcsmgr in the same folder. */
	program_beside("", folder, sizeof(folder));
	snprintf(command, sizeof(command),
		 "%senv PATH='%s':/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin %s",
		 ssh->awaits_sudo ? SSH_SUDO " " : "",
		 *folder && !strchr(folder, '\'') ? folder : "/usr/sbin",
		 ssh->awaits_sudo ? "sh -c 'echo " SSH_SUDO_IS_ROOT "; exec zcsmgr config-files'"
				  : "zcsmgr config-files");
	snprintf(host, sizeof(host), "HostName=%s", ssh->node->address);
	while (argv[count])
		count++;
	if (ssh->key_name == ssh->node->name) {
		snprintf(alias, sizeof(alias), "-oHostKeyAlias=%s", ssh->key_name);
		argv[count++] = alias;
	}
	if (*ssh->user) {
		argv[count++] = "-l";
		argv[count++] = ssh->user;
	}
	argv[count++] = "--";
	argv[count++] = ssh->node->name;
	argv[count] = command;
	if (dup2(stream, STDIN_FILENO) >= 0 && dup2(stream, STDOUT_FILENO) >= 0 &&
	    dup2(ssh->messages, STDERR_FILENO) >= 0)
		execvp("ssh", (char *const *)(uintptr_t)argv);
	_exit(NOT_INSTALLED);
}

static int start(struct ssh *ssh)
{
	int ends[2];

	ssh->messages = memfd_create("ssh", MFD_CLOEXEC);
	if (ssh->messages < 0 || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
		return -1;
	ssh->stream = ends[0];
	ssh->control = control_adopt(ends[0], LINE_SIZE, LINE_SIZE, ANSWER_MS);
	ssh->pid = ssh->control ? fork() : -1;
	if (ssh->pid == 0)
		become_ssh(ssh, ends[1]);
	close(ends[1]);
	return ssh->pid < 0 ? -1 : 0;
}

struct ssh *ssh_open(const struct cli_options *options, const struct corosync_node *node)
{
	struct ssh *ssh = calloc(1, sizeof(*ssh));

	if (!ssh)
		return NULL;
	*ssh = (struct ssh){
		.options = options, .node = node, .terminal = isatty(STDIN_FILENO), .messages = -1};
	/* ssh looks for the key of the address, but the first login has usually stored the name. */
	ssh->key_name = !is_known_host(node->address) && is_known_host(node->name) ? node->name
										   : node->address;
	ssh_sudo_find_user(options, ssh->user);
	ssh->awaits_sudo = *ssh->user && strcmp(ssh->user, "root") != 0;
	if (start(ssh) == 0)
		return ssh;
	ssh->pid = 0;
	ssh_close(ssh);
	return NULL;
}

/* Waits for ssh to exit, which it does soon after either side has closed the stream. */
static void end(struct ssh *ssh)
{
	const struct timespec pause = {.tv_nsec = 10 * 1000 * 1000};
	uint64_t begin_ms = monotonic_ms();

	while (ssh->pid > 0 && waitpid(ssh->pid, &ssh->status, WNOHANG) == 0 &&
	       monotonic_ms() < begin_ms + 2 * END_MS) {
		if (monotonic_ms() >= begin_ms + END_MS)
			kill(ssh->pid, SIGKILL);
		nanosleep(&pause, NULL);
	}
	ssh->pid = 0;
}

void ssh_close(struct ssh *ssh)
{
	if (!ssh)
		return;
	control_close(ssh->control);
	end(ssh);
	if (ssh->messages >= 0)
		close(ssh->messages);
	free(ssh);
}

/* ---- failures ------------------------------------------------------------------------------- */

/* said: the whole standard error of ssh; message: its last line. */
static enum cli_exit fail_login(const struct ssh *ssh, const char *said, const char *message)
{
	const char *name = ssh->node->name, *address = ssh->node->address;

	if (strstr(said, "HOST IDENTIFICATION HAS CHANGED"))
		return client_fail(ssh->options, CLI_FAILED, "SSH_HOST_KEY",
				   "the ssh host key of %s (%s) has changed; if the node was "
				   "reinstalled, remove the old key with `ssh-keygen -R %s`",
				   name, address, ssh->key_name);
	if (strstr(said, "Host key verification failed") || strstr(said, "host key is known"))
		return client_fail(ssh->options, CLI_FAILED, "SSH_HOST_KEY",
				   "the ssh host key of %s (%s) is unknown; run this command on a "
				   "terminal to verify and accept the key",
				   name, address);
	if (strstr(said, "Permission denied") || strstr(said, "Too many authentication"))
		return client_fail(ssh->options, CLI_FAILED, "SSH_LOGIN",
				   "ssh cannot log in to %s (%s) as %s: %s. Run this command on a "
				   "terminal to enter a password, or install a key: `ssh-copy-id "
				   "%s%s%s`. Or name %s user who may use sudo, with --login",
				   name, address, *ssh->user ? ssh->user : "root", message,
				   ssh->user, *ssh->user ? "@" : "", address,
				   ssh->awaits_sudo ? "another" : "a");
	return client_fail(ssh->options, CLI_FAILED, "SSH_FAILED",
			   "ssh cannot reach %s at %s, its ring0_addr in corosync.conf: %s", name,
			   address, *message ? message : "no error message");
}

/* The stream has ended before there was an answer. */
static enum cli_exit fail_end(struct ssh *ssh)
{
	const char *name = ssh->node->name, *message;
	char said[16 * 1024];
	ssize_t length;
	int code;

	end(ssh);
	code = WIFEXITED(ssh->status) ? WEXITSTATUS(ssh->status) : SSH_FAILED;
	length = pread(ssh->messages, said, sizeof(said) - 1, 0);
	while (length > 0 && isspace((unsigned char)said[length - 1]))
		length--;
	said[length > 0 ? length : 0] = '\0';
	message = strrchr(said, '\n') ? strrchr(said, '\n') + 1 : said;
	if (code == NOT_INSTALLED && !ssh->heard)
		return client_fail(ssh->options, CLI_FAILED, "NO_SSH",
				   "ssh is not installed on this node; install openssh-client or "
				   "openssh-clients");
	if (code == SSH_FAILED && !ssh->heard)
		return fail_login(ssh, said, message);
	if (ssh->awaits_sudo)
		return client_fail(
			ssh->options, CLI_FAILED, "SSH_LOGIN",
			"%s cannot become root on %s: %s. The user needs the right to run any "
			"command with sudo, also without a terminal (no requiretty)",
			ssh->user, name, message);
	if (code == NOT_FOUND)
		return client_fail(
			ssh->options, CLI_FAILED, "NOT_INSTALLED",
			"zcsmgr is not installed on %s; install the same package there first",
			name);
	if (code == CLI_USAGE)
		return client_fail(ssh->options, CLI_FAILED, "OTHER_RELEASE",
				   "%s has an older zcsmgr that does not support this command; "
				   "upgrade it to %s",
				   name, ZCSMGR_VERSION);
	return client_fail(ssh->options, CLI_FAILED, "SSH_FAILED",
			   "the ssh connection to %s was closed%s%s; repeat the command", name,
			   *message ? ": " : "", message);
}

static enum cli_exit fail(struct ssh *ssh, int error, long timeout_ms)
{
	if (error == ETIMEDOUT || error == EAGAIN)
		return client_fail(ssh->options, CLI_TIMEOUT, "TIMEOUT",
				   "no answer from %s (%s) within %.3g s", ssh->node->name,
				   ssh->node->address, (double)timeout_ms / 1000);
	if (error == EPROTO || error == EMSGSIZE)
		return client_fail(ssh->options, CLI_FAILED, "BAD_ANSWER",
				   "%s sent unexpected output; check whether root's shell prints "
				   "text at login",
				   ssh->node->name);
	return fail_end(ssh);
}

/* ---- requests ------------------------------------------------------------------------------- */

static enum cli_exit become_root(struct ssh *ssh, long timeout_ms)
{
	const struct ssh_sudo sudo = {.user = ssh->user,
				      .node = ssh->node->name,
				      .stream = ssh->stream,
				      .messages = ssh->messages,
				      .may_ask = ssh->terminal && !ssh->options->json,
				      .timeout_ms = timeout_ms};

	switch (ssh_sudo_await(&sudo)) {
	case SSH_SUDO_READY:
		ssh->awaits_sudo = false;
		return CLI_DONE;
	case SSH_SUDO_NEEDS_PASSWORD:
		return client_fail(ssh->options, CLI_FAILED, "SSH_LOGIN",
				   "sudo on %s asks for the password of %s. Run this command on a "
				   "terminal, and without --json",
				   ssh->node->name, ssh->user);
	case SSH_SUDO_TIMEOUT:
		return fail(ssh, ETIMEDOUT, timeout_ms);
	default:
		return fail_end(ssh);
	}
}

static json_t *exchange(struct ssh *ssh, json_t *request, long timeout_ms, enum cli_exit *failure)
{
	uint64_t deadline_ms = monotonic_ms() + (uint64_t)timeout_ms;
	int error = control_send(ssh->control, request) == 0 ? EPROTO : errno;
	json_t *answer = NULL;

	/* Before the first answer, the remote shell may print a banner. */
	for (unsigned i = 0; !answer && error == EPROTO && i < GREETING; i++) {
		uint64_t now_ms = monotonic_ms();

		answer = control_receive(ssh->control,
					 now_ms < deadline_ms ? (int)(deadline_ms - now_ms) : 0);
		error = errno;
	}
	if (answer)
		ssh->heard = true;
	else
		*failure = fail(ssh, error, timeout_ms);
	return answer;
}

json_t *ssh_ask(struct ssh *ssh, json_t *request, enum cli_exit *failure)
{
	long timeout_ms = ssh->options->timeout_ms	 ? ssh->options->timeout_ms
			  : ssh->terminal && !ssh->heard ? TYPE_MS
							 : ANSWER_MS;
	json_auto_t *owned = request;
	enum cli_exit result = ssh->awaits_sudo ? become_root(ssh, timeout_ms) : CLI_DONE;

	if (result == CLI_DONE)
		return exchange(ssh, owned, timeout_ms, failure);
	*failure = result;
	return NULL;
}
