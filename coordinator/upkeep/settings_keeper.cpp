#include "coordinator/upkeep/settings_keeper.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>

#include <json/value.h>
#include "common/base/json.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "coordinator/agents/broker_settings.hpp"
#include "coordinator/agents/min_isr_cache.hpp"
#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/operations/journal/pool_change.hpp"
#include "coordinator/operations/settings/new_settings.hpp"
#include "coordinator/plan/changes/generations.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/failing_nodes.hpp"
#include "coordinator/plan/placement/rack_coverage.hpp"
#include "coordinator/upkeep/leftover_throttle.hpp"
#include "coordinator/upkeep/settings_repair.hpp"
#include "coordinator/upkeep/stored_settings.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kSettingsAnswer{3};
constexpr std::chrono::milliseconds kSettingsTick{200};

bool serves_now(const ClusterView& view, const NodeView& node) {
    return is_fresh(view, node.heard) && node.state == node_state::kServing;
}

}  // namespace

BrokerSettings SettingsKeeper::own() const {
    auto settings = settings_given(book_, record_ ? record_->operation : "");
    if (record_) {
        std::ranges::copy(record_->settings, std::back_inserter(settings));
    }
    return settings;
}

BrokerSettings SettingsKeeper::replaceable() const {
    auto settings = own();
    if (undeletable_) {
        settings.push_back(*undeletable_);
    }
    return settings;
}

std::string SettingsKeeper::operation_state() const {
    const auto& all = book_.all();
    const auto* const worker = book_.worker();
    return all.empty() ? ""
                       : fmt::format("{} {}", all.back().id, worker == nullptr ? "" : worker->id);
}

bool SettingsKeeper::is_changing_document() const {
    const auto* const active = book_.active();
    return active != nullptr && !active->work.document.revision.empty() && acts(active->state);
}

// The published strays are out of date once this has changed.
std::string SettingsKeeper::stray_basis() const {
    auto text = operation_state() + parts_.views.view().own.revision;
    if (!is_changing_document()) {
        const auto& view = parts_.views.view();
        text += view.kafka.taken ? " with metadata" : " without metadata";
        for (const auto& node : view.nodes) {
            text += (node.generation ? " " : " old agent ") + node.config_revision;
        }
    }
    return text;
}

// Changes whenever a look may find something new, so that it need not wait for its period.
std::string SettingsKeeper::trigger() const {
    const auto& view = parts_.views.view();
    auto text = fmt::format("{} {}\n", stray_basis(), has_fresh_metadata(view));
    for (const auto& node : view.nodes) {
        if (serves_now(view, node)) {
            text += fmt::format("{} {}\n", node.name, node.incarnation);
        }
    }
    return text;
}

net::awaitable<void> SettingsKeeper::run() {
    constexpr std::chrono::seconds kPeriod{10};
    constexpr int kQuickLooks = 10;
    std::string seen;
    SteadyTime due{};
    for (int unsettled = 0;;) {
        if (unsettled > 0) {
            co_await async_pause(kSettingsTick);  // The brokers need time to apply a change.
        } else if (asked_ == answered_) {
            co_await questions_.pause(kSettingsTick);
        }
        const auto asked = asked_;
        const auto now = trigger();
        if (now == seen && asked == answered_ && parts_.clock.steady() < due) {
            continue;
        }
        seen = now;
        auto basis = stray_basis();
        const auto settled = co_await look();
        if (settled && !*settled && ++unsettled < kQuickLooks) {
            due = {};
            continue;
        }
        const auto failure = settled ? std::string() : settled.error().message;
        if (std::exchange(failure_, failure) != failure && !settled) {
            parts_.tell("cannot update the dynamic broker settings yet: " + failure);
        }
        unsettled = 0;
        answered_ = asked;
        compared_ = std::move(basis);
        due = parts_.clock.steady() + kPeriod;
        answers_.notify();
    }
}

net::awaitable<void> SettingsKeeper::catch_up() {
    if (parts_.views.view().agentless) {
        co_return;
    }
    constexpr std::chrono::seconds kLongest{4};
    const auto ticket = ++asked_;
    const auto ends = parts_.clock.steady() + kLongest;
    questions_.notify();
    while (answered_ < ticket && parts_.clock.steady() < ends) {
        co_await answers_.pause(ends - parts_.clock.steady());
    }
}

net::awaitable<void> SettingsKeeper::catch_up_on_strays() {
    if (compared_ != stray_basis() && !is_changing_document()) {
        co_await catch_up();
    }
}

// The journal has the configurations of recent operations, including cancelled ones. The revision
// history, where the platform keeps one, has those that came without an operation. Agents have the
// rest.
net::awaitable<void> SettingsKeeper::learn_configurations(document::Document present) {
    const auto revision = document::revision(present);
    std::set<std::string> in_use{revision};
    for (const auto& node : parts_.views.view().nodes) {
        in_use.insert(node.config_revision);
    }
    std::erase_if(known_, [&](const auto& entry) { return !in_use.contains(entry.first); });
    known_.try_emplace(revision, present);
    std::erase_if(in_use,
                  [&](const std::string& each) { return each.empty() || known_.contains(each); });
    const auto search = stray_basis() + revision;
    if (std::exchange(searched_, search) == search || in_use.empty()) {
        co_return;
    }
    std::vector<std::string> texts{document::to_yaml(present)};
    for (const auto& operation : book_.all() | std::views::reverse) {
        const auto& change = operation.work.document;
        texts.insert(texts.end(), {change.text, change.reached, change.before});
        if (operation.staged && operation.staged->goal.pools) {
            for (const auto phase : {PoolPhase::before, PoolPhase::both}) {
                texts.push_back(
                    document::to_yaml(with_pools(present, operation.staged->goal, phase)));
            }
        }
    }
    std::map<std::string, std::string> holders;
    for (const auto& node : parts_.views.view().nodes) {
        if (in_use.contains(node.config_revision) && node.generation &&
            is_fresh(parts_.views.view(), node.heard)) {
            holders[node.config_revision] = node.name;
        }
    }
    for (const auto& [held, name] : holders) {
        const auto answer = co_await parts_.views.agent(name)->ask({.target = "/v1/desired-state"},
                                                                   kSettingsAnswer);
        if (const auto state = parse_json(answer.value_or(""), {.bytes = kLargestDesiredState})) {
            texts.push_back(JsonView(*state).string("accepted").value_or(""));
        }
    }
    auto found = co_await run_blocking(
        parts_.disk, [&platform = parts_.platform, in_use, all = std::move(texts)]() mutable {
            if (const auto history = platform.revisions()) {
                for (const auto& older : *history | std::views::reverse) {
                    all.push_back(older.text);
                }
            }
            return find_configurations(in_use, all);
        });
    known_.merge(found);
}

// Without a readable record, the journal and the document tell most of it.
net::awaitable<Result<void>> SettingsKeeper::load_record() {
    const auto text = co_await run_blocking(parts_.disk, [&platform = parts_.platform] {
        return platform.read_record(Record::live_settings);
    });
    if (!text && text.error().kind != ErrorKind::not_found) {
        co_return std::unexpected(text.error());
    }
    record_ = text ? read_settings_record(*text).value_or(SettingsRecord{}) : SettingsRecord{};
    co_return Result<void>{};
}

net::awaitable<SettingsKeeper::Reading> SettingsKeeper::read_brokers(
    std::vector<std::string> names) {
    Reading reading;
    const auto nodes = parts_.views.view().nodes;
    for (const auto& node : nodes) {
        if (node.role != Role::kafka) {
            continue;
        }
        if (!serves_now(parts_.views.view(), node)) {
            reading.are_all = false;
            continue;
        }
        auto told = co_await describe_settings(
            {.agent = *parts_.views.agent(node.name), .broker = node.id, .limit = kSettingsAnswer},
            names);
        if (!told) {
            reading.are_all = false;
            continue;
        }
        reading.eligible_leaders = reading.eligible_leaders || told->eligible_leaders;
        reading.brokers.push_back({.node = node.name,
                                   .revision = node.config_revision,
                                   .entries = std::move(told->entries)});
        reading.asked.push_back(node);
    }
    co_return reading;
}

// An agent replays its metadata log for the answer, so it is asked once for each crash.
net::awaitable<void> SettingsKeeper::look_at_crashes(document::Document present) {
    std::string crashes;
    for (const auto* const broker : brokers_killed_by_settings(parts_.views.view())) {
        crashes += fmt::format("{} {} {}\n", broker->name, broker->restarts, operation_state());
    }
    if (!crashes.empty() && crashes != stored_for_) {
        const auto stored = co_await ask_stored_settings(
            parts_.views.view(),
            [this](const std::string& name) { return parts_.views.agent(name); });
        stored_ = stored.value_or(agent_api::DynamicSettings());
        stored_for_ = stored ? crashes : "";
    }
    suspicion_ = suspect_settings(stored_, present, parts_.views.view());
    publish(notices_);
}

// A Kafka 4 broker that starts from a snapshot taken during its trial keeps that override in
// memory, although the log has deleted it. An override that is stored was set by hand, and stays.
net::awaitable<Result<void>> SettingsKeeper::remove_revived_overrides(NodeView broker) {
    constexpr int kMostSteps = 20;
    auto* const agent = parts_.views.agent(broker.name);
    if (agent == nullptr || book_.worker() != nullptr ||
        checked_jvms_[broker.name] == broker.incarnation) {
        co_return Result<void>{};
    }
    const auto operation = operation_state();
    std::set<std::string> tried;
    for (const auto& each : book_.all()) {
        for (const auto& setting : each.work.document.rollout.tried) {
            if (each.work.document.rollout.trial_node == broker.name) {
                tried.insert(setting.name);
            }
        }
    }
    if (tried.empty()) {
        co_return Result<void>{};
    }
    const AskedAgent asked{.agent = *agent, .broker = broker.id, .limit = kSettingsAnswer};
    const std::vector names(tried.begin(), tried.end());
    CO_TRY(const auto told, co_await describe_settings(asked, names));
    std::erase_if(tried, [&](const auto& name) { return !has_override(told.entries, name); });
    BrokerSettings revived;
    if (!tried.empty()) {
        // Its own copy of the log is at least as new as what it has just reported.
        CO_TRY(const auto answer,
               co_await agent->ask({.target = agent_api::kDynamicSettingsPath}, kSettingsAnswer));
        CO_TRY(const auto root, parse_json(answer));
        CO_TRY(const auto stored, agent_api::read_dynamic_settings(root));
        for (const auto& name : tried) {
            if (std::ranges::none_of(stored, [&](const auto& one) {
                    return one.name == name && one.broker == std::to_string(broker.id);
                })) {
                revived.push_back({.name = name});
            }
        }
    }
    bool is_clean = revived.empty();
    for (int step = 0; !is_clean && step < kMostSteps && operation == operation_state(); ++step) {
        CO_TRY(is_clean, co_await set_live(asked, {}, revived));
        co_await async_pause(kSettingsTick);
    }
    checked_jvms_[broker.name] = is_clean ? broker.incarnation : "";
    if (is_clean && !revived.empty()) {
        parts_.tell("removed a trial override that " + broker.name +
                    " had read from an old metadata snapshot");
    }
    co_return Result<void>{};
}

net::awaitable<Result<bool>> SettingsKeeper::look() {
    if (!record_) {
        CO_TRY_VOID(co_await load_record());
    }
    const auto* const active = book_.worker();
    const bool has_operation = active != nullptr;
    const bool has_change = has_operation && !active->work.document.revision.empty();
    if (is_changing_document()) {
        parts_.views.set_strays({.has_operation = true});
        suspicion_.reset();
        publish(notices_);
        co_return true;  // until it ends, brokers are meant to differ from the document
    }
    const auto operation = operation_state();
    CO_TRY(const auto document, co_await run_blocking(parts_.disk, [&platform = parts_.platform] {
               return platform.document();
           }));
    co_await look_at_crashes(document);
    auto names = settings_to_read(document, own());
    names.insert(names.end(), kThrottleRateKeys.begin(), kThrottleRateKeys.end());
    const auto reading = co_await read_brokers(std::move(names));
    co_await learn_configurations(document);
    const auto& view = parts_.views.view();
    if (reading.brokers.empty()) {
        // Running nodes may have dynamic values that no broker can report now.
        auto strays = find_stray_nodes({.document = document,
                                        .revision = document::revision(document),
                                        .view = view,
                                        .has_operation = has_operation},
                                       {}, known_);
        std::erase_if(strays.nodes, [&](const StrayNode& stray) {
            return !is_crashing(view, *find_node(view, stray.name));
        });
        parts_.views.set_strays({.nodes = std::move(strays.nodes),
                                 .settings = view.strays.settings,
                                 .has_operation = has_operation});
        co_return true;
    }
    if (!view.kafka.taken || operation != operation_state()) {
        co_return false;
    }
    auto record = record_.value_or(SettingsRecord{});
    if (record.cluster_id != view.kafka.cluster_id) {  // of an earlier cluster with this name
        record = {};
        record.cluster_id = view.kafka.cluster_id;
    }
    const SettingsFacts facts{.document = document,
                              .revision = document::revision(document),
                              .view = view,
                              .brokers = reading.brokers,
                              .are_all_brokers = reading.are_all,
                              .eligible_leaders = reading.eligible_leaders,
                              .has_operation = has_operation,
                              .record = record,
                              .recent = settings_given(book_, record.operation)};
    auto plan = plan_settings(facts);
    parts_.views.set_strays(find_stray_nodes(facts, plan, known_));
    if (!check_state_current(view)) {
        co_return false;
    }
    if (has_change) {
        co_return true;  // It is paused or halted, and a request may supersede it.
    }
    for (const auto& each : book_.all()) {
        if (!each.work.document.settings.empty()) {
            plan.record.operation = each.id;
        }
    }
    const auto min_isr = cluster_value(reading.brokers.front().entries, kMinIsrKey);
    undeletable_ = reading.eligible_leaders
                       ? std::optional(BrokerSetting{.name = kMinIsrKey, .value = min_isr})
                       : std::nullopt;
    if (auto notice = empty_racks_notice(document, view)) {
        plan.notices.push_back(*std::move(notice));
    }
    if (auto notice =
            has_operation ? std::nullopt : leftover_throttle_notice(view, reading.brokers)) {
        plan.notices.push_back(*std::move(notice));
    }
    publish(std::move(plan.notices));
    if (plan.record != record_) {
        CO_TRY_VOID(co_await run_blocking(
            parts_.disk, [&platform = parts_.platform, text = write_settings_record(plan.record)] {
                return platform.write_record(Record::live_settings, text);
            }));
        record_ = std::move(plan.record);
    }
    CO_TRY_VOID(co_await send(reading.asked.front(), plan.changes, operation));
    for (const auto& broker : reading.asked) {
        CO_TRY_VOID(co_await remove_revived_overrides(broker));
    }
    co_return plan.changes.empty() && std::ranges::all_of(reading.brokers, [&](const auto& broker) {
        return cluster_value(broker.entries, kMinIsrKey) == min_isr;
    });
}

// One request for each, so that a setting which Kafka refuses does not hold back the others.
net::awaitable<Result<void>> SettingsKeeper::send(NodeView broker, BrokerSettings changes,
                                                  std::string operation) {
    Result<void> outcome;
    for (const auto& change : changes) {
        if (operation != operation_state()) {
            break;
        }
        const auto sent = co_await set_cluster_value({.agent = *parts_.views.agent(broker.name),
                                                      .broker = broker.id,
                                                      .limit = kSettingsAnswer},
                                                     change);
        if (!sent) {
            outcome = std::unexpected(in_context(sent.error(), change.name));
        } else if (change.value) {
            parts_.tell(fmt::format("set the cluster-wide {} to {}", change.name, *change.value));
        } else {
            parts_.tell(
                fmt::format("deleted the cluster-wide {}: all brokers have started with "
                            "the configured value",
                            change.name));
        }
    }
    co_return outcome;
}

void SettingsKeeper::publish(std::vector<Notice> notices) {
    for (const auto& notice : notices) {
        if (std::ranges::find(notices_, notice.code, &Notice::code) == notices_.end()) {
            parts_.tell(notice.message);
        }
    }
    notices_ = notices;
    if (suspicion_) {
        notices.push_back(*suspicion_);
    }
    parts_.set_notices(std::move(notices));
}

}  // namespace ballast::coordinator
