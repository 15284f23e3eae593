"""Clients that use exactly one connection, so that a test knows which one was refused.

They do not verify the server, because a client that distrusts it would look like one that was refused.
For the same reason, a port that is closed or silent raises an error instead of counting as a refusal.
"""

import base64
import hashlib
import hmac
import http.client
import itertools
import secrets
import socket
import ssl
import struct
import threading
import time

TIMEOUT = 15
PRODUCE, METADATA, SASL_HANDSHAKE, API_VERSIONS, SASL_AUTHENTICATE = 0, 3, 17, 18, 36
SASL_AUTHENTICATION_FAILED = 58
CONTROLLER_PORT = 9088


class Refused(Exception):
    pass


ENDED = (Refused, ConnectionResetError, BrokenPipeError, ssl.SSLError, http.client.HTTPException)


def tls(certificate=None, key=None):
    """The files are read now, so later changes to them have no effect."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    if certificate:
        context.load_cert_chain(certificate, key)
    return context


def string(text):
    return struct.pack(">h", len(text)) + text.encode()


def sized(data):
    return struct.pack(">i", len(data)) + data


class Connection:
    """It connects at its first use, and never again."""

    def __init__(self, endpoint, context):
        self.endpoint, self.context = endpoint, context
        self.socket = None
        self.has_ended = False

    def log_in(self):
        pass

    def open(self):
        plain = socket.create_connection(self.endpoint, TIMEOUT)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket = self.context.wrap_socket(plain)
        self.log_in()

    def gets_in(self):
        if self.has_ended:
            return False
        try:
            if not self.socket:
                self.open()
            return self.is_served()
        except ENDED:
            self.close()
            return False

    def close(self):
        self.has_ended = True
        if self.socket:
            self.socket.close()


class Kafka(Connection):
    """Any answer counts as access, so that a missing ACL cannot hide a login that still works."""

    def __init__(self, endpoint, context, mechanism=None, user=None, password=None):
        super().__init__(endpoint, context)
        self.mechanism, self.user, self.password = mechanism, user, password

    def receive(self, size):
        data = b""
        while len(data) < size:
            if not (piece := self.socket.recv(size - len(data))):
                raise Refused("the broker closed the connection")
            data += piece
        return data

    def ask(self, key, version, body):
        self.socket.sendall(sized(struct.pack(">hhi", key, version, 1) + string("ending-access") + body))
        return self.receive(int.from_bytes(self.receive(4), "big"))[4:]

    def authenticate(self, text):
        answer = self.ask(SASL_AUTHENTICATE, 0, sized(text.encode()))
        error, length = struct.unpack_from(">hh", answer)
        if error == SASL_AUTHENTICATION_FAILED:
            raise Refused("the login failed")
        assert error == 0, f"the login got the error {error}: {answer}"
        return answer[4 + max(length, 0) + 4 :].decode()

    def log_in(self):
        if not self.mechanism:
            return
        answer = self.ask(SASL_HANDSHAKE, 1, string(self.mechanism))
        assert answer[:2] == bytes(2), f"{self.endpoint} does not offer {self.mechanism}: {answer}"
        if self.mechanism == "PLAIN":
            self.authenticate(f"\0{self.user}\0{self.password}")
        else:
            self.scram()

    def scram(self):
        """RFC 5802, with SHA-512."""
        first = f"n={self.user},r={secrets.token_hex(12)}"
        challenge = self.authenticate("n,," + first)
        given = dict(part.split("=", 1) for part in challenge.split(","))
        salt = base64.b64decode(given["s"])
        salted = hashlib.pbkdf2_hmac("sha512", self.password.encode(), salt, int(given["i"]))
        key = hmac.digest(salted, b"Client Key", "sha512")
        last = f"c=biws,r={given['r']}"
        signed = f"{first},{challenge},{last}".encode()
        signature = hmac.digest(hashlib.sha512(key).digest(), signed, "sha512")
        proof = bytes(a ^ b for a, b in zip(key, signature, strict=True))
        self.authenticate(f"{last},p={base64.b64encode(proof).decode()}")

    def count_brokers(self):
        return struct.unpack_from(">ii", self.ask(METADATA, 4, struct.pack(">i?", 0, False)))[1]

    def is_served(self):
        if self.endpoint[1] == CONTROLLER_PORT:  # It does not know Metadata.
            self.ask(API_VERSIONS, 0, b"")
        else:
            self.count_brokers()
        return True

    def produce(self, topic, partition, value):
        """Returns whether all replicas in sync have acknowledged it."""
        request = struct.pack(">hhii", -1, -1, 2000, 1) + string(topic) + struct.pack(">ii", 1, partition)
        answer = self.ask(PRODUCE, 7, request + sized(record_batch(value)))
        return struct.unpack_from(">h", answer, 4 + len(string(topic)) + 8)[0] == 0


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def record_batch(value):
    """The value is so short that each varint takes one byte."""
    record = bytes([0, 0, 0, 1, 2 * len(value)]) + value + b"\0"
    now = int(time.time() * 1000)
    checked = struct.pack(">hiqqqhii", 0, 0, now, now, -1, -1, -1, 1) + bytes([2 * len(record)]) + record
    return bytes(8) + sized(struct.pack(">ibI", -1, 2, crc32c(checked)) + checked)


class Http(Connection):
    def __init__(self, endpoint, context, path, headers=None):
        super().__init__(endpoint, context)
        self.path, self.headers = path, headers or {}
        self.client = http.client.HTTPConnection(*endpoint)
        self.client.auto_open = 0

    def log_in(self):
        self.client.sock = self.socket

    def send(self, method="GET", body=None):
        self.client.request(method, self.path, body, self.headers)
        return self.client.getresponse()

    def is_served(self):
        response = self.send()
        text = response.read()
        assert response.status in (200, 401, 403), f"{self.path} got {response.status}: {text[:300]}"
        return response.status == 200


class Stream(Http):
    """The first try opens it. A server checks it only before it sends, which an agent does every 15 s."""

    ENDS_WITHIN = 20
    response = None

    def is_served(self):
        if not self.response:
            self.socket.settimeout(self.ENDS_WITHIN)
            self.response = self.send()
            if self.response.status == 200:
                return bool(self.response.read1(65536))
            text = self.response.read()  # An agent refuses a stream with 409.
            assert b"UNAUTHENTICATED" in text, f"{self.path} got {self.response.status}: {text[:300]}"
            return False
        end = time.monotonic() + self.ENDS_WITHIN
        while self.response.read1(65536):
            if time.monotonic() > end:
                return True
        return False

    def close(self):
        if self.response:
            self.response.close()
        super().close()


class Writer(threading.Thread):
    """Writes numbers to one partition with acks=all. After any failure, it tries the next broker."""

    PERIOD = 0.2

    def __init__(self, connect, hosts, topic, partition):
        super().__init__(daemon=True)
        self.connect, self.hosts, self.topic, self.partition = connect, hosts, topic, partition
        self.acknowledged = []
        self.stopping = threading.Event()

    def run(self):
        numbers = itertools.count()
        for host in itertools.cycle(self.hosts):
            broker = self.connect(host)
            try:
                broker.open()
                while not self.stopping.wait(self.PERIOD):
                    value = f"{self.partition}-{next(numbers)}"
                    if not broker.produce(self.topic, self.partition, value.encode()):
                        break
                    self.acknowledged.append(value)
            except (OSError, Refused):
                pass
            finally:
                broker.close()
            if self.stopping.wait(self.PERIOD):
                return
