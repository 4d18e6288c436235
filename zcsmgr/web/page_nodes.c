/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "page_nodes.h"

#include <string.h>
#include <strings.h>

#include "describe.h"
#include "field.h"
#include "html.h"

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_"

/* A node that no service names only contributes a vote, and needs no daemon. */
static bool is_witness(const json_t *status, const json_t *node)
{
	json_each(service, json_object_get(status, "services")) {
		if (field_find_name(json_object_get(service, "nodes"), field_text(node, "name")))
			return false;
	}
	return !field_true(node, "present") && !field_true(node, "self");
}

static void write_node(FILE *out, const json_t *status, const json_t *node)
{
	char text[DESCRIBE_SIZE], since[OUTPUT_FOR_SIZE];
	bool only_votes = field_true(node, "member") && is_witness(status, node);

	html_write(out, "<li class=\"%s\"><b>%s</b>%s %s%s</li>\n",
		   html_class(only_votes ? OUTPUT_GOOD : describe_node_style(node)),
		   field_text(node, "name"), field_true(node, "self") ? " (here)" : "",
		   only_votes ? "witness, Corosync member" : describe_node(node, text),
		   output_for(since, field_number(node, "since_s")));
}

static void write_redundancy(FILE *out, const json_t *status)
{
	struct describe_line lines[DESCRIBE_REDUNDANCY_LINES];
	unsigned count = describe_redundancy_lines(status, lines);

	if (count == 0)
		return;
	fputs("<section id=\"redundancy\"><h2>Redundancy</h2>\n<ul class=\"cards\">\n", out);
	for (unsigned i = 0; i < count; i++)
		html_write(out, "<li class=\"%s\"><b>%s</b> %s</li>\n", html_class(lines[i].style),
			   lines[i].title, lines[i].text);
	fputs("</ul></section>\n", out);
}

void page_nodes_write(FILE *out, const json_t *status)
{
	const json_t *nodes = json_object_get(status, "nodes");

	if (json_array_size(nodes) == 0)
		return;
	fputs("<section id=\"nodes\"><h2>Nodes</h2>\n<ul class=\"cards\">\n", out);
	json_each(node, nodes)
		write_node(out, status, node);
	fputs("</ul></section>\n", out);
	write_redundancy(out, status);
}

/* ---- links ---------------------------------------------------------------------------------- */

static bool consists_of(const char *text, const char *characters)
{
	return text[strspn(text, characters)] == '\0';
}

/* What follows the name, if the host begins with it as a whole label; otherwise NULL. */
static const char *after_name(const char *host, const char *name)
{
	size_t length = strlen(name);

	return strncasecmp(host, name, length) == 0 && strchr(".:", host[length]) ? host + length
										  : NULL;
}

/*
 * What follows another node's name in the address of its page. The browser has reached this node
 * with that domain and port, and the certificates probably have such names. NULL: it came through a
 * tunnel, which does not lead to other nodes.
 */
static const char *find_suffix(const char *host, const char *own_name)
{
	const char *suffix;

	if (!host || after_name(host, "localhost") || after_name(host, "127") ||
	    after_name(host, "[::1]"))
		return NULL;
	suffix = after_name(host, own_name);
	if (!suffix)
		suffix = strchrnul(host + (*host == '[' ? strcspn(host, "]") : 0), ':');
	return consists_of(suffix, HOST_CHARACTERS ":") ? suffix : NULL;
}

void page_nodes_write_links(FILE *out, const json_t *status, const char *host)
{
	const char *suffix = find_suffix(host, field_known(status, "node")),
		   *before = "; view from ";

	if (!suffix)
		return;
	json_each(node, json_object_get(status, "nodes")) {
		const char *name = field_text(node, "name");

		if (field_true(node, "self") || is_witness(status, node) ||
		    !consists_of(name, HOST_CHARACTERS))
			continue;
		html_write(out, "%s<a href=\"//%s%s/\">%s</a>", before, name, suffix, name);
		before = ", ";
	}
}
