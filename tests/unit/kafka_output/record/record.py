#!/usr/bin/env python3
"""record.py SETUP [STORY...]: records what real brokers write. Use `run`, which prepares for it."""

import shutil
import sys
import tempfile
from pathlib import Path

from in_classes import record_class_texts
from rig import Rig
from stories import STORIES


def record(rig, names):
    print(f"If a story fails, the whole logs stay in {rig.work}.")
    rig.prepare()
    # Kafka 2 can only be attached, and Ballast does not read the logs of an attached cluster.
    for name in names or (STORIES if rig.version >= "3" else ["error_texts"]):
        print(name, flush=True)
        STORIES[name](rig)
        rig.end_jvms(rig.lasting)


def main(setup, *names):
    work = Path(tempfile.mkdtemp(prefix="kafka-output-"))
    rig = Rig(setup, work)
    try:
        if names != ("classes",):
            record(rig, names)
    finally:
        rig.end_jvms(0)
    shutil.rmtree(work)
    if setup >= "3":
        record_class_texts(rig)


if __name__ == "__main__":
    main(*sys.argv[1:])
