"""Splits tests into shards by their measured durations."""
import pathlib

DURATIONS = pathlib.Path(__file__).with_name("durations.txt")
HEADER = "# Seconds that each test took on 2 cores. `tests/run --record` writes this file.\n"
# A shard may take 45 minutes. On a new machine, 16 of them go into packages, downloads and the build.
TEST_SECONDS = (45 - 16) * 60


def read_durations(file=DURATIONS):
    rows = [line.split() for line in file.read_text().splitlines() if line and not line.startswith("#")]
    return {name: int(seconds) for name, seconds in rows}


def write_durations(durations, file=DURATIONS):
    file.write_text(HEADER + "".join(f"{name} {durations[name]}\n" for name in sorted(durations)))


def record(measured, shard, file=DURATIONS):
    """`shard` is [I, N] or empty. New durations would move tests between the shards, so from the first
    recorded shard on they wait in a second file, until shard N has run."""
    pending = file.with_suffix(".pending.txt")
    earlier = read_durations(pending) if pending.exists() else {}
    waiting = shard[0] != shard[1] if shard else pending.exists()
    if waiting:
        write_durations(earlier | measured, pending)
    else:
        write_durations(read_durations(file) | earlier | measured, file)
        pending.unlink(missing_ok=True)


def split(seconds, count):
    """`count` lists of names; the longest test that is left goes to the shortest shard."""
    shards = [[] for _ in range(count)]
    for name in sorted(seconds, key=lambda name: (-seconds[name], name)):
        min(shards, key=lambda shard: total(shard, seconds)).append(name)
    return shards


def total(shard, seconds):
    return sum(seconds[name] for name in shard)


def fewest(seconds, limit=TEST_SECONDS):
    """The fewest shards within the limit. A test that exceeds it is a shard by itself."""
    count = 1
    while any(len(shard) > 1 and total(shard, seconds) > limit for shard in split(seconds, count)):
        count += 1
    return split(seconds, count)
