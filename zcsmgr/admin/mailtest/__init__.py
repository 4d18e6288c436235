# SPDX-License-Identifier: GPL-2.0-or-later
"""The mails of `zcsmgr crash-test --mailbox`."""
