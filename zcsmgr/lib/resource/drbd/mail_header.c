/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mail_header.h"

#include <ctype.h>
#include <iconv.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "text.h"

enum { VALUE_SIZE = 1024, CHARSET_SIZE = 32 };

/* ---- encoded words: =?utf-8?Q?Gr=C3=BC=C3=9Fe?= ---------------------------------------------- */

static int digit64(char character)
{
	static const char digits[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
	const char *at = character ? strchr(digits, character) : NULL;

	return at ? (int)(at - digits) : -1;
}

static size_t decode_base64(char *out, const char *text, size_t length)
{
	unsigned bits = 0, count = 0;
	size_t used = 0;

	for (size_t i = 0; i < length && digit64(text[i]) >= 0; i++) {
		bits = (bits << 6 | (unsigned)digit64(text[i])) & 0xffffff;
		count += 6;
		if (count < 8)
			continue;
		count -= 8;
		out[used++] = (char)(bits >> count);
	}
	return used;
}

static size_t decode_quoted(char *out, const char *text, size_t length)
{
	size_t used = 0;

	for (size_t i = 0; i < length; i++) {
		char digits[3] = "";

		if (text[i] == '=' && i + 2 < length && isxdigit((unsigned char)text[i + 1]) &&
		    isxdigit((unsigned char)text[i + 2])) {
			memcpy(digits, text + i + 1, 2);
			out[used++] = (char)strtoul(digits, NULL, 16);
			i += 2;
		} else {
			out[used++] = text[i] == '_' ? ' ' : text[i];
		}
	}
	return used;
}

/* Appends the text in UTF-8, or unchanged if its character set is not known. Returns the appended
   length. */
static size_t convert(char *out, size_t size, const char *charset, char *text, size_t length)
{
	iconv_t conversion = iconv_open("UTF-8", charset);
	char *at = out;
	size_t left = size;

	if (conversion == (iconv_t)-1) {
		length = length < size ? length : size;
		memcpy(out, text, length);
		return length;
	}
	iconv(conversion, &text, &length, &at, &left);
	iconv_close(conversion);
	return size - left;
}

/* Decodes the encoded word that text begins with. Returns its length, or 0 if there is none. */
static size_t decode_word(char *out, size_t size, size_t *used, const char *text)
{
	const char *charset = text + 2, *kind, *data, *end;
	char name[CHARSET_SIZE], raw[VALUE_SIZE];
	size_t length;

	if (strncmp(text, "=?", 2) != 0)
		return 0;
	kind = strchr(charset, '?');
	data = kind && kind[1] ? strchr(kind + 1, '?') : NULL;
	end = data ? strstr(data + 1, "?=") : NULL;
	if (!end || data != kind + 2 || (size_t)(kind - charset) >= sizeof(name) ||
	    (size_t)(end - data) > sizeof(raw))
		return 0;
	memcpy(name, charset, (size_t)(kind - charset));
	name[kind - charset] = '\0';
	name[strcspn(name, "*")] = '\0'; /* the language may follow the character set */
	data++;
	length = toupper((unsigned char)kind[1]) == 'B'
			 ? decode_base64(raw, data, (size_t)(end - data))
			 : decode_quoted(raw, data, (size_t)(end - data));
	*used += convert(out + *used, size - *used, name, raw, length);
	return (size_t)(end + 2 - text);
}

static void decode(char field[MAIL_FIELD_SIZE], const char *value)
{
	char text[VALUE_SIZE];
	size_t used = 0;
	bool after_word = false;

	while (*value && used < sizeof(text)) {
		/* White space between two encoded words is ignored. */
		size_t blanks = after_word ? strspn(value, " \t\r\n") : 0;
		size_t word = decode_word(text, sizeof(text), &used, value + blanks);

		after_word = word > 0;
		if (word > 0)
			value += blanks + word;
		else
			text[used++] = *value++;
	}
	text_clean(field, MAIL_FIELD_SIZE, text, used);
}

/* ---- the header ----------------------------------------------------------------------------- */

/* Returns the length of "Name" in "Name: value", or 0 if the line is no header field. */
static size_t name_length(const char *line, const char *end)
{
	size_t length = 0;

	while (line + length < end && line[length] > ' ' && line[length] < 127 &&
	       line[length] != ':')
		length++;
	return line + length < end && line[length] == ':' ? length : 0;
}

static bool is_field(const char *line, size_t length, const char *name)
{
	return length == strlen(name) && strncasecmp(line, name, length) == 0;
}

/* Returns the end of a field, which includes its continuation lines. */
static const char *end_of_field(const char *line, const char *end)
{
	do {
		const char *newline = memchr(line, '\n', (size_t)(end - line));

		line = newline ? newline + 1 : end;
	} while (line < end && (*line == ' ' || *line == '\t'));
	return line;
}

static void take(char field[MAIL_FIELD_SIZE], const char *from, const char *to)
{
	char value[VALUE_SIZE];
	size_t length;

	while (from < to && isspace((unsigned char)*from))
		from++;
	while (to > from && isspace((unsigned char)to[-1]))
		to--;
	length = (size_t)(to - from) < sizeof(value) ? (size_t)(to - from) : sizeof(value) - 1;
	memcpy(value, from, length);
	value[length] = '\0';
	decode(field, value);
}

bool mail_header_read(struct mail_header *header, const char *bytes, size_t size)
{
	const char *end = bytes + size;
	bool has_mail_field = false; /* it has a field that only mails have */

	*header = (struct mail_header){.date = ""};
	while (bytes < end && *bytes != '\n' && *bytes != '\r') {
		size_t length = name_length(bytes, end);
		const char *next = end_of_field(bytes, end);

		if (length == 0)
			return false;
		has_mail_field = has_mail_field || is_field(bytes, length, "Received") ||
				 is_field(bytes, length, "Message-ID") ||
				 is_field(bytes, length, "Date");
		if (is_field(bytes, length, "Date"))
			take(header->date, bytes + length + 1, next);
		else if (is_field(bytes, length, "From"))
			take(header->from, bytes + length + 1, next);
		else if (is_field(bytes, length, "Subject"))
			take(header->subject, bytes + length + 1, next);
		bytes = next;
	}
	return has_mail_field && header->from[0];
}
