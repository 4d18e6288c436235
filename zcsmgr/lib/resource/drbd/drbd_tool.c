/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_tool.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "proc.h"
#include "program.h"
#include "text.h"

/* Finds the number in "State change failed: (-12) Device is held open by someone". The texts differ
   between versions, the numbers do not. */
static int refusal_of(const char *output)
{
	return (int)strtol(text_after(output, "State change failed: ("), NULL, 10);
}

int drbd_tool_run(const char *const *argv, uint32_t timeout_ms, struct drbd_result *result)
{
	result->code = program_read(argv, timeout_ms, result->output, sizeof(result->output));
	result->refusal = refusal_of(result->output);
	return result->code;
}

int drbd_tool_call(const char *program, const char *verb, const char *object, uint32_t timeout_ms,
		   struct drbd_result *result)
{
	const char *const argv[] = {program, verb, object, NULL};

	return drbd_tool_run(argv, timeout_ms, result);
}

int drbd_tool_force_primary(const char *resource, uint32_t timeout_ms, struct drbd_result *result)
{
	const char *const argv[] = {"drbdadm", "primary", "--force", resource, NULL};

	return drbd_tool_run(argv, timeout_ms, result);
}

int drbd_tool_dump(const char *resource, uint32_t timeout_ms, struct drbd_result *result)
{
	const char *const argv[] = {"drbdadm", "-v", "dump", resource, NULL};

	return drbd_tool_run(argv, timeout_ms, result);
}

/* Reads the version of the loaded module from sysfs, which needs no process. */
static int loaded_version(void)
{
	char text[32];

	proc_kernel_line(text, sizeof(text), "/sys/module/drbd/version");
	return (int)strtol(text, NULL, 10);
}

/* Reads "DRBD_KERNEL_VERSION_CODE=0x08040b"; 0 while no module is loaded. */
static int kernel_version(const char *output)
{
	return (int)(strtoul(text_after(output, "DRBD_KERNEL_VERSION_CODE="), NULL, 0) >> 16);
}

int drbd_tool_version(uint32_t timeout_ms, struct drbd_result *result)
{
	static int in_kernel; /* cached from `drbdadm --version` */
	int version = loaded_version();

	if (version > 0 || in_kernel > 0)
		return version > 0 ? version : in_kernel;
	if (drbd_tool_call("drbdadm", "--version", NULL, timeout_ms, result) != 0)
		return 0;
	in_kernel = kernel_version(result->output);
	if (in_kernel > 0)
		return in_kernel;
	/*
	 * Without a module, drbdadm runs the variant for the module that would be loaded. The 8.4
	 * variant reports the version of its package, which may be 9, so check the API version
	 * first.
	 */
	if (strtoul(text_after(result->output, "DRBDADM_API_VERSION="), NULL, 0) == 1)
		return 8;
	return (int)(strtoul(text_after(result->output, "DRBDADM_VERSION_CODE="), NULL, 0) >> 16);
}

static bool exists(const char *path)
{
	return access(path, F_OK) == 0 || errno != ENOENT;
}

/* /proc/drbd exists while the module is loaded, /sys/module/drbd also while it is being loaded or
   removed. */
static bool is_loaded(void)
{
	return exists("/proc/drbd") || exists("/sys/module/drbd");
}

bool drbd_tool_cannot_load(uint32_t timeout_ms, struct drbd_result *result)
{
	const char *const argv[] = {"modprobe", "--dry-run", "--quiet", "drbd", NULL};

	if (is_loaded() || (drbd_tool_call("drbdadm", "--version", NULL, timeout_ms, result) == 0 &&
			    kernel_version(result->output) > 0))
		return false;
	return drbd_tool_run(argv, timeout_ms, result) > 0;
}

int drbd_tool_look(const char *resource, uint32_t timeout_ms, struct drbd_events *events,
		   struct drbd_result *result)
{
	const char *const argv[] = {"drbdsetup", "events2", "--now", resource, NULL};

	drbd_events_init(events, resource);
	if (drbd_tool_run(argv, timeout_ms, result) != 0)
		return -1;
	drbd_events_feed(events, result->output, strlen(result->output));
	if (events->overflow)
		result->code = DRBD_TOOL_TOO_LARGE;
	/* An incomplete dump, or one that did not fit into the buffer, proves nothing. */
	return events->complete && !events->overflow ? 0 : -1;
}

/* drbdsetup looks for the module's version and then executes this program; calling it directly is
   faster. */
static const char *setup_program(int version)
{
	static const char of_8[] = "/lib/drbd/drbdsetup-84";

	return version == 8 && access(of_8, X_OK) == 0 ? of_8 : "drbdsetup";
}

int drbd_tool_set_role(const char *resource, int minor, const char *verb, uint32_t timeout_ms,
		       struct drbd_result *result)
{
	int version = drbd_tool_version(timeout_ms, result);
	char object[16];

	/* drbdadm starts two more processes, since it reads the configuration before it calls
	   drbdsetup. But only drbdadm knows the minors of a resource with several volumes. */
	if (version >= 9)
		return drbd_tool_call("drbdsetup", verb, resource, timeout_ms, result);
	if (version < 8 || minor < 0)
		return drbd_tool_call("drbdadm", verb, resource, timeout_ms, result);
	snprintf(object, sizeof(object), "%d", minor);
	return drbd_tool_call(setup_program(version), verb, object, timeout_ms, result);
}

/* After the four identifiers, `get-gi` of DRBD 8.4 prints flags. The sixth is about the peer. */
static bool has_outdated_peer(const char *generations)
{
	char flag = '0';

	return sscanf(generations, "%*16s:%*16s:%*16s:%*16s:%*c:%*c:%*c:%*c:%*c:%c", &flag) == 1 &&
	       flag == '1';
}

int drbd_tool_generations(const struct drbd_events *events, const struct drbd_events_device *volume,
			  uint32_t timeout_ms, struct storage *storage)
{
	struct drbd_result result;
	int version = drbd_tool_version(timeout_ms, &result);
	int other = drbd_events_near_peer(events);
	bool third = drbd_events_has_third(events);
	char object[2 * CONFIG_NAME_SIZE], number[16];
	const char *const of_other[] = {"drbdsetup", "get-gi", events->resource,
					object,	     number,   NULL};
	int code;

	if (third && other < 0)
		return -1;
	if (version == 8 && volume->minor >= 0) {
		snprintf(object, sizeof(object), "%d", volume->minor);
		code = drbd_tool_call("drbdsetup", "get-gi", object, timeout_ms, &result);
	} else if (version >= 9 && other >= 0) {
		/* `drbdadm get-gi` would query the first peer, which may be diskless. */
		snprintf(object, sizeof(object), "%d", other);
		snprintf(number, sizeof(number), "%u", volume->volume);
		code = drbd_tool_run(of_other, timeout_ms, &result);
	} else {
		snprintf(object, sizeof(object), "%s/%u", events->resource, volume->volume);
		code = drbd_tool_call("drbdadm", "get-gi", object, timeout_ms, &result);
	}
	if (code != 0 || drbd_events_generations(result.output, storage) != 0)
		return -1;
	if (version == 8 && has_outdated_peer(result.output))
		storage->peer_disk = STORAGE_OUTDATED;
	if (third)
		drbd_events_distinguish(storage, other);
	return 0;
}

/* In `drbdsetup status`, the lines of a peer begin with its name, indented by two. */
static void blank_other_peers(const struct drbd_events *events, char *status)
{
	int near = drbd_events_near_peer(events);
	char heading[CONFIG_NAME_SIZE + 4] = "\n";
	bool keep = false;

	for (int i = 0; i < DRBD_EVENTS_PEERS; i++)
		if (events->peers[i].used && events->peers[i].id == near)
			snprintf(heading, sizeof(heading), "  %s ", events->peers[i].name);
	for (char *line = status; *line; line += *line == '\n') {
		size_t length = strcspn(line, "\n");

		if (strspn(line, " ") <= 2)
			keep = strncmp(line, heading, strlen(heading)) == 0;
		if (!keep)
			memset(line, ' ', length);
		line += length;
	}
}

int drbd_tool_progress(const struct drbd_events *events, uint32_t timeout_ms)
{
	static const char key[] = " done:";
	struct drbd_result result;
	const char *at;
	int least = -1;

	if (drbd_tool_call("drbdsetup", "status", events->resource, timeout_ms, &result) != 0)
		return -1;
	if (drbd_events_has_third(events))
		blank_other_peers(events, result.output);
	for (at = strstr(result.output, key); at; at = strstr(at, key)) {
		double percent;

		at += strlen(key);
		percent = strtod(at, NULL);
		if (percent >= 0 && percent <= 100 && (least < 0 || percent < least))
			least = (int)percent;
	}
	return least;
}

/* The texts differ between versions, and drbdadm may exit with 1 although drbdsetup exited
   with 20. */
int drbd_tool_no_module(const struct drbd_result *result)
{
	if (result->code != DRBD_TOOL_NO_MODULE && result->code != PROGRAM_NOT_FOUND &&
	    !strstr(result->output, "terminated with exit code 20"))
		return 0;
	return !is_loaded();
}

static const struct {
	int number;
	const char *text;
} refusals[] = {
	{DRBD_TOOL_TWO_PRIMARIES, "DRBD still sees the peer as Primary; demote the peer, or wait "
				  "until DRBD detects that it is down"},
	{DRBD_TOOL_NO_UPTODATE_DISK,
	 "no access to UpToDate data; connect this node to the peer that has an UpToDate disk"},
	{-7, "DRBD refuses to promote: the peer is not Outdated, and the fence-peer handler did "
	     "not allow the promotion"},
	{-10, "the peer refused the state change; see the peer's kernel log"},
	{DRBD_TOOL_HELD_OPEN, "the device is held open"},
	{-18, "another state change is in progress; try again"},
	{-19, "both nodes requested a state change at the same time; try again"},
	{-25,
	 "no DRBD quorum: too few nodes are connected; with two replicas, remove `quorum` from the "
	 "resource's options and from `common`, then run `drbdadm adjust` for the resource"},
};

void drbd_tool_explain_module(char *text, size_t size)
{
	struct utsname kernel = {.release = ""};

	uname(&kernel);
	snprintf(text, size,
		 "kernel %.64s has no DRBD module; install the module for this kernel. If it is "
		 "installed, run `modprobe drbd` to see why it does not load",
		 kernel.release);
}

size_t drbd_tool_first_line(const char *output, const char **line)
{
	/* After the first two, drbdadm quotes its configuration, which contains secrets. After the
	   arrow it advises `create-md` for any metadata that the kernel rejects, even good ones. */
	static const char *const quoting[] = {"but got", " >>>", "==>"};
	size_t length;

	*line = output + strspn(output, " \t\r\n");
	length = strcspn(*line, "\r\n");
	for (size_t i = 0; i < sizeof(quoting) / sizeof(*quoting); i++) {
		const char *at = memmem(*line, length, quoting[i], strlen(quoting[i]));

		length = at ? (size_t)(at - *line) : length;
	}
	return length;
}

static void explain_failure(const struct drbd_result *result, const char *resource, char *text,
			    size_t size)
{
	const char *line;
	size_t length = drbd_tool_first_line(result->output, &line);

	if (drbd_tool_no_module(result))
		drbd_tool_explain_module(text, size);
	else if (length > 0)
		snprintf(text, size, "%s: exit code %d: %.*s", resource, result->code,
			 (int)(length < 160 ? length : 160), line);
	else
		snprintf(text, size, "%s: exit code %d and no message", resource, result->code);
	/* The first line only names a class of errors, and may mislead. */
	length = drbd_tool_first_line(text_after(result->output, "additional info from kernel:"),
				      &line);
	if (length > 0)
		text_append(text, size, " (kernel: %.*s)", (int)length, line);
}

void drbd_tool_explain(const struct drbd_result *result, const char *resource, char *text,
		       size_t size)
{
	for (size_t i = 0; i < sizeof(refusals) / sizeof(*refusals); i++) {
		if (result->refusal != refusals[i].number)
			continue;
		snprintf(text, size, "%s: %s", resource, refusals[i].text);
		return;
	}
	switch (result->code) {
	case PROGRAM_NOT_FOUND:
		snprintf(text, size, "drbdadm or drbdsetup is not installed; install drbd-utils");
		return;
	case PROGRAM_TIMEOUT:
		snprintf(text, size,
			 "DRBD command for %s timed out: the kernel or the backing device is hung; "
			 "see dmesg",
			 resource);
		return;
	case PROGRAM_KILLED:
		snprintf(text, size, "drbdsetup for %s was killed by a signal", resource);
		return;
	case DRBD_TOOL_TOO_LARGE:
		snprintf(text, size,
			 "%s exceeds zcsmgr's limit of %d volumes or %d peers; split it into "
			 "several DRBD resources",
			 resource, DRBD_EVENTS_VOLUMES, DRBD_EVENTS_PEERS);
		return;
	case PROGRAM_ERROR:
		snprintf(text, size, "cannot start drbdsetup: %m");
		return;
	default:
		explain_failure(result, resource, text, size);
	}
}
