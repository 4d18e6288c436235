/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds other servers that listen on Zimbra's ports and would keep Zimbra from starting. Debian may
 * install one as a dependency: drbd-utils pulls in a mail server.
 */
#include "cleanup.h"
#include "health_listeners.h"
#include "mount_users_process.h"
#include "proc.h"
#include "text.h"
#include "zimbra_mta.h"
#include "zimbra_validate.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/types.h>
#include <unistd.h>

enum {
	LISTENERS = 32, /* at most; one server may listen on several addresses */
	PORTS_SIZE = 64,
	FIX_SIZE = 2 * MOUNT_USERS_SERVICE_SIZE + 80,
};

/* The ports where a default installation serves users and other mail servers. Other programs rarely
   use its remaining ports. */
static const unsigned zimbra_ports[] = {25, 110, 143, 389, 443, 465, 587, 993, 995};

struct listener {
	unsigned port;
	unsigned long inode;
	pid_t owner; /* 0: not found yet */
};

struct listeners {
	bool has_mta; /* whether Zimbra needs the ports of SMTP */
	unsigned count;
	struct listener list[LISTENERS];
};

/* ---- listening sockets ---------------------------------------------------------------------- */

static bool is_zimbra_port(unsigned port)
{
	for (unsigned i = 0; i < sizeof(zimbra_ports) / sizeof(zimbra_ports[0]); i++)
		if (zimbra_ports[i] == port)
			return true;
	return false;
}

static bool is_smtp_port(unsigned port)
{
	return port == 25 || port == 465 || port == 587;
}

static void add_listener(const struct health_socket *socket, void *data)
{
	struct listeners *found = data;

	if (found->count < LISTENERS && is_zimbra_port(socket->port) &&
	    (found->has_mta || !is_smtp_port(socket->port)))
		found->list[found->count++] =
			(struct listener){.port = socket->port, .inode = socket->inode};
}

/* ---- their processes ------------------------------------------------------------------------ */

/* Returns the inode of the socket that the process has open as fd, or 0. */
static unsigned long socket_of(pid_t pid, int fd)
{
	char path[64], target[64];
	unsigned long inode;
	ssize_t length;

	snprintf(path, sizeof(path), "/proc/%d/fd/%d", pid, fd);
	length = readlink(path, target, sizeof(target) - 1);
	if (length < 0)
		return 0;
	target[length] = '\0';
	return sscanf(target, "socket:[%lu]", &inode) == 1 ? inode : 0;
}

/* Makes the process the owner of its sockets that have no owner yet. Returns whether there
   are any. */
static bool take_sockets(pid_t pid, struct listeners *listeners)
{
	bool found = false;
	int fd;

	proc_each_file(fd, pid) {
		unsigned long inode = socket_of(pid, fd);

		for (unsigned i = 0; inode != 0 && i < listeners->count; i++) {
			if (listeners->list[i].inode != inode || listeners->list[i].owner != 0)
				continue;
			listeners->list[i].owner = pid;
			found = true;
		}
	}
	return found;
}

bool zimbra_port_conflicts_unit(const char *line, void *service)
{
	return strstr(line, ":/system.slice/") &&
	       mount_users_process_parse_service(line, service) &&
	       strcmp(service, "zcsmgr.service") != 0;
}

static bool read_unit(pid_t pid, char unit[MOUNT_USERS_SERVICE_SIZE])
{
	auto_close int process = proc_open(pid);

	return proc_has_line_at(process, "cgroup", zimbra_port_conflicts_unit, unit);
}

/* ---- the report ----------------------------------------------------------------------------- */

static bool listens(const struct listeners *listeners, pid_t owner, unsigned port)
{
	for (unsigned i = 0; i < listeners->count; i++)
		if (listeners->list[i].owner == owner && listeners->list[i].port == port)
			return true;
	return false;
}

/* Writes "port 25" or "ports 143, 993". Each port is named once, even if it has several sockets. */
static void describe_ports(const struct listeners *listeners, pid_t owner, char text[PORTS_SIZE])
{
	char list[PORTS_SIZE - 8] = "";

	for (unsigned i = 0; i < sizeof(zimbra_ports) / sizeof(zimbra_ports[0]); i++)
		if (listens(listeners, owner, zimbra_ports[i]))
			text_join(list, sizeof(list), ", ", "%u", zimbra_ports[i]);
	snprintf(text, PORTS_SIZE, "port%s %s", strchr(list, ',') ? "s" : "", list);
}

static void report_owner(struct driver_report *report, const struct listeners *listeners,
			 pid_t owner)
{
	char name[PROC_NAME_SIZE], unit[MOUNT_USERS_SERVICE_SIZE], ports[PORTS_SIZE], fix[FIX_SIZE];

	proc_line(owner, "comm", name, sizeof(name));
	describe_ports(listeners, owner, ports);
	if (read_unit(owner, unit)) /* systemctl may ignore --now for a SysV script */
		snprintf(fix, sizeof(fix),
			 "run `systemctl stop %s && systemctl disable %s`, or remove its package",
			 unit, unit);
	else
		snprintf(fix, sizeof(fix),
			 "stop it, then disable it at boot or remove its package");
	driver_report_cause(
		report, FINDING_ERROR, RISK_NONE, "port-in-use",
		"%s (process %d) listens on %s, which Zimbra needs to start on this node; %s",
		name[0] ? name : "a program", owner, ports, fix);
}

/* Reports ports whose process was not found. It may be in a container, or be systemd, which listens
   for services that it starts on demand. */
static void report_unknown(struct driver_report *report, const struct listeners *listeners)
{
	char ports[PORTS_SIZE];

	for (unsigned i = 0; i < listeners->count; i++) {
		if (listeners->list[i].owner != 0)
			continue;
		describe_ports(listeners, 0, ports);
		driver_report_cause(
			report, FINDING_ERROR, RISK_NONE, "port-in-use",
			"an unknown process listens on %s, which Zimbra needs to start on this "
			"node; find it with `ss -ltnp` or `systemctl list-sockets`, and disable it",
			ports);
		return;
	}
}

static void report_owners(struct driver_report *report, struct listeners *listeners)
{
	pid_t pid;

	proc_each(pid)
		/* systemd also holds the sockets of services that it has started on demand. */
		if (pid > 1 && take_sockets(pid, listeners))
			report_owner(report, listeners, pid);
}

void zimbra_port_conflicts_validate(const struct zimbra_config *zimbra,
				    struct driver_report *report)
{
	struct listeners listeners = {.has_mta = zimbra_mta_is_expected(zimbra)};

	health_listeners_each(false, add_listener, &listeners);
	if (listeners.count == 0) {
		driver_report(report, FINDING_OK, "no other server listens on Zimbra's ports");
		return;
	}
	report_owners(report, &listeners);
	report_unknown(report, &listeners);
}
