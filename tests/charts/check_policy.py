#!/usr/bin/env python3
"""What holds for every object that the chart makes, whatever its values.

check_policy.py [--planted]     --planted: proves that each rule finds a violation
"""
import copy
import sys

import chart
import planted
from policy import RULES

VARIANTS = {
    "default": [],
    "all options": ["--values", chart.ALL_OPTIONS],
    "ZooKeeper": ["--set", "kafka.version=3.9.2"],
    "open": ["--set", "security=open"],
    "controllers": ["--set", "kafka.version=4.4.0,controllers.replicas=3,networkPolicy.enabled=true"],
    "smallest": ["--set", "kafka.version=3.9.2,kafka.replicas=1,zookeeper.replicas=1,pdb.create=false"],
}


def problems_of(objects):
    return [f"{key}: {problem}" for rule in RULES for key, problem in rule(objects)]


def check_planted():
    objects = chart.render("--values", chart.ALL_OPTIONS)
    found_by = set()
    for key, path, value, words in planted.VIOLATIONS:
        changed = copy.deepcopy(objects)
        planted.plant(changed, key, path, value)
        found = [(rule, problem) for rule in RULES for _, problem in rule(changed) if words in problem]
        found_by |= {rule for rule, _ in found}
        if not found:
            yield f"not found: {key}: {path} = {value!r}"
    yield from (f"nothing was planted for {rule.__name__}" for rule in RULES if rule not in found_by)


def main():
    if "--planted" in sys.argv:
        problems = list(check_planted())
    else:
        problems = [f"{name}: {problem}" for name, options in VARIANTS.items()
                    for problem in problems_of(chart.render(*options))]
    print("\n".join(problems))
    return 1 if problems else 0


sys.exit(main())
