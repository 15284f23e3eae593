#!/usr/bin/env python3
"""Runs the curl examples of docs/api.md as they are written. Then it applies another file, and kills the CLI
and the coordinator as soon as the request has arrived."""

import os
import pathlib
import re
import signal
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from strict_cluster import HERE, StrictCluster, Workspace, eventually, processes  # noqa: E402

MANUAL = (HERE.parents[2] / "docs/api.md").read_text()
OPEN_CLUSTER = "apiVersion: ballast/v1\nname: demo\nkafka: {version: 4.4.0, replicas: 3}\n"


def blocks(heading):
    section = MANUAL.split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return re.findall(r"```sh\n(.*?)```", section, re.DOTALL)


def follow_manual(cluster):
    script = [blocks("Call the API with curl")[0], *blocks("Apply a file"), *blocks("Restart all nodes")]
    print(cluster.launch(["bash", "-euo", "pipefail", "-c", "".join(script)]).finish(seconds=900))
    kinds = [one["kind"] for one in cluster.json("operations list")["operations"] if not one.get("parent")]
    assert sorted(kinds) == ["roll", "scale"], kinds
    assert len(cluster.jvms()) == 4
    cluster.ballast("diff cluster.yaml")

    login = cluster.login("billing")
    cluster.ballast("topic create orders")
    cluster.ballast("topic create payroll")
    cluster.kafka.connect(login)
    eventually(lambda: "orders" in cluster.kafka.topics())
    assert "payroll" not in cluster.kafka.topics(), "the authorizer hides what no ACL allows"


def kill_during_apply(cluster):
    text = (cluster.space.folder / "cluster.yaml").read_text()
    text = text.replace("replicas: 4", "replicas: 3\n  config: {num.io.threads: 9}")
    file = cluster.file("smaller.yaml", text + "topics: [{name: late}]\n")
    count = len(cluster.json("operations list")["operations"])
    command = cluster.start(f"apply {file} --yes")
    eventually(lambda: len(cluster.json("operations list")["operations"]) > count)
    command.process.kill()
    for pid in processes("ballast-coordinator run", cluster.folder):
        os.kill(pid, signal.SIGKILL)
    eventually(lambda: cluster.ballast(f"diff {file}"), 300)
    eventually(lambda: len(cluster.jvms()) == 3)
    cluster.ballast("topic describe late")
    assert "9" in cluster.ballast("config get kafka-0 num.io.threads")
    cluster.settle()


def main():
    with Workspace() as space:
        cluster = StrictCluster(space, "demo")
        cluster.configuration.write_text(OPEN_CLUSTER)
        try:
            cluster.ballast(f"up --file {cluster.configuration}")
            follow_manual(cluster)
            kill_during_apply(cluster)
        except Exception:
            print(*space.transcript[-4:], sep="\n")
            raise


if __name__ == "__main__":
    main()
