# SPDX-License-Identifier: GPL-2.0-or-later
"""The page of zcsmgr-web in a real browser. It needs the package chromium, which takes minutes to
install, so tests/run leaves it out:

    apt install --no-install-recommends chromium
    cd tests/browser && /usr/bin/python3 -m pytest -q -p no:cacheprovider

The pictures that it takes are in build-browser/: look at them after a change of the page."""
import pathlib
import sys

import pytest

from chromium import Browser

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "cli"))

import situations  # noqa: E402
from test_web import HOSTILE, Web, daemon, spoil, web  # noqa: E402,F401

PICTURES = HERE.parents[1] / "build-browser"
LOOKS = {
    "phone": {"width": 390, "height": 844, "scale": 2},
    "phone-dark": {"width": 390, "height": 844, "scale": 2, "scheme": "dark"},
    "desk": {"width": 1200, "height": 800},
    "desk-dark": {"width": 1200, "height": 800, "scheme": "dark"},
    "paper": {"width": 760, "height": 1000, "media": "print"},
}


@pytest.fixture(scope="module")
def chromium():
    PICTURES.mkdir(exist_ok=True)
    with Browser() as opened:
        yield opened


@pytest.fixture
def browser(chromium, web):
    """It leaves the page before that goes."""
    yield chromium
    chromium.open("about:blank")
    chromium.complaints.clear()


@pytest.mark.parametrize("look", LOOKS)
@pytest.mark.parametrize("name", situations.ALL)
def test_all_of_it_fits_on_the_screen(browser, daemon, web, name, look):
    daemon.status = situations.ALL[name]()
    browser.look_like(**LOOKS[look])
    browser.open(f"http://127.0.0.1:{web.port}/")
    browser.photograph(PICTURES / f"{name}-{look}.png")
    assert browser.evaluate("document.documentElement.scrollWidth") <= LOOKS[look]["width"]
    assert browser.complaints == []


def test_what_others_write_does_nothing(browser, daemon, web):
    daemon.status = spoil(situations.split())
    browser.open(f"http://127.0.0.1:{web.port}/")
    assert HOSTILE.split(" ")[0] in browser.evaluate("document.body.textContent")
    assert browser.evaluate("document.scripts.length") == 1
    assert browser.complaints == []


def test_it_refreshes_itself_and_says_when_it_cannot(browser, daemon, web):
    def begins(text):
        return f"document.querySelector('.verdict h2').textContent.startsWith('{text}')"

    browser.look_like(**LOOKS["phone"])
    browser.open(f"http://127.0.0.1:{web.port}/")
    browser.evaluate("document.body.id = 'same'")
    daemon.status = situations.starting()
    browser.until(begins("zimbra: DOWN"))
    web.process.terminate()
    web.process.wait()
    browser.until("!document.getElementById('lost').hidden")
    browser.photograph(PICTURES / "lost-phone.png")
    daemon.status = situations.healthy()
    again = Web(daemon.path, "--port", str(web.port))
    browser.until("document.getElementById('lost').hidden")
    browser.until(begins("zimbra: OK on astapor"))
    assert browser.evaluate("document.body.id") == "same", "it was loaded anew"
    browser.open("about:blank")
    again.close()


def test_without_scripts_it_is_loaded_anew(browser, daemon, web):
    browser.call("Emulation.setScriptExecutionDisabled", value=True)
    browser.open(f"http://127.0.0.1:{web.port}/")
    daemon.status = situations.starting()
    browser.until("document.title === 'zimbra: DOWN'")
    browser.call("Emulation.setScriptExecutionDisabled", value=False)
