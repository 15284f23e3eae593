"""Hosts as network namespaces, on a bridge in the namespace of the operator's workstation."""

import os
import re

from strict_cluster import CACHE, Shell, StrictCluster, eventually


def new_network(space):
    """Returns the ID of a process that holds a new network namespace."""
    holder = space.spawn(["unshare", "--net", "sleep", "infinity"])
    eventually(lambda: os.readlink(f"/proc/{holder.pid}/ns/net") != os.readlink("/proc/self/ns/net"))
    return holder.pid


def entering(pid):
    return ["nsenter", f"--net=/proc/{pid}/ns/net"]


def configure(shell, *commands):
    shell.launch(["ip", "-batch", "-"], "\n".join(["link set lo up", *commands, ""])).finish()


class Host(Shell):
    def __init__(self, workstation, name, address):
        pid = new_network(workstation.space)
        super().__init__(
            workstation.space, f"{workstation.name}-root-{name}", workstation.name, entering(pid)
        )
        self.name, self.address = name, address
        self.folder = self.space.folder / f"{workstation.name}-{name}"
        # Each host would otherwise spend 20 s on a CDS archive of its own.
        (CACHE / "archives").mkdir(exist_ok=True)
        self.folder.mkdir()
        (self.folder / "archives").symlink_to(CACHE / "archives")
        cable = f"link add to-{name} type veth peer name eth0 netns {pid}"
        configure(workstation, cable, f"link set to-{name} master bridge up")
        configure(self, f"addr add {address}/24 dev eth0", "link set eth0 up")


class Hosts(StrictCluster):
    """The workstation. Its cluster is not installed yet."""

    def __init__(self, space, name, hosts):
        super().__init__(space, name, entering(new_network(space)))
        configure(
            self, "link add bridge type bridge", "addr add 10.77.0.9/24 dev bridge", "link set bridge up"
        )
        self.on = {host: Host(self, host, f"10.77.0.{number}") for number, host in enumerate(hosts, 1)}
        self.has_joined = False
        # On hosts, a cluster is strict without being told so.
        self.configuration.write_text(self.configuration.read_text().replace("security: strict\n", ""))

    def join_arguments(self, options=""):
        return re.search(r"ballast join (\S+ --token \S+)", self.ballast(f"join-token create {options}"))[1]
