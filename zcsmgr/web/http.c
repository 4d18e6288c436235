/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "http.h"

#include <errno.h>
#include <microhttpd.h>
#include <netdb.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "assets.h"
#include "field.h"
#include "metrics.h"
#include "page.h"
#include "snapshot.h"
#include "visitors.h"

enum {
	REQUEST_SIZE = 16 * 1024, /* including the response headers */
	IDLE_TIMEOUT_S = 10,	  /* for a client that neither sends nor reads */
	LOG_SIZE = 512,
};

/* Before 0.9.71 this was int. */
#if MHD_VERSION < 0x00097100
typedef int answer_result;
#else
typedef enum MHD_Result answer_result;
#endif

/* ---- what is served ------------------------------------------------------------------------- */

struct visit {
	const struct snapshot *snapshot;
	const char *host; /* that header of the request, or NULL */
};

static void write_page(FILE *out, const struct visit *visit)
{
	page_write(out, visit->snapshot, visit->host);
}

static void write_failure(FILE *out, const struct visit *visit)
{
	json_auto_t *answer = json_pack("{s:s, s:s, s:s}", "result", "failed", "code", "NO_DAEMON",
					"text", visit->snapshot->problem);

	field_print(out, answer, false);
}

static void write_status(FILE *out, const struct visit *visit)
{
	field_print(out, visit->snapshot->status, true);
}

static void write_history(FILE *out, const struct visit *visit)
{
	field_print(out, visit->snapshot->timeline, true);
}

static void write_metrics(FILE *out, const struct visit *visit)
{
	metrics_write(out, visit->snapshot->silent_since > 0 ? NULL : visit->snapshot->status,
		      METRICS_PROMETHEUS);
}

static void write_openmetrics(FILE *out, const struct visit *visit)
{
	metrics_write(out, visit->snapshot->silent_since > 0 ? NULL : visit->snapshot->status,
		      METRICS_OPENMETRICS);
}

static void write_style(FILE *out, const struct visit *visit)
{
	(void)visit;
	fwrite(asset_style_css, 1, sizeof(asset_style_css), out);
}

static void write_script(FILE *out, const struct visit *visit)
{
	(void)visit;
	fwrite(asset_renew_js, 1, sizeof(asset_renew_js), out);
}

static const struct route {
	const char *url, *type;
	void (*write)(FILE *out, const struct visit *visit);
	bool needs_daemon; /* 503 without it: scripts must not get stale data */
} routes[] = {
	{"/", "text/html; charset=utf-8", write_page, false},
	{"/status.json", "application/json", write_status, true},
	{"/history.json", "application/json", write_history, true},
	{"/metrics", "text/plain; version=0.0.4; charset=utf-8", write_metrics, false},
	{"/style.css", "text/css", write_style, false},
	{"/renew.js", "text/javascript", write_script, false},
};

/* accept: that header of the request, or NULL. */
static const struct route *find_route(const char *url, const char *accept)
{
	static const struct route openmetrics = {
		"/metrics", "application/openmetrics-text; version=1.0.0; charset=utf-8",
		write_openmetrics, false};

	if (strcmp(url, openmetrics.url) == 0 && accept &&
	    strstr(accept, "application/openmetrics-text"))
		return &openmetrics;
	for (unsigned i = 0; i < sizeof(routes) / sizeof(routes[0]); i++)
		if (strcmp(url, routes[i].url) == 0)
			return &routes[i];
	return NULL;
}

/* ---- responses ------------------------------------------------------------------------------ */

static answer_result answer(struct MHD_Connection *connection, unsigned code, const char *type,
			    struct MHD_Response *response)
{
	answer_result result;

	if (!response)
		return MHD_NO;
	MHD_add_response_header(response, "Content-Type", type);
	MHD_add_response_header(response, "Cache-Control", "no-store");
	MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
	MHD_add_response_header(response, "Content-Security-Policy",
				"default-src 'none'; connect-src 'self'; script-src 'self'; "
				"style-src 'self'");
	/* An idle connection would use up the slot of another client. */
	MHD_add_response_header(response, "Connection", "close");
	if (code == MHD_HTTP_UNAUTHORIZED)
		result = MHD_queue_basic_auth_fail_response(connection, "zcsmgr", response);
	else
		result = MHD_queue_response(connection, code, response);
	MHD_destroy_response(response);
	return result;
}

static answer_result refuse(struct MHD_Connection *connection, unsigned code, const char *text)
{
	return answer(connection, code, "text/plain",
		      MHD_create_response_from_buffer(strlen(text), (void *)(uintptr_t)text,
						      MHD_RESPMEM_PERSISTENT));
}

static answer_result serve(struct MHD_Connection *connection, const struct route *route,
			   const char *socket)
{
	const struct visit visit = {
		.snapshot = snapshot_take(socket),
		.host = MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Host"),
	};
	bool fails = route->needs_daemon && visit.snapshot->silent_since > 0;
	char *text = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&text, &size);

	if (!out)
		return MHD_NO;
	(fails ? write_failure : route->write)(out, &visit);
	if (fclose(out) != 0) {
		free(text);
		return MHD_NO;
	}
	return answer(connection, fails ? MHD_HTTP_SERVICE_UNAVAILABLE : MHD_HTTP_OK, route->type,
		      MHD_create_response_from_buffer(size, text, MHD_RESPMEM_MUST_FREE));
}

/* Takes as long for a wrong password as for a right one. */
static bool is_authorized(struct MHD_Connection *connection, const char *login)
{
	char *password = NULL, *name, given[HTTP_LOGIN_SIZE] = "";
	unsigned char difference = 0;

	if (!login)
		return true;
	name = MHD_basic_auth_get_username_password(connection, &password);
	snprintf(given, sizeof(given), "%s:%s", name ? name : "", password ? password : "");
	free(name);
	free(password);
	for (size_t i = 0; i <= strlen(login); i++)
		difference |= (unsigned char)(given[i] ^ login[i]);
	return difference == 0;
}

static answer_result on_request(void *data, struct MHD_Connection *connection, const char *url,
				const char *method, const char *version, const char *upload,
				size_t *upload_size, void **request)
{
	const struct http_options *options = data;
	const struct route *route =
		find_route(url, MHD_lookup_connection_value(connection, MHD_HEADER_KIND, "Accept"));

	(void)version;
	(void)upload;
	(void)upload_size;
	(void)request;
	if (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0)
		return refuse(connection, MHD_HTTP_METHOD_NOT_ALLOWED,
			      "Only GET and HEAD are allowed.\n");
	if (!is_authorized(connection, options->login))
		return refuse(connection, MHD_HTTP_UNAUTHORIZED,
			      "User name and password required.\n");
	if (!route)
		return refuse(connection, MHD_HTTP_NOT_FOUND,
			      "Not found. Use /, /status.json, /history.json or /metrics.\n");
	return serve(connection, route, options->socket);
}

/* ---- start and stop ------------------------------------------------------------------------- */

/* Keeps the first log messages of libmicrohttpd, which explain a failed start. Later messages are
   only about client errors. */
__attribute__((format(printf, 2, 0))) static void keep_log(void *messages, const char *format,
							   va_list arguments)
{
	size_t used = strlen(messages);

	vsnprintf((char *)messages + used, LOG_SIZE - used, format, arguments);
}

static struct addrinfo *find_address(const struct http_options *options)
{
	const struct addrinfo hints = {.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV | AI_PASSIVE,
				       .ai_socktype = SOCK_STREAM};
	struct addrinfo *found = NULL;
	int error = strtoul(options->port, NULL, 10) > UINT16_MAX
			    ? EAI_SERVICE
			    : getaddrinfo(options->address, options->port, &hints, &found);

	if (error != 0)
		fprintf(stderr, "zcsmgr-web: invalid address %s or port %s: %s\n", options->address,
			options->port, gai_strerror(error));
	return found;
}

/* priorities: GnuTLS's choice of protocols and ciphers. On failure, errno or messages say why. */
static struct MHD_Daemon *start(const struct http_options *options, const struct addrinfo *address,
				const char *priorities, char messages[LOG_SIZE])
{
	/* Not epoll(): with that, libmicrohttpd may miss that a client has disconnected. */
	unsigned flags = MHD_USE_POLL | MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_ERROR_LOG |
			 (options->certificate ? MHD_USE_TLS : 0);
	struct MHD_OptionItem items[] = {
		{MHD_OPTION_EXTERNAL_LOGGER, (intptr_t)keep_log, messages},
		{MHD_OPTION_SOCK_ADDR, 0, address->ai_addr},
		{MHD_OPTION_NOTIFY_CONNECTION, (intptr_t)visitors_notice, NULL},
		{MHD_OPTION_CONNECTION_LIMIT, VISITORS_CONNECTIONS, NULL},
		{MHD_OPTION_CONNECTION_MEMORY_LIMIT, REQUEST_SIZE, NULL},
		{MHD_OPTION_CONNECTION_TIMEOUT, IDLE_TIMEOUT_S, NULL},
		{options->certificate ? MHD_OPTION_HTTPS_MEM_CERT : MHD_OPTION_END, 0,
		 (void *)(uintptr_t)options->certificate},
		{MHD_OPTION_HTTPS_MEM_KEY, 0, (void *)(uintptr_t)options->key},
		{MHD_OPTION_HTTPS_PRIORITIES, 0, (void *)(uintptr_t)priorities},
		{MHD_OPTION_END, 0, NULL},
	};

	if (address->ai_family == AF_INET6)
		flags |= MHD_USE_DUAL_STACK;
	errno = 0;
	messages[0] = '\0';
	return MHD_start_daemon(flags, 0, NULL, NULL, on_request, (void *)(uintptr_t)options,
				MHD_OPTION_ARRAY, items, MHD_OPTION_END);
}

/* The messages come first: libmicrohttpd 1.0 overwrites errno while it cleans up. */
static const char *why_not_started(char *messages)
{
	size_t length = strlen(messages);

	if (length == 0)
		return strerror(errno);
	if (messages[length - 1] == '\n')
		messages[length - 1] = '\0';
	return messages;
}

#define WITHOUT_OLD_TLS ":-VERS-SSL3.0:-VERS-TLS1.0:-VERS-TLS1.1"

struct MHD_Daemon *http_open(const struct http_options *options)
{
	static char messages[LOG_SIZE];
	struct addrinfo *address = find_address(options);
	struct MHD_Daemon *server = NULL;

	if (!address)
		return NULL;
	/* The system's crypto policy comes first. GnuTLS refuses its name where there is none. */
	if (options->certificate)
		server = start(options, address, "@SYSTEM" WITHOUT_OLD_TLS, messages);
	if (!server)
		server = start(options, address, "NORMAL" WITHOUT_OLD_TLS, messages);
	if (server)
		fprintf(stderr, "zcsmgr-web: listening on %s, port %u\n", options->address,
			MHD_get_daemon_info(server, MHD_DAEMON_INFO_BIND_PORT)->port);
	else
		fprintf(stderr, "zcsmgr-web: cannot listen on %s, port %s: %s\n", options->address,
			options->port, why_not_started(messages));
	freeaddrinfo(address);
	return server;
}

void http_close(struct MHD_Daemon *server)
{
	MHD_stop_daemon(server);
}
