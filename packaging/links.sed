# SPDX-License-Identifier: GPL-2.0-or-later
# Turns the links of the source tree into those of the installed manual.
s,\]\((\.\./)+,](,g
s,\]\((docs/)?(dev/)?,](,g
s,\]\(conf/(alerts/)?,](examples/,g
s,\]\(packaging/changelog\),](changelog.gz),g
# A link to a file that is not installed there becomes plain text.
s,\[([^]]+)\]\((zcsmgr/|tests/|CONTRIBUTING|man\b)[^)]*\),\1,g
