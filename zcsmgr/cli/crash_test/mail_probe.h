/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tests once whether Zimbra serves a protocol at its VIP. No credentials are sent. */
#ifndef ZCSMGR_CLI_MAIL_PROBE_H
#define ZCSMGR_CLI_MAIL_PROBE_H

#include <stdbool.h>

#include "config_checks.h"
#include "vips.h"

enum mail_protocol { MAIL_SMTP, MAIL_IMAP, MAIL_WEB, MAIL_PROTOCOLS };

struct mail_probe {
	struct vips sites;
	unsigned site;			      /* the one that has answered last */
	const char *problems[MAIL_PROTOCOLS]; /* why it cannot be measured; NULL: it can */
	bool store_greets;		      /* mailboxd's own IMAP port is reachable */
	bool at_store[MAIL_PROTOCOLS];	      /* measured at mailboxd's own port */
};

/* Finds out what the running service of the status answers. by_lmtp: it has no MTA. */
void mail_probe_prepare(struct mail_probe *probe, const json_t *service, bool by_lmtp);

/* Whether any site answers. Blocks for some seconds at most. */
bool mail_probe_answers(struct mail_probe *probe, enum mail_protocol protocol);

/* Connects to any port, and waits for the greeting of SMTP, LMTP and IMAP. Returns 0, the errno of
 * the connection, or EPROTO without a greeting. */
int mail_probe_port(const char *ip, unsigned port, enum health_type type);

/* What counts as an answer, in words. */
const char *mail_probe_method(const struct mail_probe *probe, enum mail_protocol protocol);

#endif
