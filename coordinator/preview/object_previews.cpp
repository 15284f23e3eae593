// The previews of changes to topics, groups, ACLs and quotas.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "common/base/collect.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "common/base/units.hpp"
#include "coordinator/guard/acl_words.hpp"
#include "coordinator/guard/quota_words.hpp"
#include "coordinator/preview/plan_previews.hpp"

namespace ballast {
namespace {

using ResetMove = api::GroupResetPartition;

// Positive for records that are skipped, and negative for those that are read again.
std::int64_t distance_of(const ResetMove& move) {
    const auto& from = move.from_in_log.is_set() ? move.from_in_log : move.from;
    return from.is_set() ? move.to - *from : 0;
}

bool changes_offset(const ResetMove& move) {
    return move.from.optional() != move.to;
}

std::string effect_of_move(const ResetMove& move) {
    if (!move.from.is_set()) {
        return "gets its first offset";
    }
    const auto distance = distance_of(move);
    auto effect = distance > 0   ? fmt::format("skips {}", distance)
                  : distance < 0 ? fmt::format("reads {} again", -distance)
                                 : "none";
    if (move.from_in_log.is_set()) {
        effect += *move.from < *move.from_in_log ? "; committed offset is below the log start"
                                                 : "; committed offset is past the log end";
    }
    return effect;
}

PreviewTable move_table(const std::vector<ResetMove>& moves) {
    auto ordered = to_vector(moves, [](const ResetMove& move) { return &move; });
    std::ranges::sort(ordered, {}, [](const ResetMove* move) {
        const auto distance = distance_of(*move);
        return std::tuple(distance <= 0, -std::abs(distance), !changes_offset(*move), move);
    });
    return {{"Topic", "Partition", "From", "To", "Effect"},
            to_vector(ordered, [](const ResetMove* move) {
                return api::Names{move->topic, std::to_string(move->partition),
                                  move->from.is_set() ? std::to_string(*move->from) : "-",
                                  std::to_string(move->to), effect_of_move(*move)};
            })};
}

}  // namespace

Preview alteration_preview(std::string object, const guard::TopicChange& change) {
    Preview preview{.object = std::move(object)};
    if (change.is_empty()) {
        add_objection(preview, Objection{"NOTHING_TO_DO", preview.object + " is unchanged"});
        return preview;
    }
    PreviewTable table{{"Setting", "Now", "Afterwards"}};
    if (change.adds_partitions()) {
        table.rows.push_back({"partitions", std::to_string(change.partitions_from),
                              std::to_string(change.partitions_to)});
    }
    for (const auto& [name, from, to, fallback] : change.settings) {
        table.rows.push_back({name, from.empty() ? "not set" : setting_with_units(name, from),
                              to ? setting_with_units(name, *to)
                              : fallback
                                  ? "the broker default, " + setting_with_units(name, *fallback)
                                  : "the broker default"});
    }
    add_table(preview, std::move(table));
    return preview;
}

Preview truncation_preview(const api::Truncation& plan) {
    Preview preview{.object = "topic " + plan.topic, .warnings = plan.warnings};
    if (plan.offsets.empty()) {
        add_objection(preview,
                      Objection{"NOTHING_TO_DO", preview.object + " has no records to delete"});
        return preview;
    }
    preview.summary.push_back(fmt::format(
        "This deletes at most {} in {} of {}{}.", counted(plan.records, "record"),
        counted(plan.offsets.size(), "partition"), plan.topic,
        plan.bytes.is_set() ? fmt::format(", about {} in all replicas", rounded_size(*plan.bytes))
                            : ""));
    preview.notes = {"Records that arrive after this preview are kept.", plan.space};
    for (const auto& [name, unread] : *plan.groups) {
        preview.losses.push_back(
            fmt::format("the group {} has not read up to {} of them", name, unread));
    }
    if (*plan.unchecked_records > 0) {
        preview.losses.push_back(fmt::format("the age of up to {} was not checked",
                                             counted(*plan.unchecked_records, "record")));
    }
    return preview;
}

Preview reset_preview(const api::GroupReset& plan) {
    Preview preview{.object = "group " + plan.group, .warnings = *plan.warnings};
    const auto& moves = plan.partitions;
    const auto changed = std::ranges::count_if(moves, changes_offset);
    if (changed == 0) {
        add_objection(preview,
                      Objection{"NOTHING_TO_DO", preview.object + " already has these offsets"});
        return preview;
    }
    std::int64_t skipped = 0;
    std::int64_t repeated = 0;
    for (const auto& move : moves) {
        (distance_of(move) < 0 ? repeated : skipped) += std::abs(distance_of(move));
    }
    preview.summary.push_back(
        fmt::format("This changes the offset in {} of {}. The group skips {}, and reads {} again.",
                    changed, counted(moves.size(), "partition"), counted(skipped, "record"),
                    counted(repeated, "record")));
    add_table(preview, move_table(moves));
    if (const auto passed = *plan.passed_over; passed > 0) {
        preview.summary.push_back(
            fmt::format("It also starts after {} in partitions that have no committed offset.",
                        counted(passed, "record")));
        preview.losses.push_back(fmt::format(
            "the group never reads up to {} in partitions that have no committed offset",
            counted(passed, "record")));
    }
    add_effects(preview, guard::irreversible_effects("this replaces the committed offsets"));
    return preview;
}

Preview acl_preview(const guard::AclChange& change) {
    const bool creates = !change.added.empty();
    const auto& acls = creates ? change.added : change.removed;
    const auto principals = to_set(acls, &kafka::Acl::principal);
    Preview preview{.object = "the ACLs of " + (principals.size() == 1
                                                    ? *principals.begin()
                                                    : counted(principals.size(), "principal")),
                    .summary = {fmt::format("This {} {}.", creates ? "creates" : "removes",
                                            counted(acls.size(), "ACL"))}};
    add_table(
        preview,
        {{"ACL"}, to_vector(acls, [](const auto& acl) { return api::Names{describe_acl(acl)}; })});
    return preview;
}

Preview quota_preview(const guard::QuotaChange& change) {
    return {.object = "the quotas of " + describe_quota_entity(quota_change_json(change)),
            .tables = {{{"Quota", "Limit on each broker"},
                        to_vector(change.changes, [](const kafka::QuotaChange& one) {
                            return api::Names{
                                one.name,
                                one.value ? setting_with_units(one.name, fmt::to_string(*one.value))
                                          : "removed"};
                        })}}};
}

}  // namespace ballast
