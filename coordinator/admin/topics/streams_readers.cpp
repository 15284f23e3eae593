#include "coordinator/admin/topics/streams_readers.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/cluster/limits.hpp"
#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/groups/group_reader.hpp"

namespace ballast {

std::vector<std::string> stateful_readers(const std::string& topic,
                                          const std::vector<Group>& groups,
                                          const std::vector<std::string>& all_topics) {
    std::vector<std::string> names;
    for (const auto& group : groups) {
        const auto is_its_own = [prefix = group.name + "-"](const std::string& name) {
            return name.starts_with(prefix) &&
                   (name.ends_with("-changelog") || name.ends_with("-repartition"));
        };
        if (std::ranges::count(group.partitions, topic, &GroupPartition::topic) > 0 &&
            std::ranges::any_of(all_topics, is_its_own)) {
            names.push_back(group.name);
        }
    }
    return names;
}

std::string find_stateful_readers(const AdminCluster& cluster, const std::string& topic) {
    constexpr std::size_t kShownGroups = 5;
    GroupReader reader(broker_agents(cluster), std::chrono::seconds{5});
    reader.skip_log_offsets();
    auto groups = reader.list({}, {}, kMostListedGroups).value_or(std::vector<Group>());
    std::erase_if(groups, [&](const Group& group) {
        return std::ranges::count(group.partitions, topic, &GroupPartition::topic) == 0;
    });
    if (groups.empty()) {
        return {};
    }
    const auto metadata =
        ask_any_broker<kafka::Metadata>(broker_agents(cluster), [](auto& exchange, auto limit) {
            return ask_metadata(exchange, {.all = true}, limit);
        }).value_or(kafka::Metadata());
    std::vector<std::string> topics;
    std::ranges::transform(metadata.topics, std::back_inserter(topics), &kafka::Topic::name);
    auto names = stateful_readers(topic, groups, topics);
    names.resize(std::min(names.size(), kShownGroups));
    return join(names, ", ");
}

}  // namespace ballast
