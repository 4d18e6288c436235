/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_servers.h"

#include <string.h>

#include "text.h"

#define OF(name)   ZIMBRA_BIT(ZIMBRA_##name)
#define MAIL_STORE "mailbox service zimbra zimbraAdmin zimlet"

/* clang-format off */
const struct zimbra_server_facts zimbra_servers[ZIMBRA_SERVERS] = {
[ZIMBRA_LDAP] = {.name = "ldap", .script = "bin/ldap", .services = "ldap",
	.probe = {.type = HEALTH_LDAP, .ports = {389}}},
[ZIMBRA_MYSQL] = {.name = "mysql", .script = "bin/mysql.server", .services = MAIL_STORE " onlyoffice",
	.processes = "mysqld mariadbd",
	.probe = {.type = HEALTH_MYSQL, .ports = {7306}, .socket = "data/tmp/mysql/mysql.sock"}},
[ZIMBRA_CBPOLICYD] = {.name = "cbpolicyd", .script = "bin/zmcbpolicydctl", .services = "cbpolicyd",
	.sections = "cbpolicyd", .needs = OF(LDAP),
	.probe = {.type = HEALTH_TCP, .ports = {10031}}},
/* A setting of the MTA enables the milter, not a service. */
[ZIMBRA_MILTER] = {.name = "milter", .script = "bin/zmmilterctl", .needs = OF(LDAP),
	.probe = {.type = HEALTH_TCP, .ports = {7026}}},
/* amavis, opendkim and the mail store come after the queue: without them, mail is deferred. */
[ZIMBRA_POSTFIX] = {.name = "postfix", .script = "bin/postfix", .services = "mta",
	.sections = "mta sasl", .needs = OF(LDAP) | OF(CBPOLICYD) | OF(MILTER),
	.probe = {.type = HEALTH_SMTP, .ports = {25}}},
[ZIMBRA_OPENDKIM] = {.name = "opendkim", .script = "bin/zmopendkimctl", .services = "opendkim",
	.sections = "opendkim", .needs = OF(LDAP), .unnoticed = true,
	.probe = {.type = HEALTH_TCP, .ports = {8465}}},
[ZIMBRA_MEMCACHED] = {.name = "memcached", .script = "bin/zmmemcachedctl", .services = "memcached",
	.needs = OF(LDAP), .after = OF(POSTFIX),
	.probe = {.type = HEALTH_TCP, .ports = {11211}}},
[ZIMBRA_CLAMD] = {.name = "clamd", .script = "bin/zmclamdctl", .services = "antivirus",
	.sections = "antivirus", .processes = "clamd", .after = OF(POSTFIX) | OF(MEMCACHED),
	.probe = {.type = HEALTH_TCP, .ports = {3310}, .socket = "data/clamav/clamav.sock",
		  .request = "nPING\n", .expected = "PONG"}},
/* Without clamd, amavis lets mail pass unscanned. Without opendkim, amavis keeps a connection to an
   smtpd that defers all mail, even after opendkim is up. */
[ZIMBRA_AMAVIS] = {.name = "amavis", .script = "bin/zmamavisdctl",
	.services = "amavis antispam antivirus archiving mta", .sections = "amavis antispam archiving",
	.needs = OF(LDAP) | OF(CLAMD) | OF(OPENDKIM), .unnoticed = true,
	.probe = {.type = HEALTH_SMTP, .ports = {10024}}},
/* Its ports for authentication and administration answer last, after LMTP and IMAP. */
[ZIMBRA_MAILBOXD] = {.name = "mailboxd", .script = "bin/zmmailboxdctl", .services = MAIL_STORE,
	.sections = MAIL_STORE, .processes = "zmmailboxdmgr", .needs = OF(LDAP) | OF(MYSQL),
	.probe = {.type = HEALTH_TLS, .ports = {7073, 7071}}},
/* Without mailboxd these two reject every login, and clients ask for the password. */
[ZIMBRA_NGINX] = {.name = "nginx", .script = "bin/zmproxyctl", .services = "proxy",
	.sections = "proxy", .needs = OF(MAILBOXD) | OF(MEMCACHED),
	.probe = {.type = HEALTH_TCP, .ports = {443, 143}}},
[ZIMBRA_SASLAUTHD] = {.name = "saslauthd", .script = "bin/zmsaslauthdctl", .services = "mta",
	.sections = "sasl", .needs = OF(MAILBOXD),
	.probe = {.type = HEALTH_TCP, .socket = "data/sasl2/state/mux"}},
/* The port opens after the first pass. */
[ZIMBRA_ZMCONFIGD] = {.name = "zmconfigd", .script = "bin/zmconfigdctl", .services = "zmconfigd",
	.needs = OF(LDAP), .unnoticed = true,
	.probe = {.type = HEALTH_TCP, .ports = {7171}, .request = "STATUS\n", .expected = "SUCCESS"}},
[ZIMBRA_LOGGER] = {.name = "logger", .script = "bin/zmloggerctl", .services = "logger",
	.needs = OF(LDAP), .unnoticed = true},
[ZIMBRA_FRESHCLAM] = {.name = "freshclam", .script = "bin/zmfreshclamctl", .services = "antivirus",
	.unnoticed = true},
[ZIMBRA_SNMP] = {.name = "snmp", .script = "bin/zmswatchctl", .services = "snmp", .unnoticed = true},
[ZIMBRA_SPELL] = {.name = "spell", .script = "bin/zmspellctl", .services = "spell", .unnoticed = true},
[ZIMBRA_STATS] = {.name = "stats", .script = "bin/zmstatctl", .services = "stats", .unnoticed = true},
[ZIMBRA_ONLYOFFICE] = {.name = "onlyoffice", .script = "bin/zmonlyofficectl", .services = "onlyoffice",
	.needs = OF(LDAP) | OF(MYSQL)},
[ZIMBRA_IMAPD] = {.name = "imapd", .script = "bin/zmimapdctl", .services = "imapd",
	.needs = OF(LDAP) | OF(MAILBOXD)},
};
/* clang-format on */

enum zimbra_server zimbra_servers_next(uint32_t set, unsigned from)
{
	while (from < ZIMBRA_SERVERS && !(set & ZIMBRA_BIT(from)))
		from++;
	return (enum zimbra_server)from;
}

bool zimbra_servers_lists(const char *words, const char *word)
{
	while (words && *words) {
		size_t length = strcspn(words, " ");

		if (length == strlen(word) && strncmp(words, word, length) == 0)
			return true;
		words += length + strspn(words + length, " ");
	}
	return false;
}

uint32_t zimbra_servers_of_service(const char *service)
{
	uint32_t set = 0;

	for (unsigned i = 0; i < ZIMBRA_SERVERS; i++)
		if (zimbra_servers_lists(zimbra_servers[i].services, service))
			set |= ZIMBRA_BIT(i);
	return set;
}

uint32_t zimbra_servers_of_section(const char *section)
{
	uint32_t set = 0;

	for (unsigned i = 0; i < ZIMBRA_SERVERS; i++)
		if (zimbra_servers_lists(zimbra_servers[i].sections, section))
			set |= ZIMBRA_BIT(i);
	return set;
}

uint32_t zimbra_servers_dependents(uint32_t set)
{
	uint32_t dependents = 0;

	for (unsigned i = 0; i < ZIMBRA_SERVERS; i++)
		if (zimbra_servers[i].needs & (set | dependents))
			dependents |= ZIMBRA_BIT(i);
	return dependents;
}

void zimbra_servers_name(uint32_t set, char *text, size_t size)
{
	text[0] = '\0';
	zimbra_servers_each(server, set)
		text_join(text, size, ", ", "%s", zimbra_servers[server].name);
}
