#include "coordinator/cli/groups/group_output.hpp"

#include <fmt/format.h>

#include <map>
#include <utility>
#include <vector>

#include "common/base/display_width.hpp"
#include "common/base/json.hpp"
#include "common/base/plural.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"
#include "coordinator/cli/topics/producers_command.hpp"

namespace ballast::cli {
namespace {

std::string total_lag(const Json::Value& group) {
    const bool may_be_more = !group["lag"].isNull() && !group["lag_known"].asBool();
    return group["lag_unavailable"].asBool() ? "unknown"
                                             : number_cell(group["lag"]) + (may_be_more ? "+" : "");
}

// What both commands say of a group.
Json::Value summary(const Json::Value& group) {
    return pick_members(group, {"name", "state", "protocol_type", "coordinator", "lag", "lag_known",
                                "type", "stalled", "stalled_seconds", "rebalance_reason"});
}

std::string stalled_for(const Json::Value& entry) {
    return format_duration(std::chrono::seconds{entry["stalled_seconds"].asInt64()});
}

std::string head_line(const Json::Value& group, const Terminal& terminal) {
    const auto members = group["members"].size();
    const auto assignor = group["assignor"].asString();
    const auto type = group["type"].asString();
    return fmt::format("{}: {}, {}, lag {}, coordinator {}{}{}\n",
                       terminal.paint(Colour::bold, printable(group["name"].asString())),
                       group["state"].asString(), counted(members, "member"), total_lag(group),
                       group["coordinator"].asString(),
                       assignor.empty() ? "" : ", assignor " + printable(assignor),
                       type == "classic" ? "" : ", type " + type);
}

std::string note_of(const Json::Value& partition) {
    if (const auto& late = partition["late_transaction"]; late.isObject()) {
        return fmt::format("a late transaction holds read_committed consumers at offset {}",
                           late["start_offset"].asInt64());
    }
    const auto& committed = partition["current_offset"];
    if (partition["stalled_seconds"].isIntegral()) {
        return "stalled for " + stalled_for(partition);
    }
    if (const auto waiting =
            partition["log_end_offset"].asInt64() - partition["log_start_offset"].asInt64();
        committed.isNull() && partition["member"] == "" && partition["problem"] == "" &&
        waiting > 0) {
        return fmt::format("no member and no committed offset: {} unread",
                           counted(waiting, "record"));
    }
    const auto deleted = partition["log_start_offset"].asInt64() - committed.asInt64();
    if (!committed.isNull() && deleted > 0) {
        return fmt::format("committed offset is below the log start: {} deleted unread",
                           counted(deleted, "record"));
    }
    return partition["lag"].asInt64() < 0 ? "committed offset is past the log end"
                                          : partition["problem"].asString();
}

void add_member(const Json::Value& member, bool with_instance, std::vector<Cell>& row) {
    row.push_back({or_dash(member["id"].asString())});
    if (with_instance) {
        row.push_back({or_dash(member["instance_id"].asString())});
    }
    row.push_back({or_dash(member["host"].asString())});
    row.push_back({or_dash(member["client_id"].asString())});
}

}  // namespace

std::string render_groups(const Json::Value& list, OutputFormat format, const Terminal& terminal) {
    if (format != OutputFormat::table) {
        Json::Value groups(Json::arrayValue);
        for (const auto& group : list["groups"]) {
            auto answer = summary(group);
            answer["members"] = group["members"];
            groups.append(std::move(answer));
        }
        return structured_text(json_object({{"groups", std::move(groups)},
                                            {"complete", list["warnings"].empty()},
                                            {"warnings", list.get("warnings", Json::arrayValue)}}),
                               format);
    }
    Table table({{.title = "NAME"},
                 {.title = "STATE"},
                 {.title = "PROTOCOL"},
                 {.title = "MEMBERS", .right = true},
                 {.title = "LAG", .right = true},
                 {.title = "COORDINATOR"},
                 {.title = "TYPE"},
                 {.title = "STALLED"}});
    for (const auto& group : list["groups"]) {
        table.add(
            {{group["name"].asString()},
             {group["state"].asString()},
             {or_dash(group["protocol_type"].asString())},
             {number_cell(group["members"])},
             {total_lag(group)},
             {group["coordinator"].asString()},
             {group["type"].asString()},
             group["stalled"].asBool() ? Cell{stalled_for(group), Colour::yellow} : Cell{"-"}});
    }
    return table.render(terminal);
}

std::string render_group(const Json::Value& group, bool idle_members, OutputFormat format,
                         const Terminal& terminal) {
    if (format != OutputFormat::table) {
        auto answer = summary(group);
        answer["assignor"] = group["assignor"];
        answer["members"] = pick_from_each(
            group["members"], {"id", "instance_id", "client_id", "host", "partitions"});
        answer["partitions"] = pick_from_each(
            group["partitions"],
            {"topic", "partition", "current_offset", "log_end_offset", "lag", "member", "problem",
             "members", "log_start_offset", "late_transaction", "stalled_seconds"});
        return structured_text(answer, format);
    }
    std::map<std::string, Json::Value> members;
    bool with_instance = false;
    for (const auto& member : group["members"]) {
        members[member["id"].asString()] = member;
        with_instance = with_instance || !member["instance_id"].asString().empty();
    }
    std::vector<Column> columns{{.title = "TOPIC"},
                                {.title = "PARTITION", .right = true},
                                {.title = "CURRENT-OFFSET", .right = true},
                                {.title = "LOG-END-OFFSET", .right = true},
                                {.title = "LAG", .right = true},
                                {.title = "CONSUMER-ID"},
                                {.title = "HOST"},
                                {.title = "CLIENT-ID"},
                                {.title = "NOTE"}};
    if (with_instance) {
        columns.insert(columns.begin() + 6, {.title = "GROUP-INSTANCE-ID"});
    }
    Table table(std::move(columns));
    std::string advice;
    for (const auto& partition : group["partitions"]) {
        const auto topic = partition["topic"].asString();
        if (advice.empty() && partition["late_transaction"].isObject()) {
            advice = late_transaction_advice(topic);
        }
        const auto number = number_cell(partition["partition"]);
        const bool has_problem = !partition["problem"].asString().empty();
        const auto& end = partition["log_end_offset"];
        std::vector<Cell> row{{topic},
                              {number},
                              {number_cell(partition["current_offset"])},
                              {has_problem && end.isNull() ? "unknown" : number_cell(end)},
                              {has_problem ? "unknown" : number_cell(partition["lag"])}};
        add_member(members[partition["member"].asString()], with_instance, row);
        row.push_back({note_of(partition), Colour::yellow});
        table.add(std::move(row));
        for (Json::ArrayIndex i = 1; i < partition["members"].size(); ++i) {
            std::vector<Cell> also{{topic}, {number}, {""}, {""}, {""}};
            add_member(members[partition["members"][i].asString()], with_instance, also);
            table.add(std::move(also));
        }
    }
    for (const auto& member : group["members"]) {
        if (idle_members && member["partitions"].asInt64() == 0) {
            std::vector<Cell> row{{"-"}, {"-"}, {"-"}, {"-"}, {"-"}};
            add_member(member, with_instance, row);
            table.add(std::move(row));
        }
    }
    if (const auto reason = group["rebalance_reason"].asString(); !reason.empty()) {
        advice += fmt::format("the group keeps rebalancing: {}\n", printable(reason));
    }
    return head_line(group, terminal) + table.render(terminal) + advice;
}

}  // namespace ballast::cli
