"""Measures what a process and its directory hold, and decides whether that has leveled off."""

import os
import pathlib
import re
import statistics

# How much each measure may rise from the second quarter of a run to the last. The first quarter
# fills the caches.
ALLOWED_RISE = {"memory_kib": 2048, "descriptors": 4, "threads": 2, "files": 2, "file_kib": 256}
# A log grows until it rotates, which takes longer than a run. So its limits are checked instead.
LOG_FILE = re.compile(r"(.*\.log)(\.\d+)?")
MOST_LOG_FILES = 6
MOST_LOG_BYTES = 21 << 20


def own_files(folder):
    """Returns the size of each file of a node or the coordinator, without Kafka's data."""
    sizes = {}
    for parent, directories, names in os.walk(folder):
        if "meta.properties" in names:
            directories.clear()
            continue
        for name in names:
            try:
                sizes[pathlib.Path(parent, name)] = os.lstat(pathlib.Path(parent, name)).st_size
            except FileNotFoundError:
                continue  # It was the temporary file of an atomic write.
    return sizes


def measure(pid, folder):
    lines = pathlib.Path(f"/proc/{pid}/status").read_text().splitlines()
    status = dict(line.split(":", 1) for line in lines)
    files = own_files(folder)
    return {
        "memory_kib": sum(int(status[key].split()[0]) for key in ("RssAnon", "VmSwap")),
        "descriptors": len(os.listdir(f"/proc/{pid}/fd")),
        "threads": int(status["Threads"]),
        "files": len({LOG_FILE.sub(r"\1", str(path)) for path in files}),
        "file_kib": sum(size for path, size in files.items() if not LOG_FILE.fullmatch(path.name)) >> 10,
    }


def unbounded_logs(folder):
    logs = {path: size for path, size in own_files(folder).items() if LOG_FILE.fullmatch(path.name)}
    return [
        path
        for path, size in logs.items()
        if size > MOST_LOG_BYTES or int((LOG_FILE.fullmatch(path.name)[2] or ".0")[1:]) >= MOST_LOG_FILES
    ]


def quarters(samples, key):
    size = len(samples) // 4
    return [statistics.median_low(one[key] for one in samples[i * size :][:size]) for i in range(4)]


def still_growing(samples):
    medians = {key: quarters(samples, key) for key in ALLOWED_RISE}
    return [key for key, rise in ALLOWED_RISE.items() if medians[key][3] - medians[key][1] > rise]
