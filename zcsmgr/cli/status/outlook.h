/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What happens next to a service, when, and whether the operator must act. `zcsmgr why` and the
   banner of the status page begin with this. */
#ifndef ZCSMGR_CLI_OUTLOOK_H
#define ZCSMGR_CLI_OUTLOOK_H

#include <jansson.h>

enum { OUTLOOK_SIZE = 512 };

/* From least to most urgent. */
enum outlook_need {
	OUTLOOK_NONE,	   /* no outlook: the service is OK, or the daemon is too old */
	OUTLOOK_INTENDED,  /* the operator has asked for this state */
	OUTLOOK_AUTOMATIC, /* zcsmgr ends the state by itself */
	OUTLOOK_UNCERTAIN,
	OUTLOOK_ACTION,
};

struct outlook {
	enum outlook_need need;
	const json_t *reason; /* the decisive one, borrowed from the status; NULL: none */
	/* "zimbra: braavos takes over within 126 s; no action is needed" */
	char text[OUTLOOK_SIZE];
};

struct outlook outlook_of_service(const json_t *status, const json_t *service);

/* The outlook that matters most: an outage comes before a warning, then the greater need. */
struct outlook outlook_of_cluster(const json_t *status);

#endif
