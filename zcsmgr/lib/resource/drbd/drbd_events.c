/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_events.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A word of a line; points into the line. */
struct word {
	const char *text;
	size_t length;
};

/* A parsed line. */
struct line {
	struct word action, object;
	const char *keys;
	struct word name;
	int peer;   /* peer-node-id; 0 if the line has none */
	int volume; /* -1 if the line has none */
};

static int is(struct word word, const char *text)
{
	return word.length == strlen(text) && memcmp(word.text, text, word.length) == 0;
}

/* Returns the next word; its length is 0 at the end of the line. */
static struct word next_word(const char **at)
{
	struct word word;

	*at += strspn(*at, " \t\r");
	word.text = *at;
	word.length = strcspn(*at, " \t\r");
	*at += word.length;
	return word;
}

/* Finds "key:value" and returns the value, which may contain colons itself (addresses). */
static int find_key(const char *keys, const char *key, struct word *value)
{
	size_t length = strlen(key);

	for (;;) {
		struct word word = next_word(&keys);

		if (word.length == 0)
			return 0;
		if (word.length <= length || word.text[length] != ':' ||
		    memcmp(word.text, key, length) != 0)
			continue;
		value->text = word.text + length + 1;
		value->length = word.length - length - 1;
		return 1;
	}
}

static int number(const char *keys, const char *key, int otherwise)
{
	struct word value;
	int result = 0;

	if (!find_key(keys, key, &value) || value.length == 0 || value.length > 8)
		return otherwise;
	for (size_t i = 0; i < value.length; i++) {
		if (!isdigit((unsigned char)value.text[i]))
			return otherwise;
		result = result * 10 + (value.text[i] - '0');
	}
	return result;
}

static enum storage_role role_of(struct word word)
{
	if (is(word, "Primary"))
		return STORAGE_PRIMARY;
	return is(word, "Secondary") ? STORAGE_SECONDARY : STORAGE_ROLE_UNKNOWN;
}

static enum storage_disk disk_of(struct word word)
{
	static const struct {
		const char *name;
		enum storage_disk disk;
	} disks[] = {
		{"Diskless", STORAGE_DISKLESS},	   {"Attaching", STORAGE_DISKLESS},
		{"Detaching", STORAGE_DISKLESS},   {"Failed", STORAGE_DISKLESS},
		{"Negotiating", STORAGE_DISKLESS}, {"Inconsistent", STORAGE_INCONSISTENT},
		{"Outdated", STORAGE_OUTDATED},	   {"Consistent", STORAGE_CONSISTENT},
		{"UpToDate", STORAGE_UPTODATE},
	};

	for (size_t i = 0; i < sizeof(disks) / sizeof(*disks); i++)
		if (is(word, disks[i].name))
			return disks[i].disk;
	return STORAGE_DISK_UNKNOWN;
}

void drbd_events_init(struct drbd_events *events, const char *resource)
{
	*events = (struct drbd_events){0};
	strncpy(events->resource, resource, sizeof(events->resource) - 1);
}

static struct drbd_events_peer *find_peer(struct drbd_events *events, int id, int create)
{
	struct drbd_events_peer *free_place = NULL;

	for (int i = DRBD_EVENTS_PEERS - 1; i >= 0; i--) {
		struct drbd_events_peer *peer = &events->peers[i];

		if (peer->used && peer->id == id)
			return peer;
		if (!peer->used)
			free_place = peer;
	}
	if (!create)
		return NULL;
	if (!free_place) {
		events->overflow = 1;
		return NULL;
	}
	/* StandAlone until an event says otherwise: DRBD 8.4 reports the result of the fence-peer
	   handler as a change of the peer's disk, after it has destroyed the connection. */
	*free_place = (struct drbd_events_peer){.used = 1, .id = id, .stand_alone = 1};
	return free_place;
}

/* devices: those of this node, or of a peer. */
static struct drbd_events_device *
find_device(struct drbd_events *events, struct drbd_events_device devices[DRBD_EVENTS_VOLUMES],
	    unsigned volume)
{
	struct drbd_events_device *free_place = NULL;

	for (int i = DRBD_EVENTS_VOLUMES - 1; i >= 0; i--) {
		if (devices[i].used && devices[i].volume == volume)
			return &devices[i];
		if (!devices[i].used)
			free_place = &devices[i];
	}
	if (!free_place) {
		events->overflow = 1;
		return NULL;
	}
	*free_place = (struct drbd_events_device){
		.used = 1, .volume = volume, .minor = DRBD_EVENTS_NO_MINOR};
	return free_place;
}

static void forget_resource(struct drbd_events *events)
{
	memset(events->devices, 0, sizeof(events->devices));
	memset(events->peers, 0, sizeof(events->peers));
	events->configured = events->suspended = events->overflow = 0;
	events->split_brain = events->split_brain_suspected = 0;
	events->role = STORAGE_ROLE_UNKNOWN;
}

static void on_resource(struct drbd_events *events, const struct line *line)
{
	struct word value;

	if (is(line->action, "destroy")) {
		forget_resource(events);
		return;
	}
	events->configured = 1;
	if (find_key(line->keys, "role", &value))
		events->role = role_of(value);
	if (find_key(line->keys, "suspended", &value))
		events->suspended = !is(value, "no");
}

static void on_device(struct drbd_events *events, const struct line *line)
{
	struct drbd_events_device *device;
	struct word value;

	if (line->volume < 0)
		return;
	device = find_device(events, events->devices, (unsigned)line->volume);
	if (!device)
		return;
	if (is(line->action, "destroy")) {
		device->used = 0;
		return;
	}
	device->minor = number(line->keys, "minor", device->minor);
	if (find_key(line->keys, "disk", &value))
		device->disk = disk_of(value);
}

/* DRBD reports a possible split brain before it applies its after-sb policies. If the connection is
   StandAlone afterwards, no policy has resolved it. */
static void settle_split_brain(struct drbd_events *events, const struct drbd_events_peer *peer)
{
	if (drbd_events_is_outside(events, peer))
		return;
	if (peer->stand_alone && events->split_brain_suspected)
		events->split_brain = 1;
	if (!peer->connected)
		return;
	for (int i = 0; i < DRBD_EVENTS_VOLUMES; i++)
		if (peer->devices[i].used && peer->devices[i].established)
			events->split_brain = events->split_brain_suspected = 0;
}

void drbd_events_correct(struct drbd_events *events, const struct drbd_events *current)
{
	events->configured = current->configured;
	events->suspended = current->suspended;
	events->overflow = current->overflow;
	events->role = current->role;
	memcpy(events->devices, current->devices, sizeof(events->devices));
	memcpy(events->peers, current->peers, sizeof(events->peers));
	for (int i = 0; i < DRBD_EVENTS_PEERS; i++)
		if (events->peers[i].used)
			settle_split_brain(events, &events->peers[i]);
}

static void on_connection(struct drbd_events *events, const struct line *line)
{
	struct drbd_events_peer *peer;
	struct word value;

	if (is(line->action, "destroy")) {
		peer = find_peer(events, line->peer, 0);
		if (peer)
			peer->used = 0;
		return;
	}
	peer = find_peer(events, line->peer, 1);
	if (!peer)
		return;
	if (find_key(line->keys, "conn-name", &value) && value.length < sizeof(peer->name)) {
		memcpy(peer->name, value.text, value.length);
		peer->name[value.length] = '\0';
	}
	if (find_key(line->keys, "connection", &value)) {
		peer->connected = is(value, "Connected");
		peer->stand_alone = is(value, "StandAlone");
	}
	if (find_key(line->keys, "role", &value))
		peer->role = role_of(value);
	settle_split_brain(events, peer);
}

/* Reads "done:12.34", a percentage. */
static void take_percent(struct drbd_events_device *device, const char *keys)
{
	struct word value;
	char text[16];
	double percent;

	if (!find_key(keys, "done", &value) || value.length >= sizeof(text))
		return;
	memcpy(text, value.text, value.length);
	text[value.length] = '\0';
	percent = strtod(text, NULL);
	if (percent >= 0 && percent <= 100)
		device->percent = (unsigned)percent;
}

static void take_replication(struct drbd_events_device *device, const char *keys)
{
	struct word value;

	if (!find_key(keys, "replication", &value))
		return;
	device->established = !is(value, "Off") && value.length > 0;
	device->syncing = is(value, "SyncSource") || is(value, "SyncTarget") ||
			  is(value, "PausedSyncS") || is(value, "PausedSyncT");
	if (!device->syncing)
		device->percent = 0;
}

static void on_peer_device(struct drbd_events *events, const struct line *line)
{
	struct drbd_events_peer *peer = find_peer(events, line->peer, 1);
	struct drbd_events_device *device;
	struct word value;

	if (line->volume < 0)
		return;
	device = peer ? find_device(events, peer->devices, (unsigned)line->volume) : NULL;
	if (!device)
		return;
	if (is(line->action, "destroy")) {
		device->used = 0;
		return;
	}
	take_replication(device, line->keys);
	take_percent(device, line->keys);
	if (find_key(line->keys, "peer-disk", &value))
		device->disk = disk_of(value);
	if (find_key(line->keys, "peer-client", &value)) {
		device->client = is(value, "yes");
		peer->is_drbd_9 = true;
	}
	settle_split_brain(events, peer);
}

static void on_helper(struct drbd_events *events, const struct line *line)
{
	const struct drbd_events_peer *peer = find_peer(events, line->peer, 0);
	struct word value;

	if (peer && find_key(line->keys, "peer-node-id", &value) &&
	    drbd_events_is_outside(events, peer))
		return;
	if (!find_key(line->keys, "helper", &value))
		return;
	if (is(value, "initial-split-brain")) {
		events->split_brain_suspected = 1;
		return;
	}
	if (!is(value, "split-brain"))
		return;
	events->split_brain = events->split_brain_suspected = 1;
}

static void dispatch(struct drbd_events *events, const struct line *line)
{
	if (is(line->object, "resource"))
		on_resource(events, line);
	else if (is(line->object, "device"))
		on_device(events, line);
	else if (is(line->object, "connection"))
		on_connection(events, line);
	else if (is(line->object, "peer-device"))
		on_peer_device(events, line);
	else if (is(line->object, "helper"))
		on_helper(events, line);
	/* else "path", and objects that later versions may add */
}

static int known_action(struct word action)
{
	return is(action, "exists") || is(action, "create") || is(action, "change") ||
	       is(action, "destroy") || is(action, "call") || is(action, "response");
}

static struct line parse_line(const char *text)
{
	struct line line = {.name = {"", 0}};

	line.action = next_word(&text);
	line.object = next_word(&text);
	line.keys = text;
	find_key(line.keys, "name", &line.name);
	line.peer = number(line.keys, "peer-node-id", 0);
	line.volume = number(line.keys, "volume", -1);
	return line;
}

/* Reads one line without its line break. Returns false if it says that events were lost. */
static bool take_line(struct drbd_events *events, const char *text)
{
	struct line line = parse_line(text);

	/* "- skipped 3": the kernel's event queue was full. */
	if (is(line.action, "-") && is(line.object, "skipped"))
		return false;
	if (!known_action(line.action))
		return true;
	if (is(line.object, "-")) {
		events->complete = 1;
		return true;
	}
	if (is(line.name, events->resource))
		dispatch(events, &line);
	return true;
}

bool drbd_events_feed(struct drbd_events *events, const char *data, size_t size)
{
	bool whole = true;

	for (size_t i = 0; i < size; i++) {
		if (data[i] != '\n') {
			/* No valid line is this long, and a truncated line could be misread. */
			if (events->line_length == DRBD_EVENTS_LINE - 1)
				events->line_too_long = 1;
			else
				events->line[events->line_length++] = data[i];
			continue;
		}
		events->line[events->line_length] = '\0';
		whole = !events->line_too_long && take_line(events, events->line) && whole;
		events->line_length = 0;
		events->line_too_long = 0;
	}
	return whole;
}

void drbd_events_find(const char *dump, const char *resource, const struct drbd_events_place *place,
		      char *value, size_t size)
{
	value[0] = '\0';
	for (const char *end; (end = strchr(dump, '\n')) != NULL; dump = end + 1) {
		char text[DRBD_EVENTS_LINE];
		struct line line;
		struct word found;

		snprintf(text, sizeof(text), "%.*s", (int)(end - dump), dump);
		line = parse_line(text);
		if (is(line.object, place->object) && is(line.name, resource) &&
		    line.peer == place->peer && line.volume == place->volume &&
		    find_key(line.keys, place->key, &found))
			snprintf(value, size, "%.*s", (int)found.length, found.text);
	}
}
