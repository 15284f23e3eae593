#include "coordinator/host/install/machine_departures.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/clock.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/platform/hosts/machine_units.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/platform/local/log_directory.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/removed_nodes.hpp"

namespace ballast {
namespace {

constexpr std::chrono::minutes kNodeEnds{5};  // a broker that leads nothing takes seconds
constexpr std::chrono::seconds kCoordinatorEnds{30};
constexpr std::size_t kNamed = 5;

Result<void> forget(const std::filesystem::path& path) {
    std::error_code error;
    std::filesystem::remove_all(path, error);
    return error ? std::unexpected(system_error("cannot remove " + path.string(), error.value()))
                 : Result<void>();
}

Result<void> check_empty(const NodeIdentity& broker, const std::vector<std::string>& partitions) {
    if (partitions.empty()) {
        return {};
    }
    const std::vector<std::string> first(
        partitions.begin(),
        partitions.begin() + static_cast<std::ptrdiff_t>(std::min(partitions.size(), kNamed)));
    return fail(ErrorKind::refused,
                fmt::format("{} still has {} partition(s): {}{}. The broker was not stopped; "
                            "reassign them to other brokers, then install this host bundle again",
                            broker.name, partitions.size(), join(first, ", "),
                            partitions.size() > kNamed ? " ..." : ""));
}

// The nodes that still have their keys on this machine, although `cluster` no longer lists them.
Result<std::vector<NodeIdentity>> former_nodes(const std::filesystem::path& home,
                                               const ClusterNodes& cluster) {
    TRY(auto nodes, read_nodes(ClusterFolder{home}));
    std::erase_if(nodes, [&](const NodeIdentity& node) {
        return cluster.named(node.name) != nullptr || !is_present(home / "keys" / node.name);
    });
    return nodes;
}

}  // namespace

Result<void> check_former_brokers(const std::filesystem::path& home, const ClusterNodes& cluster,
                                  const document::Document& document) {
    TRY(const auto nodes, former_nodes(home, cluster));
    for (const auto& node : nodes) {
        if (node.role == Role::kafka) {
            TRY_VOID(
                check_empty(node, partitions_on(ClusterFolder{home}.node(node.name), document)));
        }
    }
    return {};
}

Result<std::vector<std::string>> end_former_nodes(const std::filesystem::path& home,
                                                  const ClusterNodes& cluster,
                                                  const document::Document& document,
                                                  Processes& processes) {
    const ClusterFolder folder{home};
    const SystemClock clock;
    std::vector<std::string> ended;
    TRY_VOID(check_former_brokers(home, cluster, document));
    TRY(const auto nodes, former_nodes(home, cluster));
    for (const auto& node : nodes) {
        const auto keys = home / "keys" / node.name;
        const auto place = folder.node(node.name);
        if (has_systemd()) {
            TRY_VOID(remove_unit(cluster.cluster, node.name));
        } else {
            TRY_VOID(stop_init(place, node.name, processes, clock, clock.steady() + kNodeEnds));
        }
        TRY_VOID(forget(keys));          // the last: until then another try goes on
        if (node.role != Role::kafka) {  // the next one of its name begins empty
            TRY_VOID(put_aside(folder, node.name, false));
        }
        ended.push_back(node.name);
    }
    return ended;
}

Result<void> end_former_coordinator(const std::filesystem::path& home, const MachineRecord& record,
                                    Processes& processes) {
    const ClusterFolder folder{home};
    if (record.coordinator || !is_present(folder.coordinator_identity())) {
        return {};
    }
    if (has_systemd()) {
        TRY_VOID(remove_unit(record.cluster, "coordinator"));
    } else {
        const SystemClock clock;
        TRY_VOID(stop_init(folder.coordinator(), "the coordinator", processes, clock,
                           clock.steady() + kCoordinatorEnds));
    }
    for (const auto& file : {folder.coordinator_token(), folder.coordinator().pki(),
                             home / kDeclarationsRecord, folder.coordinator_identity()}) {
        TRY_VOID(forget(file));
    }
    return {};
}

}  // namespace ballast
