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
#include "coordinator/guard/risky_settings.hpp"
#include "coordinator/operations/clients/client_check.hpp"
#include "coordinator/operations/kinds.hpp"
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

namespace net = boost::asio;
using document::Document;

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
                                  "remove these keys, or send the file to POST /v1/apply"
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

// These keys override their synonyms, so their own values decide unless one was set by hand.
void clear_longer_retention(DocumentChange& change) {
    for (auto& difference : change.differences) {
        const auto& parts = difference.parts;
        for (const std::string key : {"log.retention.ms", "log.retention.bytes"}) {
            if (parts.key == "kafka.config." + key && change.rollout.replaced.empty() &&
                parse_integer(parts.before) &&
                guard::setting_risk(key, parts.before, parts.after).empty()) {
                difference.may_lose = false;
            }
        }
    }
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
                if (stored) {
                    clear_longer_retention(change);
                }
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
                                         const Document& present, const Document& wanted) {
    if (base == 0 || revisions.empty() || base == revisions.back().number) {
        return std::nullopt;
    }
    const auto& current = revisions.back();
    // The current configuration overwrites nothing, whatever revision its file names.
    const bool is_current = document::changes(present, wanted).empty();
    return OlderBase{
        .revision = {.number = base,
                     .file = "this configuration",
                     .current = fmt::format("{} (applied at {} by {}: {})", current.number,
                                            current.note.at, current.note.by, current.note.reason)},
        .overwritten =
            is_current ? std::vector<std::string>() : overwritten_since(revisions, base, wanted)};
}

std::unexpected<Refusal> refuse_while_running(const ChangePlan& plan) {
    auto blockers = plan.change.refused;
    for (auto& blocker : blockers) {
        blocker.code.clear();
    }
    const bool could_scale = plan.scaling && !plan.scales;
    const Error error{ErrorKind::refused,
                      could_scale
                          ? "this configuration changes the number of nodes"
                          : "some of these changes cannot be applied while the cluster is running",
                      "NOT_WHILE_IT_RUNS"};
    return refused(
        could_scale ? with_advice(error, "use {accept_scale} to start a scale operation") : error,
        std::move(blockers));
}

net::awaitable<Gated<void>> check_settings(GateParts& parts, const ChangePlan& plan, Asker asker) {
    if (asker == Asker::person && parts.may_apply) {
        if (const auto may = co_await parts.may_apply(plan.wanted); !may) {
            co_return refused(may.error());
        }
    }
    if (!plan.change.refused.empty()) {
        co_return refuse_while_running(plan);
    }
    const auto check = co_await check_running_cluster(parts, plan.present, plan.wanted);
    if (!check.refusals.empty()) {
        co_return refused(
            {ErrorKind::refused, join(check.refusals, "; "), "VERSION_REFUSES_CONFIG"});
    }
    if (const auto& version = plan.wanted.kafka.version;
        asker == Asker::person && plan.present.kafka.version != version) {
        if (const auto missing = co_await find_missing_installations(parts, version);
            !missing.empty()) {
            co_return refused({ErrorKind::refused, join(missing, "; "), "KAFKA_MISSING"});
        }
    }
    co_return Gated<void>();
}

// It equals that of a plain `ballast scale`, so each continues what the other has started.
std::string subject_of_scaling(const Scaling& scaling) {
    return subject_of(api::write(api::ScaleRequest{.role = std::string(to_string(scaling.role)),
                                                   .replicas = scaling.replicas,
                                                   .remove = api::Names(),
                                                   .purge = false,
                                                   .rebalance = true}));
}

// An operation that has yet to apply the settings of another file is not the same.
std::string find_same_scaling(const OperationBook& book, const Scaling& scaling) {
    const auto has_configured = [&](const Staged& staged) {
        return staged.goal.role == scaling.role && staged.goal.replicas == scaling.replicas &&
               std::ranges::any_of(staged.stages, [](const auto& stage) {
                   return stage.name == "configure" && stage.state == StageState::done;
               });
    };
    const auto subject = subject_of_scaling(scaling);
    const auto found = std::ranges::find_if(book.all(), [&](const Operation& one) {
        return !is_over(one.state) && one.state != OperationState::cancelling && one.staged &&
               (one.subject == subject || has_configured(*one.staged));
    });
    return found == book.all().end() ? "" : found->id;
}

// What would stop the stage for the settings is refused before the first node joins or leaves.
net::awaitable<Gated<OperationRequest>> settle_scaling(GateParts& parts, const ChangePlan& plan,
                                                       OperationRequest request) {
    if (plan.configures()) {
        CO_TRY(const auto stage, settle_settings(parts, plan, request));
        CO_TRY_VOID(plan_turns(stage, *parts.view()));
        request.rest.configuration = to_yaml(plan.wanted);
        for (const auto& effect : plan.effects) {
            if (effect.needs_consent() || request.consent.covers(effect)) {
                request.rest.accepted.insert(effect.id());
            }
        }
    } else if (const auto given = guard::check_risks(plan.effects, request.consent); !given) {
        co_return refused(given.error());
    }
    auto body = scale_body(plan.scaling->role, plan.scaling->replicas);
    request.work = {.kind = OperationKind::scale};
    request.subject = plan.configures() ? "scale and configure" : subject_of_scaling(*plan.scaling);
    co_return co_await settle_staged(parts, std::move(request), std::move(body));
}

}  // namespace

net::awaitable<Gated<ChangePlan>> plan_change(GateParts& parts, OperationRequest request,
                                              Asker asker) {
    const auto& text = request.work.document.text;
    const int against = request.work.document.against;
    const int base = revision_named_in(text);
    Result<std::vector<Revision>> revisions;
    if (parts.revisions && (against != 0 || base != 0)) {
        revisions = co_await parts.revisions();
    }
    const auto current = co_await parts.document();
    if (!current) {
        co_return refused(current.error());
    }
    CO_TRY_VOID(check_against(revisions, against, *current));
    CO_TRY(auto reading, read_wanted(text, *current, asker));
    if (asker == Asker::cluster) {
        keep_ignored_listener_settings(text, *current, reading.document);
    }
    auto plan = plan_members(*current, reading.document, request);
    plan.warnings = std::move(reading.warnings);
    if (revisions) {
        plan.base = find_older_base(*revisions, base, *current, reading.document);
    }
    const auto& present = plan.present;
    auto& wanted = plan.wanted;
    auto& change = plan.change;
    if (plan.scales && document::changes(present, wanted).empty()) {
        plan.continues =
            request.is_file ? find_same_scaling(parts.operations.book(), *plan.scaling) : "";
        plan.effects = plan.continues.empty() ? effects_of(*plan.scaling) : guard::Effects();
        co_return plan;
    }
    change = co_await change_to(parts, present, wanted);
    if (asker == Asker::person && !plan.scales) {
        CO_TRY_VOID(co_await add_ignored_listener_settings(parts, present, wanted, change));
        plan.revision = document::revision(wanted);
    }
    if (!added_super_users(present, wanted).empty()) {
        SuperUserHistory history;
        if (parts.super_users) {
            history = co_await parts.super_users();
        }
        judge_super_users(change, present, wanted, history);
    }
    co_await judge_eligible_leaders(parts, change);
    std::ranges::move(co_await find_cluster_conflicts(parts, present, wanted),
                      std::back_inserter(change.refused));
    plan.effects = effects_of(change);
    const auto add = [&](guard::Effects more) {
        std::ranges::move(more, std::back_inserter(plan.effects));
    };
    add(plan.scales ? effects_of(*plan.scaling) : guard::Effects());
    if (plan.configures() && change.refused.empty() && parts.view()) {
        add(co_await find_client_effects(parts, present, wanted, request.rest.declarations));
        add(earlier_error_effects(parts.operations.book(), *parts.view(),
                                  document::revision(wanted), parts.clock.wall()));
    }
    co_return plan;
}

Gated<void> check_base(const GateParts& parts, const ChangePlan& plan, int against) {
    const auto& base = plan.base;
    if (const auto stale = base ? why_stale(base->revision, base->overwritten) : "";
        !stale.empty() && against == 0) {
        return refused(with_advice({ErrorKind::refused, stale, "CHANGED_MEANWHILE"},
                                   "to apply it anyway, give the current revision in {against}"));
    }
    if (const auto view = parts.view(); view && view->own.deployment == Deployment::kubernetes &&
                                        with_running_listeners(plan.present, *view)) {
        return refused({ErrorKind::refused,
                        "the stored configuration is from before a switch of tls.replication; "
                        "the coordinator adopts the nodes' listeners once no operation is "
                        "unfinished, so try again then",
                        "NOT_KNOWN"});
    }
    return {};
}

Gated<OperationRequest> settle_settings(const GateParts& parts, const ChangePlan& plan,
                                        OperationRequest request) {
    const auto& change = plan.change;
    if (change.nodes.empty()) {
        return refused(
            {ErrorKind::refused, "the cluster already uses this configuration", "NOTHING_TO_DO"});
    }
    if (const auto may = guard::check_session_limits(
            {.adds_super_user =
                 request.is_session && !added_super_users(plan.present, plan.wanted).empty()});
        !may) {
        return refused(may.error());
    }
    take_settings(change, request);
    auto steps = plan_documents(plan.present, plan.wanted, *parts.view(), parts.operations.book());
    if (steps.size() == 1) {
        steps.front().nodes = change.nodes;
    }
    set_steps(request.work, plan.present, std::move(steps));
    if (take_consent(plan.effects, request)) {
        return request;
    }
    // The restarts are judged later, but this refusal names their downtime too.
    auto effects = plan.effects;
    if (const auto turns = plan_turns(request, *parts.view());
        !turns && !request.is_session &&
        risk_of_member(advised_member(turns.error().error)) == Risk::unavailable) {
        effects.push_back(
            {.message = turns.error().blockers.front().message, .asks = Risk::unavailable});
    }
    return refused(take_consent(effects, request).error());
}

net::awaitable<Gated<OperationRequest>> settle_document(GateParts& parts, OperationRequest request,
                                                        Asker asker) {
    CO_TRY(const auto plan, co_await plan_change(parts, request, asker));
    CO_TRY_VOID(check_base(parts, plan, request.work.document.against));
    if (!plan.scales || plan.configures()) {
        CO_TRY_VOID(co_await check_settings(parts, plan, asker));
    }
    if (!plan.scales) {
        co_return settle_settings(parts, plan, std::move(request));
    }
    if (!request.is_file && !plan.scaling->leaving.empty()) {  // `accept_scale` is that consent.
        request.consent.effects.insert(effects_of(*plan.scaling).front().id());
    }
    co_return co_await settle_scaling(parts, plan, std::move(request));
}

net::awaitable<Gated<ResetPlan>> plan_dynamic_reset(GateParts& parts,
                                                    std::vector<std::string> keys) {
    const auto present = co_await parts.document();
    if (!present) {
        co_return refused(present.error());
    }
    const auto stored = co_await ask_stored_settings(*parts.view(), parts.agent);
    auto change = stored ? plan_reset(keys, *stored, *present, *parts.view())
                         : std::unexpected(stored.error());
    if (!change) {
        co_return refused(change.error());
    }
    ResetPlan reset{.plan = {.present = *present,
                             .wanted = *present,
                             .change = *change,
                             .effects = effects_of(*change)},
                    .stored = *stored};
    std::ranges::move(
        earlier_error_effects(parts.operations.book(), *parts.view(), "", parts.clock.wall()),
        std::back_inserter(reset.plan.effects));
    co_return reset;
}

net::awaitable<Gated<OperationRequest>> settle_reset(GateParts& parts, OperationRequest request) {
    CO_TRY(auto reset, co_await plan_dynamic_reset(parts, request.reset_keys));
    auto& change = reset.plan.change;
    if (const auto given = take_consent(reset.plan.effects, request); !given) {
        co_return refused(given.error());
    }
    if (!change.rollout.is_repair) {
        const auto verdicts =
            co_await parts.judge_settings(settings_after_reset(change, reset.stored));
        if (!verdicts) {
            co_return refused(
                {ErrorKind::refused,
                 fmt::format("no broker could be asked to try the configured values first ({}), so "
                             "nothing was changed. Try again, or remove the values without a trial "
                             "with `ballast kafka configs --alter --delete-config`",
                             verdicts.error().message),
                 "NOT_KNOWN"});
        }
        plan_reset_trial(change, *verdicts, *parts.view());
    }
    take_settings(change, request);
    request.work.options.nodes = change.nodes;
    co_return request;
}

}  // namespace ballast::coordinator
