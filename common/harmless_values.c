/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The options and values that are known to contain no secret; see harmless.h. */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "config.h"
#include "harmless.h"

#define DIGITS "0123456789"

/* Options whose value names a machine, an account, an object or a method. */
static const char names[] =
	/* fence agents */
	"ip ipaddr ipport host hostname port plug nodename domain username login user method "
	"privlvl cipher lanplus snmp_version snmp_sec_level switch uuid vmtype pve_node node_name "
	"region zone project datacenter devices device systems_uri redfish_uri api_path "
	"multicast_address ip_family onoff target "
	/* OCF agents */
	"group name nic interface cidr_netmask broadcast iflabel fstype directory clientspec fsid "
	"volgrpname vgname lvname activation_mode vg_access_mode image hypervisor portals portal "
	"iqn target_iqn lun implementation protocol portno action pgdba pgdb pghost pgport "
	"rep_mode node_list host_list migration_transport run_fsck force_unmount "
	/* mounts */
	"vers nfsvers minorversion proto mountproto mountvers mountaddr addr clientaddr sec "
	"local_lock lookupcache rsize wsize timeo retrans retry namlen actimeo acregmin acregmax "
	"acdirmin acdirmax nconnect uid gid user_id group_id mode umask dmask fmask file_mode "
	"dir_mode iocharset cache data errors commit barrier stripe jqfmt usrjquota grpjquota "
	"logbufs logbsize allocsize sunit swidth subvol subvolid compress compress-force "
	"space_cache discard size nr_inodes";

static const char mount_flags[] =
	"defaults ro rw bind rbind auto user users nofail _netdev atime diratime relatime "
	"strictatime lazytime dev suid exec sync async dirsync acl user_xattr discard barrier "
	"quota usrquota grpquota prjquota uquota gquota pquota attr2 inode32 inode64 uuid largeio "
	"ssd autodefrag compress space_cache hard soft intr bg fg tcp udp lock ac cto resvport "
	"guest perm serverino unix brl seal mfsymlinks allow_other default_permissions reconnect "
	"seclabel shared private slave loop";

bool harmless_form(const char *value)
{
	for (const char *at = value; *at; at++)
		if (!isalnum((unsigned char)*at) && !strchr("_-./:,[]*+", *at))
			return false;
	return !strstr(value, "://");
}

static bool is_number(const char *value, size_t digits)
{
	size_t length = strspn(value, DIGITS ".");

	return length > 0 && length <= digits &&
	       (!value[length] ||
		harmless_listed("s ms m min h k g", value + length, strlen(value + length)));
}

static bool is_system_path(const char *value)
{
	static const char tops[] = "bin boot data dev etc home lib lib64 media mnt opt proc root "
				   "run sbin srv sys tmp usr var";

	return value[0] == '/' && harmless_listed(tops, value + 1, strcspn(value + 1, "/")) &&
	       harmless_form(value) && !strpbrk(value, ":,");
}

bool harmless_anywhere(const char *value)
{
	return !*value || harmless_listed("true false yes no on off none", value, strlen(value)) ||
	       is_number(value, 2) || is_system_path(value);
}

bool harmless_option(const char *name, const char *value)
{
	if (harmless_never(name))
		return false;
	if (harmless_has_word(name,
			      "timeout wait delay interval port retry retries count size limit") &&
	    is_number(value, 10))
		return true;
	return harmless_anywhere(value) ||
	       (harmless_listed(names, name, strlen(name)) && harmless_form(value));
}

bool harmless_mount_option(const char *option, size_t length)
{
	char name[CONFIG_PATH_SIZE], *value;

	if (length >= sizeof(name))
		return false;
	snprintf(name, sizeof(name), "%.*s", (int)length, option);
	value = strchr(name, '=');
	if (value) {
		*value++ = '\0';
		return harmless_option(name, value);
	}
	/* An unknown word may be the rest of a password that has a comma in it. */
	return harmless_listed(mount_flags, name, length) ||
	       (strncmp(name, "no", 2) == 0 && harmless_listed(mount_flags, name + 2, length - 2));
}
