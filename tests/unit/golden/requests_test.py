#!/usr/bin/env python3
"""requests_test.py PROGRAM: runs each command that starts an operation against a stub coordinator, and
compares its requests, exit code and JSON output with requests.golden. The output may gain members. A request
must stay as it is, because an older coordinator refuses new members, and an unfinished operation is found
by its request."""

import concurrent.futures
import json
import os
import pathlib
import sys
import tempfile

from stub_coordinator import SUBJECTS, StubCoordinator

GOLDEN = pathlib.Path(__file__).with_name("requests.golden")
COMMANDS = """
roll
roll --wait --role kafka --node kafka-1 --max-parallel 1 --spare 1 --allow-unavailable --supersede --reason x
apply --set kafka.config.num.io.threads=16
apply --set kafka.config.num.io.threads=16 --wait --allow-unavailable --supersede --reason x
upgrade --to 3.9.1 --wait
upgrade revert
upgrade finalize --yes
upgrade finalize --eligible-leaders --reason why --yes
upgrade finalize --wait --yes, with ZooKeeper
drift reset num.io.threads --reason why
scale kafka 4
scale kafka 4 --wait --no-rebalance --throttle 1MB/s
scale kafka 2 --remove kafka-2 --purge --yes
scale controllers 3 --allow-unavailable --yes
rebalance
rebalance --wait --leave kafka-2 --exclude orders --throttle 1MB/s --reason why
rebalance --topic orders --replication-factor 2 --yes
rebalance --disks
rebalance --empty /mnt/b --reason why
migrate kraft --allow-unavailable, with ZooKeeper
migrate revert, with ZooKeeper
migrate finalize, with ZooKeeper
migrate finalize --yes, with ZooKeeper
node drain kafka-1 --reason why
node replace kafka-2
node replace kafka-2 --accept-loss
node replace kafka-2 --accept-loss --also-lost kafka-1 --yes
node replace-replica kafka-1 orders-0
node replace-replica kafka-1 orders-0 --allow-unavailable --reason why
quorum recover --lost kafka-2 --lost kafka-1
quorum recover --lost kafka-2 --lost kafka-1 --yes
certificates rotate --wait --node kafka-1
certificates rotate --wait --ca --allow-unavailable
secrets rotate
secrets rotate --allow-unavailable
maintenance start b --allow-unavailable --reason why
maintenance end b
operations rollback apply-1 --wait
""".strip().splitlines()
PREVIEWS = """
roll --dry-run
apply --set kafka.config.num.io.threads=16 --dry-run
upgrade finalize --dry-run
scale kafka 4 --dry-run
scale kafka 2 --dry-run
rebalance --dry-run
migrate kraft --dry-run, with ZooKeeper
node replace-replica kafka-1 orders-0 --dry-run
quorum recover --dry-run
""".strip().splitlines()
# Texts may be reworded, and the path differs in each run.
PROSE = ("message", "next", "warnings", "ca_file")


def members(value, path=""):
    """Flattens the output. The operation is the stub's own answer, so its state stands for it."""
    if not isinstance(value, dict):
        return {path: value}
    flat = {}
    for name in ("id", "state") if "nodes_total" in value and "operation" not in value else value:
        flat |= members("..." if name in PROSE else value[name], f"{path}/{name}")
    return flat


def observe(program, command, scenario, earlier=None):
    words, _, variant = command.partition(", ")
    with (
        tempfile.TemporaryDirectory() as folder,
        StubCoordinator(pathlib.Path(folder), scenario, earlier, zookeepers=3 if variant else 0) as stub,
    ):
        done = stub.run(
            program, [*words.split(), "-o", "json", *(["--timeout", "1s"] if scenario == "slow" else [])]
        )
    assert not stub.unknown, f"{command}: the stub has no answer for {stub.unknown}"
    assert done.stdout, f"{command}: {done.stderr}"
    # A maintenance repeats its request while it waits.
    requests = [change for index, change in enumerate(stub.changes) if change not in stub.changes[:index]]
    return {
        "command": command,
        "scenario": scenario,
        "exit_code": done.returncode,
        "requests": requests,
        "output": members(json.loads(done.stdout)),
    }


def observe_all(program, command):
    scenarios = ["done", "refused"] + (["halted", "slow"] if command in COMMANDS else [])
    runs = [observe(program, command, scenario) for scenario in scenarios]
    first = runs[0]["requests"][0][1] if runs[0]["requests"] else {}
    return runs + ([observe(program, command, "resumed", first)] if first.get("kind") in SUBJECTS else [])


def differences(released, present):
    if present is None:
        return ["it no longer runs"]
    pairs = [(name, released[name], present[name]) for name in ("exit_code", "requests")]
    pairs += [(name, old, present["output"].get(name, "missing")) for name, old in released["output"].items()]
    return [
        f"{name} was {json.dumps(old)}, and is {json.dumps(new)}" for name, old, new in pairs if old != new
    ]


def main():
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        runs = pool.map(lambda command: observe_all(sys.argv[1], command), COMMANDS + PREVIEWS)
        present = {(run["command"], run["scenario"]): run for some in runs for run in some}
    released = {
        (run["command"], run["scenario"]): run for run in map(json.loads, GOLDEN.read_text().splitlines())
    }
    if os.environ.get("BALLAST_ADD_GOLDEN"):
        released = present | released
        GOLDEN.write_text("".join(json.dumps(run, separators=(",", ":")) + "\n" for run in released.values()))
    problems = [
        f"ballast {key[0]} ({key[1]}): {difference}"
        for key, run in released.items()
        for difference in differences(run, present.get(key))
    ]
    problems += [
        f"ballast {command} ({scenario}) is not recorded"
        for command, scenario in present.keys() - released.keys()
    ]
    print("\n".join(problems) or f"{len(released)} runs are as recorded")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
