"""Overloads the coordinator's API during a roll, and sends each route its largest requests."""

import collections
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import multiprocessing
import re
import resource
import socket
import subprocess
import time

import clusters
from felt import coordinator_pid, wait_for, wait_until_quiet
from objects import Api, inventory, peak_mib, started, write_export

MEMORY_LIMIT = 512 << 20
MOST_VALUES = 1_000_000


def export_once(api, manner, stop):
    with contextlib.closing(api.send("GET", "/v1/export")) as connection:
        if manner == "hangs up":
            stop.wait(0.5)
            return "hung up"
        connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096 if manner == "slow" else 1 << 20)
        response = connection.getresponse()
        while response.read(32 << 10) and not (manner == "slow" and stop.wait(1)):
            pass
        return response.status


def run_clients(api, stop, counts):
    def client(number):
        seen = collections.Counter()
        while not stop.is_set():
            try:
                result = export_once(api, ("fast", "slow", "hangs up")[number % 3], stop)
            except (OSError, http.client.HTTPException) as error:
                result = type(error).__name__
            seen[result] += 1
            if result != 200:
                stop.wait(1)  # Retry-After asks for this.
        return seen

    with concurrent.futures.ThreadPoolExecutor(200) as pool:
        counts.put(sum(pool.map(client, range(200)), collections.Counter()))


def roll_under_load(cluster, api):
    """Returns the seconds of each health request."""
    cluster.ballast("roll", "--no-wait")
    stop, counts = multiprocessing.Event(), multiprocessing.Queue()
    clients = multiprocessing.Process(target=run_clients, args=(api, stop, counts))
    clients.start()
    command = [cluster.program, "operations", "watch", "--timeout", "20m", *cluster.names]
    times = []
    try:
        with subprocess.Popen(command) as roll:
            while roll.poll() is None:
                began = time.monotonic()
                status, body = api.ask("GET", "/v1/health")
                times.append(time.monotonic() - began)
                if status != 200:
                    raise SystemExit(f"health got {status}: {body}")
                time.sleep(0.1)
    finally:
        stop.set()
        print("exports:", dict(counts.get()))
        clients.join()
    if roll.returncode != 0:
        raise SystemExit("the roll did not complete")
    return sorted(times)


def extreme_bodies(path, limit):
    yield json.dumps({"text": "x" * (limit - 20)})
    values = min(MOST_VALUES, limit // 2) - 50
    for item, count in (("0", values), ("{}", values // 2), ('"x"', limit // 4 - 50)):
        items = ",".join([item] * count)
        yield f'{{"inventory":{{"topics":{{}},"acls":[{items}]}}}}'
    if "declarations" in path:
        yield json.dumps({"text": "topics: [" + "a," * 500_000 + "a]"})
    if path == "/v1/plan/import":
        yield json.dumps({"inventory": {"topics": {}, "acls": inventory(100)["acls"]}})


def send_extremes(api):
    """Sends each body four times at once, and returns the count of each status."""
    statuses = collections.Counter()
    for method, pattern, route in api.routes():
        if "requestBody" not in route:
            continue
        path = re.sub(r"\{\w+\}", "none", pattern)
        _, refusal = api.ask(method, path, " " * (17 << 20))
        for body in extreme_bodies(path, int(re.search(rb"(\d+) bytes", refusal)[1])):
            with concurrent.futures.ThreadPoolExecutor(4) as pool:
                answers = pool.map(api.ask, [method] * 4, itertools.repeat(path), itertools.repeat(body))
                statuses.update(status for status, _ in answers)
    if statuses[500]:
        raise SystemExit(f"the coordinator failed: {statuses}")
    return statuses


def measure():
    with started(3) as cluster:
        api, pid = Api(cluster), coordinator_pid(cluster)
        resource.prlimit(pid, resource.RLIMIT_DATA, (MEMORY_LIMIT, MEMORY_LIMIT))
        cluster.ballast("import", write_export(cluster, 10, replicas=3), "--yes")
        wait_for("a roll is safe", 300, lambda: cluster.run("plan", "roll").returncode == 0)
        wait_until_quiet()
        time.sleep(25)  # The memory of the import must not count as the start.
        start = clusters.resident_mib(pid)
        peak_mib(pid)
        times = roll_under_load(cluster, api)
        values = {"health_p99": times[len(times) * 99 // 100], "peak": peak_mib(pid)}
        time.sleep(60)
        values["memory_after"] = clusters.resident_mib(pid) / start
        print(f"{len(times)} health requests, the slowest {times[-1]:.2f} s; {start:.0f} MiB at the start")
        return values


def measure_extremes():
    with started(1) as cluster:
        api, pid = Api(cluster), coordinator_pid(cluster)
        resource.prlimit(pid, resource.RLIMIT_DATA, (MEMORY_LIMIT, MEMORY_LIMIT))
        cluster.ballast("import", write_export(cluster, 10), "--yes")
        print("the largest and densest requests:", dict(send_extremes(api)))
        return {"peak_of_extremes": peak_mib(pid)}
