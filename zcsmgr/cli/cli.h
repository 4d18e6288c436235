/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The zcsmgr command: each call runs one verb, usually by a request to the local daemon. */
#ifndef ZCSMGR_CLI_H
#define ZCSMGR_CLI_H

#include <stdbool.h>

/* Exit codes. Scripts rely on them; --help documents them. */
enum cli_exit {
	CLI_DONE = 0,
	CLI_REFUSED = 1, /* status: something needs attention */
	CLI_FAILED = 2,
	CLI_USAGE = 3,
	CLI_NO_DAEMON = 4, /* or no permission to use its socket */
	CLI_TIMEOUT = 5,
};

enum cli_color { CLI_COLOR_AUTO, CLI_COLOR_ALWAYS, CLI_COLOR_NEVER };

struct version;

struct cli_options {
	const struct version *build; /* of this program */
	bool json;
	const char *socket; /* NULL: CONTROL_SOCKET */
	long timeout_ms;    /* 0: the verb's default */
	enum cli_color color;
	bool help, version;
	bool yes;	     /* do not ask for confirmation */
	bool move;	     /* crash-test */
	bool accept_loss;    /* confirm-down */
	bool force;	     /* move, restart, standby, maintenance, fence, crash-test */
	bool without_saving; /* recover-split-brain, as are the next three */
	const char *discard, *save_to;
	const char *seen;  /* for admin/: the state of the replicas when it saved their files */
	const char *until; /* start */
	const char *on;	   /* start */
	bool all;	   /* history */
	const char *since;
	long last;					 /* 0: not given */
	const char *config;				 /* check */
	const char *mailbox, *password_file, *imap_user; /* crash-test */
	const char *login;				 /* copy-config, report */
};

/* The sections of `zcsmgr --help`, in this order. */
enum cli_group {
	CLI_GROUP_DAILY,
	CLI_GROUP_SERVICES,
	CLI_GROUP_NODES,
	CLI_GROUP_RECOVERY,
	CLI_GROUP_TESTS,
	CLI_GROUP_CONFIG,
	CLI_GROUP_MONITOR,
	CLI_GROUPS,
};

struct cli_verb {
	const char *name;
	const char *arguments; /* "SERVICE [NODE]" */
	int least, most;       /* how many arguments */
	enum cli_group group;
	const char *summary; /* its line in the list of verbs */
	const char *help; /* the text of `zcsmgr VERB --help`, with an example, and each option that
			     not every verb takes */
	/* arguments[0] is the name of the verb; arguments that were not given are NULL. */
	enum cli_exit (*run)(const struct cli_options *options, char **arguments);
};

enum cli_exit cli_main(int argc, char **argv, const struct version *build);

/* ---- the verbs ------------------------------------------------------------------------------ */

enum cli_exit status_verb(const struct cli_options *options, char **arguments);
enum cli_exit monitor_verb(const struct cli_options *options, char **arguments);
enum cli_exit why_verb(const struct cli_options *options, char **arguments);
enum cli_exit history_verb(const struct cli_options *options, char **arguments);
enum cli_exit metrics_verb(const struct cli_options *options, char **arguments);
enum cli_exit start_verb(const struct cli_options *options, char **arguments);
enum cli_exit restart_verb(const struct cli_options *options, char **arguments);
enum cli_exit act_verb(const struct cli_options *options, char **arguments);
enum cli_exit standby_verb(const struct cli_options *options, char **arguments);
enum cli_exit maintenance_verb(const struct cli_options *options, char **arguments);
enum cli_exit confirm_verb(const struct cli_options *options, char **arguments);
enum cli_exit fence_verb(const struct cli_options *options, char **arguments);
enum cli_exit crash_test_verb(const struct cli_options *options, char **arguments);
enum cli_exit recover_verb(const struct cli_options *options, char **arguments);
enum cli_exit check_verb(const struct cli_options *options, char **arguments);
enum cli_exit alert_test_verb(const struct cli_options *options, char **arguments);
enum cli_exit import_verb(const struct cli_options *options, char **arguments);
enum cli_exit copy_config_verb(const struct cli_options *options, char **arguments);
enum cli_exit report_verb(const struct cli_options *options, char **arguments);
enum cli_exit simulate_verb(const struct cli_options *options, char **arguments);
/* The arguments include the options, unparsed. */
enum cli_exit setup_program_verb(const struct cli_options *options, char **arguments);
enum cli_exit version_verb(const struct cli_options *options, char **arguments);

/* The hidden verb config-compare. Reads the node's answer to a "read" request (config_files.h) from
   standard input. Prints {"files": as copy-config does, "writes": [FILE...], "withheld": why
   DRBD's files differ but are not among the writes, or ""}, or a refusal. */
enum cli_exit copy_config_compare(const char *node);
/* The hidden verb of check/query.h. argv: that of main(); it is changed. */
enum cli_exit internal_query(char **argv);

/* The table in verbs.c; the last entry has the name NULL. */
extern const struct cli_verb cli_verbs[];

/* NULL: there is none. */
const struct cli_verb *cli_find_verb(const char *name);

#endif
