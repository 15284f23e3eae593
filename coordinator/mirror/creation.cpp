#include "coordinator/mirror/creation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "common/base/text.hpp"
#include "common/kafka/list_offsets.hpp"
#include "coordinator/admin/topics/topic_change.hpp"
#include "coordinator/mirror/maker_settings.hpp"
#include "coordinator/mirror/mirror_report.hpp"

namespace ballast::mirror {
namespace {

constexpr const char* kTimestampType = "message.timestamp.type";
constexpr std::array kTimestampLimits{"message.timestamp.before.max.ms",
                                      "message.timestamp.after.max.ms"};
constexpr std::array kCopiedSettings{
    "cleanup.policy",      "retention.ms",          "retention.bytes",      "max.message.bytes",
    "delete.retention.ms", "min.compaction.lag.ms", "max.compaction.lag.ms"};
constexpr std::chrono::seconds kTopicAppears{30};

// One record of the state must hold a topic's positions.
constexpr std::int64_t kMostPartitionsOfTopic = 5000;
constexpr std::size_t kMostTopics = 2000;

class CreationPlanner {
  public:
    CreationPlanner(CreationPlan& plan, const MirrorState* earlier, MirrorCluster& source,
                    MirrorCluster& target)
        : plan_(plan), source_(source), target_(target) {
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
        std::vector<std::string> keys{kCopiedSettings.begin(), kCopiedSettings.end()};
        keys.emplace_back(kTimestampType);
        keys.insert(keys.end(), kTimestampLimits.begin(), kTimestampLimits.end());
        std::vector<std::string> existing;
        std::ranges::copy_if(names, std::back_inserter(existing), [&](const std::string& name) {
            return target_.find(name) != nullptr && !pinned_.contains(name);
        });
        TRY(auto originals, source_.settings(names, keys));
        TRY(auto copies, target_.settings(existing, keys));
        for (const auto& name : names) {
            TRY_VOID(plan_topic(*source_.find(name), originals[name], copies[name]));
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
    std::map<std::string, MirroredTopic> pinned_;
    std::map<std::string, std::vector<std::string>> refused_;  // The key is the reason.

    Result<std::vector<std::string>> choose_topics() {
        TRY(const auto pattern, NamePattern::parse(plan_.definition.topics, "--topics"));
        std::vector<std::string> names;
        for (const auto& [name, topic] : source_.topics()) {
            if (pattern.matches(name) && can_be_mirrored(name)) {
                names.push_back(name);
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

    Result<void> plan_topic(const kafka::Topic& original, Settings& settings, Settings& present) {
        const auto& name = original.name;
        const auto count = static_cast<std::int32_t>(original.partitions.size());
        const auto* const copy = target_.find(name);
        MirroredTopic topic{.name = name,
                            .source_id = id_of(original),
                            .partitions = count,
                            .is_created = copy == nullptr,
                            .has_append_time = settings[kTimestampType] == "LogAppendTime"};
        if (settings["cleanup.policy"].contains("compact")) {
            topic.tombstone_ms = parse_integer(settings["delete.retention.ms"]).value_or(0);
        }
        if (count > kMostPartitionsOfTopic) {
            refused_["these topics have more than 5,000 partitions"].push_back(name);
        }
        if (copy == nullptr) {
            plan_.creations.push_back(creation_of(name, count, settings));
        } else if (const auto known = pinned_.find(name); known == pinned_.end()) {
            TRY_VOID(check_existing(*copy, settings, present));
            // An interrupted run may have created it.
            topic.is_created = std::ranges::all_of(kTimestampLimits, [&](const char* key) {
                return present[key] == std::to_string(INT64_MAX);
            });
        } else if (!known->second.source_id.empty() && known->second.source_id != topic.source_id) {
            refused_
                ["these topics were recreated on the source; delete their copies first, or "
                 "leave them out of --topics"]
                    .push_back(name);
        } else {
            topic.is_created = known->second.is_created;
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

    static guard::TopicCreation creation_of(const std::string& name, std::int32_t partitions,
                                            Settings& settings) {
        guard::TopicCreation creation{.name = name, .partitions = partitions};
        for (const auto* const key : kCopiedSettings) {
            if (!settings[key].empty()) {
                creation.configs[key] = settings[key];
            }
        }
        creation.configs[kTimestampType] = "CreateTime";
        for (const auto* const key : kTimestampLimits) {
            creation.configs[key] = std::to_string(INT64_MAX);
        }
        return creation;
    }

    // A topic that exists keeps its settings, because it may be declared.
    Result<void> check_existing(const kafka::Topic& copy, Settings& settings, Settings& present) {
        const auto partitions = partitions_of(copy.name, std::ssize(copy.partitions));
        TRY(const auto starts, target_.offsets(partitions, kafka::kEarliestOffset));
        TRY(const auto ends, target_.offsets(partitions, kafka::kLatestOffset));
        if (starts != ends) {
            refused_
                ["these topics already have records on the target; delete them there, or "
                 "leave them out of --topics"]
                    .push_back(copy.name);
        } else if (present[kTimestampType] != "CreateTime") {
            refused_
                ["these topics need message.timestamp.type=CreateTime on the target until the "
                 "cutover"]
                    .push_back(copy.name);
        }
        for (const auto* const key : kCopiedSettings) {
            if (present[key] != settings[key] && !settings[key].empty()) {
                plan_.warnings.push_back(
                    fmt::format("{} exists and keeps {}={}, but the source has {}", copy.name, key,
                                present[key], settings[key]));
            }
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
    TRY_VOID(CreationPlanner(plan, earlier, source, target).run());
    std::set<std::string> names;
    std::ranges::transform(plan.topics, std::inserter(names, names.end()), &MirroredTopic::name);
    TRY(const auto groups, read_mirrored_groups(source, plan.definition.groups, names));
    std::ranges::transform(groups, std::back_inserter(plan.groups), &Group::name);
    for (const auto& [topic, unused] : target.topics()) {
        if (const auto other = mirror_of(topic); other && *other != plan.name) {
            const auto state = MirrorStore(*other).load(target).value_or(MirrorState{});
            for (const auto& [id, taken] : state.topics) {
                if (!has_switched(state.phase) && names.contains(taken.name)) {
                    return fail(ErrorKind::refused,
                                fmt::format("the mirror {} already copies {}", *other, taken.name));
                }
            }
        }
    }
    if (std::ranges::count(plan.topics, "", &MirroredTopic::source_id) > 0) {
        plan.warnings.emplace_back(
            "the source has no topic IDs, so a topic that is recreated there may not be noticed");
    }
    for (const auto& creation : plan.creations) {
        TRY_VOID(client.validate(creation));
    }
    return plan;
}

Result<void> create_mirror(const CreationPlan& plan, MirrorStore& store, MirrorCluster& target,
                           TopicClient& client) {
    auto creations = own_topics(plan.name);
    std::erase_if(creations, [&](const auto& own) { return target.find(own.name) != nullptr; });
    creations.insert(creations.end(), plan.creations.begin(), plan.creations.end());
    for (const auto& creation : creations) {
        TRY(const auto approved, guard::approve(creation, {}));
        TRY_VOID(client.create(approved));
    }
    for (const auto& change : plan.changes) {
        TRY(const auto approved, guard::approve(change, {}));
        TRY_VOID(client.alter(approved));
    }
    if (!creations.empty()) {
        (void)client.wait_until_known(creations.back().name, true, kTopicAppears);
    }
    // The group of MirrorMaker needs the offsets topic, which a new cluster lacks.
    TRY_VOID(target.reader().locate_for_commit(state_topic(plan.name)));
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

Result<void> restore_timestamp_settings(const MirrorState& state, MirrorCluster& target,
                                        TopicClient& client) {
    for (const auto& [id, topic] : state.topics) {
        const auto* const copy = target.find(topic.name);
        if ((!topic.is_created && !topic.has_append_time) || copy == nullptr ||
            id_of(*copy) != id) {
            continue;
        }
        TopicAlterOptions options;
        if (topic.is_created) {
            options.unset = {kTimestampLimits.begin(), kTimestampLimits.end()};
        }
        if (topic.has_append_time) {
            options.config[kTimestampType] = "LogAppendTime";
        }
        TRY(const auto described, client.describe(topic.name));
        TRY(auto change, plan_change(described, options));
        TRY(const auto approved, guard::approve(std::move(change), {}));
        TRY_VOID(client.alter(approved));
    }
    return {};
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
                   is_recent(state->reading.written, to_millis(SystemClock().wall())))) {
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
