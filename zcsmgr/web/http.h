/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The HTTP or HTTPS server. */
#ifndef ZCSMGR_WEB_HTTP_H
#define ZCSMGR_WEB_HTTP_H

enum { HTTP_LOGIN_SIZE = 256 };

/* All must stay valid until http_close(). */
struct http_options {
	const char *address, *port;    /* numeric */
	const char *certificate, *key; /* in PEM; NULL: HTTP */
	const char *login;	       /* "name:password"; NULL: no authentication */
	const char *socket;	       /* of the daemon; NULL: the default */
};

struct MHD_Daemon;

/* Starts the server in its own thread. On failure, prints the error and returns NULL. */
struct MHD_Daemon *http_open(const struct http_options *options);
void http_close(struct MHD_Daemon *server);

#endif
