/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The reasons for decisions. The core reports codes with arguments; names_reason() makes sentences
 * of them for the event log, status, why and refusals.
 *
 * In a sentence, {service} {node} {other} {resource} stand for names, {n} for the number, and {s}
 * for the number as milliseconds, shown in seconds. {unit} is the entry of the service's `needs`
 * with that number, counted from 1. [Text in brackets] is left out if the number is 0.
 */
#ifndef ZCSMGR_REASONS_H
#define ZCSMGR_REASONS_H

#include <stdint.h>

enum reason_level { REASON_INFO, REASON_NOTICE, REASON_WARNING, REASON_ERROR };

#include "reasons_table.h"

enum reason_code {
#define REASON(code, level, sentence) REASON_##code,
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

#endif
