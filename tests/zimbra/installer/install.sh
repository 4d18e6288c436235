#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# install.sh [OPTION...]: the stand-in for Zimbra's installer, in a release that release.py has built.
# It has the original's options, questions, defaults, exit codes and sequence, but no defaults file.
# Like the Network Edition, it installs zimbra-patch, unless the release has the file .open-source.
set -u
# shellcheck source=tests/zimbra/description
. ./description || exit
home=/opt/zimbra
saved=$home/.saveconfig restore_from=$home/.saveconfig
SOFTWAREONLY=no # the original's name, for the files of util/modules
force=false check_ng=true check_ldap=true uninstall=false
found=false upgrade=false wipe=false
chosen=(zimbra-core)

if compgen -G 'packages/*.deb' >/dev/null; then
	versions() {
		dpkg-query -Wf '${db:Status-Status} ${Package} ${Version}\n' 'zimbra-*' 2>/dev/null |
			grep -Ev '^(not-installed|config-files)' | cut -d' ' -f2-
	}
	file_names() { dpkg-query -Wf '${Package}_${Version}_${Architecture}.deb\n' "$@"; }
	# This overrides holds, so they fail only after the web applications are deleted.
	download() { apt-get install -y --download-only --allow-change-held-packages "$@"; }
	fetch() { apt-get install -y "$@"; }
	unpack() { dpkg -i --auto-deconfigure "$@"; }
	erase() { dpkg --purge "$@"; }
	purge() { apt-get purge -y 'zimbra-*'; }
	add_repository() {
		mkdir -p /etc/apt/sources.list.d
		echo "deb [trusted=yes] $(<.repository) ./" >/etc/apt/sources.list.d/zimbra.list
		apt-get update
	}
else
	versions() { rpm -qa --qf '%{NAME} %{VERSION}\n' 'zimbra-*'; }
	file_names() { rpm -q "$@" | sed 's/$/.rpm/'; }
	download() { dnf install -y --downloadonly "$@"; }
	fetch() { dnf install -y "$@"; }
	unpack() { rpm -U --replacefiles --replacepkgs "$@"; }
	erase() { rpm -e "$@"; }
	purge() { dnf remove -y 'zimbra-*'; }
	add_repository() {
		mkdir -p /etc/yum.repos.d
		printf '[zimbra]\nname=Zimbra\nbaseurl=%s\ngpgcheck=0\n' "$(<.repository)" >/etc/yum.repos.d/zimbra.repo
		dnf clean metadata
	}
fi

quit() { # CODE TEXT
	echo "$2"
	exit "$1"
}

# askYN QUESTION DEFAULT: sets $response. The end of the input gives the default. The files of
# util/modules know both names.
askYN() {
	response=
	until [[ $response == yes || $response == no ]]; do
		printf '\n%s [%s] ' "$1" "$2"
		read -r response
		response=${response:-$2}
		case ${response,,} in
		y | yes) response=yes ;;
		n | no) response=no ;;
		esac
	done
}

agrees() {
	askYN "$@"
	[ "$response" = yes ]
}

had() {
	[ -n "${before[$1]:-}" ]
}

# Whether the file is for this OS release, or for any.
fits_platform() {
	# shellcheck source=/dev/null
	[ ! -s "$1" ] || grep -qx "$(. /etc/os-release && echo "${ID^^}${VERSION_ID%%.*}_64")" "$1"
}

build_of() { # VERSION
	local rest=${1#*GA?}
	echo "${rest%%.*}"
}

note() {
	printf '%(%s)T: %s\n' -1 "$*" >>$home/.install_history
}

read_options() {
	while [ $# -gt 0 ]; do
		case $1 in
		-s | --softwareonly) SOFTWAREONLY=yes ;;
		-u | --uninstall) uninstall=true ;;
		-r | --restore) restore_from=$2 && shift ;;
		--force-upgrade) force=true ;;
		--skip-ng-check) check_ng=false ;;
		--skip-upgrade-check) check_ldap=false ;;
		-x | --skipspacecheck | --platform-override | --skip-activation-check) ;;
		*) quit 0 "ERROR: unknown option $1" ;;
		esac
		shift
	done
}

# Only the package database counts, not the files.
check_existing() {
	local name
	for name in $DEFAULT_PACKAGES; do
		! had "$name" || [ "$name" = zimbra-memcached ] || found=true
	done
	$found && ! $uninstall || return 0
	printf '%s\n' "${old_version%?GA*}" "${new_version%?GA*}" | sort -CV || quit 1 "A downgrade is not supported."
	if $check_ldap && [ $SOFTWAREONLY = no ]; then
		[ -e $home/common/lib/libssl ] && fits_platform $PERL_MODULE &&
			grep -qs '<key ' $home/conf/localconfig.xml ||
			quit 1 "Error: no TLS connection to the ldap masters. Check the certificates."
	fi
	! { $check_ng && had zimbra-drive; } || quit 1 "NG Modules would be deleted. To allow that: --skip-ng-check"
}

check_database() {
	had zimbra-store || return 0
	agrees "Do you want to verify message store database integrity?" Y || return 0
	grep -qs '<key ' $home/conf/localconfig.xml && [ ! -e /run/lab/database-damaged ] && fits_platform $PERL_MODULE ||
		quit 0 "The database is damaged, or does not start."
}

choose_upgrade_or_wipe() {
	if $found || $force; then
		until agrees "Do you wish to upgrade?" Y; do
			! agrees "Exit now?" Y || exit 1
			agrees "Delete users/mail?" N && wipe=true && return
		done
		upgrade=true
	elif [ -z "$(ls -d $home/{db,bin/zmcontrol,redolog,index,store,conf/localconfig.xml,data} 2>/dev/null)" ] ||
		agrees "Would you like to delete $home before installing?" N; then
		wipe=true
	fi
}

# .contents has a line for each package on offer: its name, and the packages that it needs.
choose_packages() {
	local name default=Y
	! $upgrade || default=N
	for name in $DEFAULT_PACKAGES; do
		[ "$name" != zimbra-core ] && [ -n "${needs[$name]+offered}" ] || continue
		if { $upgrade && had "$name"; } || agrees "Install $name" $default; then
			chosen+=("$name")
		fi
	done
}

# At the end of its input the original repeats the two questions forever.
confirm() {
	for _ in {1..100}; do
		! agrees "The system will be modified.  Continue?" N || return 0
		! agrees "Exit?" N || break
	done
	quit 1 "Nothing was changed."
}

remove_existing() {
	if $found; then
		su - zimbra -c "$home/bin/zmcontrol shutdown"
		pkill -KILL -u zimbra -P 1
		if $upgrade && ! $force && [ "$(build_of "$old_version")" != "$(build_of "$new_version")" ]; then
			! had zimbra-drive || erase zimbra-drive
			erase zimbra-patch
		else
			echo "Removing existing packages"
			purge || exit 1
		fi
		rm -rf $home/jetty/webapps/service
	fi
	if $wipe; then
		echo "Removing $home"
		find $home -mindepth 1 -maxdepth 1 ! -name '.*' ! -name lost+found -exec rm -rf {} +
	fi
}

install_packages() {
	local role name file names=() files=() remote=() verb=INSTALLED
	for role in "${chosen[@]}"; do
		for name in ${needs[$role]} "$role"; do
			names+=("$name")
			if file=$(compgen -G "packages/${name}[_-][0-9]*"); then files+=("$file"); else remote+=("$name"); fi
		done
	done
	echo "Installing packages"
	download "${remote[@]}" || quit 1 "The download failed. Nothing was changed."
	! $upgrade || $force || cp -f $home/conf/localconfig.xml $saved/
	remove_existing
	fetch "${remote[@]}" && unpack "${files[@]}" || quit 1 "ERROR: the packages could not be installed."
	if [ ! -e .open-source ] && fetch zimbra-patch; then
		names+=(zimbra-patch)
	else
		echo "Continuing without the patch."
	fi
	! $upgrade || verb=UPGRADED
	for file in $(file_names "${names[@]}"); do
		note $verb "$file"
	done
}

for module in ./util/modules/*sh; do
	# shellcheck source=/dev/null
	[ ! -e "$module" ] || . "$module"
done
read_options "$@"
declare -A before needs
while read -r name rest; do before[$name]=$rest; done < <(versions)
while read -r name rest; do needs[$name]=$rest; done <.contents
old_version=${before["zimbra-core"]:-} new_version=$(<.version)
mkdir -p $saved
check_existing
if $uninstall; then
	agrees "Completely remove existing installation?" N && found=true wipe=true remove_existing
	exit 1
fi
agrees "Do you agree with the terms of the software license agreement?" N || exit 0
[[ $(hostname --fqdn) == *.* ]] || quit 1 "ERROR: /etc/hosts has no fully qualified name for this machine"
check_database
! agrees "Use Zimbra's package repository" Y || add_repository </dev/null || exit 1
choose_upgrade_or_wipe
choose_packages
fits_platform .BUILD_PLATFORM || quit 1 "The packages are for another platform."
confirm

note INSTALL SESSION START
install_packages </dev/null
note INSTALL SESSION COMPLETE
! $upgrade || [ ! -f "$restore_from/localconfig.xml" ] || cp -f "$restore_from/localconfig.xml" $home/conf/
[ $SOFTWAREONLY = yes ] || $home/libexec/zmsetup.pl
