#include "agent/commands/args.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "common/base/build_info.hpp"

namespace ballast::agent {

std::expected<AgentVerb, int> parse_arguments(int argc, char** argv) {
    CLI::App app(
        "Manages one Kafka or ZooKeeper node. ballast-init starts it with `run`; the other "
        "subcommands are used by `ballast`.");
    app.require_subcommand(1);
    app.set_version_flag("--version", fmt::format("ballast-agent {}", version_and_commit()));
    app.footer(
        "Exit codes: 0 success, 1 failure, 2 usage error or invalid input, 3 unreachable, 4 "
        "refused, 5 timed out.");
    std::optional<AgentVerb> verb;

    RunVerb run;
    auto* command = app.add_subcommand("run", "manage a node (used by ballast-init)");
    command->add_option("--node-dir", run.node_dir, "the node's directory")->required();
    command->callback([&] { verb = run; });

    AcceptVerb accept;
    command = app.add_subcommand(
        "accept", "validate a cluster configuration and store it as the node's revision");
    command->add_option("--node-dir", accept.node_dir, "the node's directory")->required();
    command->add_option("--document", accept.document, "cluster.yaml")->required();
    command->callback([&] { verb = accept; });

    ControllerOnlyVerb controller;
    command = app.add_subcommand(
        "controller-only",
        "run only the controller of a stopped combined-mode node (used by `ballast down`)");
    command->add_option("--node-dir", controller.node_dir, "the node's directory")->required();
    command->callback([&] { verb = controller; });

    JoinVerb join;
    command = app.add_subcommand(
        "join", "create this host's node directory from the files that all nodes share");
    const std::tuple<const char*, std::filesystem::path*, const char*> join_paths[] = {
        {"--node-dir", &join.inputs.folder.root, "the node's directory"},
        {"--nodes", &join.inputs.nodes, "nodes.json"},
        {"--document", &join.inputs.document,
         "cluster.yaml, used if the node has no accepted configuration yet"},
        {"--pki", &join.inputs.pki,
         "directory with ca.crt, node.crt, node.key and replication.password"},
        {"--secrets-dir", &join.inputs.secrets, "in-memory directory that only this node uses"},
        {"--kafka-home", &join.inputs.kafka_home, "Kafka installation (contains libs/*.jar)"},
        {"--java-home", &join.inputs.java_home, "Java installation (contains bin/java)"}};
    for (const auto& [name, path, what] : join_paths) {
        command->add_option(name, *path, what)->required();
    }
    command->add_option("--archive-dir", join.inputs.archive_dir, "directory of the CDS archives");
    command->add_option("--born", join.inputs.born,
                        "file that exists once the ensemble is bootstrapped");
    command->add_option("--host", join.inputs.host,
                        "the node's address in nodes.json (default: the name of this host)");
    command->add_option("--node", join.inputs.name,
                        "the node's name in nodes.json, instead of --host");
    command->add_option("--rack-label", join.inputs.rack_label,
                        "Kubernetes node label that the coordinator reads as the broker's rack");
    command->callback([&] { verb = join; });

    RenderVerb render;
    render.output = "-";
    command = app.add_subcommand(
        "render", "render the node's configuration files from a cluster configuration");
    command->add_option("--node-dir", render.node_dir, "the node's directory")->required();
    command->add_option("--document", render.document,
                        "cluster.yaml (default: the accepted revision)");
    command->add_option("--output", render.output, "output directory, or - for standard output");
    command->callback([&] { verb = render; });

    CheckVerb check;
    command = app.add_subcommand(
        "check", "report all problems in a cluster configuration and the files it refers to");
    command->add_option("--document", check.document, "cluster.yaml")->required();
    command->add_option("--output", check.output, "text or json")
        ->check(CLI::IsMember({"text", "json"}));
    command->callback([&] { verb = check; });

    ArchiveVerb archive;
    command = app.add_subcommand("archive",
                                 "create the CDS archive for a role, unless a matching one exists");
    command->add_option("--role", archive.role, "kafka or zookeeper")->required();
    command
        ->add_option("--kafka-home", archive.kafka_home, "Kafka installation (contains libs/*.jar)")
        ->required();
    command->add_option("--java-home", archive.java_home, "Java installation (contains bin/java)")
        ->required();
    command->add_option("--output", archive.output, "directory of the CDS archives")->required();
    command->add_option("--address", archive.address, "an unused loopback address")->required();
    command->callback([&] { verb = archive; });

    const auto add_reader = [&](auto& read, const char* subcommand, const char* what) {
        auto* const reader = app.add_subcommand(subcommand, what);
        reader->add_option("--node-dir", read.node_dir, "the node's directory")->required();
        for (const std::string name : {"since", "grep", "level", "tail"}) {
            reader->add_option_function<std::string>(
                "--" + name, [&read, name](const std::string& value) { read.query[name] = value; },
                fmt::format("as in `ballast {}`", subcommand));
        }
        reader->add_option("--output", read.output, "text or json")
            ->check(CLI::IsMember({"text", "json"}));
        reader->callback([&verb, &read] { verb = read; });
    };
    LogsVerb logs;
    add_reader(logs, "logs", "print a node's log from its log files");
    EventsVerb events;
    add_reader(events, "events", "print a node's events from its event files");

    ProbeVerb probe;
    command = app.add_subcommand(
        "probe", "query a running agent, for exec probes (exit 0: passed, 1: failed)");
    command->add_option("probe", probe.probe, "startup, live or ready")
        ->required()
        ->check(CLI::IsMember({"startup", "live", "ready"}));
    auto* const node_dir =
        command->add_option("--node-dir", probe.node_dir, "the node's directory");
    auto* const where =
        command->add_option("--address", probe.address, "the node's address or name");
    node_dir->excludes(where);
    command->add_flag("--verbose", probe.verbose, "print each check on its own line");
    command->callback([&] {
        if (probe.node_dir.empty() && probe.address.empty()) {
            throw CLI::RequiredError("--node-dir or --address");
        }
        verb = probe;
    });

    app.add_subcommand("states", "print the state machine as a Mermaid diagram")->callback([&] {
        verb = StatesVerb{};
    });
    app.add_subcommand("version", "print the version")->callback([&] { verb = VersionVerb{}; });

    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        return std::unexpected(app.exit(error) == 0 ? 0 : 2);
    }
    return *verb;
}

}  // namespace ballast::agent
