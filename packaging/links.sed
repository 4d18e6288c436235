# SPDX-License-Identifier: GPL-2.0-or-later
# Turns the links of the source tree into those of the installed manual.
s,\]\(docs/,](,g
s,\]\(\.\./(README|SECURITY)\.md,](\1.md,g
s,\]\((\.\./)?conf/(alerts/)?,](examples/,g
