"""Reads a preview from a dialog and from the CLI's dry run as the same list of lines."""

import re
import subprocess

from console_driver import SCOPE, ConsoleDriver
from page_check import BALLAST, FOLDER, NAME

# It turns the pages of each table, and returns null until the dialog has its answer.
DIALOG_LINES = (
    SCOPE
    + """
  const status = scope.querySelector('[role=status]');
  if (!status?.innerText.trim() || status.innerText.includes('Waiting for the coordinator')) return null;
  return (async () => {
    const texts = (root, selector) => [...root.querySelectorAll(selector)].map((one) => one.innerText);
    const lines = texts(status, 'h3, .note, li, tr');
    for (const pager of status.querySelectorAll('.pager')) {
      const next = pager.querySelectorAll('button')[1];
      while (next.ariaDisabled === 'false') {
        next.click();
        await new Promise(requestAnimationFrame);
        lines.push(...texts(pager.previousElementSibling, 'tbody tr'));
      }
    }
    return lines;
  })();"""
)
# Each reader has its own words around the coordinator's text.
REWRITES = [
    (r"`| --(name|dir) [^\s`]+", ""),
    (r"^(error|refused|needs (--[a-z-]+|“.*?”)): ", "refused: "),
    (r"only the cli and the api can go ahead anyway\.$", ""),
    (r" without a terminal, add --[a-z-]+( and --[a-z-]+)*\.$", ""),
    (r"^warning: this may lose records", "this may lose records"),
    (r"^\d+\. ", ""),
    (r"^(warning|refused): (--set )?\S+: (?=kafka\.\S+: )", r"\1: "),
    (r"; [^;]*(--[a-z]|“)[^;]*$", ""),
    # The canary keeps writing, and the brokers measure their traffic again.
    (r"not measured|[\d.]+ (bytes?|[kmg]?i?b)\b(/s)?( -> [\d.]+ (bytes?|[kmg]?i?b)(/s)?)?", "SIZE"),
    (r"\d+% to \d+%", "RANGE"),
]
OWN_LINES = (
    r"next: |refused: nothing was changed: |(topic|group) \S+ would be (altered|reset|deleted|truncated)"
)


def normalized(lines):
    found = []
    for line in lines:
        text = " ".join(line.lower().split())
        for pattern, replacement in REWRITES:
            text = re.sub(pattern, replacement, text).strip()
        if text and not re.match(OWN_LINES, text):
            found.append(text)
    return sorted(set(found))


def dry_run(*words):
    """Returns the exit code and the lines. A text that goes on in indented lines is one line."""
    command = [BALLAST, *words, "--dry-run", "--name", NAME, "--dir", FOLDER]
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    errors = re.sub(r"(\([A-Z_]+\))\n  ", r"\1\nrefused: ", done.stderr)
    return done.returncode, re.sub(r"\n  (?!\d+\. )", " ", done.stdout + errors).splitlines()


class PreviewDriver(ConsoleDriver):
    compared = set()

    def dialog_lines(self, place, label, row="", **values):
        self.open(*place[:1], **({"name": place[1]} if len(place) > 1 else {}))
        self.click(label, row)
        if self.browser.run(SCOPE + "return !!scope.querySelector('.fields')"):
            self.fill(**values)
            self.click("Preview")
        self.browser.wait("a preview", DIALOG_LINES.split("return (async")[0] + "return true", limit=60)
        return self.browser.run(DIALOG_LINES)

    def compare(self, variant, says, place, label, command, row="", **values):
        """`variant` is harmless, harmful, refused or empty. Both previews must match `says`."""
        with self.subTest(label=label, variant=variant, command=command):
            code, printed = dry_run(*(command.split() if isinstance(command, str) else command))
            shown = self.dialog_lines(place, label, row, **values)
            self.assertEqual(normalized(shown), normalized(printed))
            for lines in (shown, printed):
                self.assertRegex(" ".join(" ".join(lines).split()), "(?i)" + says)
            without_commands = re.sub(r"`.*?`|(ballast|\./quickstart) [^;]*", "", " ".join(shown))
            self.assertNotRegex(without_commands, r"(^|\s)(--|/)[a-z_-]+(:|\s|$)")
            offers = self.browser.run(SCOPE + "return !!scope.querySelector('.preview > form')")
            is_refused = any(line.startswith("refused: ") for line in normalized(shown))
            self.assertEqual((is_refused, offers), (variant == "refused", variant.startswith("harm")), shown)
            self.assertTrue(code == 0 or is_refused, printed)
            if variant == "harmless":
                self.assertNotRegex(" ".join(printed), "may lose records|needs a confirmation")
            self.compared.add(label)
