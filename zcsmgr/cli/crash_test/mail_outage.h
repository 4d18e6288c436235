/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The outage of a Zimbra service as its clients see it: when SMTP, IMAP and web were back. */
#ifndef ZCSMGR_CLI_MAIL_OUTAGE_H
#define ZCSMGR_CLI_MAIL_OUTAGE_H

#include <jansson.h>

#include "mail_watch.h"
#include "timeline.h"

struct mail_outage {
	const char *start; /* Zimbra's `start` setting; NULL: no Zimbra, so nothing is measured */
	struct mail_probe probe;
	struct mail_watch *watches[MAIL_PROTOCOLS];
};

/* Call while the service runs. service is of the status, and must outlive mail. by_lmtp: it
 * has no MTA. */
void mail_outage_prepare(struct mail_outage *mail, const json_t *service, bool by_lmtp);
/* Call just before each interruption. */
void mail_outage_begin(struct mail_outage *mail);
/* Call when the service is active again. Waits up to patience_ms for protocols that are not back,
 * and adds "start", "notes" and "clients" to the OUTAGE. False: a protocol is still not back. */
bool mail_outage_end(struct mail_outage *mail, const struct timeline *timeline, long patience_ms,
		     json_t *outage);
void mail_outage_close(struct mail_outage *mail);

/* Prints what mail_outage_end() has added. */
void mail_outage_print(const json_t *outage);

#endif
