# SPDX-License-Identifier: GPL-2.0-or-later
"""One module or package for each verb. main.py has the table."""
