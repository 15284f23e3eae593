// The preflight of `up`: finds Java and Kafka and judges the machine, for the nodes to be started.
#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>

#include "common/base/memory_maps.hpp"
#include "common/cluster/plugins.hpp"
#include "common/cluster/roles.hpp"
#include "coordinator/cli/up/cluster_start.hpp"
#include "coordinator/platform/local/kafka_home.hpp"
#include "coordinator/state/cluster_id.hpp"

namespace ballast::cli {
namespace {

Finding missing_binary(const std::filesystem::path& file) {
    return {true, fmt::format("{} is missing: it is built and installed with `ballast` and must be "
                              "in the same directory",
                              file.string())};
}

// A killed JVM keeps its ports while the kernel takes its memory down: waits for that.
MachineFacts measure_settled(const std::vector<PlannedNode>& nodes, const Clock& clock) {
    constexpr auto kLimit = std::chrono::seconds(3);
    constexpr int kPauseMilliseconds = 100;
    const auto deadline = clock.steady() + kLimit;
    for (;;) {
        auto facts = measure_machine(nodes);
        if (facts.busy_ports.empty() || clock.steady() >= deadline) {
            return facts;
        }
        ::poll(nullptr, 0, kPauseMilliseconds);
    }
}

// Absolute ones that the cluster did not have before.
std::vector<LogDirectory> new_directories(const document::Document& wanted,
                                          const std::optional<document::Document>& present) {
    std::vector<LogDirectory> added;
    for (const std::filesystem::path dir : wanted.kafka.storage_dirs) {
        const auto is_same = [&](const std::filesystem::path& other) {
            return (other / "").lexically_normal() == (dir / "").lexically_normal();
        };
        if (dir.is_absolute() &&
            !(present && std::ranges::any_of(present->kafka.storage_dirs, is_same))) {
            added.push_back(look_at_log_directory(dir));
        }
    }
    return added;
}

}  // namespace

std::vector<PlannedNode> ClusterStart::planned_nodes() const {
    std::vector<PlannedNode> planned;
    for (const auto& node : nodes_) {
        // What a JVM without its init holds of the machine is the node's already.
        const auto decided = std::ranges::find(plan_.nodes, node.name, &NodePlan::name);
        if (!starts_node(node) || (decided != plan_.nodes.end() && decided->lost_jvm)) {
            continue;
        }
        PlannedNode plan{.name = node.name,
                         .role = node.role,
                         .address = node.address,
                         .ports = ports_of(node),
                         .folders = {place_.folder.node(node.name).volume()}};
        for (const std::filesystem::path dir : wanted_.kafka.storage_dirs) {
            if (runs_kafka(node.role) && dir.is_absolute()) {
                plan.folders.push_back(dir);
            }
        }
        planned.push_back(std::move(plan));
    }
    return planned;
}

std::vector<Finding> ClusterStart::preflight() {
    if (starts() == 0) {
        return {};
    }
    std::vector<Finding> findings;
    const auto add = [&](std::vector<Finding> more) {
        std::ranges::move(more, std::back_inserter(findings));
    };
    Demand demand{.ran_before = !is_new_};
    for (const auto& node : planned_nodes()) {
        ++demand.nodes;
        demand.memory += memory_of_node(wanted_, node.role);
    }
    const auto options = options_now();
    auto machine = measure_settled(planned_nodes(), clock_);
    std::ranges::move(busy_option_ports(options), std::back_inserter(machine.busy_ports));
    add(judge_machine(machine, demand));
    add(judge_option_ports(options, options_before(options)));
    add(judge_open_and_blind(options));
    add(judge_memory_maps(count_segments(planned_nodes()), read_most_memory_maps()));
    add(judge_storage(wanted_));
    if (const auto jars = plugin_jars(wanted_.kafka.plugins); !jars) {
        const bool stood = present_ && present_->kafka.plugins == wanted_.kafka.plugins;
        add({{!stood, jars.error().message + "; every broker needs it at startup"}});
    }
    add(judge_new_directories(new_directories(wanted_, present_),
                              is_new_ ? "" : keep_cluster_id(place_.folder).value_or("")));
    if (!is_new_) {
        add(judge_present_folder(place_.folder.root));
    }
    if (processes_.find_init(place_.folder.coordinator()).state == InitFact::State::none) {
        add(judge_coordinator(find_busy_ports("the coordinator", coordinator_address(record_.block),
                                              ports::kOfCoordinator)));
    }

    LayoutInput input{.block = record_.block, .birth = !record_.born, .quorum = quorum_};
    const auto find = [&](const std::string& wanted_home) {
        auto java = find_java({options_.java_home, wanted_home, record_.java_home});
        if (!java) {
            add({{true, "Java: " + java.error().message}});
            return std::filesystem::path();
        }
        add(judge_java(*java, wanted_.kafka.version));
        return java->home;
    };
    input.kafka_java = find(wanted_.kafka.jvm.home);
    input.zookeeper_java = wanted_.zookeeper.jvm.home == wanted_.kafka.jvm.home
                               ? input.kafka_java
                               : find(wanted_.zookeeper.jvm.home);
    input.controller_java = wanted_.controllers.jvm.home == wanted_.kafka.jvm.home
                                ? input.kafka_java
                                : find(wanted_.controllers.jvm.home);
    const auto kafka = find_kafka_home(wanted_.kafka.version,
                                       {options_.kafka_home, record_.kafka_home, folders_.cache});
    if (kafka) {
        input.kafka_home = *kafka;
        add(judge_kafka_home(*kafka));
    } else {
        add({{true, "Kafka: " + kafka.error().message}});
    }
    for (const auto* name : {"ballast-init", "ballast-agent", "ballast-coordinator"}) {
        if (::access((binaries_ / name).c_str(), X_OK) != 0) {
            add({missing_binary(binaries_ / name)});
        }
    }
    const auto secrets = secrets_folder(place_.name, record_.block);
    if (secrets) {
        input.secrets = *secrets;
    } else {
        add({{true, "secrets: " + secrets.error().message}});
    }
    if (options_.archive) {
        input.archives = folders_.cache / "archives";
    }
    record_.kafka_home = input.kafka_home;
    if (wanted_.kafka.jvm.home.empty()) {
        record_.java_home = input.kafka_java;
    }
    nodes_ = layout(input);
    return findings;
}

}  // namespace ballast::cli
