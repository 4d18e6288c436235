/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_settings.h"

#include <string.h>

#include "array_each.h"
#include "drbd_options.h"
#include "drbd_validate.h"
#include "drbd_volumes.h"
#include "findings.h"
#include "write_cache.h"

enum { VALUE_SIZE = 64 };

struct rule {
	int version; /* of the DRBD that has the option in this section; 0: both */
	enum risk risk;
	const char *section, *key;
	/* The accepted values, the recommended one first. "default" stands for an unset option. */
	const char *good;
	const char *danger;   /* the effect of any other value */
	const char *override; /* for a policy that discards: the safe option of a connect */
};

/* Without this policy, a Primary that has lost its peer keeps writing before it is certain that the
   peer's replica is not in use. */
#define FENCING_DANGER "allows writes while the peer's replica may be in use"
/* "consensus" follows after-sb-0pri. */
#define SAFE_POLICIES "disconnect,default,discard-zero-changes,consensus"
#define POLICY_DANGER "automatically discards one node's writes after a split brain"

static const struct rule rules[] = {
	{0, RISK_DURABILITY, "net", "protocol", "C,c,default",
	 "acknowledges writes before they are on the peer's disk, so a failover can lose them",
	 NULL},
	{0, RISK_NONE, "net", "allow-two-primaries", "no,off,default",
	 "lets both nodes write at once", NULL},
	{8, RISK_DURABILITY, "disk", "fencing", "resource-and-stonith", FENCING_DANGER, NULL},
	{9, RISK_DURABILITY, "net", "fencing", "resource-and-stonith", FENCING_DANGER, NULL},
	{0, RISK_DURABILITY, "net", "after-sb-0pri", SAFE_POLICIES, POLICY_DANGER,
	 "--after-sb-0pri=disconnect"},
	{0, RISK_DURABILITY, "net", "after-sb-1pri", SAFE_POLICIES, POLICY_DANGER,
	 "--after-sb-1pri=disconnect"},
	{0, RISK_DURABILITY, "net", "after-sb-2pri", SAFE_POLICIES, POLICY_DANGER,
	 "--after-sb-2pri=disconnect"},
	{0, RISK_DURABILITY, "net", "rr-conflict", "disconnect,default,retry-connect,call-pri-lost",
	 "lets a resync overwrite the Primary's writes", "--rr-conflict=disconnect"},
	{9, RISK_NONE, "options", "auto-promote", "no",
	 "promotes any node on which a program opens the device", NULL},
};

#define rules_each(rule) array_each(rule, rules, sizeof(rules) / sizeof(*rules))

/* Whether the option has a value anywhere that the rule does not accept. */
static bool deviates(const char *dump, const struct rule *rule, char value[VALUE_SIZE])
{
	for (unsigned place = 0;
	     drbd_option(dump, rule->section, rule->key, place, value, VALUE_SIZE); place++)
		if (!config_has_option(rule->good, *value ? value : "default"))
			return true;
	return false;
}

unsigned drbd_settings_safe_policies(const char *dump, const char *options[DRBD_POLICIES])
{
	char value[VALUE_SIZE];
	unsigned count = 0;

	rules_each(rule)
		if (rule->override && deviates(dump, rule, value))
			options[count++] = rule->override;
	return count;
}

bool drbd_settings_may_discard(const struct driver_context *context)
{
	const char *options[DRBD_POLICIES];
	struct drbd_result result;

	return drbd_tool_dump(drbd_name(context), drbd_left_ms(context), &result) == 0 &&
	       drbd_settings_safe_policies(result.output, options) > 0;
}

/* ---- the check ------------------------------------------------------------------------------- */

static unsigned count_of(const char *text, const char *word)
{
	unsigned count = 0;

	for (; (text = strstr(text, word)) != NULL; text++)
		count++;
	return count;
}

/* `drbdsetup show` omits an option that has its default. It also omits the net options of a
   resource without a peer, as when DRBD 8.4 is StandAlone, and those of a detached disk. */
static bool kernel_has_section(const struct drbd_check *check, const char *section)
{
	const char *shown = check->in_force.output;

	if (strcmp(section, "net") == 0)
		return strstr(shown, check->version == 8 ? "_remote_host {" : "connection {");
	if (strcmp(section, "disk") == 0)
		return strstr(shown, "meta-disk") &&
		       count_of(shown, "meta-disk") >= count_of(shown, " volume ");
	return true;
}

static bool has_file(const struct drbd_check *check)
{
	return check->result.code == 0;
}

/* An option in the file takes effect only with `drbdadm adjust`, or at the next bring-up. */
static void check_rule(struct drbd_check *check, const struct rule *rule,
		       struct drbd_settings_verdict *verdict)
{
	char in_file[VALUE_SIZE], in_kernel[VALUE_SIZE];
	bool is_shown = check->is_up && kernel_has_section(check, rule->section);
	bool file_is_wrong = has_file(check) && deviates(check->result.output, rule, in_file);
	bool kernel_is_wrong = is_shown && deviates(check->in_force.output, rule, in_kernel);
	bool is_protocol = strcmp(rule->key, "protocol") == 0;
	const char *value = file_is_wrong ? in_file : in_kernel;

	if (is_protocol)
		verdict->is_asynchronous = is_shown ? kernel_is_wrong : file_is_wrong;
	verdict->is_unsafe = verdict->is_unsafe || (check->is_up ? kernel_is_wrong : file_is_wrong);
	verdict->is_complete = verdict->is_complete && (is_shown || !check->is_up);
	if (kernel_is_wrong && has_file(check) && !file_is_wrong)
		drbd_check_add_cause(check, FINDING_ERROR, rule->risk, CHECK_CAUSE_DRBD_SETTING,
				     DRBD_NOT_ADJUSTED, rule->key, check->name);
	else if (file_is_wrong || kernel_is_wrong)
		drbd_check_add_cause(check, FINDING_ERROR, rule->risk, CHECK_CAUSE_DRBD_SETTING,
				     "%s %s %s; set `%s { %s %.*s; }`", rule->key,
				     *value ? value : "(not set)", rule->danger, rule->section,
				     rule->key, (int)strcspn(rule->good, ","), rule->good);
	else if (is_protocol)
		drbd_check_add(check, FINDING_OK, "protocol C");
}

static bool has_volatile_cache(const struct drbd_check *check)
{
	char disk[CONFIG_PATH_SIZE];
	struct drbd_result result;

	if (drbd_tool_call("drbdadm", "sh-ll-dev", check->name, DRBD_QUERY_MS, &result) != 0)
		return false;
	for (unsigned i = 0; drbd_volumes_get(result.output, i, disk, sizeof(disk)); i++)
		if (write_cache_is_volatile(disk))
			return true;
	return false;
}

/* Only the kernel's options are this node's alone. No error: some battery-backed caches look like
   volatile ones to the kernel. */
static void check_flushes(struct drbd_check *check)
{
	static const char *const keys[] = {"disk-flushes", "md-flushes"};
	const char *options = check->is_up ? check->in_force.output : check->result.output;

	for (size_t i = 0; i < sizeof(keys) / sizeof(*keys); i++)
		if (drbd_options_have(options, keys[i], "no") && has_volatile_cache(check))
			drbd_check_add_cause(
				check, FINDING_WARNING, RISK_DURABILITY, CHECK_CAUSE_DRBD_SETTING,
				"%s is off on a disk with a write cache, so a power loss can lose "
				"synced writes. Set `disk { %s yes; }`, and run `drbdadm adjust "
				"%s`",
				keys[i], keys[i], check->name);
}

/* drbdadm looks the handler up in the file each time that the kernel calls it. */
static void check_handler(struct drbd_check *check, struct drbd_settings_verdict *verdict)
{
	char problem[DRBD_PROBLEM_SIZE] = "";

	verdict->has_failed = !drbd_validate_handler(check->result.output, problem);
	verdict->is_unsafe = verdict->is_unsafe || (*problem && !verdict->has_failed);
	verdict->is_complete = verdict->is_complete && !verdict->has_failed;
	if (*problem)
		drbd_check_add_cause(check, FINDING_ERROR, RISK_NONE, CHECK_CAUSE_DRBD_SETTING,
				     "%s", problem);
	else
		drbd_check_add(check, FINDING_OK, "fence-peer handler");
}

struct drbd_settings_verdict drbd_settings_check(struct drbd_check *check)
{
	struct drbd_settings_verdict verdict = {.is_complete = has_file(check)};

	rules_each(rule)
		if (rule->version == 0 || (rule->version == 8) == (check->version == 8))
			check_rule(check, rule, &verdict);
	check_flushes(check);
	if (has_file(check))
		check_handler(check, &verdict);
	return verdict;
}
