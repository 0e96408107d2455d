"""What a reader does on a page that has the program's screen."""

import contextlib
import functools
import http.server
import json
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from support import Browser, wait_for

# In seconds. Other tests may be compiling on the same cores.
PATIENCE = 60
SCREEN = "(typeof takeOver === 'undefined' ? playground : takeOver).screen"
SCREEN_TEXT = f"""(() => {{
  const {{ cells = [], columns }} = {SCREEN}.display.shown ?? {{}};
  let text = '';
  for (let index = 0; 4 * index < cells.length; index++) {{
    const hasWidth = cells[4 * index + 3] >> 8;
    if (hasWidth) text += String.fromCodePoint(cells[4 * index]);
    if ((index + 1) % columns === 0) text += '\\n';
  }}
  return text;
}})()"""
IS_IDLE = f"!{SCREEN}.attempt && {SCREEN}.loop?.isRunning && !{SCREEN}.loop.program.isBusy"


@contextlib.contextmanager
def serving(folder: Path) -> Iterator[str]:
    """Serves a folder on this machine, and gives its address."""
    files = functools.partial(http.server.SimpleHTTPRequestHandler, directory=folder)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


class LiveBrowser(Browser):
    loads = 0
    dialogs = 0

    def _record(self, event: str, parameters: dict) -> None:
        # The worker's script is part of the page.
        if not parameters.get("request", {}).get("url", "").startswith("blob:"):
            super()._record(event, parameters)
        if event == "Page.loadEventFired":
            self.loads += 1
        if event == "Page.javascriptDialogOpening":
            self.dialogs += 1
            accept = {"method": "Page.handleJavaScriptDialog", "params": {"accept": True}}
            self.socket.send(json.dumps({"id": 0, "sessionId": self.session, **accept}))

    def navigate_by(self, action: Callable[[], object]) -> None:
        before = self.loads
        action()
        # A script fails in a page that is being left, so another call collects the events.
        wait_for(lambda: self.call("Browser.getVersion") and self.loads > before, "no page loaded")

    def until_article(self) -> None:
        self.until("document.querySelector('#drawing .node') && !$('take').hidden", seconds=PATIENCE)

    def until_running(self) -> None:
        self.until(IS_IDLE, seconds=PATIENCE)

    def until_text(self, selector: str, text: str) -> None:
        self.until_it_says(lambda: self.text(selector), text)

    def screen(self) -> str:
        return self.run(SCREEN_TEXT)

    def until_screen(self, text: str) -> None:
        self.until_it_says(self.screen, text)

    def until_it_says(self, read: Callable[[], str], text: str) -> None:
        deadline = time.monotonic() + PATIENCE
        while text not in " ".join((shown := read()).split()):
            assert time.monotonic() < deadline, f"{text!r} is not in:\n{shown}"
            time.sleep(0.05)

    def open_session(self) -> dict:
        self.until_running()
        return self.run(f"{SCREEN}.session")

    def saved_recordings(self) -> list[str]:
        return self.run("savedSessions().map(({ recording }) => recording)")

    def reload(self) -> None:
        self.navigate_by(lambda: self.call("Page.reload"))
        self.until_running()

    def follow(self, link: str) -> None:
        self.navigate_by(lambda: self.scroll_and_click(link))

    def scroll_and_click(self, selector: str) -> None:
        self.run(f"document.querySelector({json.dumps(selector)}).scrollIntoView({{block: 'end'}})")
        self.click(selector)

    def forget_sessions(self) -> None:
        # Leaving the page would save the open session again.
        self.run(f"if (document.getElementById('screen')) {SCREEN}.close(), {SCREEN}.loop = null")
        self.run("localStorage.clear(); sessionStorage.clear()")

    def take_over(self) -> None:
        self.until_article()
        self.click("#take")
        self.until_running()

    def refusals_to_take_over(self) -> list[str]:
        """Takes over at every caption. The page refuses if the digests differ."""
        refusals = []
        for place in range(self.run("moments.length")):
            self.run(f"read({place}, {{ isJump: true }}); $('take').click()")
            self.until(f"!{SCREEN}.attempt", seconds=PATIENCE)
            if notice := self.text("#notice"):
                refusals.append(f"caption {place + 1}: {notice}")
            self.run("$('leave').click()")
        return refusals

    def enter(self, command: str) -> None:
        self.press(":")
        self.call("Input.insertText", text=command)
        self.press("Enter")
        self.until_running()

    def paste(self, text: str) -> None:
        self.run(f"""(() => {{
          const clipboardData = new DataTransfer();
          clipboardData.setData('text/plain', {json.dumps(text)});
          const event = new ClipboardEvent('paste', {{ clipboardData, bubbles: true }});
          document.activeElement.dispatchEvent(event);
        }})()""")

    def download(self, folder: Path) -> Path:
        self.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
        self.click("#download")
        wait_for(lambda: list(folder.glob("my-*.raft")), "nothing was downloaded")
        return next(folder.glob("my-*.raft"))

    def drop(self, file: Path) -> None:
        content = {"items": [], "files": [str(file)], "dragOperationsMask": 1}
        for kind in ("dragEnter", "dragOver", "drop"):
            self.call("Input.dispatchDragEvent", type=kind, x=200, y=200, data=content)

    def resize(self, width: int, height: int) -> None:
        self.call("Emulation.setTouchEmulationEnabled", enabled=False)
        super().resize(width, height)

    def use_phone(self, width: int = 390, height: int = 664) -> None:
        metrics = {"width": width, "height": height, "deviceScaleFactor": 3, "mobile": True}
        self.call("Emulation.setDeviceMetricsOverride", **metrics)
        self.call("Emulation.setTouchEmulationEnabled", enabled=True)

    def touch(self, x: float, y: float, until: Callable[[], object] = lambda: None) -> None:
        self.call("Input.dispatchTouchEvent", type="touchStart", touchPoints=[{"x": x, "y": y}])
        until()
        self.call("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[])

    def tap(self, selector: str) -> None:
        element = f"document.querySelector({json.dumps(selector)})"
        self.run(f"{element}.scrollIntoView({{block: 'nearest', inline: 'nearest'}})")
        box = self.bounds(selector)
        self.touch(box["left"] + box["width"] / 2, box["top"] + box["height"] / 2)

    def place_of(self, text: str) -> tuple[float, float]:
        """Where some text is on the screen, below the headline, in CSS pixels."""
        lines = self.screen().splitlines()
        row = next(row for row in range(2, len(lines)) if text in lines[row])
        box = self.bounds("#cells")
        x = box["left"] + box["width"] * (lines[row].index(text) + 0.5) / len(lines[row])
        return x, box["top"] + box["height"] * (row + 0.5) / len(lines)

    def button(self, label: str) -> str:
        """The selector of one of the program's buttons, once that is there."""
        buttons = "[...document.querySelectorAll('#short-menu:not([hidden]) button, #buttons button')]"
        found = f"{buttons}.find((one) => one.firstChild.textContent.startsWith({json.dumps(label)}))"
        self.until(found, seconds=PATIENCE)
        holder, key = self.run(f"[{found}.parentNode.id, {found}.dataset.key]")
        return f"#{holder} [data-key={json.dumps(key)}]"

    def mouse(self, kind: str, x: float, y: float, button: str = "left", count: int = 1) -> None:
        self.call("Input.dispatchMouseEvent", type=kind, x=x, y=y, button=button, clickCount=count)

    def click_at(self, x: float, y: float, button: str = "left", count: int = 1) -> None:
        self.mouse("mousePressed", x, y, button, count)
        self.mouse("mouseReleased", x, y, button, count)
