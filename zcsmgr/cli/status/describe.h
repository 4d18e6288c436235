/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints the status (STATUS in control.h) for people. */
#ifndef ZCSMGR_CLI_DESCRIBE_H
#define ZCSMGR_CLI_DESCRIBE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "output.h"

enum { DESCRIBE_SIZE = 192 };

/* Prints nodes, services and problems, and the verdict (verdict.h) as the last line. chosen: the
   status has only that service; its reasons are shown, and the nodes are not. */
void describe_status(FILE *out, const json_t *status, const char *chosen);

/* Prints a service's outlook, its verdict, and the reasons, the decisive one first. */
void describe_why(FILE *out, const json_t *status, const json_t *service);

/* Writes where the resource at that place in the stack runs: "started on astapor", "stopped". */
enum output_style describe_resource_state(const json_t *status, const json_t *service, size_t place,
					  char text[DESCRIBE_SIZE]);
/* Prints a row for each resource: where it runs, and its VIP. */
void describe_resources(FILE *out, const json_t *status, const json_t *service);
/* Prints a row for each service: its verdict, active node, VIPs and started resources. */
void describe_overview(FILE *out, const json_t *status);

/* Writes what follows the state of a server in a service's "progress": " after 3.1 s, usually 3 s".
 */
enum output_style describe_server(const json_t *progress, const json_t *server,
				  char times[DESCRIBE_SIZE]);
/* Prints a row for each server of the resource that is starting, if it reports any. */
void describe_servers(FILE *out, const json_t *service);

/* The state of a node: "online", "unreachable, in standby". Returns text. */
const char *describe_node(const json_t *node, char text[DESCRIBE_SIZE]);
enum output_style describe_node_style(const json_t *node);

enum { DESCRIBE_REDUNDANCY_LINES = 4 };

struct describe_line {
	const char *title;
	enum output_style style;
	char text[4 * DESCRIBE_SIZE];
};

/* Describes quorum, links, fence devices and watchdogs. Returns the number of lines: 0 if the
   daemon is too old, or has not joined a cluster. */
unsigned describe_redundancy_lines(const json_t *status,
				   struct describe_line lines[DESCRIBE_REDUNDANCY_LINES]);
/* Prints these lines, and an empty one. */
void describe_redundancy(FILE *out, const json_t *status);

/* A service is not available, or the status has a problem of level warning or worse. */
bool describe_needs_attention(const json_t *status);

/* A phase in words: "active on astapor", "starting on braavos, step filesystem", "probing". */
void describe_phase(const json_t *object, const char *node, char text[DESCRIBE_SIZE]);
/* The same for a whole service, as the operator sees it: "stopped by the operator". */
enum output_style describe_service(const json_t *service, char text[DESCRIBE_SIZE]);
/* The rest of a heading: ", for 3 min 20 s, moving to braavos, in maintenance". */
void describe_remarks(const json_t *status, const json_t *service, char text[DESCRIBE_SIZE]);

/* Prints a row for each node: the service's phase there, and DRBD's state. */
void describe_sides(FILE *out, const json_t *status, const json_t *service);
/* The state of a node's replica: "up to date", "may be outdated, resync 41 %, 20 s left". */
enum output_style describe_copy(const json_t *side, bool with_resync, char text[DESCRIBE_SIZE]);
/* "role", "disk" or "link" of a node's storage, or "". If the node does not report the value, its
 * peer's view of it is used. */
const char *describe_storage(const json_t *service, const json_t *side, const char *key);

#endif
