#include "coordinator/mirror/creation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <variant>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/admin/change_batch.hpp"
#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/mirror/topic_sizes.hpp"

namespace ballast::mirror {
namespace {

constexpr std::chrono::seconds kTopicAppears{30};

// One record of the state must hold a topic's positions.
constexpr std::int64_t kMostPartitionsOfTopic = 5000;
constexpr std::size_t kMostTopics = 2000;

class CreationPlanner {
  public:
    CreationPlanner(CreationPlan& plan, const MirrorState* earlier, MirrorCluster& source,
                    MirrorCluster& target, TopicClient& client)
        : plan_(plan), source_(source), target_(target), client_(client) {
        for (const auto& [id, topic] :
             earlier == nullptr ? MirrorState{}.topics : earlier->topics) {
            if (const auto* const copy = target.find(topic.name);
                copy != nullptr && id_of(*copy) == id) {
                pinned_[topic.name] = topic;
            }
        }
    }

    Result<void> run() {
        TRY(const auto names, choose_topics());
        TRY(auto originals, source_.settings(names, std::nullopt));
        std::vector<std::string> added;
        std::vector<std::string> existing;
        for (const auto& name : names) {
            if (pinned_.contains(name)) {
                continue;
            }
            added.push_back(name);
            if (target_.find(name) != nullptr) {
                existing.push_back(name);
            }
            if (source_.is_tiered(name)) {
                warned_
                    ["these topics use tiered storage, but their copies keep all records on the "
                     "brokers' disks"]
                        .push_back(name);
            }
        }
        TRY(auto copies, target_.settings(existing, std::nullopt));
        TRY(const auto defaults, target_.broker_settings(target_default_keys()));
        TRY(auto sizes, read_topic_sizes(source_, added));
        for (const auto& name : names) {
            TRY_VOID(plan_topic(*source_.find(name), {originals[name], defaults, sizes[name].codec},
                                copies[name]));
        }
        check_space(
            sizes,
            parse_integer(TopicSettings{defaults}.value("default.replication.factor")).value_or(1));
        for (const auto& [why, subjects] : warned_) {
            plan_.warnings.push_back(fmt::format("{}: {}", why, join(subjects, ", ")));
        }
        std::vector<Problem> reasons;
        for (const auto& [why, topics] : refused_) {
            add_problem(reasons, "", why, topics);
        }
        std::string message = "nothing was created";
        for (const auto& reason : reasons) {
            message += "\n  " + reason.message;
        }
        return reasons.empty() ? Result<void>() : fail(ErrorKind::refused, message);
    }

  private:
    CreationPlan& plan_;
    MirrorCluster& source_;
    MirrorCluster& target_;
    TopicClient& client_;
    std::map<std::string, MirroredTopic> pinned_;
    std::map<Settings::value_type, bool> accepted_;  // Whether the target accepts the setting.
    std::map<std::string, std::vector<std::string>> warned_;
    std::map<std::string, std::vector<std::string>> refused_;  // The key is the reason.

    Result<std::vector<std::string>> choose_topics() {
        TRY(const auto pattern, NamePattern::parse(plan_.definition.topics, "--topics"));
        std::vector<std::string> names;
        for (const auto& [name, topic] : source_.topics()) {
            if (pattern.matches(name) && can_be_mirrored(name)) {
                names.push_back(name);
            } else if (pattern.matches(name) && !is_infrastructure_topic(name)) {
                plan_.uncopyable.push_back(name);
            } else if (pattern.matches(name) && !kafka::is_internal(topic)) {
                plan_.warnings.push_back(name +
                                         " is left out, because MirrorMaker reserves its name");
            }
        }
        for (const auto& [name, topic] : pinned_) {
            if (!pattern.matches(name)) {
                plan_.warnings.push_back(
                    name +
                    " is no longer copied; its copy stays, but groups get no position in it");
            } else if (source_.find(name) == nullptr) {
                plan_.topics.push_back(topic);  // Its loss must not be forgotten.
            }
        }
        if (names.empty() || names.size() > kMostTopics) {
            return fail(
                ErrorKind::refused,
                fmt::format("a mirror copies 1 to {} topics, but --topics matches {} of the "
                            "{} that the source's login may describe",
                            kMostTopics, names.size(), source_.topics().size()));
        }
        return names;
    }

    void check_space(const std::map<std::string, TopicSize>& sizes, std::int64_t default_factor) {
        constexpr double kLargest = 1e18;
        double needed = 0;
        for (const auto& [name, size] : sizes) {
            const auto* const copy = target_.find(name);
            const auto factor =
                copy == nullptr ? default_factor : std::ssize(copy->partitions.front().replicas);
            needed += static_cast<double>(size.bytes) * static_cast<double>(factor);
        }
        plan_.needed_bytes = static_cast<std::int64_t>(std::min(needed, kLargest));
        const auto space = read_free_space(target_);
        plan_.free_bytes = space.transform([](const FreeSpace& free) { return free.bytes; });
        if (!plan_.free_bytes && plan_.needed_bytes > 0) {
            plan_.warnings.emplace_back(
                "the free space is unknown, because not every broker of this cluster reports it");
        }
        // The rest is for uneven disks, new records and the estimate's error.
        if (space && plan_.needed_bytes > space->before_pause / 10 * 9) {
            const auto* const why = "the copies would fill the disks of this cluster";
            (plan_.ignores_free_space ? warned_ : refused_)[why].push_back(fmt::format(
                "they need about {} with all replicas, and {} is free before the copy pauses{}",
                rounded_size(plan_.needed_bytes), rounded_size(space->before_pause),
                plan_.ignores_free_space ? ""
                                         : "; add disks or brokers, copy fewer --topics, or pass "
                                           "--ignore-free-space"));
        }
    }

    // Kafka names only the first setting that it rejects, so each one is tried by itself.
    Result<void> find_rejected(const std::string& name, CopyFacts& facts) {
        for (const auto& setting : optional_settings(facts)) {
            if (!accepted_.contains(setting)) {
                const auto valid = client_.validate(
                    guard::TopicCreation{.name = name, .partitions = 1, .configs = {setting}});
                if (!valid && valid.error().kind != ErrorKind::invalid) {
                    return valid;
                }
                accepted_[setting] = valid.has_value();
            }
            if (!accepted_[setting]) {
                facts.rejected.insert(setting.first);
            }
        }
        return {};
    }

    Result<void> plan_new_copy(MirroredTopic& topic, CopyFacts& facts) {
        TRY_VOID(find_rejected(topic.name, facts));
        auto copy = plan_copy(facts);
        for (const auto& setting : copy.left_out) {
            warned_[setting + " is left out, because it does not fit this cluster"].push_back(
                topic.name);
        }
        if (cleanup_of(facts.source).bytes != kUnlimited) {
            warned_
                ["these copies get a higher retention.bytes, so that they hold all that the "
                 "source may hold"]
                    .push_back(fmt::format("{} ({})", topic.name,
                                           rounded_size(cleanup_of({copy.created}).bytes)));
        }
        topic.deferred = std::move(copy.deferred);
        plan_.creations.push_back({.name = topic.name,
                                   .partitions = static_cast<std::int32_t>(topic.partitions),
                                   .configs = std::move(copy.created)});
        return {};
    }

    Result<void> plan_topic(const kafka::Topic& original, CopyFacts facts,
                            const TopicSettings& present) {
        const auto& name = original.name;
        const auto count = static_cast<std::int32_t>(original.partitions.size());
        const auto* const copy = target_.find(name);
        MirroredTopic topic{
            .name = name,
            .source_id = id_of(original),
            .partitions = count,
            .is_created = copy == nullptr,
            .has_append_time = facts.source.value("message.timestamp.type") == "LogAppendTime"};
        if (const auto cleanup = cleanup_of(facts.source); cleanup.compacts) {
            topic.tombstone_ms = cleanup.tombstone_ms;
        }
        if (count > kMostPartitionsOfTopic) {
            refused_["these topics have more than 5,000 partitions"].push_back(name);
        }
        if (copy == nullptr) {
            TRY_VOID(plan_new_copy(topic, facts));
        } else if (const auto known = pinned_.find(name); known == pinned_.end()) {
            // An interrupted run may have created it.
            topic.is_created = has_lifted_limits(present);
            topic.deferred = topic.is_created ? plan_copy(facts).deferred : DeferredSettings();
            TRY_VOID(check_existing(*copy, facts, present, topic.deferred));
        } else if (!known->second.source_id.empty() && known->second.source_id != topic.source_id) {
            refused_
                ["these topics were recreated on the source; delete their copies first, or "
                 "leave them out of --topics"]
                    .push_back(name);
        } else {
            topic.is_created = known->second.is_created;
            topic.deferred = renew_deferred(known->second, facts);
        }
        const auto has =
            copy == nullptr ? count : static_cast<std::int32_t>(copy->partitions.size());
        if (has > count) {
            refused_
                ["these topics have more partitions on the target, so keys would change their "
                 "partitions; delete them there"]
                    .push_back(name);
        } else if (has < count) {
            plan_.changes.push_back(
                {.topic = name, .id = copy->id, .partitions_from = has, .partitions_to = count});
        }
        plan_.topics.push_back(std::move(topic));
        return {};
    }

    Result<void> check_existing(const kafka::Topic& copy, const CopyFacts& facts,
                                TopicSettings present, const DeferredSettings& deferred) {
        const auto partitions = partitions_of(copy.name, std::ssize(copy.partitions));
        TRY(const auto starts, target_.offsets(partitions, kafka::kEarliestOffset));
        TRY(const auto ends, target_.offsets(partitions, kafka::kLatestOffset));
        if (starts != ends) {
            refused_
                ["these topics already have records on the target; delete them there, or "
                 "leave them out of --topics"]
                    .push_back(copy.name);
        } else if (present.value("message.timestamp.type") != "CreateTime") {
            refused_
                ["these topics need message.timestamp.type=CreateTime on the target until the "
                 "cutover"]
                    .push_back(copy.name);
        }
        std::erase_if(present.effective,
                      [&](const auto& entry) { return deferred.contains(entry.first); });
        if (const auto missing = missing_settings(facts, present); !missing.empty()) {
            plan_.warnings.push_back(fmt::format(
                "{0} exists and keeps its own settings; to match the source, run `ballast topic "
                "alter {0} --config {1}`",
                copy.name, join(missing, " --config ")));
        }
        return {};
    }
};

std::vector<guard::TopicCreation> own_topics(const std::string& name) {
    const Settings compacted{
        {"cleanup.policy", "compact"}, {"segment.ms", "600000"}, {"segment.bytes", "16777216"}};
    const auto state = state_topic(name);
    return {{.name = state, .partitions = 2, .configs = compacted},
            {.name = state + ".offsets", .partitions = 1, .configs = compacted},
            {.name = state + ".status", .partitions = 1, .configs = compacted}};
}

// The batches are small enough for a target with ZooKeeper. It stops after one with a refusal.
template <class Change, class Send>
Result<void> send_in_batches(const std::vector<Change>& changes, const Send& send) {
    std::vector<ApprovedChange> approved;
    for (const auto& change : changes) {
        TRY(auto one, guard::approve(change, {}));
        approved.emplace_back(std::move(one));
    }
    const auto typed = [](const ApprovedChange& one) {
        return std::get<guard::Approved<Change>>(one);
    };
    for (const auto batch : split_into_batches(approved, kMostZooKeeperRecords)) {
        for (const auto& outcome : send(to_vector(batch, typed))) {
            TRY_VOID(outcome);
        }
    }
    return {};
}

// The records that end what the state knows about a target topic.
void forget_topic(const MirrorStore& store, const std::string& id, Records& changes) {
    for (const auto& [key, value] : store.values()) {
        if (key.substr(key.find(':') + 1).starts_with(id)) {
            changes[key] = "";
        }
    }
}

}  // namespace

Result<CreationPlan> plan_creation(CreationPlan plan, const MirrorState* earlier,
                                   MirrorCluster& source, MirrorCluster& target,
                                   TopicClient& client) {
    if (earlier != nullptr && earlier->phase != Phase::copying) {
        return fail(ErrorKind::refused, fmt::format("the mirror {} is in the phase {}", plan.name,
                                                    to_string(earlier->phase)));
    }
    TRY_VOID(source.read_topics({.all = true, .names = {}}));
    TRY_VOID(target.read_topics({.all = true, .names = {}}));
    if (source.id() == target.id()) {
        return fail(ErrorKind::refused, "the source is this cluster itself");
    }
    plan.definition.cluster_id = source.id();
    TRY_VOID(CreationPlanner(plan, earlier, source, target, client).run());
    std::set<std::string> names;
    std::ranges::transform(plan.topics, std::inserter(names, names.end()), &MirroredTopic::name);
    TRY(const auto moved, read_moved_groups(source, plan.definition.groups, names));
    std::ranges::transform(moved.groups, std::back_inserter(plan.groups), &Group::name);
    TRY(const bool takes_all,
        moved.share_groups.empty() ? Result<bool>(true) : target.supports_share_groups());
    if (!takes_all) {
        plan.warnings.push_back(
            "a cutover will refuse until this cluster has share groups, which need Kafka 4.2, "
            "for: " +
            join(std::vector(moved.share_groups.begin(), moved.share_groups.end()), ", "));
    }
    for (const auto& other : read_other_mirrors(target, plan.name)) {
        for (const auto& [id, taken] : other.topics) {
            if (!has_switched(other.phase) && names.contains(taken.name)) {
                return fail(ErrorKind::refused,
                            fmt::format("the mirror {} already copies {}", other.name, taken.name));
            }
        }
    }
    if (std::ranges::count(plan.topics, "", &MirroredTopic::source_id) > 0) {
        plan.warnings.emplace_back(
            "the source has no topic IDs, so a topic that is recreated there may not be noticed");
    }
    TRY_VOID(send_in_batches(plan.creations, [&](const auto& batch) {
        return client.validate(to_vector(batch, [](const auto& one) { return *one; }));
    }));
    return plan;
}

Result<void> create_mirror(const CreationPlan& plan, MirrorStore& store, MirrorCluster& target,
                           TopicClient& client) {
    auto creations = own_topics(plan.name);
    std::erase_if(creations, [&](const auto& own) { return target.find(own.name) != nullptr; });
    creations.insert(creations.end(), plan.creations.begin(), plan.creations.end());
    TRY_VOID(send_in_batches(creations, [&](const auto& batch) { return client.create(batch); }));
    TRY_VOID(send_in_batches(plan.changes, [&](const auto& batch) { return client.alter(batch); }));
    if (!creations.empty()) {
        (void)client.wait_until_known(creations.back().name, true, kTopicAppears);
    }
    TRY_VOID(target.await_coordinator(state_topic(plan.name)));
    TRY_VOID(target.read_topics({.all = true, .names = {}}));
    const auto earlier = store.load(target).value_or(MirrorState{}).topics;
    Records changes;
    std::set<std::string> ids;
    for (const auto& topic : plan.topics) {
        const auto* const copy = target.find(topic.name);
        if (copy == nullptr) {
            return fail(ErrorKind::timed_out,
                        topic.name + " has not appeared on the target yet; repeat the command");
        }
        put(changes, *ids.insert(id_of(*copy)).first, topic);
    }
    for (const auto& [id, topic] : earlier) {
        if (!ids.contains(id)) {
            forget_topic(store, id, changes);
        }
    }
    put(changes, plan.definition);
    return store.write(target, changes);
}

Result<void> delete_mirror(const std::string& name, MirrorCluster& target, TopicClient& client,
                           const guard::Consent& consent) {
    const auto own = state_topic(name);
    TRY_VOID(target.read_topics({.all = true, .names = {}}));
    if (target.find(own) == nullptr) {
        return fail(ErrorKind::not_found, "there is no mirror " + name);
    }
    const auto state = MirrorStore(name, MirrorStore::Scope::summary).load(target);
    TRY(const bool copies, target.has_members(own));
    if (copies || (state && state->phase == Phase::copying && state->reading.is_running &&
                   is_recent(state->reading.written, target.now()))) {
        return fail(ErrorKind::refused, "the mirror is running; stop `ballast mirror run` first");
    }
    // The state topic sorts first. It goes last, so that the command can be repeated.
    for (const auto& [topic, found] : std::views::reverse(target.topics())) {
        if (topic == own || topic.starts_with(own + ".")) {
            TRY(const auto approved,
                guard::approve(guard::TopicDeletion{topic, found.id}, consent));
            TRY_VOID(client.remove(approved));
        }
    }
    return {};
}

}  // namespace ballast::mirror
