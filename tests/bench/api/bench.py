"""Times the commands and routes that can grow, and the coordinator under overload."""

import argparse
import json
import pathlib

import applies
import bulk
import commands
import logs
import mirrors
import overload
import plans
import records
import report
from objects import started
from timing import TOOL

# These steps start their own clusters.
SEPARATE = {"bulk": bulk.measure, "plans": plans.measure, "applies": applies.measure}
# These share one cluster that has all objects, in this order.
SHARED = {
    "objects": commands.time_objects,
    "history": commands.time_history,
    "routes": commands.time_routes,
    "logs": logs.time_logs,
    "mirrors": mirrors.time_mirrors,
    "records": records.time_records,
}
LOADS = {"overload": overload.measure, "extremes": overload.measure_extremes}
SCALES = {"usual": 1, "large": 10}
BULK_GOALS = {"import new objects": "import", "declare users": "users"}


def time_steps(steps, scale):
    for name in (name for name in SEPARATE if name in steps):
        yield from SEPARATE[name](scale)
    if shared := [step for name, step in SHARED.items() if name in steps]:
        with started(1) as cluster:
            commands.fill(cluster, scale)
            for step in shared:
                yield from step(cluster, scale)


def columns(row):
    return f"{row.seconds:9.3f}" + (f"{row.other_seconds:9.3f}" if row.other_seconds else " " * 9)


def time_size(steps, size):
    rows = {}
    for job, row in time_steps(steps, SCALES[size]):
        print(f"  {size}:{columns(row)}  {job}", flush=True)
        rows[job] = row
    return rows


def print_table(usual, large):
    print(f"\n  {'usual':>9}{'other':>9}{'large':>9}{'other':>9}{'growth':>8}  {'other way':<14}job")
    for job, row in large.items():
        growth = row.seconds / usual[job].seconds
        print(f"  {columns(usual[job])}{columns(row)}{growth:8.1f}  {row.other_way:<14}{job}")


def values_of(sizes):
    large = sizes.get("large", {})
    values = {
        name: large[job].seconds / large[job].other_seconds
        for job, name in BULK_GOALS.items()
        if job in large
    }
    if compared := [row for rows in sizes.values() for row in rows.values() if row.other_way == TOOL]:
        values["worst_command"] = max(row.seconds / row.other_seconds for row in compared)
    return values


def main():
    steps = [*SEPARATE, *SHARED, *LOADS]
    parser = argparse.ArgumentParser()
    parser.add_argument("--only", nargs="+", choices=steps, default=steps)
    parser.add_argument("--size", nargs="+", choices=SCALES, default=list(SCALES))
    arguments = parser.parse_args()
    sizes = {size: time_size(arguments.only, size) for size in arguments.size}
    if all(sizes.get(size) for size in SCALES):
        print_table(**sizes)
    values = values_of(sizes)
    for name in (name for name in LOADS if name in arguments.only):
        values |= LOADS[name]()
    figures = {size: {job: row._asdict() for job, row in rows.items()} for size, rows in sizes.items()}
    goals = json.loads(pathlib.Path(__file__).with_name("goals.json").read_text())
    goals = {name: goals[name] for name in values}
    report.write("api", figures, goals, values, report.judge(goals, values))


main()
