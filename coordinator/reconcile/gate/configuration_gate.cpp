#include "coordinator/reconcile/gate/configuration_gate.hpp"

#include <fmt/format.h>
#include <algorithm>
#include "common/base/advice.hpp"
#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/listener_pairs.hpp"
#include "common/document/members.hpp"
#include "common/document/protocol_version.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/guard/effect.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/restarts/next_document.hpp"
#include "coordinator/plan/changes/change_gate.hpp"
#include "coordinator/plan/changes/controller_switch.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/plan/changes/revision_text.hpp"
#include "coordinator/plan/changes/security_change.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/stray_rules.hpp"
#include "coordinator/reconcile/gate/cluster_review.hpp"
#include "coordinator/reconcile/gate/staged_gate.hpp"
#include "coordinator/reconcile/gate/version_change.hpp"
#include "coordinator/upkeep/settings_repair.hpp"
#include "coordinator/upkeep/stored_settings.hpp"

namespace ballast::coordinator {
namespace {

Gated<void> check_consent(const DocumentChange& change, const Work& work) {
    auto confirmed = check_confirmed(change, {.loss = work.document.accepts_loss,
                                              .less_security = work.document.accepts_less_security,
                                              .blocked_writes = work.options.allow_unavailable});
    if (confirmed) {
        return {};
    }
    const auto& error = confirmed.error();
    const auto* const member =
        error.code == kMayLoseRecords ? "accept_loss" : "accept_less_security";
    return refused(error.code == kBlocksWrites ? error : lifted_by(error, member));
}

namespace net = boost::asio;
using document::Document;

constexpr ByRole<const char*> kSections{
    .kafka = "kafka", .zookeeper = "zookeeper", .controller = "controllers"};

// A rollback returns to settings that the cluster has accepted before, and the chart's have been
// reviewed as a whole. So what is refused only as a new setting does not stop them.
Document with_settings_of(const std::string& text, Document present) {
    if (const auto written = document::read_accepted(text, "")) {
        present.kafka.config = written->kafka.config;
        present.zookeeper.config = written->zookeeper.config;
    }
    return present;
}

Gated<document::Reading> read_wanted(const std::string& text, const Document& present,
                                     Asker asker = Asker::person) {
    auto known = present;
    if (asker == Asker::cluster) {  // Its text is complete, and may be from before the strict mode.
        known.mode = document::SecurityMode::unset;
    }
    auto reading = document::read(text, "document", &known);
    if (!reading && asker == Asker::cluster) {
        const auto accepted = with_settings_of(text, known);
        reading = document::read(text, "document", &accepted);
    }
    if (!reading || !reading->document.declared.empty()) {
        return refused({ErrorKind::invalid,
                        reading ? "topics, users, acls and quotas are not part of a revision; "
                                  "remove these keys, and send them to PUT /v1/declarations"
                                : document::to_lines(reading.error()),
                        "INVALID_DOCUMENT"});
    }
    if (reading->document.name.empty()) {
        reading->document.name = present.name;
    }
    reading->document =
        at_rest(present, document::with_protocol_kept(present, std::move(reading->document)));
    return *std::move(reading);
}

// Adds the dynamic settings that an unfinished change has left, unless `wanted` replaces them
// anyway.
Document with_stray_settings(Document present, const Document& wanted, const ClusterView& view) {
    auto left = view.strays.settings;
    for (const auto& setting : changed_settings(present, wanted)) {
        left.erase(as_kafka_takes_it(setting).name);
    }
    for (const auto& [name, value] : left) {
        present.kafka.config[name] = value;
    }
    return present;
}

bool has_drift(const SettingVerdict& verdict) {
    return verdict.drift.has_value();
}

// Kafka is asked which settings brokers take while they run; where it does not answer, all restart.
net::awaitable<DocumentChange> change_to(GateParts& parts, Document from, Document to) {
    const bool finalized =
        from.kafka.version == to.kafka.version || co_await is_upgrade_finalized(parts, to);
    co_await parts.catch_up();
    const auto view = parts.view() ? parts.view() : std::make_shared<const ClusterView>();
    from = with_stray_settings(std::move(from), to, *view);
    auto change = compare_documents(from, to, *view, finalized);
    add_strays(change, to, *view);
    const auto settings = changed_settings(from, to);
    if (!settings.empty() && parts.judge_settings) {
        if (const auto verdicts = co_await parts.judge_settings(settings)) {
            judge_change(change, *verdicts, *parts.view());
            if (!change.settings.empty() && parts.agent) {
                const auto stored = co_await ask_stored_settings(*parts.view(), parts.agent);
                if (!stored && std::ranges::any_of(*verdicts, has_drift)) {
                    change.refused.push_back(
                        {.code = stored.error().code, .message = stored.error().message});
                }
                replace_drift(change, *verdicts, stored.value_or(agent_api::DynamicSettings()),
                              *parts.view());
            }
        }
    }
    plan_settings_repair(change, from, to, parts.view() ? *parts.view() : *view,
                         parts.operations.book());
    // The nodes only store such a change, but an operation needs at least one node.
    if (change.nodes.empty() && change.restarts_nothing()) {
        for (const auto* const broker : nodes_of(*view, Role::kafka)) {
            if (is_fresh(*view, broker->heard)) {
                change.nodes.push_back(broker->name);
            }
        }
    }
    co_return change;
}

// 0.3.0 ignored some listener settings after a switch of tls.replication. They take effect with a
// change that restarts the brokers anyway, or that has nothing else to do, but delay no other.
net::awaitable<Gated<void>> add_ignored_listener_settings(GateParts& parts, const Document& present,
                                                          Document& wanted,
                                                          DocumentChange& change) {
    const bool is_alone = change.differences.empty();
    if (wanted.security.shares_listener_settings || !needs_shared_listener_settings(wanted) ||
        !change.refused.empty() ||
        !(is_alone || std::ranges::count(change.differences, "kafka",
                                         &DocumentChange::Difference::restarts) > 0)) {
        co_return Gated<void>();
    }
    auto sharing = wanted;
    sharing.security.shares_listener_settings = true;
    if (const auto checked = read_wanted(document::to_yaml(sharing), present); !checked) {
        co_return is_alone ? std::unexpected(checked.error()) : Gated<void>();
    }
    auto larger = co_await change_to(parts, present, sharing);
    if (is_alone || larger.refused.empty()) {
        wanted = std::move(sharing);
        change = std::move(larger);
    }
    co_return Gated<void>();
}

// A rollback returns to what the nodes ran, which may be without those settings.
void keep_ignored_listener_settings(const std::string& text, const Document& present,
                                    Document& wanted) {
    if (const auto written = document::read_accepted(text, "");
        written && present.security.replication_tls == wanted.security.replication_tls &&
        !written->security.shares_listener_settings) {
        wanted.security.shares_listener_settings = false;
    }
}

Gated<void> check_against(const Result<std::vector<Revision>>& revisions, int against,
                          const Document& present) {
    if (against == 0 ||
        (revisions && (revisions->empty() || revisions->back().number == against))) {
        return {};
    }
    if (!revisions) {
        return refused(revisions.error());
    }
    std::vector<Blocker> changes;
    if (const auto known = std::ranges::find(*revisions, against, &Revision::number);
        known != revisions->end()) {
        for (auto& line : document::differences(
                 document::read_accepted(known->text, "").value_or(present), present)) {
            changes.push_back({.code = {}, .message = std::move(line)});
        }
    }
    const auto& current = revisions->back();
    return refused({ErrorKind::refused,
                    fmt::format("this configuration is based on revision {}, but the current "
                                "revision is {}, applied at {} ({}, by {})",
                                against, current.number, current.note.at, current.note.reason,
                                current.note.by),
                    "CHANGED_MEANWHILE"},
                   std::move(changes));
}

std::optional<OlderBase> find_older_base(const std::vector<Revision>& revisions, int base,
                                         const ReviewedChange& reviewed) {
    if (base == 0 || revisions.empty() || base == revisions.back().number) {
        return std::nullopt;
    }
    const auto& current = revisions.back();
    // The current configuration overwrites nothing, whatever revision its file names.
    const bool is_current = document::changes(reviewed.present, reviewed.wanted).empty();
    return OlderBase{
        .revision = {.number = base,
                     .file = "this configuration",
                     .current = fmt::format("{} (applied at {} by {}: {})", current.number,
                                            current.note.at, current.note.by, current.note.reason)},
        .overwritten = is_current ? std::vector<std::string>()
                                  : overwritten_since(revisions, base, reviewed.wanted)};
}

Gated<void> check_lasting_effects(const ReviewedChange& reviewed, const OperationRequest& request) {
    if (!request.parent.empty()) {
        return {};  // The consent to an operation covers its stages.
    }
    if (!reviewed.client_errors.empty() && !request.work.options.allow_client_errors) {
        return refused(
            lifted_by({ErrorKind::refused,
                       "this change cuts off clients (" + join(reviewed.client_errors, "; ") + ")",
                       kClientErrors},
                      "allow_client_errors"));
    }
    if (auto effect = irreversible_step(reviewed.change);
        !effect.empty() && !request.accepts_irreversible) {
        effect.pop_back();
        return refused(lifted_by(
            {ErrorKind::refused, "this change cannot be undone (" + effect + ")", "IRREVERSIBLE"},
            "accept_irreversible"));
    }
    return {};
}

std::unexpected<Refusal> refuse_while_running(const ReviewedChange& reviewed) {
    auto blockers = reviewed.change.refused;
    for (auto& blocker : blockers) {
        blocker.code.clear();
    }
    const Error error{ErrorKind::refused,
                      reviewed.scaled
                          ? "this configuration changes the number of nodes"
                          : "some of these changes cannot be applied while the cluster is running",
                      "NOT_WHILE_IT_RUNS"};
    return refused(reviewed.scaled
                       ? with_advice(error, "use {accept_scale} to start a scale operation")
                       : error,
                   std::move(blockers));
}

}  // namespace

net::awaitable<Gated<ReviewedChange>> review_change(GateParts& parts, std::string text, int against,
                                                    Asker asker) {
    const int base = revision_named_in(text);
    Result<std::vector<Revision>> revisions;
    if (parts.revisions && (against != 0 || base != 0)) {
        revisions = co_await parts.revisions();
    }
    const auto present = co_await parts.document();
    if (!present) {
        co_return refused(present.error());
    }
    CO_TRY_VOID(check_against(revisions, against, *present));
    CO_TRY(auto reading, read_wanted(text, *present, asker));
    auto& wanted = reading.document;
    if (asker == Asker::cluster) {
        keep_ignored_listener_settings(text, *present, wanted);
    }
    auto change = co_await change_to(parts, *present, wanted);
    if (asker == Asker::person) {
        CO_TRY_VOID(co_await add_ignored_listener_settings(parts, *present, wanted, change));
    }
    if (!added_super_users(*present, wanted).empty()) {
        SuperUserHistory history;
        if (parts.super_users) {
            history = co_await parts.super_users();
        }
        judge_super_users(change, *present, wanted, history);
    }
    co_await judge_eligible_leaders(parts, change);
    std::ranges::move(co_await find_cluster_conflicts(parts, *present, wanted),
                      std::back_inserter(change.refused));
    ReviewedChange reviewed{.present = *present,
                            .wanted = wanted,
                            .change = std::move(change),
                            .warnings = std::move(reading.warnings)};
    if (reviewed.change.refused.empty()) {
        reviewed.client_errors = co_await find_clients_cut_off(parts, *present, wanted);
        std::ranges::move(
            co_await find_clients_of_listeners(parts, cut_off_listeners(*present, wanted)),
            std::back_inserter(reviewed.client_errors));
    }
    if (revisions) {
        reviewed.base = find_older_base(*revisions, base, reviewed);
    }
    const auto& differences = reviewed.change.differences;
    for (const auto role : kAllRoles) {
        if (differences.size() == 1 && replicas_of(*present, role) != replicas_of(wanted, role)) {
            reviewed.scaled = role;
        }
    }
    if (reviewed.scaled == Role::controller && is_combined(wanted)) {
        reviewed.scaled.reset();
    }
    co_return reviewed;
}

net::awaitable<std::vector<std::string>> review_as_scale(GateParts& parts, ReviewedChange& reviewed,
                                                         Role role) {
    const int count = replicas_of(reviewed.wanted, role);
    auto& difference = reviewed.change.differences.front();
    const auto& key = difference.parts.key;
    std::erase_if(reviewed.change.refused,
                  [&](const Blocker& blocker) { return blocker.key == key; });
    std::vector<std::string> notes;
    // As for any other change, downtime is judged when it is applied.
    if (const auto settled = co_await settle_staged(parts, {.work = {.kind = OperationKind::scale}},
                                                    scale_body(role, count, true));
        !settled) {
        const auto& error = settled.error().error;
        reviewed.change.refused.push_back(
            {.code = error.code, .message = key + ": " + error.message});
        co_return notes;
    }
    difference.restarts =
        role == Role::controller && is_combined(reviewed.present) ? "kafka" : "none";
    notes.push_back(fmt::format(
        "this is the same as `ballast scale {} {}`{}", kSections[role], count,
        role == Role::zookeeper
            ? ", which restarts brokers whose zookeeper.connect lists only one server"
        : role == Role::controller && is_combined(reviewed.present)
            ? ", which ends combined mode for good and restarts every broker"
        : role == Role::controller ? ", which restarts brokers that know only one controller"
                                   : ""));
    if (role == Role::kafka && std::min(count, reviewed.present.kafka.replicas) < 3) {
        notes.emplace_back(
            "the default replication factor depends on the number of brokers; nodes that have the "
            "old default are restarted if that is safe");
    }
    co_return notes;
}

Gated<void> check_base(const GateParts& parts, const ReviewedChange& reviewed, int against) {
    const auto& base = reviewed.base;
    if (const auto stale = base ? why_stale(base->revision, base->overwritten) : "";
        !stale.empty() && against == 0) {
        return refused(with_advice({ErrorKind::refused, stale, "CHANGED_MEANWHILE"},
                                   "to apply it anyway, give the current revision in {against}"));
    }
    if (const auto view = parts.view(); view && view->own.deployment == Deployment::kubernetes &&
                                        with_running_listeners(reviewed.present, *view)) {
        return refused({ErrorKind::refused,
                        "the stored configuration is from before a switch of tls.replication; "
                        "the coordinator adopts the nodes' listeners once no operation is "
                        "unfinished, so try again then",
                        "NOT_KNOWN"});
    }
    return {};
}

Gated<OperationRequest> settle_reviewed(const GateParts& parts, const ReviewedChange& reviewed,
                                        OperationRequest request) {
    const auto& [present, wanted, change, base, scaled, warnings, client_errors] = reviewed;
    if (change.nodes.empty()) {
        return refused(
            {ErrorKind::refused, "the cluster already uses this configuration", "NOTHING_TO_DO"});
    }
    if (const auto may = guard::check_session_limits(
            {.adds_super_user = request.is_session && !added_super_users(present, wanted).empty()});
        !may) {
        return refused(may.error());
    }
    TRY_VOID(check_consent(change, request.work));
    TRY_VOID(check_lasting_effects(reviewed, request));
    take_settings(change, request);
    auto steps = plan_documents(present, wanted, *parts.view(), parts.operations.book());
    if (steps.size() == 1) {
        steps.front().nodes = change.nodes;
    }
    set_steps(request.work, present, std::move(steps));
    return request;
}

net::awaitable<Gated<OperationRequest>> settle_document(GateParts& parts, OperationRequest request,
                                                        Asker asker) {
    auto& work = request.work;
    CO_TRY(const auto reviewed,
           co_await review_change(parts, work.document.text, work.document.against, asker));
    const auto& [present, wanted, change, base, scaled, warnings, client_errors] = reviewed;
    CO_TRY_VOID(check_base(parts, reviewed, work.document.against));
    if (scaled && request.accepts_scale) {
        auto body =
            scale_body(*scaled, replicas_of(wanted, *scaled), work.options.allow_unavailable);
        work = {.kind = OperationKind::scale};
        co_return co_await settle_staged(parts, std::move(request), std::move(body));
    }
    if (asker == Asker::person && parts.may_apply) {
        if (const auto may = co_await parts.may_apply(wanted); !may) {
            co_return refused(may.error());
        }
    }
    if (!change.refused.empty()) {
        co_return refuse_while_running(reviewed);
    }
    const auto check = co_await check_running_cluster(parts, present, wanted);
    if (!check.refusals.empty()) {
        co_return refused(
            {ErrorKind::refused, join(check.refusals, "; "), "VERSION_REFUSES_CONFIG"});
    }
    if (asker == Asker::person && present.kafka.version != wanted.kafka.version) {
        if (const auto missing = co_await find_missing_installations(parts, wanted.kafka.version);
            !missing.empty()) {
            co_return refused({ErrorKind::refused, join(missing, "; "), "KAFKA_MISSING"});
        }
    }
    co_return settle_reviewed(parts, reviewed, std::move(request));
}

net::awaitable<Gated<OperationRequest>> settle_reset(GateParts& parts, OperationRequest request) {
    const auto present = co_await parts.document();
    if (!present) {
        co_return refused(present.error());
    }
    const auto stored = co_await ask_stored_settings(*parts.view(), parts.agent);
    auto change = stored ? plan_reset(request.reset_keys, *stored, *present, *parts.view())
                         : std::unexpected(stored.error());
    if (!change) {
        co_return refused(change.error());
    }
    CO_TRY_VOID(check_consent(*change, request.work));
    if (!change->rollout.is_repair) {
        const auto verdicts = co_await parts.judge_settings(settings_after_reset(*change, *stored));
        if (!verdicts) {
            co_return refused(
                {ErrorKind::refused,
                 fmt::format("no broker could be asked to try the configured values first ({}), so "
                             "nothing was changed. Try again, or remove the values without a trial "
                             "with `ballast kafka configs --alter --delete-config`",
                             verdicts.error().message),
                 "NOT_KNOWN"});
        }
        plan_reset_trial(*change, *verdicts, *parts.view());
    }
    take_settings(*change, request);
    request.work.options.nodes = change->nodes;
    co_return request;
}

}  // namespace ballast::coordinator
