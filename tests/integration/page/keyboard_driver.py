"""Checks whatever page is open, and each of its dialogs, with real key presses and with axe-core."""

import os
import pathlib

from browser import DESKTOP, PHONE
from console_driver import ConsoleDriver
from selenium.webdriver import ActionChains, Keys

CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache")
AXE = CACHE / "ballast/web-linters/node_modules/axe-core/axe.min.js"
VIOLATIONS = """
  return axe.run({resultTypes: ["violations"]}).then(({violations, passes}) => ({
    passed: passes.length,
    serious: violations.filter(({impact}) => ["serious", "critical"].includes(impact))
      .map(({id, nodes}) => `${id}: ${nodes.slice(0, 3).map(({html}) => html.slice(0, 200))}`),
  }));
"""
CONTROLS = """
  const controls = [...(document.querySelector("dialog[open]") ?? document)
    .querySelectorAll("a[href], button, input, select, textarea, summary, [tabindex='0']")]
    .filter((one) => one.checkVisibility());
"""
# A control counts as reached only if it shows that it has the focus.
BEGIN_WALK = """
  window.unreached = new Set(controls.slice(1));
  document.onkeyup = () => {
    const focused = document.activeElement;
    const isShown = getComputedStyle(focused).outlineStyle !== "none" || focused.type === "datetime-local";
    if (isShown) unreached.delete(focused);
  };
  controls[0].focus();
  return controls.length;
"""
UNREACHED = "return [...unreached].filter((one) => one.isConnected).map((one) => one.outerHTML.slice(0, 200))"
ACTIONS = "[...document.querySelectorAll('button.action')]"
IS_ANSWERED = (
    "return !document.querySelector('dialog[open]').innerText.includes('Waiting for the coordinator')"
)
# A field for a date and a time takes one Tab for each of its parts.
SPARE_TABS = 16


class KeyboardDriver(ConsoleDriver):
    def press(self, *keys):
        ActionChains(self.browser.driver).send_keys(*keys).perform()

    def find(self, selector):
        return self.browser.run("return [...document.querySelectorAll(arguments[0])]", selector)

    def has_focus(self, element):
        return self.browser.run("return document.activeElement === arguments[0]", element)

    def tab_to(self, element):
        script = """return controls.indexOf(arguments[0]) - controls.findLastIndex((one) =>
          one === document.activeElement ||
          one.compareDocumentPosition(document.activeElement) & Node.DOCUMENT_POSITION_FOLLOWING)"""
        for _ in range(SPARE_TABS):
            if self.has_focus(element):
                return
            distance = self.browser.run(CONTROLS + script, element)
            if distance > 0:
                self.press(Keys.TAB * distance)
            else:
                backwards = ActionChains(self.browser.driver).key_down(Keys.SHIFT)
                backwards.send_keys(Keys.TAB * max(-distance, 1)).key_up(Keys.SHIFT).perform()
        self.fail(f"Tab does not reach {element.get_attribute('outerHTML')}")

    def check_with_axe(self, name):
        if not self.browser.run("return 'axe' in window"):
            self.browser.driver.execute_cdp_cmd("Runtime.evaluate", {"expression": AXE.read_text()})
        for size, scheme in ((PHONE, "light"), (DESKTOP, "dark"), (DESKTOP, "light")):
            self.browser.view(size, scheme)
            self.browser.run("return new Promise((done) => requestAnimationFrame(() => setTimeout(done)))")
            found = self.browser.run(VIOLATIONS)
            self.assertGreater(found["passed"], 0)
            self.assertEqual(found["serious"], [], f"{name}, {scheme}, {size[0]} px")

    def check_controls(self, name):
        """Checks that axe-core finds nothing serious, and that Tab reaches every control."""
        self.check_with_axe(name)
        self.press(Keys.TAB * (self.browser.run(CONTROLS + BEGIN_WALK) - 1))
        for _ in range(SPARE_TABS):
            if self.browser.run(UNREACHED):
                self.press(Keys.TAB)
        self.assertEqual(self.browser.run(UNREACHED), [], name)

    def open_dialog(self, label):
        button = self.browser.run(f"return {ACTIONS}.find((one) => one.textContent === arguments[0])", label)
        self.tab_to(button)
        self.press(Keys.ENTER)
        self.browser.wait(f"the focus in {label}", "return !!document.activeElement.closest('dialog[open]')")
        self.browser.wait("an answer", IS_ANSWERED)
        return button

    def check_dialog(self, label):
        """Goes as far as the confirmation, but changes nothing."""
        button = self.open_dialog(label)
        for field in self.find("dialog[open] input:invalid, dialog[open] textarea:invalid"):
            self.tab_to(field)
            self.press("1" if field.get_attribute("type") == "number" else "keyboard")
        for preview in self.find("dialog[open] button"):
            if preview.text == "Preview":
                self.tab_to(preview)
                before = self.text("dialog[open]")
                self.press(Keys.ENTER)
                changed = "return document.querySelector('dialog[open]').textContent !== arguments[0]"
                self.browser.wait(f"a preview of {label}", changed, before, limit=20)
                self.browser.wait("an answer", IS_ANSWERED)
                break
        self.check_controls(label)
        self.press(Keys.ESCAPE)
        self.browser.wait(f"that {label} closes", "return !document.querySelector('dialog[open]')", limit=10)
        self.assertTrue(self.has_focus(button), f"the focus does not return to {label}")

    def check_keyboard(self, name, but=()):
        """Checks the page and its dialogs except those in `but`, and returns their labels."""
        self.check_controls(name)
        labels = set(self.browser.run(f"return {ACTIONS}.map((one) => one.textContent)")) - set(but)
        for label in sorted(labels):
            self.check_dialog(label)
        return labels
