/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `zcsmgr check`: validates the configuration against this host, and changes nothing. Anything that
 * may hang runs in a child process with a deadline. No daemon is needed. If one is running, it also
 * has the other nodes check themselves, and reports how the nodes differ.
 */
#ifndef ZCSMGR_CHECK_H
#define ZCSMGR_CHECK_H

#include <jansson.h>
#include <stdio.h>

#include "check_report.h"

enum check_form {
	CHECK_FORM_TEXT,
	CHECK_FORM_JSON,
	CHECK_FORM_BRIEF, /* as text, but only the problems and what the cluster survives */
};

/*
 * Prints a line for each finding, "WARNING OBJECT: text", and a summary at the end. A finding of
 * another node begins with its name: "WARNING NODE: OBJECT: text".
 *
 * As JSON, prints one array of {"finding": "ok"|"warning"|"error", "object", "text", "node"}
 * instead; a finding about several nodes has no "node".
 *
 * node: the name of this node; NULL: its name in Corosync's nodelist, or the host name if Corosync
 * is not running. socket: the daemon's control socket; NULL: only this host is checked. Returns the
 * exit code.
 */
int check_run(const char *config_path, const char *node, const char *socket, enum check_form form,
	      FILE *out);

/* Prints this host's report for the other nodes: HOST of comparison_findings.h without "clock", in
   one line of ASCII that fits into a message. "digest" is that of the file, or "" if it is invalid.
   Returns CHECK_OK or CHECK_ERRORS. */
int check_tell_host(const char *config_path, const char *node, FILE *out);

/* Takes the REQUEST of findings.h. Returns its new DANGERS; NULL: the file is invalid, or lacks the
   service. */
json_t *check_dangers(const char *config_path, const json_t *request);

/* Prints the findings about the data of a running Zimbra as JSON, as if its directory were on the
   replicated disk. Returns the exit code. */
int check_plain_zimbra(const char *directory, FILE *out);

/* Takes the REPORTS of findings.h. Returns a new array of findings as `zcsmgr check --json` prints
   them; those about several nodes have no "node". */
json_t *check_reports(json_t *reports);

#endif
