#include "coordinator/admin/change_batch.hpp"

#include <fmt/format.h>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

using guard::Approved;

// An agent relays at most 1 MiB.
constexpr std::size_t kMostBatchBytes = std::size_t{512} << 10U;

struct BatchEntry {
    std::string kind;  // Only changes of one kind share a batch.
    std::string name;
    std::size_t records = kMostBatchRecords;
    std::size_t bytes = 0;
    bool is_deletion = false;  // The name of a new topic can collide with one that must go first.
};

BatchEntry with_settings(BatchEntry entry, const std::vector<guard::SettingChange>& settings) {
    for (const auto& setting : settings) {
        ++entry.records;
        entry.bytes += setting.name.size() + setting.to.value_or("").size();
    }
    return entry;
}

BatchEntry entry_of(const Approved<guard::TopicCreation>& topic) {
    constexpr int kAssumedDefault = 50;  // of num.partitions
    const auto partitions = topic->partitions > 0 ? topic->partitions : kAssumedDefault;
    BatchEntry entry{"topic", topic->name,
                     1 + static_cast<std::size_t>(partitions) + topic->configs.size()};
    for (const auto& [name, value] : topic->configs) {
        entry.bytes += name.size() + value.size();
    }
    return entry;
}

BatchEntry entry_of(const Approved<guard::TopicChange>& topic) {
    const auto added = std::max(0, topic->partitions_to - topic->partitions_from);
    return with_settings({"topic", topic->topic, 1 + static_cast<std::size_t>(added)},
                         topic->settings);
}

BatchEntry entry_of(const Approved<guard::GroupChange>& group) {
    return with_settings({"group", group->group, 1}, group->settings);
}

BatchEntry entry_of(const Approved<guard::QuotaChange>& quota) {
    std::vector<std::string> parts;
    for (const auto& [type, name] : quota->entity) {
        parts.push_back(type + "=" + name.value_or("<default>"));
    }
    constexpr std::size_t kLimitBytes = 64;
    return {"quota", join(parts, "/"), 1 + quota->changes.size(),
            kLimitBytes * quota->changes.size()};
}

// Other changes of users wait while the passwords of a batch are hashed.
BatchEntry entry_of(const DeclaredUserChange& user) {
    constexpr std::size_t kUsersAtOnce = 100;
    const bool removes = user.change->kind == guard::UserChange::Kind::remove;
    return {.kind = "user",
            .name = user.change->user,
            .records = kMostBatchRecords / kUsersAtOnce,
            .is_deletion = removes};
}

BatchEntry entry_of(const Approved<guard::TopicDeletion>& topic) {
    constexpr std::size_t kDeletionsAtOnce = 100;
    return {.kind = "topic",
            .name = topic->topic,
            .records = kMostBatchRecords / kDeletionsAtOnce,
            .is_deletion = true};
}

BatchEntry entry_of(const Approved<guard::BrokerChange>& brokers) {
    return {"broker setting",
            join(to_vector(brokers->settings, &guard::SettingChange::name), ", ")};
}

// The guard splits these, because the ACLs of one resource must stay together.
BatchEntry entry_of(const Approved<guard::AclChange>& acls) {
    return {"ACL",
            fmt::format("{} to create, {} to remove", acls->added.size(), acls->removed.size())};
}

BatchEntry entry_of_any(const ApprovedChange& change) {
    return std::visit([](const auto& one) { return entry_of(one); }, change);
}

}  // namespace

std::vector<ChangeBatch> split_into_batches(std::span<const ApprovedChange> changes,
                                            std::size_t most_records) {
    std::vector<ChangeBatch> batches;
    BatchEntry sum;
    std::set<std::string> names;
    for (std::size_t i = 0; i < changes.size(); ++i) {
        auto entry = entry_of_any(changes[i]);
        entry.bytes += entry.name.size();
        sum.records += entry.records;
        sum.bytes += entry.bytes;
        if (entry.kind == sum.kind && entry.is_deletion == sum.is_deletion &&
            sum.records <= most_records && sum.bytes <= kMostBatchBytes &&
            !names.contains(entry.name)) {
            batches.back() = {batches.back().data(), batches.back().size() + 1};
        } else {
            batches.push_back(changes.subspan(i, 1));
            names.clear();
            sum = entry;
        }
        names.insert(std::move(entry.name));
    }
    return batches;
}

std::vector<std::string> announcements_of(ChangeBatch batch) {
    constexpr std::size_t kLongestEvent = 4000;
    std::vector<std::string> events;
    for (const auto& change : batch) {
        const auto entry = entry_of_any(change);
        if (events.empty() || events.back().size() > kLongestEvent) {
            events.push_back(
                fmt::format("sending changes of {}s to Kafka: {}", entry.kind, entry.name));
        } else {
            events.back() += ", " + entry.name;
        }
    }
    return events;
}

}  // namespace ballast
