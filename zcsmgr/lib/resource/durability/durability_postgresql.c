/* SPDX-License-Identifier: GPL-2.0-or-later */
/* PostgreSQL is asked through its socket. Its user controls its files and its answers, so
   everything that reads them runs as that user. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "durability_server.h"
#include "proc.h"
#include "validate_inputs.h"

/* The lines of postmaster.pid. */
enum { PID, DIRECTORY, START_TIME, PORT, SOCKET_DIRECTORY, ADDRESS, MEMORY_KEY, STATUS, LINES };

#define NAMES  "('fsync', 'synchronous_commit', 'full_page_writes')"
#define IS_OFF " ~* '^(off?|f(a(l(se?)?)?)?|no?|0)$'" /* every spelling that PostgreSQL takes */

/*
 * Each row is "off", a setting, where it is set, and the fix; "data", a name and a path; or
 * "file" and a pattern of files that have settings. The settings of roles reach their file only
 * with the next checkpoint.
 *
 * The files count besides the running server: they apply from the next start, and a setting for our
 * own role or database would hide the server's. ALTER SYSTEM overrides all other files, and is
 * stored on the replicated disk.
 */
static const char query[] =
	"SET search_path = pg_catalog;"
	"WITH files AS (SELECT DISTINCT ON (lower(name)) lower(name) AS name, setting, sourcefile,"
	"   sourceline FROM pg_file_settings ORDER BY lower(name), seqno DESC),"
	" roles AS (SELECT rolname, datname, split_part(entry, '=', 1) AS name,"
	"   split_part(entry, '=', 2) AS setting"
	"   FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry"
	"   LEFT JOIN pg_roles r ON r.oid = setrole LEFT JOIN pg_database d ON d.oid = setdatabase)"
	"SELECT 'off', name, CASE WHEN source = 'command line' THEN 'on the command line'"
	"   WHEN f.setting" IS_OFF " THEN format('in %s:%s', f.sourcefile, f.sourceline)"
	"   ELSE 'in the running server' END,"
	"  CASE WHEN source = 'command line' THEN 'Remove that option, and restart the service'"
	"   ELSE format('In psql, run `ALTER SYSTEM SET %s = on;` and `SELECT pg_reload_conf();`',"
	"   name) END"
	" FROM pg_settings s LEFT JOIN files f USING (name) WHERE name IN " NAMES
	"  AND (f.setting" IS_OFF " AND source <> 'command line' OR s.setting = 'off'"
	"   AND source NOT IN ('global', 'database', 'user', 'database user'))"
	"UNION ALL SELECT 'off', name, 'for ' || concat_ws(' in ',"
	"   coalesce('role ' || rolname, 'all roles'), 'database ' || datname),"
	"  format('In psql, run `ALTER ROLE %s%s RESET %s;`', coalesce(quote_ident(rolname), "
	"'ALL'),"
	"   ' IN DATABASE ' || quote_ident(datname), name)"
	" FROM roles WHERE name IN " NAMES " AND setting" IS_OFF
	"UNION ALL SELECT 'data', 'PostgreSQL''s tablespace ' || spcname,"
	"  pg_tablespace_location(oid), '' FROM pg_tablespace"
	" WHERE pg_tablespace_location(oid) LIKE '/%'"
	"UNION ALL SELECT DISTINCT 'file', unnest(ARRAY[path, regexp_replace(path, '[^/]*$', "
	"'*.conf'),"
	"   regexp_replace(path, '[^/]*$', 'conf.d/*.conf')]), '', ''"
	" FROM (SELECT sourcefile FROM pg_file_settings WHERE sourcefile IS NOT NULL"
	"   UNION SELECT current_setting('config_file')) AS sources (path)"
	"UNION ALL SELECT 'file', current_setting('data_directory') || '/' || name, '', ''"
	" FROM unnest(ARRAY['postgresql.auto.conf', 'pg_tblspc/*',"
	"   pg_relation_filepath('pg_db_role_setting')]) AS name";

struct postmaster {
	const struct passwd *user;
	char text[3 * PATH_MAX];
	const char *lines[LINES]; /* in text */
};

/* Without the file "status", /proc/PID may show root as the owner of any process. */
static const struct passwd *user_of(pid_t pid)
{
	char status[1024];
	const char *line;

	if (proc_read(pid, "status", status, sizeof(status)) < 0)
		return NULL;
	line = strstr(status, "\nUid:");
	return line ? getpwuid((uid_t)strtoul(line + strlen("\nUid:"), NULL, 10)) : NULL;
}

static bool is_postmaster(pid_t pid)
{
	struct proc_facts facts;

	return pid > 0 && proc_facts(pid, &facts) && !facts.has_ended &&
	       (strcmp(facts.name, "postgres") == 0 || strcmp(facts.name, "postmaster") == 0);
}

/* Returns false unless the server runs and has finished its start. After a failover the file is
   the other node's at first. */
static bool find_postmaster(const struct durability_server *server, struct postmaster *found)
{
	char path[CONFIG_OCF_OPTIONS_SIZE + 32], *rest = found->text;
	const char *text;

	if (server->unit && !is_postmaster(server->main_pid))
		return false;
	if (server->unit) {
		found->user = user_of(server->main_pid);
		snprintf(path, sizeof(path), "/proc/%d/cwd/postmaster.pid", server->main_pid);
	} else { /* with the agent's defaults */
		found->user = getpwnam(durability_option(server, "pgdba", "postgres"));
		snprintf(path, sizeof(path), "%s/postmaster.pid",
			 durability_option(server, "pgdata", "/var/lib/pgsql/data"));
	}
	if (!found->user)
		return false;
	if (!server->unit)
		validate_inputs_add("%s", path);
	text = durability_ask(server, found->user, (const char *[]){"cat", "--", path, NULL},
			      server->unit ? "Restart the service" : NULL);
	if (!text)
		return false;
	snprintf(found->text, sizeof(found->text), "%s", text);
	for (int i = 0; i < LINES; i++)
		found->lines[i] = strsep(&rest, "\n") ?: "";
	return is_postmaster(atoi(found->lines[PID])) &&
	       strncmp(found->lines[STATUS], "starting", strlen("starting")) != 0 &&
	       strncmp(found->lines[STATUS], "stopping", strlen("stopping")) != 0;
}

/* The one beside the server, which need not be in PATH. */
static void find_psql(const struct postmaster *postmaster, char path[PATH_MAX])
{
	char link[32], *slash;
	ssize_t length;

	snprintf(link, sizeof(link), "/proc/%d/exe", atoi(postmaster->lines[PID]));
	length = readlink(link, path, PATH_MAX - sizeof("psql"));
	path[length > 0 ? length : 0] = '\0';
	slash = strrchr(path, '/');
	if (slash)
		strcpy(slash + 1, "psql");
	if (!slash || access(path, X_OK) != 0)
		strcpy(path, "psql");
}

static const char *host_of(const struct postmaster *postmaster)
{
	if (*postmaster->lines[SOCKET_DIRECTORY])
		return postmaster->lines[SOCKET_DIRECTORY];
	return strcmp(postmaster->lines[ADDRESS], "*") ? postmaster->lines[ADDRESS] : "localhost";
}

static char *ask(const struct durability_server *server, const struct postmaster *postmaster)
{
	char psql[PATH_MAX], fix[200];
	const char *const argv[] = {
		psql,	"-XAtqw",
		"-F\t", "-dtemplate1",
		"-h",	host_of(postmaster),
		"-p",	postmaster->lines[PORT],
		"-c",	query,
		NULL,
	};

	find_psql(postmaster, psql);
	snprintf(fix, sizeof(fix),
		 "The user %.32s must be able to connect to template1 as a superuser, by "
		 "`local all %.32s peer` in pg_hba.conf or by ~/.pgpass",
		 postmaster->user->pw_name, postmaster->user->pw_name);
	return durability_ask(server, postmaster->user, argv, fix);
}

/* Returns false if the row is a setting that is off. */
static bool check_row(const struct durability_server *server, char *row)
{
	const char *kind = strsep(&row, "\t"), *name = strsep(&row, "\t");
	const char *place = strsep(&row, "\t"), *fix = row;

	if (fix && strcmp(kind, "data") == 0)
		durability_check_data(server, name, place);
	if (fix && strcmp(kind, "file") == 0)
		validate_inputs_add("%s", name);
	if (!fix || strcmp(kind, "off") != 0)
		return true;
	driver_report_risk(server->report, FINDING_ERROR, RISK_DURABILITY,
			   "PostgreSQL has %s = off %.200s, so a failover can %s. %s", name, place,
			   strcmp(name, "synchronous_commit") == 0 ? "lose committed transactions"
								   : "corrupt the database",
			   fix);
	return false;
}

void durability_check_postgresql(struct durability_server *server)
{
	struct postmaster postmaster;
	char wal[sizeof(postmaster.text) + 16], *rows;
	bool syncs = true;

	if (!find_postmaster(server, &postmaster))
		return;
	server->is_started = true;
	snprintf(wal, sizeof(wal), "%s/pg_wal", postmaster.lines[DIRECTORY]);
	if (durability_check_data(server, "PostgreSQL's data_directory",
				  postmaster.lines[DIRECTORY]))
		durability_check_data(server, "PostgreSQL's pg_wal", wal);
	rows = ask(server, &postmaster);
	if (!rows)
		return;
	while (rows)
		syncs &= check_row(server, strsep(&rows, "\n"));
	if (syncs)
		driver_report(server->report, FINDING_OK, "PostgreSQL syncs every commit");
}
