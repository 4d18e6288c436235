/* SPDX-License-Identifier: GPL-2.0-or-later */
/* zcsmgr-web: shows the status of the cluster to browsers, scripts and Prometheus. */
#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#include "all_bytes.h"
#include "cleanup.h"
#include "http.h"
#include "version.h"

enum { FILE_SIZE = 64 * 1024 };

static void print_usage(FILE *out)
{
	fputs("zcsmgr-web [OPTIONS]\n"
	      "\n"
	      "Serves the status of zcsmgr over HTTP: / (the status page), /status.json,\n"
	      "/history.json, and /metrics for Prometheus.\n"
	      "\n"
	      "  --address IP        listen address (default: 127.0.0.1; :: for all)\n"
	      "  --port NUMBER       listen port (default: 7632)\n"
	      "  --certificate FILE  serve HTTPS with this certificate chain (PEM)\n"
	      "  --key FILE          private key of the certificate (PEM)\n"
	      "  --password FILE     require a login; the first line of FILE is NAME:PASSWORD\n"
	      "  --socket PATH       the daemon's socket (default: /run/zcsmgr/zcsmgr.sock)\n"
	      "  --version\n"
	      "  --help\n",
	      out);
}

/* Returns the contents; the caller frees them. On failure, prints the error and returns NULL. */
static char *read_file(const char *path)
{
	char *text = calloc(1, FILE_SIZE);
	auto_close int fd = open(path, O_RDONLY | O_CLOEXEC);
	ssize_t size = text && fd >= 0 ? read_all(fd, text, FILE_SIZE) : -1;

	if (size < 0 || size == FILE_SIZE) {
		fprintf(stderr, "zcsmgr-web: %s: %s\n", path,
			size < 0 ? strerror(errno) : "the file is too large (limit: 64 KiB)");
		free(text);
		text = NULL;
	}
	return text;
}

/* Returns the first line of the file. On failure, prints the error and returns NULL. */
static char *read_login(const char *path)
{
	char *login = read_file(path);
	const char *colon;

	if (!login)
		return NULL;
	login[strcspn(login, "\r\n")] = '\0';
	colon = strchr(login, ':');
	if (colon && colon[1] != '\0' && strlen(login) < HTTP_LOGIN_SIZE)
		return login;
	fprintf(stderr,
		"zcsmgr-web: %s: the first line must be NAME:PASSWORD, with a password that is not "
		"empty, and shorter than %d bytes\n",
		path, HTTP_LOGIN_SIZE);
	free(login);
	return NULL;
}

enum { ADDRESS, PORT, CERTIFICATE, KEY, PASSWORD, SOCKET, VALUES, VERSION, HELP };

/* Returns -1 to continue, or else the exit code. */
static int read_options(int argc, char **argv, const char *values[VALUES])
{
	static const struct option names[] = {
		{"address", required_argument, NULL, ADDRESS},
		{"port", required_argument, NULL, PORT},
		{"certificate", required_argument, NULL, CERTIFICATE},
		{"key", required_argument, NULL, KEY},
		{"password", required_argument, NULL, PASSWORD},
		{"socket", required_argument, NULL, SOCKET},
		{"version", no_argument, NULL, VERSION},
		{"help", no_argument, NULL, HELP},
		{NULL, 0, NULL, 0},
	};
	int option;

	while ((option = getopt_long(argc, argv, "", names, NULL)) != -1) {
		if (option == VERSION)
			version_print("zcsmgr-web", &this_version);
		else if (option == HELP)
			print_usage(stdout);
		if (option == VERSION || option == HELP)
			return EXIT_SUCCESS;
		if (option == '?')
			return EX_USAGE;
		values[option] = optarg;
	}
	if (optind == argc && !values[CERTIFICATE] == !values[KEY])
		return -1;
	fputs(optind < argc ? "zcsmgr-web: unexpected argument; see --help\n"
			    : "zcsmgr-web: HTTPS needs both --certificate and --key\n",
	      stderr);
	return EX_USAGE;
}

static bool read_files(const char *const values[VALUES], struct http_options *http)
{
	return (!values[CERTIFICATE] || (http->certificate = read_file(values[CERTIFICATE]))) &&
	       (!values[KEY] || (http->key = read_file(values[KEY]))) &&
	       (!values[PASSWORD] || (http->login = read_login(values[PASSWORD])));
}

int main(int argc, char **argv)
{
	const char *values[VALUES] = {[ADDRESS] = "127.0.0.1", [PORT] = "7632"};
	int code = read_options(argc, argv, values), number;
	static struct http_options http;
	struct MHD_Daemon *server;
	sigset_t ending;

	if (code >= 0)
		return code;
	http.address = values[ADDRESS];
	http.port = values[PORT];
	http.socket = values[SOCKET];
	if (!read_files(values, &http))
		return EX_CONFIG;
	/* Block these signals in all threads, so that sigwait() below gets them. */
	sigemptyset(&ending);
	sigaddset(&ending, SIGTERM);
	sigaddset(&ending, SIGINT);
	sigprocmask(SIG_BLOCK, &ending, NULL);
	signal(SIGPIPE, SIG_IGN);
	server = http_open(&http);
	if (!server)
		return EXIT_FAILURE;
	sigwait(&ending, &number);
	http_close(server);
	return EXIT_SUCCESS;
}
