/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mail_probe.h"

#include <errno.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "clocks.h"
#include "program.h"

enum {
	CONNECT_MS = 500, /* a new connection finds a moved VIP sooner than a repeated SYN */
	ANSWER_MS = 3000, /* a server that takes longer counts as stalled */
	TEASER_MS =
		10000, /* postscreen sends half a greeting, and lets a new client wait for 6 s */
};

static const struct dialogue {
	const char *port, *greeting, *goodbye;
} smtp = {"25", "\n220 ", "QUIT\r\n"}, imap = {"143", "\n* OK", "a LOGOUT\r\n"},
  lmtp = {"7025", "\n220 ", "QUIT\r\n"}, store = {"7143", "\n* OK", "a LOGOUT\r\n"};

/* Returns a socket, or -1 with errno. */
static int connect_to(const char *ip, const char *port)
{
	const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
				       .ai_socktype = SOCK_STREAM};
	const struct timeval timeout = {.tv_usec = CONNECT_MS * 1000L};
	struct addrinfo *address;
	int fd;

	if (getaddrinfo(ip, port, &hints, &address) != 0) {
		errno = EINVAL;
		return -1;
	}
	fd = socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd >= 0 && (setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof(timeout)) != 0 ||
			connect(fd, address->ai_addr, address->ai_addrlen) != 0)) {
		int error = errno == EINPROGRESS ? ETIMEDOUT : errno;

		close(fd);
		freeaddrinfo(address);
		errno = error;
		return -1;
	}
	freeaddrinfo(address);
	return fd;
}

static bool read_greeting(int fd, const char *greeting)
{
	struct pollfd readable = {.fd = fd, .events = POLLIN};
	uint64_t began_ms = monotonic_ms();
	char text[2048] = "\n";
	size_t used = 1;

	while (!strstr(text, greeting)) {
		int left_ms = (strstr(text, "\n220-") ? TEASER_MS : ANSWER_MS) -
			      (int)(monotonic_ms() - began_ms);
		ssize_t count;

		if (left_ms <= 0 || poll(&readable, 1, left_ms) <= 0)
			return false;
		count = read(fd, text + used, sizeof(text) - used - 1);
		if (count <= 0)
			return false;
		used += (size_t)count;
	}
	return true;
}

/* Returns 0 or an errno. dialogue NULL: a connection is enough. */
static int converse(const char *ip, const char *port, const struct dialogue *dialogue)
{
	int fd = connect_to(ip, port), error = 0;

	if (fd < 0)
		return errno;
	if (dialogue && read_greeting(fd, dialogue->greeting))
		send(fd, dialogue->goodbye, strlen(dialogue->goodbye), MSG_NOSIGNAL);
	else if (dialogue)
		error = EPROTO;
	close(fd);
	return error;
}

static bool greets(const char *ip, const struct dialogue *dialogue)
{
	return converse(ip, dialogue->port, dialogue) == 0;
}

int mail_probe_port(const char *ip, unsigned port, enum health_type type)
{
	char number[16];

	snprintf(number, sizeof(number), "%u", port);
	return converse(ip, number,
			type == HEALTH_SMTP || type == HEALTH_LMTP ? &smtp
			: type == HEALTH_IMAP			   ? &imap
								   : NULL);
}

/*
 * NULL: the page is served. A handshake would prove nothing, since nginx answers 502 while mailboxd
 * is down. -q keeps curl from reading a .curlrc, which may hold credentials. The certificate is not
 * verified, because it does not name the VIP.
 */
static const char *web_problem(const char *ip, bool at_store)
{
	const char *port = at_store ? "8443" : "443";
	char url[INET6_ADDRSTRLEN + 24], status[16] = "";
	const char *const argv[] = {"curl",	      "-q", "-gks", "--noproxy", "*", "-o/dev/null",
				    "-w%{http_code}", url,  NULL};
	int fd = connect_to(ip, port), code;

	if (fd < 0)
		return "port 443 was not reachable before the test";
	close(fd);
	snprintf(url, sizeof(url), strchr(ip, ':') ? "https://[%s]:%s/" : "https://%s:%s/", ip,
		 port);
	code = program_read(argv, ANSWER_MS, status, sizeof(status));
	if (code == PROGRAM_NOT_FOUND)
		return "install curl on this node";
	if (code == 0 && (status[0] == '2' || status[0] == '3' || strcmp(status, "401") == 0))
		return NULL;
	return "port 443 served no page before the test";
}

static bool sees_mailboxd(const struct mail_probe *probe)
{
	return probe->store_greets || !probe->problems[MAIL_WEB];
}

/* Either will do: a firewall may hide port 7143 once the service runs on another node. */
static bool mailboxd_answers(const struct mail_probe *probe, const char *ip)
{
	return (probe->store_greets && greets(ip, &store)) ||
	       (!probe->problems[MAIL_WEB] && !web_problem(ip, probe->at_store[MAIL_WEB]));
}

void mail_probe_prepare(struct mail_probe *probe, const json_t *service, bool by_lmtp)
{
	const char *ip = probe->sites.of[0];

	*probe = (struct mail_probe){.sites = vips_of_sites(service)};
	if (probe->sites.count == 0) {
		for (unsigned i = 0; i < MAIL_PROTOCOLS; i++)
			probe->problems[i] = "the service has no VIP";
		return;
	}
	probe->at_store[MAIL_SMTP] = by_lmtp;
	if (!by_lmtp && !greets(ip, &smtp))
		probe->problems[MAIL_SMTP] = "port 25 did not greet before the test";
	probe->store_greets = greets(ip, &store);
	if (!greets(ip, &imap)) {
		probe->at_store[MAIL_IMAP] = probe->store_greets;
		if (!probe->store_greets)
			probe->problems[MAIL_IMAP] = "port 143 did not greet before the test";
	}
	probe->problems[MAIL_WEB] = web_problem(ip, false);
	probe->at_store[MAIL_WEB] = probe->problems[MAIL_WEB] && !web_problem(ip, true);
	if (probe->at_store[MAIL_WEB])
		probe->problems[MAIL_WEB] = NULL;
}

static bool site_answers(const struct mail_probe *probe, const char *ip,
			 enum mail_protocol protocol)
{
	bool at_store = probe->at_store[protocol];

	if (protocol == MAIL_SMTP)
		return greets(ip, at_store ? &lmtp : &smtp);
	if (protocol == MAIL_WEB)
		return !web_problem(ip, at_store);
	if (at_store)
		return greets(ip, &store);
	return greets(ip, &imap) && (!sees_mailboxd(probe) || mailboxd_answers(probe, ip));
}

bool mail_probe_answers(struct mail_probe *probe, enum mail_protocol protocol)
{
	for (unsigned i = 0; i < probe->sites.count; i++) {
		if (site_answers(probe, probe->sites.of[probe->site], protocol))
			return true;
		probe->site = (probe->site + 1) % probe->sites.count;
	}
	return false;
}

const char *mail_probe_method(const struct mail_probe *probe, enum mail_protocol protocol)
{
	static const char *const at_store[MAIL_PROTOCOLS] = {
		"LMTP greets at port 7025", "port 7143 greets", "port 8443 serves the page"};

	if (probe->at_store[protocol])
		return at_store[protocol];
	if (protocol == MAIL_SMTP)
		return "port 25 greets";
	if (protocol == MAIL_WEB)
		return "port 443 serves the page";
	return sees_mailboxd(probe) ? "port 143 greets and mailboxd answers"
				    : "port 143 greets; behind a proxy, logins may work only later";
}
