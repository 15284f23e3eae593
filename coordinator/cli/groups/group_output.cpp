#include "coordinator/cli/groups/group_output.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/display_width.hpp"
#include "coordinator/cli/output/table.hpp"

namespace ballast::cli {
namespace {

std::string or_dash(const std::string& text) {
    return text.empty() ? "-" : text;
}

std::string or_dash(const std::optional<std::int64_t>& number) {
    return number ? std::to_string(*number) : "-";
}

std::string to_text(const Lag& lag) {
    return lag.unknown ? "unknown" : or_dash(lag.records) + (lag.records && lag.more ? "+" : "");
}

Answer or_null(const std::optional<std::int64_t>& number) {
    return number ? Answer(*number) : Answer(nullptr);
}

std::string rendered(const Answer& answer, OutputFormat format) {
    return format == OutputFormat::yaml ? answer.yaml() : answer.json();
}

// What both commands say of a group.
Answer::Members summary(const Group& group) {
    const auto lag = lag_of(group);
    return {{"name", group.name},
            {"state", group.state},
            {"protocol_type", group.protocol_type},
            {"coordinator", group.coordinator},
            {"lag", or_null(lag.records)},
            {"lag_known", !lag.unknown && !lag.more},
            {"type", std::string(to_string(group.type))}};
}

// Java writes an address with its name, which is empty, in front.
std::string host_of(const kafka::GroupMember& member) {
    return member.host.starts_with('/') ? member.host.substr(1) : member.host;
}

std::size_t partitions_of(const kafka::GroupMember& member) {
    std::size_t count = 0;
    for (const auto& topic : member.assigned.value_or(std::vector<kafka::TopicPartitions>())) {
        count += topic.partitions.size();
    }
    return count;
}

Answer to_answer(const Group& group, const std::vector<GroupPartition>& partitions) {
    Answer::List members;
    for (const auto& member : group.members) {
        members.emplace_back(Answer::Members{
            {"id", member.id},
            {"instance_id", member.instance_id},
            {"client_id", member.client_id},
            {"host", host_of(member)},
            {"partitions",
             member.assigned ? Answer(std::int64_t(partitions_of(member))) : Answer(nullptr)}});
    }
    Answer::List rows;
    for (const auto& partition : partitions) {
        Answer::List readers(partition.other_members.begin(), partition.other_members.end());
        if (!partition.member.empty()) {
            readers.insert(readers.begin(), Answer(partition.member));
        }
        rows.emplace_back(Answer::Members{{"topic", partition.topic},
                                          {"partition", partition.partition},
                                          {"current_offset", or_null(partition.committed)},
                                          {"log_end_offset", or_null(partition.end)},
                                          {"lag", or_null(lag_of(partition).records)},
                                          {"member", partition.member},
                                          {"problem", partition.problem},
                                          {"members", std::move(readers)}});
    }
    auto answer = summary(group);
    answer.emplace_back("assignor", group.assignor);
    answer.emplace_back("members", std::move(members));
    answer.emplace_back("partitions", std::move(rows));
    return answer;
}

std::string head_line(const Group& group, const Terminal& terminal) {
    return fmt::format(
        "{}: {}, {} member{}, lag {}, coordinator {}{}{}\n",
        terminal.paint(Colour::bold, printable(group.name)), group.state, group.members.size(),
        group.members.size() == 1 ? "" : "s", to_text(lag_of(group)), group.coordinator,
        group.assignor.empty() ? "" : ", assignor " + printable(group.assignor),
        group.type == kafka::GroupType::classic ? ""
                                                : fmt::format(", type {}", to_string(group.type)));
}

std::string note_of(const GroupPartition& partition) {
    return partition.problem.empty() && lag_of(partition).records.value_or(0) < 0
               ? "committed offset is past the log end"
               : partition.problem;
}

void add_member(const kafka::GroupMember& member, bool with_instance, std::vector<Cell>& row) {
    row.push_back({or_dash(member.id)});
    if (with_instance) {
        row.push_back({or_dash(member.instance_id)});
    }
    row.push_back({or_dash(host_of(member))});
    row.push_back({or_dash(member.client_id)});
}

}  // namespace

std::string render_groups(const std::vector<Group>& groups, OutputFormat format,
                          const Terminal& terminal) {
    if (format != OutputFormat::table) {
        Answer::List list;
        for (const auto& group : groups) {
            auto answer = summary(group);
            answer.emplace_back("members", std::ssize(group.members));
            list.emplace_back(std::move(answer));
        }
        return rendered(Answer::Members{{"groups", std::move(list)}}, format);
    }
    Table table({{.title = "NAME"},
                 {.title = "STATE"},
                 {.title = "PROTOCOL"},
                 {.title = "MEMBERS", .right = true},
                 {.title = "LAG", .right = true},
                 {.title = "COORDINATOR"},
                 {.title = "TYPE"}});
    for (const auto& group : groups) {
        table.add({{group.name},
                   {group.state},
                   {or_dash(group.protocol_type)},
                   {std::to_string(group.members.size())},
                   {to_text(lag_of(group))},
                   {group.coordinator},
                   {std::string(to_string(group.type))}});
    }
    return table.render(terminal);
}

std::string render_group(const Group& group, std::optional<std::int64_t> lag_above,
                         OutputFormat format, const Terminal& terminal) {
    auto partitions = group.partitions;
    std::erase_if(partitions, [&](const GroupPartition& partition) {
        return lag_above && !may_be_above(lag_of(partition), *lag_above);
    });
    if (format != OutputFormat::table) {
        return rendered(to_answer(group, partitions), format);
    }
    const bool with_instance = std::ranges::any_of(
        group.members, [](const auto& member) { return !member.instance_id.empty(); });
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
    for (const auto& partition : partitions) {
        const auto member =
            std::ranges::find(group.members, partition.member, &kafka::GroupMember::id);
        std::vector<Cell> row{
            {partition.topic},
            {std::to_string(partition.partition)},
            {or_dash(partition.committed)},
            {partition.end || partition.problem.empty() ? or_dash(partition.end) : "unknown"},
            {to_text(lag_of(partition))}};
        add_member(member == group.members.end() ? kafka::GroupMember() : *member, with_instance,
                   row);
        row.push_back({note_of(partition), Colour::yellow});
        table.add(std::move(row));
        for (const auto& other : group.members) {
            if (std::ranges::count(partition.other_members, other.id) > 0) {
                std::vector<Cell> also{
                    {partition.topic}, {std::to_string(partition.partition)}, {""}, {""}, {""}};
                add_member(other, with_instance, also);
                table.add(std::move(also));
            }
        }
    }
    for (const auto& member : group.members) {
        if (!lag_above && partitions_of(member) == 0) {
            std::vector<Cell> row{{"-"}, {"-"}, {"-"}, {"-"}, {"-"}};
            add_member(member, with_instance, row);
            table.add(std::move(row));
        }
    }
    return head_line(group, terminal) + table.render(terminal);
}

}  // namespace ballast::cli
