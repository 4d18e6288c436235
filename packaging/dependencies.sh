# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# The build dependencies on Debian and Ubuntu. Sourced by packaging/build and tests/install.

# shellcheck disable=SC2034
build_dependencies=(
	gcc libc6-dev cmake ninja-build pkg-config dpkg-dev file
	libcpg-dev libquorum-dev libvotequorum-dev libcmap-dev libqb-dev
	libmount-dev libconfig-dev libjansson-dev libmnl-dev libexpat1-dev libsystemd-dev
	libmicrohttpd-dev
)

# missing PACKAGE...: prints those that are not installed.
missing() {
	comm -13 \
		<(dpkg-query --show --showformat='${db:Status-Abbrev} ${Package}\n' "$@" 2>/dev/null |
			sed -n 's/^[ih]i  *//p' | sort -u) \
		<(printf '%s\n' "$@" | sort -u)
}
