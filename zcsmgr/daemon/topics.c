/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "topics.h"

#include <string.h>

enum { CODES = 12 };

/* The first code names the topic. */
static const struct {
	enum topic_kind kind;
	const char *codes[CODES];
} rows[] = {
	{TOPIC_PROGRESS,
	 {"WHY_STARTING", "WHY_STOPPING", "WHY_CLEARANCE_DELAY", "WHY_CLEARANCE_FENCING",
	  "WHY_CLEARANCE_EXPIRES"}},
	{TOPIC_PEER,
	 {"NODE_LOST", "NODE_PROCDOWN", "NODE_SILENT", "FENCING", "WHY_QUIET", "WHY_SILENT",
	  "WHY_NO_DAEMON", "WHY_OUT", "WHY_OUT_FENCED", "WHY_OUT_CONFIRMED", "WHY_OUT_WITNESS"}},
	{TOPIC_REBOOT, {"INQUORATE", "WHY_NO_QUORUM"}},
	{TOPIC_REBOOT, {"DISK_DISCONNECTED", "WHY_UNLINKED"}},
	{TOPIC_REBOOT, {"DISK_SUSPENDED", "WHY_SUSPENDED"}},
	{TOPIC_REBOOT, {"FENCE_PEER_ASKED"}},
	{TOPIC_REBOOT, {"WHY_DISK", "WHY_NO_CURRENT_COPY", "DISK_FAILED"}},
	{TOPIC_FAULT, {"WHY_NOWHERE", "WHY_UNSEEN"}},
	{TOPIC_FAULT, {"DISCONNECTED", "WHY_NO_COROSYNC"}},
	{TOPIC_FAULT, {"DISK_SPLIT_BRAIN", "WHY_SPLIT_BRAIN"}},
	{TOPIC_FAULT, {"CARRIER_LOST", "WHY_CARRIER"}},
	{TOPIC_FAULT, {"BARRED", "WHY_BARRED"}},
	{TOPIC_FAULT, {"RETRY_LATER", "WHY_RETRY"}},
	{TOPIC_FAULT, {"STORE_FAILED", "WHY_STORE"}},
	{TOPIC_FAULT, {"FENCE_FAILED", "WHY_CLEARANCE_FENCE_FAILED"}},
	{TOPIC_FAULT, {"AGENT_FAILS", "AGENT_MISTAKEN", "WHY_CANNOT_FENCE"}},
	{TOPIC_FAULT,
	 {"RESOURCE_FAILED", "RESOURCE_GONE", "START_FAILED", "START_TIMEOUT",
	  "WHY_RESOURCE_FAILED", "WHY_NOT_STARTED"}},
	{TOPIC_FAULT, {"RESOURCE_NO_ANSWER", "WHY_NO_ANSWER"}},
	{TOPIC_FAULT, {"STOP_FAILED", "STOP_TIMEOUT", "WHY_STOP_FAILED"}},
	{TOPIC_FAULT, {"OPERATION_STUCK", "LOOK_STUCK", "WHY_STUCK"}},
	{TOPIC_FAULT, {"START_FOREIGN", "WHY_FOREIGN"}},
	{TOPIC_FAULT, {"RESET_STOP", "RESET_SUPERSEDED", "WHY_RESET"}},
	{TOPIC_FAULT, {"LEFTOVER_RUNNING", "WHY_LEFTOVER"}},
};

struct topic topics_find(const char *code)
{
	for (unsigned i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		for (unsigned j = 0; j < CODES && rows[i].codes[j]; j++)
			if (strcmp(rows[i].codes[j], code) == 0)
				return (struct topic){rows[i].codes[0], rows[i].kind};
	return (struct topic){code, TOPIC_FAULT};
}
