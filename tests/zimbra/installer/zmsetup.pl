#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# Runs the test's own setup, and writes the history as Zimbra's does: not at all if it has configured
# this version before, on any platform.
history=/opt/zimbra/.install_history

last_core() {
	grep -ao 'zimbra-core[_-][0-9].*' | sed -E '$!d; s/\.[A-Z]+[0-9]+[._]64.*//' # A power failure leaves NUL bytes.
}

note() {
	[ "$installed" = "$configured" ] || printf '%(%s)T: %s\n' -1 "$*" >>$history
}

installed=$(last_core <$history)
configured=$(tac $history | sed -n '/CONFIGURED END/,$p' | tac | last_core)
note CONFIG SESSION START
note CONFIGURED BEGIN
/opt/zimbra/libexec/configure || exit
note CONFIGURED END
note CONFIG SESSION COMPLETE
echo "Configuration complete"
