#!/usr/bin/env python3
"""list_metrics.py ROOT [--write]: checks or writes the metrics reference from the sources' help texts."""

import re
import sys
from pathlib import Path

# A metric's name is followed by its help text, as the next argument or in a call of Help().
METRIC = re.compile(
    r'"((?:ballast|kafka)_[a-z_]+)"(?:,|\)\s*\.Help\()\s*((?:"[^"]* [^"]*"\s*)(?:"[^"]*"\s*)*)'
)
HEAD = """# Metrics reference

`tests/manual/list_metrics.py . --write` generates this page. It omits the metrics that the agents
collect from the JVMs, which `ballast metrics NODE` prints. See also [Monitoring](../monitoring.md).
"""


def table(root, program):
    sources = "".join(file.read_text() for file in sorted((root / program).rglob("*.cpp")))
    rows = {name: "".join(re.findall('"([^"]*)"', text)) for name, text in METRIC.findall(sources)}
    lines = "".join(f"| `{name}` | {text} |\n" for name, text in sorted(rows.items()))
    return f"\n## Metrics of the {program}\n\n| Name | Meaning |\n|---|---|\n{lines}"


def main():
    root = Path(sys.argv[1])
    page = root / "docs/reference/metrics.md"
    text = HEAD + table(root, "agent") + table(root, "coordinator")
    if "--write" in sys.argv:
        page.write_text(text)
    elif page.read_text() != text:
        sys.exit(f"{page} is outdated; run tests/manual/list_metrics.py . --write")


main()
