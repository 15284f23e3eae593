"""The cluster that ending_access_test has started, its credentials, and the ports that take them."""

import contextlib
import dataclasses
import functools
import json
import os
import pathlib
import re
import subprocess
import tempfile
import time
import typing
import urllib.parse

from clients import CONTROLLER_PORT, Http, Kafka, Stream, tls

WORK = pathlib.Path(os.environ.get("WORK", "/nonexistent"))
MACHINES = "abc"  # in the order of their brokers' IDs
HOSTS = ["10.77.0.1", "10.77.0.2", "10.77.0.3"]
API = (HOSTS[0], 8443)
AGENT_PORT, BROKER_PORT, SASL_PORT, MTLS_PORT = 7443, 9091, 9092, 9093
SCRAM = "SCRAM-SHA-512"
TOPIC = "judged"


class Outcome(typing.NamedTuple):
    code: int
    said: str
    printed: str = ""


def run(*command, machine="a", person="admin", text=""):
    """By default, it runs as the administrator on the coordinator's host."""
    done = subprocess.run(
        ["ip", "netns", "exec", machine, *command] if machine else command,
        env=os.environ | {"XDG_DATA_HOME": str(WORK / person)},
        cwd=WORK,
        input=text,
        capture_output=True,
        text=True,
        timeout=900,
        check=False,
    )
    return Outcome(done.returncode, done.stdout + done.stderr, done.stdout)


def must(outcome):
    assert outcome.code == 0, f"exit code {outcome.code}: {outcome.said[-3000:]}"
    return outcome.printed


def ballast(*words, **where):
    return must(run("ballast", *words, **where))


def wait_for(what, seconds, condition):
    end = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < end, f"timed out after {seconds} s while waiting until {what}"
        time.sleep(0.3)


def findings():
    return {one["code"] for one in json.loads(run("ballast", "health", "-o", "json").printed)["findings"]}


def wait_until_healthy():
    with contextlib.suppress(AssertionError):  # The command below says what is wrong.
        wait_for("the cluster is healthy", 120, lambda: run("ballast", "health").code == 0)
        return
    ballast("health")


def bearer(token_file):
    return {"Authorization": "Bearer " + token_file.read_text().splitlines()[0].split(":", 1)[1].strip()}


def call_api(method, path, body=None):
    """An answer with `not_enforced` entries is the API's form of the exit code 4."""
    headers = bearer(WORK / "a/coordinator/token") | ({"Content-Type": "application/json"} if body else {})
    with contextlib.closing(Http(API, tls(), path, headers)) as api:
        api.open()
        api.socket.settimeout(120)
        response = api.send(method, body and json.dumps(body))
        answer = json.loads(response.read())
    assert response.status == 200, f"{method} {path} got {response.status}: {answer}"
    return Outcome(4 if answer["not_enforced"] else 0, "; ".join(answer["not_enforced"]))


@dataclasses.dataclass
class Door:
    """One way to present a credential to one port. `admits` is false where it must never work."""

    what: str
    connect: typing.Callable
    admits: bool = True

    def __str__(self):
        return "{} on {}:{}".format(self.what, *self.connect().endpoint)

    def lets_in(self):
        with contextlib.closing(self.connect()) as connection:
            return connection.gets_in()


def door(what, kind, *arguments, admits=True):
    return Door(what, functools.partial(kind, *arguments), admits)


def password_doors(user, password, ports=(SASL_PORT,), mechanisms=(SCRAM, "PLAIN")):
    return [
        door(mechanism, Kafka, (host, port), tls(), mechanism, user, password)
        for host in HOSTS
        for port in ports
        for mechanism in mechanisms
    ]


def http_doors(context, headers=None, *, on_api=False, on_agents=False):
    doors = [door("a request", Http, API, context, "/v1/whoami", headers, admits=on_api)]
    if on_api:
        doors.append(door("a stream", Stream, API, context, "/v1/events", headers))
    for agent in ((host, AGENT_PORT) for host in HOSTS):
        doors.append(door("a request", Http, agent, context, "/v1/node", headers, admits=on_agents))
        if on_agents:
            doors.append(door("a stream", Stream, agent, context, "/v1/logs?follow=true&tail=1", headers))
    return doors


def certificate_doors(certificate, key=None, *, is_operator=False):
    context = tls(certificate, key)
    brokers = [door("mTLS", Kafka, (host, MTLS_PORT), context) for host in HOSTS]
    return http_doors(context, on_api=is_operator, on_agents=is_operator) + brokers


def client_directory(user, listener):
    directory = pathlib.Path(tempfile.mkdtemp(dir=WORK)) / user
    ballast("client-config", user, "--listener", listener, "--to", directory)
    return directory


def password_in(directory):
    return (directory / "password").read_text().strip()


def credentials_of_user(name):
    """Like the functions below, it returns the doors of each kind of credential."""
    files = client_directory(name, "certs")
    return {
        "password": password_doors(name, password_in(client_directory(name, "clients"))),
        "user certificate": certificate_doors(files / "client.crt", files / "client.key"),
    }


def session_doors(link):
    url = urllib.parse.urlsplit(link.strip())
    with contextlib.closing(Http(API, tls(), f"{url.path}?{url.query}")) as browser:
        browser.open()
        cookie = browser.send().getheader("Set-Cookie")
    assert cookie, "the login link gave no session"
    return http_doors(tls(), {"Cookie": cookie.split(";")[0]}, on_api=True)


def credentials_of_token(secret):
    link = ballast("dashboard", "--token-stdin", text=secret + "\n")
    return {
        "token": http_doors(tls(), {"Authorization": f"Bearer {secret}"}, on_api=True),
        "browser session": session_doors(link),
    }


def credentials_of_bundle(person):
    """Imports PERSON.tar.gz on a workstation of its own."""
    workstation = {"machine": None, "person": f"workstation-{person}"}
    ballast("context", "add", "machines", "--archive", f"{person}.tar.gz", **workstation)
    own = WORK / workstation["person"] / "ballast/machines"
    pair = own / "pki/operator.crt", own / "pki/operator.key"
    return {
        "token": http_doors(tls(), bearer(own / "coordinator/token"), on_api=True),
        "browser session": session_doors(ballast("dashboard", **workstation)),
        "operator certificate": certificate_doors(*pair, is_operator=True),
    }


def credentials_of_brokers():
    files = [*WORK.glob("a/pki/replication.password"), *WORK.glob("a/keys/*/replication.password")]
    password = files[0].read_text().splitlines()[0]
    ports = (BROKER_PORT, CONTROLLER_PORT)
    return {"inter-broker password": password_doors("ballast-broker", password, ports, ["PLAIN"])}


def follower():
    """The ID of a node that is neither the active controller nor on the coordinator's host."""
    top = run("ballast", "top").said
    leader = re.search(r"leader kafka-(\d+)", top)
    assert leader, top
    return 1 if leader[1] == "2" else 2


@contextlib.contextmanager
def cut_off_from_controllers(node):
    """Clients, the other brokers and the coordinator still reach the node."""
    rules = f"""table inet cut {{
      chain out {{
        type filter hook output priority 0
        tcp dport {CONTROLLER_PORT} drop
        tcp sport {CONTROLLER_PORT} drop
      }}
    }}
    """
    must(run("nft", "-f", "-", machine=MACHINES[node], text=rules))
    try:
        yield
    finally:
        must(run("nft", "delete", "table", "inet", "cut", machine=MACHINES[node]))
