/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The names that announce a secret. harmless_values.c has the values that may be shown. */
#include "harmless.h"

#include <string.h>
#include <strings.h>

bool harmless_listed(const char *list, const char *word, size_t length)
{
	while (*list) {
		size_t listed = strcspn(list, " ");

		if (listed == length && strncasecmp(list, word, length) == 0)
			return true;
		list += listed + (list[listed] == ' ');
	}
	return false;
}

bool harmless_has_word(const char *name, const char *list)
{
	while (*name) {
		size_t length = strcspn(name, "_-.");

		if (harmless_listed(list, name, length))
			return true;
		name += length + (name[length] != '\0');
	}
	return false;
}

bool harmless_never(const char *name)
{
	static const char *const parts[] = {"pass", "pwd",  "secret", "token",
					    "key",  "cred", "auth",   "community"};

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (strcasestr(name, parts[i]))
			return true;
	/* "kg" is the key of a BMC, as in hexadecimal_kg. */
	return harmless_has_word(name, "pw rootpw bindpw pin kg psk private cookie signature");
}

bool harmless_takes_secret(const char *name)
{
	const char *last = name + strlen(name);

	while (last > name && !strchr("_-", last[-1]))
		last--;
	return harmless_never(name) && strcasecmp(name, "auth") != 0 &&
	       !harmless_listed("script file path url profile plugin prot type timeout", last,
				strlen(last));
}
