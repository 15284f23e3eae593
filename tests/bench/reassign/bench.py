"""What plans of a rebalance move, beside the least that is possible and a fresh assignment."""
import argparse
import json
import pathlib

import report

PROGRAM = pathlib.Path("build/optimized/bin/reassign_load").resolve()
# Brokers before and after, partitions, sizes, and racks: of the last one only each n-th broker.
ROWS = [
    (3, 6, 300, "uniform", 1),
    (6, 4, 300, "uniform", 1),
    (6, 7, 600, "pareto", 1),
    (12, 12, 12_000, "pareto", 1),
    (12, 15, 12_000, "pareto", 1),
    (12, 15, 12_000, "pareto", 2),
    (12, 9, 12_000, "exponential", 1),
    (30, 33, 30_000, "exponential", 1),
    (30, 33, 30_000, "exponential", 2),
    (60, 57, 60_000, "uniform", 1),
    (120, 132, 120_000, "pareto", 1),
    (1000, 1100, 1_000_000, "pareto", 1),
    (1000, 1100, 1_000_000, "uniform", 1),
    (1000, 900, 1_000_000, "exponential", 1),
]


def measure(row, runs):
    result = report.run_program(PROGRAM, row, runs)
    if result["stuck"]:
        raise SystemExit(f"{row}: {result['stuck']} partitions found no place")
    return result


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--runs", type=int, default=5)
    runs = parser.parse_args().runs
    print(f"\n  {'brokers':>12}{'partitions':>11}  {'sizes':<12}{'racks':<7}{'moved / least':>14}"
          f"{'fresh / least':>14}{'parts after':>14}{'seconds':>9}{'MiB':>5}")
    figures = []
    for row in ROWS:
        before, after, partitions, sizes, uneven = row
        got = measure(row, runs)
        figures.append({"row": row, **got})
        got["ratio"] = got["bytes"] / got["bound"]
        print(f"  {before:>5} -> {after:<4}{partitions:>10}  {sizes:<12}"
              f"{'even' if uneven == 1 else 'uneven':<7}{got['ratio']:>14.2f}"
              f"{got['fresh'] / got['bound']:>14.1f}"
              f"{got['least']:>9.2f}-{got['most']:.2f}{got['seconds']:>9.3f}{got['peak_mib']:>5}",
              flush=True)
    large = [one for one in figures if one["row"][2] == 1_000_000]
    values = {
        "ratio": max(one["bytes"] / one["bound"] for one in figures),
        "seconds": max(one["seconds"] for one in large),
        "peak_mib": max(one["peak_mib"] for one in large),
    }
    goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
    report.write("reassign", figures, goals, values, report.judge(goals, values))


main()
