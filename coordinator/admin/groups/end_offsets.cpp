#include "coordinator/admin/groups/end_offsets.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>

#include "common/kafka/broker_questions.hpp"
#include "coordinator/admin/groups/group_questions.hpp"

namespace ballast {

namespace {

std::set<std::pair<std::string, std::int32_t>> partitions_of(const std::vector<Group>& groups) {
    std::set<std::pair<std::string, std::int32_t>> partitions;
    for (const auto& group : groups) {
        for (const auto& partition : group.partitions) {
            partitions.emplace(partition.topic, partition.partition);
        }
    }
    return partitions;
}

Names topics_of(const std::vector<Group>& groups) {
    Names topics;
    for (const auto& [topic, partition] : partitions_of(groups)) {
        if (topics.empty() || topics.back() != topic) {
            topics.push_back(topic);
        }
    }
    return topics;
}

void add_listed(const std::vector<kafka::ListedOffset>& answer, Offsets& found) {
    for (const auto& listed : answer) {
        found.emplace(std::pair(listed.topic, listed.partition),
                      listed.error == 0
                          ? Result<std::int64_t>(listed.offset)
                          : fail(ErrorKind::unreachable, kafka::error_name(listed.error)));
    }
}

void add_starts(const Offsets& starts, std::vector<Group>& groups) {
    for (auto& group : groups) {
        for (auto& partition : group.partitions) {
            if (const auto start = starts.find({partition.topic, partition.partition});
                start != starts.end() && start->second) {
                partition.start = *start->second;
            }
        }
    }
}

}  // namespace

void add_offset_failures(std::int32_t broker, const std::vector<kafka::ListedOffset>& answer,
                         std::vector<ReadFailure>& failures) {
    for (const auto& listed : answer) {
        if (listed.error != 0) {
            add_failure(failures, {.broker = broker,
                                   .request = "ListOffsets",
                                   .error = kafka::error_name(listed.error),
                                   .object = fmt::format("{}-{}", listed.topic, listed.partition)});
        }
    }
}

Result<kafka::Metadata> read_topics(AskedBrokers& brokers, const std::vector<std::string>& names) {
    Result<kafka::Metadata> metadata = fail(ErrorKind::unreachable, "there are no brokers");
    for (auto* broker : brokers.all()) {
        auto answers = brokers.ask_each<kafka::Metadata>({broker}, [&](auto& one, auto limit) {
            return ask_metadata(one.exchange, {.all = false, .names = names}, limit);
        });
        metadata = std::move(answers.front());
        if (metadata) {
            break;
        }
    }
    return metadata;
}

std::map<std::int32_t, std::vector<kafka::TopicPartitions>> partitions_by_leader(
    const std::vector<Group>& groups, const kafka::Metadata& metadata, Offsets& ends) {
    std::map<std::pair<std::string, std::int32_t>, std::int32_t> leaders;
    for (const auto& topic : metadata.topics) {
        for (const auto& partition : topic.partitions) {
            leaders[{topic.name, partition.index}] = partition.leader;
        }
    }
    std::map<std::int32_t, std::vector<kafka::TopicPartitions>> by_leader;
    for (const auto& where : partitions_of(groups)) {
        const auto leader = leaders.find(where);
        if (leader == leaders.end()) {
            ends.emplace(where, fail(ErrorKind::not_found, "the partition does not exist"));
            continue;
        }
        if (leader->second < 0) {
            ends.emplace(where, fail(ErrorKind::unreachable, "no leader"));
            continue;
        }
        auto& topics = by_leader[leader->second];
        if (topics.empty() || topics.back().topic != where.first) {
            topics.push_back({.topic = where.first, .partitions = {}});
        }
        topics.back().partitions.push_back(where.second);
    }
    return by_leader;
}

void add_ends(const Offsets& ends, std::vector<Group>& groups) {
    for (auto& group : groups) {
        // The source topics of a streams task need not all have a partition of the task's number.
        std::erase_if(group.partitions, [&](const GroupPartition& partition) {
            const auto end = ends.find({partition.topic, partition.partition});
            return group.type == kafka::GroupType::streams && !partition.committed &&
                   end != ends.end() && !end->second &&
                   end->second.error().kind == ErrorKind::not_found;
        });
        for (auto& partition : group.partitions) {
            const auto end = ends.find({partition.topic, partition.partition});
            if (end == ends.end()) {
                partition.problem = "its leader did not respond";
            } else if (end->second) {
                partition.end = *end->second;
            } else {
                partition.problem = end->second.error().message;
            }
        }
    }
}

void add_other_partitions(const kafka::Metadata& metadata, std::vector<Group>& groups,
                          std::size_t most) {
    std::map<std::string_view, std::int32_t> counts;
    for (const auto& topic : metadata.topics) {
        counts[topic.name] = static_cast<std::int32_t>(topic.partitions.size());
    }
    const auto place = [](const GroupPartition& one) { return std::tie(one.topic, one.partition); };
    for (const bool has_members : {true, false}) {
        for (auto& group : groups) {
            if (group.members.empty() == has_members) {
                continue;
            }
            auto& known = group.partitions;
            std::vector<GroupPartition> others;
            for (auto one = known.begin(); one != known.end();) {
                const auto& topic = one->topic;
                const auto described = counts.find(topic);
                const auto count = described == counts.end() ? 0 : described->second;
                for (std::int32_t number = 0; number < count && most > 0; ++number) {
                    if (one != known.end() && place(*one) == std::tie(topic, number)) {
                        ++one;
                    } else {
                        others.push_back({.topic = topic, .partition = number});
                        --most;
                    }
                }
                one = std::find_if(one, known.end(),
                                   [&](const auto& next) { return next.topic != topic; });
            }
            if (!others.empty()) {
                known.insert(known.end(), others.begin(), others.end());
                std::ranges::sort(known, {}, place);
            }
        }
    }
}

namespace {

std::vector<Offsets> ask_leaders(AskedBrokers& brokers, const std::vector<Group>& groups,
                                 const Result<kafka::Metadata>& metadata,
                                 const std::vector<std::int64_t>& which,
                                 std::vector<std::string>& gaps,
                                 std::vector<ReadFailure>* failures) {
    if (!metadata) {
        gaps.push_back("cannot read any log end offsets: " + metadata.error().message);
        return std::vector<Offsets>(which.size());
    }
    Offsets leaderless;
    const auto by_leader = partitions_by_leader(groups, *metadata, leaderless);
    auto leaders = brokers.all();
    std::erase_if(leaders,
                  [&](const auto* broker) { return !by_leader.contains(broker->agent.id); });
    std::vector<Offsets> found(which.size(), leaderless);
    for (std::size_t round = 0; round < which.size(); ++round) {
        const auto answers = brokers.ask_each<std::vector<kafka::ListedOffset>>(
            leaders, [&](auto& broker, auto limit) {
                return ask_offsets(broker.exchange, by_leader.at(broker.agent.id), which[round],
                                   limit);
            });
        AskedBrokers::List answering;
        for (std::size_t i = 0; i < leaders.size(); ++i) {
            if (answers[i]) {
                add_listed(*answers[i], found[round]);
                if (failures != nullptr && round == 0) {
                    add_offset_failures(leaders[i]->agent.id, *answers[i], *failures);
                }
                answering.push_back(leaders[i]);
                continue;
            }
            gaps.push_back(
                fmt::format("cannot read the log {} offsets of the partitions that {} leads: {}",
                            which[round] == kafka::kLatestOffset ? "end" : "start",
                            leaders[i]->agent.name, answers[i].error().message));
        }
        leaders = std::move(answering);
    }
    return found;
}

}  // namespace

std::vector<Offsets> find_offsets(AskedBrokers& brokers, const std::vector<Group>& groups,
                                  const std::vector<std::int64_t>& which,
                                  std::vector<std::string>& gaps,
                                  std::vector<ReadFailure>* failures) {
    return ask_leaders(brokers, groups, read_topics(brokers, topics_of(groups)), which, gaps,
                       failures);
}

void find_ends(AskedBrokers& brokers, std::vector<Group>& groups, std::vector<std::string>& gaps,
               std::vector<ReadFailure>* failures, bool whole_topics) {
    const auto topics = topics_of(groups);
    if (topics.empty()) {
        return;
    }
    const auto metadata = read_topics(brokers, topics);
    if (metadata && whole_topics) {
        add_other_partitions(*metadata, groups);
    }
    const auto found = ask_leaders(brokers, groups, metadata,
                                   {kafka::kLatestOffset, kafka::kEarliestOffset}, gaps, failures);
    const auto& ends = found.front();
    // A topic that is gone is no gap: its commits stay for days.
    const auto lacking = std::ranges::find_if(ends, [](const auto& end) {
        return !end.second && end.second.error().kind != ErrorKind::not_found;
    });
    if (lacking != ends.end()) {
        gaps.push_back(fmt::format("cannot read the log end offset of {}-{}: {}",
                                   lacking->first.first, lacking->first.second,
                                   lacking->second.error().message));
    }
    add_ends(ends, groups);
    add_starts(found.back(), groups);
}

}  // namespace ballast
