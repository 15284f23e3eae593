"""Times the lists for tests/bench/console. It reads a login link and prints the seconds as JSON."""

import contextlib
import json
import time

from browser import Browser

STEPS = {
    "topics?sort=bytes": "1 to 50 of 10,000",
    "topics?offset=9950": "9,951 to 10,000",
    "topics?search=topic-99": "of 111",
    "groups": "1 to 50 of 2,000",
}
SHOWS = "return document.body.innerText.includes(arguments[0])"

seconds = {page: [] for page in STEPS}
with contextlib.closing(Browser()) as browser:
    browser.driver.get(input())
    browser.wait("the overview", SHOWS, "The last hour")
    for page, text in list(STEPS.items()) * 5:
        began = time.monotonic()
        browser.run("location.hash = '/' + arguments[0]", page)
        browser.wait(text, SHOWS, text)
        seconds[page].append(time.monotonic() - began)
    browser.run("location.hash = '/topics'")
    browser.wait("measured sizes", SHOWS, "0 B")
print(json.dumps(seconds))
