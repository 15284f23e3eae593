#!/usr/bin/env python3
"""`acl missing` under load and with dying processes, on two brokers and a dedicated controller.

The cluster has the settings of `security: strict`, except that it allows what no ACL covers.
"""

import json
import os
import pathlib
import re
import signal
import socket
import ssl
import sys
import time
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path[:0] = [str(TESTS / "integration/support"), str(TESTS / "unit/kafka_output/record")]
from strict_cluster import StrictCluster, Workspace, eventually, processes  # noqa: E402
from wire import Client, array, batch, blob, i16, i32, text  # noqa: E402

CONFIGURATION = """
apiVersion: ballast/v1
name: lenient
security: open
tls: {replication: true}
controllers: {replicas: 1, jvm: {heap: 256Mi}}
kafka:
  replicas: 2
  jvm: {heap: 256Mi}
  config: {offsets.topic.num.partitions: 1}
  listeners: [{name: clients, port: 9092, type: internal, tls: true, authentication: [scram-sha-512, plain]}]
authorization: {superUsers: [admin], allowEveryoneIfNoAclFound: true}
users: [{name: admin}, {name: busy}, {name: rare}, {name: tool}]
"""
RATE = 2000


class AclMissing(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = StrictCluster(cls.enterClassContext(Workspace()), "lenient")
        cls.cluster.configuration.write_text(CONFIGURATION)
        cls.cluster.up()
        for topic in "orders", "audit":
            cls.cluster.topic(topic, replicas=[[0]])

    def setUp(self):
        self.cluster.settle()

    def connect(self, user):
        """Returns a client of kafka-0 that sends no request by itself."""
        login = eventually(lambda: self.cluster.login(user))
        host, port = self.cluster.kafka.brokers()["0"].split(":")
        context = ssl.create_default_context(cafile=login.with_name("ca.crt"))
        client = Client.__new__(Client)
        client.socket = self.enterContext(
            context.wrap_socket(socket.create_connection((host, port), 60), server_hostname=host)
        )
        client.stream = self.enterContext(client.socket.makefile("rb"))
        assert client.log_in(user, re.search('password="([^"]*)"', login.read_text())[1]) == 0
        return client

    def observe(self, options=""):
        command = self.cluster.start(f"acl missing --for 10m -o json {options}")
        eventually(lambda: "observing" in command.said() or command.process.poll() is not None)
        self.assertIn("observing", command.said())
        return command

    def levels(self):
        return {self.cluster.kafka.configs("BROKER_LOGGER", one)["kafka.authorizer.logger"] for one in "01"}

    def test_1_one_request_among_many_and_one_to_the_controller(self):
        busy, rare, tool = map(self.connect, ("busy", "rare", "tool"))
        # A broker handles one request of a connection at a time.
        connections = [busy] + [self.connect("busy") for _ in range(9)]
        write = array(text("orders") + array(i32(0) + blob(batch(int(time.time() * 1000)))))
        command, began, sent = self.observe("--allow --yes"), time.monotonic(), 0
        while sent < 20 * RATE:
            for client in connections * 10:
                client.send(0, 3, text(None), i16(1), i32(30000), write)
            for client in connections * 10:
                client.stream.read(int.from_bytes(client.stream.read(4), "big"))
            sent += 100
            if sent == 15 * RATE:
                self.assertEqual(rare.produce("audit"), 0)
            time.sleep(max(0, began + sent / RATE - time.monotonic()))
        print(f"{sent / (time.monotonic() - began):.0f} requests a second", flush=True)
        self.assertEqual(tool.create("made")[0], 0)
        self.assertEqual(self.levels(), {"DEBUG"})
        found = json.loads(command.interrupt())["acls"]
        self.assertEqual(
            {f"{one['principal']} {one['operation']} {one['name']}" for one in found},
            {"User:busy WRITE orders", "User:rare WRITE audit", "User:tool CREATE kafka-cluster"},
        )
        self.assertEqual(self.levels(), {"INFO"})
        self.assertLess(self.cluster.ballast("logs kafka-0").count("Topic:LITERAL:orders"), 10)

        eventually(lambda: rare.produce("orders") != 0)
        command = self.observe()
        self.assertEqual((busy.produce("orders"), rare.produce("audit"), tool.create("second")[0]), (0, 0, 0))
        self.assertEqual(json.loads(command.interrupt())["acls"], [])

    def test_2_a_lost_terminal(self):
        command = self.observe()
        self.cluster.ballast("acl missing --for 1s", 4)
        command.process.send_signal(signal.SIGHUP)
        eventually(lambda: self.cluster.ballast("acl missing --for 1s"))
        self.assertEqual(self.levels(), {"INFO"})
        command = self.observe("--allow --yes")
        command.process.terminate()
        self.assertEqual(json.loads(command.finish(3))["gaps"], ["the observation was ended early"])

    def test_3_a_frozen_coordinator_and_a_killed_agent(self):
        command = self.observe()
        nodes = self.cluster.json("status")["nodes"]
        agent = next(one["agent_pid"] for one in nodes if one["name"] == "kafka-1")
        init = json.loads((self.cluster.folder / "coordinator/run/init.json").read_text())["pid"]
        (coordinator,) = set(processes(self.cluster.folder, "ballast-coordinator")) - {init}
        os.kill(coordinator, signal.SIGSTOP)
        os.kill(agent, signal.SIGKILL)
        eventually(lambda: self.levels() == {"INFO"})
        os.kill(coordinator, signal.SIGKILL)
        self.assertEqual(json.loads(command.finish(3))["error"]["code"], "NO_OBSERVATION")

    def test_4_a_killed_broker(self):
        self.cluster.topic("late", replicas=[[0]])
        rare, before = self.connect("rare"), self.cluster.kafka.acls()
        command = self.observe("--allow --yes")
        self.assertEqual(rare.produce("late"), 0)
        os.kill(self.cluster.jvms()["kafka-1"], signal.SIGKILL)
        eventually(lambda: "kafka-1 stopped or restarted" in command.said())
        result = json.loads(command.interrupt(3))
        self.assertEqual(result["error"]["code"], "OBSERVATION_INCOMPLETE")
        self.assertEqual([one["name"] for one in result["acls"]], ["late"])
        self.cluster.settle()
        self.assertEqual(self.levels(), {"INFO"})
        self.assertCountEqual(self.cluster.kafka.acls(), before)

    def test_5_an_idle_producer_and_a_deletion(self):
        for topic in "idle", "scratch", "second-scratch":
            self.cluster.topic(topic, replicas=[[0]])
        rare, tool = self.connect("rare"), self.connect("tool")
        # The first test gave the cluster its only ACL.
        self.cluster.ballast("acl remove tool create --cluster --allow-less-security")
        command = self.observe("--allow --yes")
        rare.ask(3, 1, array(text("idle")))
        tool.delete("scratch")
        self.assertEqual(len(json.loads(command.interrupt(1))["undecided"]), 2)
        self.assertEqual(rare.produce("idle"), 0)

        self.cluster.ballast("acl deny tool delete --cluster --yes")
        command = self.observe()
        tool.delete("second-scratch")
        found = json.loads(command.interrupt(1))["acls"]
        self.assertEqual([one["name"] for one in found], ["second-scratch"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
