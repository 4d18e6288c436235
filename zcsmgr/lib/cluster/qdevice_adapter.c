/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The settings come from the client's own socket, as for `corosync-qdevice-tool -sv`. That status
 * has only the server's name, which may resolve to another machine by now. So the server's address
 * comes from the kernel: it is the remote end of the client's TCP connection.
 */
#include "qdevice_adapter.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "proc.h"
#include "text.h"

#define STATUS_SOCKET "/var/run/corosync-qdevice/corosync-qdevice.sock"

enum { STATUS_SIZE = 8192, STATUS_S = 1 };

/* ---- the client's status -------------------------------------------------------------------- */

/* Returns the client's pid; 0: it does not answer. */
static pid_t ask_status(char status[STATUS_SIZE])
{
	static const char request[] = "status verbose\n";
	const struct sockaddr_un address = {AF_UNIX, STATUS_SOCKET};
	const struct timeval limit = {.tv_sec = STATUS_S};
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	struct ucred peer = {0};
	ssize_t length = 0;

	if (fd < 0)
		return 0;
	if (setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &limit, sizeof(limit)) == 0 &&
	    setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof(limit)) == 0 &&
	    connect(fd, (const struct sockaddr *)&address, sizeof(address)) == 0 &&
	    getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){sizeof(peer)}) == 0 &&
	    send(fd, request, strlen(request), MSG_NOSIGNAL) > 0)
		length = recv(fd, status, STATUS_SIZE - 1, MSG_WAITALL);
	close(fd);
	status[length > 0 ? length : 0] = '\0';
	return strstr(status, "\nState:") ? peer.pid : 0;
}

static void get_value(const char *status, const char *key, char *value, size_t size)
{
	const char *at = text_after(status, key);

	at += strspn(at, "\t ");
	text_clean(value, size, at, strcspn(at, "\n"));
}

/* ---- its connection ------------------------------------------------------------------------- */

static bool has_socket(pid_t pid, int fd, unsigned long inode)
{
	char path[64], expected[64], found[64] = "";

	snprintf(path, sizeof(path), "/proc/%d/fd/%d", (int)pid, fd);
	snprintf(expected, sizeof(expected), "socket:[%lu]", inode);
	return readlink(path, found, sizeof(found) - 1) > 0 && strcmp(found, expected) == 0;
}

bool qdevice_adapter_is_connected(const struct cluster_qdevice *client)
{
	return client->server[0] && has_socket(client->pid, client->fd, client->inode);
}

/* The kernel prints an address as one or four hexadecimal words in the host's byte order. */
static void format_address(const char *hex, char text[INET6_ADDRSTRLEN])
{
	struct in6_addr address = {0};
	uint32_t *words = address.s6_addr32;

	if (sscanf(hex, "%8x%8x%8x%8x", &words[0], &words[1], &words[2], &words[3]) == 1)
		inet_ntop(AF_INET, &words[0], text, INET6_ADDRSTRLEN);
	else if (IN6_IS_ADDR_V4MAPPED(&address))
		inet_ntop(AF_INET, &words[3], text, INET6_ADDRSTRLEN);
	else
		inet_ntop(AF_INET6, &address, text, INET6_ADDRSTRLEN);
}

/* Takes the server from a line of /proc/net/tcp, if that is the client's connection. */
static bool take_connection(const char *line, void *data)
{
	struct cluster_qdevice *client = data;
	const char *wanted = strrchr(client->host, ':');
	char hex[33], address[INET6_ADDRSTRLEN];
	unsigned port;

	if (sscanf(line, "%*s %*s %32[0-9A-F]:%x %*s %*s %*s %*s %*s %*s %lu", hex, &port,
		   &client->inode) != 3 ||
	    !wanted || port != strtoul(wanted + 1, NULL, 10))
		return false;
	format_address(hex, address);
	proc_each_file(client->fd, client->pid) {
		if (!has_socket(client->pid, client->fd, client->inode))
			continue;
		snprintf(client->server, sizeof(client->server), "%s port %u, cluster %s", address,
			 port, client->cluster_name);
		return true;
	}
	return false;
}

static void find_connection(struct cluster_qdevice *client)
{
	int process = proc_open(client->pid);

	if (process < 0)
		return;
	if (!proc_has_line_at(process, "net/tcp", take_connection, client))
		proc_has_line_at(process, "net/tcp6", take_connection, client);
	close(process);
}

/* The table of sockets is long on a mail server, so it is read only once for each connection. */
void qdevice_adapter_read(struct cluster_qdevice *client)
{
	char status[STATUS_SIZE], state[CLUSTER_NAME_SIZE];

	if (qdevice_adapter_is_connected(client))
		return;
	*client = (struct cluster_qdevice){.pid = ask_status(status)};
	if (client->pid == 0)
		return;
	get_value(status, "\nQNetd host:", client->host, sizeof(client->host));
	get_value(status, "\nCluster name:", client->cluster_name, sizeof(client->cluster_name));
	get_value(status, "\nAlgorithm:", client->algorithm, sizeof(client->algorithm));
	get_value(status, "\nTie-breaker:", client->tie_breaker, sizeof(client->tie_breaker));
	/* The first of two such lines; the second is about the server. */
	client->timeout_ms = (uint32_t)strtoul(text_after(status, "\nHB interval:"), NULL, 10);
	client->sync_timeout_ms =
		(uint32_t)strtoul(text_after(status, "\nSync HB interval:"), NULL, 10);
	get_value(status, "\nState:", state, sizeof(state));
	if (strcmp(state, "Connected") == 0)
		find_connection(client);
}
