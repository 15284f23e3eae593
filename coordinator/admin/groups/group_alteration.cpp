#include "coordinator/admin/groups/group_alteration.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/cluster_kafka.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/topics/topic_json.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

Result<coordinator::GroupSettings> settings_of_group(KafkaAdmin& kafka, const std::string& group) {
    if (group.empty()) {
        return fail(ErrorKind::invalid, "the group ID must not be empty");
    }
    TRY(auto groups, kafka.read_groups({group}));
    std::ranges::sort(groups[group], {}, &kafka::ConfigEntry::name);
    return std::move(groups[group]);
}

Result<AdminAnswer> get_group_settings(const AdminCluster& cluster, const AdminRequest& request) {
    const auto group = coordinator::text_of(request.http, "group");
    ClusterKafka kafka(cluster);
    TRY(const auto settings, settings_of_group(kafka, group));
    return AdminAnswer{
        api::write(api::GroupSettings{group, to_vector(settings, config_entry_message)})};
}

template <bool Applies>
Result<AdminAnswer> alter_group(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::GroupAlterRequest>(request.body));
    const auto& group = body.group;
    TopicAlterOptions options{.unset = *body.unset};
    TRY(options.config, requested_config(*body.config));
    ClusterKafka kafka(cluster);
    TRY(const auto present, settings_of_group(kafka, group));
    TRY(const auto change, plan_group_change(group, present, options));
    ChangeSet changes;
    changes.groups.assign(change.settings.empty() ? 0 : 1, change);
    const bool does = Applies && !changes.groups.empty();
    TRY(const auto effects, make_requested_changes(cluster, kafka, request, changes, !does));
    api::GroupAlteration answer{.group = group,
                                .altered = does,
                                .config = setting_messages(change.settings),
                                .summary = describe_group_change(change),
                                .losses = losses_in(effects)};
    add_effects(answer.warnings, answer.effects, effects);
    if (!Applies) {
        answer.preview = alteration_preview("group " + group, {.settings = change.settings});
        add_effects(answer.preview.edit(), effects);
    }
    return AdminAnswer{
        api::write(answer),
        does ? fmt::format("altered group {}: {}", group, join(answer.summary, ", ")) : ""};
}

}  // namespace

Result<guard::GroupChange> plan_group_change(const std::string& group,
                                             const coordinator::GroupSettings& present,
                                             const TopicAlterOptions& options) {
    TopicDescription like_topic{.config = coordinator::own_settings(present)};
    std::vector<std::string> known;
    for (const auto& entry : present) {
        like_topic.in_force[entry.name] = entry.value.value_or("");
        known.push_back(entry.name);
    }
    auto keys = options.unset;
    for (const auto& entry : options.config) {
        keys.push_back(entry.first);
    }
    for (const auto& key : keys) {
        if (!like_topic.in_force.contains(key)) {
            const auto near = nearest(key, known);
            return fail(ErrorKind::invalid,
                        fmt::format("the brokers have no group setting {}; {}", key,
                                    near ? fmt::format("did you mean {}?", *near)
                                         : "`ballast group settings GROUP` lists them"));
        }
    }
    TRY(auto change, plan_change(like_topic, options));
    return guard::GroupChange{.group = group, .settings = std::move(change.settings)};
}

std::vector<std::string> describe_group_change(const guard::GroupChange& change) {
    return describe_topic_change({.settings = change.settings});
}

std::vector<AdminRoute> group_settings_routes() {
    auto show = admin_route("GET", "/v1/group/settings", get_group_settings, "getGroupSettings",
                            "Returns the effective settings of a group", "GroupSettings");
    show.api.query = {{.name = "group",
                       .type = coordinator::ParameterType::text,
                       .description = "The group ID.",
                       .required = true,
                       .least = 1}};
    auto plan = admin_route(
        "POST", "/v1/plan/group/alter", alter_group<false>, "planGroupAlteration",
        "Validates a change to a group's settings and shows whether it may lose records",
        "GroupAlteration", "GroupAlterRequest");
    return {show, plan,
            admin_route("POST", "/v1/group/alter", alter_group<true>, "alterGroup",
                        "Changes the settings of a group", "GroupAlteration", "GroupAlterRequest")};
}

}  // namespace ballast
