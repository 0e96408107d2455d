"""What a reader does on a live page."""

import json

from support import Browser, wait_for


class LiveBrowser(Browser):
    loads = 0

    def _record(self, event, parameters):
        super()._record(event, parameters)
        if event == "Page.loadEventFired":
            self.loads += 1

    def navigate_by(self, action):
        before = self.loads
        action()
        # A script fails in a page that is being left, so another call collects the events.
        wait_for(lambda: self.call("Browser.getVersion") and self.loads > before, "no page loaded")

    def until_ready(self):
        is_ready = "document.querySelector('#touches button, .sides') && !$('tools').hidden"
        self.until(is_ready, seconds=120)

    def until_text(self, selector, text):
        element = f"document.querySelector({json.dumps(selector)})"
        self.until(f"{element}?.textContent.includes({json.dumps(text)})", seconds=60)

    def reload(self):
        self.navigate_by(lambda: self.call("Page.reload"))
        self.until_ready()

    def follow(self, link):
        self.navigate_by(lambda: self.scroll_and_click(link))

    def scroll_and_click(self, selector):
        self.run(f"document.querySelector({json.dumps(selector)}).scrollIntoView({{block: 'end'}})")
        self.click(selector)

    def forget_sessions(self):
        # Leaving the page would save the open session again.
        self.run("window.leaveCluster?.(); localStorage.clear()")

    def examine(self, node):
        self.click(f"#touches [value='{node}']")

    def act(self, node, command):
        """Presses the node's button for a command."""
        self.examine(node)
        self.click(f"#actions [value='{command}']")

    def enter(self, command):
        # A lesson has no command line until the reader takes over.
        self.run("if (!$('command').checkVisibility()) $('take').click()")
        self.run("$('command').focus(); $('command').select()")
        self.call("Input.insertText", text=command)
        self.press("Enter")

    def copied_script(self):
        self.run("$('copy').click()")
        return self.run("$('session').value")

    def commands(self):
        """The session's inputs, without their steps."""
        lines = self.copied_script().splitlines()[2:-1]
        return [line.split("  #")[0].split(" ", 1)[1] for line in lines]
