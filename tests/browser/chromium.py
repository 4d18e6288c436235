# SPDX-License-Identifier: GPL-2.0-or-later
"""Headless Chromium, controlled over a pipe (the Chrome DevTools Protocol)."""
from __future__ import annotations

import base64
import json
import os
import pathlib
import select
import shutil
import subprocess
import tempfile
import time
from typing import Any

from support.waiting import until

DEADLINE_S = 60


class Browser:
    """One page. Use it in a `with`."""

    def __init__(self) -> None:
        self.folder = tempfile.mkdtemp(prefix="zcsmgr-chromium-")
        theirs_in, ours_out = os.pipe()
        ours_in, theirs_out = os.pipe()
        # It reads from descriptor 3 and writes to 4.
        self.process = subprocess.Popen(
            ["bash", "-c", f'exec 3<&{theirs_in} 4>&{theirs_out} "$@"', "bash", "chromium", "--headless=new",
             "--disable-lcd-text", "--disable-gpu", "--hide-scrollbars", "--no-first-run", "--disable-quic",
             "--disable-background-networking", "--disable-component-update", "--disable-sync",
             *(["--no-sandbox"] if os.geteuid() == 0 else []),
             "--remote-debugging-pipe", f"--user-data-dir={self.folder}", "about:blank"],
            pass_fds=(theirs_in, theirs_out), stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL, start_new_session=True)
        os.close(theirs_in)
        os.close(theirs_out)
        self.pipe_in, self.pipe_out = ours_in, ours_out
        self.waiting = b""
        self.last_id = 0
        self.session: str | None = None
        self.complaints: list[str] = []
        target = self.call("Target.createTarget", url="about:blank")["targetId"]
        self.session = self.call("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]
        for domain in "Page", "Runtime", "Log":
            self.call(f"{domain}.enable")

    def __enter__(self) -> Browser:
        return self

    def __exit__(self, *_: object) -> None:
        os.close(self.pipe_out)  # upon which it ends
        try:
            self.process.wait(DEADLINE_S)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait()
        os.close(self.pipe_in)
        shutil.rmtree(self.folder, ignore_errors=True)

    def receive(self, deadline: float) -> dict[str, Any]:
        while b"\0" not in self.waiting:
            left = deadline - time.monotonic()
            if left <= 0 or not select.select([self.pipe_in], [], [], left)[0]:
                raise TimeoutError("Chromium does not answer")
            data = os.read(self.pipe_in, 1 << 20)
            if not data:
                raise ConnectionError("Chromium has ended; is the package chromium installed?")
            self.waiting += data
        line, self.waiting = self.waiting.split(b"\0", 1)
        message: dict[str, Any] = json.loads(line)
        if message.get("method") == "Log.entryAdded":
            self.complaints.append(message["params"]["entry"]["text"])
        if message.get("method") == "Runtime.exceptionThrown":
            self.complaints.append(json.dumps(message["params"]["exceptionDetails"]))
        return message

    def call(self, method: str, **parameters: Any) -> dict[str, Any]:
        self.last_id += 1
        message = {"id": self.last_id, "method": method, "params": parameters}
        if self.session:
            message["sessionId"] = self.session
        os.write(self.pipe_out, json.dumps(message).encode() + b"\0")
        deadline = time.monotonic() + DEADLINE_S
        while (answer := self.receive(deadline)).get("id") != self.last_id:
            pass
        if "error" in answer:
            raise RuntimeError(f"{method}: {answer['error']}")
        result: dict[str, Any] = answer["result"]
        return result

    # ---- what a person does ---------------------------------------------------------------------

    def look_like(self, width: int, height: int, scheme: str = "light", media: str = "screen",
                  scale: int = 1) -> None:
        """A phone has less than 500 pixels, and scale 2 or 3."""
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height,
                  deviceScaleFactor=scale, mobile=width < 500)
        self.call("Emulation.setEmulatedMedia", media=media,
                  features=[{"name": "prefers-color-scheme", "value": scheme}])

    def open(self, url: str) -> None:
        self.call("Page.navigate", url=url)
        self.until(f"document.readyState === 'complete' && location.href === '{url}'")

    def click(self, selector: str) -> None:
        box = self.evaluate(f"""(element => {{
            element.scrollIntoView({{block: "center"}});
            return element.getClientRects()[0].toJSON();
        }})(document.querySelector('{selector}'))""")
        for kind in "mousePressed", "mouseReleased":
            self.call("Input.dispatchMouseEvent", type=kind, button="left", clickCount=1,
                      x=box["x"] + box["width"] / 2, y=box["y"] + box["height"] / 2)

    def evaluate(self, expression: str) -> Any:
        answer = self.call("Runtime.evaluate", expression=expression, returnByValue=True)
        if "exceptionDetails" in answer:
            raise RuntimeError(f"{expression}: {answer['exceptionDetails']}")
        return answer["result"].get("value")

    def until(self, expression: str) -> None:
        until(expression, lambda: self.evaluate(expression), DEADLINE_S, 0.05)

    def photograph(self, path: pathlib.Path) -> None:
        """All of the page, also what is below the window."""
        size = self.call("Page.getLayoutMetrics")["cssContentSize"]
        picture = self.call("Page.captureScreenshot", captureBeyondViewport=True, format="png",
                            clip=size | {"x": 0, "y": 0, "scale": 1})
        path.write_bytes(base64.b64decode(picture["data"]))
