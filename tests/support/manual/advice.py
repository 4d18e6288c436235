# SPDX-License-Identifier: GPL-2.0-or-later
"""Takes the advised commands out of a message, so that a test runs what an administrator would paste."""

import re


def commands(text):
    return re.findall(r"`(.*?)`", text)


def script(text):
    return "\n".join(commands(text))
