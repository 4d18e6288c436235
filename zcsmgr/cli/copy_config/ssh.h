/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs `zcsmgr config-files` on another node by the system's ssh, and exchanges requests with it.
 */
#ifndef ZCSMGR_CLI_SSH_H
#define ZCSMGR_CLI_SSH_H

#include <jansson.h>

#include "cli.h"
#include "corosync_nodes.h"

struct ssh;

/* On a terminal, ssh may ask for a password or about a host key. NULL: no memory or processes. */
struct ssh *ssh_open(const struct cli_options *options, const struct corosync_node *node);
void ssh_close(struct ssh *ssh);

/* Sends a request, whose reference it takes over, and returns the answer. NULL after an error,
   which it has printed, with the exit code in *failure. */
json_t *ssh_ask(struct ssh *ssh, json_t *request, enum cli_exit *failure);

#endif
