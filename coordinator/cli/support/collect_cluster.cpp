#include "coordinator/cli/support/collect_cluster.hpp"

#include <fmt/format.h>

#include <optional>
#include <set>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/cluster/replication_password.hpp"
#include "coordinator/admin/support/rotated_files.hpp"

namespace ballast::cli {
namespace {

// Returns false if the coordinator is unreachable. It is then not asked again, since each request
// could wait for its full timeout.
bool add_coordinator_answers(const AskCoordinator& ask, Bundle& bundle) {
    std::optional<Error> unreachable;
    for (const std::string name : {"health", "cluster", "operations", "revisions", "document"}) {
        const bool is_configuration = name == "document";
        const auto file = is_configuration ? std::string("cluster.yaml") : name + ".json";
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

void add_coordinator_files(const NodeFolder& coordinator, Bundle& bundle) {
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
    add(coordinator.log() / "events.log", "log/");
    add(coordinator.agent_log(), "run/");
}

}  // namespace

std::vector<std::string> collect_cluster_support(const ClusterFolder& folder,
                                                 const AskCoordinator& ask,
                                                 const std::vector<SupportSources>& nodes,
                                                 Bundle& bundle) {
    std::vector<std::string> unreachable;
    bundle.set_directory("coordinator");
    if (!add_coordinator_answers(ask, bundle)) {
        unreachable.emplace_back("coordinator");
    }
    add_coordinator_files(folder.coordinator(), bundle);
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

std::vector<std::string> read_cluster_secrets(const ClusterFolder& folder,
                                              const std::vector<NodeIdentity>& nodes) {
    std::set<std::string> secrets;
    for (const auto& node : nodes) {
        const auto own = read_secrets(node.secrets_dir);
        secrets.insert(own.begin(), own.end());
    }
    secrets.emplace(trim(read_file(folder.pki() / kReplicationPassword).value_or("")));
    const auto tokens = read_file(folder.coordinator_token()).value_or("");
    for (const auto line : split(tokens, '\n')) {
        secrets.emplace(trim(line.substr(line.find(':') + 1)));  // ROLE:TOKEN
    }
    return {secrets.begin(), secrets.end()};
}

}  // namespace ballast::cli
