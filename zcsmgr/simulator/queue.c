/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The queue of future events. They are few and mostly due soon, so they are kept in a sorted array
   with the next one last. */
#include "internal.h"

#include <stdlib.h>
#include <string.h>

/* Without memory the simulation cannot go on. */
static void *must(void *memory)
{
	if (!memory)
		abort();
	return memory;
}

/* Behind all events of the same time. */
static void insert(struct sim *sim, struct event *event)
{
	unsigned at = sim->queue_count++;

	for (; at > 0 && sim->queue[at - 1]->at_ms <= event->at_ms; at--)
		sim->queue[at] = sim->queue[at - 1];
	sim->queue[at] = event;
}

struct event *queue_add(struct sim *sim, uint64_t delay_ms, enum event_kind kind, int node)
{
	struct event *event = sim->unused;

	if (event)
		sim->unused = event->next;
	else
		event = must(malloc(sizeof(*event)));
	memset(event, 0, sizeof(*event));
	if (delay_ms > UINT32_MAX) /* a negative delay, or a mistake */
		abort();
	event->at_ms = sim->now_ms + delay_ms;
	event->kind = kind;
	event->node = node;
	if (sim->queue_count == sim->queue_size) {
		sim->queue_size = sim->queue_size ? sim->queue_size * 2 : 64;
		sim->queue = must(realloc(sim->queue, sim->queue_size * sizeof(struct event *)));
	}
	insert(sim, event);
	return event;
}

struct event *queue_first(struct sim *sim)
{
	return sim->queue_count ? sim->queue[sim->queue_count - 1] : NULL;
}

void queue_pop(struct sim *sim)
{
	sim->queue_count--;
}

void event_free(struct sim *sim, struct event *event)
{
	if ((event->kind == EVENT_DELIVER || event->kind == EVENT_SEND) && event->parcel)
		parcel_drop(event->parcel);
	if (event->kind == EVENT_NOTICE && event->notice) {
		if (event->notice->event.type == CORE_MESSAGE && event->notice->parcel)
			parcel_drop(event->notice->parcel);
		free(event->notice);
	}
	if (event->kind == EVENT_STORED)
		free(event->durable);
	event->next = sim->unused;
	sim->unused = event;
}

void queue_free(struct sim *sim)
{
	while (sim->queue_count > 0)
		event_free(sim, sim->queue[--sim->queue_count]);
	while (sim->unused) {
		struct event *next = sim->unused->next;

		free(sim->unused);
		sim->unused = next;
	}
	free(sim->queue);
}
