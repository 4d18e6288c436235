# SPDX-License-Identifier: GPL-2.0-or-later
"""What every verb needs: the terminal, hosts, plans and their records."""
