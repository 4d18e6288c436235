# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # zmsetvars defines the keys of localconfig.xml
#
# Asks Zimbra's servers for their settings, through their own tools. Sourced by zimbra-check and
# zimbra-enable-sync. The Zimbra user owns those tools, so root never runs them.
#
# The settings that lose data in a failover, with Zimbra's defaults:
#
#   innodb_flush_log_at_trx_commit = 0
#       MariaDB writes its log once a second. A mail's file survives, but its row does not.
#   olcDbNoSync = TRUE
#       OpenLDAP never syncs. Changes are lost, and the database may not open again.
#   ldap_db_envflags and ldap_accesslog_envflags = "writemap nometasync"
#       The last change is lost. zmconfigd copies these keys to olcDbEnvFlags.
#
# The redo log does not make up for MariaDB's setting. After a crash, mailboxd replays only the
# committed operations of the last 10 s, and counts those from its own restart.

# run_as_zimbra FUNCTION [DIRECTORY [USER]]: replaces this shell with one of the Zimbra user, which
# calls the function. The functions travel as text, since that user may be unable to read this file.
run_as_zimbra() {
	local root=${2:-/opt/zimbra} user=${3:-zimbra} as=()
	[ "$(id -un)" = "$user" ] || as=(runuser -u "$user" --)
	cd / || exit
	exec "${as[@]}" env -i HOME="$root" USER="$user" LOGNAME="$user" LC_ALL=C root="$root" \
		self="$(readlink -f "$(dirname "$0")")" PATH="$root/bin:$root/common/bin:/usr/bin:/bin" \
		bash --norc -c "$(declare -f); set -o pipefail; $1" "${0##*/}" </dev/null
}

# Defines a variable for each key of localconfig.xml, with Zimbra's defaults.
load_localconfig() {
	# shellcheck disable=SC1091
	eval "$(. "$root/bin/zmshutil" && zmsetvars >&2 && export -p | sed 's/^declare -x/export/')"
	[ -n "${zimbra_server_hostname:-}" ]
}

# ---- mailboxd ---------------------------------------------------------------------------------

# The keys that switch mailboxd's own syncs off. Guides for migrations suggest them.
mailboxd_unsynced() {
	local key value
	for key in debug_disable_message_store_fsync debug_disable_redolog_fsync; do
		value=${!key:-}
		[ "${value,,}" != true ] || echo "$key"
	done
}

# ---- MariaDB ----------------------------------------------------------------------------------

has_mariadb() {
	[ -e "${mysql_mycnf:-}" ]
}

# sql STATEMENT [OPTION...]
sql() {
	MYSQL_PWD=$zimbra_mysql_password timeout 10 "$root/common/bin/mysql" --no-defaults --batch \
		--default-character-set=utf8 --socket="$mysql_socket" --user="$zimbra_mysql_user" \
		--execute="$1" "${@:2}"
}

mariadb_flush_now() {
	sql 'SELECT @@global.innodb_flush_log_at_trx_commit' --skip-column-names
}

# What mysqld would use at its next start, after all groups, includes and spellings of my.cnf. Even
# with --help it opens its log and data directory, so it gets others than the running server's.
mariadb_options_next() {
	local scratch options
	scratch=$(mktemp -d) || return
	options=$(timeout 10 "$root/common/sbin/mysqld" --defaults-file="$mysql_mycnf" --help --verbose \
		--datadir="$scratch" --log-error="$scratch/log" --skip-log-bin 2>/dev/null |
		grep '^innodb-flush-')
	rm -rf "$scratch"
	[ -n "$options" ] && echo "$options"
}

# mariadb_option OPTIONS NAME
mariadb_option() {
	awk -v name="${2//_/-}" '$1 == name { print $2 }' <<<"$1"
}

mariadb_flush_next() {
	mariadb_option "$(mariadb_options_next)" innodb_flush_log_at_trx_commit | grep .
}

# 0 writes the log once a second, and 2 syncs it once a second.
flush_is_safe() {
	[ "$1" = 1 ] || [ "$1" = 3 ]
}

# ---- OpenLDAP ---------------------------------------------------------------------------------

has_ldap() {
	[ -e "$root/data/ldap/config/cn=config.ldif" ]
}

# ldap_tool ldapsearch|ldapmodify [ARGUMENT...]
ldap_tool() {
	timeout 10 "$root/common/bin/$1" -x -H ldapi:/// -D cn=config \
		-y <(printf %s "$ldap_root_password") "${@:2}"
}

# The LDIF of the databases. slapd stores each change of them at once, so the next start has the same.
ldap_databases() {
	ldap_tool ldapsearch -LLL -o ldif-wrap=no -b cn=config -s one '(olcDbDirectory=*)' \
		olcSuffix olcDbDirectory olcDbNoSync olcDbEnvFlags
}

# is_unsynced_flag FLAG: of LMDB. With nometasync, a power failure undoes the last transaction.
is_unsynced_flag() {
	case ${1,,} in
	nosync | nometasync | mapasync) return 0 ;;
	esac
	return 1
}

# ldap_unsynced LDIF: a line "ATTRIBUTE VALUE DN" for each value that prevents a sync.
ldap_unsynced() {
	local attribute value dn flag
	while read -r attribute value; do
		case $attribute in
		dn:) dn=$value ;;
		olcDbNoSync:) [ "$value" = FALSE ] || echo "olcDbNoSync $value $dn" ;;
		olcDbEnvFlags:) # zmconfigd writes all flags as one value
			for flag in $value; do
				! is_unsynced_flag "$flag" || echo "olcDbEnvFlags $flag $dn"
			done
			;;
		esac
	done <<<"$1"
}

# ldap_unsynced_keys LDIF: a line "KEY=SAFE FLAGS" for each key of localconfig.xml from which
# zmconfigd would put such a flag back. Only a server with replication has an access log.
ldap_unsynced_keys() {
	local keys=(ldap_db_envflags) key flag flags safe
	[[ $1 != *"olcSuffix: cn=accesslog"* ]] || keys+=(ldap_accesslog_envflags)
	for key in "${keys[@]}"; do
		read -ra flags <<<"${!key:-}"
		safe=()
		for flag in "${flags[@]}"; do
			is_unsynced_flag "$flag" || safe+=("$flag")
		done
		# An empty value would mean Zimbra's default.
		[ ${#safe[@]} = ${#flags[@]} ] || echo "$key=${safe[*]:-writemap}"
	done
}
