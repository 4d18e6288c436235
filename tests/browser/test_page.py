# SPDX-License-Identifier: GPL-2.0-or-later
"""The page of zcsmgr-web in a real browser. It needs the package chromium, which takes minutes to
install, so tests/run leaves it out:

    apt install --no-install-recommends chromium
    cd tests/browser && /usr/bin/python3 -m pytest -q -p no:cacheprovider

The pictures that it takes are in build-browser/: look at them after a change of the page."""
import contextlib
import pathlib

import pytest

from support.cli import situations, web_clusters
from support.cli.status_page import HOSTILE, Daemon, Web, daemon, spoil, web  # noqa: F401
from support.paths import SOURCE

from chromium import Browser

PICTURES = SOURCE / "build-browser"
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


@pytest.mark.parametrize("look", ["phone", "desk"])
@pytest.mark.parametrize("count", [1, 32])
@pytest.mark.parametrize("name", web_clusters.ALL)
def test_the_worst_is_on_the_first_screen(browser: Browser, daemon: Daemon, web: Web, name: str,
                                          count: int, look: str) -> None:
    daemon.status, daemon.records = web_clusters.ALL[name](count)
    browser.look_like(**LOOKS[look])
    browser.open(f"http://braavos.localhost:{web.port}/")  # Chromium resolves it to loopback
    assert browser.evaluate("document.links[0].href") == f"http://astapor.localhost:{web.port}/"
    browser.photograph(PICTURES / f"{name}-{count}-{look}.png")
    assert browser.evaluate("document.documentElement.scrollWidth") <= LOOKS[look]["width"]
    worst = "#banner" if name == "healthy" else "#problems li"
    assert browser.evaluate(f"document.querySelector('{worst}').getBoundingClientRect().bottom") < 400
    assert browser.complaints == []


def test_a_selected_command_does_not_stop_the_refresh(browser: Browser, daemon: Daemon, web: Web) -> None:
    daemon.status, _ = web_clusters.broken(32)
    browser.look_like(**LOOKS["desk"])
    browser.open(f"http://127.0.0.1:{web.port}/")
    browser.click("#service-mail30 summary")
    browser.click("#service-zimbra summary")
    browser.click("#problems code")
    assert browser.evaluate("getSelection().toString()") == "zcsmgr cleanup mail30"

    daemon.status["services"][7]["users"]["state"] = "unknown"
    browser.until("document.getElementById('banner').textContent.includes('1 UNKNOWN')")
    assert browser.evaluate("getSelection().toString()") == "zcsmgr cleanup mail30"
    assert browser.evaluate("[...document.querySelectorAll('[open]')].map(row => row.id)") == [
        "service-mail7", "service-zimbra"]

    daemon.status["attention"][0]["text"] = "mail30: run `zcsmgr fence astapor`"
    browser.until("document.querySelector('#problems code').textContent === 'zcsmgr fence astapor'")
    assert browser.evaluate("getSelection().toString()") == ""


def test_it_refreshes_with_a_password_in_its_url(browser: Browser, daemon: Daemon,
                                                 tmp_path: pathlib.Path) -> None:
    (tmp_path / "password").write_text("night:watch\n")
    with contextlib.closing(Web(daemon.path, "--password", tmp_path / "password")) as guarded:
        browser.call("Page.navigate", url=f"http://night:watch@127.0.0.1:{guarded.port}/")
        browser.until("document.title === 'zimbra: OK on astapor'")
        daemon.status = situations.starting()
        browser.until("document.title !== 'zimbra: OK on astapor'")
        assert browser.evaluate("document.title") == "zimbra: DOWN"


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
