#!/usr/bin/env python3
"""table_test.py CHANGELOG: what 0.5.0 refused needs a reason to be accepted, and each decision that differs
is in the changelog."""

import pathlib
import sys

sys.dont_write_bytecode = True
from decision_table import read_rows  # noqa: E402

REASONS = ("second flag", "own flag", "loses nothing")


def problems(row, changelog):
    new = [flags for flags in row.now if not any(least <= flags for least in row.released)]
    if new and row.released and row.reason not in REASONS:
        yield "accepts what 0.5.0 refused, and gives no reason"
    if row.reason == "own flag" and any(flags <= {"--yes"} for flags in new):
        yield "accepts what 0.5.0 refused, without the flag of a risk"
    if row.reason and not new:
        yield "gives a reason that it does not need"
    if row.now != row.released and f"`{row.command}`" not in changelog:
        yield "is not in the changelog"


def main(path):
    newest = pathlib.Path(path).read_text().split("\n## ")[1]
    found = [f"{row.command}: {row.harm}: {text}" for row in read_rows() for text in problems(row, newest)]
    print("\n".join(found))
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
