"""Just enough of Kafka's protocol to provoke a broker, without the start of a client's JVM."""

import socket
import struct
import time


def i16(number):
    return struct.pack(">h", number)


def i32(number):
    return struct.pack(">i", number)


def i64(number):
    return struct.pack(">q", number)


def text(value):
    return i16(-1) if value is None else i16(len(value)) + value.encode()


def blob(value):
    return i32(len(value)) + value


def array(*items):
    return i32(len(items)) + b"".join(items)


def compact_text(value):
    return b"\0" if value is None else bytes([len(value) + 1]) + value.encode()


def compact_array(*items):
    return bytes([len(items) + 1]) + b"".join(items)


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def batch(timestamp):
    """One record, with the key k and the value v."""
    body = i16(0) + i32(0) + i64(timestamp) * 2 + i64(-1) + i16(-1) + i32(-1)
    body += array(b"\x10\0\0\0\x02k\x02v\0")
    return i64(0) + blob(i32(0) + b"\2" + struct.pack(">I", crc32c(body)) + body)


class Answer:
    def __init__(self, data):
        self.data = data

    def take(self, size):
        taken, self.data = self.data[:size], self.data[size:]
        return taken

    def number(self, size):
        return int.from_bytes(self.take(size), "big", signed=True)

    def text(self):
        return self.take(max(self.number(2), 0)).decode()

    def skip(self, size):
        self.take(size)
        return self


class Client:
    """A method returns Kafka's error code, unless it says otherwise."""

    def __init__(self, port, source="127.0.0.1"):
        self.socket = socket.create_connection(("127.0.0.1", port), 60, (source, 0))
        self.stream = self.socket.makefile("rb")

    def send(self, key, version, *fields):
        self.socket.sendall(blob(i16(key) + i16(version) + i32(1) + text("recorder") + b"".join(fields)))

    def ask(self, key, version, *fields):
        self.send(key, version, *fields)
        size = self.stream.read(4)
        if len(size) < 4:
            raise ConnectionError("the broker has closed the connection")
        return Answer(self.stream.read(int.from_bytes(size, "big"))[4:])

    def ask_flexible(self, key, version, *fields):
        return self.ask(key, version, b"\0", *fields, b"\0").skip(1)

    def log_in(self, user, password):
        self.ask(17, 1, text("PLAIN"))
        return self.ask(36, 0, blob(f"\0{user}\0{password}".encode())).number(2)

    def create(self, topic, replicas=(0,), partitions=1, **settings):
        """Returns the code and the message. An underscore in a setting stands for a dot."""
        assignment = array(*(i32(index) + array(*map(i32, replicas)) for index in range(partitions)))
        config = array(*(text(key.replace("_", ".")) + text(str(value)) for key, value in settings.items()))
        topics = array(text(topic) + i32(-1) + i16(-1) + assignment + config)
        answer = self.ask(19, 2, topics, i32(30000), b"\0")
        answer.skip(8).text()
        return answer.number(2), answer.text()

    def delete(self, topic):
        self.ask(20, 1, array(text(topic)), i32(0))

    def alter(self, kind, name, key, value):
        """Returns the code and the message. A topic is of kind 2, and a broker of kind 4."""
        change = array(text(key) + b"\0" + text(value))
        answer = self.ask(44, 0, array(bytes([kind]) + text(name) + change), b"\0").skip(8)
        return answer.number(2), answer.text()

    def set_quota(self, user, key):
        """Returns the code and the message."""
        entry = array(text("user") + text(user)) + array(text(key) + struct.pack(">d", 1) + b"\0")
        answer = self.ask(49, 0, array(entry), b"\0").skip(8)
        return answer.number(2), answer.text()

    def reassign(self, topic, *replicas):
        """Without replicas, it cancels the reassignment."""
        partition = i32(0) + (compact_array(*map(i32, replicas)) if replicas else b"\0") + b"\0"
        topics = compact_array(compact_text(topic) + compact_array(partition) + b"\0")
        return self.ask_flexible(45, 0, i32(30000), topics).skip(4).number(2)

    def produce(self, topic, timestamp=None):
        records = blob(batch(timestamp or int(time.time() * 1000)))
        answer = self.ask(0, 3, text(None), i16(1), i32(30000), array(text(topic) + array(i32(0) + records)))
        answer.skip(4).text()
        return answer.skip(8).number(2)

    def fetch(self, topic):
        wanted = array(text(topic) + array(i32(0) + i64(0) + i32(65536)))
        self.ask(1, 4, i32(-1), i32(0), i32(1), i32(65536), b"\0", wanted)

    def find_coordinator(self, name, kind=0):
        return self.ask(10, 1, text(name), bytes([kind])).skip(4).number(2)

    def commit(self, group, topic):
        offsets = array(text(topic) + array(i32(0) + i64(1) + text("")))
        answer = self.ask(8, 2, text(group), i32(-1), text(""), i64(-1), offsets)
        answer.skip(4).text()
        return answer.skip(8).number(2)

    def init_producer(self, transactional_id):
        return self.ask(22, 0, text(transactional_id), i32(60000)).skip(4).number(2)

    def join(self, group):
        """Returns the generation and the member's ID."""
        protocols = array(text("range") + blob(b""))
        answer = self.ask(11, 2, text(group), i32(30000), i32(30000), text(""), text("other"), protocols)
        assert answer.skip(4).number(2) == 0
        generation, _, _, member = answer.number(4), answer.text(), answer.text(), answer.text()
        return generation, member

    def sync(self, group, generation, member, assignment):
        self.ask(14, 1, text(group), i32(generation), text(member), array(text(member) + blob(assignment)))

    def leave(self, group, member):
        self.ask(13, 1, text(group), text(member))

    def heartbeat(self, kind, group, epoch, topic):
        """With the newer group protocols, the epoch 0 joins a group, and -1 leaves it."""
        topics, none, empty = compact_array(compact_text(topic)), b"\0", b"\1"
        if kind == "consumer":
            key, version, rest = 68, 1, none * 2 + i32(30000) + topics + none * 2 + empty
        elif kind == "share":
            key, version, rest = 76, 1, none + topics
        else:
            topology = b"\1" + i32(0) + compact_array(compact_text("0") + topics + empty * 5 + b"\0") + b"\0"
            rest = i32(0) + none * 2 + i32(30000) + (topology if epoch == 0 else b"\xff") + empty * 3
            key, version, rest = 88, 0, rest + compact_text("process") + b"\xff" + none * 3 + b"\0"
        head = compact_text(group) + compact_text("member-1") + i32(epoch)
        return self.ask_flexible(key, version, head, rest).skip(4).number(2)
