# SPDX-License-Identifier: GPL-2.0-or-later
"""A real systemd in a namespace."""
