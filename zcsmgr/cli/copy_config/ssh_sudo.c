/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ssh_sudo.h"

#include <jansson.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "clocks.h"
#include "field.h"

#define SETUP_RECORD "/var/lib/zcsmgr/setup.json"

enum { POLL_MS = 50 };

void ssh_sudo_find_user(const struct cli_options *options, char user[SSH_USER_SIZE])
{
	json_auto_t *record = options->login ? NULL : json_load_file(SETUP_RECORD, 0, NULL);
	const char *peer = field_text(json_object_get(record, "answers"), "peer");
	const char *at = strrchr(peer, '@');

	if (options->login)
		snprintf(user, SSH_USER_SIZE, "%s", options->login);
	else
		snprintf(user, SSH_USER_SIZE, "%.*s", at ? (int)(at - peer) : 0, peer);
}

static unsigned count_prompts(int messages)
{
	char said[16 * 1024];
	ssize_t length = pread(messages, said, sizeof(said) - 1, 0);
	unsigned count = 0;

	said[length > 0 ? length : 0] = '\0';
	for (const char *at = said; (at = strstr(at, SSH_SUDO_PROMPT)); at++)
		count++;
	return count;
}

static bool send_password(const struct ssh_sudo *sudo, bool is_repeated)
{
	char question[512], *password;
	bool sent;

	snprintf(question, sizeof(question),
		 "%s[sudo] password for %s on %s: ", is_repeated ? "Sorry, try again. " : "",
		 sudo->user, sudo->node);
	password = getpass(question);
	if (!password)
		return false;
	sent = send(sudo->stream, password, strlen(password), MSG_NOSIGNAL) >= 0 &&
	       send(sudo->stream, "\n", 1, MSG_NOSIGNAL) == 1;
	explicit_bzero(password, strlen(password));
	return sent;
}

/* Sends nothing unasked, because sudo would take it for the password. Reads single bytes, so that
   all after the line is left for the caller. */
enum ssh_sudo_result ssh_sudo_await(const struct ssh_sudo *sudo)
{
	static const char line[] = SSH_SUDO_IS_ROOT "\n";
	uint64_t deadline_ms = monotonic_ms() + (uint64_t)sudo->timeout_ms;
	char last[sizeof(line)] = "";
	unsigned answered = 0;

	while (memcmp(last, line, sizeof(line)) != 0) {
		struct pollfd ready = {.fd = sudo->stream, .events = POLLIN};

		if (monotonic_ms() >= deadline_ms)
			return SSH_SUDO_TIMEOUT;
		if (poll(&ready, 1, POLL_MS) > 0) {
			memmove(last, last + 1, sizeof(last) - 2);
			if (read(sudo->stream, &last[sizeof(last) - 2], 1) != 1)
				return SSH_SUDO_ENDED;
		} else if (count_prompts(sudo->messages) > answered) {
			if (!sudo->may_ask)
				return SSH_SUDO_NEEDS_PASSWORD;
			if (!send_password(sudo, answered++ > 0))
				return SSH_SUDO_ENDED;
			deadline_ms = monotonic_ms() + (uint64_t)sudo->timeout_ms;
		}
	}
	return SSH_SUDO_READY;
}
