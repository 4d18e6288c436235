# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr recover-split-brain` saves what only one replica has, and `zcsmgr recover-mail` delivers the mail
among it again. split_brain.py and recover_mail.py have the two sequences."""
