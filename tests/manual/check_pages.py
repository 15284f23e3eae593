#!/usr/bin/env python3
"""check_pages.py ROOT [--planted]: checks the manual's links, commands and search terms."""

import functools
import re
import subprocess
import sys
import tempfile
from pathlib import Path

# What an administrator searches for, and the page that must have it.
SEARCH_TERMS = {
    "truststore": "certificates",
    "keystore": "certificates",
    "JBOD": "storage",
    "decommission": "scaling",
    "rolling upgrade": "kafka-upgrades",
    "consumer lag": "topics",
    "tiered storage": "storage",
    "production": "production",
    "sizing": "production",
    "disaster recovery": "disaster-recovery",
    "rack awareness": "configuration",
    "voter": "kraft",
    "combined": "kraft",
    "metadata.version": "kafka-upgrades",
    "dynamic config": "configuration",
    "encryption": "security",
    "troubleshoot": "troubleshooting",
    "maintenance window": "install-kubernetes",
    "revoke": "authentication",
    "support bundle": "troubleshooting",
    "scale down": "scaling",
    "KRaft": "kraft",
    "reassignment": "scaling",
    "expir": "certificates",
    "SASL": "authentication",
    "backup": "backup",
    "preferred leader": "rolling-restarts",
    "quorum": "kraft",
    "principal": "authentication",
    "throttle": "scaling",
}
FENCED = re.compile(r"^ *```(\w*)\n(.*?)^ *```$", re.M | re.S)
CLI_REFERENCE = "docs/reference/cli.md"


@functools.cache
def anchors(page):
    """The anchors that GitHub gives the headings of a page."""
    found = set()
    for heading in re.findall(r"^#+ (.*)$", FENCED.sub("", page.read_text()), re.M):
        slug = re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
        found.add(next(s for s in [slug, *(f"{slug}-{n}" for n in range(1, 999))] if s not in found))
    return found


def broken_links(page):
    prose = re.sub(r"`[^`\n]*`", "", FENCED.sub("", page.read_text()))
    for link in re.findall(r"\]\(([^)\s]+)\)", prose):
        if re.match(r"[a-z]+:", link):
            continue
        file, _, anchor = link.partition("#")
        target = page.parent / file if file else page
        if not target.exists():
            yield f"{page}: the link {link} leads to no file"
        elif anchor and target.suffix == ".md" and anchor not in anchors(target):
            yield f"{page}: the link {link} leads to no heading"


def known_commands(root):
    """The options of each command, from the generated CLI reference."""
    head, *entries = (root / CLI_REFERENCE).read_text().split("\n### ballast ")

    def options(text):
        return set(re.findall(r"^  (?:-\w,|   ) (--[\w-]+)", text, re.M))

    return {entry.split("\n", 1)[0]: options(head) | options(entry) for entry in entries}


def wrong_commands(page, commands):
    text = page.read_text()
    blocks = [body for kind, body in FENCED.findall(text) if kind in ("sh", "console")]
    snippets = blocks + re.findall(r"`([^`\n]+)`", FENCED.sub("", text))
    first_words = {path.split()[0] for path in commands}
    for snippet in snippets:
        joined = snippet.replace("\\\n", " ")
        for line in re.findall(r"(?:^|\$ |\$\(|[|;&!] )ballast ([a-z][^\n|;&#)]*)", joined, re.M):
            words = line.split()
            path = next((p for p in (" ".join(words[:2]), words[0]) if p in commands), None)
            if words[0] not in first_words:
                yield f"{page}: `ballast {words[0]}` is no command"
            elif path not in (None, "kafka"):
                for option in re.findall(r"(?<!\S)--[\w-]+", line):
                    if option not in commands[path]:
                        yield f"{page}: `ballast {path}` has no option {option}"


def missing_terms(root, terms):
    """A term leads to a page if the page has it and the README's row for that page has it too."""
    readme = (root / "README.md").read_text().splitlines()
    for term, name in terms.items():
        page = root / "docs" / f"{name}.md"
        row = " ".join(line for line in readme if line.startswith("|") and f"(docs/{name}.md)" in line)
        if term.lower() not in page.read_text().lower():
            yield f"{page}: the term '{term}' is missing"
        if term.lower() not in row.lower():
            yield f"README.md: the row of {name}.md lacks the term '{term}'"


def problems(root, pages, terms):
    commands = known_commands(root)
    readme = (root / "README.md").read_text()
    for page in pages:
        yield from broken_links(page)
        name = page.relative_to(root).as_posix()
        if name.startswith(("docs/", "charts/")) or name == "README.md":
            yield from wrong_commands(page, commands)
        if name.startswith("docs/") and f"({name})" not in readme:
            yield f"README.md: there is no link to {name}"
    yield from missing_terms(root, terms)


def finds_planted_faults():
    files = {
        "README.md": "| [A](docs/a.md) | racks |\n",
        CLI_REFERENCE: "\n### ballast up\n      --brokers N\n",
        "docs/a.md": "# A\n[x](b.md) [y](#b) [z](#a) `ballast upp` `ballast up --brokers 1 --racks 2`\n",
    }
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory)
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        found = list(problems(root, [root / name for name in files], {"JBOD": "a"}))
    expected = ["no link to", "no file", "no heading", "no command", "--racks", "is missing", "lacks"]
    print("\n".join(found))
    return len(found) == len(expected) and all(map(str.__contains__, found, expected))


def main():
    if "--planted" in sys.argv:
        return 0 if finds_planted_faults() else 1
    root = Path(sys.argv[1])
    listed = subprocess.check_output(["git", "ls-files", "*.md"], cwd=root, text=True).split()
    found = list(problems(root, [root / name for name in listed], SEARCH_TERMS))
    print("\n".join([*found, f"{len(listed)} pages, {len(found)} problems"]))
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
