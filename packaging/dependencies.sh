# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Reads the file `dependencies`. Sourced by packaging/build, packaging/tarball and tests/install.
dependencies_file=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/dependencies

# dependencies deb|rpm KIND...: prints them, one on each line.
dependencies() {
	awk -F '  +' -v format="$1" -v kinds=" ${*:2} " '
		{ name = format == "deb" ? $2 : $3 }
		NF == 3 && index(kinds, " " $1 " ") && name != "-" { print name }' "$dependencies_file"
}

# missing PACKAGE...: prints the Debian packages that are not installed.
missing() {
	comm -13 \
		<(dpkg-query --show --showformat='${db:Status-Abbrev} ${Package}\n' "$@" 2>/dev/null |
			sed -n 's/^[ih]i  *//p' | sort -u) \
		<(printf '%s\n' "$@" | sort -u)
}
