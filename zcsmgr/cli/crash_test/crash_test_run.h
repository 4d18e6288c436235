/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One run of crash-test: the clients' view, the outages, the count of mail, and the verdict. */
#ifndef ZCSMGR_CLI_CRASH_TEST_RUN_H
#define ZCSMGR_CLI_CRASH_TEST_RUN_H

#include "await.h"
#include "cli.h"
#include "config.h"
#include "mail_count.h"
#include "mail_outage.h"
#include "outage.h"
#include "ports.h"

enum { PROBLEMS_SIZE = 4096 };

struct test {
	const struct cli_options *options;
	const json_t *status;	  /* before the test */
	const json_t *comparison; /* the daemon's answer to `compare` */
	const json_t *service;	  /* the one that was named */
	const char *node;	  /* the active node before the test */
	json_t *services;	  /* those that the test interrupts */
	/* Of each of the services. */
	struct mail_outage mail[CONFIG_SERVICES];
	struct ports ports[CONFIG_SERVICES];
	struct mail_count *count;
	json_t *outages;
	char problems[PROBLEMS_SIZE]; /* why the test has failed; empty: it has not */
	struct tuning tuning;
	struct await await;
	uint64_t off_ms; /* when the power-off was confirmed */
};

/* CLI_DONE: clients reach the services now, so that the test can measure their return. */
enum cli_exit crash_test_prepare_clients(struct test *test);

void crash_test_watch_clients(struct test *test);

/* Shows the answer only if it is not "done", since the test goes on then. */
enum cli_exit crash_test_request(const struct test *test, json_t *message);

/* The test goes on, so that it reports everything and leaves the cluster whole. */
void crash_test_add_problem(struct test *test, const char *text);

/* index: of the service in test->services. */
enum cli_exit crash_test_add_outage(struct test *test, const json_t *records, size_t index,
				    const struct outage_cause *cause);

/* Counts the mails of the named service's last outage. */
void crash_test_count_mail(struct test *test);

/* The last answer; with --json it has all outages. text: how the last step has ended. */
enum cli_exit crash_test_conclude(const struct test *test, enum cli_exit result, const char *text);

#endif
