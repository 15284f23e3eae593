#!/usr/bin/python3
"""How a login begins and ends. It takes the arguments of page_check.py."""

import datetime
import json
import os
import signal
import socket
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request

from browser import Browser
from console_driver import ConsoleDriver
from page_check import FOLDER, NAME, ballast, coordinator, main

SHOWS = "return document.body.innerText.includes(arguments[0])"
COOKIE = f"ballast_session_{NAME}"
# The coordinator speaks TLS only on an address outside 127.0.0.0/8.
TLS_ADDRESS = "10.77.0.1"


def restart_coordinator(file, change):
    """Changes one of the coordinator's JSON files while the coordinator cannot write it."""
    before = coordinator()
    os.kill(before, signal.SIGSTOP)
    try:
        content = json.loads(file.read_text())
        change(content)
        file.write_text(json.dumps(content))
    finally:
        os.kill(before, signal.SIGKILL)


class Login(ConsoleDriver):
    expected_errors = (*ConsoleDriver.expected_errors, "Failed to load resource: net::ERR_CONNECTION")

    def shows(self, text, limit=20):
        self.browser.wait(text, SHOWS, text, limit=limit)

    def check_ended(self, says, limit=10):
        self.shows(says, limit)
        self.assertEqual(self.text("#age"), "")
        self.assertNotIn("kafka-0", self.text("body"))
        self.assertEqual(self.browser.run("return document.querySelectorAll('dialog[open]').length"), 0)

    def status_with(self, cookie):
        request = urllib.request.Request(f"{self.origin}/v1/health", headers={"Cookie": f"{COOKIE}={cookie}"})
        try:
            with urllib.request.urlopen(request, timeout=10) as answer:
                return answer.status
        except urllib.error.HTTPError as refusal:
            return refusal.code

    def test_1_a_shared_url_survives_the_login_and_a_logout_ends_all_tabs(self):
        driver = self.browser.driver
        shared = f"{self.origin}/#/nodes?name=kafka-0&tab=Effective%20configuration"
        driver.get(shared)
        self.shows("You are not logged in")
        first = driver.current_window_handle
        driver.switch_to.new_window("tab")
        second = driver.current_window_handle
        self.log_in()
        for tab in (first, second):
            driver.switch_to.window(tab)
            self.see("Node kafka-0.*Key Value Source", limit=10)
            self.assertEqual(driver.current_url, shared)
        cookie = driver.get_cookie(COOKIE)["value"]
        self.assertEqual(self.status_with(cookie), 200)
        self.click("Log out")
        self.check_ended("You are logged out")
        self.check_looks("logged-out")
        self.assertEqual(self.status_with(cookie), 401)
        self.assertIsNone(driver.get_cookie(COOKIE))
        self.assertIsNone(self.browser.run("return localStorage.getItem(arguments[0])", COOKIE))
        driver.close()
        driver.switch_to.window(first)
        self.check_ended("Your login has ended")

    def test_2_a_revoked_token(self):
        self.log_in(ballast("token create leaver --role operator"))
        self.open("records", name="kept")
        self.see("ballast dashboard --read-records")
        self.open("nodes", name="kafka-0")
        self.click("Restart")
        self.live()
        ballast("token revoke leaver")
        self.check_ended("Your login has ended")
        self.check_looks("login-ended")
        self.log_in()
        self.see("Node kafka-0")

    def test_3_a_viewer_is_told_what_is_missing(self):
        self.log_in(ballast("token create guest --role viewer"))
        self.open("records", name="kept")
        self.see("ballast dashboard --read-records")
        self.open("configuration")
        self.see("A viewer may not read the cluster configuration")
        self.open("nodes", name="kafka-0", tab="Log")
        self.see("A viewer may not read a node's log.*ballast dashboard")
        self.check_looks("viewer-log")
        self.click("Log out")
        self.check_ended("You are logged out")
        ballast("token revoke guest")

    def test_4_an_expired_session(self):
        file = FOLDER / "coordinator/sessions.json"
        written = file.stat().st_ino
        self.log_in()
        deadline = time.monotonic() + 10
        while file.stat().st_ino == written:
            self.assertLess(time.monotonic(), deadline, "the session is not saved")
            time.sleep(0.05)
        ends = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=20)
        restart_coordinator(file, lambda old: old["sessions"][-1].update(ends=f"{ends:%Y-%m-%dT%H:%M:%SZ}"))
        self.live("no")
        self.live()
        self.check_ended("Your login has ended", limit=30)
        self.assertGreater(datetime.datetime.now(datetime.UTC), ends - datetime.timedelta(seconds=1))

    def move_coordinator(self, address):
        restart_coordinator(FOLDER / "coordinator/coordinator.json", lambda old: old.update(address=address))
        deadline = time.monotonic() + 30
        while True:
            try:
                return ballast("dashboard")
            except AssertionError:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.2)

    def test_5_over_tls(self):
        if os.geteuid() != 0 or [name for _, name in socket.if_nameindex()] != ["lo"]:
            self.skipTest("it needs root and a network namespace of its own")
        subprocess.run(["ip", "address", "add", f"{TLS_ADDRESS}/32", "dev", "lo"], check=True)
        self.addCleanup(
            subprocess.run, ["ip", "address", "del", f"{TLS_ADDRESS}/32", "dev", "lo"], check=True
        )
        self.addCleanup(self.move_coordinator, urllib.parse.urlsplit(self.origin).hostname)
        link = self.move_coordinator(TLS_ADDRESS)
        self.browser = Browser(ca=FOLDER / "coordinator/pki/ca.crt", hosts={"coordinator": TLS_ADDRESS})
        self.addCleanup(self.browser.close)
        self.browser.driver.get("https://coordinator:8443/#/topics?name=kept")
        self.shows("You are not logged in")
        self.browser.driver.get("https://coordinator:8443/login" + link.partition("/login")[2])
        self.see("Topic kept")
        self.live()
        self.assertTrue(self.browser.driver.get_cookie(COOKIE)["secure"])
        self.assertEqual(self.status("/v1/document"), 200)
        self.open("nodes", name="kafka-0", tab="Log")
        self.see("INFO")
        self.click("Log out")
        self.check_ended("You are logged out")
        self.assertIsNone(self.browser.driver.get_cookie(COOKIE))


main()
