#include "coordinator/reconcile/change_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "common/base/collect.hpp"
#include "common/base/first_few.hpp"
#include "common/base/text.hpp"
#include "common/cluster/role_keys.hpp"
#include "common/document/document.hpp"
#include "common/document/members.hpp"
#include "common/document/secrets.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/changes/upgrade_notes.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"
#include "coordinator/reconcile/irreversible.hpp"

namespace ballast::coordinator {
namespace {

using document::Document;

// One role may change its number of nodes. In a whole file, the settings may change with it, but
// not the other keys that say which brokers there are.
std::optional<Scaling> find_scaling(const Document& present, const Document& wanted, bool is_file) {
    const auto differs = [&](Role role) {
        return replicas_of(present, role) != replicas_of(wanted, role);
    };
    if (std::ranges::count_if(kAllRoles, differs) != 1) {
        return std::nullopt;
    }
    const auto role = *std::ranges::find_if(kAllRoles, differs);
    const bool splits = role == Role::controller && is_combined(present);
    auto differences = compare_documents(present, wanted, {}).differences;
    const auto is_of_members = [&](const DocumentChange::Difference& difference) {
        const auto& key = difference.parts.key;
        return differences.size() == 1 || key == fmt::format("{}.replicas", kRoleSections[role]) ||
               key == "kafka.removed" || key == "kafka.racks" || key.starts_with("kafka.pools");
    };
    if (std::ranges::count_if(differences, is_of_members) != 1 ||
        (role == Role::controller && is_combined(wanted)) ||
        (differences.size() > 1 &&
         (!is_file || splits || present.kafka.pools != wanted.kafka.pools ||
          has_zookeeper(present) != has_zookeeper(wanted) || is_migrating(wanted)))) {
        return std::nullopt;
    }
    auto difference = *std::ranges::find_if(differences, is_of_members);
    difference.restarts = splits ? "kafka" : "none";
    const int replicas = replicas_of(wanted, role);
    return Scaling{.role = role,
                   .replicas = replicas,
                   .difference = std::move(difference),
                   .leaving = nodes_only_in(present, with_replicas(present, role, replicas), role),
                   .joining = nodes_only_in(wanted, present, role),
                   .leaves_combined_mode = splits};
}

// Null if the key is not set. Where the text of the change hides both values because one is a
// secret, this does too.
api::Maybe<std::string> changed_value(const std::string& value, const std::string& other) {
    if (value == "(default)" || value == "(none)" || value == "(no ACLs)") {
        return std::nullopt;
    }
    return value == other || other == document::kSecretShown ? std::string(document::kSecretShown)
                                                             : value;
}

api::DiffChange change_message(const DocumentChange::Difference& difference,
                               const Document& wanted) {
    const auto& parts = difference.parts;
    const bool restarts_controllers = difference.restarts == "kafka" &&
                                      wanted.controllers.replicas > 0 &&
                                      is_for_controllers(parts.key);
    return {.what = difference.what,
            .key = parts.key,
            .old = changed_value(parts.before, parts.after),
            .new_ = changed_value(parts.after, parts.before),
            .may_lose_records = difference.may_lose,
            .less_secure = difference.less_secure,
            .restarts_controllers = restarts_controllers ? api::Maybe(true) : std::nullopt,
            .cuts_off = difference.cuts_off,
            .restarts = difference.restarts};
}

// A change of dynamic settings starts only the nodes that keep failing.
api::Names restarted_nodes(const DocumentChange& change, const std::vector<DocumentStep>& steps,
                           const ClusterView& view) {
    std::set<std::string> affected(change.nodes.begin(), change.nodes.end());
    if (steps.size() > 1) {
        for (const auto& step : steps) {
            affected.insert(step.nodes.begin(), step.nodes.end());
        }
    }
    api::Names names;
    for (const auto& node : view.nodes) {
        if (change.refused.empty() && affected.contains(node.name) &&
            (!change.restarts_nothing() || is_failing(view, node))) {
            names.push_back(node.name);
        }
    }
    return names;
}

void add_scaling_notes(const ChangePlan& plan, const ClusterView& view, api::Names& notes) {
    const auto& [role, count, difference, leaving, joining, splits] = *plan.scaling;
    notes.push_back(fmt::format(
        "this {} `ballast scale {} {}`{}", plan.configures() ? "includes" : "is the same as",
        kRoleSections[role], count,
        role == Role::zookeeper
            ? ", which restarts brokers whose zookeeper.connect lists only one server"
        : splits                   ? ", which ends combined mode for good and restarts every broker"
        : role == Role::controller ? ", which restarts brokers that know only one controller"
                                   : ""));
    if (role == Role::kafka &&
        std::min<std::ptrdiff_t>(count, std::ssize(nodes_of(view, role))) < 3) {
        notes.emplace_back(
            "the default replication factor depends on the number of brokers; nodes that have the "
            "old default are restarted if that is safe");
    }
}

}  // namespace

ChangePlan plan_members(Document present, Document wanted, const OperationRequest& request) {
    ChangePlan plan{.scaling = find_scaling(present, wanted, request.is_file),
                    .against = document::revision(present),
                    .revision = document::revision(wanted)};
    plan.scales = request.accepts_scale && plan.scaling;
    if (plan.scales && document::changes(present, wanted).size() == 1) {
        wanted = present;
    } else if (plan.scales && plan.scaling->leaving.empty()) {
        present = with_members_of(wanted, std::move(present));
    } else if (plan.scales) {
        wanted = with_members_of(present, std::move(wanted));
    }
    plan.present = std::move(present);
    plan.wanted = std::move(wanted);
    return plan;
}

guard::Effects effects_of(const Scaling& scaling) {
    return guard::irreversible_effects(
        scaling.leaves_combined_mode ? kLeavesCombinedMode
        : scaling.leaving.empty()
            ? ""
            : fmt::format("This removes {} from the cluster.", join(scaling.leaving, ", ")));
}

guard::Effects earlier_error_effects(const OperationBook& book, const ClusterView& view,
                                     const std::string& revision, WallTime now) {
    constexpr std::size_t kMostShown = 5;
    auto errors = find_suspect_errors(book.all(), view, now);
    for (const auto& operation : book.all()) {
        const auto& document = operation.work.document;
        const auto& check = operation.clients;
        if (!revision.empty() && !check.blamed.empty() && operation.state != OperationState::done &&
            (document.later.empty() ? document.revision : document.later.back().revision) ==
                revision) {
            errors.insert(check.blamed.begin(), check.blamed.end());
            errors.insert(check.accepted.begin(), check.accepted.end());
        }
    }
    if (errors.empty()) {
        return {};
    }
    return {
        {.object = "earlier errors",
         .to = fmt::to_string(fmt::join(errors, "\n")),
         .message = "these client errors have stopped an earlier operation, and stop this one too "
                    "unless they are accepted: " +
                    first_few(errors, kMostShown),
         .asks = Risk::client_errors,
         .is_optional = true,
         .errors = {errors.begin(), errors.end()}}};
}

Result<void> take_consent(const guard::Effects& effects, OperationRequest& request) {
    auto consent = request.consent;
    consent.is_session = request.is_session;
    consent.unavailable = consent.unavailable || request.work.options.policy.allow_unavailable;
    if (!request.parent.empty() &&
        !request.is_file) {  // The consent to an operation covers its stages.
        consent.client_errors = consent.lockout = consent.irreversible = true;
    }
    TRY_VOID(guard::check_risks(effects, consent));
    request.work.options.allow_client_errors = false;
    for (const auto& effect : effects) {
        if (consent.covers(effect) && (!effect.is_optional || request.consent.covers(effect))) {
            request.accepted_errors.insert(effect.errors.begin(), effect.errors.end());
        }
    }
    return {};
}

api::Diff diff_of(const ChangePlan& plan, const ClusterView& view, const OperationBook& book) {
    const auto& change = plan.change;
    const auto steps = plan_documents(plan.present, plan.wanted, view, book);
    api::Diff diff;
    diff.against = plan.against;
    diff.revision = plan.revision;
    diff.notes = upgrade_notes(plan.present, plan.wanted);
    diff.warnings = change.warnings;
    diff.validation_warnings =
        to_vector(plan.warnings, [](const auto& one) { return to_string(one); });
    diff.restarted_nodes = restarted_nodes(change, steps, view);
    diff.irreversible = api::if_any(irreversible_step(change));
    diff.nodes = change.nodes;
    diff.refused = to_vector(change.refused, &Blocker::message);
    if (steps.size() > 1) {
        diff.steps = to_vector(steps, &DocumentStep::what);
    }
    if (plan.scaling) {
        diff.scale =
            api::DiffScale{std::string(to_string(plan.scaling->role)), plan.scaling->replicas};
    }
    if (plan.scales) {
        diff.changes.push_back(change_message(plan.scaling->difference, plan.wanted));
        add_scaling_notes(plan, view, diff.notes.edit());
        // New nodes start with the present settings.
        if (auto& restarted = diff.restarted_nodes.edit();
            std::ranges::any_of(nodes_of(view, plan.scaling->role), [&](const NodeView* node) {
                return std::ranges::count(restarted, node->name) > 0;
            })) {
            std::ranges::copy(plan.scaling->joining, std::back_inserter(restarted));
        }
    }
    for (const auto& difference : change.differences) {
        diff.changes.push_back(change_message(difference, plan.wanted));
    }
    for (const auto& effect : plan.effects) {
        if (effect.risk() == Risk::client_errors && effect.needs_consent()) {
            diff.client_errors.edit().push_back(effect.message);
        }
    }
    if (const auto& base = plan.base) {
        diff.base = api::DiffBase{
            .current = base->revision.current,
            .overwritten = base->overwritten.value_or(api::Names()),
            .not_compared = base->overwritten ? "" : base->overwritten.error().message};
    }
    return diff;
}

void add_declarations(api::Diff& diff, const document::Declarations& stored,
                      const document::Declarations& wanted, api::DeclarationReport report) {
    std::set<std::string> losing;
    for (const auto& effect : *report.effects) {
        if (effect.kind == to_string(guard::EffectKind::loses_records)) {
            const auto blank =
                effect.object.find(' ');  // "topic orders" is declared as topics.orders.
            losing.insert(effect.object.substr(0, blank) + "s." + effect.object.substr(blank + 1));
        }
    }
    for (auto& [key, before, after, what] : declaration_changes(stored, wanted)) {
        diff.changes.push_back({.what = std::move(what),
                                .key = key,
                                .old = api::if_any(std::move(before)),
                                .new_ = api::if_any(std::move(after)),
                                .may_lose_records = losing.contains(key),
                                .less_secure = false,
                                .cuts_off = api::Names(),
                                .restarts = "none"});
    }
    diff.declarations = std::move(report);
}

}  // namespace ballast::coordinator
