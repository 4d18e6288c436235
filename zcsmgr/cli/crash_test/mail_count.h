/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Counts acknowledged, lost and duplicated mails, for --mailbox. A Python helper
 * (zcsmgr/admin/mailtest/) speaks SMTP and IMAP, and alone reads the password.
 *
 * It gets one JSON object a line, with a "verb":
 *   open ("timeout_s")              reads the password file
 *   prepare ("vips", "lmtp")        one mail makes the round trip
 *   start                           mails are sent from now on
 *   count ("postqueue", "user")     stops sending; the answer has "mail", as in docs/json.md
 *   end                             has no answer
 * An answer has "exit", an enum cli_exit, and "code" and "text" if something is wrong. If the
 * connection ends without `end`, the helper waits for the service to return, and removes its mails.
 */
#ifndef ZCSMGR_CLI_MAIL_COUNT_H
#define ZCSMGR_CLI_MAIL_COUNT_H

#include <jansson.h>

#include "cli.h"
#include "config.h"

struct mail_count {
	const struct cli_options *options;
	struct control *helper; /* NULL: mail is not counted, and the functions below do nothing */
	bool is_sending;
	json_t *total; /* of all interruptions; NULL: nothing was counted yet */
};

enum { MAIL_COUNT_PROBLEM_SIZE = 768 };

/* Starts the helper, and then calls client_leave_directory(). These three print their errors. */
enum cli_exit mail_count_open(struct mail_count *count, const struct cli_options *options);
/* service is of the status. by_lmtp: it has no MTA. */
enum cli_exit mail_count_prepare(struct mail_count *count, const json_t *service, bool by_lmtp);
/* Call just before the interruption. */
enum cli_exit mail_count_begin(struct mail_count *count);

/* The same for a second interruption, which follows even if problem is not empty. */
void mail_count_resume(struct mail_count *count, char problem[MAIL_COUNT_PROBLEM_SIZE]);

/* Call when the service is active again. Adds "mail" to the OUTAGE, and prints it unless --json was
 * given. local: the service's configuration if it runs on this node, else NULL. problem is empty if
 * every acknowledged mail has arrived. */
void mail_count_end(struct mail_count *count, const struct service_config *local, json_t *outage,
		    char problem[MAIL_COUNT_PROBLEM_SIZE]);

/* Waits until the helper has removed its mails. */
void mail_count_close(struct mail_count *count);

#endif
