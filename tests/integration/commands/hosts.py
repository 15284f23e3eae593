"""Clusters on several hosts. The first checks install the cluster that the later ones use."""

import json

from checks import cannot_write, judges, rows, writes
from strict_cluster import Shell, eventually, kill_all, processes

SPREAD = [[0, 1, 2], [1, 2, 0], [2, 0, 1]]


def install(hosts, order):
    for host in map(hosts.on.get, order):
        host.ballast(f"node install bundles/hosts-{host.name}.tar.gz --dir {host.folder}")


def installed(hosts):
    if not hosts.admin:
        addresses = {name: {"address": hosts.on[name].address} for name in "abc"}
        hosts.file("addresses.yaml", json.dumps({"hosts": addresses, "coordinator": "a"}))
        hosts.ballast(f"nodes prepare {hosts.configuration} addresses.yaml --output bundles")
        install(hosts, "abc")
        eventually(lambda: hosts.ballast("status"), 180)
        hosts.connect()


def joined(hosts):
    installed(hosts)
    if not hosts.has_joined:
        hosts.ballast("secrets import")
        for host in map(hosts.on.get, "abc"):
            host.ballast(f"join {hosts.join_arguments()} --dir {host.folder}")
        hosts.has_joined = True


def coordinator_hosts(hosts):
    return [name for name, host in hosts.on.items() if processes("ballast-coordinator", f"{host.folder}/")]


@judges("nodes prepare", "node install")
def bundles(hosts):
    installed(hosts)
    assert hosts.kafka.brokers() == {str(number): f"10.77.0.{number + 1}:9092" for number in range(3)}
    hosts.ballast("user create application")
    application = hosts.login("application")
    cannot_write(hosts, application, hosts.topic("installed"), "AuthorizationException")
    hosts.ballast("acl allow application produce --topic installed")
    writes(hosts, application, "installed")


@judges("coordinator move")
def moved_coordinator(hosts):
    installed(hosts)
    jvms = hosts.jvms()
    hosts.ballast("coordinator move b addresses.yaml --output bundles")
    install(hosts, "abc")
    hosts.settle()
    assert coordinator_hosts(hosts) == ["b"] and hosts.jvms() == jvms
    writes(hosts, hosts.login("admin"), hosts.topic("moved"))


@judges("secrets import", "join-token create", "join-token revoke", "join", "hosts list", "hosts remove")
def joining(hosts):
    installed(hosts)
    jvms, spare = hosts.jvms(), hosts.on["d"]
    hosts.ballast("join-token create", 4)
    joined(hosts)
    assert hosts.jvms() == jvms
    options = f"--dir {spare.folder} --host-name d"
    revoked = hosts.join_arguments()
    hosts.ballast("join-token revoke")
    spare.ballast(f"join {revoked} {options}", 4)
    assert not processes(spare.folder)
    spare.ballast(f"join {hosts.join_arguments()} {options}")
    listed = hosts.ballast("hosts list")
    assert rows(listed, "d", spare.address) and rows(listed, "c", "kafka-2")
    hosts.ballast("hosts remove d")
    assert not rows(hosts.ballast("hosts list"), spare.address)
    eventually(lambda: "removed or replaced" in (spare.folder / "host-service/service.log").read_text())


@judges("maintenance start", "maintenance end", "hosts serve")
def reboot(hosts):
    joined(hosts)
    host = hosts.on["c"]
    with hosts.load(hosts.topic("patched", replicas=SPREAD)):
        hosts.ballast("maintenance start c")
        assert "kafka-2" not in hosts.jvms() and hosts.broker_ids() == [0, 1]
        kill_all(host.folder)
        host.start(f"hosts serve --dir {host.folder}")
        hosts.ballast("maintenance end c")
        assert hosts.in_sync("patched")
        eventually(lambda: [one["leader"] for one in hosts.kafka.partitions("patched")] == [0, 1, 2], 5)


@judges("init", "context export", "context add", "certificates refresh", "node uninstall")
def first_host(host):
    first = host.on["a"]
    host.configuration.write_text(host.configuration.read_text().replace("replicas: 3", "replicas: 1"))
    first.ballast(f"init {host.configuration} --address {first.address} --host-name a --dir {first.folder}")
    eventually(lambda: first.ballast("status"), 120)
    first.ballast("context export operator.tar.gz --name first")
    forgetful = Shell(host.space, "first-forgetful", host.name, host.enter)
    for workstation in (host, forgetful):
        workstation.ballast("context add first --archive operator.tar.gz")
    host.connect()
    old = host.admin
    writes(host, old, host.topic("initial"))

    first.ballast("certificates rotate --ca --wait")
    first.ballast("roll --allow-unavailable --wait")
    first.ballast("certificates rotate --ca --wait")
    host.ballast("certificates refresh")
    first.ballast("certificates rotate --ca --wait --yes")
    forgetful.ballast("status", 3)
    host.ballast("status")
    host.connect()
    writes(host, host.admin, "initial")
    cannot_write(host, old, "initial", "SslAuthenticationException")

    first.ballast(f"node uninstall --dir {first.folder} --yes")
    assert not processes(first.folder)
    assert list(first.folder.glob("uninstalled/**/initial-0/*.log"))
