"""Starts the cluster of strict_cluster.yaml, and looks at it through Kafka's own Java clients.

with Workspace() as space:
    cluster = StrictCluster(space)
    cluster.up()
    cluster.ballast("topic create orders")
    assert "orders" in cluster.kafka.topics()
"""

import contextlib
import json
import os
import pathlib
import shlex
import shutil
import signal
import subprocess
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME", pathlib.Path.home() / ".cache")) / "ballast"
PROGRAMS = pathlib.Path(os.environ.get("BALLAST_BIN", HERE.parents[2] / "build/release/bin"))
CONFIGURATION = (HERE / "strict_cluster.yaml").read_text()


class KafkaError(Exception):
    """A Java client has failed. The message has the exception and its causes."""


def eventually(condition, seconds=60):
    """Repeats `condition` until it returns something true. Until the deadline, it may also fail."""
    deadline = time.monotonic() + seconds
    while True:
        is_last = time.monotonic() > deadline
        try:
            result = condition()
            assert result, f"after {seconds} s, the condition still returns {result!r}"
            return result
        except (AssertionError, KafkaError, OSError):
            if is_last:
                raise
        time.sleep(0.3)


def processes(*texts):
    """Returns the IDs of the processes whose command line has all these texts."""
    found = []
    for file in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            line = file.read_bytes().replace(b"\0", b" ").decode(errors="replace")
            if all(str(text) in line for text in texts):
                found.append(int(file.parent.name))
    return sorted(found)


def kill_all(text):
    """Ends the processes that name this path of a workspace, as a power cut does."""
    while found := processes(text):
        for pid in found:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        time.sleep(0.05)


class Workspace:
    """A temporary directory, with everything that runs from it and a record of Ballast's commands."""

    def __init__(self):
        # `ballast doctor` objects to log directories below /tmp.
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="ballast-", dir="/var/tmp"))
        self.clusters = []
        self.children = []
        self.history = []
        self.transcript = []

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for child in self.children:
            child.kill()
            child.wait()
        for cluster in list(self.clusters):
            cluster.discard()
        kill_all(f"{self.folder}/")
        shutil.rmtree(self.folder)

    def spawn(self, words, **options):
        self.children.append(subprocess.Popen(list(map(str, words)), cwd=self.folder, text=True, **options))
        return self.children[-1]


class Running:
    """A command that has been started."""

    def __init__(self, space, words, environment, text):
        self.space, self.line, self.started = space, shlex.join(map(str, words)), time.monotonic()
        self.files = [space.folder / f"command-{len(space.children)}.{end}" for end in ("in", "out", "err")]
        self.files[0].write_text(text)
        with self.files[0].open() as given, self.files[1].open("w") as out, self.files[2].open("w") as err:
            self.process = space.spawn(words, env=environment, stdin=given, stdout=out, stderr=err)

    def said(self):
        return "".join(file.read_text(errors="replace") for file in self.files[1:])

    def finish(self, code=0, seconds=300):
        """Returns the standard output. `code` is an exit code, or a tuple of them."""
        try:
            self.process.wait(seconds)
        finally:
            self.process.kill()
            self.space.transcript.append(
                f"$ {self.line}\n{self.said()[-2500:]}"
                f"[exit code {self.process.poll()} after {time.monotonic() - self.started:.1f} s]"
            )
        if self.process.returncode < 0:  # `eventually` must not repeat a command that has crashed.
            raise RuntimeError(f"{self.line} was ended by signal {-self.process.returncode}")
        expected = code if isinstance(code, tuple) else (code,)
        assert self.process.returncode in expected, f"{self.line} exited with {self.process.returncode}"
        return self.files[1].read_text(errors="replace")

    def interrupt(self, code=0):
        self.process.send_signal(signal.SIGINT)
        return self.finish(code, 60)


class Shell:
    """One user's terminal. `enter` is the command that leads to another machine."""

    def __init__(self, space, home, cluster="", enter=()):
        self.space, self.enter = space, list(enter)
        self.data = space.folder / home
        self.environment = os.environ | {
            "PATH": f"{PROGRAMS}:{os.environ['PATH']}",
            "XDG_DATA_HOME": str(self.data),
            "XDG_CONFIG_HOME": str(self.data / "config"),
            "BALLAST_CLUSTER": cluster,
            # The JVMs of a test end before their optimizing compiler has paid off.
            "JAVA_TOOL_OPTIONS": "-XX:TieredStopAtLevel=1",
        }

    def launch(self, words, text="", **variables):
        return Running(self.space, self.enter + list(words), self.environment | variables, text)

    def start(self, command, text="", **variables):
        """Starts `ballast COMMAND`, whose words are split as by a shell."""
        words = shlex.split(command)
        self.space.history.append(words)
        return self.launch(["ballast", *words], text, **variables)

    def ballast(self, command, code=0, text="", **variables):
        return self.start(command, text, **variables).finish(code)

    def until_accepted(self, command, seconds):
        """Repeats a command for as long as it is refused. Any other failure counts at once."""
        deadline = time.monotonic() + seconds
        while True:
            running = self.start(command)
            running.finish((0, 4) if time.monotonic() < deadline else 0)
            if running.process.returncode == 0:
                return
            time.sleep(0.3)

    def json(self, command, code=0):
        return json.loads(self.ballast(f"{command} -o json", code))

    def file(self, name, text):
        (self.space.folder / name).write_text(text)
        return self.space.folder / name


class KafkaClients:
    """Calls the methods of KafkaClients.java, whose names are written with underscores here."""

    def __init__(self, shell):
        java = ["java", "-Xmx256m", "-XX:+UseSerialGC", "-cp", f"{CACHE}/kafka/4.4.0/libs/*"]
        self.process = shell.space.spawn(
            [*shell.enter, *java, HERE / "KafkaClients.java"],
            env=shell.environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
        )

    def __getattr__(self, name):
        first, *others = name.split("_")

        def call(*arguments):
            request = [first + "".join(map(str.title, others)), *arguments]
            print(json.dumps(request, default=str), file=self.process.stdin, flush=True)
            line = next((line for line in self.process.stdout if line.startswith("=")), None)
            answer = json.loads(line[1:]) if line else {"error": "the JVM of the clients has exited"}
            if "error" in answer:
                raise KafkaError(f"{name}: {answer['error']}")
            return answer["value"]

        return call


class StrictCluster(Shell):
    """`kafka` is logged in as the super user, whose client.properties is `admin`."""

    def __init__(self, space, name="strict", enter=()):
        super().__init__(space, name, name, enter)
        self.name, self.folder = name, self.data / "ballast" / name
        self.configuration = self.file(f"{name}.yaml", CONFIGURATION.replace("name: strict", f"name: {name}"))
        self.kafka = KafkaClients(self)
        self.admin = None
        space.clusters.append(self)

    def up(self, options=""):
        self.ballast(f"up --file {self.configuration} {options}")
        self.connect()

    def discard(self):
        """Ends the cluster at once, and deletes every directory whose name begins with its name."""
        self.space.clusters.remove(self)
        self.kafka.process.kill()
        kill_all(self.data)
        subprocess.run(["ballast", "down", "--purge", "--yes"], env=self.environment, capture_output=True)
        # Hosts keep their secrets there, and `down` does not work for them.
        shutil.rmtree(f"/dev/shm/ballast-{os.getuid()}/{self.name}-0", ignore_errors=True)
        for directory in self.space.folder.glob(f"{self.name}*/"):
            shutil.rmtree(directory)

    def connect(self):
        self.admin = eventually(lambda: self.login("admin"))
        self.kafka.connect(self.admin)
        self.settle()

    def settle(self):
        eventually(lambda: self.ballast("health"), 120)

    def login(self, user):
        """Returns the client.properties in a new directory of `client-config`."""
        directory = pathlib.Path(tempfile.mkdtemp(prefix=f"{user}-", dir=self.space.folder))
        self.ballast(f"client-config {user} --to {directory}")
        return directory / "client.properties"

    def broker_ids(self):
        return sorted(map(int, self.kafka.brokers()))

    def topic(self, name, values=(), replicas=None):
        """Creates a topic without Ballast. `replicas` lists the brokers of each partition."""
        self.kafka.create_topic(name, replicas or [self.broker_ids()[:3]])
        eventually(lambda: self.in_sync(name))
        if values:
            self.kafka.write(self.admin, name, list(values))
        return name

    def in_sync(self, topic):
        return all(set(one["isr"]) == set(one["replicas"]) for one in self.kafka.partitions(topic))

    def read(self, topic, group=None):
        return self.kafka.read(self.admin, topic, group)

    def jvms(self):
        """Returns the process ID of each node's JVM, as the operating system has it."""
        nodes = [*self.space.folder.glob(f"{self.name}*/nodes/*"), *self.folder.glob("nodes/*")]
        return {node.name: pid for node in nodes for pid in processes("kafka.Kafka", f"{node}/")}

    @contextlib.contextmanager
    def load(self, topic, login=None, rate=20):
        """A producer writes meanwhile. None of its records may fail or get lost."""
        self.kafka.start_load(login or self.admin, topic, rate)
        try:
            yield
        finally:
            report = self.kafka.stop_load(topic)
        assert not report["errors"], f"{len(report['errors'])} records failed: {report['errors'][0]}"
        lost = set(report["acknowledged"]) - {value.strip() for value in self.read(topic)}
        assert report["acknowledged"] and not lost, f"{len(lost)} of {len(report['acknowledged'])} are lost"
