#!/usr/bin/env python3
"""Runs a clang tool over the sources of a build, as many at once as there are cores.

each_source.py tidy|dropped_results|includes ROOT BUILD FOLDER... [--recent]
prints the findings in these folders of ROOT, exits 1 if there is one; tidy looks only at the
sources and headers that new_files.sh lists. With --recent, all tools look only at those of these
files that changed_files.sh lists.

Most of the time goes into the headers, so sources with the same flags are looked at together, as one
that includes them all. Where that does not compile (equal names), or may drop a Result, the group is
split, down to each source by itself: what counts is always that one. A group hides a missing include,
so `includes` compiles each file by itself.

A source without a finding is remembered by its content, that of the headers which the build saw
it include, its command line and the tool's settings, so that only what changed is looked at again.
"""
import concurrent.futures
import functools
import hashlib
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
MEMORY = pathlib.Path(os.environ.get("XDG_CACHE_HOME", pathlib.Path.home() / ".cache")) / "ballast/lint"
FORGET_AFTER_DAYS = 30
TOGETHER = 80  # sources; more of them need more memory, and are split more often


def run(*words):
    return subprocess.run(words, capture_output=True, text=True, check=False)


def new_files(root, *options):
    listed = run(HERE / "new_files.sh", *options, root, "*.cpp", "*.hpp")
    if listed.returncode:
        print(listed.stderr)
        sys.exit(listed.returncode)
    return listed.stdout.splitlines()


class Tidy:
    """clang-tidy with the tree's .clang-tidy."""

    together = TOGETHER

    def __init__(self, root):
        self.config = root / ".clang-tidy"
        self.settings = self.config.read_text() + run("clang-tidy-19", "--version").stdout
        self.names = new_files(root)
        self.files = [str(root / name) for name in self.names]

    def is_certain(self, finding):
        """Only a compile error can come from the grouping."""
        return "warnings-as-errors" in finding

    def select(self, entries):
        """A header is compiled like the source that is nearest to it."""
        for file in self.files:
            nearest = max(entries, key=lambda source, file=file: len(os.path.commonprefix([source, file])))
            if file in entries or file.endswith(".hpp"):
                yield entries[nearest] | {"file": file}

    def finding(self, build, source):
        # clang-tidy takes up to ten times as long to report that a group does not compile.
        result = run("clang-check-19", "-p", build, source)
        if result.returncode == 0:
            result = run("clang-tidy-19", "-p", build, "--quiet", f"--config-file={self.config}",
                         f"--header-filter=({'|'.join(map(re.escape, self.names))})$", source)
        if result.returncode == 0:
            return ""
        return f"{result.stdout}{result.stderr}{result.args[0]} ended with status {result.returncode}.\n"


class Includes(Tidy):
    """Compiles each source, and each header that tidy reads, without the others of its group."""

    together = 1

    def __init__(self, root):
        super().__init__(root)
        self.settings = "includes " + run("clang-check-19", "--version").stdout

    def select(self, entries):
        return (entries | {entry["file"]: entry for entry in super().select(entries)}).values()

    def finding(self, build, source):
        result = run("clang-check-19", "-p", build, source)
        if result.returncode == 0:
            return ""
        return f"{result.stdout}{result.stderr}This file does not compile by itself; it may lack an include.\n"


class DroppedResults:
    """`co_await f();` whose Result nobody looks at: std::expected is not [[nodiscard]], so neither
    the compiler nor clang-tidy sees it."""

    QUERY = HERE / "dropped_results.query"
    together = TOGETHER

    def __init__(self, _root):
        self.settings = self.QUERY.read_text() + run("clang-query-19", "--version").stdout

    def is_certain(self, _finding):
        return False

    def select(self, entries):
        return [entry for file, entry in sorted(entries.items()) if "co_await" in pathlib.Path(file).read_text()]

    def finding(self, build, source):
        result = run("clang-query-19", "-p", build, "-f", self.QUERY, source)
        if result.returncode == 0 and result.stdout.strip() == "0 matches.":
            return ""
        return f"{source} drops a Result, or is not understood:\n{result.stdout}{result.stderr}"


def compiled(build):
    """The build's commands, one for each source, also where the build compiles several as one."""
    for entry in json.loads((build / "compile_commands.json").read_text()):
        together = pathlib.Path(entry["file"])
        if together.parent.name != "Unity":
            yield entry
            continue
        for line in together.read_text().splitlines():
            if line.startswith('#include "'):
                source = line.split('"')[1]
                yield entry | {"file": source, "command": entry["command"].replace(str(together), source)}


def included(build, root):
    """{object file: the tree's headers that it was made from}, from ninja's log of dependencies."""

    @functools.cache
    def in_tree(name):
        path = pathlib.Path(os.path.normpath(build / name))
        return path if path.is_relative_to(root) and not path.is_relative_to(build) and path.exists() else None

    headers, current = {}, None
    for line in run("ninja", "-C", build, "-t", "deps").stdout.splitlines():
        if line.startswith("    "):
            path = in_tree(line.strip())
            if path:
                current.add(path)
        elif ": #deps" in line:
            current = headers.setdefault(line.split(":")[0], set())
    return headers


def fingerprint(entry, headers, settings, root, build):
    """None when it is not known what the source includes."""
    words = entry["command"].split()
    seen = headers.get(words[words.index("-o") + 1]) if "-o" in words else None
    if not seen:
        return None
    digest = hashlib.sha256()
    command = entry["command"].replace(str(build), "BUILD").replace(str(root), "ROOT")
    for text in (settings, command):
        digest.update(text.encode() + b"\0")
    for path in sorted({path for path in seen if path.suffix != ".cpp"} | {pathlib.Path(entry["file"])}):
        digest.update(path.relative_to(root).as_posix().encode() + b"\0" + path.read_bytes() + b"\0")
    return digest.hexdigest()


def forget_old():
    oldest = time.time() - FORGET_AFTER_DAYS * 86400
    for mark in MEMORY.iterdir():
        if mark.stat().st_mtime < oldest:
            mark.unlink(missing_ok=True)


def flags(entry):
    """All that tells how a source is compiled, but for its name and its object's."""
    words = entry["command"].split()
    return words[:words.index("-o")]


def common_flags(entry):
    """Without definitions, since most test programs have their own."""
    return tuple(word for word in flags(entry) if not word.startswith("-D"))


def group_flags(group):
    definitions = {word.split("=")[0]: word for entry in group for word in flags(entry) if word.startswith("-D")}
    compiler, *others = common_flags(group[0])
    return " ".join([compiler, *definitions.values(), *others])  # -U must follow -D


def groups(entries, size):
    by_flags = {}
    for entry in entries:
        by_flags.setdefault(common_flags(entry), []).append(entry)
    return [alike[i:i + size] for alike in by_flags.values() for i in range(0, len(alike), size)]


def finding_of(tool, group):
    with tempfile.TemporaryDirectory() as folder:
        source = group[0]["file"]
        if len(group) > 1 or source.endswith(".hpp"):
            source = f"{folder}/together.cpp"
            pathlib.Path(source).write_text("".join(f'#include "{entry["file"]}"\n' for entry in group))
        command = f"{group_flags(group)} -o together.o -c {source}"
        (pathlib.Path(folder) / "compile_commands.json").write_text(json.dumps(
            [{"directory": group[0]["directory"], "command": command, "file": source}]))
        return tool.finding(folder, source)


@functools.cache
def files_read_for(file):
    """Returns the file and the project's headers that it includes, also indirectly."""
    path = pathlib.Path(file)
    names = re.findall(r'^#include "(.+)"', path.read_text(), re.MULTILINE)
    headers = [folder / name for name in names for folder in path.parents if (folder / name).exists()]
    return {file}.union(*(files_read_for(str(header)) for header in headers))


def split(group, finding):
    """Separates the sources that read a file with a compile error, or else halves the group."""
    broken = set(re.findall(r"^(.+?):\d+:\d+: error: ", finding, re.MULTILINE))
    clashing = [entry for entry in group if broken & files_read_for(entry["file"])]
    if len(clashing) in (0, len(group)):
        clashing = group[len(group) // 2:]
    return [entry for entry in group if entry not in clashing], clashing


def findings(tool, group):
    """{source: its finding}, empty where there is none."""
    finding = finding_of(tool, group)
    if not finding or len(group) == 1 or tool.is_certain(finding):
        return {entry["file"]: finding for entry in group}
    first, second = split(group, finding)
    return findings(tool, first) | findings(tool, second)


def main():
    name, root, build = sys.argv[1], pathlib.Path(sys.argv[2]).resolve(), pathlib.Path(sys.argv[3]).resolve()
    recent = "--recent" in sys.argv
    folders = tuple(f"{root}/{folder}/" for folder in sys.argv[4:] if folder != "--recent")
    tool = {"tidy": Tidy, "dropped_results": DroppedResults, "includes": Includes}[name](root)
    MEMORY.mkdir(parents=True, exist_ok=True)
    forget_old()
    entries = {entry["file"]: entry for entry in compiled(build) if entry["file"].startswith(folders)}
    entries = list(tool.select(entries))
    if not entries:
        sys.exit(f"error: the build in {build} has no source for {name}")
    if recent:
        changed = {str(root / file) for file in new_files(root, "--recent")}
        entries = [entry for entry in entries if entry["file"] in changed]
    headers = included(build, root)
    marks = {entry["file"]: fingerprint(entry, headers, tool.settings, root, build) for entry in entries}

    def look_at(group):
        found = findings(tool, group)
        for file, finding in found.items():
            if marks[file] and not finding:
                (MEMORY / marks[file]).touch()
        print(*{finding for finding in found.values() if finding}, sep="\n", end="", flush=True)
        return [finding for finding in found.values() if finding]

    known = [entry for entry in entries if marks[entry["file"]] and (MEMORY / marks[entry["file"]]).exists()]
    for entry in known:
        (MEMORY / marks[entry["file"]]).touch()
    left = [entry for entry in entries if entry not in known]
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        found = [finding for some in pool.map(look_at, groups(left, tool.together)) for finding in some]
    print(f"{len(entries)} sources, {len(left)} looked at, {len(found)} with findings")
    return 1 if found else 0


sys.exit(main())
