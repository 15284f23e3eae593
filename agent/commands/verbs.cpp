#include "agent/commands/verbs.hpp"

#include <fmt/format.h>
#include <limits.h>
#include <stdlib.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <thread>

#include "agent/agent.hpp"
#include "agent/api/log_query.hpp"
#include "agent/archive/archive_maker.hpp"
#include "agent/archive/class_path.hpp"
#include "agent/config/default_heap.hpp"
#include "agent/config/jvm_command.hpp"
#include "agent/config/memory_limit.hpp"
#include "agent/config/render_node.hpp"
#include "agent/config/server_properties.hpp"
#include "agent/facts/disk_reserve.hpp"
#include "agent/logs/log_reader.hpp"
#include "agent/node/accepted_document.hpp"
#include "agent/node/chosen_java.hpp"
#include "agent/node/kept_variables.hpp"
#include "agent/node/log_dir_record.hpp"
#include "agent/node/preparation.hpp"
#include "agent/node/state_machine.hpp"
#include "common/base/build_info.hpp"
#include "common/base/core_dumps.hpp"
#include "common/base/program_checksum.hpp"
#include "common/base/text.hpp"
#include "common/base/version.hpp"
#include "common/cluster/plugins.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/secrets.hpp"
#include "common/net/run_here.hpp"

namespace ballast::agent {
namespace {

int exit_code(const Error& error) {
    switch (error.kind) {
        case ErrorKind::invalid:
            return 2;
        case ErrorKind::unreachable:
            return 3;
        case ErrorKind::refused:
            return 4;
        case ErrorKind::timed_out:
            return 5;
        case ErrorKind::not_found:
        case ErrorKind::io:
        case ErrorKind::internal:
            return 1;
    }
    return 1;
}

int report(const Error& error) {
    fmt::print(stderr, "{}\n", error.message);
    return exit_code(error);
}

// Of the Kafka that the node's document names.
std::string present_program(const NodeIdentity& identity, const document::Document& document) {
    const auto kafka = find_kafka(identity.kafka_home, document.kafka.version);
    return kafka ? program_version(identity.role, kafka->jars) : std::string();
}

// A damaged journal is kept for whoever wants to know, and nothing is started on a guess: whether
// the node was stopped or on hold is not known any more.
Result<Journal> open_journal(const NodeFolder& folders, const std::string& revision) {
    auto journal = load_journal(folders.journal());
    if (journal || journal.error().code != "JOURNAL_DAMAGED") {
        return journal;
    }
    const auto aside = folders.journal().string() + ".damaged-" + to_rfc3339(SystemClock().wall());
    std::error_code ignored;  // losing the evidence is no reason to lose the node
    std::filesystem::create_hard_link(folders.journal(), aside, ignored);
    Journal fresh{
        .history = {.boot_id = {}, .revision = revision},
        .held = Finding{
            .code = "JOURNAL_DAMAGED",
            .reason = fmt::format("{}; the journal is saved as {}, and it is unknown whether this "
                                  "node was stopped or on hold",
                                  journal.error().message, aside),
            .next_step = "if the node should be running, run `ballast node start`"}};
    TRY_VOID(save_journal(folders.journal(), fresh));
    return fresh;
}

Result<Agent::Inputs> agent_inputs(const RunVerb& verb) {
    Agent::Inputs inputs{.folders = {verb.node_dir}, .environment = own_environment()};
    TRY(inputs.identity, read_identity(inputs.folders));
    const auto role = inputs.identity.role;
    if (auto environment = with_kept_variables(inputs.folders, role, inputs.environment)) {
        inputs.environment = *std::move(environment);
        // Tried again before each start of the JVM.
        (void)keep_variables(inputs.folders, role, inputs.environment);
    } else {
        inputs.variables_unknown = environment.error().message +
                                   "; the JVM's original environment is unknown; remove that file";
    }
    TRY_VOID(make_folders(inputs.folders.log(), 0700));
    TRY_VOID(make_folders(inputs.folders.state(), 0700));
    inputs.settings = agent_settings(inputs.folders, inputs.identity, {});
    // Without a document the node is HELD and says so; its log needs a format all the same.
    if (const auto document = load_accepted(inputs.folders)) {
        inputs.accepted_revision = document::revision(*document);
        inputs.rack = rack_of(*document, inputs.identity,
                              present_files(inputs.folders, inputs.identity).rack);
        inputs.settings = agent_settings(inputs.folders, inputs.identity, *document);
        inputs.blind = blind_warning(role, inputs.environment, *document);
        inputs.versions.program = present_program(inputs.identity, *document);
    }
    inputs.versions = {.agent = std::string(version()),
                       .program = inputs.versions.program,
                       .java = inputs.settings.java_version,
                       .agent_sha256 = own_checksum()};
    TRY(inputs.journal, open_journal(inputs.folders, inputs.accepted_revision));
    if (const auto nodes = read_file(inputs.folders.nodes())) {
        TRY(const auto cluster, parse_cluster_nodes(*nodes));
        inputs.coordinator = cluster.coordinator;
        // In Kubernetes, the record that the ensemble has served may be missing after a restore.
        inputs.asks_for_birth = cluster.asks_for_birth(role) ||
                                (role == Role::zookeeper && !cluster.coordinator.empty());
    }
    if (const auto properties = read_file(inputs.folders.config() / file_name::kServerProperties)) {
        inputs.metadata_from = metadata_from(*properties);
    }
    const char* fd = getenv("BALLAST_INIT_FD");
    const auto number = fd == nullptr ? std::nullopt : parse_integer(fd);
    if (!number) {
        return fail(
            ErrorKind::invalid,
            "BALLAST_INIT_FD is not set: only ballast-init may run this subcommand; use `ballast "
            "up` to start a cluster, or see `ballast-init --help` to start one node");
    }
    inputs.init_fd = static_cast<int>(*number);
    return inputs;
}

// The JVM's options, a word a line, without secrets.
Result<std::string> shown_command(const document::Document& document, const NodeIdentity& identity,
                                  const NodePaths& paths) {
    const auto kafka = find_kafka(identity.kafka_home, document.kafka.version);
    // The JVM's star.
    std::vector<std::filesystem::path> jars{(kafka ? kafka->home : identity.kafka_home) / "libs" /
                                            "*"};
    if (identity.role == Role::kafka) {
        TRY(const auto plugins, plugin_jars(document.kafka.plugins));
        jars.insert(jars.end(), plugins.begin(), plugins.end());
    }
    TRY(const auto command,
        build_jvm_command(
            {.document = &document,
             .identity = &identity,
             .paths = paths,
             .jars = std::move(jars),
             .memory_limit = memory_limit(),
             .default_heap = default_heap(document, identity, paths, read_host_memory()),
             .processors = static_cast<int>(std::thread::hardware_concurrency()),
             .environment = own_environment()}));
    std::string out;
    for (const auto& word : command.argv) {
        out += document::without_secret(word) + "\n";
    }
    return out;
}

}  // namespace

int run(const RunVerb& verb) {
    forbid_core_dumps();
    auto inputs = agent_inputs(verb);
    if (!inputs) {
        return report(inputs.error());
    }
    return Agent(*std::move(inputs)).run();
}

int run(const AcceptVerb& verb) {
    // On a full disk only a running agent gives the reserve back, and no node starts before this.
    (void)make_room_for_journal(NodeFolder{verb.node_dir}.volume());
    const auto document = accept_document({verb.node_dir}, verb.document);
    if (!document) {
        return report(document.error());
    }
    // `ballast up` chooses a Java for each role, but a host bundle only one for the whole host.
    if (read_identity({verb.node_dir}).value_or(NodeIdentity{}).deployment == Deployment::local) {
        forget_java_change({verb.node_dir});
    }
    fmt::print("{}\n", document::revision(*document));
    return 0;
}

int run(const JoinVerb& verb) {
    auto inputs = verb.inputs;
    if (inputs.host.empty()) {
        std::array<char, HOST_NAME_MAX + 1> name{};
        ::gethostname(name.data(), name.size() - 1);
        inputs.host = name.data();
    }
    const auto identity = join_cluster(inputs);
    if (!identity) {
        return report(identity.error());
    }
    fmt::print("{} of {}\n", identity->name, identity->cluster);
    return 0;
}

int run(const RenderVerb& verb) {
    const NodeFolder folders{verb.node_dir};
    const auto identity = read_identity(folders);
    if (!identity) {
        return report(identity.error());
    }
    const auto document =
        verb.document.empty() ? load_accepted(folders) : read_document(verb.document);
    if (!document) {
        return report(document.error());
    }
    PreparationInputs inputs;
    inputs.folders = folders;
    inputs.identity = *identity;
    const auto paths = paths_for_start(inputs);
    auto present = present_files(folders, *identity);
    // The next start records this; a node that has never started has no record.
    present.metadata_dir = metadata_log_dir(folders, log_dirs(*document, paths));
    auto files = render_node(*document, identity_by(*document, *identity), paths, present);
    auto command = shown_command(*document, *identity, paths);
    if (!command) {
        return report(command.error());
    }
    files.push_back({.path = paths.config / "java-command", .content = *std::move(command)});
    if (verb.output == "-") {
        for (const auto& file : files) {
            fmt::print("# {}\n{}\n", file.path.string(), file.content);
        }
        return 0;
    }
    for (auto& file : files) {
        file.path = verb.output / file.path.filename();
    }
    const auto written = write_rendered(files);
    return written ? 0 : report(written.error());
}

int run(const ArchiveVerb& verb) {
    const auto role = parse_role(verb.role);
    if (!role) {
        return report(role.error());
    }
    const auto outcome = run_here(make_archive({.role = *role,
                                                .kafka_home = verb.kafka_home,
                                                .java_home = verb.java_home,
                                                .output = verb.output,
                                                .address = verb.address,
                                                .environment = own_environment()}));
    if (!outcome) {
        return report(outcome.error());
    }
    fmt::print("{}{}\n", outcome->file.string(), outcome->made ? "" : " (already exists)");
    return 0;
}

namespace {

// The entries of a store in the node's log folder, to standard output.
int print_entries(const NodeFolder& folders, const std::string& store,
                  const std::map<std::string, std::string>& members, const std::string& output) {
    const auto identity = read_identity(folders);
    if (!identity) {
        return report(identity.error());
    }
    const auto query = parse_log_query(members, SystemClock().wall());
    if (!query) {
        return report(query.error());
    }
    auto matcher = LogMatcher::make(query->filter);
    if (!matcher) {
        return report(matcher.error());
    }
    LogReader reader(
        log_files(folders.log(), store.empty() ? std::string(to_string(identity->role)) : store),
        *std::move(matcher));
    for (;;) {
        const auto entry = reader.next();
        if (!entry) {
            return report(entry.error());
        }
        if (!*entry) {
            return 0;
        }
        fmt::print("{}",
                   output == "json" ? to_json_line(**entry, identity->name) : to_text(**entry));
    }
}

}  // namespace

int run(const LogsVerb& verb) {
    return print_entries({verb.node_dir}, {}, verb.query, verb.output);
}

int run(const EventsVerb& verb) {
    return print_entries({verb.node_dir}, "events", verb.query, verb.output);
}

int run(const StatesVerb& /*verb*/) {
    fmt::print("{}", to_mermaid());
    return 0;
}

int run(const VersionVerb& /*verb*/) {
    fmt::print("ballast-agent {}\n", version_and_commit());
    return 0;
}

}  // namespace ballast::agent
