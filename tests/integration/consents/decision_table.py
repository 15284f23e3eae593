"""Reads decisions.txt."""

import itertools
import pathlib
import typing

FLAGS = (
    "--yes",
    "--accept-loss",
    "--allow-unavailable",
    "--allow-client-errors",
    "--allow-less-security",
    "--allow-lockout",
)


class Row(typing.NamedTuple):
    command: str
    harm: str
    released: list
    now: list
    reason: str


def flag_sets(cell):
    return [] if cell == "never" else [frozenset(one.split()) - {"-"} for one in cell.split(" or ")]


def read_rows():
    lines = pathlib.Path(__file__).with_name("decisions.txt").read_text().splitlines()
    cells = [[cell.strip() for cell in line.split("|")] for line in lines if not line.startswith("#")]
    return [Row(command, harm, flag_sets(old), flag_sets(new), why) for command, harm, old, new, why in cells]


def largest_refused(accepted, flags):
    """More flags never turn a yes into a no, so these sets stand for all that are refused."""
    sets = [frozenset(one) for size in range(len(flags) + 1) for one in itertools.combinations(flags, size)]
    refused = [one for one in sets if not any(least <= one for least in accepted)]
    return [one for one in refused if not any(one < other for other in refused)]
