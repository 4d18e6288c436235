/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ports.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#include "clocks.h"
#include "field.h"
#include "mail_probe.h"
#include "output.h"
#include "text.h"
#include "vips.h"
#include "zimbra_mta.h"

enum { BEFORE_MS = 3000, PAUSE_MS = 200 };

/* ---- which ports ---------------------------------------------------------------------------- */

/* The database is left out: Zimbra's listens only on loopback. LMTP and LDAP may do so too. */
static const struct port zimbra_ports[ZIMBRA_CHECKS] = {
	[ZIMBRA_CHECK_SMTP] = {.type = HEALTH_SMTP, .number = 25},
	[ZIMBRA_CHECK_LMTP] = {.type = HEALTH_LMTP, .number = 7025, .may_be_closed = true},
	[ZIMBRA_CHECK_IMAP] = {.type = HEALTH_IMAP, .number = 143, .fallback = 7143},
	[ZIMBRA_CHECK_LDAP] = {.type = HEALTH_LDAP, .number = 389, .may_be_closed = true},
	[ZIMBRA_CHECK_HTTPS] = {.type = HEALTH_TLS, .number = 443, .fallback = 8443},
};

static bool is_vip(const json_t *service, const char *ip)
{
	const struct vips vips = vips_on_node(service, NULL);

	return *ip ? vips_have(&vips, ip) : vips.count > 0;
}

static void add(struct ports *ports, struct port port)
{
	if (port.number != 0 && ports->count < PORTS_MOST && is_vip(ports->service, port.ip))
		ports->of[ports->count++] = port;
}

/* Without explicit checks, the server's roles decide, which only the active node knows. */
static void add_zimbra(struct ports *ports, const struct zimbra_config *zimbra)
{
	bool has_mta = !zimbra || zimbra_mta_is_expected(zimbra);

	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++) {
		struct port port = zimbra_ports[i];

		port.ip = "";
		port.may_be_closed |= !zimbra || !zimbra->checks_set;
		port.may_be_hidden = !has_mta;
		if (i == ZIMBRA_CHECK_SMTP ? has_mta : !zimbra || zimbra->checks[i])
			add(ports, port);
	}
}

void ports_list(struct ports *ports, const json_t *service, const struct service_config *config)
{
	*ports = (struct ports){.service = service};
	json_each(shown, json_object_get(service, "resources")) {
		if (!config && field_is(shown, "type", "zimbra"))
			add_zimbra(ports, NULL);
	}
	for (unsigned i = 0; config && i < config->resource_count; i++) {
		const struct resource_config *resource = &config->resources[i];

		if (resource->type == RESOURCE_ZIMBRA)
			add_zimbra(ports, &resource->zimbra);
		for (unsigned k = 0; k < resource->checks.count; k++)
			add(ports, (struct port){.type = resource->checks.of[k].type,
						 .number = resource->checks.of[k].port,
						 .ip = resource->checks.of[k].place});
	}
}

bool ports_have_smtp(const struct ports *ports)
{
	for (unsigned i = 0; i < ports->count; i++)
		if (ports->of[i].type == HEALTH_SMTP)
			return true;
	return false;
}

static bool is_open(const struct ports *ports, enum zimbra_check check)
{
	array_each(port, ports->of, ports->count)
		if (port->number == zimbra_ports[check].number && !port->is_closed)
			return true;
	return false;
}

bool ports_have_only_lmtp(const struct ports *ports)
{
	return is_open(ports, ZIMBRA_CHECK_LMTP) && !is_open(ports, ZIMBRA_CHECK_SMTP);
}

/* ---- probing -------------------------------------------------------------------------------- */

static bool is_absent(const struct port *port, int error)
{
	return error == ECONNREFUSED || (port->may_be_hidden && error != 0 && error != EPROTO);
}

/* As mail_probe_port(). One VIP is enough, since a server may listen on only one. */
static int probe_once(const struct vips *vips, const struct port *port)
{
	int result = ECONNREFUSED;

	for (unsigned i = 0; result != 0 && i < vips->count; i++) {
		const char *vip = vips->of[i];
		int error;

		if (*port->ip && strcmp(port->ip, vip) != 0)
			continue;
		error = mail_probe_port(vip, port->number, port->type);
		if (is_absent(port, error) && port->fallback != 0)
			error = mail_probe_port(vip, port->fallback, port->type);
		if (error != ECONNREFUSED)
			result = error;
	}
	return result;
}

static int probe(const struct vips *vips, const struct port *port, bool may_be_closed,
		 uint64_t deadline_ms)
{
	const struct timespec pause = {.tv_nsec = PAUSE_MS * 1000000L};

	for (;;) {
		int error = probe_once(vips, port);

		if (error == 0 || (error == ECONNREFUSED && may_be_closed) ||
		    monotonic_ms() >= deadline_ms)
			return error;
		nanosleep(&pause, NULL);
	}
}

static void name_port(char list[PORTS_PROBLEM_SIZE], const struct port *port, int error)
{
	text_join(list, PORTS_PROBLEM_SIZE, ", ", "port %u (%s)", port->number,
		  error == EPROTO ? "no greeting" : strerror(error));
}

static bool conclude(const struct ports *ports, const char *node, const char *list,
		     char problem[PORTS_PROBLEM_SIZE])
{
	problem[0] = '\0';
	if (*list)
		text_append(
			problem, PORTS_PROBLEM_SIZE,
			"%s on %s cannot be reached through its VIP at %s. Check the firewall of "
			"%s, and that the server listens on the VIP",
			field_text(ports->service, "name"), node, list, node);
	return !*list;
}

bool ports_check_before(struct ports *ports, const char *node, char problem[PORTS_PROBLEM_SIZE])
{
	const struct vips vips = vips_on_node(ports->service, node);
	char failed[PORTS_PROBLEM_SIZE] = "", closed[PORTS_PROBLEM_SIZE] = "";
	bool any_open = false;

	array_each(port, ports->of, ports->count) {
		int error = probe(&vips, port, port->may_be_closed, monotonic_ms() + BEFORE_MS);

		port->is_closed = port->may_be_closed && error == ECONNREFUSED;
		any_open |= error == 0;
		if (error != 0)
			name_port(port->is_closed ? closed : failed, port, error);
	}
	if (any_open && *closed && !*failed)
		output_say(stderr, OUTPUT_WARNING, 0,
			   "%s: not offered at the VIP, so not tested: %s.",
			   field_text(ports->service, "name"), closed);
	return conclude(ports, node, any_open || *failed ? failed : closed, problem);
}

bool ports_check_after(const struct ports *ports, const char *node, uint64_t deadline_ms,
		       char problem[PORTS_PROBLEM_SIZE])
{
	const struct vips vips = vips_on_node(ports->service, node);
	char failed[PORTS_PROBLEM_SIZE] = "";

	array_each(port, ports->of, ports->count) {
		int error = port->is_closed ? 0 : probe(&vips, port, false, deadline_ms);

		if (error != 0)
			name_port(failed, port, error);
	}
	if (!conclude(ports, node, failed, problem))
		return false;
	/* A firewall can refuse connections too. Then the other node has the server. */
	for (unsigned i = 0; i < ports->count; i++)
		if (ports->of[i].is_closed && probe_once(&vips, &ports->of[i]) == 0)
			text_join(failed, sizeof(failed), ", ", "port %u", ports->of[i].number);
	if (*failed)
		text_append(problem, PORTS_PROBLEM_SIZE,
			    "%s is reachable at %s on %s, but was not before the test. Check the "
			    "firewall of the node that was active",
			    field_text(ports->service, "name"), failed, node);
	return !*failed;
}
