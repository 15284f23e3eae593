#include "common/base/json_array.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/admin/support/collect_cluster.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/client/coordinator_questions.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/logs/coordinator_log_source.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"

namespace ballast::cli {
namespace {

// The CLI collects the bundle itself: it sees the files of its own host, it works while the
// coordinator is down, and it is not bound by the size limits of the coordinator's route.
Result<WrittenBundle> collect(const ChosenNodes& chosen, bool whole_cluster,
                              const std::filesystem::path& file) {
    TRY(const auto agents, agents_of(chosen.folder));
    TRY(const auto log, make_agent_log_source(chosen.folder, "/v1/logs"));
    TRY(const auto events, make_agent_log_source(chosen.folder, "/v1/events"));
    CoordinatorLogSource coordinator_events(chosen.folder, "events", nullptr);
    const AskCoordinator ask_about_cluster = [&](const std::string& path) {
        return ask_cluster(chosen.folder, {.target = path});
    };
    InterruptWait interrupts;
    bool broken_off = false;
    const auto pause = [&](std::chrono::milliseconds time) {
        broken_off = broken_off || interrupts.wait(time);
        return broken_off;
    };
    return write_support_bundle(
        {.folder = chosen.folder,
         .nodes = chosen.nodes,
         .secrets = read_cluster_secrets(chosen.folder, chosen.nodes),
         .ask = whole_cluster ? ask_about_cluster : AskCoordinator(),
         .agents = agents,
         .logs = *log,
         .events = *events,
         .coordinator_events = &coordinator_events,
         .pause = pause,
         .stopped = {ErrorKind::io,
                     "the command was interrupted, so no support bundle was written",
                     {}},
         .file = file});
}

Result<int> run_support(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& named = read.all_arguments();
    TRY(const auto chosen, find_nodes(choice, named));
    TRY(const auto written, collect(chosen, named.empty(), read.text("output").value_or("")));
    auto& result = terminal.result();
    result["file"] = written.file.string();
    result["nodes"] = json_array(chosen.nodes, &NodeIdentity::name);
    result["unreachable"] = json_array(written.unreachable);
    for (const auto& name : written.unreachable) {
        print_warning(terminal,
                      name + " is unreachable, so the bundle has only its files on this host");
    }
    terminal.write(written.file.string() + '\n');
    terminal.write_error(
        "note: secrets are masked, but the logs contain host, topic and user names; review "
        "MANIFEST.txt before you share the bundle\n");
    return kExitDone;
}

CommandSpec support_spec() {
    return {
        .path = "support",
        .run = run_support,
        .summary = "Create a support bundle with secrets masked",
        .text =
            "Collects state, events, logs, GC logs, a thread dump, crash reports, configuration, "
            "versions and process details into one .tar.gz file. Without NODE, the bundle covers "
            "every node and the coordinator.\nThe command also works when an agent or a node is "
            "down: MANIFEST.txt lists what is missing and why. Passwords, tokens and private keys "
            "are excluded.",
        .arguments = {{.value = value(ValueKind::node, "NODE"),
                       .help = "A node name, such as kafka-0 (default: the whole cluster)",
                       .required = false}},
        .options = {{.name = "output",
                     .value = value(ValueKind::file, "FILE"),
                     .help = "File to write, which must not exist yet (default: a .tar.gz file in "
                             "the current directory, named after the cluster, node and time)"},
                    result_output("output-format")},
        .examples = {{"ballast support", "Collect a bundle for the whole cluster"},
                     {"ballast support kafka-1", "Collect a bundle for one node"},
                     {"ballast support kafka-1 --output /tmp/kafka-1.tar.gz",
                      "Write the bundle to a specific file"}},
        .exit_codes = {
            {0, "the support bundle was written"},
            {1, "the bundle could not be written, or the cluster or node does not exist"},
            {4, "refused: the file already exists"}}};
}

}  // namespace

std::vector<CommandSpec> support_rows() {
    return {support_spec()};
}

}  // namespace ballast::cli
