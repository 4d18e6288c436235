# SPDX-License-Identifier: GPL-2.0-or-later
"""All Python code that tests share. Tests import it from here, and never from each other.

pytest finds the package through tests/conftest.py. A script finds it through the link `support` in its own
folder. Importing the package also makes the product's modules in zcsmgr/admin importable."""

import sys

from support.paths import SOURCE

sys.path.append(str(SOURCE / "zcsmgr" / "admin"))
