/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Logs in as a user who becomes root by sudo, as `zcsmgr setup` does where root may not log in. */
#ifndef ZCSMGR_CLI_SSH_SUDO_H
#define ZCSMGR_CLI_SSH_SUDO_H

#include <stdbool.h>

#include "cli.h"

/* The remote command prints this line first, once it runs as root. */
#define SSH_SUDO_IS_ROOT "zcsmgr-is-root"
#define SSH_SUDO_PROMPT	 "zcsmgr-sudo-asks"
/* With -k, sudo asks for the password either at every call or at none. */
#define SSH_SUDO "sudo -k -H -S -p " SSH_SUDO_PROMPT

enum { SSH_USER_SIZE = 128 };

/* The user of --login, or else the one that `zcsmgr setup` has recorded on this node; "": none. */
void ssh_sudo_find_user(const struct cli_options *options, char user[SSH_USER_SIZE]);

struct ssh_sudo {
	const char *user, *node;
	int stream;   /* standard input and output of ssh */
	int messages; /* a file with its standard error */
	bool may_ask;
	long timeout_ms;
};

enum ssh_sudo_result { SSH_SUDO_READY, SSH_SUDO_NEEDS_PASSWORD, SSH_SUDO_ENDED, SSH_SUDO_TIMEOUT };

/* Waits until the remote command runs. If sudo wants the password, it is asked for on the terminal.
 */
enum ssh_sudo_result ssh_sudo_await(const struct ssh_sudo *sudo);

#endif
