/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The part of DRBD's resource file that the stand-in knows. Anything else is refused. */
#ifndef STANDIN_CONFIG_H
#define STANDIN_CONFIG_H

#include <netinet/in.h>
#include <stddef.h>
#include <stdint.h>

enum {
	STANDIN_NAME = 64,
	STANDIN_PATH = 256,
	STANDIN_HOSTS = 2,
	STANDIN_RESOURCES = 4,
	STANDIN_OPTIONS = 24,
	STANDIN_NO_ID = -1,
};

/* In the order of their severity, as in DRBD. */
enum fencing { FENCING_DONT_CARE, FENCING_RESOURCE_ONLY, FENCING_RESOURCE_AND_STONITH };

struct standin_host {
	char name[STANDIN_NAME];
	char device[STANDIN_PATH];
	char disk[STANDIN_PATH];
	char meta_disk[STANDIN_PATH];
	unsigned minor;
	int minor_set;
	int node_id; /* 9: as written, or derived from the addresses */
	char ip[INET_ADDRSTRLEN];
	struct sockaddr_in address;
};

enum standin_section { STANDIN_RESOURCE, STANDIN_NET, STANDIN_DISK, STANDIN_HANDLERS };

/* As it was written, for the dump. */
struct standin_option {
	enum standin_section section;
	char name[STANDIN_NAME];
	char value[STANDIN_PATH]; /* "": none */
	int common;		  /* of common {}, and not of the resource itself */
};

struct standin_config {
	char name[STANDIN_NAME];
	char file[STANDIN_PATH];
	unsigned line;
	unsigned host_count;
	struct standin_host hosts[STANDIN_HOSTS];
	int self; /* index of this node in hosts, or -1: not for this host */
	/* net {}, in DRBD's defaults and units */
	unsigned ping_int;     /* s */
	unsigned ping_timeout; /* 0.1 s */
	unsigned timeout;      /* 0.1 s */
	unsigned connect_int;  /* s */
	/* options {} */
	int quorum; /* majority: a copy that is alone, and may not be the only one, is of no use */
	/* disk {} */
	unsigned resync_rate; /* KiB/s; 0: as fast as it goes */
	enum fencing fencing;
	/* handlers {} */
	char fence_peer[STANDIN_PATH]; /* "": none */
	/* All of them: those of common {}, the last one first, then the resource's own. */
	struct standin_option options[STANDIN_OPTIONS];
	unsigned option_count;
};

const char *standin_fencing_name(enum fencing fencing);
const char *standin_section_name(enum standin_section section);
/* Whether the option is set to that value. */
int standin_config_has(const struct standin_config *config, const char *name, const char *value);
/* As --after-sb-1pri=disconnect. */
void standin_config_reset_policy(struct standin_config *config);

/* 8 or 9: of the module that the node has loaded, by /sys/module/drbd/version; 8 if nothing tells.
 */
int standin_version(void);

/*
 * Reads global_common.conf, if there is one, and all *.res of a directory, for the node of that
 * name. Returns the number of resources, or
 * -1 with the error in words, which names file and line.
 */
int standin_config_read(const char *directory, const char *node, struct standin_config *configs,
			char *error, size_t error_size);

#endif
