"""Counts tests from CTest's JUnit files. Each case of a GoogleTest program counts by itself."""
import dataclasses
import re
import xml.etree.ElementTree

CASE = re.compile(r"^\[ +(OK|FAILED|SKIPPED) +\] (\S+?)(?:, where .*)? \(\d+ ms\)$", re.MULTILINE)
OUTCOMES = {"OK": "passed", "FAILED": "failed", "SKIPPED": "skipped"}


@dataclasses.dataclass
class Test:
    name: str
    outcome: str  # passed, failed or skipped
    seconds: float
    output: str = ""

    def cases(self):
        """(name, outcome) of each. A program may also fail outside its cases, as with a leak."""
        found = [(f"{self.name}: {name}", OUTCOMES[word]) for word, name in CASE.findall(self.output)]
        if all(outcome != self.outcome for _, outcome in found):
            found.append((self.name, self.outcome))
        return found


def read_junit(file):
    for case in xml.etree.ElementTree.parse(file).iter("testcase"):
        skipped = case.find("skipped")
        if case.get("status") == "run":
            outcome = "passed"
        elif skipped is not None and skipped.get("message", "").startswith("SKIP_RETURN_CODE"):
            outcome = "skipped"
        else:
            outcome = "failed"  # CTest also calls a test skipped whose program is missing
        yield Test(case.get("name"), outcome, float(case.get("time")), case.findtext("system-out") or "")


def clock(seconds):
    return f"{round(seconds) // 60:4}:{round(seconds) % 60:02}"


def summary(phases, tests):
    """`phases`: (seconds, name) of each."""
    lines = ["", "Time by phase (minutes:seconds)"]
    lines += [f"{clock(seconds)}  {name}" for seconds, name in phases]
    lines += [f"{clock(sum(seconds for seconds, _ in phases))}  in all", "", "The 20 slowest tests"]
    slowest = sorted(tests, key=lambda test: -test.seconds)[:20]
    lines += [f"{clock(test.seconds)}  {test.name}" for test in slowest]
    lines.append("")
    cases = [case for test in tests for case in test.cases()]
    names = {kind: [name for name, outcome in cases if outcome == kind] for kind in OUTCOMES.values()}
    lines += [f"{kind.upper()}  {name}" for kind in ("skipped", "failed") for name in names[kind]]
    lines.append(", ".join(f"{len(names[kind])} {kind}" for kind in names))
    return "\n".join(lines)
