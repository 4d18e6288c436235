/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "redact.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "harmless.h"
#include "redact_marks.h"

enum {
	ORDINARY_LENGTH = 10, /* so many small letters are taken for an ordinary word */
	STARS = 3,
};

void redact_mark(struct marks *marks, const char *from, const char *to)
{
	memset(marks->hidden + (from - marks->text), true, (size_t)(to - from));
}

static void mark_password(struct marks *marks, const char *from, const char *to)
{
	redact_mark(marks, from, to);
	marks->a_password = marks->a_password || to > from;
}

/* ---- what has the form of a secret ---------------------------------------------------------- */

/* A quote within a word may belong to a password; one at its end closes a quotation. */
static const char *word_end(const char *word)
{
	const char *end = word + strcspn(word, BLANKS), *quote = end;

	while (quote > word && strchr(QUOTES ",;:.)]}", quote[-1]))
		quote--;
	quote += strcspn(quote, QUOTES);
	return quote < end ? quote : end;
}

/* Leaves the scheme and the host. Webhooks have their token in the path. */
static void mark_url(struct marks *marks, const char *host, const char *end)
{
	const char *sign = memrchr(host, '@', (size_t)(end - host));
	const char *path = host + strcspn(host, "/?#" BLANKS);

	if (sign && memchr(host, ':', (size_t)(sign - host)))
		marks->a_password = true;
	if (sign)
		redact_mark(marks, host, path < sign ? end : sign);
	if (path < end)
		redact_mark(marks, path + 1, end);
}

static void mark_addresses(struct marks *marks)
{
	for (const char *word = marks->text; *word;) {
		const char *end = word_end(word);
		size_t length = (size_t)(end - word);
		const char *scheme = memmem(word, length, "://", 3);
		const char *sign = memrchr(word, '@', length), *colon = memchr(word, ':', length);

		if (scheme)
			mark_url(marks, scheme + 3, end);
		else if (colon && sign && colon < sign)
			mark_password(marks, colon + 1, sign);
		word += strcspn(word, BLANKS);
		word += strspn(word, BLANKS);
	}
}

static bool is_name_character(char character)
{
	return isalnum((unsigned char)character) || character == '_' || character == '-';
}

/* Without '=' a name is often just a word of a sentence, so fewer names count. */
static bool ends_as_secret(const char *name)
{
	static const char *const ends[] = {"password", "passwd", "passphrase", "secret",
					   "token",    "apikey", "api_key",    "api-key"};
	size_t length = strlen(name);

	for (size_t i = 0; i < sizeof(ends) / sizeof(ends[0]); i++)
		if (length >= strlen(ends[i]) &&
		    strcasecmp(name + length - strlen(ends[i]), ends[i]) == 0)
			return true;
	return false;
}

/* Where the secret begins that a name announces; NULL: it announces none. */
static const char *find_value(const char *name, const char *after)
{
	const char *sign = after + strspn(after, QUOTES "\\");

	sign += strspn(sign, " \t");
	if (*sign == '=')
		return harmless_never(name) ? sign + 1 + (sign > after ? strspn(sign + 1, " ") : 0)
					    : NULL;
	if (*sign == ':' && strcasecmp(name, "authorization") == 0) {
		sign += 1 + strspn(sign + 1, " " QUOTES);
		after = sign + strcspn(sign, BLANKS); /* "Basic", "Bearer" */
		return *after == ' ' ? after + 1 : sign;
	}
	if (*sign == ':')
		return ends_as_secret(name) ? sign + 1 + strspn(sign + 1, " \t") : NULL;
	if (*after == ' ' && (strcmp(name, "Bearer") == 0 || strcmp(name, "shared-secret") == 0 ||
			      (name[0] == '-' && ends_as_secret(name))))
		return after + strspn(after, " ");
	return NULL;
}

static void mark_value(struct marks *marks, const char *name, const char *value)
{
	const char *end = word_end(value);
	size_t length;

	if (*value == '"' || *value == '\'') {
		const char quote = *value++;

		for (end = value; *end && *end != '\n' && *end != quote; end++)
			end += end[0] == '\\' && end[1] == quote;
	}
	length = (size_t)(end - value);
	/* Corosync's token is a time. */
	if (strcmp(name, "token") == 0 && strspn(value, "0123456789.,;") >= length && length <= 7)
		return;
	if (strspn(value, "*.") < length &&
	    !harmless_listed("yes no true false yes) no)", value, length))
		mark_password(marks, value, end);
}

void redact_mark_announced(struct marks *marks)
{
	for (const char *at = marks->text; *at;) {
		char name[CONFIG_NAME_SIZE];
		const char *value;
		size_t length = 0, kept;

		while (is_name_character(at[length]))
			length++;
		kept = length < sizeof(name) ? length : sizeof(name) - 1;
		memcpy(name, at + length - kept, kept);
		name[kept] = '\0';
		value = length > 0 ? find_value(name, at + length) : NULL;
		/* What is hidden needs no second look, which keeps the time linear. */
		if (value && !marks->hidden[value - marks->text])
			mark_value(marks, name, value);
		at += length > 0 ? length : 1;
	}
}

/* ---- configured values ---------------------------------------------------------------------- */

bool redact_is_ordinary(const char *part, size_t length)
{
	return length < WORD_LENGTH ||
	       (length <= ORDINARY_LENGTH && strspn(part, "abcdefghijklmnopqrstuvwxyz") >= length);
}

/* A text may have been truncated within a secret, at either end. */
static void mark_truncated(struct marks *marks, const char *secret, size_t text_length)
{
	const char *end = marks->text + text_length;
	size_t length = strlen(secret);

	for (size_t part = WORD_LENGTH; part < length && part <= text_length; part++) {
		if (memcmp(end - part, secret, part) == 0 && !redact_is_ordinary(end - part, part))
			redact_mark(marks, end - part, end);
		if (memcmp(marks->text, secret + length - part, part) == 0 &&
		    !redact_is_ordinary(marks->text, part))
			redact_mark(marks, marks->text, marks->text + part);
	}
}

static void mark_secret(struct marks *marks, const char *secret, bool within_words)
{
	size_t length = strlen(secret);

	for (const char *at = marks->text; (at = strstr(at, secret)) != NULL; at++)
		if (within_words || (!isalnum((unsigned char)at[length]) &&
				     (at == marks->text || !isalnum((unsigned char)at[-1]))))
			redact_mark(marks, at, at + length);
}

/* ---- texts ---------------------------------------------------------------------------------- */

static bool mark_forms(struct marks *marks, const char *text)
{
	*marks = (struct marks){.text = text, .hidden = calloc(strlen(text) + 1, sizeof(bool))};
	if (!marks->hidden)
		return false;
	redact_mark_announced(marks);
	mark_addresses(marks);
	return true;
}

static void replace(char *text, const bool *hidden)
{
	size_t to = 0, stars = 0;

	for (size_t from = 0; text[from]; from++) {
		stars = hidden[from] ? stars + 1 : 0;
		if (stars == 0)
			text[to++] = text[from];
		else if (stars <= STARS)
			text[to++] = '*';
	}
	text[to] = '\0';
}

void redact_secrets(json_t *secrets, char *text)
{
	size_t length = strlen(text);
	struct marks marks;
	const char *secret;
	json_t *within_words;

	if (!secrets || !mark_forms(&marks, text)) {
		text[0] = '\0';
		return;
	}
	json_object_foreach(secrets, secret, within_words) {
		mark_secret(&marks, secret, json_is_true(within_words));
		mark_truncated(&marks, secret, length);
	}
	replace(text, marks.hidden);
	free(marks.hidden);
}

void redact_text(char *text)
{
	json_auto_t *secrets = json_object();

	redact_secrets(secrets, text);
}

bool redact_finds_password(const char *text)
{
	struct marks marks;

	if (!mark_forms(&marks, text))
		return true;
	free(marks.hidden);
	return marks.a_password;
}
