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
#include "coordinator/contract/messages.hpp"

namespace ballast::cli {
namespace {

template <class Summary>
std::string total_lag(const Summary& group) {
    const bool may_be_more = group.lag.is_set() && !group.lag_known;
    return group.lag_unavailable ? "unknown" : number_or(group.lag) + (may_be_more ? "+" : "");
}

// What both commands say of a group.
Json::Value summary(const Json::Value& group) {
    return pick_members(group, {"name", "state", "protocol_type", "coordinator", "lag", "lag_known",
                                "type", "stalled", "stalled_seconds", "rebalance_reason"});
}

std::string stalled_for(std::int64_t seconds) {
    return format_duration(std::chrono::seconds{seconds});
}

std::string head_line(const api::GroupDescription& group, const Terminal& terminal) {
    return fmt::format("{}: {}, {}, lag {}, coordinator {}{}{}\n",
                       terminal.paint(Colour::bold, printable(group.name)), group.state,
                       counted(group.members.size(), "member"), total_lag(group), group.coordinator,
                       group.assignor.empty() ? "" : ", assignor " + printable(group.assignor),
                       group.type == "classic" ? "" : ", type " + group.type);
}

std::string note_of(const api::GroupDescriptionPartition& partition) {
    if (partition.late_transaction.is_set()) {
        return fmt::format("a late transaction holds read_committed consumers at offset {}",
                           partition.late_transaction->start_offset);
    }
    const auto& committed = partition.current_offset;
    if (partition.stalled_seconds.is_set()) {
        return "stalled for " + stalled_for(*partition.stalled_seconds);
    }
    if (const auto waiting = *partition.log_end_offset - *partition.log_start_offset;
        !committed.is_set() && partition.member.empty() && partition.problem.empty() &&
        waiting > 0) {
        return fmt::format("no member and no committed offset: {} unread",
                           counted(waiting, "record"));
    }
    const auto deleted = *partition.log_start_offset - *committed;
    if (committed.is_set() && deleted > 0) {
        return fmt::format("committed offset is below the log start: {} deleted unread",
                           counted(deleted, "record"));
    }
    return *partition.lag < 0 ? "committed offset is past the log end" : partition.problem;
}

void add_member(const api::GroupDescriptionMember& member, bool with_instance,
                std::vector<Cell>& row) {
    row.push_back({or_dash(member.id)});
    if (with_instance) {
        row.push_back({or_dash(member.instance_id)});
    }
    row.push_back({or_dash(member.host)});
    row.push_back({or_dash(member.client_id)});
}

}  // namespace

Result<std::string> render_groups(const Json::Value& list, OutputFormat format,
                                  const Terminal& terminal) {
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
    TRY(const auto listed, api::read<api::GroupList>(list));
    Table table({{.title = "NAME"},
                 {.title = "STATE"},
                 {.title = "PROTOCOL"},
                 {.title = "MEMBERS", .right = true},
                 {.title = "LAG", .right = true},
                 {.title = "COORDINATOR"},
                 {.title = "TYPE"},
                 {.title = "STALLED"}});
    for (const auto& group : listed.groups) {
        table.add({{group.name},
                   {group.state},
                   {or_dash(group.protocol_type)},
                   {std::to_string(group.members)},
                   {total_lag(group)},
                   {group.coordinator},
                   {group.type},
                   *group.stalled ? Cell{stalled_for(*group.stalled_seconds), Colour::yellow}
                                  : Cell{"-"}});
    }
    return table.render(terminal);
}

Result<std::string> render_group(const Json::Value& described, bool idle_members,
                                 OutputFormat format, const Terminal& terminal) {
    if (format != OutputFormat::table) {
        auto answer = summary(described);
        answer["assignor"] = described["assignor"];
        answer["members"] = pick_from_each(
            described["members"], {"id", "instance_id", "client_id", "host", "partitions"});
        answer["partitions"] = pick_from_each(
            described["partitions"],
            {"topic", "partition", "current_offset", "log_end_offset", "lag", "member", "problem",
             "members", "log_start_offset", "late_transaction", "stalled_seconds"});
        return structured_text(answer, format);
    }
    TRY(const auto group, api::read<api::GroupDescription>(described));
    std::map<std::string, api::GroupDescriptionMember> members;
    bool with_instance = false;
    for (const auto& member : group.members) {
        members[member.id] = member;
        with_instance = with_instance || !member.instance_id.empty();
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
    for (const auto& partition : group.partitions) {
        const auto& topic = partition.topic;
        if (advice.empty() && partition.late_transaction.is_set()) {
            advice = late_transaction_advice(topic);
        }
        const auto number = std::to_string(partition.partition);
        const bool has_problem = !partition.problem.empty();
        std::vector<Cell> row{{topic},
                              {number},
                              {number_or(partition.current_offset)},
                              {number_or(partition.log_end_offset, has_problem ? "unknown" : "-")},
                              {has_problem ? "unknown" : number_or(partition.lag)}};
        add_member(members[partition.member], with_instance, row);
        row.push_back({note_of(partition), Colour::yellow});
        table.add(std::move(row));
        for (std::size_t i = 1; i < partition.members.size(); ++i) {
            std::vector<Cell> also{{topic}, {number}, {""}, {""}, {""}};
            add_member(members[partition.members[i]], with_instance, also);
            table.add(std::move(also));
        }
    }
    for (const auto& member : group.members) {
        if (idle_members && *member.partitions == 0) {
            std::vector<Cell> row{{"-"}, {"-"}, {"-"}, {"-"}, {"-"}};
            add_member(member, with_instance, row);
            table.add(std::move(row));
        }
    }
    if (const auto& reason = *group.rebalance_reason; !reason.empty()) {
        advice += fmt::format("the group keeps rebalancing: {}\n", printable(reason));
    }
    return head_line(group, terminal) + table.render(terminal) + advice;
}

}  // namespace ballast::cli
