"""Finds the texts that Ballast looks for in Kafka's output, by reading its sources."""

import re
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
SETUPS = ("3.7.2-zookeeper", "3.9.2-zookeeper", "3.9.2-kraft", "4.4.0-kraft")

# A source of the agent is a reader if it uses one of these.
READS_LOG = re.compile(r"LogEntry|add_log_message|find_entry|startup_failure|_if_refused|reason_of_end")
OTHER_READERS = (
    "common/agent_api/client_errors.cpp",
    "coordinator/admin/cluster_kafka.cpp",
    "coordinator/admin/topics/refusals.cpp",
    "coordinator/agents/setting_rules.cpp",
    "coordinator/cli/scaling/reassignment_file.cpp",
)
# These read what the JVM or a ZooKeeper server writes, or only the form of a line. The reader of the
# authorizer's log has its recordings in tests/unit/acls.
NOT_OF_KAFKA = re.compile(
    r"agent/(acls|events|logs)/|/(jvm_\w+|jute_maxbuffer|temporary_folder_full|wrong_java|out_of_memory|"
    r"zookeeper_(data|epoch|failed|unopened|empty)\w*)\.cpp$"
)

LITERAL = r'(?:"(?:[^"\\\n]|\\.)*"\s*)+'
SEARCH = (r"\.(?:contains|starts_with|ends_with|r?find)|\b(?:says|find_entry|startup_failure_saying|"
          r"reason_of_end|restart_if_refused|take_until|eat|\w+_after)")
PLACES = (
    rf"(?:{SEARCH})\((?:[\w*>.-]+,\s*){{0,2}}\{{?((?:{LITERAL},?\s*)+)",
    rf"constexpr (?:std::string_view|auto|std::array<std::string_view, \d+>) "
    rf"k(?!NextStep|Raise|GroupTooLarge)\w+\s*[={{]\s*((?:{LITERAL},?\s*|k\w+,\s*)+)",
    rf"Rule\{{\s*((?:{LITERAL},\s*){{1,2}})",
)


def patterns_in(source):
    code = re.sub(rf"({LITERAL})|'(?:\\.|[^'])'|//.*", lambda found: found[1] or "", source)
    for place in PLACES:
        for arguments in re.findall(place, code):
            for literal in re.findall(LITERAL, arguments):
                text = "".join(re.findall(r'"((?:[^"\\\n]|\\.)*)"', literal)).replace("\\n", "\n").strip()
                # Ballast's own codes and the names of settings are no patterns.
                if re.search(r"[a-z]{2}|CLUSTER_AUTH", text) and not re.fullmatch(r"([a-z]+\.)+[a-z]+", text):
                    yield text


def all_patterns():
    """Returns each text with a file that has it."""
    readers = [path for path in sorted(ROOT.glob("agent/**/*.cpp"))
               if READS_LOG.search(path.read_text()) and not NOT_OF_KAFKA.search(str(path))]
    readers += [ROOT / name for name in OTHER_READERS]
    return {text: path.relative_to(ROOT) for path in readers for text in patterns_in(path.read_text())}


def recorded_output(setup):
    files = sorted((HERE / "recorded" / setup).iterdir())
    return "\n".join(path.read_text() for path in files if path.name != "in_classes.txt")
