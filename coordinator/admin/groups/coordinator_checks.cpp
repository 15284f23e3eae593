#include "coordinator/admin/groups/coordinator_checks.hpp"

#include <array>
#include <cstdlib>
#include <limits>
#include <map>
#include <numeric>

#include "common/base/units.hpp"
#include "common/base/utf8.hpp"
#include "common/kafka/describe_log_dirs.hpp"
#include "common/kafka/list_transactions.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/groups/group_questions.hpp"

namespace ballast {
namespace {

constexpr const char* kTransactionTopic = "__transaction_state";

// Java's String.hashCode(), which works on UTF-16.
std::int32_t java_hash(std::string_view utf8) {
    std::uint32_t hash = 0;
    for (const char16_t unit : to_utf16(utf8)) {
        hash = 31 * hash + unit;
    }
    return static_cast<std::int32_t>(hash);
}

bool means_no_coordinator(std::int16_t error) {
    constexpr std::array<std::int16_t, 3> kErrors{
        -1, 15, 16};  // UNKNOWN_SERVER_ERROR, COORDINATOR_NOT_AVAILABLE and NOT_COORDINATOR
    return std::ranges::count(kErrors, error) > 0;
}

using ProbeAnswer = std::vector<kafka::DescribedGroup>;

std::vector<Result<ProbeAnswer>> ask_probe_groups(AskedBrokers& brokers,
                                                  const AskedBrokers::List& asked,
                                                  const std::map<std::int32_t, Names>& names) {
    return brokers.ask_each<ProbeAnswer>(asked, [&](AskedBroker& broker, kafka::CallLimit limit) {
        return broker.exchange.ask(kafka::ApiKey::describe_groups,
                                   kafka::encode_describe_groups(names.at(broker.agent.id)),
                                   kafka::decode_describe_groups, limit);
    });
}

// Brokers keep using the number of partitions with which they started, and our metadata may be
// outdated. So a group has failed only if no other broker coordinates it either.
void drop_coordinated_elsewhere(AskedBrokers& brokers, const AskedBrokers::List& leaders,
                                std::map<std::string, ReadFailure>& failed) {
    std::map<std::int32_t, Names> names;
    for (const auto* const leader : leaders) {
        std::ranges::transform(failed, std::back_inserter(names[leader->agent.id]),
                               [](const auto& entry) { return entry.first; });
    }
    for (const auto& answer : ask_probe_groups(brokers, leaders, names)) {
        for (const auto& group : answer.value_or(ProbeAnswer())) {
            if (!means_no_coordinator(group.error)) {
                failed.erase(group.name);
            }
        }
    }
}

AskedBrokers::List leaders_among(const AskedBrokers& brokers, const kafka::Topic& topic) {
    auto leaders = brokers.all();
    std::erase_if(leaders, [&](const AskedBroker* broker) {
        return std::ranges::count(topic.partitions, broker->agent.id, &kafka::Partition::leader) ==
               0;
    });
    return leaders;
}

Result<std::int64_t> read_led_bytes(AskedBrokers& brokers, AskedBroker& leader,
                                    const kafka::Topic& topic) {
    std::vector<kafka::TopicPartitions> led{{.topic = topic.name, .partitions = {}}};
    for (const auto& partition : topic.partitions) {
        if (partition.leader == leader.agent.id) {
            led.front().partitions.push_back(partition.index);
        }
    }
    const auto ask = [&](AskedBroker& broker, kafka::CallLimit limit) {
        return broker.exchange.ask(kafka::ApiKey::describe_log_dirs,
                                   kafka::encode_describe_log_dirs(led),
                                   kafka::decode_describe_log_dirs, limit);
    };
    TRY(const auto answer, std::move(brokers.ask_each<kafka::LogDirs>({&leader}, ask).front()));
    if (answer.directories.empty()) {
        return fail(ErrorKind::refused, "the broker does not report its log directories");
    }
    std::int64_t bytes = 0;
    for (const auto& directory : answer.directories) {
        for (const auto& stored : directory.topics) {
            for (const auto& partition : stored.partitions) {
                bytes += std::clamp<std::int64_t>(partition.bytes, 0, 1024 * kGibi);
            }
        }
    }
    return bytes;
}

}  // namespace

std::size_t offsets_partition_of(std::string_view group, std::size_t partitions) {
    const auto hash = java_hash(group);
    return hash == std::numeric_limits<std::int32_t>::min()
               ? 0
               : static_cast<std::size_t>(std::abs(hash)) % partitions;
}

std::vector<std::string> probe_group_names(std::size_t partitions) {
    constexpr std::size_t kTriesForEach = 100;
    std::vector<std::string> names(partitions);
    auto missing = partitions;
    for (std::uint32_t i = 0; missing > 0 && i < kTriesForEach * partitions; ++i) {
        // Consecutive numbers would reach only some partitions if their number is a multiple of 31.
        auto name = fmt::format("ballast-probe-{:x}", i * 2'654'435'761U);
        if (auto& place = names[offsets_partition_of(name, partitions)]; place.empty()) {
            place = std::move(name);
            --missing;
        }
    }
    return names;
}

std::vector<ReadFailure> find_failed_group_partitions(AskedBrokers& brokers,
                                                      const kafka::Topic& offsets) {
    const auto probes = probe_group_names(offsets.partitions.size());
    std::map<std::string, const kafka::Partition*> partitions;
    std::map<std::int32_t, Names> names;
    for (const auto& partition : offsets.partitions) {
        const auto index = static_cast<std::size_t>(partition.index);
        auto& of_leader = names[partition.leader];
        if (index < probes.size() && !probes[index].empty()) {
            of_leader.push_back(probes[index]);
            partitions[probes[index]] = &partition;
        }
    }
    const auto leaders = leaders_among(brokers, offsets);
    std::map<std::string, ReadFailure> failed;
    for (const auto& answer : ask_probe_groups(brokers, leaders, names)) {
        for (const auto& group : answer.value_or(ProbeAnswer())) {
            const auto found = partitions.find(group.name);
            if (found != partitions.end() && means_no_coordinator(group.error)) {
                const auto& partition = *found->second;
                failed[group.name] = {.broker = partition.leader,
                                      .request = "DescribeGroups",
                                      .error = kafka::error_name(group.error),
                                      .object = fmt::format("{}-{}", offsets.name, partition.index),
                                      .is_of_coordinator = true,
                                      .leader_epoch = partition.leader_epoch};
            }
        }
    }
    if (!failed.empty()) {
        drop_coordinated_elsewhere(brokers, leaders, failed);
    }
    std::vector<ReadFailure> failures;
    for (auto& [name, failure] : failed) {
        add_failure(failures, std::move(failure));
    }
    std::ranges::sort(failures);
    return failures;
}

std::vector<TransactionLoad> find_transaction_loads(AskedBrokers& brokers) {
    const auto metadata = read_topics(brokers, {kTransactionTopic});
    if (!metadata || metadata->topics.empty()) {
        return {};
    }
    const auto& topic = metadata->topics.front();
    const auto leaders = leaders_among(brokers, topic);
    const auto answers = brokers.ask_each<std::vector<kafka::ListedTransaction>>(
        leaders, [](AskedBroker& broker, kafka::CallLimit limit) {
            constexpr std::array kNobody{std::numeric_limits<std::int64_t>::max()};
            return broker.exchange.ask(kafka::ApiKey::list_transactions,
                                       kafka::encode_list_transactions(kNobody),
                                       kafka::decode_list_transactions, limit);
        });
    std::vector<TransactionLoad> loads;
    for (std::size_t i = 0; i < leaders.size(); ++i) {
        if (answers[i] || answers[i].error().code != "COORDINATOR_LOAD_IN_PROGRESS") {
            continue;
        }
        // A second for each MiB allows for a very slow disk.
        if (const auto bytes = read_led_bytes(brokers, *leaders[i], topic)) {
            loads.push_back({.broker = leaders[i]->agent.id,
                             .allowance = std::chrono::seconds{*bytes / kMebi}});
        }
    }
    return loads;
}

}  // namespace ballast
