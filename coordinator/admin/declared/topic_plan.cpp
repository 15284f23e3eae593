#include "coordinator/admin/declared/topic_plan.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/setting_value.hpp"
#include "coordinator/admin/declared/declared_values.hpp"

namespace ballast {
namespace {

using coordinator::InventoryTopic;
using document::DeclaredTopic;
using document::TextMap;

InventoryTopic applied_topic(const AppliedRecord& record, const std::string& name) {
    const auto found = record.objects.topics.find(name);
    return found == record.objects.topics.end() ? InventoryTopic{} : found->second;
}

class TopicPlanner {
  public:
    TopicPlanner(const DeclaredTopic& declared, const PresentTopic& present, AppliedRecord& record,
                 EntryMarks& marks, DeclarationReport& report)
        : declared_(declared),
          present_(present),
          topic_(present.description.topic),
          applied_(applied_topic(record, declared.name)),
          path_(topic_path(declared.name) + "/"),
          record_(record),
          marks_(marks),
          report_(report) {}

    DeclaredTopicPlan plan() {
        plan_.change = change_for({});
        plan_partitions();
        plan_replicas();
        plan_settings();
        return std::move(plan_);
    }

  private:
    const DeclaredTopic& declared_;
    const PresentTopic& present_;
    const kafka::Topic& topic_;
    InventoryTopic applied_;
    std::string path_;
    AppliedRecord& record_;
    EntryMarks& marks_;
    DeclarationReport& report_;
    DeclaredTopicPlan plan_;

    guard::TopicChange change_for(const TopicAlterOptions& options) const {
        return plan_change(present_.description, options).value_or(guard::TopicChange{});
    }

    // Asks about every effect, so that each one is reported.
    bool is_confirmed(const guard::Effects& effects, bool was_applied) {
        return std::ranges::count_if(effects, [&](const guard::Effect& effect) {
                   return !marks_.confirms(effect, was_applied);
               }) == 0;
    }

    // Nobody reads a warning before a declaration is applied, so new partitions need a mark too.
    void plan_partitions() {
        const int now = plan_.change.partitions_from;
        const int wanted = declared_.partitions;
        if (wanted != 0 && wanted < now) {
            (applied_.partitions == wanted ? report_.drift : report_.refused)
                .push_back(
                    fmt::format("topic {}: it has {} partitions but is declared with {}, and "
                                "Kafka cannot remove partitions",
                                declared_.name, now, wanted));
        } else if (wanted > now &&
                   is_confirmed(effects_of(change_for({.partitions = wanted})), false)) {
            plan_.change.partitions_to = wanted;
        }
        plan_.applied.partitions =
            applied_.partitions == wanted && wanted != 0 ? wanted : plan_.change.partitions_to;
    }

    // A partition that is being reassigned lists its old and its new replicas, so a longer list
    // counts only while no operation runs.
    int present_replicas(int wanted) const {
        const auto [fewest, most] = std::ranges::minmax_element(
            topic_.partitions, {}, [](const auto& one) { return one.replicas.size(); });
        const bool is_settled = present_.active_operation.empty() && applied_.replicas != wanted;
        const int highest =
            is_settled ? static_cast<int>(most->replicas.size()) : present_.replicas;
        return highest > wanted ? highest
                                : std::min(highest, static_cast<int>(fewest->replicas.size()));
    }

    void plan_replicas() {
        const int wanted = declared_.replicas;
        const int now = present_replicas(wanted);
        const bool was_applied = wanted != 0 && applied_.replicas == wanted;
        plan_.applied.replicas = was_applied ? wanted : now;
        const auto started = record_.overrides.find(path_ + guard::kReplicas);
        if (started == record_.overrides.end()) {
            const guard::ReplicationChange change{declared_.name, topic_.id, now, wanted};
            if (wanted != 0 && wanted != now && is_confirmed(effects_of(change), was_applied)) {
                plan_.replication = change;
            }
            return;
        }
        // A reassignment is started once, so one that was cancelled stays cancelled.
        const auto& operation = started->second.operation;
        const bool is_as_declared = started->second.value == std::to_string(wanted);
        if (is_as_declared && now == wanted && present_.active_operation.empty()) {
            record_.overrides.erase(started);
            return;
        }
        plan_.applied.replicas = applied_.replicas == 0 ? now : applied_.replicas;
        if (is_as_declared && operation == present_.active_operation) {
            report_.waiting.push_back(
                fmt::format("topic {} is declared with {} replicas, and {} has not finished",
                            declared_.name, wanted, operation));
        } else if (is_as_declared && now != wanted) {
            report_.refused.push_back(unfinished_reassignment(declared_.name, wanted, operation));
        }
    }

    // A higher minimum needs no mark, because the replicas catch up by themselves. One that was
    // lowered by hand is drift meanwhile, which fails no Helm release.
    bool waits_for_replicas(const guard::Effects& effects, bool was_applied) {
        const auto effect = std::ranges::find_if(effects, &guard::Effect::blocks_writes);
        if (effect != effects.end()) {
            (was_applied ? report_.drift : report_.waiting)
                .push_back(fmt::format("{}: {} is not yet changed from {} to {}, because {}",
                                       effect->object, effect->key, effect->from, effect->to,
                                       effect->message));
        }
        return effect != effects.end();
    }

    void plan_setting(const guard::SettingChange& setting) {
        const auto& key = setting.name;
        auto alone = change_for({});
        alone.settings = {setting};
        const bool was_applied = setting.to && has_setting(applied_.config, key, *setting.to);
        const auto harms = guard::unconfirmed(effects_of(alone), {});
        // The default after an unset is unknown and may end an outage, so a mark decides about it.
        const bool waits = setting.to && waits_for_replicas(harms, was_applied);
        if (!waits && !harms.empty() && record_.overrides.contains(path_ + key)) {
            report_.drift.push_back(fmt::format(
                "topic {}: {} is {} but its override is {}; it is not set back, because {}",
                declared_.name, key, setting.from, harms.front().to, harms.front().message));
        } else if (!waits && is_confirmed(harms, was_applied)) {
            plan_.change.settings.push_back(setting);
        } else if (applied_.config.contains(key)) {
            plan_.applied.config[key] = applied_.config.at(key);
        } else {
            plan_.applied.config.erase(key);
        }
    }

    void plan_settings() {
        const auto& own = present_.description.config;
        plan_.applied.config = declared_.config;
        const auto wanted = change_for(declared_settings(declared_, own, record_));
        for (const auto& setting : wanted.settings) {
            plan_setting(setting);
        }
        for (const auto& [key, value] : own) {
            if (!declared_.config.contains(key) && !has_setting(applied_.config, key, value)) {
                report_.drift.push_back(fmt::format("topic {}: {} is set to {} but is not declared",
                                                    declared_.name, key, value));
            }
        }
    }
};

}  // namespace

bool has_setting(const TextMap& settings, const std::string& key, std::string_view value) {
    const auto found = settings.find(key);
    return found != settings.end() && canonical_setting(found->second) == canonical_setting(value);
}

void end_overrides_of_other_topic(AppliedRecord& record, const std::string& topic,
                                  const std::string& id) {
    const auto prefix = topic_path(topic) + "/";
    auto next = record.overrides.lower_bound(prefix);
    while (next != record.overrides.end() && next->first.starts_with(prefix)) {
        auto& known = next->second.topic_id;
        known = known.empty() ? id : known;  // A reassignment does not know it.
        next = known == id ? std::next(next) : record.overrides.erase(next);
    }
}

TopicAlterOptions declared_settings(const std::string& path, const TextMap& declared,
                                    const TextMap& applied, const TextMap& present,
                                    const AppliedRecord& record) {
    TopicAlterOptions options;
    for (const auto& [key, value] : declared) {
        const auto other = record.overrides.find(fmt::format("{}/{}", path, key));
        const auto& wanted = other == record.overrides.end() ? value : other->second.value;
        if (wanted != kAbsent && !has_setting(present, key, wanted)) {
            options.config[key] = wanted;
        } else if (wanted == kAbsent && present.contains(key)) {
            options.unset.push_back(key);
        }
    }
    for (const auto& [key, value] : applied) {
        if (!declared.contains(key) && has_setting(present, key, value)) {
            options.unset.push_back(key);
        }
    }
    return options;
}

TopicAlterOptions declared_settings(const DeclaredTopic& declared, const TextMap& present,
                                    const AppliedRecord& record) {
    return declared_settings(topic_path(declared.name), declared.config,
                             applied_topic(record, declared.name).config, present, record);
}

DeclaredTopicPlan plan_declared_topic(const DeclaredTopic& declared, const PresentTopic& present,
                                      AppliedRecord& record, EntryMarks& marks,
                                      DeclarationReport& report) {
    return TopicPlanner(declared, present, record, marks, report).plan();
}

std::string unfinished_reassignment(const std::string& topic, int replicas,
                                    const std::string& operation) {
    return fmt::format(
        "topic {0} is declared with {1} replicas, but {2} was cancelled or undone; to continue, "
        "run `ballast rebalance --topic {0} --replication-factor {1}`",
        topic, replicas, operation);
}

}  // namespace ballast
