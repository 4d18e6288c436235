# SPDX-License-Identifier: GPL-2.0-or-later
"""Two nodes with the stand-in for DRBD, and the DRBD driver on them."""
