"""Times the commands and routes that can grow, and the coordinator under overload."""

import argparse
import json
import pathlib

import commands
import overload
import report

BULK = {"import new objects": "import", "declare users": "users"}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--only", choices=["commands", "overload", "extremes"])
    only = parser.parse_args().only
    figures, values = {}, {}
    if only in (None, "commands"):
        usual, large = commands.measure(1), commands.measure(10)
        print(f"\n  {'seconds':<36}{'usual':>8}{'other':>8}{'large':>8}{'other':>8}")
        for job in large:
            figures[job] = (*usual[job], *large[job])
            print(f"  {job:<36}" + "".join(f"{one:8.3f}" if one else " " * 8 for one in figures[job]))
        values = {name: large[job][0] / large[job][1] for job, name in BULK.items()}
        compared = [rows[job] for rows in (usual, large) for job in rows if job not in BULK and rows[job][1]]
        values["worst_command"] = max(own / other for own, other in compared)
    if only in (None, "overload"):
        values |= overload.measure()
    if only in (None, "extremes"):
        values |= overload.measure_extremes()
    goals = json.loads(pathlib.Path(__file__).with_name("goals.json").read_text())
    goals = {name: goals[name] for name in values}
    report.write("api", figures, goals, values, report.judge(goals, values))


main()
