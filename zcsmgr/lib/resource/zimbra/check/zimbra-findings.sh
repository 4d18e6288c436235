# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # zmsetvars defines the keys of localconfig.xml
#
# Reports the settings that lose data, and the directories that have data, in the lines that
# zimbra-check describes. It changes nothing, and needs zimbra-settings.sh.

say() {
	printf '%s\t%s\t%s\n' "$1" "$2" "${*:3}"
}

# not_checked RISK WHAT OUTPUT
not_checked() {
	say warning "$1" "$2 could not be checked. ${3##*$'\n'}. See \`zmcontrol status\`"
}

# unsynced PROBLEM
unsynced() {
	say unsynced - "$1"
}

# needs_restart PROBLEM COMMAND: for a setting that the running server has read, and cannot change.
needs_restart() {
	say error durability "$1. Move the service, or run \`$2\` as the Zimbra user"
}

check_mailboxd() {
	local key
	for key in $(mailboxd_unsynced); do
		unsynced "After its next start mailboxd will not sync, so a failover loses acknowledged mail ($key)"
	done
	if [ -z "$(mailboxd_unsynced)" ] && mailboxd_started_unsynced; then
		needs_restart "mailboxd may have started with its syncs off, so a failover loses acknowledged mail" \
			"zmmailboxdctl restart"
	fi
}

check_mariadb() {
	local now next option value reported=
	local effect="so a failover loses acknowledged mail"
	now=$(mariadb_options_now 2>&1) || { not_checked durability "MariaDB's durability" "$now"; now=; }
	next=$(mariadb_options_next) ||
		say warning durability "$mysql_mycnf could not be checked. As the Zimbra user, run" \
			"\`$root/common/sbin/mysqld --defaults-file=$mysql_mycnf --help --verbose\`"
	while read -r option value _; do
		reported+=" $option"
		if mariadb_needs_restart "$option"; then
			needs_restart "MariaDB has started with its syncs off, $effect ($option = $value)" "zmcontrol restart"
		else
			unsynced "MariaDB does not sync each commit, $effect ($option = $value)"
		fi
	done < <(mariadb_unsynced "$now")
	while read -r option value _; do
		[[ $reported != *" $option"* ]] || mariadb_needs_restart "$option" || continue
		reported+=" $option"
		unsynced "After its next start MariaDB will not sync each commit, $effect ($option = $value in my.cnf)"
	done < <(mariadb_unsynced "$next")
	if [ -z "$reported" ] && [ -n "$now" ] && [ -n "$next" ]; then
		say ok - "MariaDB syncs each commit"
	fi
}

# Type 10 is an index. Since Zimbra 10, store_type 2 is an object store, whose path is no directory.
# mailboxd syncs a compressed blob before it writes the blob's end. Type 1 is a volume for new mail.
list_mariadb_data() {
	local directories volumes data log
	if ! directories=$(sql "SELECT @@datadir, @@innodb_log_group_home_dir" --skip-column-names 2>&1) ||
		! volumes=$(sql "SELECT * FROM zimbra.volume" 2>&1); then
		not_checked local-data "Zimbra's volumes" "${volumes:-$directories}"
		return
	fi
	IFS=$'\t' read -r data log <<<"$directories"
	say data "MariaDB's data" "$data"
	[[ $log != /* ]] || say data "MariaDB's log" "$log"
	awk -F '\t' -v OFS='\t' -v root="$root" '
		NR == 1 { for (i = 1; i <= NF; i++) column[$i] = i; next }
		"store_type" in column && $column["store_type"] != 1 {
			print "objects", "Volume " $column["name"] ", an object store", $column["path"]
			next
		}
		$column["type"] == 1 && $column["compress_blobs"] == 1 {
			print "compresses", "-", "Volume " $column["name"] " compresses mail, which Zimbra does not" \
				" sync completely, so a failover loses acknowledged mail. As the Zimbra user, run" \
				" `zmvolume -e -id " $column["id"] " -c false`"
		}
		{
			path = $column["path"]
			print $column["type"] == 10 ? "data" : "messages", "Volume " $column["name"],
				path ~ /^\// ? path : root "/" path
		}' <<<"$volumes"
}

check_ldap() {
	local ldif values keys directory
	if ! ldif=$(ldap_databases 2>&1) || [[ $ldif != *olcDbDirectory:* ]]; then
		not_checked durability "OpenLDAP's durability" "$ldif"
		return
	fi
	values=$(ldap_unsynced "$ldif" | awk '!seen[$1, $2]++ { printf "%s%s: %s", n++ ? ", " : "", $1, $2 }')
	keys=$(ldap_unsynced_keys "$ldif" | cut -d = -f 1 | paste -sd ' ')
	if [ -n "$values" ]; then
		unsynced "OpenLDAP does not sync each change, so a failover loses accounts and passwords ($values)"
	elif [ -n "$keys" ]; then
		unsynced "zmconfigd will switch OpenLDAP's syncs off, so a failover loses accounts and passwords ($keys)"
	else
		say ok - "OpenLDAP syncs each change"
	fi
	sed -n 's/^olcDbDirectory: //p' <<<"$ldif" | while read -r directory; do
		say data "OpenLDAP's database" "$directory"
	done
}

check_data() {
	! has_ldap || check_ldap
	has_mariadb || return 0
	check_mailboxd
	check_mariadb
	list_mariadb_data
}
