/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Makes Zimbra sync what it acknowledges, and finds data outside the replica. The script
 * zimbra-guard knows the settings and repairs them; it runs only if its last result
 * (zimbra_guard_record.h) is out of date. Nothing here fails an operation or stops a server. The
 * monitor shows what could not be repaired (zimbra_guard_watch.h).
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_GUARD_H
#define ZCSMGR_RESOURCE_ZIMBRA_GUARD_H

#include "driver.h"
#include "zimbra_mariadb.h"

enum { ZIMBRA_GUARD_TEXT_SIZE = 256 };

/* Repairs the files before the servers read them, so that they sync from their first mail on. */
void zimbra_guard_before_start(struct driver_context *context);

/* Repairs a Zimbra that has just been started, or was found running. */
void zimbra_guard_repair(struct driver_context *context);

/* What the monitor asks for. */
struct zimbra_guard_request {
	struct driver_context *context;
	bool may_repair;
	bool is_retry;	  /* run the script even if nothing has changed */
	int inotify;	  /* gets a watch for one event on each file and directory that matters */
	uint64_t safe_ms; /* wall clock: the settings were unchanged and safe then; 0: unknown */
	uint64_t mariadb_digest; /* the monitor's latest; 0: none */
	uint64_t end_ms;
};

struct zimbra_guard_result {
	char text[ZIMBRA_GUARD_TEXT_SIZE]; /* the worst problem; "": there is none */
	bool has_local_data;		   /* another node would lack data */
	bool is_unsynced;		   /* a setting awaits its repair */
	bool has_failed;		   /* a repair or a check has */
	bool lacks_watches;		   /* changes may go unnoticed */
	struct zimbra_login login;
	uint64_t mariadb_digest; /* for which this result is true */
};

/* Whether Zimbra's tools are installed, without which there is nothing to guard. */
bool zimbra_guard_applies(const struct driver_context *context);

/* It may hang on a file server that has a volume, so the monitor calls it in a child. */
void zimbra_guard_examine(const struct zimbra_guard_request *request,
			  struct zimbra_guard_result *result);

#endif
