/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls drbdadm and drbdsetup of DRBD 8.4 or 9, and explains their failures. */
#ifndef ZCSMGR_DRBD_TOOL_H
#define ZCSMGR_DRBD_TOOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "drbd_events.h"

enum {
	DRBD_TOOL_OUTPUT = 16 * 1024, /* enough for the dump of a resource with all its handlers */
	/* Exit codes of drbdsetup. */
	DRBD_TOOL_WORSE = 5,	  /* outdate: the disk is Outdated or worse already */
	DRBD_TOOL_REFUSED = 11,	  /* the kernel refused a state change; see struct drbd_result */
	DRBD_TOOL_NO_MODULE = 20, /* or another error */
	/* Not an exit code: drbdsetup succeeded, but the resource is larger than drbd_events.h
	   allows. */
	DRBD_TOOL_TOO_LARGE = -100,
	/* Why the kernel refused a state change. */
	DRBD_TOOL_TWO_PRIMARIES = -1,
	DRBD_TOOL_NO_UPTODATE_DISK = -2,
	DRBD_TOOL_HELD_OPEN = -12,
};

/* The result of a call. */
struct drbd_result {
	int code;    /* exit code, PROGRAM_* or DRBD_TOOL_TOO_LARGE */
	int refusal; /* the number in "State change failed: (-1)", or 0 */
	char output[DRBD_TOOL_OUTPUT];
};

/* Runs a program, and kills it after timeout_ms. Returns result->code. */
int drbd_tool_run(const char *const *argv, uint32_t timeout_ms, struct drbd_result *result);

/* The same for `program verb object`. */
int drbd_tool_call(const char *program, const char *verb, const char *object, uint32_t timeout_ms,
		   struct drbd_result *result);

/* Runs `drbdadm primary --force`, which makes an Outdated disk UpToDate. Returns result->code. */
int drbd_tool_force_primary(const char *resource, uint32_t timeout_ms, struct drbd_result *result);

/* Runs `drbdadm -v dump`, for drbd_options.h. Returns result->code. */
int drbd_tool_dump(const char *resource, uint32_t timeout_ms, struct drbd_result *result);

/* Returns 8 or 9: the version of the loaded module or, without one, of the tools. Returns 0 if it
   is unknown. */
int drbd_tool_version(uint32_t timeout_ms, struct drbd_result *result);

/* Queries the resource's current state. Returns 0 and fills in events, or -1 with the cause in
   result. */
int drbd_tool_look(const char *resource, uint32_t timeout_ms, struct drbd_events *events,
		   struct drbd_result *result);

/* Sets the role, "primary" or "secondary", with as few processes as possible. minor: of the
   resource's only volume, or DRBD_EVENTS_NO_MINOR. Returns result->code. */
int drbd_tool_set_role(const char *resource, int minor, const char *verb, uint32_t timeout_ms,
		       struct drbd_result *result);

/* Reads the generation identifiers of a volume into storage, and whether the metadata of DRBD 8.4
   have the peer as Outdated. Returns -1 if that fails. */
int drbd_tool_generations(const struct drbd_events *events, const struct drbd_events_device *volume,
			  uint32_t timeout_ms, struct storage *storage);

/* Returns the progress of the resync with the near peer in per cent, for the volume that is
   furthest behind, or -1 if it is unknown. */
int drbd_tool_progress(const struct drbd_events *events, uint32_t timeout_ms);

/* Whether the call failed because the kernel module is not loaded. Then no resource can be up. */
int drbd_tool_no_module(const struct drbd_result *result);

/* Whether the module is not loaded and this kernel has none to load. Changes nothing. */
bool drbd_tool_cannot_load(uint32_t timeout_ms, struct drbd_result *result);

/* Writes the message for a kernel without a DRBD module. */
void drbd_tool_explain_module(char *text, size_t size);

/* Finds the first non-empty line of a tool's output. Returns the length that is safe to show. */
size_t drbd_tool_first_line(const char *output, const char **line);

/* Writes the cause of a failed call, and the fix. */
void drbd_tool_explain(const struct drbd_result *result, const char *resource, char *text,
		       size_t size);

#endif
