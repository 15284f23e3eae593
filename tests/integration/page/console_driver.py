"""Uses the dashboard's pages and dialogs by their visible text."""

import json
import re
import subprocess
import urllib.parse

from browser import DESKTOP
from page_check import BALLAST, FOLDER, NAME, InBrowser, ballast

# A page that took this for markup would not show it, and the browser would log a policy violation.
HOSTILE = "<img src=x onerror=alert(1)>\"'&amp;/?#%+"
AS_TEXT = re.escape(HOSTILE)
SCOPE = "const scope = document.querySelector('dialog[open]') ?? document.getElementById('console');"


def ask(command, *words):
    return json.loads(ballast(command, *words, "-o", "json"))


def kcat(*words):
    settings = ballast("client-config --listener clients")
    return ["kcat", "-q", "-b", re.search("bootstrap.servers=(.*)", settings)[1], *words]


def produce(topic, lines, *words):
    subprocess.run(kcat("-P", "-t", topic, "-p", "0", *words), input="\n".join(lines), text=True, check=True)


class ConsoleDriver(InBrowser):
    # The coordinator cuts the event stream of a login that has ended.
    expected_errors = (
        "Failed to load resource: the server responded with a status of",
        "/v1/events - Failed to load resource: net::ERR_INCOMPLETE_CHUNKED_ENCODING",
    )

    def log_in(self, token=None):
        words = [BALLAST, "dashboard", "--name", NAME, "--dir", FOLDER, *(["--token-stdin"] if token else [])]
        self.browser.view(DESKTOP)
        self.browser.driver.get(subprocess.check_output(words, input=token, text=True).strip())
        self.browser.wait("a login", "return document.querySelector('nav > span')?.textContent")

    def open(self, page, **query):
        self.browser.run("document.querySelector('dialog[open]')?.close(); location.hash = '/none'")
        self.see("There is no such page")
        self.browser.run("location.hash = arguments[0]", f"/{page}?{urllib.parse.urlencode(query)}")
        self.see("There is no such page|Loading…", shown=False)

    def see(self, pattern, shown=True, limit=40):
        script = (
            "return new RegExp(arguments[0]).test(scope.innerText.replace(/\\s+/g, ' ')) === arguments[1]"
        )
        self.browser.wait(f"{pattern} is shown: {shown}", SCOPE + script, pattern, shown, limit=limit)

    def click(self, label, row=""):
        script = """const all = [...scope.querySelectorAll('a, button')].filter((one) =>
            one.textContent.startsWith(arguments[0]) &&
            (one.closest('tr')?.innerText ?? '').includes(arguments[1]));
          const found = all.find((one) => one.textContent === arguments[0]) ?? all[0];
          found?.click();
          return Boolean(found)"""
        self.browser.wait(f"the button {label}", SCOPE + script, label, row, limit=20)

    def fill(self, **values):
        script = """const field = scope.querySelector(`[name=${arguments[0]}], [type=${arguments[0]}]`);
          if (!field) return false;
          field.value = arguments[1];
          return field.dispatchEvent(new Event('input', {bubbles: true}))"""
        for name, value in values.items():
            self.browser.wait(f"the field {name}", SCOPE + script, name, value, limit=20)

    def preview(self, says, **values):
        self.fill(**values)
        self.click("Preview")
        self.see(says)

    def can_confirm(self):
        return self.browser.run(
            SCOPE + "return !!scope.querySelector('.preview form > [aria-disabled=false]')"
        )

    def confirm(self, typed=None, says=None):
        self.browser.wait(
            "a preview", SCOPE + "return !!scope.querySelector('.preview form > button')", limit=20
        )
        if typed:
            self.fill(confirm=typed + "x")
            self.assertFalse(self.can_confirm())
            self.fill(confirm=typed)
        self.browser.run(SCOPE + "scope.querySelector('.preview form > button').click()")
        if says:
            self.see(says)
            self.click("Close")
        self.browser.wait("a closed dialog", "return !document.querySelector('dialog[open]')", limit=20)

    def status(self, path, method="GET", is_page=True):
        script = """const [path, method, isPage] = arguments;
          const headers = isPage ? {'X-Ballast': pageSecret(), 'Content-Type': 'application/json'} : {};
          const body = method === 'POST' ? '{}' : null;
          return fetch(path, {method, headers, body}).then((response) => response.status)"""
        return self.browser.run(script, path, method, is_page)

    def tearDown(self):
        self.check_console(*self.expected_errors)
        super().tearDown()
