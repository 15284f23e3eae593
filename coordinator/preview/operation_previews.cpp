// The previews of restarts, reassignments, configuration changes and operations with stages.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

std::vector<std::string> lines_of(const Json::Value& list) {
    return to_vector(list, &Json::Value::asString);
}

void add_lines(std::vector<std::string>& lines, const Json::Value& more) {
    std::ranges::move(lines_of(more), std::back_inserter(lines));
}

std::string expected_time(const Json::Value& step) {
    return format_duration(std::chrono::seconds{step["expected_seconds"].asInt64()});
}

std::string load_range(const Json::Value& spread) {
    return fmt::format("{:.0f}% to {:.0f}%", 100 * spread["least"].asDouble(),
                       100 * spread["most"].asDouble());
}

PreviewTable load_table(const Json::Value& brokers) {
    PreviewTable table{{"Broker", "Data", "Leaders", "Client traffic"}};
    for (const auto& broker : brokers) {
        const auto change = [&](const char* key, const auto& in_words) -> std::string {
            const auto before = in_words(broker["before"][key].asInt64());
            const auto after = in_words(broker["after"][key].asInt64());
            return broker["before"][key].isNull() ? "not measured"
                   : before == after              ? before
                                                  : fmt::format("{} -> {}", before, after);
        };
        table.rows.push_back(
            {broker["node"].asString(), change("bytes", rounded_size),
             change("leaders", [](std::int64_t count) { return std::to_string(count); }),
             change("traffic", [](std::int64_t rate) { return rounded_size(rate) + "/s"; })});
    }
    return table;
}

void add_disk_moves(Preview& preview, const Json::Value& moves) {
    PreviewTable table{{"Broker", "Partition", "Size", "From", "To"}};
    std::int64_t bytes = 0;
    for (const auto& move : moves) {
        bytes += move["bytes"].asInt64();
        table.rows.push_back(
            {move["node"].asString(),
             fmt::format("{}-{}", move["topic"].asString(), move["partition"].asInt()),
             rounded_size(move["bytes"].asInt64()), move["from"].asString(),
             move["to"].asString()});
    }
    preview.summary.push_back(fmt::format("This moves {} with {} to other log directories.",
                                          counted(moves.size(), "replica"), rounded_size(bytes)));
    preview.tables.push_back(std::move(table));
}

void add_reassignments(Preview& preview, const Json::Value& plan) {
    const auto bytes = plan["bytes"].asInt64();
    const auto least = plan["least_bytes"].asInt64();
    // A plan that stops short of an even load can copy less than this bound.
    preview.summary = {
        fmt::format("This would reassign {} and copy {}{}.",
                    counted(plan["partitions"].size(), "partition"), rounded_size(bytes),
                    least > 0 && least <= bytes
                        ? fmt::format(" (minimum possible: {})", rounded_size(least))
                        : ""),
        fmt::format("The broker load relative to the target is {} now, and {} afterwards.",
                    load_range(plan["before"]), load_range(plan["after"]))};
    for (const auto& warning : plan["warnings"]) {
        preview.warnings.push_back(warning["message"].asString());
    }
    if (!plan["warnings"].empty()) {
        preview.require_confirmation("Replicas will be deleted.", "accept_fewer_replicas");
    }
}

std::string change_in_words(const Json::Value& change) {
    const auto key = change["key"].asString();
    const auto shown = [&](const Json::Value& value) {
        const auto readable = setting_in_units(key, value.asString());
        return !readable.empty() ? readable : value.isNull() ? "default" : value.asString();
    };
    const bool has_units = !setting_in_units(key, change["old"].asString()).empty() ||
                           !setting_in_units(key, change["new"].asString()).empty();
    return change["what"].asString() +
           (has_units ? fmt::format(" ({} -> {})", shown(change["old"]), shown(change["new"]))
                      : "");
}

std::string restarted_roles(const Json::Value& change) {
    static const std::map<std::string, std::string> kRoles{{"kafka", "brokers"},
                                                           {"zookeeper", "ZooKeeper servers"},
                                                           {"controller", "controllers"},
                                                           {"all", "all nodes"},
                                                           {"none", "none"}};
    const auto found = kRoles.find(change["restarts"].asString());
    return change["restarts_controllers"].asBool() ? "brokers and controllers"
           : found == kRoles.end()                 ? "refused"
                                                   : found->second;
}

void add_change_harms(Preview& preview, const Json::Value& change) {
    if (change["may_lose_records"].asBool()) {
        preview.losses.push_back(change_in_words(change));
    }
    if (change["less_secure"].asBool()) {
        preview.refuse(Objection{"LESS_SECURITY", change["what"].asString() + " (less secure)",
                                 "accept_less_security"});
    }
    if (!change["cuts_off"].empty()) {
        preview.warnings.push_back(fmt::format(
            "clients of listener {} will be disconnected until they use its new settings",
            join(lines_of(change["cuts_off"]), ", ")));
    }
}

void add_member_changes(Preview& preview, const Json::Value& plan) {
    const auto& goal = plan["goal"];
    if (const auto leaving = lines_of(goal["leaving"]); !leaving.empty()) {
        preview.summary.push_back(
            fmt::format("{} would be {}.", join(leaving, ", "),
                        goal["role"] == "kafka" ? "drained and removed" : "removed"));
    }
    const auto joining = lines_of(goal["joining"]);
    if (const auto& racks = plan["details"]["racks"]; !racks.empty()) {
        for (const auto& name : joining) {
            preview.summary.push_back(
                fmt::format("{} would join the cluster in rack {}.", name, racks[name].asString()));
        }
    } else if (!joining.empty()) {
        preview.summary.push_back(fmt::format("{} would join the cluster.", join(joining, ", ")));
    }
}

void add_stage_details(Preview& preview, const Json::Value& details) {
    add_lines(preview.warnings, details["warnings"]);
    for (const auto& feature : details["left_disabled"]) {
        preview.notes.push_back(fmt::format(
            "{} stays disabled; `ballast upgrade finalize --eligible-leaders` enables it",
            feature.asString()));
    }
    if (!details["changes"].empty()) {
        preview.tables.push_back({{"Feature", "Now", "Afterwards"},
                                  to_vector(details["changes"], [](const Json::Value& change) {
                                      return std::vector{change["key"].asString(),
                                                         change["old"].asString(),
                                                         change["new"].asString()};
                                  })});
    }
    if (details.isMember("warning")) {
        preview.warnings.push_back(details["warning"].asString());
    }
    if (details.isMember("loss")) {
        preview.losses.push_back(details["loss"].asString());
    } else if (details["data_loss"].asBool()) {
        preview.losses.push_back(fmt::format("{} was the last in-sync replica of\n{}",
                                             details["node"].asString(),
                                             trim(details["partitions"].asString())));
    }
    if (details.isMember("next")) {
        preview.notes.push_back("the next step is: " + details["next"].asString());
    }
}

}  // namespace

Preview roll_preview(const Json::Value& plan) {
    Preview preview{.notes = lines_of(plan["notes"])};
    PreviewTable table{{"Batch", "Expected", "Nodes", "Why"}};
    for (const auto& batch : plan["batches"]) {
        table.rows.push_back({batch["number"].asString(), expected_time(batch),
                              join(lines_of(batch["nodes"]), ", "), batch["why"].asString()});
        add_lines(preview.restarts, batch["nodes"]);
    }
    if (plan["last"].isObject()) {
        preview.notes.push_back(fmt::format("{} restarts last: {}", plan["last"]["node"].asString(),
                                            plan["last"]["why"].asString()));
    }
    for (const auto& cost : plan["costs"]) {
        preview.warnings.push_back(fmt::format("unavailable during the restart: {} ({})",
                                               cost["message"].asString(),
                                               cost["code"].asString()));
    }
    if (plan["refused"].empty() && !table.rows.empty()) {
        preview.summary = {fmt::format("This restarts {} in about {}.",
                                       counted(preview.restarts.size(), "node"),
                                       expected_time(plan))};
    } else {
        preview.summary = {"This plan restarts no node."};
        preview.restarts.clear();
        preview.changes_nothing = plan["refused"].empty();
    }
    if (!table.rows.empty()) {
        preview.tables.push_back(std::move(table));
    }
    for (const auto& blocker : plan["refused"]) {
        const auto node = blocker["node"].asString();
        preview.refuse(Objection{blocker["code"].asString(), (node.empty() ? "" : node + ": ") +
                                                                 blocker["message"].asString()});
    }
    return preview;
}

Preview rebalance_preview(const Json::Value& plan) {
    Preview preview;
    for (const auto& broker : plan["cordoned"]) {
        preview.notes.push_back(fmt::format(
            "{} is cordoned: it gets no replica, and its partitions move only if they must",
            broker.asString()));
    }
    if (plan.isMember("remaining_metadata")) {
        preview.warnings.push_back(plan["remaining_metadata"].asString());
    }
    for (const auto& blocker : plan["refused"]) {
        preview.refuse(Objection{blocker["code"].asString(), blocker["message"].asString()});
    }
    if (!preview.refusals.empty()) {
        return preview;
    }
    if (!plan["on_disks"].empty()) {
        add_disk_moves(preview, plan["on_disks"]);
    } else if (!plan["partitions"].empty()) {
        add_reassignments(preview, plan);
    } else if (plan["brokers"].empty()) {
        preview.refuse(
            Objection{"NOTHING_TO_DO", "no replica has to move to another log directory"});
    } else {
        preview.refuse(Objection{
            "NOTHING_TO_DO", fmt::format("no replica has to move: broker load is {} of the target, "
                                         "and no reassignment would improve that",
                                         load_range(plan["before"]))});
        preview.notes.emplace_back(
            "A rebalance evens out bytes and traffic, not replica counts. Large partitions, racks "
            "and free space limit how even the load can be.");
    }
    if (const auto later = plan["later"].asInt64(); later > 0) {
        preview.summary.push_back(fmt::format("After that, further rounds move {} more.", later));
    }
    if (!plan["brokers"].empty()) {
        preview.tables.push_back(load_table(plan["brokers"]));
    }
    return preview;
}

PreviewTable change_table(const Json::Value& changes) {
    return {{"Change", "Restarts"}, to_vector(changes, [](const Json::Value& change) {
                return std::vector{
                    change_in_words(change) +
                        (change["may_lose_records"].asBool() ? " (records may be lost)" : ""),
                    restarted_roles(change)};
            })};
}

Preview diff_preview(const Json::Value& diff) {
    Preview preview{.steps = lines_of(diff["steps"]),
                    .restarts = lines_of(diff["restarted_nodes"]),
                    .notes = lines_of(diff["notes"]),
                    .warnings = lines_of(diff["validation_warnings"])};
    if (diff["changes"].empty()) {
        preview.refuse(Objection{"NOTHING_TO_DO", "no changes"});
        return preview;
    }
    preview.tables.push_back(change_table(diff["changes"]));
    if (!preview.steps.empty()) {
        preview.summary.push_back(fmt::format(
            "The change takes {} steps, each with a rolling restart.", preview.steps.size()));
    }
    add_lines(preview.warnings, diff["warnings"]);
    for (const auto& [member, code] :
         {std::pair{"refused", "NOT_WHILE_IT_RUNS"}, {"not_installed", "KAFKA_MISSING"}}) {
        for (auto& line : lines_of(diff[member])) {
            preview.refuse(Objection{code, std::move(line)});
        }
    }
    for (auto& line : lines_of(diff["client_errors"])) {
        preview.refuse(Objection{"CLIENT_ERRORS", std::move(line), "allow_client_errors"});
    }
    for (const auto& change : diff["changes"]) {
        add_change_harms(preview, change);
    }
    if (!preview.losses.empty()) {
        preview.require_confirmation("This change can cause records to be lost.", "accept_loss");
    }
    if (diff.isMember("irreversible")) {
        preview.require_confirmation(diff["irreversible"].asString(), "accept_irreversible");
    }
    return preview;
}

Preview staged_preview(const Json::Value& plan) {
    Preview preview;
    add_stage_details(preview, plan["details"]);
    if (const auto& refusal = plan["refusal"]; !refusal.isNull()) {
        preview.refuse(Objection{refusal["code"].asString(), refusal["message"].asString(),
                                 refusal["option"].asString()});
        return preview;
    }
    add_member_changes(preview, plan);
    for (const auto& stage : plan["stages"]) {
        preview.steps.push_back(stage["summary"].asString());
    }
    if (plan.isMember("irreversible")) {
        preview.require_confirmation(plan["irreversible"].asString(), "accept_irreversible");
    }
    return preview;
}

}  // namespace ballast
