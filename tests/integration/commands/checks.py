"""The list of the checks, and what they share."""

import dataclasses
import importlib
import inspect
import pathlib
import re
import shlex
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "support"))

from strict_cluster import KafkaError, eventually  # noqa: E402

# The two lanes run beside each other, because most of their time is spent waiting. Each subject is a
# file of this directory.
LANES = (
    ("topics", "observation", "access", "configuration", "attached", "nodes", "moves", "recovery"),
    ("workstation", "outages", "versions", "mirrors", "hosts"),
)


@dataclasses.dataclass
class Check:
    name: str
    function: object
    commands: tuple

    @property
    def clusters(self):
        return list(inspect.signature(self.function).parameters)


def judges(*commands):
    """Marks a check that runs these commands and judges their effect. Its parameters name its clusters."""
    return lambda function: Check(f"{function.__module__}.{function.__name__}", function, commands)


def checks_of(subjects):
    members = [member for subject in subjects for member in vars(importlib.import_module(subject)).values()]
    return [member for member in members if isinstance(member, Check)]


def read_elsewhere():
    """Returns the command, the test, its file and the reason of each row."""
    lines = (HERE / "elsewhere.txt").read_text().splitlines()
    return [tuple(line.split(" : ", 3)) for line in lines if line and not line.startswith("#")]


def documented_commands():
    """A unit test keeps this page equal to the command table."""
    return re.findall(r"^### ballast (.+)$", (HERE.parents[2] / "docs/reference/cli.md").read_text(), re.M)


def command_of(words, commands):
    return next((path for path in (" ".join(words[:2]), words[0]) if path in commands), None)


def rows(text, *words):
    """Returns the lines that have each of these words as a whole."""
    patterns = [rf"(?<![\w-]){re.escape(str(word))}(?![\w-])" for word in words]
    return [line for line in text.splitlines() if all(re.search(pattern, line) for pattern in patterns)]


def numbers(count, first=0):
    return [str(number) for number in range(first, first + count)]


def error_of(function, *arguments):
    try:
        function(*arguments)
    except KafkaError as error:
        return str(error)
    return ""


def writes(cluster, login, topic):
    eventually(lambda: cluster.kafka.write(login, topic, ["probe"]) is None, 30)


def cannot_write(cluster, login, topic, exception):
    eventually(lambda: exception in error_of(cluster.kafka.write, login, topic, ["probe"]), 30)


def has_setting(cluster, key, value):
    return all(cluster.kafka.configs("BROKER", broker)[key] == value for broker in cluster.kafka.brokers())


def unit_command(unit):
    return shlex.split(re.search(r"^ExecStart=(.+)$", unit, re.M)[1])
