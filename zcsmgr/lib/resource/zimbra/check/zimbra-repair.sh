# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # zmsetvars defines the keys of localconfig.xml
#
# Repairs the settings that zimbra-settings.sh lists, and needs that file. It restarts no server.
# The caller defines two functions: `repaired TEXT` reports a change, and `failed TEXT` reports a
# failure and returns 1.

# set_key KEY=VALUE. zmlocalconfig does not sync, so a power failure would leave the file empty.
set_key() {
	timeout 120 "$root/bin/zmlocalconfig" -e "$1" >/dev/null </dev/null &&
		sync "$root/conf/localconfig.xml" "$root/conf" || failed "\`zmlocalconfig -e $1\` failed" || return
	export "${1?}"
	repaired "localconfig.xml: set $1"
}

# replace_file FILE TEXT. A power failure leaves the old file or the new one.
replace_file() {
	local file new
	file=$(readlink -f "$1") new=$file.zcsmgr-new
	(umask 077 && rm -f "$new" && printf '%s\n' "$2" >"$new") && chmod --reference="$file" "$new" &&
		sync "$new" && mv -f "$new" "$file" && sync "${file%/*}" && return
	rm -f "$new"
	return 1
}

# ---- mailboxd ---------------------------------------------------------------------------------

# record_unsynced_period SAFE_MS: keeps the period that mailboxd_started_unsynced reads. SAFE_MS is
# the last time at which the keys are known to have been false, or 0.
record_unsynced_period() {
	local file from='' to=''
	file=$(unsynced_period_file)
	[ ! -e "$file" ] || read -r from to <"$file"
	if [ -n "$(mailboxd_unsynced)" ]; then
		[[ -n $from && -z $to ]] || mailboxd_started_unsynced || from=$1
		echo "$from" >"$file"
	elif ! mailboxd_started_unsynced; then
		rm -f "$file"
	elif [ -z "$to" ]; then
		echo "$from $(date +%s%3N)" >"$file"
	fi
}

# repair_mailboxd SAFE_MS
repair_mailboxd() {
	local key
	record_unsynced_period "$1"
	for key in $(mailboxd_unsynced); do
		set_key "$key=false" || return
	done
	record_unsynced_period "$1"
}

# ---- MariaDB ----------------------------------------------------------------------------------

# mycnf_is_safe TEXT OPTION
mycnf_is_safe() {
	local options
	options=$(mariadb_options_next "$1") && [[ $(mariadb_unsynced "$options") != *"$2 "* ]]
}

# set_mycnf_option OPTION VALUE: replaces the file only with a text that mysqld has accepted.
set_mycnf_option() {
	local text
	text=$(sed -E "s/^([[:blank:]]*(loose[-_])?${1//_/[-_]}[[:blank:]]*=[[:blank:]]*)[^[:space:]#]+/\\1$2/" \
		"$mysql_mycnf") || return
	if ! mycnf_is_safe "$text" "$1"; then
		# The value comes from an included file, or has another spelling. The last one counts.
		text+=$'\n\n[mysqld]\n'"$1 = $2"
		mycnf_is_safe "$text" "$1" || return
	fi
	replace_file "$mysql_mycnf" "$text"
}

repair_mycnf() {
	local options option value safe
	options=$(mariadb_options_next) || failed "mysqld cannot read $mysql_mycnf" || return
	while read -r option value safe; do
		set_mycnf_option "$option" "$safe" </dev/null ||
			failed "cannot change $mysql_mycnf; set $option = $safe there by hand" || return
		repaired "$mysql_mycnf: set $option = $safe, which was $value"
	done < <(mariadb_unsynced "$options")
}

repair_running_mariadb() {
	local options option value safe
	options=$(mariadb_options_now) || failed "MariaDB does not answer" || return
	while read -r option value safe; do
		! mariadb_needs_restart "$option" || continue
		sql "SET GLOBAL $option = $safe; FLUSH ENGINE LOGS" </dev/null ||
			failed "MariaDB refuses to set $option = $safe" || return
		repaired "MariaDB: set $option = $safe, which was $value"
	done < <(mariadb_unsynced "$options")
}

# ---- OpenLDAP ---------------------------------------------------------------------------------

# without_word ATTRIBUTE WORD: filters LDIF. The word may be a part of a value.
without_word() {
	awk -v name="$1:" -v word="$2" '$1 != name { print; next }
		{ for (i = 2; i <= NF; i++) if ($i != word) print name, $i }'
}

# repair_ldap_keys LDIF. It comes before the flags are removed, or zmconfigd would put them back.
repair_ldap_keys() {
	local setting
	while read -r setting; do
		set_key "$setting" || return
	done < <(ldap_unsynced_keys "$1")
}

# For a slapd that is about to start. It accepts a file without a checksum.
repair_ldap_files() {
	local files file text attribute value dn
	mapfile -t files < <(ldap_database_files)
	repair_ldap_keys "$(cat "${files[@]}" </dev/null)" || return
	for file in "${files[@]}"; do
		while read -r attribute value dn; do
			text=$(sed '/^# CRC32 /d' "$file" | without_word "$attribute" "$value") &&
				replace_file "$file" "$text" || failed "cannot change $file" || return
			repaired "$dn,cn=config: removed $attribute: $value"
		done < <(ldap_unsynced "$(<"$file")")
	done
}

# ldap_removal ATTRIBUTE WORD DN: the LDIF that removes the word.
ldap_removal() {
	printf '%s\n' "dn: $3" "changetype: modify" "replace: $1"
	ldap_tool ldapsearch -LLL -o ldif-wrap=no -b "$3" -s base "$1" | without_word "$1" "$2" | sed -n "/^$1:/p"
}

repair_running_ldap() {
	local ldif attribute value dn
	ldif=$(ldap_databases) || failed "OpenLDAP does not answer" || return
	repair_ldap_keys "$ldif" || return
	[ -n "$(ldap_unsynced "$ldif")" ] || return 0
	# zmconfigd may remove a flag at the same time, so only the result counts.
	ldap_unsynced "$ldif" | while read -r attribute value dn; do
		ldap_removal "$attribute" "$value" "$dn" |
			ldap_tool ldapmodify >/dev/null && repaired "$dn: removed $attribute: $value"
	done
	ldif=$(ldap_databases) && [ -z "$(ldap_unsynced "$ldif")" ] ||
		failed "OpenLDAP's settings could not be changed" || return
	# slapd does not sync its configuration, and older changes of accounts are still in memory.
	sync --file-system "$root/data/ldap/config" "$root/data" || failed "cannot sync $root/data/ldap"
}

# ---- all servers ------------------------------------------------------------------------------

# Waits for other repairs, which would edit the same files. The lock lasts until this shell exits.
lock_settings() {
	exec 9<"$root/conf" && flock --wait 60 9 || failed "another repair has been running for a minute"
}

# repair_files: before a start. Like the next function, it goes on after a failure, and returns 1.
repair_files() {
	local code=0
	if has_mariadb; then
		repair_mailboxd 0 || code=1
		repair_mycnf || code=1
	fi
	! has_ldap || repair_ldap_files || code=1
	return $code
}

# repair_running SAFE_MS. What protects mail at once comes first.
repair_running() {
	local code=0
	if has_mariadb; then
		repair_running_mariadb || code=1
		repair_mailboxd "$1" || code=1
		repair_mycnf || code=1
	fi
	! has_ldap || repair_running_ldap || code=1
	return $code
}
