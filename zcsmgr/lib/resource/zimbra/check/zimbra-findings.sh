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

# unsynced PROBLEM SETTING
unsynced() {
	local where=
	[ "$root:$USER" = /opt/zimbra:zimbra ] || where=" $root $USER"
	say unsynced - "$1. Run \`$self/zimbra-enable-sync$where\` on the active node, which $2"
}

check_mailboxd() {
	local key
	for key in $(mailboxd_unsynced); do
		unsynced "mailboxd does not sync, so a failover loses acknowledged mail ($key)" \
			"sets that key to false; then run \`zmmailboxdctl restart\`"
	done
}

# check_flush_method NEXT_OPTIONS: returns 1 if it has reported a problem. The two methods are meant for
# benchmarks, and cannot be changed in a running server.
check_flush_method() {
	local method option=innodb_flush_method
	for method in "$(sql "SELECT @@global.$option" --skip-column-names 2>&1)" "$(mariadb_option "$1" $option)"; do
		[[ $method == nosync || $method == littlesync ]] || continue
		say error durability "MariaDB skips syncs, so a failover loses acknowledged mail ($option = $method)." \
			"Remove that option from $mysql_mycnf, and run \`zmcontrol restart\`"
		return 1
	done
}

check_mariadb() {
	local now next next_options option=innodb_flush_log_at_trx_commit
	local fix="sets it to 1 in $mysql_mycnf and in the running server"
	now=$(mariadb_flush_now 2>&1) || { not_checked durability "MariaDB's durability" "$now"; now=; }
	next_options=$(mariadb_options_next) ||
		say warning durability "$mysql_mycnf could not be checked. As the Zimbra user, run" \
			"\`$root/common/sbin/mysqld --defaults-file=$mysql_mycnf --help --verbose\`"
	next=$(mariadb_option "$next_options" $option)
	if ! check_flush_method "$next_options"; then
		return
	elif ! flush_is_safe "${now:-1}"; then
		unsynced "MariaDB does not sync each commit, so a failover loses acknowledged mail ($option = $now)" "$fix"
	elif ! flush_is_safe "${next:-1}"; then
		unsynced "After its next start MariaDB will not sync each commit, so a failover loses acknowledged mail ($option = $next in my.cnf)" "$fix"
	elif [ -n "$now" ] && [ -n "$next" ]; then
		say ok - "MariaDB syncs each commit"
	fi
}

# Type 10 is an index. Since Zimbra 10, store_type 2 is an object store, whose path is no directory.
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
	keys=$(ldap_unsynced_keys "$ldif" | paste -sd ' ')
	if [ -n "$values" ]; then
		unsynced "OpenLDAP does not sync each change, so a failover loses accounts and passwords ($values)" \
			"removes that from cn=config${keys:+ and sets $keys}"
	elif [ -n "$keys" ]; then
		unsynced "zmconfigd will switch OpenLDAP's syncs off, so a failover loses accounts and passwords" \
			"sets $keys"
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
