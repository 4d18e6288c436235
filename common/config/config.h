/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zcsmgr.conf: the parsed configuration, validated and resolved for one node.
 *
 * The file is the same on every node. Where nodes differ, a string may be a group of one value per
 * node, as in interface = { astapor = "eth0"; braavos = "ens3"; }.
 */
#ifndef ZCSMGR_CONFIG_H
#define ZCSMGR_CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "array_each.h"
#include "config_checks.h"

enum {
	CONFIG_NODES = 8,
	CONFIG_SERVICES = 32,
	CONFIG_RESOURCES = 32,
	CONFIG_ALL_RESOURCES = 256, /* of all services together */
	CONFIG_DISKS = 8,	    /* DRBD resources in one drbd entry of a stack */
	CONFIG_CHECKS = 8,
	CONFIG_FENCING = 2 * CONFIG_NODES, /* fence agents, of all nodes together */
	CONFIG_LEVELS = 9,
	CONFIG_NEEDS = 8,
	CONFIG_SAME_FILES = 8,
	CONFIG_PATTERN_SIZE = 120,
	CONFIG_ALERTS = 4,
	CONFIG_OPTIONS = 32,
	CONFIG_OCF_OPTIONS_SIZE = 2048, /* all options of an OCF agent, see struct ocf_config */
	CONFIG_NAME_SIZE = 64,		/* names of nodes, services, resources, users, interfaces */
	CONFIG_PATH_SIZE = 256,		/* paths, values of fence agent options */
	CONFIG_DIGEST_SIZE = 8,		/* bytes */
	CONFIG_FILE_SIZE = 256 * 1024,
	CONFIG_CARRIER_GRACE_MS = 10000, /* default */
	CONFIG_PROMPT_MS = 2000,  /* a heartbeat that takes longer to come back was held up */
	CONFIG_DELAY_MAX_S = 120, /* fencing_delay */
	CONFIG_DELAY_MIN_S = 20,  /* in effect; Corosync's token is added */
	CONFIG_CUT_MS = 10000,	  /* for a power-off; BMCs were seen to take up to 8 s */
	/* By how much a mount, an unmount or a flush that progresses may outlast its timeout.
	   Linux lets a fifth of the memory get dirty; 13 GB need 18 minutes at 100 Mbit/s. */
	CONFIG_SLOW_DISK_MS = 30 * 60 * 1000,
};

enum resource_type {
	RESOURCE_DRBD,
	RESOURCE_FILESYSTEM,
	RESOURCE_ADDRESS,
	RESOURCE_ZIMBRA,
	RESOURCE_SYSTEMD,
	RESOURCE_OCF,
	RESOURCE_LVM,
	RESOURCE_TYPES,
};

/* Iterates over consecutive NUL-terminated strings, up to an empty one. */
#define config_each(text, texts)                                                                   \
	for (const char *text = (texts); *(text); (text) += strlen(text) + 1)

struct drbd_config {
	char resources[CONFIG_DISKS * CONFIG_NAME_SIZE + 1]; /* for config_each(), mostly one */
};

struct filesystem_config {
	char device[CONFIG_PATH_SIZE]; /* see enum filesystem_source */
	char directory[CONFIG_PATH_SIZE];
	char fstype[CONFIG_NAME_SIZE];
	char options[CONFIG_PATH_SIZE]; /* mount options, may be empty */
	/* The file sets that timeout, so it is a hard limit. Not a part of the digest, which must
	   match that of older versions. */
	bool start_timeout_set, stop_timeout_set;
};

/* What is mounted. */
enum filesystem_source {
	FILESYSTEM_DISK,      /* a block device */
	FILESYSTEM_DIRECTORY, /* a directory of this host, by the option "bind" */
	FILESYSTEM_NAMED,     /* a name that the file system interprets: "nas:/export", "tmpfs" */
};

struct lvm_config {
	char group[CONFIG_NAME_SIZE]; /* the volume group */
	bool majority_pvs; /* may be taken over while a minority of its disks is missing */
};

struct address_config {
	char ip[48];	   /* text of the address, without prefix length */
	int family;	   /* AF_INET or AF_INET6 */
	uint8_t bytes[16]; /* network order; the first 4 for IPv4 */
	unsigned prefix_length;
	char interface[CONFIG_NAME_SIZE]; /* on this node */
	bool source;			  /* use the VIP as source of outgoing connections */
	bool by_node; /* `ip` differs between the nodes, as at sites that share no network */
	struct node_vip {
		char ip[48];
		unsigned prefix_length;
	} of_node[CONFIG_NODES]; /* in the order of the service's nodes */
};

/* The Zimbra components that the zimbra driver checks. */
enum zimbra_check {
	ZIMBRA_CHECK_SMTP,
	ZIMBRA_CHECK_LMTP,
	ZIMBRA_CHECK_IMAP,
	ZIMBRA_CHECK_LDAP,
	ZIMBRA_CHECK_MYSQL,
	ZIMBRA_CHECK_HTTPS,
	ZIMBRA_CHECKS,
};

struct zimbra_config {
	char directory[CONFIG_PATH_SIZE]; /* /opt/zimbra */
	char user[CONFIG_NAME_SIZE];	  /* zimbra */
	bool checks[ZIMBRA_CHECKS];	  /* default: all */
	/* False: the driver leaves out the checks for roles that the server lacks. Not a part of
	   the digest, which must match that of older versions. */
	bool checks_set;
	uint32_t check_interval_ms;   /* default 5 s */
	char start[CONFIG_NAME_SIZE]; /* "zmcontrol" or "parallel" */
};

struct systemd_config {
	char unit[CONFIG_PATH_SIZE]; /* with its suffix: "dovecot.service" */
};

/* The agent that makes a name follow the service. */
#define CONFIG_DNS_AGENT "heartbeat:dnsupdate"

/* What an OCF resource agent manages. */
struct ocf_config {
	char agent[2 * CONFIG_NAME_SIZE]; /* "heartbeat:Dummy": its provider and its name */
	/* For config_each(): "name=value", sorted by name. */
	char options[CONFIG_OCF_OPTIONS_SIZE];
	char instance[2 * CONFIG_NAME_SIZE]; /* OCF_RESOURCE_INSTANCE; empty: "SERVICE-RESOURCE" */
	uint32_t depth;			     /* how thorough `monitor` is */
	bool ignore_failed_stop;
};

struct resource_config {
	enum resource_type type;
	char name[CONFIG_NAME_SIZE]; /* unique in its service; default: the type */
	uint32_t start_timeout_ms;
	uint32_t stop_timeout_ms;
	uint32_t monitor_timeout_ms;
	uint32_t monitor_interval_ms; /* 0: never */
	uint32_t fall;		      /* how many checks in a row must fail; >= 1 */
	bool optional;		      /* its failure never moves the service; false for storage */
	union {
		struct drbd_config drbd;
		struct filesystem_config filesystem;
		struct address_config address;
		struct zimbra_config zimbra;
		struct systemd_config systemd;
		struct ocf_config ocf;
		struct lvm_config lvm;
	};
	struct health_config checks; /* of systemd and ocf */
};

struct service_config {
	char name[CONFIG_NAME_SIZE];
	unsigned node_count;
	char nodes[CONFIG_NODES][CONFIG_NAME_SIZE]; /* in order of preference */
	unsigned resource_count;
	struct resource_config resources[CONFIG_RESOURCES]; /* the stack, in order of start */
	uint32_t restart_limit; /* restarts within the window before the service moves */
	uint32_t restart_window_ms;
	bool failback;		   /* move back to the first of nodes when it can run the service */
	uint32_t carrier_grace_ms; /* how long a node without a carrier keeps the service */
	unsigned needs_count;
	/* systemd services and targets, with their suffix, that must be active on the node */
	char needs[CONFIG_NEEDS][CONFIG_PATH_SIZE];
	/* For config_each(): glob(7) patterns of the files that must be equal on its nodes. */
	char same_files[CONFIG_SAME_FILES * CONFIG_PATTERN_SIZE + 1];
};

/* One fence agent of a node, which may have several. */
struct fencing_config {
	char node[CONFIG_NAME_SIZE];
	char agent[CONFIG_PATH_SIZE]; /* a program in PATH or an absolute path */
	uint32_t level; /* 1 to CONFIG_LEVELS: the lowest level that answers is used */
	bool reboot;	/* use the action `reboot`, not `off` */
	unsigned option_count;
	struct {
		char name[CONFIG_NAME_SIZE];
		char value[CONFIG_PATH_SIZE];
	} options[CONFIG_OPTIONS];
	uint32_t timeout_ms; /* for each call of the agent; default 60 s */
	bool power_on;	     /* power the node on after fencing; default true */
};

/* A command that receives events from the event log. */
struct alert_config {
	char command[CONFIG_PATH_SIZE];
	char level[CONFIG_NAME_SIZE]; /* minimum level, as named by names_level() */
};

struct config {
	char path[CONFIG_PATH_SIZE];
	uid_t owner; /* of the file, when it was read */
	mode_t mode;
	uint8_t digest[CONFIG_DIGEST_SIZE]; /* of the file's meaning; the same on every node */
	uint8_t shown_digest[CONFIG_DIGEST_SIZE]; /* the same without passwords */
	unsigned service_count;
	struct service_config services[CONFIG_SERVICES];
	unsigned fencing_count;
	struct fencing_config fencing[CONFIG_FENCING];
	uint32_t fencing_delay_ms;	/* at least; see failover_delay_ms() */
	uint32_t stall_grace_ms;	/* for a lost active node that has power; 0: none */
	uint32_t corosync_grace_ms;	/* default 20 s */
	uint32_t silence_ms;		/* default 30 s */
	uint32_t state_interval_ms;	/* between two messages of a node; default 1 s */
	uint32_t continue_alone_ms;	/* 0: off; see failover_continue_alone_ms() */
	char gateway[CONFIG_NAME_SIZE]; /* IP address on the clients' network; empty: none */
	bool gateway_by_node;		/* it differs between the nodes */
	bool watchdog_set;
	char watchdog_device[CONFIG_PATH_SIZE];
	uint32_t watchdog_timeout_ms;
	uint32_t watchdog_lease_ms; /* at least, default 10 s; see failover_lease_ms() */
	unsigned alert_count;
	struct alert_config alerts[CONFIG_ALERTS];
};

struct config_error {
	char text[1024]; /* "FILE:LINE: what is wrong; what is allowed", one or several lines */
};

/* Index of a service, or -1. */
int config_find_service(const struct config *config, const char *name);

/* Index of a node in the service's `nodes`, or -1. */
int config_find_node(const struct service_config *service, const char *node);

/* Whether the service may run on that node. */
bool config_has_node(const struct service_config *service, const char *node);

/* Whether any service may run on that node. Also true during parsing if a service's 'nodes' was
   invalid, to avoid a follow-up error. */
bool config_serves(const struct config *config, const char *node);

/* Whether a failure of the running resource would be noticed. Only OCF agents need polling for
 * that.
 */
bool config_is_monitored(const struct resource_config *resource);

/* The service's first VIP that differs between its nodes, or NULL. */
const struct address_config *config_site_vip(const struct service_config *service);

/* The value of an OCF agent's option, or NULL. */
const char *config_ocf_option(const struct ocf_config *ocf, const char *name);

/* Whether the resource is CONFIG_DNS_AGENT. */
bool config_updates_dns(const struct resource_config *resource);

/* Whether path is the directory itself, or below it. */
bool config_lies_in(const char *path, const char *directory);

enum filesystem_source config_filesystem_source(const struct filesystem_config *filesystem);

/* Whether device-mapper's name for a volume is one of the group: "GROUP-VOLUME", with each '-' of a
   name doubled. */
bool config_is_volume(const char *name, const char *group);

/* Whether mount options have one of that name, with or without a value. */
bool config_has_option(const char *options, const char *name);

/* The first fencing entry of a node, or NULL. */
const struct fencing_config *config_find_fencing(const struct config *config, const char *node);

/* Whether they are the same disk, VIP or Zimbra installation. Timeouts and intervals may differ,
   since they can change while the service runs. */
bool config_same_resource(const struct resource_config *a, const struct resource_config *b);
/* Whether the resource can be added to a running stack, or removed from it. DRBD cannot, because a
   replica is judged before the start. Nor can Zimbra, without which there is no service. */
bool config_may_come_and_go(const struct resource_config *resource);
/* Whether the stacks are the same, apart from such resources at the end of one. */
bool config_stacks_fit(const struct service_config *a, const struct service_config *b);

/* The hard limits of a start and of a stop. Some may outlast their timeout while they progress:
   Zimbra's crash recovery, and the mount or unmount of a disk unless the file sets that timeout. */
uint32_t config_longest_start_ms(const struct resource_config *resource);
uint32_t config_longest_stop_ms(const struct resource_config *resource);

/* How long a monitor may be silent if it has nothing to report: monitor_interval_ms, but at least
   10 s unless there are health checks, which run with each report. */
uint32_t config_sign_of_life_ms(const struct resource_config *resource);

const char *config_resource_type_name(enum resource_type type);
const char *config_zimbra_check_name(enum zimbra_check check);

/* Loops over the resources of one type in a service's stack. */
#define config_each_resource(resource, service, type)                                              \
	for (const struct resource_config *resource = NULL;                                        \
	     ((resource) = config_next_resource(service, type, resource)) != NULL;)

/* The next resource of that type, or NULL. after NULL: the first one. */
const struct resource_config *config_next_resource(const struct service_config *service,
						   enum resource_type type,
						   const struct resource_config *after);

/* Whether any service has a resource of that type. */
bool config_has_type(const struct config *config, enum resource_type type);

/* Whether the unit is among the service's 'needs'. */
bool config_needs_unit(const struct service_config *service, const char *unit);

/* Whether device is one of DRBD, judged by its name alone. */
bool config_is_drbd_device(const char *device);

/* Whether path is on one of the service's file systems, judged by its name alone. */
bool config_is_on_storage(const struct service_config *service, const char *path);

#endif
