/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_settings.h"

#include <net/if.h>
#include <string.h>

/* ---- extra checks --------------------------------------------------------------------------- */

static void check_directory(struct reader *reader, const config_setting_t *setting,
			    const struct resource_config *resource)
{
	if (strcmp(resource->filesystem.directory, "/") == 0)
		reader_fail(reader, setting,
			    "'directory' is '/'; give the mount point of the service");
}

/* Whether the device of this type must be a path. "none" is for bind mounts. */
static bool needs_path(const char *fstype)
{
	static const char *const types[] = {"ext2", "ext3", "ext4", "xfs", "btrfs", "none"};

	for (unsigned i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (strcmp(fstype, types[i]) == 0)
			return true;
	return false;
}

/* Also validates the device, which was read earlier: its allowed form depends on the type. */
static void check_fstype(struct reader *reader, const config_setting_t *setting,
			 const struct resource_config *resource)
{
	const struct filesystem_config *filesystem = &resource->filesystem;
	const config_setting_t *device =
		config_setting_get_member(config_setting_parent(setting), "device");
	bool is_path = config_filesystem_source(filesystem) == FILESYSTEM_DISK;

	if (strcmp(filesystem->fstype, "auto") == 0)
		reader_fail(reader, setting,
			    "'fstype' is 'auto'; write the type that `blkid` shows");
	if (is_path && strncmp(filesystem->fstype, "nfs", 3) == 0)
		reader_fail(reader, setting,
			    "'device' is '%s', and 'fstype' '%s'; write the server and its "
			    "directory, such as device = \"nas:/export/backup\"",
			    filesystem->device, filesystem->fstype);
	if (filesystem->device[0] && (is_path || needs_path(filesystem->fstype)))
		reader_check_path(reader, reader_of_node(reader, device), filesystem->device);
}

static void check_options(struct reader *reader, const config_setting_t *setting,
			  const struct resource_config *resource)
{
	if (strchr(resource->filesystem.options, ' '))
		reader_fail(reader, setting,
			    "'options' has a space; write mount options with commas only, such as "
			    "\"noatime,nodev\"");
}

static void check_source(struct reader *reader, const config_setting_t *setting,
			 const struct resource_config *resource)
{
	if (resource->address.source && resource->address.family == AF_INET6)
		reader_fail(reader, setting, "'source' is for IPv4 addresses; remove it");
}

static void check_start(struct reader *reader, const config_setting_t *setting,
			const struct resource_config *resource)
{
	const char *start = resource->zimbra.start;

	if (strcmp(start, "zmcontrol") != 0 && strcmp(start, "parallel") != 0)
		reader_fail(reader, setting, "'start' is '%s'; write \"zmcontrol\" or \"parallel\"",
			    start);
}

static void check_systemd(struct reader *reader, const config_setting_t *setting,
			  const struct resource_config *resource)
{
	(void)resource;
	if (!ZCSMGR_SYSTEMD)
		reader_fail(reader, setting,
			    "this zcsmgr was built without libsystemd, and cannot start units; "
			    "install libsystemd's development package and rebuild");
}

/* ---- the tables ----------------------------------------------------------------------------- */

/* clang-format off */
#define SETTING(kind, name, group, member, ...) \
	{.key = name, .type = SETTING_##kind, .place = offsetof(struct group, member), \
	 .size = sizeof(((struct group *)0)->member), __VA_ARGS__}
#define NUMBER(kind, name, group, member, from, to, standard, ...) \
	SETTING(kind, name, group, member, .lowest = from, .highest = to, .default_number = standard, __VA_ARGS__)
#define BOOL(name, group, member, standard, ...) SETTING(BOOL, name, group, member, .default_number = standard, __VA_ARGS__)
#define OWN(name, ...) {.key = name, __VA_ARGS__}

const struct settings config_root_settings = {"the file", {
	OWN("services", .needed = "services = ( { name = \"zimbra\"; ... } );"),
	OWN("fencing"),
	OWN("watchdog"),
	NUMBER(SECONDS, "fencing_delay", config, fencing_delay_ms, 1, CONFIG_DELAY_MAX_S, 0),
	NUMBER(SECONDS, "corosync_grace", config, corosync_grace_ms, 0, 600, 20),
	NUMBER(SECONDS, "silence", config, silence_ms, 10, 600, 30),
	NUMBER(SECONDS, "state_interval", config, state_interval_ms, 0.2, 5, 1),
	OWN("alerts"),
	SETTING(HOST, "gateway", config, gateway, .by_node = true, .later = true),
	NUMBER(SECONDS, "continue_alone_after", config, continue_alone_ms, 2 * CONFIG_DELAY_MIN_S, 3600, 0, .later = true),
	NUMBER(SECONDS, "stall_grace", config, stall_grace_ms, 3, CONFIG_DELAY_MAX_S, 0, .later = true),
}};

const struct settings config_alert_settings = {"an alert", {
	SETTING(PATH, "command", alert_config, command, .needed = "command = \"/etc/zcsmgr/alert-mail\""),
	SETTING(NAME, "level", alert_config, level, .default_text = "warning"),
}};

const struct settings config_watchdog_settings = {"watchdog", {
	SETTING(PATH, "device", config, watchdog_device, .default_text = "/dev/watchdog"),
	NUMBER(SECONDS, "timeout", config, watchdog_timeout_ms, 3, 300, 10),
	NUMBER(SECONDS, "lease", config, watchdog_lease_ms, 3, 300, 10),
}};

const struct settings config_service_settings = {"a service", {
	OWN("name", .needed = "name = \"zimbra\""),
	OWN("nodes"),
	OWN("stack"),
	OWN("restart"),
	BOOL("failback", service_config, failback, false),
	NUMBER(SECONDS, "carrier_grace", service_config, carrier_grace_ms, 1, 3600, CONFIG_CARRIER_GRACE_MS / 1000, .later = true),
	OWN("needs"),
	OWN("same_files"),
}};

const struct settings config_restart_settings = {"restart", {
	NUMBER(COUNT, "limit", service_config, restart_limit, 0, 10, 1),
	NUMBER(SECONDS, "window", service_config, restart_window_ms, 10, 86400, 600),
}};

const struct settings config_fencing_settings = {"fencing", {
	OWN("node", .needed = "node = \"astapor\""),
	OWN("agent", .needed = "agent = \"fence_ipmilan\""),
	OWN("options"),
	NUMBER(SECONDS, "timeout", fencing_config, timeout_ms, 1, 600, 60),
	BOOL("power_on", fencing_config, power_on, true),
	NUMBER(COUNT, "level", fencing_config, level, 1, CONFIG_LEVELS, 1, .later = true),
	OWN("action"),
}};

/* The numbers are the defaults. */
#define EVERY_RESOURCE(start, stop, monitor, interval, failures) \
	OWN("type"), \
	SETTING(NAME, "name", resource_config, name, .fixed = true), \
	NUMBER(SECONDS, "start_timeout", resource_config, start_timeout_ms, 1, 7200, start), \
	NUMBER(SECONDS, "stop_timeout", resource_config, stop_timeout_ms, 1, 7200, stop), \
	NUMBER(SECONDS, "monitor_timeout", resource_config, monitor_timeout_ms, 1, 600, monitor), \
	NUMBER(SECONDS, "monitor_interval", resource_config, monitor_interval_ms, 0, 86400, interval), \
	NUMBER(COUNT, "fall", resource_config, fall, 1, 100, failures)
#define OPTIONAL BOOL("optional", resource_config, optional, false, .later = true, .keyed = true)

const struct settings config_resource_settings[] = {
[RESOURCE_DRBD] = {"a drbd resource", {
	EVERY_RESOURCE(240, 100, 20, 0, 1),
	SETTING(NAMES, "resource", resource_config, drbd.resources, .fixed = true, .unique = true,
		.needed = "the DRBD resource's name from /etc/drbd.d, such as resource = \"optzimbra\""),
}},
[RESOURCE_FILESYSTEM] = {"a filesystem", {
	EVERY_RESOURCE(60, 60, 20, 0, 1),
	SETTING(TEXT, "device", resource_config, filesystem.device, .by_node = true, .fixed = true, .unique = true,
		.needed = "device = \"/dev/drbd0\""),
	SETTING(PATH, "directory", resource_config, filesystem.directory, .by_node = true, .fixed = true, .unique = true,
		.needed = "the mount point, such as directory = \"/opt/zimbra\"", .check = check_directory),
	SETTING(NAME, "fstype", resource_config, filesystem.fstype, .fixed = true,
		.needed = "fstype = \"ext4\", \"xfs\", \"btrfs\", \"nfs\", ...", .check = check_fstype),
	SETTING(TEXT, "options", resource_config, filesystem.options, .by_node = true, .fixed = true, .check = check_options),
}},
[RESOURCE_ADDRESS] = {"an address", {
	EVERY_RESOURCE(20, 20, 20, 0, 1),
	SETTING(IP, "ip", resource_config, address, .by_node = true, .fixed = true, .unique = true,
		.needed = "address and prefix length, such as ip = \"172.17.18.190/24\""),
	{.key = "interface", .type = SETTING_NAME, .place = offsetof(struct resource_config, address.interface),
	 .size = IF_NAMESIZE, .by_node = true, .fixed = true, .needed = "interface = \"eth0\""},
	BOOL("source", resource_config, address.source, false, .fixed = true, .later = true, .check = check_source),
	OPTIONAL,
}},
[RESOURCE_ZIMBRA] = {"a zimbra resource", {
	EVERY_RESOURCE(360, 360, 40, 120, 3),
	SETTING(PATH, "directory", resource_config, zimbra.directory, .by_node = true, .fixed = true, .unique = true,
		.default_text = "/opt/zimbra"),
	SETTING(NAME, "user", resource_config, zimbra.user, .by_node = true, .fixed = true, .default_text = "zimbra"),
	SETTING(CHECKS, "checks", resource_config, zimbra.checks, .default_number = true),
	NUMBER(SECONDS, "check_interval", resource_config, zimbra.check_interval_ms, 1, 300, 5),
	SETTING(NAME, "start", resource_config, zimbra.start, .default_text = "zmcontrol", .later = true, .keyed = true,
		.check = check_start),
	OPTIONAL,
}},
[RESOURCE_SYSTEMD] = {"a systemd resource", {
	EVERY_RESOURCE(100, 100, 20, 0, 1), /* systemd's own limits are 90 s */
	SETTING(UNIT, "unit", resource_config, systemd.unit, .fixed = true, .unique = true,
		.needed = "unit = \"dovecot.service\"", .check = check_systemd),
	OPTIONAL,
	OWN("checks"),
}},
[RESOURCE_OCF] = {"an ocf resource", {
	EVERY_RESOURCE(60, 60, 20, 10, 1),
	OPTIONAL,
	SETTING(AGENT, "agent", resource_config, ocf.agent, .fixed = true,
		.needed = "the provider and the name of an agent, such as agent = \"heartbeat:nginx\""),
	SETTING(OPTIONS, "options", resource_config, ocf.options, .fixed = true),
	NUMBER(COUNT, "depth", resource_config, ocf.depth, 0, 100, 0),
	SETTING(INSTANCE, "instance", resource_config, ocf.instance, .fixed = true, .unique = true, .later = true),
	BOOL("ignore_failed_stop", resource_config, ocf.ignore_failed_stop, false, .later = true, .keyed = true),
	OWN("checks"),
}},
[RESOURCE_LVM] = {"an lvm resource", {
	EVERY_RESOURCE(60, 60, 20, 0, 1),
	SETTING(NAME, "group", resource_config, lvm.group, .fixed = true, .unique = true,
		.needed = "the volume group, such as group = \"vgmail\""),
	BOOL("majority_pvs", resource_config, lvm.majority_pvs, false, .later = true, .keyed = true),
}},
};
/* clang-format on */

_Static_assert(sizeof(config_resource_settings) / sizeof(config_resource_settings[0]) ==
		       RESOURCE_TYPES,
	       "each type has its settings");

static const struct setting *find_row(const struct settings *settings, const char *key,
				      size_t length)
{
	for (const struct setting *row = settings->rows; row->key; row++)
		if (strlen(row->key) == length && strncmp(row->key, key, length) == 0)
			return row;
	return NULL;
}

const struct setting *config_settings_find(const char *key, size_t length)
{
	static const struct settings *const all[] = {
		&config_root_settings,	  &config_alert_settings,   &config_watchdog_settings,
		&config_service_settings, &config_restart_settings, &config_fencing_settings,
	};
	const struct setting *row = NULL;

	for (size_t i = 0; !row && i < sizeof(all) / sizeof(all[0]); i++)
		row = find_row(all[i], key, length);
	for (unsigned type = 0; !row && type < RESOURCE_TYPES; type++)
		row = find_row(&config_resource_settings[type], key, length);
	return row;
}
