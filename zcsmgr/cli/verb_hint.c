/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "verb_hint.h"

#include <string.h>

#include "cli.h"
#include "output.h"
#include "text.h"

enum { SYNONYMS = 6, WORDS = 128 };

/* These words get a hint by meaning: the verb with the nearest spelling may do the opposite.
   docs/from-pacemaker.md has the same advice. */
static const struct {
	const char *words[SYNONYMS];
	const char *hint;
} hints[] = {
	{{"unstandby"}, "to take a node out of standby, run `zcsmgr online [NODE]`"},
	{{"offline"}, "to move all services off a node, run `zcsmgr standby [NODE]`"},
	{{"enable"}, "to start a service, run `zcsmgr start SERVICE`"},
	{{"disable"}, "to stop a service, run `zcsmgr stop SERVICE`"},
	{{"migrate", "relocate", "failover", "switchover"},
	 "to move a service, run `zcsmgr move SERVICE [NODE]`"},
	{{"ban"},
	 "to move a service off its node, run `zcsmgr move SERVICE`; to keep all services off a "
	 "node, run `zcsmgr standby [NODE]`"},
	{{"clear", "unmove", "unmigrate", "unban"},
	 "a move leaves no constraint to clear; to lift a ban after failures, run "
	 "`zcsmgr cleanup [SERVICE]`"},
	{{"refresh", "reprobe", "failcount"},
	 "to clear failures and retry, run `zcsmgr cleanup [SERVICE]`"},
	{{"unmanage"}, "to leave a service unmanaged, run `zcsmgr maintenance on [SERVICE]`"},
	{{"manage", "unmaintenance", "ready"},
	 "to manage a service again, run `zcsmgr maintenance off [SERVICE]`"},
	{{"stonith"},
	 "to power-cycle a node, run `zcsmgr fence NODE`; to test the fence devices, run "
	 "`zcsmgr check`"},
	{{"unfence"}, "a fenced node rejoins when it has booted; follow it with `zcsmgr monitor`"},
	{{"configure", "config", "constraint", "property"},
	 "edit zcsmgr.conf, then run `zcsmgr copy-config --apply`"},
	{{"cluster"},
	 "to start or stop zcsmgr on a node, use systemctl; for the state, run `zcsmgr status`"},
	{{"node"}, "the verbs for a node come first, as in `zcsmgr standby [NODE]`"},
	{{"resource"}, "the verbs for a service come first, as in `zcsmgr restart SERVICE`"},
};

enum { HINTS = sizeof(hints) / sizeof(hints[0]) };

/* NULL: the word has none. */
static const char *hint_for(const char *word)
{
	for (unsigned i = 0; i < HINTS; i++)
		for (unsigned j = 0; j < SYNONYMS && hints[i].words[j]; j++)
			if (strcmp(hints[i].words[j], word) == 0)
				return hints[i].hint;
	return NULL;
}

/* The verb with that prefix, or else the most similar verb or word of the table. NULL: none is
   similar. */
static const char *nearest_word(const char *name)
{
	const char *words[WORDS] = {NULL};
	unsigned count = 0;

	for (const struct cli_verb *verb = cli_verbs; verb->name && count + 1 < WORDS; verb++) {
		if (*name && strncmp(verb->name, name, strlen(name)) == 0)
			return verb->name;
		words[count++] = verb->name;
	}
	for (unsigned i = 0; i < HINTS; i++)
		for (unsigned j = 0; j < SYNONYMS && hints[i].words[j] && count + 1 < WORDS; j++)
			words[count++] = hints[i].words[j];
	return text_nearest(name, words);
}

void verb_hint_refuse(const char *name, const char *next)
{
	bool is_group = strcmp(name, "node") == 0 || strcmp(name, "resource") == 0;
	const char *meant = hint_for(name) ? name : nearest_word(name);

	/* In `pcs node unstandby`, the second word is the verb. */
	if (is_group && next && (hint_for(next) || cli_find_verb(next)))
		meant = next;
	if (!meant)
		output_error("unknown verb %s; see `zcsmgr --help`", name);
	else if (hint_for(meant))
		output_error("unknown verb %s; %s. See `zcsmgr --help`", name, hint_for(meant));
	else
		output_error("unknown verb %s; did you mean `zcsmgr %s`? See `zcsmgr --help`", name,
			     meant);
}
