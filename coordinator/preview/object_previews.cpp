// The previews of changes to topics, groups, ACLs and quotas.
#include <fmt/format.h>
#include <json/value.h>

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/effect.hpp"
#include "coordinator/guard/quota_words.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

Preview with_warnings(std::string object, const Json::Value& plan) {
    return {.object = std::move(object),
            .warnings = to_vector(plan["warnings"], &Json::Value::asString)};
}

// Positive for records that are skipped, and negative for those that are read again.
std::int64_t distance_of(const Json::Value& move) {
    const auto& from = move.isMember("from_in_log") ? move["from_in_log"] : move["from"];
    return from.isNull() ? 0 : move["to"].asInt64() - from.asInt64();
}

std::string effect_of_move(const Json::Value& move) {
    if (move["from"].isNull()) {
        return "gets its first offset";
    }
    const auto distance = distance_of(move);
    auto effect = distance > 0   ? fmt::format("skips {}", distance)
                  : distance < 0 ? fmt::format("reads {} again", -distance)
                                 : "none";
    if (move.isMember("from_in_log")) {
        effect += move["from"].asInt64() < move["from_in_log"].asInt64()
                      ? "; committed offset is below the log start"
                      : "; committed offset is past the log end";
    }
    return effect;
}

PreviewTable move_table(const Json::Value& moves) {
    auto ordered = to_vector(std::views::iota(Json::ArrayIndex{0}, moves.size()));
    const auto ranks = to_vector(moves, [](const Json::Value& move) {
        const auto distance = distance_of(move);
        return std::tuple(distance <= 0, -std::abs(distance), move["from"] == move["to"]);
    });
    std::ranges::sort(ordered, {}, [&](auto index) { return std::pair(ranks[index], index); });
    PreviewTable table{{"Topic", "Partition", "From", "To", "Effect"}};
    for (const auto index : ordered) {
        const auto& move = moves[index];
        table.rows.push_back({move["topic"].asString(), move["partition"].asString(),
                              move["from"].isNull() ? "-" : move["from"].asString(),
                              move["to"].asString(), effect_of_move(move)});
    }
    return table;
}

}  // namespace

std::string harm_to_confirm(const Json::Value& plan) {
    const auto& effects = plan["effects"];
    const bool blocks = std::ranges::any_of(effects, [](const Json::Value& effect) {
        return effect["kind"] == "locks_clients_out" && effect["key"] == guard::kMinIsrKey;
    });
    if (!plan["losses"].empty()) {
        return blocks ? "Records may be lost, and writes may fail." : "Records may be lost.";
    }
    if (blocks) {
        return "Writes may fail.";
    }
    const bool asks = std::ranges::any_of(effects, [](const Json::Value& effect) {
        return effect["kind"] != "weakens_security" && effect["needs_consent"].asBool();
    });
    return asks ? "This locks clients out, adds partitions or ends an override, as shown above."
                : "";
}

Preview alteration_preview(const Json::Value& plan) {
    const auto* const noun = plan.isMember("group") ? "group" : "topic";
    auto preview = with_warnings(fmt::format("{} {}", noun, plan[noun].asString()), plan);
    PreviewTable table{{"Setting", "Now", "Afterwards"}};
    if (const auto& count = plan["partitions"]; count["from"] != count["to"]) {
        table.rows.push_back({"partitions", count["from"].asString(), count["to"].asString()});
    }
    for (const auto& setting : plan["config"]) {
        const auto name = setting["name"].asString();
        const auto from = setting["from"].asString();
        table.rows.push_back({name, from.empty() ? "not set" : setting_with_units(name, from),
                              setting["to"].isNull()
                                  ? "the broker default"
                                  : setting_with_units(name, setting["to"].asString())});
    }
    if (table.rows.empty()) {
        preview.refuse(Objection{"NOTHING_TO_DO", preview.object + " is unchanged"});
        return preview;
    }
    preview.tables.push_back(std::move(table));
    preview.losses = to_vector(plan["losses"], &Json::Value::asString);
    preview.confirmation = harm_to_confirm(plan);
    return preview;
}

Preview truncation_preview(const Json::Value& plan) {
    auto preview = with_warnings("topic " + plan["topic"].asString(), plan);
    if (plan["offsets"].empty()) {
        preview.refuse(Objection{"NOTHING_TO_DO", preview.object + " has no records to delete"});
        return preview;
    }
    preview.summary.push_back(fmt::format(
        "This deletes at most {} in {} of {}{}.", counted(plan["records"].asInt64(), "record"),
        counted(plan["offsets"].size(), "partition"), plan["topic"].asString(),
        plan["bytes"].isNull()
            ? ""
            : fmt::format(", about {} in all replicas", rounded_size(plan["bytes"].asInt64()))));
    preview.notes = {"Records that arrive after this preview are kept.", plan["space"].asString()};
    for (const auto& group : plan["groups"]) {
        preview.losses.push_back(fmt::format("the group {} has not read up to {} of them",
                                             group["name"].asString(), group["unread"].asInt64()));
    }
    if (const auto unchecked = plan["unchecked_records"].asInt64(); unchecked > 0) {
        preview.require_confirmation(
            fmt::format("The age of up to {} was not checked.", counted(unchecked, "record")));
    }
    preview.require_confirmation("This cannot be undone.");
    return preview;
}

Preview reset_preview(const Json::Value& plan) {
    auto preview = with_warnings("group " + plan["group"].asString(), plan);
    const auto& moves = plan["partitions"];
    std::int64_t skipped = 0;
    std::int64_t repeated = 0;
    std::int64_t skipping = 0;
    std::int64_t changed = 0;
    for (const auto& move : moves) {
        const auto distance = distance_of(move);
        (distance < 0 ? repeated : skipped) += std::abs(distance);
        skipping += distance > 0 ? 1 : 0;
        changed += move["from"] != move["to"] ? 1 : 0;
    }
    preview.summary.push_back(
        fmt::format("This changes the offset in {} of {}. The group skips {}, and reads {} again.",
                    changed, counted(moves.size(), "partition"), counted(skipped, "record"),
                    counted(repeated, "record")));
    preview.tables.push_back(move_table(moves));
    if (skipped > 0) {
        preview.losses.push_back(fmt::format("the group never reads {} in {}",
                                             counted(skipped, "record"),
                                             counted(skipping, "partition")));
    }
    if (const auto passed = plan["passed_over"].asInt64(); passed > 0) {
        preview.summary.push_back(
            fmt::format("It also starts after {} in partitions that have no committed offset.",
                        counted(passed, "record")));
        preview.losses.push_back(fmt::format(
            "the group never reads up to {} in partitions that have no committed offset",
            counted(passed, "record")));
    }
    preview.require_confirmation("This replaces the committed offsets.");
    return preview;
}

Preview group_deletion_preview(const Json::Value& plan) {
    const auto group = plan["group"].asString();
    return {.object = "group " + group,
            .summary = {fmt::format("This deletes the group {} and its committed offsets in {}.",
                                    group, counted(plan["partition_count"].asInt(), "partition"))},
            .notes = {"Consumers that join it later start where their auto.offset.reset says."},
            .confirmation = "This cannot be undone."};
}

Preview acl_preview(const Json::Value& plan) {
    const bool creates = plan.isMember("created");
    const auto acls =
        acls_from_json(plan[creates ? "created" : "removed"]).value_or(std::vector<kafka::Acl>());
    const auto principals = to_vector(to_set(acls, &kafka::Acl::principal));
    auto preview = with_warnings(principals.size() == 1
                                     ? "the ACLs of " + principals.front()
                                     : "the ACLs of " + counted(principals.size(), "principal"),
                                 plan);
    preview.summary.push_back(
        fmt::format("This {} {}.", creates ? "creates" : "removes", counted(acls.size(), "ACL")));
    preview.tables.push_back(
        {{"ACL"}, to_vector(acls, [](const auto& acl) { return std::vector{describe_acl(acl)}; })});
    if (!harm_to_confirm(plan).empty()) {
        preview.require_confirmation("Other clients may be locked out.");
    }
    if (std::ranges::any_of(plan["effects"], [](const Json::Value& effect) {
            return effect["kind"] == "weakens_security";
        })) {
        preview.refuse(
            Objection{"LESS_SECURITY", "this change weakens security", "accept_less_security"});
    }
    return preview;
}

Preview quota_preview(const Json::Value& plan) {
    auto preview = with_warnings("the quotas of " + describe_quota_entity(plan), plan);
    PreviewTable table{{"Quota", "Limit on each broker"}};
    for (const auto& name : plan["quotas"].getMemberNames()) {
        const auto& value = plan["quotas"][name];
        table.rows.push_back(
            {name, value.isNull() ? "removed"
                                  : setting_with_units(name, fmt::to_string(value.asDouble()))});
    }
    preview.tables.push_back(std::move(table));
    return preview;
}

}  // namespace ballast
