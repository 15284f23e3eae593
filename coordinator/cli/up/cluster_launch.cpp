// What `up` hands to other programs: archives, the document's acceptance, the nodes themselves.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <utility>

#include "common/base/files.hpp"
#include "common/base/version.hpp"
#include "common/cluster/ports.hpp"
#include "common/cluster/roles.hpp"
#include "common/net/listener.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/state/newest_version.hpp"

namespace ballast::cli {
namespace {

constexpr std::chrono::seconds kCoordinatorLimit{10};

}  // namespace

std::vector<std::string> ClusterStart::make_archives(const std::function<bool()>& broken_off) {
    constexpr auto kLimit = std::chrono::minutes(3);
    std::vector<std::string> warnings;
    const auto folder = folders_.cache / "archives";
    if (auto made = make_folders(folder, kPrivateFolder); !made) {
        return {made.error().message};
    }
    std::vector<Role> roles;
    std::vector<ToolCommand> commands;
    for (const auto& node : nodes_) {
        const auto role = runs_kafka(node.role) ? Role::kafka : node.role;
        if (starts_node(node) && std::ranges::find(roles, role) == roles.end()) {
            roles.push_back(role);
            commands.push_back(
                {{agent_binary(), "archive", "--role", std::string(to_string(role)), "--kafka-home",
                  node.kafka_home, "--java-home", node.java_home, "--output", folder, "--address",
                  archive_address(record_.block, role)},
                 kLimit});
        }
    }
    const auto outcomes = processes_.run(commands, broken_off);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        if (!outcomes[i]) {
            warnings.push_back(outcomes[i].error().message);
        } else if (outcomes[i]->status != 0) {
            warnings.push_back(
                fmt::format("cannot create the CDS archive for {} (startup takes about a second "
                            "longer without it): {}",
                            to_string(roles[i]), outcomes[i]->output));
        }
    }
    return warnings;
}

Result<void> ClusterStart::accept_document(const std::function<bool()>& broken_off) {
    std::vector<std::string> names;
    std::vector<ToolCommand> commands;
    for (const auto& node : nodes_) {
        if (starts_node(node)) {
            names.push_back(node.name);
            commands.push_back(
                {{agent_binary(), "accept", "--node-dir", place_.folder.node(node.name).root,
                  "--document", place_.folder.document()}});
        }
    }
    const auto outcomes = processes_.run(commands, broken_off);
    std::string refusals;
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        if (!outcomes[i] || outcomes[i]->status != 0) {
            refusals += fmt::format(
                "{}{} rejected the cluster configuration: {}", refusals.empty() ? "" : "\n",
                names[i], outcomes[i] ? outcomes[i]->output : outcomes[i].error().message);
        }
    }
    return refusals.empty() ? store_state_on_nodes() : fail(ErrorKind::refused, refusals);
}

Result<void> ClusterStart::start_node(const std::string& name) {
    const auto folder = place_.folder.node(name);
    TRY(const auto process, processes_.start_detached({binaries_ / "ballast-init", "--node-dir",
                                                       folder.root, "--agent", agent_binary()},
                                                      folder.init_log()));
    started_.emplace_back(name, process);
    queued_.erase(name);
    return {};
}

Result<void> ClusterStart::start_nodes(std::size_t places) {
    std::size_t brokers = 0;
    for (const auto& node : nodes_) {
        const auto* plan = plan_of(node.name);
        if (!starts_node(node) || (plan != nullptr && plan->lost_jvm)) {
            continue;
        }
        if (node.role == Role::kafka && !node.quorum.has_controller(node.id) &&
            ++brokers > places) {
            queued_.insert(node.name);
        } else {
            TRY_VOID(start_node(node.name));
        }
    }
    return {};
}

Result<void> ClusterStart::start_coordinator() {
    const auto address = coordinator_address(record_.block);
    TRY_VOID(options_.allow_downgrade ? accept_downgrade(place_.folder, version())
                                      : Result<void>());
    TRY(const bool changed, write_coordinator(place_.folder, place_.name, address, nodes_));
    const auto listener = listener_at(address, ports::kCoordinator);
    if (listener && *listener && !(*listener)->belongs_to(::getuid())) {
        TRY_VOID(renew_token(place_.folder));
    }
    if (changed) {
        TRY_VOID(stop_init(place_.folder.coordinator(), "the coordinator", processes_, clock_,
                           clock_.steady() + kCoordinatorLimit));
    }
    TRY(started_coordinator_, ballast::start_coordinator(place_.folder, binaries_, processes_));
    return {};
}

Result<void> ClusterStart::await_coordinator() {
    Result<void> answered;
    boost::asio::co_spawn(io_,
                          ballast::await_coordinator(coordinator_address(record_.block), clock_,
                                                     clock_.steady() + kCoordinatorLimit),
                          [&](const std::exception_ptr& thrown, Result<void> result) {
                              if (thrown) {
                                  std::rethrow_exception(thrown);
                              }
                              answered = std::move(result);
                          });
    io_.run();
    io_.restart();
    return answered;
}

Result<void> ClusterStart::stop_coordinator() {
    return started_coordinator_ ? stop_init(place_.folder.coordinator(), "the coordinator",
                                            processes_, clock_, clock_.steady() + kCoordinatorLimit)
                                : Result<void>();
}

}  // namespace ballast::cli
