"""Times jobs of Ballast beside the fastest other way to do them."""

import statistics
import subprocess
import typing

from kafka_tools import run_tool
from objects import seconds_of

RUNS = 3
TOOL, CLIENT, SHELL = "Kafka's tool", "admin client", "shell"
# These exit with 1 or 4 for their answer, such as that a single broker must not stop.
VERDICTS = ("may-stop", "plan roll", "doctor", "health", "revisions diff")


class Row(typing.NamedTuple):
    seconds: float
    other_seconds: float | None = None
    other_way: str = "none"


def median_seconds(work, *arguments):
    return statistics.median(seconds_of(work, *arguments) for _ in range(RUNS))


def run_command(cluster, line):
    """The output is discarded, so that reading it does not count."""
    command = [cluster.program, *line.split(), *cluster.names]
    done = subprocess.run(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0 and not (line.startswith(VERDICTS) and done.returncode in (1, 4)):
        raise SystemExit(f"ballast {line} exited with {done.returncode}: {done.stderr[-1500:]}")


def run_shell(line):
    # Into /dev/null, grep would stop at the first match.
    subprocess.run(["bash", "-o", "pipefail", "-c", f"{line} | wc -c"], stdout=subprocess.DEVNULL, check=True)


def time_other_way(cluster, line):
    """A line that begins with $ is for the shell, and any other for `ballast kafka`."""
    if not line:
        return ()
    if line.startswith("$"):
        return median_seconds(run_shell, line[1:]), SHELL
    return seconds_of(run_tool, cluster, *line.split()), TOOL


def time_commands(cluster, commands, **values):
    """Yields a row for each command and its other way. In both, {n} is the number of the run."""
    values |= {"folder": cluster.folder, "cluster": cluster.cluster}
    for line, other in commands.items():
        own = [seconds_of(run_command, cluster, line.format(n=n, **values)) for n in range(RUNS)]
        name = line.replace("{folder}/", "").replace("-{n}", "").replace(" --yes", "")
        yield name, Row(statistics.median(own), *time_other_way(cluster, other.format(n=0, **values)))
