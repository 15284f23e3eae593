#!/usr/bin/env python3
"""A real Prometheus over a real cluster: it reaches every port, every panel has something to show, and alerts are
raised when a broker is down and not before.

prometheus_check.py BALLAST NAME DIR: the program `ballast`, the cluster's name and folder. The cluster has a broker
kafka-1 and a topic with records that has replicas on it and elsewhere.
"""
import json
import pathlib
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.parse
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests/lint"))
import check_monitoring  # noqa: E402  (its folder is not this file's)

BALLAST, CLUSTER = sys.argv[1], ["--name", sys.argv[2], "--dir", sys.argv[3]]
LIMIT = 60  # seconds for what should take a few
# Panels that are empty as long as all is well, and while nothing is restarted.
EMPTY = {"broker.json: JVM exits", "coordinator.json: Findings", "coordinator.json: Nodes by phase",
         "coordinator.json: Wait reasons", "coordinator.json: Longest canary stall"}
# What Strimzi's dashboards and alerts for Kafka and ZooKeeper ask a node for; older ones have jvm_memory_bytes_used.
STRIMZI = """
    jvm_gc_collection_seconds_count jvm_gc_collection_seconds_sum jvm_memory_bytes_used jvm_memory_used_bytes
    jvm_threads_current kafka_cluster_partition_atminisr kafka_cluster_partition_underminisr
    kafka_controller_controllerstats_uncleanleaderelections_total kafka_controller_kafkacontroller_activecontrollercount
    kafka_controller_kafkacontroller_offlinepartitionscount kafka_log_log_size
    kafka_log_logmanager_offlinelogdirectorycount kafka_network_socketserver_networkprocessoravgidle_percent
    kafka_server_brokertopicmetrics_bytesin_total kafka_server_brokertopicmetrics_bytesout_total
    kafka_server_brokertopicmetrics_failedfetchrequests_total kafka_server_brokertopicmetrics_failedproducerequests_total
    kafka_server_brokertopicmetrics_messagesin_total kafka_server_brokertopicmetrics_totalfetchrequests_total
    kafka_server_brokertopicmetrics_totalproducerequests_total
    kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent kafka_server_kafkaserver_linux_disk_read_bytes
    kafka_server_kafkaserver_linux_disk_write_bytes kafka_server_replicamanager_leadercount
    kafka_server_replicamanager_partitioncount kafka_server_replicamanager_underminisrpartitioncount
    kafka_server_replicamanager_underreplicatedpartitions kafka_server_socket_server_metrics_connection_count
    process_open_fds zookeeper_avgrequestlatency zookeeper_inmemorydatatree_nodecount
    zookeeper_inmemorydatatree_watchcount zookeeper_maxrequestlatency zookeeper_minrequestlatency
    zookeeper_numaliveconnections zookeeper_outstandingrequests zookeeper_quorumsize
""".split()
# They tell the truth about a machine that is busy with other tests.
OF_THE_MACHINE = {"KafkaRequestHandlersBusy", "ZooKeeperFsyncSlow", "ZooKeeperOutstandingRequests", "ZooKeeperSlow"}


def ballast(command, *words):
    return subprocess.run([BALLAST, command, *CLUSTER, *words], capture_output=True, text=True, check=False)


def is_of_other_quorum(text):
    """A cluster has ZooKeeper or controllers, and no figures of the other."""
    return "controllers.json" in text if HAS_ZOOKEEPER else "zookeeper" in text.lower()


HAS_ZOOKEEPER = "zookeeper-1" in ballast("status").stdout


def addresses():
    nodes = [node["address"] for node in json.loads(ballast("status", "-o", "json").stdout)["nodes"]]
    return [*nodes, ".".join([*nodes[0].split(".")[:2], "0.1"])]  # the coordinator's


class Prometheus:
    def __init__(self, targets, folder):
        config = {
            "global": {"scrape_interval": "1s", "evaluation_interval": "1s"},
            "rule_files": [str(ROOT / "charts/ballast/monitoring/alerts.yml")],
            "scrape_configs": [{"job_name": "ballast", "static_configs": [{"targets": targets}]}],
        }
        (folder / "prometheus.yml").write_text(json.dumps(config))
        self.address = targets[-1].partition(":")[0] + ":9090"
        self.log = open(folder / "log", "w+", encoding="utf-8")
        self.process = subprocess.Popen(
            [check_monitoring.PROMTOOL.with_name("prometheus"), f"--config.file={folder}/prometheus.yml",
             f"--storage.tsdb.path={folder}/data", f"--web.listen-address={self.address}"],
            stdout=self.log, stderr=self.log)

    def stop(self):
        self.process.terminate()
        self.process.wait()
        self.log.close()

    def ask(self, path, **parameters):
        """The answer's data; nothing while it starts."""
        try:
            with urllib.request.urlopen(f"http://{self.address}/api/v1/{path}?{urllib.parse.urlencode(parameters)}",
                                        timeout=10) as answer:
                return json.load(answer)["data"]
        except OSError:
            if self.process.poll() is not None:
                self.log.seek(0)
                raise SystemExit(f"Prometheus ended: {self.log.read()}") from None
            return {}

    def alerts(self):
        """Those whose condition is true, also if not yet for as long as they wait."""
        return {alert["labels"]["alertname"] for alert in self.ask("alerts").get("alerts", [])} - OF_THE_MACHINE

    def has_data(self, expression):
        for variable, value in {"$__rate_interval": "10s", "$job": ".*", "$instance": ".*"}.items():
            expression = expression.replace(variable, value)
        return bool(self.ask("query", query=expression).get("result"))


class Check(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory(prefix="ballast-prometheus-")
        cls.targets = [address + ":9404" for address in addresses()]
        cls.prometheus = Prometheus(cls.targets, pathlib.Path(cls.folder.name))

    @classmethod
    def tearDownClass(cls):
        cls.prometheus.stop()
        cls.folder.cleanup()

    def eventually(self, wanted, look):
        until = time.monotonic() + LIMIT
        while (seen := look()) != wanted and time.monotonic() < until:
            time.sleep(0.2)
        self.assertEqual(seen, wanted)

    def test_1_every_port_is_scraped(self):
        self.eventually({target: "up" for target in self.targets}, lambda: {
            target["labels"]["instance"]: target["health"] + target["lastError"]
            for target in self.prometheus.ask("targets").get("activeTargets", [])})

    def test_2_every_panel_has_data(self):
        for words in ("topic create lagging", "group reset billing --topic lagging --to-earliest --create --yes"):
            subprocess.run([BALLAST, *words.split(), *CLUSTER], check=True, stdout=subprocess.DEVNULL)
        panels = [panel for panel in check_monitoring.expressions(ROOT / "charts/ballast/monitoring")
                  if not is_of_other_quorum(panel[0])]
        self.assertGreater(len(panels), 50)
        # Only an attached cluster has these. existing_test.dynamic_quorum queries their panels.
        attached = ("ballast_broker_leaders", "ballast_broker_replicas")
        panels = [panel for panel in panels if not panel[1].startswith(attached)]
        self.eventually([], lambda: [panel for panel in panels
                                     if panel[0] not in EMPTY and not self.prometheus.has_data(panel[1])])

    def test_2_names_of_strimzi_are_there(self):
        self.eventually([], lambda: [name for name in STRIMZI
                                     if not is_of_other_quorum(name) and not self.prometheus.has_data(name)])

    def test_3_alerts_are_silent_until_a_broker_is_down(self):
        rules = [rule for group in self.prometheus.ask("rules")["groups"] for rule in group["rules"]]
        self.assertGreater(len(rules), 15)
        self.assertEqual([rule["lastError"] for rule in rules if rule["health"] != "ok"], [])
        self.eventually(set(), self.prometheus.alerts)
        stopped = ballast("node", "stop", "kafka-1", "--force")
        self.assertEqual(stopped.returncode, 0, stopped.stderr)
        try:
            self.eventually({"BallastNodeNotReady", "KafkaUnderReplicated"}, self.prometheus.alerts)
        finally:
            self.assertEqual(ballast("node", "start", "kafka-1").returncode, 0)
        self.eventually(set(), self.prometheus.alerts)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
