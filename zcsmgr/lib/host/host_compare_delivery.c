/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Judges the answers of the nodes' name servers; see host_delivery.c. */
#include <string.h>

#include "field.h"
#include "host_internal.h"

#define FIX                                                                                        \
	"Give the name the VIP in that name server, or run `zmprov ms $(zmhostname) "              \
	"zimbraMtaLmtpHostLookup "                                                                 \
	"native` and `zmmtactl reload` as the Zimbra user"

/* What the active node has reported. */
struct need {
	const char *node, *name;
	bool falls_back;    /* Postfix reads /etc/hosts if the name server does not know the name */
	const char *answer; /* of the active node's name server */
};

/* Names are not case-sensitive. NULL: the node has not asked for this name. */
static const char *answer_of(const json_t *host, const char *name)
{
	const char *key;
	json_t *value;

	json_object_foreach(json_object_get(host, "facts"), key, value) {
		if (strncmp(key, HOST_DNS ".", sizeof(HOST_DNS)) == 0 &&
		    strcasecmp(key + sizeof(HOST_DNS), name) == 0)
			return json_string_value(value);
	}
	return NULL;
}

static json_t *judge(const struct need *need, const char *node, const char *answer)
{
	if (!answer)
		return host_finding(node, "warning", HOST_NAME_SERVER,
				    "not checked, because this node did not know the name %s yet. "
				    "Run `zcsmgr check` again",
				    need->name);
	if (strcmp(answer, HOST_DNS_LOCAL) == 0)
		return host_finding(node, "ok", HOST_NAME_SERVER, "Postfix finds %s", need->name);
	if (strcmp(answer, HOST_DNS_SILENT) == 0)
		return host_finding(node, "warning", HOST_NAME_SERVER,
				    "not checked, because it does not answer. Postfix delivers no "
				    "mail to %s without it; see /etc/resolv.conf",
				    need->name);
	if (strcmp(answer, HOST_DNS_UNKNOWN_NAME) == 0 && need->falls_back)
		return host_finding(node, "ok", HOST_NAME_SERVER, "Postfix finds %s in /etc/hosts",
				    need->name);
	if (strcmp(answer, HOST_DNS_UNKNOWN_NAME) == 0)
		return host_finding(node, "error", HOST_NAME_SERVER,
				    "%s is unknown to the name server of %s, so Postfix bounces "
				    "all mail there. " FIX,
				    need->name, node);
	/* A router may forward that address to the VIP. It has to, if the active node gets mail. */
	if (need->answer && strcmp(answer, need->answer) == 0)
		return host_finding(node, "warning", HOST_NAME_SERVER,
				    "%s leads to %s, so mail arrives only if that address forwards "
				    "port 7025 to the VIP. " FIX,
				    need->name, answer);
	return host_finding(
		node, "error", HOST_NAME_SERVER,
		"%s leads to %s on %s, not to the VIP, so no mail would arrive there. " FIX,
		need->name, answer, node);
}

static void judge_nodes(json_t *findings, const json_t *hosts, const struct need *need)
{
	const char *node;
	json_t *host;

	json_object_foreach((json_t *)hosts, node, host) {
		json_t *finding;

		if (!json_object_get(json_object_get(host, "facts"), HOST_ALL_DNS))
			continue; /* a witness node, or an older version */
		finding = judge(need, node, answer_of(host, need->name));
		if (field_is(finding, "finding", "error") && strcmp(node, need->node) == 0)
			host_with_risk(finding, RISK_DELIVERY);
		else if (field_is(finding, "finding", "error"))
			json_object_set_new(finding, "breaks", json_true());
		json_array_append_new(findings, finding);
	}
}

json_t *host_compare_delivery(const json_t *hosts)
{
	const char *node, *key;
	json_t *findings = json_array(), *host, *value;

	json_object_foreach((json_t *)hosts, node, host) {
		json_object_foreach(json_object_get(host, "facts"), key, value) {
			struct need need = {.node = node};

			if (strncmp(key, HOST_LMTP ".", sizeof(HOST_LMTP)) != 0 ||
			    !json_is_string(value))
				continue;
			need.name = key + sizeof(HOST_LMTP);
			need.falls_back =
				strcmp(json_string_value(value), HOST_LMTP_DNS_FIRST) == 0;
			need.answer = answer_of(host, need.name);
			judge_nodes(findings, hosts, &need);
		}
	}
	return findings;
}
