// The routes for consumer groups. A group ID can be any text, so it is never part of the path.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "common/base/advice.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_null.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/groups/group_alteration.hpp"
#include "coordinator/admin/groups/group_changes.hpp"
#include "coordinator/admin/groups/group_json.hpp"
#include "coordinator/admin/groups/group_questions.hpp"
#include "coordinator/admin/groups/group_reader.hpp"
#include "coordinator/admin/guarded_request.hpp"
#include "coordinator/admin/topics/producer_routes.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

constexpr std::chrono::seconds kGroupLimit{5};
constexpr std::int64_t kGroupsPerPage = 2'000;

std::optional<std::int64_t> requested_lag(const http::Request& request) {
    return parse_integer(coordinator::text_of(request, "lag_above"));
}

// Kafka would return an empty list for a misspelled state.
Result<std::vector<std::string>> requested_states(const http::Request& request) {
    std::vector<std::string> states;
    const auto text = coordinator::text_of(request, "state");
    if (text.empty()) {
        return states;
    }
    const std::vector<std::string> known{
        "Stable",      "Empty",   "PreparingRebalance", "CompletingRebalance", "Assigning",
        "Reconciling", "NotReady"};
    for (const auto state : split(text, ',')) {
        states.emplace_back(state);
        if (std::ranges::find(known, states.back()) == known.end()) {
            return fail(ErrorKind::invalid,
                        fmt::format("state={}: the states are {}", state, join(known, ", ")));
        }
    }
    return states;
}

Result<AdminAnswer> get_groups(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto states, requested_states(request.http));
    const auto& query = request.http.query;
    const auto after = query.contains("after") ? std::optional(query.at("after")) : std::nullopt;
    const auto most = coordinator::integer_or(request.http, "limit", kGroupsPerPage);
    GroupReader reader(broker_agents(cluster), kGroupLimit);
    reader.list_whole_topics();
    TRY(const auto groups, reader.list(states, after, static_cast<std::size_t>(most)));
    const auto lag_above = requested_lag(request.http);
    api::GroupList out{.next = reader.next(), .warnings = reader.gaps()};
    for (const auto& group : groups) {
        if (!lag_above || may_be_above(lag_of(group), *lag_above)) {
            out.groups.push_back(group_entry(group));
        }
    }
    return AdminAnswer{api::write(out)};
}

// What cannot be read here, for example through an older agent, only leaves the member null.
void add_late_transactions(AskedBrokers& brokers,
                           std::vector<api::GroupDescriptionPartition>& rows) {
    constexpr std::size_t kMostDescribed = 20;
    std::map<std::pair<std::string, std::int64_t>, api::GroupDescriptionPartition*> by_partition;
    std::set<std::string> topics;
    for (auto& row : rows) {
        row.late_transaction.set_null();
        by_partition[{row.topic, row.partition}] = &row;
        topics.insert(row.topic);
    }
    if (topics.empty()) {
        return;
    }
    std::vector<PartitionTransactions> partitions;
    const auto metadata =
        read_topics(brokers, {topics.begin(), topics.end()}).value_or(kafka::Metadata());
    for (const auto& topic : metadata.topics) {
        for (const auto& one : topic.partitions) {
            if (by_partition.contains({topic.name, one.index})) {
                partitions.push_back(
                    {.topic = topic.name, .partition = one.index, .leader = one.leader});
            }
        }
    }
    const auto late =
        find_late_transactions(brokers, std::move(partitions), kMostDescribed, SystemClock());
    for (const auto& partition : late.partitions) {
        by_partition.at({partition.topic, partition.partition})->late_transaction =
            transaction_message(*partition.first_late());
    }
}

Result<AdminAnswer> get_group(const AdminCluster& cluster, const AdminRequest& request) {
    GroupPartitionPage page{.lag_above = requested_lag(request.http)};
    if (const auto after = coordinator::text_of(request.http, "after"); !after.empty()) {
        const auto last = parse_reset_topic(after);
        if (!last || last->partitions.size() != 1) {
            return fail(
                ErrorKind::invalid,
                fmt::format("after={}: must be the `next` of the previous response", after));
        }
        page.after_topic = last->topic;
        page.after_partition = last->partitions.front();
    }
    GroupReader reader(broker_agents(cluster), kGroupLimit);
    reader.list_whole_topics();
    TRY(const auto group, reader.describe(coordinator::text_of(request.http, "group")));
    auto out = group_message(group, page);
    add_late_transactions(reader.brokers(), out.partitions);
    out.warnings = reader.gaps();
    return AdminAnswer{api::write(out)};
}

// Errors: also refused, while it has members.
Result<Group> group_to_delete(GroupReader& reader, const std::string& name) {
    TRY(auto group, reader.describe(name));
    TRY_VOID(check_without_members(group, "deleted"));
    return group;
}

// A misspelled group ID must not create a group, so that needs the member `create`.
Result<Group> group_to_reset(GroupReader& reader, const std::string& name, bool may_create,
                             bool commits) {
    if (may_create && name.empty()) {
        return fail(ErrorKind::invalid, "/group: must not be empty");
    }
    TRY(auto group, may_create&& commits ? reader.locate_for_commit(name) : reader.locate(name));
    if (group.state == kDead && !may_create) {
        return std::unexpected(with_advice(
            {ErrorKind::not_found,
             fmt::format("there is no group '{}'; run `ballast group list` to see all groups",
                         name),
             {}},
            "use {create} to set the offsets of a new group"));
    }
    TRY_VOID(check_without_members(group, "reset"));
    return group;
}

Result<ResetTarget> requested_target(const api::GroupResetPlanRequest& body) {
    using To = ResetTarget::To;
    using Named = std::pair<std::string_view, To>;
    constexpr std::array kTargets{Named{"earliest", To::earliest}, Named{"latest", To::latest},
                                  Named{"offset", To::offset}, Named{"timestamp", To::time},
                                  Named{"shift", To::shift}};
    const auto& word = body.to;
    // The schema allows no other word.
    ResetTarget target{
        .to = std::ranges::find(kTargets, std::string_view(word), &Named::first)->second};
    if (target.to == To::earliest || target.to == To::latest) {
        if (body.value.is_set()) {
            return fail(ErrorKind::invalid, fmt::format("/value: {} takes no value", word));
        }
        return target;
    }
    if (!body.value.is_set()) {
        return fail(ErrorKind::invalid, "/value: expected an integer");
    }
    target.number = *body.value;
    if (target.number < 0 && target.to != To::shift) {
        return fail(ErrorKind::invalid, fmt::format("/value: the {} must not be negative", word));
    }
    return target;
}

Result<AdminAnswer> plan_group_reset(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::GroupResetPlanRequest>(request.body));
    TRY(const auto target, requested_target(body));
    TRY_VOID(refuse_null(request.body, "topics"));
    std::vector<ResetTopic> topics;
    for (const auto& text : *body.topics) {
        TRY(auto topic, parse_reset_topic(text));
        topics.push_back(std::move(topic));
    }
    GroupReader reader(broker_agents(cluster), kGroupLimit);
    TRY(const auto group, group_to_reset(reader, body.group, *body.create, false));
    TRY(const auto moves, plan_reset(reader.brokers(), group, topics, target));
    auto answer = reset_message(body.group, moves, false);
    answer.warnings = timestamp_warnings(moves);
    const auto effects = effects_of(offset_change(group, moves));
    answer.effects = to_vector(effects, effect_message);
    answer.preview = reset_preview(answer);
    add_effects(answer.preview.edit(), effects);
    return AdminAnswer{api::write(answer)};
}

Result<AdminAnswer> post_group_reset(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto reset, api::read_request<api::GroupResetRequest>(request.body));
    const auto& name = reset.group;
    TRY(auto planned, requested_moves(reset));
    GroupReader reader(broker_agents(cluster), kGroupLimit);
    TRY(const auto group, group_to_reset(reader, name, *reset.create, true));
    TRY(const auto moves, recheck_reset(reader.brokers(), group, std::move(planned)));
    // The request names each old and new offset, which is the consent to skip what lies between.
    TRY(const auto approved, guard::approve(offset_change(group, moves), {.loss = true}));
    TRY_VOID(commit_offsets(reader.brokers(), group, approved));
    const auto costs = consequences(moves, false);
    return AdminAnswer{.body = api::write(reset_message(name, moves, true)),
                       .event = fmt::format("reset the offsets of group {} in {}{}", name,
                                            counted(moves.size(), "partition"),
                                            costs.empty() ? "" : ": " + costs)};
}

Result<AdminAnswer> plan_group_deletion(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto body, api::read_request<api::GroupDeletionPlanRequest>(request.body));
    GroupReader reader(broker_agents(cluster), kGroupLimit);
    TRY(const auto group, group_to_delete(reader, body.group));
    Preview preview{
        .object = "group " + group.name,
        .summary = {fmt::format("This deletes the group {} and its committed offsets in {}.",
                                group.name, counted(group.partitions.size(), "partition"))},
        .notes = {"Consumers that join it later start where their auto.offset.reset says."}};
    auto effects = effects_of(guard::GroupDeletion{group.name});
    if (const auto lag = lag_of(group); lag.unknown || lag.records.value_or(0) > 0) {
        effects.front().message += fmt::format(
            "; the group has not read {}, which a consumer that starts at the end never reads",
            lag.unknown ? "an unknown number of records" : counted(*lag.records, "record"));
    }
    add_effects(preview, effects);
    return AdminAnswer{
        api::write(api::GroupDeletion{preview, group.name, false, std::ssize(group.partitions)})};
}

Result<AdminAnswer> remove_group(const AdminCluster& cluster, const AdminRequest& request) {
    TRY_VOID(JsonView(request.body).only({}));
    const auto name = coordinator::text_of(request.http, "group");
    if (!request.http.query.contains("confirm") || request.http.query.at("confirm") != name) {
        return fail(ErrorKind::refused,
                    "not confirmed: nothing was deleted; repeat the group ID in the parameter "
                    "confirm to delete the group and its committed offsets",
                    "NOT_CONFIRMED");
    }
    GroupReader reader(broker_agents(cluster), kGroupLimit);
    TRY(const auto group, group_to_delete(reader, name));
    TRY(const auto approved, guard::approve(guard::GroupDeletion{name}, {.loss = true}));
    TRY_VOID(delete_group(reader.brokers(), group, approved));
    return AdminAnswer{
        .body = api::write(api::GroupDeletion{
            .group = name, .deleted = true, .partition_count = std::ssize(group.partitions)}),
        .event = "deleted group " + name};
}

}  // namespace

std::vector<AdminRoute> group_routes() {
    using coordinator::Parameter;
    using coordinator::ParameterType;
    const Parameter group{.name = "group",
                          .type = ParameterType::text,
                          .description = "The group ID.",
                          .required = true};
    const Parameter after{.name = "after",
                          .type = ParameterType::text,
                          .description = "Continue with the `next` of the previous response."};
    const Parameter lag{.name = "lag_above",
                        .type = ParameterType::integer,
                        .description = "Return only entries whose lag is higher or not known."};
    auto list = admin_route("GET", "/v1/groups", get_groups, "listGroups",
                            "Lists consumer groups and their lag in order of name", "GroupList");
    list.api.query = {
        {.name = "state",
         .type = ParameterType::text,
         .description = "Return only groups in these states, such as `Empty,Stable`."},
        lag,
        after,
        {.name = "limit",
         .type = ParameterType::integer,
         .description = "The maximum number of groups to read, before `lag_above` is applied. The "
                        "default is 2,000.",
         .least = 1,
         .most = kGroupsPerPage}};
    auto describe = admin_route("GET", "/v1/group", get_group, "describeGroup",
                                "Returns a consumer group's members, and its offsets and lag in up "
                                "to 10,000 partitions",
                                "GroupDescription");
    describe.api.query = {group, lag, after};
    auto plan = admin_route("POST", "/v1/plan/group/reset", plan_group_reset, "planGroupReset",
                            "Computes the new offsets of a consumer group that has no members",
                            "GroupReset", "GroupResetPlanRequest");
    auto reset = admin_route("POST", "/v1/group/reset", post_group_reset, "resetGroup",
                             "Commits new offsets for a consumer group that has no members",
                             "GroupReset", "GroupResetRequest");
    reset.api.route.body_limit = std::size_t{16} << 20U;
    auto check = admin_route("POST", "/v1/plan/group/delete", plan_group_deletion,
                             "planGroupDeletion", "Checks whether a consumer group can be deleted",
                             "GroupDeletion", "GroupDeletionPlanRequest");
    auto removal = admin_route("DELETE", "/v1/group", remove_group, "deleteGroup",
                               "Deletes a consumer group that has no members, and its offsets",
                               "GroupDeletion");
    removal.api.query = {
        group,
        {.name = "confirm",
         .type = ParameterType::text,
         .description = "The group ID again. Without it, the request is refused."}};
    std::vector<AdminRoute> rows{list, describe, plan, reset, check, removal};
    std::ranges::move(group_settings_routes(), std::back_inserter(rows));
    for (auto& row : rows) {
        row.api.route.deadline = std::chrono::minutes{2};
    }
    return rows;
}

}  // namespace ballast
