"""Times the commands of a mirror of all topics and groups. `tests/bench/run mirror` times the copy."""

import contextlib
import json
import subprocess

from felt import wait_for, wait_until_quiet
from objects import Api, batched_admin, bootstrap_of, seconds_of, started
from timing import CLIENT, Row, median_seconds, run_command, time_commands

QUIET_SECONDS = 5


@contextlib.contextmanager
def running(target):
    command = [target.program, "mirror", "run", "old", *target.names]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.terminate()


def has_caught_up(target):
    status = json.loads(target.run("mirror", "status", "old", "-o", "json").stdout)["mirrors"][0]
    return (
        status["lag_records"] == 0 and status["translated"] == status["measured"] and not status["problems"]
    )


def time_mirrors(source, scale):
    with started(1, "target") as target:
        (other,) = batched_admin(target, scale, "create-topics")
    with started(1, "target") as target:
        create = f"mirror create old --from {bootstrap_of(source)} --topics topic-.* --groups group-.* --yes"
        yield "mirror create old", Row(seconds_of(run_command, target, create), other, CLIENT)
        wait_until_quiet()
        with running(target):
            wait_for("the mirror has caught up", 300, lambda: has_caught_up(target))
            wait_until_quiet()
            yield from time_commands(target, {"mirror status old": ""})
            yield "GET /v1/mirrors/old", Row(median_seconds(Api(target).answer, "GET", "/v1/mirrors/old"))
        yield from time_commands(target, {"mirror create old --dry-run": ""})
        wait_for("a failover is allowed", 120, lambda: may_fail_over(target))
        yield from time_commands(target, {"mirror failover old --dry-run": ""})
        cutover = seconds_of(run_command, target, f"mirror cutover old --quiet-period {QUIET_SECONDS}s")
        yield "mirror cutover old (after the quiet period)", Row(cutover - QUIET_SECONDS)
        yield "mirror delete old", Row(seconds_of(run_command, target, "mirror delete old --yes"))


def may_fail_over(target):
    return target.run("mirror", "failover", "old", "--dry-run").returncode == 0
