# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # zmsetvars defines the keys of localconfig.xml
#
# Asks Zimbra's servers for their settings, through their own tools. Only this file
# knows which values lose data. The Zimbra user owns those tools, so root never runs them.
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

# run_as_zimbra COMMAND [DIRECTORY [USER]]: replaces this shell with one of the Zimbra user, which
# runs the command. The functions travel as text, since that user may be unable to read this file.
run_as_zimbra() {
	local root=${2:-/opt/zimbra} user=${3:-zimbra} as=()
	[ "$(id -un)" = "$user" ] || as=(runuser -u "$user" --)
	cd / || exit
	exec "${as[@]}" env -i HOME="$root" USER="$user" LOGNAME="$user" LC_ALL=C root="$root" \
		PATH="$root/bin:$root/common/bin:/usr/bin:/bin" \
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

mailboxd_pid_file() {
	echo "$root/log/zmmailboxd_java.pid"
}

# The file has the period in which such a key may have been true: "FROM [TO]", in ms since 1970.
unsynced_period_file() {
	echo "$root/log/.zcsmgr-unsynced-mailboxd"
}

# Whether the running mailboxd has started in that period. It reads the keys only at its start, and
# cannot be asked for them.
mailboxd_started_unsynced() {
	local from to pid started
	[ -s "$(unsynced_period_file)" ] && [ -s "$(mailboxd_pid_file)" ] || return
	read -r from to <"$(unsynced_period_file)"
	read -r pid <"$(mailboxd_pid_file)"
	started=$(date -r "$(mailboxd_pid_file)" +%s%3N)
	[[ -d /proc/$pid && $started -ge $from && $started -le ${to:-$started} ]]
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

# The running server's options, a line "NAME VALUE" for each.
mariadb_options_now() {
	sql "SHOW GLOBAL VARIABLES LIKE 'innodb_flush_%'" --skip-column-names
}

# mariadb_options_next [TEXT]: the same for mysqld's next start, after all groups, includes and spellings
# of my.cnf, or of that text instead. Even with --help it opens its log and data directory, so it gets
# others than the running server's.
mariadb_options_next() {
	local scratch options file=$mysql_mycnf
	scratch=$(mktemp -d) || return
	if [ $# -gt 0 ]; then
		file=$scratch/my.cnf
		printf '%s\n' "$1" >"$file"
	fi
	options=$(timeout 10 "$root/common/sbin/mysqld" --defaults-file="$file" --help --verbose \
		--datadir="$scratch" --log-error="$scratch/log" --skip-log-bin 2>/dev/null |
		grep '^innodb-flush-' | tr - _)
	rm -rf "$scratch"
	[ -n "$options" ] && echo "$options"
}

# mariadb_unsynced OPTIONS: a line "OPTION VALUE SAFE_VALUE" for each option that prevents a sync. The
# value 0 writes the log once a second, and 2 syncs it once a second. The two methods are meant for
# benchmarks.
mariadb_unsynced() {
	local option value
	while read -r option value; do
		case $option=$value in
		innodb_flush_log_at_trx_commit=[13]) ;;
		innodb_flush_log_at_trx_commit=*) echo "$option $value 1" ;;
		innodb_flush_method=nosync | innodb_flush_method=littlesync) echo "$option $value O_DIRECT" ;;
		esac
	done <<<"$1"
}

# mariadb_needs_restart OPTION: whether a running server cannot change it.
mariadb_needs_restart() {
	[ "$1" = innodb_flush_method ]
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

# The files in which slapd stores them.
ldap_database_files() {
	grep -l '^olcDbDirectory:' "$root/data/ldap/config/cn=config"/olcDatabase=*.ldif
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
