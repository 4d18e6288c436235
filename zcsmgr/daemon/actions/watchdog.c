/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "watchdog.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/watchdog.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "clocks.h"
#include "config.h"
#include "thread.h"
#include "watchdog_device.h"

enum {
	RETRY_MS = 5000,
	CLOSE_MS = 2000,
	RECHECK_MS = 100, /* for a new deadline, once the old one has passed */
	FEED_MS = 1000,	  /* a stall may last for the timeout less this time */
	PROBLEM_SIZE = 512,
};

struct request {
	bool armed;
	char device[CONFIG_PATH_SIZE];
	uint32_t timeout_ms;
	uint64_t until_ms;
	struct clock_jump clocks; /* as read when until_ms was set */
	uint32_t guard;
};

struct watchdog {
	qb_loop_t *loop;
	watchdog_changed_fn *on_change;
	void *data;
	int event;
	bool running;
	pthread_t thread;
	pthread_mutex_t mutex; /* guards what follows */
	pthread_cond_t changed;
	struct request request;
	bool fresh; /* the request has changed in more than until_ms */
	bool closing, finished;
	uint64_t next_ms;
	uint32_t timeout_ms; /* that of the device; 0: it is not armed */
	uint32_t guard;	     /* of the last request applied */
	char problem[PROBLEM_SIZE];

	/* Used by the thread alone. */
	int fd;
	uint32_t armed_ms;
	struct request applied;
};

/* ---- the device ------------------------------------------------------------------------------ */

static void publish_state(struct watchdog *watchdog, uint32_t timeout_ms, uint32_t guard,
			  const char *problem)
{
	bool same;

	pthread_mutex_lock(&watchdog->mutex);
	same = watchdog->timeout_ms == timeout_ms && watchdog->guard == guard &&
	       strcmp(watchdog->problem, problem) == 0;
	watchdog->timeout_ms = timeout_ms;
	watchdog->guard = guard;
	snprintf(watchdog->problem, sizeof(watchdog->problem), "%s", problem);
	pthread_mutex_unlock(&watchdog->mutex);
	if (!same)
		eventfd_write(watchdog->event, 1);
}

/* Describes why the device cannot be armed, and the fix. */
static void describe_arm_error(const char *device, int error, char problem[PROBLEM_SIZE])
{
	char holder[128] = "";

	if (error == EBUSY)
		watchdog_device_holder(device, holder, sizeof(holder));
	if (error == EBUSY)
		snprintf(problem, PROBLEM_SIZE,
			 "watchdog %s is in use by %s. Stop that program, or set another watchdog "
			 "device in zcsmgr.conf",
			 device, holder[0] ? holder : "another program");
	else if (error == ENOTTY)
		snprintf(problem, PROBLEM_SIZE,
			 "%s is not a watchdog device. Set this machine's watchdog in zcsmgr.conf, "
			 "or load the softdog module",
			 device);
	else
		snprintf(problem, PROBLEM_SIZE,
			 "cannot arm watchdog %s: %s. Load the module for this machine's watchdog, "
			 "or softdog (`zcsmgr check` shows how)",
			 device, strerror(error));
}

/*
 * Opens the device, which arms it. A device that is not a watchdog is closed without a write. A
 * watchdog that cannot reboot the machine is disarmed. Returns the descriptor, or -1 with a problem
 * or errno.
 */
static int open_device(const char *device, char problem[PROBLEM_SIZE])
{
	struct watchdog_info info;
	int fd, error;

	if (!watchdog_device_resets(device, watchdog_device_options(device), problem, PROBLEM_SIZE))
		return -1;
	fd = open(device, O_WRONLY | O_CLOEXEC);
	if (fd < 0)
		return fd;
	error = ioctl(fd, WDIOC_GETSUPPORT, &info) != 0 ? errno : 0;
	if (!error && watchdog_device_resets(device, info.options, problem, PROBLEM_SIZE))
		return fd;
	if (!error)
		(void)!write(fd, "V", 1);
	close(fd);
	errno = error;
	return -1;
}

/* Sets the timeout, which the driver may round. Returns the effective timeout, or -1 with errno. */
static int set_timeout(int fd, uint32_t timeout_ms)
{
	int seconds = (int)((timeout_ms + 999) / 1000);

	if (ioctl(fd, WDIOC_SETTIMEOUT, &seconds) == 0)
		return seconds;
	return ioctl(fd, WDIOC_GETTIMEOUT, &seconds) == 0 ? seconds : -1;
}

/* Magic close: if the last byte written is a V, closing the device disarms it, also when the daemon
 * dies. */
static void feed(const struct watchdog *watchdog, bool stops)
{
	(void)!write(watchdog->fd, stops ? "V" : "", 1);
}

/* Disarms and closes the device. Without the V it would keep counting, and fire. */
static void disarm_device(struct watchdog *watchdog)
{
	if (watchdog->fd < 0)
		return;
	feed(watchdog, true);
	close(watchdog->fd);
	watchdog->fd = -1;
}

static bool arm(struct watchdog *watchdog, const struct request *request)
{
	char problem[PROBLEM_SIZE] = "";
	int seconds = -1, error;

	if (watchdog->fd < 0)
		watchdog->fd = open_device(request->device, problem);
	if (watchdog->fd >= 0)
		seconds = set_timeout(watchdog->fd, request->timeout_ms);
	error = errno;
	if (seconds > 0) {
		watchdog->applied = *request;
		watchdog->armed_ms = (uint32_t)seconds * 1000;
		return true;
	}
	disarm_device(watchdog);
	if (!problem[0])
		describe_arm_error(request->device, error, problem);
	/* Acknowledge the request, so that nothing keeps waiting for it. */
	publish_state(watchdog, 0, request->guard, problem);
	return false;
}

/* Applies a request. Returns the time until the next feed or retry. */
static uint32_t apply_request(struct watchdog *watchdog, const struct request *request)
{
	const struct request *applied = &watchdog->applied;

	if (!request->armed || strcmp(applied->device, request->device) != 0)
		disarm_device(watchdog);
	if (!request->armed) {
		publish_state(watchdog, 0, 0, "");
		return 0;
	}
	if ((watchdog->fd < 0 || applied->timeout_ms != request->timeout_ms) &&
	    !arm(watchdog, request))
		return RETRY_MS;
	feed(watchdog, request->guard == 0);
	publish_state(watchdog, watchdog->armed_ms, request->guard, "");
	return watchdog->armed_ms < 3 * FEED_MS ? watchdog->armed_ms / 3 : FEED_MS;
}

/* ---- the thread ------------------------------------------------------------------------------ */

/* When the thread is next due; UINT64_MAX: not before the next request. */
static uint64_t due_ms(const struct watchdog *watchdog)
{
	if (watchdog->fresh || watchdog->closing)
		return 0;
	if (!watchdog->request.armed || watchdog->next_ms >= watchdog->request.until_ms)
		return UINT64_MAX;
	return watchdog->next_ms;
}

/* Waits until there is something to do. False: the thread ends. */
static bool next_request(struct watchdog *watchdog, struct request *request)
{
	bool any;

	pthread_mutex_lock(&watchdog->mutex);
	while (due_ms(watchdog) > monotonic_ms())
		thread_wait(&watchdog->changed, &watchdog->mutex, due_ms(watchdog));
	any = watchdog->fresh || !watchdog->closing;
	watchdog->fresh = false;
	*request = watchdog->request;
	pthread_mutex_unlock(&watchdog->mutex);
	return any;
}

static void *run_feeder(void *data)
{
	struct watchdog *watchdog = data;
	struct request request;

	while (next_request(watchdog, &request)) {
		uint32_t wait_ms = RECHECK_MS;

		/* After a pause the main loop may hang, or run later than this thread. */
		if (!request.armed ||
		    clock_jump_lost_ms(&request.clocks) + monotonic_ms() < request.until_ms)
			wait_ms = apply_request(watchdog, &request);
		pthread_mutex_lock(&watchdog->mutex);
		watchdog->next_ms = monotonic_ms() + wait_ms;
		pthread_mutex_unlock(&watchdog->mutex);
	}
	if (watchdog->fd >= 0)
		close(watchdog->fd);
	pthread_mutex_lock(&watchdog->mutex);
	watchdog->finished = true;
	pthread_cond_broadcast(&watchdog->changed);
	pthread_mutex_unlock(&watchdog->mutex);
	return NULL;
}

static void start(struct watchdog *watchdog)
{
	watchdog->running = thread_start(&watchdog->thread, run_feeder, watchdog) == 0;
	if (!watchdog->running)
		publish_state(watchdog, 0, 0, "cannot start the watchdog thread");
}

/* ---- the main loop's side -------------------------------------------------------------------- */

static int32_t on_event(int32_t fd, int32_t revents, void *data)
{
	struct watchdog *watchdog = data;
	char problem[PROBLEM_SIZE];
	uint32_t timeout_ms, guard;
	eventfd_t count;

	(void)revents;
	eventfd_read(fd, &count);
	pthread_mutex_lock(&watchdog->mutex);
	timeout_ms = watchdog->timeout_ms;
	guard = watchdog->guard;
	memcpy(problem, watchdog->problem, sizeof(problem));
	pthread_mutex_unlock(&watchdog->mutex);
	watchdog->on_change(watchdog->data, timeout_ms, guard, problem);
	return 0;
}

struct watchdog *watchdog_open(qb_loop_t *loop, watchdog_changed_fn *on_change, void *data)
{
	struct watchdog *watchdog = calloc(1, sizeof(*watchdog));

	if (!watchdog)
		return NULL;
	watchdog->loop = loop;
	watchdog->on_change = on_change;
	watchdog->data = data;
	watchdog->fd = -1;
	watchdog->event = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	if (watchdog->event < 0 || qb_loop_poll_add(loop, QB_LOOP_HIGH, watchdog->event, POLLIN,
						    watchdog, on_event) != 0) {
		if (watchdog->event >= 0)
			close(watchdog->event);
		free(watchdog);
		return NULL;
	}
	pthread_mutex_init(&watchdog->mutex, NULL);
	thread_make_condition(&watchdog->changed);
	return watchdog;
}

/* A request comes with every heartbeat, so the thread is woken only if it would not wake in time by
 * itself. */
void watchdog_feed(struct watchdog *watchdog, const char *device, uint32_t timeout_ms,
		   uint64_t until_ms, const struct clock_jump *clocks, uint32_t guard)
{
	struct request *request = &watchdog->request;

	pthread_mutex_lock(&watchdog->mutex);
	if (!request->armed || request->timeout_ms != timeout_ms || request->guard != guard ||
	    strcmp(request->device, device) != 0) {
		request->armed = watchdog->fresh = true;
		request->timeout_ms = timeout_ms;
		request->guard = guard;
		snprintf(request->device, sizeof(request->device), "%s", device);
	}
	if (watchdog->fresh || watchdog->next_ms >= request->until_ms)
		pthread_cond_broadcast(&watchdog->changed);
	request->until_ms = until_ms;
	request->clocks = *clocks;
	pthread_mutex_unlock(&watchdog->mutex);
	if (!watchdog->running)
		start(watchdog);
}

void watchdog_disarm(struct watchdog *watchdog)
{
	pthread_mutex_lock(&watchdog->mutex);
	if (watchdog->request.armed) {
		watchdog->request.armed = false;
		watchdog->fresh = true;
		pthread_cond_broadcast(&watchdog->changed);
	}
	pthread_mutex_unlock(&watchdog->mutex);
}

static bool wait_for_end(struct watchdog *watchdog)
{
	uint64_t until_ms = monotonic_ms() + CLOSE_MS;
	bool finished;

	pthread_mutex_lock(&watchdog->mutex);
	watchdog->closing = true;
	pthread_cond_broadcast(&watchdog->changed);
	while (!watchdog->finished && monotonic_ms() < until_ms)
		thread_wait(&watchdog->changed, &watchdog->mutex, until_ms);
	finished = watchdog->finished;
	pthread_mutex_unlock(&watchdog->mutex);
	return finished;
}

void watchdog_close(struct watchdog *watchdog)
{
	if (!watchdog)
		return;
	qb_loop_poll_del(watchdog->loop, watchdog->event);
	if (watchdog->running && !wait_for_end(watchdog)) {
		pthread_detach(watchdog->thread); /* hung driver: the rest is freed at exit */
		return;
	}
	if (watchdog->running)
		pthread_join(watchdog->thread, NULL);
	close(watchdog->event);
	pthread_cond_destroy(&watchdog->changed);
	pthread_mutex_destroy(&watchdog->mutex);
	free(watchdog);
}
