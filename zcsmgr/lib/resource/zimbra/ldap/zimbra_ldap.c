/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_ldap.h"

#include "all_bytes.h"
#include "health_endpoints.h"
#include "text.h"
#include "zimbra_installed.h"
#include "zimbra_localconfig.h"
#include "zimbra_names.h"
#include "zimbra_servers.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

const char *zimbra_ldap_directory = "/var/lib/zcsmgr";

/* ---- the list ------------------------------------------------------------------------------- */

/* Empty if one of the URLs names this server, by zmcontrol's rule. */
static void read_remote(const struct driver_context *context, const char *key,
			char urls[ZIMBRA_LDAP_URLS_SIZE])
{
	const char *xml = zimbra_localconfig_read(&context->resource->zimbra);
	char own[ZIMBRA_LDAP_URLS_SIZE] = "/";

	if (zimbra_localconfig_server_name(xml, own + 1, sizeof(own) - 1) != 0 ||
	    zimbra_localconfig_value(xml, key, urls, ZIMBRA_LDAP_URLS_SIZE) != 0 ||
	    strstr(urls, own))
		urls[0] = '\0';
}

/* The URL of the server's own slapd may have another name, or an address. A start must never wait
   for that slapd, so the roles decide as well. */
void zimbra_ldap_read(const struct driver_context *context, char urls[ZIMBRA_LDAP_URLS_SIZE])
{
	uint32_t servers = zimbra_installed_servers(context);

	read_remote(context, "ldap_url", urls);
	if (servers ? servers & ZIMBRA_BIT(ZIMBRA_LDAP)
		    : zimbra_names_has_ldap(&context->resource->zimbra))
		urls[0] = '\0';
}

static void stored_path(const char *service, char path[PATH_MAX])
{
	snprintf(path, PATH_MAX, "%s/ldap-urls-%s", zimbra_ldap_directory, service);
}

void zimbra_ldap_recall(const char *service, char urls[ZIMBRA_LDAP_URLS_SIZE])
{
	char path[PATH_MAX];
	ssize_t length = 0;
	int fd;

	stored_path(service, path);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd >= 0) {
		length = read_all(fd, urls, ZIMBRA_LDAP_URLS_SIZE - 1);
		close(fd);
	}
	urls[length > 0 ? length : 0] = '\0';
}

/* Without fsync(): a lost list only delays the probes until the next start or comparison. */
void zimbra_ldap_remember(const char *service, const char *urls)
{
	char known[ZIMBRA_LDAP_URLS_SIZE], path[PATH_MAX], draft[PATH_MAX + 16];
	int fd;

	zimbra_ldap_recall(service, known);
	if (strcmp(known, urls) == 0)
		return;
	stored_path(service, path);
	snprintf(draft, sizeof(draft), "%s.%d", path, (int)getpid());
	fd = open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
	if (fd < 0)
		return;
	if (write_all(fd, urls, strlen(urls)) != 0 || rename(draft, path) != 0)
		unlink(draft);
	close(fd);
}

/* ---- probes --------------------------------------------------------------------------------- */

/* url: "ldap://HOST:PORT" or "ldaps://[IPV6]"; the port is optional. */
static void find_endpoints(const char *url, struct health_part *part)
{
	bool is_tls = strncasecmp(url, "ldaps:", strlen("ldaps:")) == 0;
	const char *authority = text_after(url, "://");
	char host[256] = "", port[6];

	strcpy(port, is_tls ? "636" : "389");
	if (sscanf(authority, "[%255[^]]]:%5[0-9]", host, port) < 1)
		sscanf(authority, "%255[^:/]:%5[0-9]", host, port);
	part->type = is_tls ? HEALTH_TLS : HEALTH_LDAP;
	health_endpoints_add_host(part, host, port);
}

/* Probes as many of the remaining URLs as fit into one round. *rest is the state of strtok_r(). */
static unsigned probe_round(char **rest, char failing[ZIMBRA_LDAP_TEXT_SIZE])
{
	static struct health_round round; /* too large for the stack */
	const char *urls[HEALTH_PARTS];
	unsigned count = 0, answering = 0;

	memset(&round, 0, sizeof(round));
	for (;
	     count < HEALTH_PARTS && (urls[count] = strtok_r(*rest, ZIMBRA_LDAP_SEPARATORS, rest));
	     count++)
		find_endpoints(urls[count], &round.parts[count]);
	health_round_run(&round, monotonic_ms() + HEALTH_TIMEOUT_MS);
	for (unsigned i = 0; i < count; i++) {
		struct health_part *part = &round.parts[i];

		answering += part->answered;
		if (!part->answered)
			text_join(failing, ZIMBRA_LDAP_TEXT_SIZE, ", ", "%s (%s)", urls[i],
				  part->count ? health_round_failure(part) : "name not resolved");
		health_round_hang_up(part);
	}
	return answering;
}

unsigned zimbra_ldap_probe(const char *urls, char failing[ZIMBRA_LDAP_TEXT_SIZE])
{
	char list[ZIMBRA_LDAP_URLS_SIZE], *rest = list;
	unsigned answering = 0;

	snprintf(list, sizeof(list), "%s", urls);
	failing[0] = '\0';
	while (*rest)
		answering += probe_round(&rest, failing);
	return answering;
}

/* ---- findings ------------------------------------------------------------------------------- */

/* zmcontrol asks a master for the enabled services. Without one, it uses its cache for a day. */
static void validate_masters(const struct driver_context *context, struct driver_report *report)
{
	char urls[ZIMBRA_LDAP_URLS_SIZE], failing[ZIMBRA_LDAP_TEXT_SIZE];

	read_remote(context, "ldap_master_url", urls);
	if (*urls && zimbra_ldap_probe(urls, failing) == 0)
		driver_report(report, FINDING_WARNING,
			      "no LDAP master answers: %s. After a day without a master, zmcontrol "
			      "refuses to start Zimbra",
			      failing);
}

void zimbra_ldap_validate(const struct driver_context *context, bool is_mounted,
			  struct driver_report *report)
{
	char urls[ZIMBRA_LDAP_URLS_SIZE], failing[ZIMBRA_LDAP_TEXT_SIZE];

	if (is_mounted)
		zimbra_ldap_read(context, urls);
	else
		zimbra_ldap_recall(context->service->name, urls);
	if (*urls && zimbra_ldap_probe(urls, failing) == 0) {
		driver_report_cause(
			report, FINDING_ERROR, RISK_NONE, "no-ldap",
			"Zimbra cannot start on this node, which reaches no LDAP server: %s. "
			"Check the servers, the DNS and the firewalls",
			failing);
		return;
	}
	if (*urls && *failing)
		driver_report(report, FINDING_WARNING,
			      "this node reaches only some of the LDAP servers, not %s", failing);
	else if (*urls)
		driver_report(report, FINDING_OK, "this node reaches the LDAP servers: %s", urls);
	validate_masters(context, report);
}
