/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether a standby resolves Zimbra's host name to the VIP; slapd binds to that name. Only the
 * active node can read the name. So each node stores it after a comparison, and a standby resolves
 * the stored name. An answer counts only if the active node still reports that name.
 *
 *   "server.SERVICE"     from the active node: the name
 *   "ldap.SERVICE"       from the active node, if this server runs slapd
 *   "url.SERVICE.N"      from the active node: its remote LDAP servers, which each node stores, too
 *   "standby.SERVICE"    from each node that cannot read the name
 *   "vip.SERVICE.NAME"   from these: how often the resolver returns the VIP for NAME
 */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "field.h"
#include "host_internal.h"
#include "text.h"
#include "zimbra_ldap.h"
#include "zimbra_names.h"

#define STORED "/var/lib/zcsmgr/server-names.json"
#define SERVER "server."

/* Names are not case-sensitive. */
static void answer_key(const char *service, const char *name, char key[HOST_KEY_SIZE])
{
	snprintf(key, HOST_KEY_SIZE, "%s.%s", service, name);
	for (char *at = key; *at; at++)
		*at = (char)tolower((unsigned char)*at);
}

void host_server_name_recall(const char *service, char name[HOST_VALUE_SIZE])
{
	json_auto_t *names = json_load_file(STORED, 0, NULL);

	snprintf(name, HOST_VALUE_SIZE, "%s", field_text(names, service));
}

void host_server_name_resolve(struct host *host, const struct service_config *service,
			      const char *name)
{
	char key[HOST_KEY_SIZE], count[16];

	answer_key(service->name, name, key);
	snprintf(count, sizeof(count), "%u", zimbra_names_count(service, name));
	host_add(host, "vip", key, count);
}

/* A fact has room for one URL only. */
void host_server_name_add_ldap(struct host *host, const struct service_config *service,
			       const struct resource_config *zimbra)
{
	char urls[ZIMBRA_LDAP_URLS_SIZE], key[HOST_KEY_SIZE], *rest = urls, *url;

	if (zimbra_names_has_ldap(&zimbra->zimbra))
		host_add(host, "ldap", service->name, "yes");
	zimbra_ldap_read(&(struct driver_context){.service = service, .resource = zimbra}, urls);
	for (unsigned i = 0; (url = strtok_r(rest, ZIMBRA_LDAP_SEPARATORS, &rest)); i++) {
		snprintf(key, sizeof(key), "%s.%u", service->name, i);
		host_add(host, "url", key, url);
	}
}

/* Without fsync(): the next comparison replaces a lost or damaged file. */
static void store(const char *service, const char *name)
{
	json_auto_t *old = json_load_file(STORED, 0, NULL), *names = json_object();

	if (field_is(old, service, name))
		return;
	json_object_update(names, old);
	json_object_set_new(names, service, json_string(name));
	if (json_dump_file(names, STORED ".new", 0) != 0 || rename(STORED ".new", STORED) != 0)
		unlink(STORED ".new");
}

/* "" if the node has not reported the fact. The key is truncated as in host_add(). */
static const char *fact(const json_t *host, const char *kind, const char *name)
{
	char key[HOST_KEY_SIZE] = "";

	text_append(key, sizeof(key), "%s.%s", kind, name);
	return field_text(json_object_get(host, "facts"), key);
}

static void store_ldap(const json_t *active, const char *service)
{
	char urls[ZIMBRA_LDAP_URLS_SIZE] = "", key[HOST_KEY_SIZE];

	for (unsigned i = 0;; i++) {
		snprintf(key, sizeof(key), "%s.%u", service, i);
		if (!*fact(active, "url", key))
			break;
		text_join(urls, sizeof(urls), " ", "%s", fact(active, "url", key));
	}
	zimbra_ldap_remember(service, urls);
}

static json_t *judge(const char *node, const char *name, const char *count, bool has_ldap)
{
	char text[ZIMBRA_NAMES_TEXT_SIZE];

	if (!*count)
		return host_finding(node, "warning", HOST_SERVER_NAME,
				    "not checked, because this node did not know the name %s yet. "
				    "Run `zcsmgr check` again",
				    name);
	return host_finding(
		node,
		zimbra_names_judge(name, (unsigned)atoi(count), has_ldap, text) ? "ok" : "error",
		HOST_SERVER_NAME, "%s", text);
}

json_t *host_server_name_check(const struct service_config *service, const char *node)
{
	char name[HOST_VALUE_SIZE], count[16];

	host_server_name_recall(service->name, name);
	if (!*name || !config_next_resource(service, RESOURCE_ADDRESS, NULL))
		return NULL;
	snprintf(count, sizeof(count), "%u", zimbra_names_count(service, name));
	return judge(node, name, count, true);
}

static void judge_standbys(json_t *findings, const json_t *hosts, const json_t *active,
			   const char *service)
{
	const char *name = fact(active, "server", service), *node;
	char key[HOST_KEY_SIZE];
	json_t *host, *finding;

	store(service, name);
	store_ldap(active, service);
	answer_key(service, name, key);
	json_object_foreach((json_t *)hosts, node, host) {
		if (!*fact(host, "standby", service))
			continue;
		finding = judge(node, name, fact(host, "vip", key), *fact(active, "ldap", service));
		if (field_is(finding, "finding", "error"))
			json_object_set_new(finding, "breaks", json_true());
		json_array_append_new(findings, finding);
	}
}

json_t *host_compare_server_names(const json_t *hosts)
{
	json_t *findings = json_array(), *host, *value;
	const char *node, *key;

	json_object_foreach((json_t *)hosts, node, host) {
		json_object_foreach(json_object_get(host, "facts"), key, value) {
			if (strncmp(key, SERVER, strlen(SERVER)) == 0)
				judge_standbys(findings, hosts, host, key + strlen(SERVER));
		}
	}
	return findings;
}
