#!/usr/bin/env python3
"""Lints of the sources that no compiler makes: include directions, banned calls, sizes, reused names.

check_sources.py ROOT            checks the tree, prints each finding, exits 1 if there is one
check_sources.py ROOT --planted  plants one violation of each kind and fails if one is not found
"""
import pathlib
import re
import sys

INCLUDE = re.compile(r'^\s*#\s*include\s+[<"]([^>"]+)[>"]')

# A directory of coordinator/ may include only itself and those before it.
LAYERS = ["contract", "model", "state", "pki", "credentials", "guard|inventory", "preview", "plan", "agents", "operations", "store",
          "direct", "platform", "admin", "mirror", "upkeep", "reconcile", "usage", "web", "api", "doctor", "host|import", "cli"]

# (files, what they may not include, except for files, why)
INCLUDES = [
    (r"common/", r"(agent|coordinator)/", None, "common knows neither agent nor coordinator"),
    (r"agent/", r"coordinator/", None, "agent and coordinator never know each other"),
    (r"coordinator/", r"agent/", None, "agent and coordinator never know each other"),
    (r"coordinator/(?!cli/)", r"coordinator/cli/", None, "the server must not include the command line"),
    *((rf"coordinator/({layer})/", rf"coordinator/(?!({'|'.join(LAYERS[:place + 1])})/)\w+/", None,
       "this directory is not a lower layer (see LAYERS)") for place, layer in enumerate(LAYERS)),
    (r"(agent/init/|common/init_protocol/protocol\.)", r"(common/(?!init_protocol/protocol\.)|agent/(?!init/)|boost|fmt|json)", None,
     "init is POSIX and std only"),
    (r"agent/(?!(api|commands|start|stop|watch)/|[^/]+$)", r"agent/api/", None, "only api/ and the program know api/"),
    (r"(common|agent|coordinator)/", r"boost/beast/", r"common/(http/[^/]+\.cpp|net/boost_impl\.cpp)$",
     "Beast is slow to compile: only in common/http/*.cpp"),
    (r"(common|agent|coordinator)/", r"boost/asio/ssl", r"common/((http|tls)/[^/]+\.cpp|kafka_client/client_tls\.cpp|net/boost_impl\.cpp)$",
     "TLS streams are slow to compile: only in common/http and common/tls"),
    (r"(common|agent|coordinator)/", r"librdkafka/", r"common/kafka/([^/]+\.cpp|rdkafka\.hpp)$", "behind common/kafka"),
    (r"(common|agent|coordinator)/.*\.hpp$", r"json/json\.h$", None, "use json/forwards.h in headers"),
    (r"(common|agent|coordinator)/", r"yaml-cpp/", r"common/yaml/[^/]+\.cpp$", "behind common/yaml"),
    (r"(common|agent|coordinator)/", r"CLI/", r"(args|arguments)\.cpp$", "only where options are read"),
    (r"(agent/(node/(?!prepar)|config/|recovery/)|common/document/|common/yaml/)", r"boost/asio", None,
     "decisions see no Asio"),
]

# These read messages of Kafka or the JVM, apart from errors.cpp, which only extracts a hint.
READS_MESSAGES = ["coordinator/cli/output/errors", "common/agent_api/client_errors",
                  "coordinator/admin/(cluster_kafka|support/thread_dump|topics/refusals)",
                  "coordinator/agents/setting_rules", "common/agent_api/acl_uses",
                  "coordinator/plan/stops/requested_stop"]  # It finds the command that a user would paste from an advice.

# (files, call, except for files, why)
CALLS = [
    (r".*\.[ch]pp$", r"\b(steady|system)_clock::now\b", r"(common/base/clock\.cpp|tests/.*)$",
     "time comes in through Clock"),
    (r"(common|agent|coordinator)/", r"\bsleep_for\b|\busleep\(", None, "wait on a condition"),
    (r".*\.[ch]pp$", r"\bstd::regex\b", None, "recursive and slow: Boost.Regex"),
    (r".*\.[ch]pp$", r"\brandom_device\b|\bs?rand\(", None, "randomness comes in through common/bytes"),
    (r"(common|agent|coordinator)/.*\.[ch]pp$", r"(?<![\w.>:])(std)?(::)?(system|popen)\(", None, "no shell"),
    (r"(common|agent|coordinator)/",
     r"(?<!^std::string )\bencode_((create|delete|set)_(topics|partitions(_of)?|acls|groups|scram_users?|records)|offset_(commit|delete)"
     r"|(incremental_)?alter_(?!replica_log_dirs)\w+)\b",
     r"^(coordinator/guard/requests|common/kafka/(own_changes|client_quotas|create_partitions|scram_users))\.cpp$",
     "a change to Kafka needs an approval: see coordinator/guard"),
    (r"(common|agent|coordinator)/", r"[.>]create_topic\(|\brd_kafka_(Create|Delete|Alter|IncrementalAlter)[A-Z]",
     None, "only tests may change Kafka through librdkafka"),
    (r"(coordinator|common/agent_api)/",
     r'(message|reason|problem|next_step)("\]\.asString\(\))?\.(starts_with|ends_with|contains|r?find)\(',
     r"^(" + "|".join(READS_MESSAGES) + r")\.cpp$", "decide by a code or a member, not by wording"),
    (r"(common|agent|coordinator)/.*pp$", r'"(SERVING|HELD|BACKOFF|DRAINING|RECOVERING|PREPARING)"',
     r"^common/cluster/node_state\.hpp$", "use the constant in node_state.hpp"),
    (r"(common|agent|coordinator)/.*pp$", r'"((machine|nodes|cluster)\.json|(ca|node)\.(crt|key))"',
     r"^(common/cluster/file_name\.hpp|agent/commands/args\.cpp)$", "use the constant in file_name.hpp"),
    *((r"(common|agent|coordinator)/", rf"\bOwnPurpose(::{purpose}\b|;)", rf"^(common/kafka/own_changes|{files})\.cpp$",
       "this narrow approval belongs to other files")
      for purpose, files in [
          ("throttle", "coordinator/agents/replica_moves"),
          ("cordon", "coordinator/reconcile/actions/cordon_actions"),
          ("canary", "agent/canary/canary_topic|coordinator/(platform/attached/direct_canary|agents/replica_moves)"),
          ("log_level", "common/kafka/loggers"),
          ("certificate_reload", "agent/watch/listener_renewal"),
          ("journaled", "coordinator/agents/(broker_settings|replica_moves)|agent/relay/quorum_settings"),
      ]),
]
UNFINISHED = re.compile(r"\b(TODO|FIXME|XXX|HACK)\b")
NAMESPACE = re.compile(r"namespace ?([\w:]*) \{$")
DEFINITION = re.compile(r"(?:struct|class|enum class) (\w+)(?: final)?(?: :.*)? \{|inline [^=(]* (k[A-Z]\w*) ?[={]")

MOST_LINES = 500
SOURCES = ("agent", "common", "coordinator", "tests")
SUFFIXES = (".cpp", ".hpp", ".py", ".sh", ".cmake", ".txt")


def sources(root):
    for folder in SOURCES:
        for path in sorted((root / folder).rglob("*")):
            if path.suffix in SUFFIXES and "corpus" not in path.parts:
                yield path.relative_to(root).as_posix(), path.read_text(errors="replace")


def applies(rule, name):
    files, _, exception, _ = rule
    return re.match(files, name) and not (exception and re.search(exception, name))


def check(name, text):
    lines = text.splitlines()
    if len(lines) > MOST_LINES:
        yield f"{name}: {len(lines)} lines, at most {MOST_LINES}"
    calls = [(re.compile(rule[1]), rule[3]) for rule in CALLS if applies(rule, name)]
    for number, line in enumerate(lines, 1):
        include = INCLUDE.match(line)
        if include:
            for rule in INCLUDES:
                if applies(rule, name) and re.match(rule[1], include.group(1)):
                    yield f"{name}:{number}: includes {include.group(1)}: {rule[3]}"
            continue
        if UNFINISHED.search(line) and not name.startswith("tests/lint/"):
            yield f"{name}:{number}: {line.strip()}: do it or leave it out"
        code = line.split("//")[0]
        for call, reason in calls:
            if call.search(code):
                yield f"{name}:{number}: {line.strip()}: {reason}"


def shared_definitions(text):
    """Yields the line and the full name of each type and inline constant with external linkage."""
    namespaces = []
    for number, line in enumerate(text.splitlines(), 1):
        if opened := NAMESPACE.match(line):
            namespaces.append(opened[1])
        elif line.startswith("}  // namespace"):
            namespaces = namespaces[:-1]
        elif all(namespaces) and (defined := DEFINITION.match(line)):
            yield number, "::".join([*namespaces, defined[1] or defined[2]])


def reused_names(files):
    """The linker silently keeps one destructor or value for two definitions with the same name."""
    first = {}
    for name, text in files:
        if name.endswith("pp") and not name.startswith("tests/"):
            for number, symbol in shared_definitions(text):
                if first.setdefault(symbol, name) != name:
                    yield f"{name}:{number}: {first[symbol]} also defines {symbol}; rename one of them"


PLANTED_TWICE = ["struct Twin {", "class Twin final : public Base {", "inline constexpr int kTwin = 1;"]
PLANTED = [
    ("coordinator/admin/a.cpp", '#include "coordinator/api/a.hpp"'),
    ("coordinator/platform/a.cpp", '#include "coordinator/admin/a.hpp"'),
    ("coordinator/platform/a.cpp", '#include "coordinator/reconcile/a.hpp"'),
    ("coordinator/upkeep/a.cpp", '#include "coordinator/reconcile/a.hpp"'),
    ("common/a.cpp", '#include "agent/node/node.hpp"'),
    ("agent/a.cpp", '#include "coordinator/cli/frame/args.hpp"'),
    ("coordinator/a.cpp", '#include "agent/node/node.hpp"'),
    ("coordinator/platform/local/a.cpp", '#include "coordinator/cli/output/terminal.hpp"'),
    ("agent/init/a.cpp", '#include "common/base/result.hpp"'),
    ("agent/init/a.cpp", '#include "common/init_protocol/init_client.hpp"'),
    ("common/init_protocol/protocol.cpp", "#include <fmt/format.h>"),
    ("agent/node/a.cpp", '#include "agent/api/routes.hpp"'),
    ("agent/a.cpp", "#include <boost/beast/http.hpp>"),
    ("agent/a.cpp", "#include <boost/asio/ssl.hpp>"),
    ("agent/a.cpp", "#include <librdkafka/rdkafka.h>"),
    ("agent/a.hpp", "#include <json/json.h>"),
    ("common/document/a.cpp", "#include <yaml-cpp/yaml.h>"),
    ("agent/commands/verbs.cpp", "#include <CLI/CLI.hpp>"),
    ("agent/node/a.cpp", "#include <boost/asio/io_context.hpp>"),
    ("agent/a.cpp", "auto now = std::chrono::steady_clock::now();"),
    ("agent/a.cpp", "std::this_thread::sleep_for(x);"),
    ("agent/a.cpp", "std::regex r;"),
    ("agent/a.cpp", "std::random_device d;"),
    ("agent/a.cpp", ' system("ls");'),
    ("agent/a.cpp", 'std::system("ls");'),
    ("agent/a.cpp", '::popen("ls", "r");'),
    ("coordinator/admin/a.cpp", "ask(kafka::encode_delete_topics(request));"),
    ("coordinator/upkeep/a.cpp", "    std::string body = encode_incremental_alter_configs(request);"),
    ("coordinator/admin/a.cpp", "approve_own(kafka::OwnPurpose::journaled, request);"),
    ("agent/a.cpp", "admin.create_topic(topic);"),
    ("coordinator/plan/a.cpp", 'if (blocker.message.starts_with("kafka.replicas: ")) {'),
    ("coordinator/cli/a.cpp", 'if (node["reason"].asString().contains("maintenance")) {'),
    ("coordinator/plan/a.cpp", 'if (node.state == "SERVING") {'),
    ("coordinator/host/a.cpp", 'read_file(home / "machine.json");'),
    ("agent/a.cpp", "// TODO later"),
    ("tests/a.sh", "# FIXME"),
    ("agent/a.cpp", "\n" * (MOST_LINES + 1)),
]


def main():
    root = pathlib.Path(sys.argv[1])
    if "--planted" in sys.argv:
        missed = [(name, text.strip()[:60]) for name, text in PLANTED if not list(check(name, text))]
        missed += [("agent/b.hpp", text) for text in PLANTED_TWICE
                   if not list(reused_names([("common/a.hpp", text), ("agent/b.hpp", text)]))]
        for name, text in missed:
            print(f"not found: {text!r} in {name}")
        return 1 if missed else 0
    files = list(sources(root))
    findings = [finding for name, text in files for finding in check(name, text)]
    findings += reused_names(files)
    print("\n".join(findings))
    return 1 if findings else 0


sys.exit(main())
