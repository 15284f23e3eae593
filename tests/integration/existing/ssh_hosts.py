"""Hosts with names, a real sshd and their own /opt, in the test's network and mount namespaces.

Only `sudo` and `systemctl` are stand-ins. systemd_test runs the coordinator's unit under systemd.
"""

import os
import pathlib
import subprocess

import bare_kafka

SYSTEMCTL = """#!/bin/sh
case $1 in
  show) printf 'LoadState=loaded\\nActiveState=active\\n' ;;
  restart) exec {bare} {folder} "$(cat /opt/id)" - "$(readlink /opt/kafka | cut -d- -f2)" ;;
  enable)
    command=$(sed -n 's/^ExecStart=//p' "/etc/systemd/system/$3.service")
    setsid sh -c "while :; do $command; sleep 1; done" >>{folder}/service.log 2>&1 </dev/null &
    echo $! >{folder}/service.pid ;;
  *) exit 1 ;;
esac
"""
SUDO = """#!/bin/sh
# Ansible passes -H -S -n -u root.
[ "$1" != -H ] || shift 5
exec "$@"
"""
LOGIN = """#!/bin/sh
set -- $SSH_CONNECTION
export PATH={folder}/bin:$PATH
exec unshare --mount sh -c 'mount --bind "$0" /opt && eval "$SSH_ORIGINAL_COMMAND"' {folder}/opt-$3
"""


def address(node):
    return f"127.0.1.{node}"


def write_program(path, text):
    path.write_text(text)
    path.chmod(0o755)


def mount(*words):
    subprocess.run(["mount", *map(str, words)], check=True)


def start(folder, names, version):
    """`names` has the host name of each node ID."""
    (folder / "hosts").write_text(
        "127.0.0.1 localhost admin-1\n" + "".join(f"{address(node)} {name}\n" for node, name in names.items())
    )
    (folder / "bin").mkdir()
    write_program(folder / "bin/sudo", SUDO)
    write_program(folder / "bin/systemctl", SYSTEMCTL.format(bare=bare_kafka.__file__, folder=folder))
    write_program(folder / "login", LOGIN.format(folder=folder))
    for node in names:
        opt = folder / f"opt-{address(node)}"
        for installed in (version, "4.4.0"):
            (opt / f"kafka-{installed}").mkdir(parents=True)
        (opt / "kafka").symlink_to(f"/opt/kafka-{version}")
        (opt / "id").write_text(str(node))
    key = folder / "ssh-key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    (folder / "known").write_text("* " + pathlib.Path(f"{key}.pub").read_text())
    (folder / "ssh_config").write_text(f"IdentityFile {key}\nGlobalKnownHostsFile {folder}/known\n")
    (folder / "sshd_config").write_text(
        f"HostKey {key}\nAuthorizedKeysFile {key}.pub\nStrictModes no\nPasswordAuthentication no\n"
        f"ForceCommand {folder}/login\nPidFile none\n"
        + "".join(f"ListenAddress {address(node)}\n" for node in names)
    )
    mount("--bind", folder / "hosts", "/etc/hosts")
    mount("--bind", folder / "ssh_config", "/etc/ssh/ssh_config")
    for path in ("/run", "/etc/systemd/system"):
        mount("-t", "tmpfs", "none", path)
    os.mkdir("/run/sshd")
    bare_kafka.start(folder, "sshd", ["/usr/sbin/sshd", "-D", "-e", "-f", folder / "sshd_config"])
