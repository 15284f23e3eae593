#include "coordinator/cli/prepared_archives.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/document/members.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/text.hpp"
#include "coordinator/cli/table.hpp"
#include "coordinator/cli/topic_access.hpp"

namespace ballast::cli {
namespace {

// Without Ballast's own topic, which is made anew for the brokers that stay.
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

}  // namespace

std::string archive_table(const PreparedMachines& made, const Terminal& terminal) {
    Table table({{"MACHINE"}, {"NODES"}, {"ARCHIVE"}});
    for (const auto& [machine, nodes] : made.layout.nodes) {
        auto names = join(nodes, ", ");
        if (machine == made.layout.coordinator) {
            names += names.empty() ? "coordinator" : ", coordinator";
        }
        table.add({{machine},
                   {names.empty() ? "none any more" : names},
                   {fmt::format("{}-{}.tar.gz", made.layout.cluster.cluster, machine)}});
    }
    return table.render(terminal);
}

Result<void> release_brokers(const ClusterFolder& folder, const document::Document& after) {
    constexpr std::size_t kNamed = 5;
    auto client = open_topic_client({.name = {}, .dir = folder.root});
    if (!client) {
        return std::unexpected(client.error());
    }
    TRY(const auto topics, client->list());
    auto names = partitions_outside(ids_of(after, Role::kafka), topics);
    if (!names.empty()) {
        const auto count = names.size();
        names.resize(std::min(count, kNamed));
        return fail(ErrorKind::refused,
                    fmt::format("the brokers that would go hold {} partition(s): {}{}; `ballast "
                                "scale kafka {}` moves them to others first",
                                count, join(names, ", "), count > kNamed ? " ..." : "",
                                after.kafka.replicas));
    }
    return std::ranges::find(topics, kafka::kCanaryTopic, &kafka::Topic::name) != topics.end()
               ? client->remove(kafka::kCanaryTopic)
               : Result<void>();
}

}  // namespace ballast::cli
