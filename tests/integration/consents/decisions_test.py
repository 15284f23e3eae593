#!/usr/bin/env python3
"""decisions_test.py [--released] [TEXT...]: runs the rows of decisions.txt on a real cluster, or those whose
command or harm has one of the texts. With --released, BALLAST_BIN has 0.5.0, and its column counts.

The cluster has the settings of `security: strict`, except that it allows what no ACL covers.
"""

import pathlib
import sys
import time
import traceback

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from decision_table import FLAGS, largest_refused, read_rows  # noqa: E402
from harms import CONFIGURATION, HARMS  # noqa: E402
from strict_cluster import StrictCluster, Workspace, eventually  # noqa: E402


def check(cluster, row, accepted):
    usage = cluster.ballast(f"{row.command} --help")
    refused = largest_refused(accepted, [flag for flag in FLAGS if f" {flag}  " in usage])
    for flags in accepted or [None]:
        for harm in HARMS[row.command, row.harm](cluster):
            command = f"{row.command} {harm.arguments}"
            while refused:
                cluster.ballast(f"{command} {' '.join(refused.pop())}", 4)
                assert not (harm.has_happened and harm.has_happened()), "the refused command had its effect"
            if flags is not None:
                cluster.ballast(f"{command} {' '.join(flags)}")
                eventually(harm.has_happened or (lambda: True))


def main(arguments):
    texts = [text for text in arguments if text != "--released"] or [""]
    failures = 0
    with Workspace() as space:
        cluster = StrictCluster(space, "consents")
        cluster.configuration.write_text(CONFIGURATION)
        cluster.up()
        for row in read_rows():
            title = f"{row.command}: {row.harm}"
            if row.harm.endswith("]") or not any(text in title for text in texts):
                continue
            started, space.transcript = time.monotonic(), []
            try:
                check(cluster, row, row.released if "--released" in arguments else row.now)
                print(f"ok: {title} ({time.monotonic() - started:.0f} s)", flush=True)
            except Exception:
                failures += 1
                print(f"FAILED: {title}", *space.transcript[1:][-2:], traceback.format_exc(-2), sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
