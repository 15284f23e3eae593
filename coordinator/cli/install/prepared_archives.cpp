#include "coordinator/cli/install/prepared_archives.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/members.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "coordinator/admin/topics/topic_client.hpp"
#include "coordinator/cli/client/admin_call.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

// The coordinator moves the canary's replicas once their brokers are gone.
std::vector<std::string> partitions_outside(const std::vector<int>& staying,
                                            const std::vector<kafka::Topic>& topics) {
    std::vector<std::string> names;
    for (const auto& topic : topics) {
        for (const auto& partition : topic.partitions) {
            if (topic.name != kafka::kCanaryTopic &&
                std::ranges::any_of(partition.replicas, [&](int id) {
                    return !std::ranges::binary_search(staying, id);
                })) {
                names.push_back(fmt::format("{}-{}", topic.name, partition.index));
            }
        }
    }
    return names;
}

std::string bundle_name(const PreparedMachines& made, const std::string& host) {
    return fmt::format("{}-{}.tar.gz", made.layout.cluster.cluster, host);
}

}  // namespace

std::string archive_table(const PreparedMachines& made, const Terminal& terminal) {
    Table table({{"HOST"}, {"NODES"}, {"BUNDLE"}});
    for (const auto& [machine, nodes] : made.layout.nodes) {
        auto names = join(nodes, ", ");
        if (machine == made.layout.coordinator) {
            names += names.empty() ? "coordinator" : ", coordinator";
        }
        table.add({{machine}, {names.empty() ? "(none)" : names}, {bundle_name(made, machine)}});
    }
    return table.render(terminal) + fmt::format("bundle generation: {}\n", made.generation);
}

Json::Value bundles_result(const PreparedMachines& made) {
    const auto& operator_bundle = made.archives.back();
    Json::Value out;
    out["name"] = made.layout.cluster.cluster;
    out["coordinator_host"] = made.layout.coordinator;
    out["generation"] = Json::Int64{made.generation};
    out["changes"] = text_array(made.delivered);
    out["needs_apply"] = text_array(made.pending);
    out["operator_bundle"] = operator_bundle.string();
    for (const auto& [host, nodes] : made.layout.nodes) {
        auto& entry = out["hosts"].append(Json::objectValue);
        entry["name"] = host;
        entry["nodes"] = text_array(nodes);
        entry["bundle"] = (operator_bundle.parent_path() / bundle_name(made, host)).string();
    }
    return out;
}

Result<void> check_brokers_empty(const ClusterFolder& folder, const document::Document& after) {
    constexpr std::size_t kListed = 5;
    TRY(const auto cluster, direct_cluster({.name = {}, .dir = folder.root}));
    TopicClient client(broker_agents(cluster), {});
    TRY(const auto topics, client.list());
    auto names = partitions_outside(ids_of(after, Role::kafka), topics);
    if (!names.empty()) {
        const auto count = names.size();
        names.resize(std::min(count, kListed));
        return fail(ErrorKind::refused,
                    fmt::format("the brokers to be removed still hold {} partition(s): {}{}; run "
                                "`ballast scale kafka {}`, which reassigns them first",
                                count, join(names, ", "), count > kListed ? " ..." : "",
                                after.kafka.replicas));
    }
    return {};
}

}  // namespace ballast::cli
