/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Compares the facts of the nodes, and says what to do about each difference. */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "host_internal.h"
#include "text.h"

enum { TEXT_SIZE = 384, PACKAGES_NAMED = 5 };

#define CLOCK_APART_S 2.0 /* the reports may have been in transit for a second */

#define CLOCK_DRIFT_S 300.0 /* a name server refuses a signed update beyond this */

#define APPLY "Run `zcsmgr copy-config --apply` on the node that has the right version"

/* LATER: a failover works now, but the difference must not stay, so the status shows it. */
enum breaks { NEVER, LATER, IF_MISSING, ALWAYS };

/* How to report a difference. The first rule that matches a fact's key is used. */
static const struct rule {
	const char *key; /* the whole key, or the part up to its dot; then the rest is a name */
	const char *object;
	const char *finding;
	enum breaks breaks; /* whether the difference breaks a failover */
	bool secret;	    /* the values are digests, which are not shown */
	const char *fix;
} rules[] = {
	{"user.", "ids of user ", "error", ALWAYS, false,
	 "Files on the replica are owned by UID and GID. Make them the same on every node: run "
	 "usermod and groupmod on the standby"},
	{"group.", "id of group ", "error", ALWAYS, false,
	 "Files on the replica are owned by GID. Make it the same on every node: run groupmod "
	 "on the standby"},
	{"member.", "membership in group ", "error", ALWAYS, false,
	 "Without it, Postfix cannot read Zimbra's LDAP tables, and refuses every recipient. Add "
	 "the Zimbra user with `usermod -a -G postfix USER`"},
	{"groups.", "groups of user ", "warning", NEVER, false,
	 "Add the missing groups with `usermod -a -G`"},
	{"major.system", "OS release", "error", ALWAYS, false,
	 "The programs and data on the replica fit only one release. Finish the upgrade as "
	 "described in " ZCSMGR_DOC_DIR "/changes.md, or reinstall the standby"},
	{"major.drbd", "DRBD's major version", "warning", LATER, false,
	 "The resource files are not compared meanwhile. Finish the upgrade as described "
	 "in " ZCSMGR_DOC_DIR "/changes.md"},
	{"module.drbd", "DRBD's kernel module", "warning", IF_MISSING, false,
	 "Install the same version on every node, built for the running kernel"},
	{"version.", "version of ", "warning", NEVER, false,
	 "Install the same version on every node"},
	{"boot.", "start at boot of ", "warning", NEVER, false,
	 "Enable it with `systemctl enable` or `chkconfig`"},
	{"address.", "address of ", "warning", NEVER, false,
	 "Add all nodes to DNS, or to /etc/hosts on every node"},
	{"name.", "name of ", "warning", NEVER, false,
	 "Zimbra reaches its own components by that name. Add it to DNS, or to /etc/hosts on every "
	 "node"},
	{"site.", "name of the VIP of ", "error", ALWAYS, false,
	 "OpenLDAP binds to Zimbra's host name. In each node's /etc/hosts, make that the first "
	 "name of the node's own VIP"},
	{"drbd.", "DRBD resource ", "error", NEVER, true, APPLY},
	{"same.", CHECK_SAME_FILE, "warning", NEVER, true,
	 "Copy the right version to every node, or change same_files in zcsmgr.conf if the "
	 "difference "
	 "is intended"},
	{"file.corosync.conf", "/etc/corosync/corosync.conf", "error", NEVER, true, APPLY},
	{"file.zcsmgr.conf", "zcsmgr.conf", "error", NEVER, true, APPLY},
	{"file.authkey", "/etc/corosync/authkey", "warning", LATER, true,
	 "A node that restarts Corosync with another key cannot rejoin. " APPLY},
	{"file.sudoers", "Zimbra's sudoers", "error", IF_MISSING, true,
	 "Zimbra needs these rules to run commands as root. Copy its files in /etc/sudoers.d, or "
	 "its lines in /etc/sudoers, to every node"},
	{"file.limits", "Zimbra's limits", "warning", NEVER, true,
	 "Copy the Zimbra user's lines in /etc/security/limits.conf and limits.d to every node"},
	{"file.crontab", "Zimbra's crontab", "warning", NEVER, true,
	 "Without the crontab, Zimbra's logs are not rotated and its reports are not generated. "
	 "Copy it with `crontab -u USER -l` and `crontab -u USER FILE`"},
	{"file.syslog", "Zimbra's lines in rsyslog.conf", "warning", NEVER, true,
	 "Copy the lines to every node, or run zmsyslogsetup on each node while it is active"},
	{"file.logrotate", "/etc/logrotate.d/zimbra", "warning", NEVER, true,
	 "Copy the file to every node, or Zimbra's logs will fill the disk"},
};

/* ---- the values of one fact ----------------------------------------------------------------- */

static const char *fact_of(const json_t *host, const char *key)
{
	return json_string_value(json_object_get(json_object_get(host, "facts"), key));
}

/* A node reports only the packages and users that exist. Returns the key of the fact which shows
   that the node's list is complete; NULL for other kinds of facts. */
static const char *fact_of_all(const char *key)
{
	if (strncmp(key, "package.", strlen("package.")) == 0)
		return HOST_FIRST_PACKAGE;
	return strncmp(key, "user.", strlen("user.")) == 0 ? HOST_ALL_USERS : NULL;
}

/* Returns {VALUE: "astapor, braavos"}, with the nodes that have reported it. */
static json_t *find_values(const json_t *hosts, const char *key)
{
	const char *all = fact_of_all(key);
	json_t *values = json_object(), *host;
	const char *node;

	json_object_foreach((json_t *)hosts, node, host) {
		const char *value = fact_of(host, key), *others;

		if (!value && all && fact_of(host, all))
			value = "";
		if (!value)
			continue;
		others = json_string_value(json_object_get(values, value));
		json_object_set_new(values, value,
				    others ? json_sprintf("%s, %s", others, node)
					   : json_string(node));
	}
	return values;
}

/* Writes "998:998 on astapor, none on braavos". Digests are not shown: "differs between astapor and
   braavos; missing on volantis". */
static void describe(json_t *values, bool secret, char text[TEXT_SIZE])
{
	const char *value, *missing = json_string_value(json_object_get(values, ""));
	bool differs = json_object_size(values) > (missing ? 2 : 1);
	json_t *nodes;

	text[0] = '\0';
	json_object_foreach(values, value, nodes) {
		const char *names = json_string_value(nodes);

		if (!secret)
			text_join(text, TEXT_SIZE, ", ", "%s on %s", *value ? value : "none",
				  names);
		else if (*value && differs)
			text_append(text, TEXT_SIZE, "%s %s", text[0] ? " and" : "differs between",
				    names);
	}
	if (secret && missing)
		text_join(text, TEXT_SIZE, "; ", "missing on %s", missing);
}

/* ---- findings ------------------------------------------------------------------------------- */

json_t *host_finding(const char *node, const char *finding, const char *object, const char *format,
		     ...)
{
	char text[2048], name[1024];

	text_format_arguments(text, sizeof(text), format);
	text_clean(text, sizeof(text), text, strlen(text));
	text_clean(name, sizeof(name), object, strlen(object));
	return json_pack("{s:s, s:s, s:s, s:s*}", "finding", finding, "object", name, "text", text,
			 "node", node);
}

json_t *host_with_risk(json_t *finding, enum risk risk)
{
	if (risk_name(risk))
		json_object_set_new(finding, "risk", json_string(risk_name(risk)));
	return finding;
}

json_t *host_with_cause(json_t *finding, const char *cause)
{
	if (cause && *cause)
		json_object_set_new(finding, "cause", json_string(cause));
	return finding;
}

static const struct rule *find_rule(const char *key)
{
	for (unsigned i = 0; i < sizeof(rules) / sizeof(rules[0]); i++) {
		size_t length = strlen(rules[i].key);

		if (rules[i].key[length - 1] == '.' ? strncmp(key, rules[i].key, length) == 0
						    : strcmp(key, rules[i].key) == 0)
			return &rules[i];
	}
	return NULL;
}

static bool nodes_differ(const json_t *hosts, const char *key)
{
	json_auto_t *values = find_values(hosts, key);

	return json_object_size(values) > 1;
}

/* Whether a difference follows from another one, which has the right advice. Digests are keyed with
   the authkey, and DRBD 8.4 and 9 need different resource files. */
static bool is_consequence(const json_t *hosts, const struct rule *rule, const char *key)
{
	if (rule->secret && strcmp(key, "file.authkey") != 0 && nodes_differ(hosts, "file.authkey"))
		return true;
	if (strcmp(rule->key, "drbd.") == 0 || strcmp(key, "module.drbd") == 0)
		return nodes_differ(hosts, "major.drbd");
	return strcmp(key, "version.system") == 0 && nodes_differ(hosts, "major.system");
}

static void compare_fact(json_t *findings, const json_t *hosts, const char *key)
{
	json_auto_t *values = find_values(hosts, key);
	const struct rule *rule = find_rule(key);
	char object[HOST_KEY_SIZE + 64], text[TEXT_SIZE];
	json_t *finding;
	bool is_family;

	if (!rule || json_object_size(values) < 2 || is_consequence(hosts, rule, key))
		return;
	is_family = rule->key[strlen(rule->key) - 1] == '.';
	snprintf(object, sizeof(object), "%s%s", rule->object,
		 is_family ? key + strlen(rule->key) : "");
	describe(values, rule->secret, text);
	finding = host_finding(NULL, rule->finding, object, "%s. %s", text, rule->fix);
	if (rule->breaks == LATER)
		host_with_risk(finding, RISK_DRIFT);
	if (rule->breaks == ALWAYS || (rule->breaks == IF_MISSING && json_object_get(values, "")))
		json_object_set_new(finding, "breaks", json_true());
	json_array_append_new(findings, finding);
}

/* Makes one finding of all packages, because most of them differ after an upgrade of one node. */
static void compare_packages(json_t *findings, const json_t *hosts, const json_t *keys)
{
	char list[PACKAGES_NAMED * TEXT_SIZE] = "", text[TEXT_SIZE];
	unsigned count = 0;
	const char *key;
	json_t *unused;

	json_object_foreach((json_t *)keys, key, unused) {
		json_auto_t *values = find_values(hosts, key);

		if (strncmp(key, "package.", strlen("package.")) != 0 ||
		    json_object_size(values) < 2 || ++count > PACKAGES_NAMED)
			continue;
		describe(values, false, text);
		text_join(list, sizeof(list), "; ", "%s (%s)", key + strlen("package."), text);
	}
	if (count > 0)
		json_array_append_new(
			findings,
			host_finding(NULL, "warning", "Zimbra's packages",
				     "%u differ: %s%s. Install the same versions on every node",
				     count, list, count > PACKAGES_NAMED ? "; and others" : ""));
}

json_t *host_active_group(const char *node, const char *group, const char *where)
{
	char object[HOST_KEY_SIZE + 16];

	snprintf(object, sizeof(object), "volume group %s", group);
	return host_finding(node, "error", object,
			    "active on %s, but only one node may write to it. Run `vgchange -an "
			    "%s` on the standby",
			    where, group);
}

/* Finds volume groups that are active on several nodes. A node reports only its active groups.
 */
static void compare_volume_groups(json_t *findings, const json_t *hosts, const json_t *keys)
{
	static const char kind[] = HOST_ACTIVE_GROUP ".";
	const char *key;
	json_t *unused;

	json_object_foreach((json_t *)keys, key, unused) {
		json_auto_t *values = find_values(hosts, key);
		const char *nodes = json_string_value(json_object_get(values, "active"));

		if (strncmp(key, kind, strlen(kind)) != 0 || !nodes || !strchr(nodes, ','))
			continue;
		json_array_append_new(findings, host_active_group(NULL, key + strlen(kind), nodes));
	}
}

static void compare_clocks(json_t *findings, const json_t *hosts)
{
	const char *node, *first = NULL, *last = NULL;
	double least = 0, most = 0;
	json_t *host, *finding;
	bool is_far;

	json_object_foreach((json_t *)hosts, node, host) {
		const json_t *clock = json_object_get(host, "clock");
		double seconds = json_number_value(clock);

		if (!json_is_number(clock))
			continue;
		if (!last || seconds < least) {
			least = seconds;
			last = node;
		}
		if (!first || seconds > most) {
			most = seconds;
			first = node;
		}
	}
	if (most - least <= CLOCK_APART_S)
		return;
	/* The status gets minutes, because each new text is a new alert. */
	is_far = most - least > CLOCK_DRIFT_S;
	finding =
		host_finding(NULL, "warning", "clock",
			     "%s is %.0f %s ahead of %s. Configure the same time servers on both "
			     "(chrony, ntpd or systemd-timesyncd)",
			     first, (most - least) / (is_far ? 60 : 1), is_far ? "min" : "s", last);
	json_array_append_new(findings, host_with_risk(finding, is_far ? RISK_DRIFT : RISK_NONE));
}

/* ---- all facts ------------------------------------------------------------------------------ */

/* Returns the keys of all nodes, because a node does not report packages that it lacks. */
static json_t *collect_keys(const json_t *hosts)
{
	json_t *keys = json_object(), *host;
	const char *node, *key;

	json_object_foreach((json_t *)hosts, node, host) {
		json_t *value;

		json_object_foreach(json_object_get(host, "facts"), key, value)
			json_object_set_new(keys, key, json_null());
	}
	return keys;
}

json_t *host_compare(const json_t *hosts)
{
	json_auto_t *keys = collect_keys(hosts);
	json_t *findings = json_array(), *unused;
	const char *key;

	json_object_foreach(keys, key, unused) {
		compare_fact(findings, hosts, key);
	}
	compare_packages(findings, hosts, keys);
	compare_volume_groups(findings, hosts, keys);
	compare_clocks(findings, hosts);
	return findings;
}
