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
#include "coordinator/cli/frame/reporting.hpp"
#include "coordinator/cli/groups/group_output.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/errors.hpp"
#include "coordinator/cli/output/exit_codes.hpp"
#include "coordinator/cli/output/preview_page.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/alteration.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast::cli {
namespace {

// What is missing is told beside what was printed, and is no success.
int report_gaps(Terminal& terminal, const Json::Value& answer) {
    print_each_warning(terminal, answer["warnings"]);
    return answer["warnings"].empty() ? kExitDone : kExitUnreachable;
}

int report_unconfirmed(Terminal& terminal, std::string_view deed) {
    return report_error(
        terminal, {ErrorKind::refused, fmt::format("not confirmed: nothing was {}", deed), {}},
        "type the group's name at the prompt, or pass --yes; use --dry-run to preview the change");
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
    terminal.write(render_groups(list, read.output(), terminal));
    return report_gaps(terminal, list);
}

Result<int> run_group_describe(const Reader& read, const ClusterChoice& choice,
                               Terminal& terminal) {
    auto call = call_with_lag_filter("/v1/group", read);
    call.query["group"] = read.argument();
    TRY(const auto group, call_all_pages(choice, call, {"partitions"}));
    terminal.write(render_group(group, !read.integer("lag-above"), read.output(), terminal));
    return report_gaps(terminal, group);
}

// The members that the plan and the reset share.
Json::Value reset_request(const Reader& read) {
    Json::Value body;
    body["group"] = read.argument();
    if (read.flag("create")) {
        body["create"] = true;
    }
    return body;
}

Json::Value reset_plan_request(const Reader& read) {
    auto body = reset_request(read);
    body["topics"] = text_array(read.texts("topic"));
    if (const auto moment = read.text("to-datetime")) {
        const auto ago = parse_duration(*moment);
        const auto then = ago ? SystemClock().wall() - *ago : *parse_rfc3339(*moment);
        body["to"] = "timestamp";
        body["value"] = std::max<Json::Int64>(
            0,
            std::chrono::duration_cast<std::chrono::milliseconds>(then.time_since_epoch()).count());
    } else if (const auto offset = read.text("to-offset")) {
        body["to"] = "offset";
        body["value"] = Json::Int64{parse_integer(*offset).value_or(0)};
    } else if (const auto shift = read.text("shift-by")) {
        body["to"] = "shift";
        body["value"] = Json::Int64{parse_integer(*shift).value_or(0)};
    } else {
        body["to"] = read.flag("to-latest") ? "latest" : "earliest";
    }
    return body;
}

// ": 3 records will be skipped", or nothing.
std::string reset_costs(const Json::Value& reset, bool is_dry_run) {
    const auto costs = consequences(
        read_offset_moves(JsonView(reset)).value_or(std::vector<OffsetMove>()), is_dry_run);
    return costs.empty() ? "" : ": " + costs;
}

Result<int> run_group_reset(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    const bool is_dry_run = read.flag("dry-run");
    TRY(auto reset, call_admin(choice, {.method = "POST",
                                        .path = "/v1/plan/group/reset",
                                        .body = reset_plan_request(read)}));
    const bool for_people = read.output() == OutputFormat::table;
    print_preview(preview_from_json(reset["preview"]), is_dry_run, read.output(), terminal);
    if (!is_dry_run) {
        const auto question = fmt::format("This resets the offsets of the group {}{}.",
                                          printable(name), reset_costs(reset, false));
        if (!read.flag("yes") && !terminal.confirm(question, name)) {
            return report_unconfirmed(terminal, "reset");
        }
        AdminCall commit{.method = "POST", .path = "/v1/group/reset", .body = reset_request(read)};
        commit.body["partitions"] = reset["partitions"];
        TRY(reset, call_admin(choice, commit));
    }
    terminal.write(for_people ? fmt::format("group {} {}{}\n", printable(name),
                                            is_dry_run ? "would be reset" : "reset",
                                            reset_costs(reset, is_dry_run))
                              : render_moves(reset, read.output()));
    return kExitDone;
}

Result<int> run_group_delete(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    const auto& name = read.argument();
    const bool is_dry_run = read.flag("dry-run");
    AdminCall check{.method = "POST", .path = "/v1/plan/group/delete"};
    check.body["group"] = name;
    TRY(auto deletion, call_admin(choice, check));
    const auto preview = preview_from_json(deletion["preview"]);
    print_preview(preview, is_dry_run, read.output(), terminal);
    if (!is_dry_run) {
        if (!read.flag("yes") && !terminal.confirm(preview.confirmation, name)) {
            return report_unconfirmed(terminal, "deleted");
        }
        TRY(deletion, call_admin(choice, {.method = "DELETE",
                                          .path = "/v1/group",
                                          .query = {{"group", name}, {"confirm", name}}}));
    }
    terminal.write(
        is_structured(read.output())
            ? structured_text(pick_members(deletion, {"group", "deleted"}), read.output())
            : fmt::format("group {} {}\n", printable(name),
                          is_dry_run ? "would be deleted" : "deleted"));
    return kExitDone;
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

int run_group_alter(const Reader& read, const ClusterChoice& choice, Terminal& terminal) {
    AdminCall call{.method = "POST", .path = "/v1/plan/group/alter"};
    call.body["group"] = read.argument();
    for (const auto& [key, setting] : read.key_values("config")) {
        call.body["config"][key] = setting;
    }
    call.body["unset"] = text_array(read.texts("unset"));
    return run_alteration(read, choice, terminal, "group", std::move(call));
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
        .run = reporting<run_group_list>,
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
            .run = reporting<run_group_describe>,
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
        .run = reporting<run_group_reset>,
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
            .run = reporting<run_group_delete>,
            .summary = "Delete a consumer group and its offsets",
            .text =
                "The command is refused while the group has active members. Consumers that join "
                "the group later start at the position that their auto.offset.reset selects.",
            .arguments = {{.value = value(ValueKind::group, "GROUP"),
                           .help = "Name of the consumer group"}},
            .options = {dry_run(), output({"text", "json", "yaml"})},
            .confirms = kDoNotAsk,
            .examples = {{"ballast group delete billing", "Delete the group after confirmation"}},
            .exit_codes = {{0, "the group was deleted, or the dry run succeeded"},
                           {1, "the group does not exist"},
                           {3, "a broker or its agent did not respond"},
                           {4, "the group has active members, or the change was not confirmed"}}};
}

CommandSpec group_settings_spec() {
    return {.path = "group settings",
            .run = reporting<run_group_settings>,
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
        .confirms = "Do not ask for confirmation, even if records may be skipped",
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
