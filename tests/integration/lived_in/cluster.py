"""Runs Ballast's commands and Kafka's tools on one cluster."""

import json
import pathlib
import re
import subprocess
import time

TOOLS = {
    "topics": "TopicCommand",
    "configs": "ConfigCommand",
    "acls": "AclCommand",
    "groups": "GroupsCommand",
    "consumer-groups": "consumer.group.ConsumerGroupCommand",
    "share-groups": "consumer.group.ShareGroupCommand",
    "streams-groups": "streams.StreamsGroupCommand",
    "reassign-partitions": "reassign.ReassignPartitionsCommand",
}


def run(words, code=0, text=""):
    done = subprocess.run(words, input=text, capture_output=True, text=True, timeout=400, check=False)
    assert done.returncode == code, f"{words} exited with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done


def eventually(is_true, what, seconds=120):
    deadline = time.monotonic() + seconds
    while not is_true():
        assert time.monotonic() < deadline, f"after {seconds} s, it is still not true that {what}"
        time.sleep(0.5)


def same(what, ours, theirs):
    """Both are dictionaries, and not empty."""
    different = {
        key: (ours.get(key), theirs.get(key))
        for key in ours | theirs
        if key not in ours or key not in theirs or ours[key] != theirs[key]
    }
    assert theirs and not different, f"{what}: Ballast and Kafka differ in {list(different.items())[:8]}"
    print(f"{what}: {len(ours)} equal", flush=True)


def table(text):
    """Returns the rows of all tables whose first column is GROUP, each by the titles of its columns."""
    rows, titles = [], []
    for line in text.splitlines():
        if line.startswith("GROUP "):
            titles = [(title.group(), title.start()) for title in re.finditer(r"\S+( \(ID\))?", line)]
        elif re.match(r"[a-z]+-\d+ ", line):
            ends = [start for _, start in titles[1:]] + [None]
            rows.append(
                {title: line[start:end].strip() for (title, start), end in zip(titles, ends, strict=True)}
            )
    return rows


class Cluster:
    def __init__(self, program, name, folder, bootstrap, kafka_home):
        self.program, self.choice, self.bootstrap = program, ["--name", name, "--dir", folder], bootstrap
        self.scratch = pathlib.Path(folder).parent
        self.kafka_home = pathlib.Path(kafka_home)
        self.java = ["java", "-Xmx512m", "-XX:TieredStopAtLevel=1", f"-Djava.io.tmpdir={self.scratch}"]

    def ballast(self, *words, code=0):
        done = run([self.program, *words, *self.choice], code)
        return done.stdout + done.stderr

    def json(self, *words):
        return json.loads(run([self.program, *words, "-o", "json", *self.choice]).stdout)

    def tool(self, name, *words):
        return run(
            [
                *self.java,
                "-cp",
                f"{self.kafka_home}/tools-libs/*",
                f"org.apache.kafka.tools.{TOOLS[name]}",
                "--bootstrap-server",
                self.bootstrap,
                *words,
            ]
        ).stdout

    def file(self, name, value):
        (self.scratch / name).write_text(json.dumps(value))
        return str(self.scratch / name)
