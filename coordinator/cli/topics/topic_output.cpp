#include "coordinator/cli/topics/topic_output.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>
#include <utility>
#include <vector>

#include "common/base/collect.hpp"
#include "common/base/display_width.hpp"
#include "common/base/plural.hpp"
#include "common/base/units.hpp"
#include "coordinator/cli/output/answer.hpp"
#include "coordinator/cli/output/table.hpp"
#include "coordinator/cli/topics/api_answers.hpp"

namespace ballast::cli {
namespace {

std::string ids(const Json::Value& array) {
    const auto numbers = to_vector(array, &Json::Value::asInt);
    return numbers.empty() ? "-" : fmt::format("{}", fmt::join(numbers, ","));
}

std::vector<Cell> partition_row(const Json::Value& partition) {
    const bool leaderless = partition["leader"].asInt() < 0;
    const bool in_sync = partition["isr"].size() == partition["replicas"].size();
    const Colour colour = leaderless ? Colour::red : in_sync ? Colour::plain : Colour::yellow;
    return {{number_cell(partition["id"])},
            {leaderless ? "none" : number_cell(partition["leader"]), colour},
            {ids(partition["replicas"])},
            {ids(partition["isr"]), colour},
            {number_cell(partition["min_isr"])},
            {number_cell(partition["log_start_offset"])},
            {number_cell(partition["log_end_offset"])},
            {partition["bytes"].isNull() ? "-" : rounded_size(partition["bytes"].asInt64())},
            {leaderless ? "no leader"
             : in_sync  ? ""
                        : "replicas out of sync",
             colour}};
}

std::string inherited_settings(const Json::Value& settings, bool shows_all) {
    const std::set<std::string> basic{"cleanup.policy", "max.message.bytes", "retention.bytes",
                                      "retention.ms", "segment.bytes"};
    std::string out;
    for (const auto& setting : settings) {
        const auto name = setting["name"].asString();
        const auto source = setting["source"].asString();
        if (source != "topic" && (shows_all || source != "default" || basic.contains(name))) {
            out += fmt::format("  {}={} ({})\n", printable(name),
                               printable(setting["value"].asString()),
                               source == "default" ? "default"
                               : source == "file"  ? file_name::kServerProperties
                                                   : "dynamic broker configuration");
        }
    }
    return out;
}

std::string topic_group_table(const Json::Value& groups, const Terminal& terminal) {
    Table table({{.title = "GROUP"}, {.title = "STATE"}, {.title = "LAG", .right = true}});
    for (const auto& group : groups) {
        table.add({{printable(group["name"].asString())},
                   {group["state"].asString()},
                   {number_cell(group["topic_lag"]) +
                    (group["topic_lag_is_partial"].asBool() ? "+" : "")}});
    }
    return groups.empty() ? "" : "\n" + table.render(terminal);
}

}  // namespace

std::string render_topics(const Json::Value& list, OutputFormat format, const Terminal& terminal) {
    if (format != OutputFormat::table) {
        Json::Value answer(Json::objectValue);
        answer["topics"] = pick_from_each(list["topics"],
                                          {"name", "partitions", "replication_factor", "internal"});
        return structured_text(answer, format);
    }
    Table table({{.title = "NAME"},
                 {.title = "PARTITIONS", .right = true},
                 {.title = "REPLICAS", .right = true},
                 {.title = "KIND"}});
    for (const auto& topic : list["topics"]) {
        table.add({{topic["name"].asString()},
                   {number_cell(topic["partitions"])},
                   {number_cell(topic["replication_factor"])},
                   {topic["internal"].asBool() ? "internal" : "", Colour::dim}});
    }
    return table.render(terminal);
}

std::string render_topic(const Json::Value& topic, OutputFormat format, const Terminal& terminal) {
    if (format != OutputFormat::table && format != OutputFormat::wide) {
        auto answer = pick_members(topic, {"name", "internal", "replication_factor"});
        answer["partitions"] =
            pick_from_each(topic["partitions"], {"id", "leader", "replicas", "isr", "min_isr",
                                                 "log_start_offset", "log_end_offset", "bytes"});
        if (topic["is_tiered"].asBool()) {
            answer["remote_bytes"] = topic["remote_bytes"];
        }
        answer["config"] =
            topic["config_error"].asString().empty() ? topic["config"] : Json::Value();
        answer["settings"] = pick_from_each(topic["settings"], {"name", "value", "source"});
        answer["groups"] = topic["groups"].isNull()
                               ? Json::Value()
                               : pick_from_each(topic["groups"], {"name", "state", "topic_lag"});
        return structured_text(answer, format);
    }
    std::string out = fmt::format("{}: {}, replication factor {}{}\n",
                                  terminal.paint(Colour::bold, printable(topic["name"].asString())),
                                  counted(topic["partition_count"].asInt(), "partition"),
                                  topic["replication_factor"].asInt(),
                                  topic["internal"].asBool() ? ", internal" : "");
    for (const auto& key : topic["config"].getMemberNames()) {
        out += fmt::format("  {}={}\n", printable(key), printable(topic["config"][key].asString()));
    }
    out += inherited_settings(topic["settings"], format == OutputFormat::wide);
    const bool is_tiered = topic["is_tiered"].asBool();
    if (const auto& bytes = topic["remote_bytes"]; is_tiered) {
        out += fmt::format("in tiered storage: {}\n", bytes.isNull()
                                                          ? "not reported by all leaders yet"
                                                          : rounded_size(bytes.asInt64()));
    }
    if (topic["partitions"].empty()) {
        return out + "no partition matches the filter\n";
    }
    Table table({{.title = "PARTITION", .right = true},
                 {.title = "LEADER", .right = true},
                 {.title = "REPLICAS"},
                 {.title = "ISR"},
                 {.title = "MIN-ISR", .right = true},
                 {.title = "START", .right = true},
                 {.title = "END", .right = true},
                 {.title = is_tiered ? "LOCAL-SIZE" : "SIZE", .right = true},
                 {.title = "NOTE"}});
    for (const auto& partition : topic["partitions"]) {
        table.add(partition_row(partition));
    }
    return out + table.render(terminal) + topic_group_table(topic["groups"], terminal);
}

std::string render_troubled_topics(const Json::Value& topics, OutputFormat format,
                                   const Terminal& terminal) {
    if (format != OutputFormat::table) {
        return structured_text(topics, format);
    }
    Table table({{.title = "NAME"},
                 {.title = "PARTITIONS", .right = true},
                 {.title = "REPLICAS", .right = true},
                 {.title = "MIN-ISR", .right = true},
                 {.title = "UNDER-REPLICATED", .right = true},
                 {.title = "AT-MIN-ISR", .right = true},
                 {.title = "UNDER-MIN-ISR", .right = true},
                 {.title = "NO-LEADER", .right = true}});
    for (const auto& topic : topics["topics"]) {
        std::vector<Cell> row{{topic["name"].asString()}};
        for (const auto* name : {"partitions", "replication_factor", "min_isr", "under_replicated",
                                 "at_min_isr", "under_min_isr", "offline"}) {
            row.push_back({number_cell(topic[name])});
        }
        table.add(std::move(row));
    }
    return table.render(terminal);
}

}  // namespace ballast::cli
