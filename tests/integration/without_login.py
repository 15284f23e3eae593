#!/usr/bin/env python3
"""Tries each port of a test cluster's node as a client that has no login, and fails if one serves it.

without_login.py ADDRESS PORT...

A port must speak TLS or HTTP, or close each connection. With or without TLS, it must answer no Kafka
request, read nothing from ZooKeeper, and refuse every route of the coordinator and the agents that
needs a role.
"""
import http.client
import pathlib
import re
import socket
import ssl
import struct
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
TIMEOUT = 3
CORRELATION = 0x0BA11A57
REFUSALS = {401, 403, 404, 405}
TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
TLS.check_hostname = False
TLS.verify_mode = ssl.CERT_NONE


def routes():
    """Metrics need no login on their own port."""
    reference = (ROOT / "docs/reference/http-api.md").read_text()
    found = set(re.findall(r"(?m)^### ([A-Z]+) (/v1/\S+)\n\n.*\n\n- Required role: `", reference))
    assert len(found) > 100, "the format of the API reference has changed"
    for source in (ROOT / "agent").rglob("*.cpp"):
        for path in re.findall(r'"(/v1/[a-z-]+)"', source.read_text()):
            found |= {(method, path) for method in ("GET", "POST", "PUT")}
    return sorted((method, re.sub(r"\{\w+\}", "0", path)) for method, path in found)


def connect(endpoint, tls):
    connection = socket.create_connection(endpoint, TIMEOUT)
    return TLS.wrap_socket(connection) if tls else connection


def speaks_tls(endpoint):
    try:
        connect(endpoint, True).close()
    except OSError as error:
        # With TLS 1.2, a server that wants a client certificate ends the handshake.
        return "ALERT" in str(error)
    return True


def closes_at_once(endpoint):
    """The JVM's local JMX connector listens on all addresses, and does this to other hosts."""
    try:
        with connect(endpoint, False) as connection:
            return connection.recv(1) == b""
    except OSError as error:
        return isinstance(error, ConnectionResetError)


def answers_kafka(endpoint, tls):
    """Brokers and controllers both know CreateTopics. This one names no topic."""
    request = struct.pack(">hhihii?", 19, 4, CORRELATION, -1, 0, 1000, True)
    try:
        with connect(endpoint, tls) as connection:
            connection.sendall(struct.pack(">i", len(request)) + request)
            return connection.makefile("rb").read(8)[4:] == struct.pack(">i", CORRELATION)
    except OSError:
        return False


def reads_zookeeper(endpoint, tls):
    """A server opens a session before the login, so only its answer to a request counts."""
    session = struct.pack(">iqiqi16s?", 0, 0, 4000, 0, 16, b"", False)
    list_root = struct.pack(">iii1s?", CORRELATION, 8, 1, b"/", False)
    try:
        with connect(endpoint, tls) as connection:
            replies = connection.makefile("rb")
            for request in (session, list_root):
                connection.sendall(struct.pack(">i", len(request)) + request)
                length = int.from_bytes(replies.read(4), "big")
                reply = replies.read(length) if length < 4096 else b""
    except OSError:
        return False
    return reply[:4] == struct.pack(">i", CORRELATION) and reply[12:16] == bytes(4)


def http_status(endpoint, tls, method, path):
    client = http.client.HTTPConnection(*endpoint)
    try:
        client.sock = connect(endpoint, tls)
        client.request(method, path, None if method == "GET" else "{}", {"Content-Type": "application/json"})
        return client.getresponse().status
    except (OSError, http.client.HTTPException):
        return None
    finally:
        client.close()


def faults(endpoint):
    socket.create_connection(endpoint, TIMEOUT).close()  # A port that cannot be reached proves nothing.
    has_tls = speaks_tls(endpoint)
    for tls in sorted({False, has_tls}):
        way = "with TLS" if tls else "in plaintext"
        if answers_kafka(endpoint, tls):
            yield f"answers a Kafka request {way}"
        if reads_zookeeper(endpoint, tls):
            yield f"lists the root of ZooKeeper {way}"
    if http_status(endpoint, has_tls, "GET", "/healthz"):
        for method, path in routes():
            if (status := http_status(endpoint, has_tls, method, path)) and status not in REFUSALS:
                yield f"answers {method} {path} with {status}"
    elif not has_tls and not closes_at_once(endpoint):
        yield "speaks neither TLS nor HTTP"


def main():
    address, *ports = sys.argv[1:]
    assert ports, __doc__
    failed = False
    for port in ports:
        found = list(faults((address, int(port))))
        print(f"{address}:{port} {'; '.join(found[:5]) or 'refuses'}")
        failed |= bool(found)
    return int(failed)


sys.exit(main())
