"""Simulates moves that need a larger cluster or more time than a test has. All runs give the same result."""

import json
import pathlib
import subprocess

import report

figures = json.loads(subprocess.check_output(["build/release/bin/simulated_moves"]))
for name, value in figures.items():
    print(f"  {name}: {value:.2f}")
values = figures | {"large_cluster": figures["among_200000"] / figures["among_2000"]}
goals = json.loads((pathlib.Path(__file__).parent / "goals.json").read_text())
report.write("simulated_moves", figures, goals, values, report.judge(goals, values))
