#include "coordinator/admin/declared/topic_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "common/base/text.hpp"

namespace ballast {
namespace {

using coordinator::InventoryTopic;
using document::DeclaredTopic;
using document::TextMap;

// Kafka returns a value in its own spelling: "compact,delete", "true", "0.5".
std::string canonical_setting(std::string_view value) {
    auto text = to_lower(value);
    std::erase(text, ' ');
    if (const auto whole = parse_integer(text)) {
        return std::to_string(*whole);
    }
    double number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    return read.ec == std::errc{} && read.ptr == text.data() + text.size()
               ? fmt::format("{}", number)
               : text;
}

bool has_setting(const TextMap& settings, const std::string& key, std::string_view value) {
    const auto found = settings.find(key);
    return found != settings.end() && canonical_setting(found->second) == canonical_setting(value);
}

class TopicPlanner {
  public:
    TopicPlanner(const DeclaredTopic& declared, const TopicDescription& present,
                 const InventoryTopic& applied, DeclarationReport& report)
        : declared_(declared), present_(present), applied_(applied), report_(report) {}

    DeclaredTopicPlan plan() {
        plan_partitions();
        plan_replicas();
        plan_settings();
        return std::move(plan_);
    }

  private:
    const DeclaredTopic& declared_;
    const TopicDescription& present_;
    const InventoryTopic& applied_;
    DeclarationReport& report_;
    DeclaredTopicPlan plan_;

    // A confirmation does not cover undoing what somebody changed by hand afterward.
    bool is_confirmed(const std::string& key, const std::string& from, const std::string& to,
                      bool was_applied, std::string_view risk) {
        if (was_applied) {
            report_.drift.push_back(fmt::format(
                "topic {}: {} is {} but is declared as {}; it is not set back, because {}",
                declared_.name, key, from, to, risk));
        } else if (!has_setting(declared_.confirm, key, to)) {
            report_.refused.push_back(
                fmt::format("topic {0}: {1} stays {2}, because {3}; to accept that, add "
                            "`confirm: {{{1}: {4}}}` to the topic",
                            declared_.name, key, from, risk, to));
        } else {
            return true;
        }
        return false;
    }

    void plan_partitions() {
        const auto now = static_cast<int>(present_.topic.partitions.size());
        const int wanted = declared_.partitions;
        plan_.change.partitions_from = plan_.change.partitions_to = now;
        if (wanted != 0 && wanted < now) {
            (applied_.partitions == wanted ? report_.drift : report_.refused)
                .push_back(
                    fmt::format("topic {}: it has {} partitions but is declared with {}, and "
                                "Kafka cannot remove partitions",
                                declared_.name, now, wanted));
        } else if (wanted > now &&
                   is_confirmed("partitions", std::to_string(now), std::to_string(wanted), false,
                                "adding partitions cannot be undone and moves keys to other "
                                "partitions")) {
            plan_.change.partitions_to = wanted;
        }
        plan_.applied.partitions =
            applied_.partitions == wanted && wanted != 0 ? wanted : plan_.change.partitions_to;
    }

    // A partition that is being reassigned lists its old and its new replicas.
    void plan_replicas() {
        const auto size = [](const kafka::Partition& partition) {
            return static_cast<int>(partition.replicas.size());
        };
        const auto& partitions = present_.topic.partitions;
        const int fewest = size(*std::ranges::min_element(partitions, {}, size));
        const int most = size(*std::ranges::max_element(partitions, {}, size));
        const int wanted = declared_.replicas;
        const bool was_applied = applied_.replicas == wanted;
        plan_.applied.replicas = was_applied && wanted != 0 ? wanted
                                 : fewest < wanted          ? fewest
                                                            : most;
        const bool lowers = wanted != 0 && (was_applied ? fewest : most) > wanted;
        if (lowers ? is_confirmed("replicas", std::to_string(most), std::to_string(wanted),
                                  was_applied, "fewer replicas survive fewer failures")
                   : fewest < wanted) {
            report_.reassignments.push_back({declared_.name, wanted});
        }
    }

    void plan_setting(const TopicAlterOptions& one) {
        const auto change = plan_change(present_, one);
        for (const auto& setting : change.value_or(TopicChange{}).settings) {
            const auto& key = setting.name;
            const auto to = setting.to.value_or(document::kConfirmsDefault);
            const auto risk =
                change->losses.empty() ? "" : change->losses[0].substr(key.size() + 2);
            if (risk.empty() ||
                is_confirmed(key, setting.from, to, has_setting(applied_.config, key, to), risk)) {
                plan_.change.settings.push_back(setting);
            } else if (applied_.config.contains(key)) {
                plan_.applied.config[key] = applied_.config.at(key);
            } else {
                plan_.applied.config.erase(key);
            }
        }
    }

    void plan_settings() {
        plan_.applied.config = declared_.config;
        const auto wanted = declared_settings(declared_, present_.config, applied_);
        for (const auto& [key, value] : wanted.config) {
            plan_setting({.partitions = {}, .config = {{key, value}}, .unset = {}});
        }
        for (const auto& key : wanted.unset) {
            plan_setting({.partitions = {}, .config = {}, .unset = {key}});
        }
        for (const auto& [key, value] : present_.config) {
            if (!declared_.config.contains(key) && !has_setting(applied_.config, key, value)) {
                report_.drift.push_back(fmt::format("topic {}: {} is set to {} but is not declared",
                                                    declared_.name, key, value));
            }
        }
    }
};

}  // namespace

TopicAlterOptions declared_settings(const DeclaredTopic& declared, const TextMap& present,
                                    const InventoryTopic& applied) {
    TopicAlterOptions options;
    for (const auto& [key, value] : declared.config) {
        if (!has_setting(present, key, value)) {
            options.config[key] = value;
        }
    }
    for (const auto& [key, value] : applied.config) {
        if (!declared.config.contains(key) && has_setting(present, key, value)) {
            options.unset.push_back(key);
        }
    }
    return options;
}

DeclaredTopicPlan plan_declared_topic(const DeclaredTopic& declared,
                                      const TopicDescription& present,
                                      const InventoryTopic& applied, DeclarationReport& report) {
    return TopicPlanner(declared, present, applied, report).plan();
}

}  // namespace ballast
