# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # zmsetvars defines the keys of localconfig.xml
#
# Repairs the settings that zimbra-settings.sh lists, and needs that file.

# set_key KEY=VALUE
set_key() {
	timeout 120 "$root/bin/zmlocalconfig" -e "$1" || fail "\`zmlocalconfig -e $1\` failed"
	echo "localconfig.xml: set $1"
}

# edit_mycnf COMMAND...: filters my.cnf. A power failure leaves the old file or the new one.
edit_mycnf() {
	local file new
	file=$(readlink -f "$mysql_mycnf") new=$file.zcsmgr-new
	if ! { (umask 077 && rm -f "$new" && "$@" <"$file" >"$new") && chmod --reference="$file" "$new" &&
		sync "$new" && mv -f "$new" "$file"; }; then
		rm -f "$new"
		fail "cannot change $file; set innodb_flush_log_at_trx_commit = 1 there by hand"
	fi
}

enable_mariadb() {
	local option=innodb_flush_log_at_trx_commit now next
	next=$(mariadb_flush_next) || fail "mysqld cannot read $mysql_mycnf; see \`zcsmgr check\`"
	if ! flush_is_safe "$next"; then
		edit_mycnf sed -E "s/^([[:blank:]]*(loose[-_])?${option//_/[-_]}[[:blank:]]*=[[:blank:]]*)[^[:space:]#]+/\\11/"
		# The value comes from an included file, or has another spelling. The last one counts.
		flush_is_safe "$(mariadb_flush_next)" ||
			edit_mycnf awk -v line="$option = 1" '1; END { print "\n[mysqld]\n" line }'
		flush_is_safe "$(mariadb_flush_next)" || fail "$mysql_mycnf still does not set $option = 1"
		echo "$mysql_mycnf: set $option = 1"
	fi
	now=$(mariadb_flush_now) || fail "MariaDB does not answer; start Zimbra, and repeat this"
	if ! flush_is_safe "$now"; then
		sql "SET GLOBAL $option = 1; FLUSH ENGINE LOGS" || fail "MariaDB refuses to set $option"
	fi
	echo "MariaDB syncs each commit"
}

# ldap_removal ATTRIBUTE WORD DN: the LDIF that removes the word, which may be part of a value.
ldap_removal() {
	printf '%s\n' "dn: $3" "changetype: modify" "replace: $1"
	ldap_tool ldapsearch -LLL -o ldif-wrap=no -b "$3" -s base "$1" |
		awk -v name="$1:" -v word="$2" '$1 == name { for (i = 2; i <= NF; i++) if ($i != word) print name, $i }'
}

enable_ldap() {
	local ldif setting attribute value dn
	ldif=$(ldap_databases) || fail "OpenLDAP does not answer; start Zimbra, and repeat this"
	# First, or zmconfigd would put the flags back.
	while read -r setting; do
		set_key "$setting" </dev/null
	done < <(ldap_unsynced_keys "$ldif")
	# zmconfigd may remove a flag at the same time, so only the result counts.
	ldap_unsynced "$ldif" | while read -r attribute value dn; do
		ldap_removal "$attribute" "$value" "$dn" |
			ldap_tool ldapmodify >/dev/null && echo "$dn: removed $attribute: $value"
	done
	if ! ldif=$(ldap_databases) || [ -n "$(ldap_unsynced "$ldif")" ]; then
		fail "OpenLDAP's settings could not be changed"
	fi
	echo "OpenLDAP syncs each change"
}
