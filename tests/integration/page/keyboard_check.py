#!/usr/bin/python3
"""Every page and dialog with the keyboard alone and with axe-core. It takes the arguments of page_check.py.

facts_check.py covers the dialogs that need a stopped node or an unfinished operation.
"""

from console_driver import ask, produce
from keyboard_driver import KeyboardDriver
from page_check import ballast, main
from selenium.webdriver import Keys

DETAILS = {
    "node": ("nodes", {"name": "kafka-0"}),
    "log": ("nodes", {"name": "kafka-0", "tab": "Log"}),
    "settings": ("nodes", {"name": "kafka-0", "tab": "Effective configuration"}),
    "topic": ("topics", {"name": "typed"}),
    "records": ("records", {"name": "typed", "text": "line"}),
    "group": ("groups", {"name": "typist"}),
    "revision": ("configuration", {"name": 1}),
}


class Keyboard(KeyboardDriver):
    @classmethod
    def setUpClass(cls):
        ballast("topic create typed --partitions 2")
        produce("typed", ["a short line", "a long line " * 2000])
        ballast("group reset typist --topic typed --to-earliest --create --yes")
        ballast("user create a-typist")
        ballast("acl allow a-typist read --topic typed")
        ballast("quota set --user a-typist producer_byte_rate=1048576")
        cls.token = ballast("token create typist --role operator --read-records")
        cls.addClassCleanup(ballast, "token revoke typist")
        super().setUpClass()

    def test_1_without_a_login(self):
        for path, says in (("/", "You are not logged in"), ("/login?once=used", "no longer valid")):
            self.browser.driver.get(self.origin + path)
            self.browser.wait(says, "return document.body.innerText.includes(arguments[0])", says)
            self.check_with_axe(says)

    def test_1_planted_faults_are_found(self):
        self.browser.driver.get(self.origin + "/login?once=used")
        for change, says in (("", "button-name"), ("textContent: 'Lost', tabIndex: -1", "Lost")):
            self.browser.run(f"""document.querySelector('main').replaceChildren(
              Object.assign(document.createElement('a'), {{href: '/', textContent: 'First'}}),
              Object.assign(document.createElement('button'), {{{change}}}))""")
            with self.assertRaisesRegex(AssertionError, says):
                self.check_controls("planted")

    def test_2_pages_and_dialogs(self):
        self.log_in(self.token)
        checked = set()
        for link in self.find("nav[aria-label=Pages] a"):
            title = link.text.split()[0].lower()
            self.tab_to(link)
            self.press(Keys.ENTER)
            self.browser.wait(title, "return arguments[0].ariaCurrent === 'true'", link)
            self.see("Loading…", shown=False)
            checked |= self.check_keyboard(title, but=checked)
            self.check_looks(f"page-{title}")
        for name, (page, query) in DETAILS.items():
            self.open(page, **query)
            checked |= self.check_keyboard(name, but=checked)
            self.check_looks(f"page-{name}-one")
        print(f"  {len(checked)} dialogs: {', '.join(sorted(checked))}")
        self.assertGreaterEqual(len(checked), 24)

    def test_3_a_node_on_the_map(self):
        self.open("")
        for selector in ("summary", "button"):
            self.tab_to(self.find(f"[data-node=kafka-0] {selector}")[0])
            self.press(Keys.ENTER)
        self.browser.wait(
            "an answer", "return !!document.querySelector('[data-node=kafka-0] .answer strong')"
        )
        self.check_controls("an open node")

    def test_4_a_destructive_change_and_the_logout(self):
        self.open("topics", name="typed")
        self.open_dialog("Delete topic")
        self.tab_to(self.find("dialog[open] [name=confirm]")[0])
        self.press("typed", Keys.ENTER)
        self.browser.wait("the result", "return document.body.innerText.includes('was deleted')")
        self.see("Loading…", shown=False)
        self.check_controls("the result")
        self.assertNotIn("typed", [topic["name"] for topic in ask("topic list")["topics"]])
        self.tab_to(self.find("nav > button")[0])
        self.press(Keys.ENTER)
        self.browser.wait("the logout", "return document.body.innerText.includes('You are logged out')")


main()
