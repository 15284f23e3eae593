#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <limits>
#include <utility>

#include "common/base/clock.hpp"
#include "common/base/display_width.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/admin/groups/group_json.hpp"
#include "coordinator/cli/frame/command.hpp"
#include "coordinator/cli/groups/group_output.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast::cli {
namespace {

// What is missing is told beside what was printed, and is no success.
int report_gaps(Terminal& terminal, const Json::Value& answer) {
    print_each_warning(terminal, answer["warnings"]);
    return answer["warnings"].empty() ? kExitDone : kExitUnreachable;
}

AdminCall call_with_lag_filter(const char* path, const Reader& read) {
    AdminCall call{.path = path};
    if (const auto lag = read.integer("lag-above")) {
        call.query["lag_above"] = std::to_string(*lag);
    }
    return call;
}

Result<Json::Value> keep_stalled(Json::Value list) {
    for (const auto& group : std::exchange(list["groups"], Json::arrayValue)) {
        if (!group.isMember("stalled")) {
            return fail(ErrorKind::unreachable,
                        "it is not known which groups are stalled, because no coordinator "
                        "has measured their lag yet; see `ballast status`");
        }
        if (group["stalled"].asBool()) {
            list["groups"].append(group);
        }
    }
    return list;
}

Result<int> run_group_list(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    auto call = call_with_lag_filter("/v1/groups", read);
    if (const auto states = read.texts("state"); !states.empty()) {
        call.query["state"] = join(states, ",");
    }
    TRY(auto list, call_all_pages(choice, call, {"groups"}));
    if (read.flag("stalled")) {
        TRY(list, keep_stalled(std::move(list)));
    }
    TRY(const auto page, render_groups(list, read.output(), terminal));
    terminal.write(page);
    return report_gaps(terminal, list);
}

Result<int> run_group_describe(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    auto call = call_with_lag_filter("/v1/group", read);
    call.query["group"] = read.argument();
    TRY(const auto group, call_all_pages(choice, call, {"partitions"}));
    TRY(const auto page, render_group(group, !read.integer("lag-above"), read.output(), terminal));
    terminal.write(page);
    return report_gaps(terminal, group);
}

api::GroupResetPlanRequest reset_plan_request(const Reader& read) {
    api::GroupResetPlanRequest request{
        .group = read.argument(), .topics = read.texts("topic"), .create = read.flag("create")};
    const auto offset = read.text("to-offset");
    request.to = read.flag("to-datetime") ? "timestamp"
                 : offset                 ? "offset"
                 : read.flag("shift-by")  ? "shift"
                 : read.flag("to-latest") ? "latest"
                                          : "earliest";
    request.value = read.flag("to-datetime")
                        ? read_timestamp(read, "to-datetime")
                        : (offset ? offset : read.text("shift-by")).and_then(parse_integer);
    return request;
}

Result<int> run_group_reset(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    TRY(auto reset,
        post_admin<api::GroupReset>(choice, "/v1/plan/group/reset", reset_plan_request(read)));
    api::GroupResetRequest request{.group = name, .create = read.flag("create")};
    for (const auto& [topic, partition, from, from_in_log, to] : reset.partitions) {
        request.partitions.push_back({topic, partition, from, from_in_log, to});
    }
    const auto preview = *reset.preview;
    TRY_VOID(run_change(
        {preview, name}, read, terminal, [&](const Accepted& /*accepted*/) -> Result<int> {
            TRY(reset, post_admin<api::GroupReset>(choice, "/v1/group/reset", request));
            return kExitDone;
        }));
    const auto costs =
        consequences(requested_moves(request).value_or(std::vector<OffsetMove>()), !reset.reset);
    return report_change(api::write(reset), {"group", "reset", "partitions"},
                         preview.changes_nothing ? ""
                                                 : fmt::format("group {} {}reset{}", name,
                                                               reset.reset ? "" : "would be ",
                                                               costs.empty() ? "" : ": " + costs),
                         read, terminal);
}

Result<int> run_group_delete(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    TRY(auto deletion, post_admin<api::GroupDeletion>(choice, "/v1/plan/group/delete",
                                                      api::GroupDeletionPlanRequest{name}));
    TRY_VOID(run_change({*deletion.preview, name}, read, terminal,
                        [&](const Accepted& /*accepted*/) -> Result<int> {
                            TRY_VOID(call_admin(choice,
                                                {.method = "DELETE",
                                                 .path = "/v1/group",
                                                 .query = {{"group", name}, {"confirm", name}}}));
                            deletion.deleted = true;
                            return kExitDone;
                        }));
    return report_change(
        api::write(deletion), {"group", "deleted"},
        fmt::format("group {} {}deleted", name, deletion.deleted ? "" : "would be "), read,
        terminal);
}

Result<int> run_group_settings(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    TRY(const auto answer,
        call_admin(choice, {.path = "/v1/group/settings", .query = {{"group", read.argument()}}}));
    const auto& settings = answer["settings"];
    if (is_structured(read.output())) {
        auto members = pick_members(answer, {"group"});
        members["settings"] = pick_from_each(settings, {"name", "value", "source"});
        terminal.write(structured_text(members, read.output()));
        return kExitDone;
    }
    Table table({{.title = "NAME"}, {.title = "VALUE"}, {.title = "SOURCE"}});
    for (const auto& setting : settings) {
        table.add({{printable(setting["name"].asString())},
                   {printable(setting["value"].asString())},
                   {setting["source"].asString()}});
    }
    terminal.write(table.render(terminal));
    return kExitDone;
}

Result<int> run_group_alter(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    const api::GroupAlterRequest request{name, api::if_any(read.key_values("config")),
                                         read.texts("unset")};
    TRY(const auto answer,
        change_object<api::GroupAlteration>("group/alter", request, name, read, choice, terminal));
    return report_change(api::write(answer), {"group", "altered", "config"},
                         answer.summary.empty() ? ""
                                                : fmt::format("group {} {}altered", name,
                                                              answer.altered ? "" : "would be "),
                         read, terminal);
}

constexpr std::int64_t kMaxOffset = std::numeric_limits<std::int64_t>::max();
constexpr std::string_view kNotAllKnown =
    "a broker did not respond or a group coordinator has failed, so the output is incomplete";

OptionSpec lag_above(std::string_view help) {
    return {.name = "lag-above", .value = integer("N", 0, 2'000'000'000), .help = help};
}

CommandSpec group_list_spec() {
    return {
        .path = "group list",
        .run = run_group_list,
        .summary = "List consumer groups and their lag",
        .text =
            "LAG is the consumer lag: the number of records past the group's committed offsets, "
            "summed over all its partitions. Deleted records do not count. A dash means that the "
            "group has no committed offsets. "
            "A plus sign means that a partition of its topics has records but no committed offset. "
            "'unknown' means that a partition has no leader or that its leader did not respond. "
            "TYPE is the group protocol: classic, consumer, share or streams. STALLED is the time "
            "for which its consumers have not advanced in a partition with unread records, from "
            "five minutes on.",
        .options = {{.name = "state",
                     .value = choice(
                         "STATE", {"Stable", "Empty", "PreparingRebalance", "CompletingRebalance",
                                   "Assigning", "Reconciling", "NotReady"}),
                     .help = "Show only groups in this state; can be repeated",
                     .repeatable = true},
                    lag_above("Show only groups whose lag is above N or unknown"),
                    {.name = "stalled", .value = flag(), .help = "Show only stalled groups"},
                    output({"table", "json", "yaml"})},
        .examples = {{"ballast group list", "List all groups"},
                     {"ballast group list --state Empty --lag-above 0",
                      "Find groups that have lag but no consumers"}},
        .exit_codes = {{0, "the result was printed"}, {3, kNotAllKnown}}};
}

CommandSpec group_describe_spec() {
    return {.path = "group describe",
            .run = run_group_describe,
            .summary = "Show a consumer group's members, offsets and lag",
            .text =
                "The table has a row for each partition of the topics that the group reads or has "
                "offsets for, and a row for each member that has no partitions. A dash means that "
                "no offset was committed. For a share group, CURRENT-OFFSET is the start offset, "
                "and a partition has a row for each member that reads it.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"),
                           .help = "Name of the consumer group"}},
            .options = {lag_above("Show only partitions whose lag is above N or unknown"),
                        output({"table", "json", "yaml"})},
            .examples = {{"ballast group describe billing", "Show the lag of each partition"},
                         {"ballast group describe billing -o json | jq '.lag, .lag_known'",
                          "Get the total lag for an alert"}},
            .exit_codes = {
                {0, "the result was printed"}, {1, "the group does not exist"}, {3, kNotAllKnown}}};
}

constexpr std::string_view kWhich = "the topic selection";
constexpr std::string_view kWhere = "the target offset";

CommandSpec group_reset_spec() {
    return {
        .path = "group reset",
        .run = run_group_reset,
        .summary = "Reset the offsets of a consumer group",
        .text =
            "The command shows the current and the new offset of each partition and asks for "
            "confirmation before it commits them. It is refused while the group has active "
            "members, so stop the consumers first. An offset outside the range of the log is "
            "replaced by the nearest valid offset.",
        .arguments = {{.value = value(ValueKind::group, "GROUP"),
                       .help = "Name of the consumer group"}},
        .options =
            {{.name = "topic",
              .value = value(ValueKind::text, "TOPIC[:N,N]"),
              .help = "Reset this topic, or only the listed partitions; can be repeated",
              .repeatable = true,
              .one_of = kWhich},
             {.name = "all-topics",
              .value = flag(),
              .help =
                  "Reset all partitions of each topic in which the group has a committed offset",
              .one_of = kWhich},
             {.name = "to-earliest",
              .value = flag(),
              .help = "Reset to the earliest offset, to read all records again",
              .one_of = kWhere},
             {.name = "to-latest",
              .value = flag(),
              .help = "Reset to the latest offset, to skip all existing records",
              .one_of = kWhere},
             {.name = "to-offset",
              .value = integer("N", 0, kMaxOffset),
              .help = "Reset to this offset",
              .one_of = kWhere},
             {.name = "to-datetime",
              .value = value(ValueKind::moment, "TIME"),
              .help = "Reset to the first record at or after this time: "
                      "2026-01-31T09:00:00Z, 2026-01-31T10:00:00+01:00, or 2h for two hours ago",
              .one_of = kWhere},
             {.name = "shift-by",
              .value = integer("N", -kMaxOffset, kMaxOffset),
              .help = "Move the offsets forward by N, or back if N is negative",
              .one_of = kWhere},
             {.name = "create",
              .value = flag(),
              .help = "Create the group if it does not exist, so that its first consumers start at "
                      "these offsets"},
             dry_run(),
             output({"table", "json", "yaml"})},
        .confirms = kDoNotAsk,
        .examples = {{"ballast group reset billing --all-topics --to-datetime 2h --dry-run",
                      "Preview a replay of the last two hours"},
                     {"ballast group reset billing --topic orders:0 --shift-by 1",
                      "Skip a record that the consumer cannot process"}},
        .exit_codes = {{0, "the offsets were reset, or the dry run succeeded"},
                       {1, "the group, topic or partition does not exist"},
                       {3, "a broker or its agent did not respond"},
                       {4, "the group has active members, or the change was not confirmed"}}};
}

CommandSpec group_delete_spec() {
    return {.path = "group delete",
            .run = run_group_delete,
            .summary = "Delete a consumer group and its offsets",
            .text =
                "The command is refused while the group has active members. Consumers that join "
                "the group later start at the position that their auto.offset.reset selects.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"),
                           .help = "Name of the consumer group"}},
            .options = {dry_run(), output({"text", "json", "yaml"})},
            .confirms = kDoNotAsk,
            .risks = {Risk::loss},
            .examples = {{"ballast group delete billing", "Delete the group after confirmation"}},
            .exit_codes = {{0, "the group was deleted, or the dry run succeeded"},
                           {1, "the group does not exist"},
                           {3, "a broker or its agent did not respond"},
                           {4, "the group has active members, or the change was not confirmed"}}};
}

CommandSpec group_settings_spec() {
    return {.path = "group settings",
            .run = run_group_settings,
            .summary = "Show the settings of a group",
            .text = "The list has every group setting that the brokers know. It needs Kafka 4.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"), .help = "Name of the group"}},
            .options = {output({"table", "json", "yaml"})},
            .examples = {{"ballast group settings workers", "Show the effective settings"}},
            .exit_codes = {{0, "the result was printed"},
                           {3, "no broker responded"},
                           {4, "this Kafka has no group settings"}}};
}

CommandSpec group_alter_spec() {
    return {
        .path = "group alter",
        .run = run_group_alter,
        .summary = "Change the settings of a group",
        .text =
            "The command shows the changes and applies them. It asks for confirmation if the "
            "group may then skip records. The group need not exist yet.",
        .arguments = {{.value = value(ValueKind::group, "GROUP"), .help = "Name of the group"}},
        .options = {{.name = "config",
                     .value = value(ValueKind::key_value, "KEY=VALUE"),
                     .help = "Group setting, which may have a unit such as 45s; can be repeated",
                     .repeatable = true},
                    {.name = "unset",
                     .value = value(ValueKind::text, "KEY"),
                     .help = "Remove a setting so that the broker default applies; can be repeated",
                     .repeatable = true},
                    dry_run(),
                    output({"text", "json", "yaml"})},
        .confirms = "Has no effect, because only --accept-loss accepts that records may be skipped",
        .risks = {Risk::loss},
        .examples = {{"ballast group alter workers --config share.auto.offset.reset=earliest",
                      "Let a new share group read the existing records"}},
        .exit_codes = {{0, "the group was altered or needed no change, or the dry run succeeded"},
                       {2, "the command line is wrong, or the brokers do not know a key"},
                       {3, "no broker responded"},
                       {4, "the change was not confirmed, or Kafka rejected it"}}};
}

}  // namespace

std::vector<CommandSpec> group_rows() {
    return {group_list_spec(),  group_describe_spec(), group_settings_spec(),
            group_alter_spec(), group_reset_spec(),    group_delete_spec()};
}

}  // namespace ballast::cli
