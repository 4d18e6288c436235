/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads and replaces configuration files of this host. `zcsmgr copy-config` uses it on both nodes:
 * on the peer it runs `zcsmgr config-files`, which reads requests from standard input. So
 * does `zcsmgr report`.
 *
 * Request:  {"read": [PATH...]}   Answer: {"version": "0.1.0", "drbd": 9, "files": [FILE...]}
 * Request:  {"write": [FILE...]}  Answer: {"text": what went wrong, or ""}
 * Request:  {"report": NAME}      Answer: {"content"}, see report_parts.h
 * FILE:     {"path", "mode", "owner", "changed": time in seconds, "content": in hexadecimal}, or
 *           {"path", "missing": "file" | "folder"}, or {"path", "problem": TEXT}
 */
#ifndef ZCSMGR_CLI_CONFIG_FILES_H
#define ZCSMGR_CLI_CONFIG_FILES_H

#include <jansson.h>

json_t *config_files_read(const json_t *paths);

/* The major version of the DRBD that reads this host's files; 0 without DRBD. */
int config_files_drbd_version(void);

json_t *config_files_hex(const void *data, size_t size);

/* Returns the bytes of a FILE, NUL-terminated, to be freed; or NULL. */
char *config_files_content(const json_t *file, size_t *size);

/* Answers requests until standard input ends. Returns the exit code. */
int config_files_serve(json_t *(*make_report)(const char *name));

#endif
