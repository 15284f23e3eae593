#!/usr/bin/env python3
"""Starts an operation through the HTTP API and kills the coordinator once in each of its stages.

Some stages last only a tenth of a second. To see them, this polls the coordinator's loopback port
from inside its network namespace, which also works before a new pod is behind its Service.
It prints the operation's ID and the stages of the kills, and fails if it missed a stage that ran.
"""
import argparse
import contextlib
import ctypes
import http.client
import json
import os
import pathlib
import signal
import socket
import subprocess
import sys
import time
import uuid

POLL_SECONDS = 0.02
CLONE_NEWNET = 0x40000000


def find_coordinator(directory):
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            words = (process / "cmdline").read_bytes().decode(errors="replace").split("\0")
            if words[0].endswith("ballast-coordinator") and directory in words:
                return int(process.name)
    raise ConnectionError(f"no coordinator runs in {directory}")


def enter_network(namespace):
    if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), f"cannot enter {namespace.name}")


class Coordinator:
    def __init__(self, directory, address, header):
        self.directory, self.pid = directory, None
        self.connection = http.client.HTTPConnection(address, 8080, timeout=60)
        self.headers = dict([header.strip().split(": ")], **{"Content-Type": "application/json"})

    def connect(self):
        self.pid = find_coordinator(self.directory)
        with open("/proc/self/ns/net") as own, open(f"/proc/{self.pid}/ns/net") as other:
            enter_network(other)
            try:
                self.connection.sock = socket.create_connection((self.connection.host, 8080), 60)
            finally:
                enter_network(own)

    def call(self, method, path, body=None, headers=None):
        """Returns the response, or an error object while the coordinator is down."""
        try:
            if self.connection.sock is None:
                self.connect()
            self.connection.request(method, path, body, self.headers | (headers or {}))
            return json.load(self.connection.getresponse())
        except (OSError, http.client.HTTPException) as error:
            self.connection.close()
            return {"error": str(error)}

    def kill(self):
        os.kill(self.pid, signal.SIGKILL)
        self.connection.close()


def start(coordinator, request):
    """A coordinator that has just started refuses until it has read the cluster's state."""
    deadline, key = time.monotonic() + 120, {"Idempotency-Key": str(uuid.uuid4())}
    while "id" not in (operation := coordinator.call("POST", "/v1/operations", request, key)):
        if time.monotonic() > deadline:
            sys.exit(f"the operation did not start: {operation}")
        time.sleep(1)
    return operation


def follow(coordinator, operation, after_kill):
    """Returns the operation as it ended, and the stages in which the coordinator was killed."""
    deadline, killed, commands = time.monotonic() + 900, [], []
    while operation["state"] not in ("DONE", "CANCELLED", "HALTED") and time.monotonic() < deadline:
        if operation["stage"] not in killed:
            coordinator.kill()
            killed.append(operation["stage"])
            if after_kill:
                commands.append(subprocess.Popen(after_kill, stdout=subprocess.DEVNULL))
        time.sleep(POLL_SECONDS)
        latest = coordinator.call("GET", f"/v1/operations/{operation['id']}")
        operation = latest if "id" in latest else operation
    for command in commands:
        command.wait()
    return operation, killed


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--directory", required=True, help="the coordinator's --node-dir")
    parser.add_argument("--address", required=True, help="the coordinator's loopback address")
    parser.add_argument("--header", required=True, type=pathlib.Path, help="a file with Authorization")
    parser.add_argument("request", help="the body of POST /v1/operations")
    parser.add_argument("after_kill", nargs="*", help="a command to start after each kill")
    options = parser.parse_args()
    with contextlib.suppress(PermissionError):
        os.nice(-10)  # busy JVMs must not delay a poll
    coordinator = Coordinator(options.directory, options.address, options.header.read_text())
    operation, killed = follow(coordinator, start(coordinator, options.request), options.after_kill)
    print(operation["id"], *killed)
    missed = [stage["name"] for stage in operation["stages"]
              if stage["state"] == "done" and stage["name"] not in killed]
    if missed or operation["state"] != "DONE":
        sys.exit(f"{json.dumps(operation)}\nthe operation is {operation['state']}; missed stages: {missed}")


if __name__ == "__main__":
    main()
