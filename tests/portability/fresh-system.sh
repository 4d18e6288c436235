# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154
# A fresh Debian in a folder, for tests/portability/platforms and tests/bench/first-hour. They define fail(), and:
#     suite: the release; root: the folder; project: the working directory in there; out: for logs

# in_namespaces ARGUMENT...: runs the calling script again, with "inside" before the arguments, and exits.
# Its namespaces take mounts and processes with them, however the script ends.
in_namespaces() {
	[ "$(id -u)" -eq 0 ] || fail "run it as root (sudo $0)"
	mkdir -p "$root"
	exec 9>"$out/lock"
	flock 9
	setpriv --pdeathsig KILL unshare --mount --pid --fork --kill-child --mount-proc \
		"$0" inside "$@" </dev/null 9>&- &
	inside=$!
	trap 'kill -KILL "$inside"; exit 130' INT TERM HUP
	wait "$inside"
	exit
}

# in_root SECONDS COMMAND...: in the project's folder there; what it says is shown if it fails. Not by
# chroot: whoever enters a namespace that was made in there must find the same root.
in_root() {
	local seconds=$1
	shift
	timeout -s KILL "$seconds" /usr/bin/env -i HOME=/root LANG=C.UTF-8 TERM=dumb \
		CMAKE_BUILD_PARALLEL_LEVEL="$(nproc)" DEBIAN_FRONTEND=noninteractive \
		PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
		unshare --mount sh -ec 'cd "$1"; pivot_root . mnt; cd "$2"; umount -l /mnt; shift 2; exec "$@"' \
		sh "$root" "$project" "$@" >"$out/log" 2>&1 || {
		tail -n 200 "$out/log" >&2
		fail "failed, or took more than $seconds s: $*"
	}
}

# bootstrap [OPTION OF mmdebstrap...]: from the distribution's own mirror.
# Updates are left out: those of an old release are not kept for long.
bootstrap() {
	local id codename mirror options=$out/apt.conf
	# shellcheck source=/dev/null
	read -r id codename < <(. /etc/os-release && echo "${ID^} $VERSION_CODENAME")
	mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' "Origin: $id" \
		"Release: $codename" | head -n 1)
	[ -n "$mirror" ] || fail "apt's sources name no mirror of $id $codename"
	{
		apt-config dump Acquire | grep -v '^Acquire "";'
		echo 'APT::Sandbox::User "root"; Acquire::Retries "3";'
	} >"$options"
	timeout -s KILL 600 mmdebstrap --quiet --variant=minbase --mode=root \
		--aptopt="$options" --dpkgopt=force-unsafe-io "$@" "$suite" "$root" "$mirror" >&2 ||
		fail "no system of $suite could be made"
	echo 'APT::Get::Assume-Yes "true";' >"$root/etc/apt/apt.conf.d/yes"
	printf 'path-exclude=/usr/share/%s/*\n' man locale >"$root/etc/dpkg/dpkg.cfg.d/lean"
	printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" # it starts no service
	chmod 755 "$root/usr/sbin/policy-rc.d"
}

mount_root() {
	mount -t proc proc "$root/proc"
	mount --rbind /sys "$root/sys"
	mount --rbind /dev "$root/dev"
	mount -t tmpfs tmpfs "$root/run"
	mkdir "$root/run/lock" # /var/lock leads there
	cp -L /etc/resolv.conf "$root/etc/resolv.conf"
}
