/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_qdevice.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "config_files.h"

static void remove_spaces_and_comments(char *text)
{
	char *to = text;

	for (const char *at = text; *at; at += *at == '#' ? strcspn(at, "\n") : 1)
		if (*at != '#' && !isspace((unsigned char)*at))
			*to++ = *at;
	*to = '\0';
}

/* Returns the section `device`, cut out of the text; NULL: there is none. */
static const char *cut_section(char *text)
{
	char *section, *at;
	int depth = 1;

	remove_spaces_and_comments(text);
	section = strstr(text, "device{");
	if (!section)
		return NULL;
	for (at = section + strlen("device{"); *at && depth > 0; at++)
		depth += (*at == '{') - (*at == '}');
	*at = '\0';
	return section;
}

bool config_qdevice_differs(const json_t *here, const json_t *there)
{
	size_t size;
	char *new_text = config_files_content(here, &size);
	char *old_text = config_files_content(there, &size);
	const char *new = new_text ? cut_section(new_text) : NULL;
	const char *old = old_text ? cut_section(old_text) : NULL;
	bool differs = new &&old &&strcmp(new, old) != 0;

	free(new_text);
	free(old_text);
	return differs;
}
