#include "coordinator/admin/support/collect_cluster.hpp"

#include <fmt/format.h>

#include <optional>
#include <set>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/admin/support/event_file_source.hpp"
#include "coordinator/admin/support/rotated_files.hpp"

namespace ballast {
namespace {

// Returns false if the coordinator is unreachable. It is then not asked again, since each request
// could wait for its full timeout.
bool add_coordinator_answers(const AskCoordinator& ask, Bundle& bundle) {
    std::optional<Error> unreachable;
    for (const std::string name : {"health", "cluster", "operations", "revisions", "document"}) {
        const bool is_configuration = name == "document";
        const auto file = is_configuration ? std::string(file_name::kDocument) : name + ".json";
        const Result<Json::Value> answer =
            unreachable ? std::unexpected(*unreachable) : ask("/v1/" + name);
        if (!answer) {
            bundle.missing(file, answer.error().message);
            if (answer.error().kind == ErrorKind::unreachable) {
                unreachable = answer.error();
            }
        } else if (is_configuration) {
            // As YAML, because only then does the mask find values that span several lines.
            bundle.add(file, TextKind::yaml, (*answer)["text"].asString());
        } else {
            bundle.add(file, TextKind::json, to_json(*answer));
        }
    }
    return !unreachable;
}

void add_coordinator_files(const NodeFolder& coordinator, LogSource* events, Bundle& bundle) {
    const auto add = [&](const std::filesystem::path& file, const std::string& directory) {
        const auto name = file.filename().string();
        const auto files = rotated_files(file.parent_path(), name);
        if (files.empty()) {
            bundle.missing(directory + name,
                           "the file is not on this host; get it from the coordinator's host");
        }
        for (const auto& found : files) {
            bundle.add_file(directory + found.filename().string(), TextKind::log, found);
        }
    };
    if (events != nullptr && rotated_files(coordinator.log(), file_name::kEvents).empty()) {
        add_remote_log(*events, {.name = kCoordinatorEvents}, "log/events.log", kBundleEntries,
                       bundle);
    } else {
        add(coordinator.log() / file_name::kEvents, "log/");
    }
    add(coordinator.agent_log(), "run/");
}

// "demo-kafka-0-20260131T090000Z"
std::string stem_of(const std::string& subject, WallTime now) {
    std::string time = to_rfc3339(now);
    std::erase_if(time, [](char c) { return c == '-' || c == ':'; });
    return fmt::format("{}-{}", subject, time);
}

}  // namespace

std::vector<std::string> collect_cluster_support(const ClusterFolder& folder,
                                                 const AskCoordinator& ask,
                                                 const std::vector<SupportSources>& nodes,
                                                 Bundle& bundle, LogSource* coordinator_events) {
    std::vector<std::string> unreachable;
    bundle.set_directory("coordinator");
    if (!add_coordinator_answers(ask, bundle)) {
        unreachable.emplace_back("coordinator");
    }
    add_coordinator_files(folder.coordinator(), unreachable.empty() ? coordinator_events : nullptr,
                          bundle);
    for (const auto& sources : nodes) {
        if (sources.pause(std::chrono::milliseconds(0))) {
            break;
        }
        bundle.set_directory(sources.node.name);
        if (!collect_support(sources, bundle)) {
            unreachable.push_back(sources.node.name);
        }
    }
    return unreachable;
}

Result<WrittenBundle> write_support_bundle(const BundleOrder& order) {
    if (order.nodes.empty()) {
        return fail(ErrorKind::not_found, "the cluster has no nodes yet; see `ballast status`");
    }
    const SystemClock clock;
    const NodeIdentity& first = order.nodes.front();
    const bool whole_cluster = order.ask != nullptr;
    const std::string stem =
        stem_of(whole_cluster ? first.cluster : first.cluster + "-" + first.name, clock.wall());
    WrittenBundle written{
        .file = order.file.empty() ? std::filesystem::path(stem + ".tar.gz") : order.file,
        .unreachable = {}};
    TRY(auto writer, ArchiveWriter::create(written.file, stem));
    Bundle bundle(std::move(writer), SecretMask(order.secrets), clock, order.tail);
    SystemProcesses processes;
    std::vector<SupportSources> nodes;
    for (const auto& node : order.nodes) {
        nodes.push_back({.folder = order.folder.node(node.name),
                         .node = node,
                         .agents = order.agents,
                         .log = order.logs,
                         .processes = processes,
                         .clock = clock,
                         .pause = order.pause,
                         .events = &order.events,
                         .entries = order.entries});
    }
    if (whole_cluster) {
        written.unreachable = collect_cluster_support(order.folder, order.ask, nodes, bundle,
                                                      order.coordinator_events);
    } else if (!collect_support(nodes.front(), bundle)) {
        written.unreachable.push_back(first.name);
    }
    if (order.pause(std::chrono::milliseconds(0))) {
        return std::unexpected(order.stopped);
    }
    TRY_VOID(bundle.finish(fmt::format(
        "Support bundle for {}the cluster {}, collected by ballast at {}{}",
        whole_cluster ? "" : first.name + " of ", first.cluster, to_rfc3339(clock.wall()),
        written.unreachable.empty() ? "" : "\nUnreachable: " + join(written.unreachable, ", "))));
    return written;
}

std::vector<std::string> read_cluster_secrets(const ClusterFolder& folder,
                                              const std::vector<NodeIdentity>& nodes) {
    std::set<std::string> secrets;
    for (const auto& node : nodes) {
        const auto own = read_secrets(node.secrets_dir);
        secrets.insert(own.begin(), own.end());
    }
    const auto passwords =
        parse_replication_passwords(read_file(folder.pki() / kReplicationPassword).value_or(""));
    secrets.insert({passwords.current, passwords.also_accepted(), passwords.first});
    const auto tokens = read_file(folder.coordinator_token()).value_or("");
    for (const auto line : split(tokens, '\n')) {
        secrets.emplace(trim(line.substr(line.find(':') + 1)));  // ROLE:TOKEN
    }
    return {secrets.begin(), secrets.end()};
}

}  // namespace ballast
