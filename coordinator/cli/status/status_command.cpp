#include <fmt/format.h>

#include <algorithm>
#include <memory>

#include "common/base/version.hpp"
#include "coordinator/admin/agents.hpp"
#include "coordinator/cli/client/chosen_nodes.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/status/status_output.hpp"
#include "coordinator/cli/status/system_inits.hpp"
#include "coordinator/host/client/clean_stop.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "coordinator/host/client/interrupt_wait.hpp"
#include "coordinator/host/client/suggestion.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/state/cluster_folder.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/state/helm_release.hpp"

namespace ballast::cli {
namespace {

// Where the coordinator answers and its verdict; empty where the cluster has none.
std::string coordinator_line(const ClusterFolder& folder, ClusterStatus& status) {
    const auto& cluster = status.cluster;
    constexpr std::chrono::milliseconds kLimit{1000};
    const auto coordinator = find_coordinator(folder);
    if (!coordinator) {
        return {};
    }
    const auto at = url_of(*coordinator);
    const auto health = ask_coordinator(*coordinator, {.target = "/v1/health"}, kLimit);
    if (!health) {
        const bool silent = health.error().code != kStrangerListens &&
                            (health.error().kind == ErrorKind::unreachable ||
                             health.error().kind == ErrorKind::timed_out);
        return at + ": " +
               (silent ? coordinator->deployment != Deployment::local
                             ? "not responding; " + how_to_start(*coordinator)
                             : fmt::format("not responding; run `ballast up{}` to start it",
                                           name_option(cluster))
                       : health.error().message);
    }
    for (const auto& finding : (*health)["findings"]) {
        if ((finding["code"] == kCaRotationOpen && is_on_machines(folder)) ||
            finding["code"] == "WAITING_FOR_HOSTS" || finding["code"] == "BROKER_DRAINED") {
            status.notes.push_back(finding["message"].asString());
        }
    }
    const auto running = coordinator_version(*health);
    if (running != version()) {
        status.notes.push_back(
            fmt::format("this CLI is Ballast {}, but the coordinator runs {}", version(), running));
    }
    if (const auto difference = version_difference(status, running); !difference.empty()) {
        status.notes.push_back(difference);
    }
    return fmt::format(
        "{}: {}{}", at, (*health)["verdict"].asString(),
        (*health)["verdict"] == "OK"
            ? ""
            : fmt::format("; run `ballast health{}` for details", name_option(cluster)));
}

// Everything that is asked again at each look: nodes may come and go while it is watched.
Result<ClusterStatus> look(const ClusterFolder& folder, OutputFormat output) {
    TRY(const ClusterRecord record, read_record(folder));
    TRY(const auto nodes, current_nodes(folder));
    TRY(const auto agents, agents_of(folder));
    auto status = cluster_status(record.name, nodes, agents, SystemInits(folder));
    if (output == OutputFormat::table || output == OutputFormat::wide) {
        status.notes = ending_certificates(folder, SystemClock().wall());
        if (const auto open = is_on_machines(folder) ? "" : open_rotation_text(folder);
            !open.empty()) {
            status.notes.push_back(open);
        }
        const auto is_stopped = [](const NodeStatus& node) {
            return node.state == node_state::kStopped && !node.known();
        };
        if (!status.nodes.empty() && std::ranges::all_of(status.nodes, is_stopped)) {
            status.stopped = stopped_words(record.name, status.nodes.front().since);
        } else {
            status.coordinator = coordinator_line(folder, status);
        }
    }
    return status;
}

// What a watcher wants to hear of: memory moves all the time.
ClusterStatus without_memory(ClusterStatus status) {
    for (NodeStatus& node : status.nodes) {
        node.rss_bytes = 0;
    }
    return status;
}

// One look of many, where it is not redrawn; a table with its time.
std::string appended(const ClusterStatus& status, OutputFormat format, const Terminal& terminal,
                     WallTime now) {
    if (is_structured(format)) {
        return stream_item(to_answer(status), format);
    }
    return to_rfc3339(now) + '\n' + render_status(status, format, terminal, now) + '\n';
}

Result<int> watch(OutputFormat format, const ClusterFolder& folder, Terminal& terminal) {
    constexpr std::chrono::seconds kPeriod{1};
    const SystemClock clock;
    InterruptWait interrupts;
    LiveArea area(terminal);
    ClusterStatus shown;
    const bool redraw =
        terminal.is_tty() && (format == OutputFormat::table || format == OutputFormat::wide);
    do {
        TRY(const auto status, look(folder, format));
        ClusterStatus now = without_memory(status);
        if (redraw) {
            area.show(to_live_lines(render_status(status, format, terminal, clock.wall())));
        } else if (now != shown) {
            terminal.write(appended(status, format, terminal, clock.wall()));
        }
        shown = std::move(now);
    } while (!terminal.reader_gone() && !interrupts.wait(kPeriod));
    return 0;
}

Result<int> run_status(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    TRY(const auto folder, find_cluster(choice.name, choice.dir));
    if (is_attached(folder)) {
        return commands_under("top").front()->run(read, choice, terminal);
    }
    if (read.flag("watch")) {
        return watch(read.output(), folder, terminal);
    }
    TRY(const auto status, look(folder, read.output()));
    terminal.write(render_status(status, read.output(), terminal, SystemClock().wall()));
    return exit_code(status);
}

CommandSpec status_spec() {
    return {
        .path = "status",
        .run = run_status,
        .summary = "Show the state and address of each node",
        .text =
            "Queries all agents in parallel and waits up to 2 seconds for each. A node whose agent "
            "does not respond is shown as UNKNOWN and never counts as ready.",
        .options = {output({"table", "wide", "json", "yaml"}),
                    {.letter = 'w',
                     .name = "watch",
                     .value = flag(),
                     .help = "Keep the output up to date until Ctrl-C; without a terminal, print "
                             "each change"}},
        .examples = {{"ballast status", "Show all nodes"},
                     {"ballast status -o json | jq -r .bootstrap", "Print the bootstrap servers"},
                     {"ballast status --name demo --watch", "Watch the cluster start"}},
        .exit_codes = {{0, "all nodes are ready, or --watch was stopped with Ctrl-C"},
                       {1, "a node is not ready, or the cluster does not exist"},
                       {3, "no agent responded"}}};
}

}  // namespace

std::vector<CommandSpec> status_rows() {
    return {status_spec()};
}

}  // namespace ballast::cli
