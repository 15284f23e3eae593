#!/usr/bin/env python3
"""docs/existing-clusters.md, word for word, on three brokers and three dedicated controllers with SASL
and ACLs. It needs root, for host names and sshd."""

import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
import unittest
import urllib.parse
import urllib.request

import bare_kafka
import ssh_hosts
from bare_kafka import wait_for, write_properties
from fixture import BALLAST, PLAIN, ExistingCluster

ROOT = pathlib.Path(__file__).resolve().parents[3]
MONITORING = ROOT / "charts/ballast/monitoring"
BLOCKS = re.findall(r"```(sh|yaml)\n(.*?)```", (ROOT / "docs/existing-clusters.md").read_text(), re.DOTALL)
CONTROLLERS = (101, 102, 103)
NAMES = {n: f"kafka-{n}" for n in (1, 2, 3)} | {n: f"controller-{n}" for n in CONTROLLERS}
USERS = f'{PLAIN} username="admin" password="s3cret" user_admin="s3cret" user_ballast="s3cret";'


def block(words):
    (found,) = [text for _, text in BLOCKS if words in text]
    return found


class WithControllers(ExistingCluster):
    nodes = 6

    def tls_settings(self):
        store = self.folder / "all.p12"
        names = ",".join(f"dns:{name}" for name in NAMES.values())
        keytool = ["keytool", "-genkeypair", "-keyalg", "EC", "-dname", "CN=kafka", "-ext", f"SAN={names}"]
        subprocess.run([*keytool, "-keystore", store, "-storepass", "changeit"], check=True)
        return {
            f"ssl.{kind}store.{key}": value
            for kind in ("key", "trust")
            for key, value in (("location", store), ("password", "changeit"), ("type", "PKCS12"))
        }

    def start(self, is_dynamic):
        """The dynamic quorum uses TLS, and controller 101 also asks for a certificate that Ballast lacks."""
        self.prepare("3.9.2", 1)
        self.kafka.bootstrap = "kafka-1:9094"
        self.addCleanup(self.stop_service)
        ssh_hosts.start(self.folder, NAMES, "3.9.2")
        tls = self.tls_settings() if is_dynamic else {}
        protocol = "SASL_SSL" if is_dynamic else "SASL_PLAINTEXT"
        voters = [f"{n}@{NAMES[n]}:9099" for n in CONTROLLERS]
        shared = bare_kafka.SOUND | tls
        shared |= {
            "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users": "User:admin",
            "controller.listener.names": "RAFT",
            "inter.broker.listener.name": "PEERS",
            "listener.security.protocol.map": f"RAFT:{protocol},APPS:{protocol},PEERS:SASL_PLAINTEXT",
            "sasl.enabled.mechanisms": "PLAIN",
            "sasl.mechanism.controller.protocol": "PLAIN",
            "sasl.mechanism.inter.broker.protocol": "PLAIN",
            "transaction.state.log.num.partitions": 1,
        }
        shared |= {
            f"listener.name.{name}.plain.sasl.jaas.config": USERS for name in ("raft", "apps", "peers")
        }
        if is_dynamic:
            shared["controller.quorum.bootstrap.servers"] = ",".join(one.split("@")[1] for one in voters)
        else:
            shared["controller.quorum.voters"] = ",".join(voters)
        initial = ",".join(f"{one}:ZGlyZWN0b3J5LW51bWJl{n}A" for n, one in enumerate(voters))
        for node, host in NAMES.items():
            own = {"node.id": node, "log.dirs": self.folder / f"data-{node}", "process.roles": "broker"}
            own["listeners"] = f"APPS://{host}:9093,PEERS://{host}:9094"
            if node in CONTROLLERS:
                own |= {"process.roles": "controller", "listeners": f"RAFT://{host}:9099"}
            if node == 101:
                own["listener.name.raft.ssl.client.auth"] = "required"
            file = write_properties(self.folder / f"{node}.properties", shared | own)
            options = ["--initial-controllers", initial] if is_dynamic and node in CONTROLLERS else []
            self.kafka.format(file, *options)
        for node in NAMES:
            bare_kafka.start(
                self.folder, node, self.kafka.java("kafka.Kafka", self.folder / f"{node}.properties")
            )
        client = {key: value for key, value in tls.items() if "trust" in key}
        client |= {"security.protocol": protocol, "sasl.mechanism": "PLAIN"}
        for file, user in (("admin", "admin"), ("client", "ballast")):
            login = {"sasl.jaas.config": f'{PLAIN} username="{user}" password="s3cret";'}
            write_properties(self.folder / f"{file}.properties", client | login)
        acls = shlex.join(self.kafka.java("kafka.admin.AclCommand"))
        ssh_hosts.write_program(self.folder / "bin/kafka-acls.sh", f'#!/bin/sh\nexec {acls} "$@"\n')
        (self.folder / "switch-kafka.yml").write_text(block("hosts: all"))
        os.environ.update(
            PATH=f"{self.folder}/bin:{BALLAST.parent}:{os.environ['PATH']}",
            ANSIBLE_HOME=str(self.folder / "ansible"),
            ANSIBLE_PIPELINING="1",
            ANSIBLE_SSH_ARGS="",
            BALLAST_CLUSTER="prod",
            LC_ALL="C.UTF-8",
        )
        self.admin = ["--bootstrap-server", "kafka-1:9093", "--command-config", "admin.properties"]
        wait_for(
            "the brokers serve", lambda: len(self.ask("doctor", *self.admin).get("brokers", [])) == 3, 180
        )
        self.tool("org.apache.kafka.tools.TopicCommand", "--create", "--topic", "orders", "--partitions", 3)

    def tool(self, name, *words):
        subprocess.run(self.kafka.java(name, *self.admin, *words), check=True, cwd=self.folder)

    def stop_service(self):
        file = self.folder / "service.pid"
        if file.exists():
            os.killpg(int(file.read_text()), signal.SIGTERM)
            file.unlink()
            wait_for("the coordinator has stopped", lambda: "verdict" not in self.ask("health"))

    def follow(self, words):
        """Runs the block of the page that has these words."""
        script = block("allow()").splitlines()[0] + "\n" + block(words)
        began = time.monotonic()
        done = subprocess.run(
            ["bash", "-exo", "pipefail", "-c", script],
            cwd=self.folder,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        print(done.stdout, f"({time.monotonic() - began:.1f} s)", flush=True)
        self.assertEqual(done.returncode, 0)
        return done.stdout

    def versions(self):
        return [node["version"] for node in self.ask("status")["nodes"]]

    def leader(self):
        return int(re.search(r"leader controller-(\d+)", self.ballast("status"))[1])

    def take_restarts(self):
        file = self.folder / "restarts"
        nodes = [int(line.split()[0]) for line in file.read_text().splitlines()]
        file.unlink()
        return nodes

    def attach(self):
        self.follow("allow()")
        self.assertIn("0 blockers", self.follow("ballast doctor"))
        self.assertIn("metadata.version 21 (Kafka 3.9)", self.follow("--metrics-address"))
        self.follow("coordinator unit")
        wait_for("the service has taken over", (self.folder / "ballast/prod/coordinator/run/service").exists)
        self.wait_until_healthy()
        self.ballast("detach", "prod", code=4, says="systemctl disable --now ballast-prod")

    def check_reading(self):
        self.ballast("config", "get", "kafka-1", "min.insync.replicas", says="2")
        self.ballast(
            "kafka", "metadata-quorum", "describe", "--status", code=4, says="kafka-metadata-quorum.sh"
        )
        self.ballast("upgrade", "finalize", "--dry-run")
        for command in ("status", "health", "top"):
            self.assertNotIn("not checked", self.ballast(command))
        self.ballast("attach", "prod", "--allow-changes", says="User:ballast --operation Alter --cluster")
        roll = ["roll", "--restart-command", "false {id}"]
        self.ballast(*roll, "--dry-run", code=4, says="ACL_MISSING")
        self.ballast(*roll, code=4, says="ACL_MISSING")

    def check_exits(self):
        """The second time, Ballast has no address at which the controller listens."""
        follower, other = (node for node in CONTROLLERS if node != self.leader())
        for given in ("none", f"{follower}@{NAMES[follower]}:9"):
            self.ballast("attach", "prod", "--controllers", given)
            self.wait_until_healthy()
            self.ballast("may-stop", other)
            if given != "none":
                self.ballast("plan", "roll", code=4, says="CONTROLLER_UNREACHABLE")
                self.ballast("plan", "roll", "--role", "kafka")
            bare_kafka.stop(self.folder, follower, signal.SIGKILL)
            self.ballast("may-stop", other, code=4, says="only 1 of 3 controllers serving")
            self.ballast("health", code=1)
            self.ballast(
                "upgrade", "finalize", "--dry-run", code=4, says=f"controller-{follower} is not serving"
            )
            bare_kafka.start(self.folder, follower)
            self.wait_until_healthy()
        self.ballast("attach", "prod", "--controllers", "none")

    def roll(self):
        leader = self.leader()
        self.follow("ballast roll")
        order = self.take_restarts()
        self.assertEqual(
            (sorted(order[:3]), order[2], sorted(order[3:])), (list(CONTROLLERS), leader, [1, 2, 3])
        )

    def check_refused_upgrades(self):
        upgrade = ["upgrade", "--to", "4.4.0", "--allow-client-errors", "--wait"]
        self.ballast(*upgrade[:3], code=4, says="--allow-client-errors")
        segments = ["kafka.admin.ConfigCommand", "--alter", "--topic", "orders"]
        self.tool(*segments, "--add-config", "segment.bytes=500000")
        self.ballast("doctor", code=None, says="SEGMENTS_TOO_SMALL: orders")
        self.ballast(*upgrade, code=4, says="SEGMENTS_TOO_SMALL: orders")
        self.tool(*segments, "--delete-config", "segment.bytes")
        # The roll's command switches no version.
        print(self.ballast(*upgrade, code=1, says="runs Kafka 3.9 instead of Kafka 4.4"))
        self.assertEqual(len(self.take_restarts()), 1)
        self.assertEqual({node["state"] for node in self.ask("status")["nodes"]}, {"SERVING"})
        self.tool(*segments, "--add-config", "segment.bytes=500000")
        self.ballast("operations", "resume", code=4, says="segment.bytes=500000")
        self.tool(*segments, "--delete-config", "segment.bytes")
        self.ballast("operations", "cancel")

    def finalize(self):
        self.follow("finalize --yes")
        wait_for("the levels are raised", lambda: self.ask("status")["features"]["metadata.version"] == 33)
        self.ballast("doctor", code=None, says="the upgrade is finalized")
        self.ballast("upgrade", "--to", "3.9.2", code=4, says="ALREADY_FINALIZED")

    def test_static(self):
        self.start(is_dynamic=False)
        self.attach()
        self.check_reading()
        self.follow("--allow-changes")
        self.check_exits()
        with self.load("The roll and the upgrade", "orders", "admin") as harm:
            self.roll()
            self.check_refused_upgrades()
            self.follow("ln -sfn")
            self.assertEqual((self.versions(), len(self.take_restarts())), (["4.4"] * 6, 6))
            self.ballast("upgrade", "--to", "4.4.0", "--dry-run", says="cannot confirm 4.4.0")
            self.finalize()
        self.assertEqual(harm, {"failed": 0, "lost": 0, "duplicated": 0})

    def prometheus(self, path, **parameters):
        url = f"http://127.0.0.1:9090/api/v1/{path}?{urllib.parse.urlencode(parameters)}"
        try:
            with urllib.request.urlopen(url, timeout=10) as answer:
                return json.load(answer)["data"]
        except OSError:
            return {}

    def firing(self):
        alerts = self.prometheus("alerts")["alerts"]
        return {alert["labels"]["alertname"] for alert in alerts if alert["state"] == "firing"}

    def start_prometheus(self):
        shutil.copy(MONITORING / "alerts.yml", self.folder)
        config = self.folder / "prometheus.yml"
        config.write_text(
            "global: {scrape_interval: 3s, evaluation_interval: 3s}\n" + block("scrape_configs")
        )
        program = bare_kafka.CACHE.parent / "prometheus/bin/prometheus"
        options = [f"--config.file={config}", f"--storage.tsdb.path={self.folder}/tsdb"]
        bare_kafka.start(
            self.folder, "prometheus", [program, *options, "--web.listen-address=127.0.0.1:9090"]
        )

    def check_alerts(self):
        panels = json.loads((MONITORING / "dashboards/cluster.json").read_text())["panels"]
        for panel in panels:
            if panel["type"] == "stat" or panel["title"] in ("Leaders", "Replicas"):
                queries = [target["expr"].replace("$job", "ballast-prod") for target in panel["targets"]]
                self.assertTrue(
                    any(self.prometheus("query", query=one)["result"] for one in queries), queries
                )
        fired = self.prometheus("query", query='max_over_time(ALERTS{alertstate="firing"}[1h])')["result"]
        self.assertEqual({one["metric"]["alertname"] for one in fired} - {"BallastDiskNearlyFull"}, set())
        for nodes, alert in (([3], "KafkaNodeDown"), ([102, 103], "BallastClusterUnsafe")):
            for node in nodes:
                bare_kafka.stop(self.folder, node, signal.SIGKILL)
            began = time.monotonic()
            wait_for(f"{alert} fires", lambda alert=alert: alert in self.firing(), 200)
            print(f"{alert} after {time.monotonic() - began:.0f} s\n", self.ballast("health", code=1))
        self.stop_service()
        wait_for("the stopped coordinator is noticed", lambda: "BallastCoordinatorDown" in self.firing(), 200)

    def test_dynamic(self):
        self.start(is_dynamic=True)
        self.attach()
        self.start_prometheus()
        self.follow("--allow-changes")
        self.assertEqual(self.versions(), ["3.9"] * 3 + ["", "3.9", "3.9"])
        with self.load("The roll and the upgrade", "orders", "admin") as harm:
            self.roll()
            self.assertIn("controller-101 cannot be read", self.follow("ansible-playbook"))
            self.finalize()
        self.assertEqual(harm, {"failed": 0, "lost": 0, "duplicated": 0})
        self.check_alerts()


if __name__ == "__main__":
    if os.geteuid() != 0:
        sys.exit(77)
    if "BALLAST_OWN_MOUNTS" not in os.environ:
        os.execvpe(
            "unshare",
            ["unshare", "--mount", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "-", *sys.argv],
            os.environ | {"BALLAST_OWN_MOUNTS": "1"},
        )
    unittest.main()
