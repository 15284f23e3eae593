#!/usr/bin/env python3
"""Fails for a text that Ballast looks for in Kafka's output, but that a version is not known to write.

With --list, it prints the evidence for each text."""

import sys

from patterns import HERE, SETUPS, all_patterns, patterns_in, recorded_output

PLANTED = """
    if (entry.message.starts_with("A call") || says(entry, "An " "argument")) {}  // says(e, "A comment")
    constexpr std::array<std::string_view, 3> kTexts{kOther, "In a list"};
    LogRule{"A rule", " its mark ", "CODE", "A finding"};
"""


def rows(path):
    return [line.split("\t") for line in path.read_text().splitlines() if line and not line.startswith("#")]


def main():
    assert set(patterns_in(PLANTED)) == {"A call", "An argument", "In a list", "A rule", "its mark"}
    patterns = all_patterns()
    excused = {text: where for where, text in rows(HERE / "not_written.txt")}
    problems = [f"not_written.txt: no reader looks for '{text}'" for text in excused if text not in patterns]
    evidence = {text: [] for text in patterns}
    for setup in SETUPS:
        output = recorded_output(setup)
        in_classes = {row[0] for row in rows(HERE / "recorded" / setup / "in_classes.txt")}
        for text, source in patterns.items():
            is_excused = any(word == "all" or word in (setup[0], setup.split("-")[1])
                             for word in excused.get(text, "").split())
            found = "recorded" if text in output else "-" if is_excused else "class" * (text in in_classes)
            evidence[text].append(found)
            if not found:
                problems.append(f"{source}: nothing shows that {setup} writes '{text}'")
    if "--list" in sys.argv:
        print(*SETUPS, "text", sep="\t")
        for text, found in evidence.items():
            print(*found, text, sep="\t")
    if problems:
        sys.exit("\n".join([*problems, f"See {HERE}/README.md."]))


if __name__ == "__main__":
    main()
