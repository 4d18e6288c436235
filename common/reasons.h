/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The reasons for decisions. The core reports codes with arguments; names_reason() makes sentences
 * of them for the event log, status, why and refusals.
 *
 * A reason has a sentence, which states the fact, and advice for the operator, which may be empty.
 * In both, {service} {node} {other} {resource} stand for names, {n} for the number, and {s}
 * for the number as milliseconds, shown in seconds. {unit} is the entry of the service's `needs`
 * with that number, counted from 1. [Text in brackets] is left out if the number is 0.
 * {absent} is {other} as the argument of a command: NODE if there is none.
 */
#ifndef ZCSMGR_REASONS_H
#define ZCSMGR_REASONS_H

#include <stdint.h>

enum reason_level { REASON_INFO, REASON_NOTICE, REASON_WARNING, REASON_ERROR };

#include "reasons_table.h"

enum reason_code {
#define REASON(code, level, sentence, advice) REASON_##code,
	REASONS
#undef REASON
		REASON_COUNT
};

struct reason {
	enum reason_code code;
	int service;	 /* index into the configuration, or -1 */
	int resource;	 /* index into the service's stack, or -1 */
	uint32_t node;	 /* nodeid; 0: none */
	uint32_t other;	 /* nodeid of a second node; 0: none */
	uint64_t number; /* {n}, or milliseconds for {s} */
};

/* These are in names.c. Unlike those of names.h, they need no configuration. */
const char *names_reason_code(enum reason_code code); /* "FENCED" */
enum reason_level names_reason_level(enum reason_code code);
const char *names_level(enum reason_level level); /* "warning" */
int names_find_level(const char *name);		  /* -1: unknown name */

/* The text without its label "SERVICE: ", if it has one: for use inside another sentence. */
const char *names_without_service(const char *text, const char *service);

#endif
