/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent_input.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "harmless.h"
#include "text.h"

/* ---- options that are withheld -------------------------------------------------------------- */

static const struct {
	const char *option, *why;
} withheld[] = {
	{"delay", "in a network partition it can get the healthy node powered off, and zcsmgr "
		  "already lets the active node fence first (see fencing_delay)"},
	{"missing_as_off", "it makes a renamed or migrated machine count as powered off"},
	{"network_fencing",
	 "it makes a node that is only disconnected from its network count as powered off"},
	{"option", "it is an old name for 'action', which zcsmgr sets itself"},
	/* The agent's result must be printed, and must not drown in other output. */
	{"quiet", ""},
	{"verbose", ""},
	{"verbose_level", ""},
};

/* Agents treat '-' and '_' alike. */
static bool is_named(const char *option, const char *name)
{
	while (*option && (*option == *name || (*option == '-' && *name == '_'))) {
		option++;
		name++;
	}
	return *option == *name;
}

const char *agent_input_withheld(const char *option)
{
	if (strncmp(option, "pcmk_", 5) == 0)
		return "it applies only to Pacemaker";
	for (size_t i = 0; i < sizeof(withheld) / sizeof(withheld[0]); i++)
		if (is_named(option, withheld[i].option))
			return withheld[i].why;
	return NULL;
}

const char *agent_input_option(const struct fencing_config *fencing, const char *name)
{
	for (unsigned i = 0; i < fencing->option_count; i++)
		if (is_named(fencing->options[i].name, name))
			return fencing->options[i].value;
	return NULL;
}

bool agent_input_arrives(const char *value)
{
	size_t length = strlen(value);

	if (length == 0)
		return true;
	return !isspace((unsigned char)value[0]) && !isspace((unsigned char)value[length - 1]) &&
	       !(length > 1 && value[0] == '"' && value[length - 1] == '"');
}

/* ---- the input ------------------------------------------------------------------------------ */

static bool can_be_passed(const char *name, const char *value)
{
	/* A second action could power on a node that must stay off. */
	return name[0] && !strpbrk(name, "\r\n=") && !strpbrk(value, "\r\n") &&
	       strcasecmp(name, "action") != 0;
}

int agent_input_write(const struct fencing_config *fencing, const char *action,
		      char input[AGENT_INPUT_SIZE], char *text, size_t text_size)
{
	snprintf(input, AGENT_INPUT_SIZE, "action=%s\n", action);
	for (unsigned i = 0; i < fencing->option_count; i++) {
		const char *name = fencing->options[i].name, *value = fencing->options[i].value;

		if (agent_input_withheld(name))
			continue;
		if (!can_be_passed(name, value)) {
			snprintf(text, text_size,
				 "fencing %s: cannot pass option '%s' to %s, which reads one "
				 "option per line. Remove the line break, the '=' in the name, or "
				 "the whole option",
				 fencing->node, name[0] ? name : "(empty)", fencing->agent);
			text_clean(text, text_size, text, strlen(text));
			return -1;
		}
		text_append(input, AGENT_INPUT_SIZE, "%s=%s\n", name, value);
	}
	return 0;
}

/* ---- the command ---------------------------------------------------------------------------- */

/* Appends one shell word, quoted if it has other characters than these. A harmless value contains
 * no quote. */
static void add_word(char *text, size_t size, const char *name, const char *value)
{
	bool plain = value[strspn(value, "0123456789abcdefghijklmnopqrstuvwxyz"
					 "ABCDEFGHIJKLMNOPQRSTUVWXYZ_-.,:/@%+")] == '\0';

	text_append(text, size, plain ? " %s=%s" : " '%s=%s'", name, value);
}

void agent_input_command(const struct fencing_config *fencing, const char *action, char *text,
			 size_t text_size)
{
	snprintf(text, text_size, "printf '%%s\\n' action=%s", action);
	for (unsigned i = 0; i < fencing->option_count; i++) {
		const char *name = fencing->options[i].name, *value = fencing->options[i].value;

		if (!agent_input_withheld(name))
			add_word(text, text_size, name,
				 harmless_option(name, value) ? value : "***");
	}
	text_append(text, text_size, " verbose=1 | %s", fencing->agent);
	if (strlen(text) + 1 >= text_size)
		text[0] = '\0';
}
