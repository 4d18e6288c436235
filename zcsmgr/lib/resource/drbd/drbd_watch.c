/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors a DRBD resource, also on the standby. The monitor brings the resource up, so that a
 * Secondary replicates, and reports the state of both replicas whenever it changes. The state comes
 * from `drbdsetup events2`. The monitor exits when that stream ends, and the daemon restarts it.
 * It also follows the settings on which the core's proofs rest.
 */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <string.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "clocks.h"
#include "digest.h"
#include "drbd.h"
#include "drbd_disk.h"
#include "drbd_near.h"
#include "drbd_settings_watch.h"
#include "drbd_slow_peer.h"
#include "text.h"

enum {
	FAILED_EVERY_MS = 1000, /* a failure is reported repeatedly */
	DUMP_MS = 10 * 1000,	/* time for the initial dump */
	/* Intervals between attempts to bring the resource up. On a slow boot the backing device
	   appears late. */
	UP_FIRST_MS = 1000,
	UP_EVERY_MS = 10 * 1000,
	PROGRESS_EVERY_MS = 5000,
	GENERATIONS_MS = 4000,
	/* DRBD 8.4 reports a change before it has written the new generation identifiers, so they
	   are read again after these times. */
	SETTLE_FIRST_MS = 200,
	SETTLE_MS = 2000,
	PROMOTED_MS = 5000, /* leaves the processor to the service's start */
};

/* ---- a single check ------------------------------------------------------------------------- */

/* Whether a resource that should be up can be used; if not, context->text says why. */
static enum verdict check_resource(struct driver_context *context, const struct drbd_events *events)
{
	const char *name = events->resource;
	struct storage storage;

	drbd_events_storage(events, &storage);
	context->text[0] = '\0';
	if (!storage.configured || storage.role != STORAGE_PRIMARY) {
		if (drbd_near_is_identified(context, events))
			driver_say(context, "%s is no longer Primary on this node", name);
		return VERDICT_GONE;
	}
	if (storage.suspended) {
		driver_say(context,
			   "DRBD has suspended I/O on %s: it is waiting for the peer or for the "
			   "fence-peer handler",
			   name);
		return VERDICT_OK;
	}
	if (storage.disk == STORAGE_UPTODATE) {
		drbd_near_is_identified(context, events); /* if not, it sets a warning text */
		return VERDICT_OK;
	}
	if (drbd_events_reach_data(events)) {
		driver_say(context,
			   "%s has no UpToDate local disk and uses the peer's disk; see dmesg, "
			   "then run `drbdadm attach %s`",
			   name, name);
		return VERDICT_OK;
	}
	driver_say(context, "%s has no access to UpToDate data: all I/O fails; see dmesg", name);
	return VERDICT_FAILED;
}

static enum verdict check_disk(struct driver_context *context, const struct drbd_disk *disk)
{
	char texts[sizeof(context->text)] = "";

	for (unsigned i = 0; i < disk->count; i++) {
		enum verdict verdict = check_resource(context, &disk->resources[i]);

		if (verdict != VERDICT_OK)
			return verdict;
		if (context->text[0])
			text_join(texts, sizeof(texts), "; ", "%s", context->text);
	}
	driver_say(context, "%s", texts);
	return VERDICT_OK;
}

enum verdict drbd_monitor(struct driver_context *context)
{
	static struct drbd_disk disk;

	drbd_begin(context);
	return drbd_disk_query(context, &disk) ? check_disk(context, &disk) : VERDICT_TIMEOUT;
}

/* ---- the monitor ---------------------------------------------------------------------------- */

struct watch {
	struct driver_context *context;
	struct drbd_disk disk;
	struct drbd_slow_peer slow_peer;
	struct drbd_settings_watch settings;
	int stream; /* the output of drbdsetup */
	pid_t tool;
	struct storage storage; /* as reported last */
	int minor;		/* as reported last */
	bool reported;
	enum verdict verdict; /* as reported last */
	uint64_t text_digest; /* of that verdict's text */
	bool verdict_reported;
	bool was_up;
	uint64_t dump_ms;	    /* deadline of the initial dump */
	uint64_t keepalive_ms;	    /* when the next keepalive is due */
	uint64_t up_ms;		    /* when to retry the bring-up */
	uint64_t up_pause_ms;	    /* time between these attempts */
	uint64_t generations_ms[2]; /* when to read the generations again; 0: never */
	uint64_t progress_ms;	    /* when to query the resync progress */
};

static void run_tool(const struct watch *watch, int output)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);

	/* drbdsetup must end with this process, even if that is killed. */
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (null < 0 || dup2(null, STDIN_FILENO) < 0 || dup2(null, STDERR_FILENO) < 0 ||
	    dup2(output, STDOUT_FILENO) < 0)
		_exit(127);
	/* events2 takes one resource name, or reports all resources. */
	execlp("drbdsetup", "drbdsetup", "events2",
	       watch->disk.count == 1 ? drbd_name(watch->context) : (char *)NULL, (char *)NULL);
	_exit(127);
}

static int open_stream(struct watch *watch)
{
	int ends[2];

	if (pipe2(ends, O_CLOEXEC) != 0)
		return -1;
	watch->tool = fork();
	if (watch->tool == 0)
		run_tool(watch, ends[1]);
	close(ends[1]);
	if (watch->tool < 0) {
		close(ends[0]);
		return -1;
	}
	watch->stream = ends[0];
	watch->dump_ms = monotonic_ms() + DUMP_MS;
	return 0;
}

static void close_stream(struct watch *watch)
{
	close(watch->stream);
	/* Do not wait for it: it may hang in the kernel, and this process is about to end. */
	kill(watch->tool, SIGKILL);
}

/* Sets a short deadline, because the monitor sends no keepalive during a call. */
static void limit_time(const struct watch *watch)
{
	watch->context->deadline_ms =
		monotonic_ms() + MAX(watch->context->resource->monitor_timeout_ms, DRBD_QUERY_MS);
}

static uint32_t keepalive_interval_ms(const struct watch *watch)
{
	if (watch->verdict_reported && watch->verdict == VERDICT_FAILED)
		return FAILED_EVERY_MS;
	return config_sign_of_life_ms(watch->context->resource);
}

static uint64_t text_digest(const struct watch *watch)
{
	return digest_add(DIGEST_OF_NOTHING, watch->context->text, strlen(watch->context->text));
}

static int report_verdict(struct watch *watch, enum verdict verdict)
{
	watch->verdict = verdict;
	watch->text_digest = text_digest(watch);
	watch->verdict_reported = true;
	watch->keepalive_ms = monotonic_ms() + keepalive_interval_ms(watch);
	return watch->context->tell_verdict(watch->context, verdict);
}

/* Reports a verdict only when it changes, so that a stopped service is not reported repeatedly.
   The text of VERDICT_OK is a warning, which must end with its cause. */
static int report_verdict_change(struct watch *watch)
{
	enum verdict verdict = check_disk(watch->context, &watch->disk);

	drbd_slow_peer_warn(&watch->slow_peer, watch->context);
	if (watch->verdict_reported && verdict == watch->verdict &&
	    (verdict != VERDICT_OK || text_digest(watch) == watch->text_digest))
		return 0;
	return report_verdict(watch, verdict);
}

static int report_storage(struct watch *watch)
{
	return watch->context->tell_storage(watch->context, &watch->storage, watch->minor);
}

enum generations { GENERATIONS_READ, GENERATIONS_KEPT, GENERATIONS_LATER };

/* Given a minor, a start promotes without a query. So no minor is reported if a start must be
   refused. */
static int only_minor(const struct drbd_disk *disk)
{
	if (disk->count > 1 ||
	    drbd_events_near_peer(&disk->resources[0]) == DRBD_EVENTS_UNIDENTIFIED)
		return DRBD_EVENTS_NO_MINOR;
	return drbd_events_only_minor(&disk->resources[0]);
}

/* Reports the current state if it has changed. */
static int report_state(struct watch *watch, enum generations generations)
{
	int minor = only_minor(&watch->disk);
	struct storage storage;

	drbd_disk_storage(&watch->disk, &storage);
	if (!storage.known)
		return 0;
	if (storage.configured && generations == GENERATIONS_READ) {
		drbd_disk_generations(&watch->disk, GENERATIONS_MS, &storage);
	} else if (storage.configured && generations == GENERATIONS_KEPT) {
		drbd_events_copy_generations(&storage, &watch->storage);
		drbd_disk_recall_peer(&storage, &watch->storage);
	}
	storage.peer_slow = drbd_slow_peer_is_slow(&watch->slow_peer);
	storage.unsafe = watch->settings.is_unsafe;
	storage.asynchronous = watch->settings.is_asynchronous;
	if (storage.syncing && storage.percent == 0)
		storage.percent = watch->storage.syncing ? watch->storage.percent : 0;
	if (watch->reported && minor == watch->minor && storage_equal(&storage, &watch->storage))
		return 0;
	watch->storage = storage;
	watch->minor = minor;
	watch->reported = true;
	watch->keepalive_ms = monotonic_ms() + keepalive_interval_ms(watch);
	if (report_storage(watch) != 0)
		return -1;
	limit_time(watch);
	drbd_outdate_rest(watch->context, &watch->disk);
	return report_verdict_change(watch);
}

static bool is_up(const struct drbd_disk *disk)
{
	for (unsigned i = 0; i < disk->count; i++)
		if (!drbd_is_up(&disk->resources[i]) ||
		    drbd_is_marked(disk->resources[i].resource, DRBD_BRINGING_UP))
			return false;
	return true;
}

static enum outcome bring_up_one(struct driver_context *context)
{
	return drbd_bring_up(context, drbd_near_node(context) != NULL) ? OUTCOME_OK
								       : OUTCOME_FAILED;
}

/* Tries only until the disk has been up once: afterwards, an operator who takes it down wants it
   down. */
static void bring_up(struct watch *watch, uint64_t now)
{
	if (is_up(&watch->disk))
		watch->was_up = true;
	if (watch->was_up || now < watch->up_ms)
		return;
	watch->up_ms = now + watch->up_pause_ms;
	watch->up_pause_ms = MIN(2 * watch->up_pause_ms, UP_EVERY_MS);
	limit_time(watch);
	if (drbd_disk_each(watch->context, bring_up_one) == OUTCOME_OK)
		return;
	/* The daemon shows the text. The core ignores the verdict unless the service should be up.
	 */
	watch->context->bring_up_failed = true;
	report_verdict(watch, VERDICT_GONE);
	watch->context->bring_up_failed = false;
}

/*
 * Whether this event cannot have changed the generation identifiers. While the nodes stay
 * connected, the identifiers do not depend on the roles. Those of a Secondary do not depend on the
 * state of a lost peer. Fewer queries leave the processor to a start that may be in progress.
 */
static bool keeps_generations(const struct watch *watch)
{
	struct storage now;

	drbd_disk_storage(&watch->disk, &now);
	if (now.link == STORAGE_CONNECTED) {
		now.role = watch->storage.role;
		now.peer_role = watch->storage.peer_role;
		now.percent = watch->storage.percent;
	} else if (now.role == STORAGE_SECONDARY) {
		now.peer_disk = watch->storage.peer_disk;
	}
	now.listening = watch->storage.listening;
	now.held = watch->storage.held;
	now.peer_slow = watch->storage.peer_slow;
	now.unsafe = watch->storage.unsafe;
	now.asynchronous = watch->storage.asynchronous;
	drbd_events_copy_generations(&now, &watch->storage);
	return watch->reported && storage_equal(&now, &watch->storage);
}

/* Without a peer nobody needs the new generation soon: the peer asks for it when it returns. */
static bool was_promoted_alone(const struct watch *watch)
{
	struct storage now;

	drbd_disk_storage(&watch->disk, &now);
	return watch->reported && now.role == STORAGE_PRIMARY && now.link != STORAGE_CONNECTED &&
	       (watch->storage.role != STORAGE_PRIMARY || !watch->storage.generations_known);
}

/* Decides what to do about the generation identifiers after an event. */
static enum generations plan_generations(struct watch *watch)
{
	uint64_t now = monotonic_ms();

	if (keeps_generations(watch))
		return GENERATIONS_KEPT;
	if (was_promoted_alone(watch)) {
		watch->generations_ms[0] = 0;
		watch->generations_ms[1] = now + PROMOTED_MS;
		return GENERATIONS_LATER;
	}
	watch->generations_ms[0] = now + SETTLE_FIRST_MS;
	watch->generations_ms[1] = now + SETTLE_MS;
	return GENERATIONS_READ;
}

static bool is_connecting_or_connected(const struct drbd_events *events)
{
	struct storage storage;

	drbd_events_storage(events, &storage);
	return storage.link > STORAGE_STANDALONE;
}

/* A hold ends when the resource leaves StandAlone, whoever has connected it. The later step from
   Connecting to Connected does not count, because the disconnect of a new hold may be pending. The
   kernel is asked again, because an event may be older than the hold. */
static void end_hold(struct watch *watch, const char *resource)
{
	if (drbd_is_marked(resource, DRBD_HELD) &&
	    drbd_near_query_link(watch->context, resource, GENERATIONS_MS) > STORAGE_STANDALONE)
		drbd_unmark(resource, DRBD_HELD);
}

static int take_events(struct watch *watch)
{
	char data[16 * 1024];
	ssize_t got = read(watch->stream, data, sizeof(data));

	if (got < 0 && errno == EINTR)
		return 0;
	if (got <= 0)
		return -1;
	for (unsigned i = 0; i < watch->disk.count; i++) {
		struct drbd_events *events = &watch->disk.resources[i];
		bool was_stand_alone = !is_connecting_or_connected(events);

		if (!drbd_events_feed(events, data, (size_t)got))
			return -1;
		drbd_near_remember(events);
		if (was_stand_alone && is_connecting_or_connected(events))
			end_hold(watch, events->resource);
	}
	return report_state(watch, plan_generations(watch));
}

/* DRBD 8.4 prints the present state before it subscribes to events, so a change in between is never
   reported. */
static void query_again(struct watch *watch)
{
	for (unsigned i = 0; i < watch->disk.count; i++) {
		struct drbd_events *events = &watch->disk.resources[i], current;
		struct drbd_result result;

		if (drbd_tool_look(events->resource, GENERATIONS_MS, &current, &result) == 0)
			drbd_events_correct(events, &current);
	}
}

/* The generation identifiers are read for the near peer. Without that peer a retry is pointless. */
static bool has_generations(const struct drbd_disk *disk)
{
	for (unsigned i = 0; i < disk->count; i++)
		if (drbd_events_has_third(&disk->resources[i]) &&
		    drbd_events_near_peer(&disk->resources[i]) < 0)
			return false;
	return true;
}

static int read_generations_again(struct watch *watch, uint64_t now)
{
	for (int i = 0; i < 2; i++) {
		if (watch->generations_ms[i] == 0 || now < watch->generations_ms[i])
			continue;
		watch->generations_ms[i] = 0;
		if (i == 1)
			query_again(watch);
		if (report_state(watch, GENERATIONS_READ) != 0)
			return -1;
	}
	/* The query may have timed out on a busy host, and no event will trigger a retry. */
	if (watch->generations_ms[1] == 0 && watch->storage.disk > STORAGE_DISKLESS &&
	    !watch->storage.generations_known && has_generations(&watch->disk))
		watch->generations_ms[1] = now + SETTLE_MS;
	return 0;
}

/* DRBD 8.4 does not report the progress of a resync as events. */
static int follow_progress(struct watch *watch, uint64_t now)
{
	int percent = -1;

	if (!watch->storage.syncing || now < watch->progress_ms)
		return 0;
	watch->progress_ms = now + PROGRESS_EVERY_MS;
	for (unsigned i = 0; i < watch->disk.count; i++) {
		int one = drbd_tool_progress(&watch->disk.resources[i], DRBD_QUERY_MS);

		if (one >= 0 && (percent < 0 || one < percent))
			percent = one;
	}
	if (percent < 0 || percent == watch->storage.percent)
		return 0;
	watch->storage.percent = (uint8_t)percent;
	return report_storage(watch);
}

static int follow_slow_peer(struct watch *watch)
{
	drbd_slow_peer_check(&watch->slow_peer, &watch->disk);
	if (drbd_slow_peer_is_slow(&watch->slow_peer) == watch->storage.peer_slow)
		return 0;
	return report_state(watch, GENERATIONS_KEPT);
}

static int follow_settings(struct watch *watch)
{
	if (drbd_settings_watch_follow(&watch->settings, watch->context) != 0)
		return -1;
	if (!watch->reported || (watch->settings.is_unsafe == watch->storage.unsafe &&
				 watch->settings.is_asynchronous == watch->storage.asynchronous))
		return 0;
	return report_state(watch, GENERATIONS_KEPT);
}

/* Sends a keepalive. If monitor_interval is set, this also queries the kernel, in case the events
   were wrong. */
static int send_keepalive(struct watch *watch, uint64_t now)
{
	enum verdict verdict;

	if (!watch->reported || now < watch->keepalive_ms)
		return 0;
	drbd_split_brain_end_discard(watch->context);
	watch->keepalive_ms = now + keepalive_interval_ms(watch);
	if (watch->storage.role != STORAGE_PRIMARY)
		return report_storage(watch);
	if (watch->context->resource->monitor_interval_ms > 0) {
		limit_time(watch);
		verdict = drbd_monitor(watch->context);
	} else {
		verdict = check_disk(watch->context, &watch->disk);
	}
	drbd_slow_peer_warn(&watch->slow_peer, watch->context);
	return report_verdict(watch, verdict);
}

/* 0: never. */
static uint64_t sooner(uint64_t a, uint64_t b)
{
	return b != 0 && b < a ? b : a;
}

static int wait_ms(const struct watch *watch, uint64_t now)
{
	uint64_t next = watch->reported ? watch->keepalive_ms : watch->dump_ms;

	next = sooner(next, watch->generations_ms[0]);
	next = sooner(next, watch->generations_ms[1]);
	next = sooner(next, watch->slow_peer.check_ms);
	if (watch->reported)
		next = sooner(next, watch->settings.look_ms);
	if (watch->storage.syncing)
		next = sooner(next, watch->progress_ms);
	if (watch->reported && !watch->was_up)
		next = sooner(next, watch->up_ms);
	return next > now ? (int)(next - now) : 0;
}

static int round_once(struct watch *watch)
{
	struct pollfd ready = {.fd = watch->stream, .events = POLLIN};
	uint64_t now = monotonic_ms();
	int found = poll(&ready, 1, wait_ms(watch, now));

	if (found < 0 && errno != EINTR)
		return -1;
	if (found > 0 && take_events(watch) != 0)
		return -1;
	now = monotonic_ms();
	if (!watch->disk.resources[0].complete)
		return now < watch->dump_ms ? 0 : -1;
	for (unsigned i = 0; i < watch->disk.count; i++)
		if (watch->disk.resources[i].overflow) /* too large to ever have a known state */
			return -1;
	bring_up(watch, now);
	if (read_generations_again(watch, now) != 0 || follow_progress(watch, now) != 0 ||
	    follow_slow_peer(watch) != 0 || follow_settings(watch) != 0)
		return -1;
	return send_keepalive(watch, now);
}

/*
 * If the module is not loaded, there can be no event stream. `drbdadm up` loads it. The settings
 * are checked before the bring-up, so that the resource file counts until the kernel has its
 * options. The state is queried first, so that a disk that the operator detaches meanwhile stays
 * detached.
 */
static int prepare(struct watch *watch)
{
	bool is_known;

	limit_time(watch);
	is_known = drbd_disk_query(watch->context, &watch->disk);
	if (drbd_settings_watch_follow(&watch->settings, watch->context) != 0)
		return -1;
	limit_time(watch);
	if (is_known)
		bring_up(watch, monotonic_ms());
	drbd_split_brain_end_discard(watch->context);
	drbd_disk_init(&watch->disk, watch->context);
	return 0;
}

void drbd_watch(struct driver_context *context)
{
	static struct watch watch; /* static: untouched pages cost no memory */

	watch.context = context;
	watch.up_pause_ms = UP_FIRST_MS;
	if (prepare(&watch) != 0 || open_stream(&watch) != 0)
		return;
	while (round_once(&watch) == 0)
		;
	close_stream(&watch);
}
