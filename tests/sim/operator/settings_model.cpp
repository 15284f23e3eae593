// Settings that keep a broker from starting or kill it later, and what agents and Kafka do then.
#include <algorithm>
#include <utility>
#include <variant>

#include "coordinator/agents/setting_rules.hpp"
#include "coordinator/operations/settings/new_settings.hpp"
#include "coordinator/plan/changes/settings_trial.hpp"
#include "coordinator/upkeep/settings_repair.hpp"
#include "tests/sim/operator/coordinator_model.hpp"

namespace ballast::sim::operators {

using namespace coordinator;

namespace {

constexpr const char* kStaticKey = "queued.max.request.bytes";
constexpr const char* kDynamicKey = "log.cleaner.backoff.ms";
// The values of both keys. The third one needs a load, and then also fails each start.
constexpr const char* kKillsAtOnce = "1";
constexpr const char* kKillsLater = "2";
constexpr const char* kKillsForGood = "3";
constexpr const char* kDefaultValue = "15000";
constexpr int kLater = 60;
constexpr int kRestartLimit = 5;
constexpr int kRepairSeconds = 120;

std::string value_in(const document::Document& document, const char* key) {
    const auto found = document.kafka.config.find(key);
    return found == document.kafka.config.end() ? kDefaultValue : found->second;
}

}  // namespace

std::vector<kafka::ConfigEntry> ClusterModel::settings_of(const Node& node) const {
    using enum kafka::ConfigSource;
    kafka::ConfigEntry entry{.name = kDynamicKey};
    for (const auto& [broker, source] :
         {std::pair{std::to_string(node.id), dynamic_broker}, {"", dynamic_broker_default}}) {
        if (const auto found = dynamic_.find(broker); found != dynamic_.end()) {
            entry.synonyms.push_back(
                {.name = kDynamicKey, .value = found->second, .source = source});
        }
    }
    if (const auto file = value_in(configurations_.at(node.revision), kDynamicKey);
        file != kDefaultValue) {
        entry.synonyms.push_back({.name = kDynamicKey, .value = file, .source = static_broker});
    }
    entry.synonyms.push_back({.name = kDynamicKey, .value = kDefaultValue, .source = built_in});
    entry.value = entry.synonyms.front().value;
    return {entry};
}

std::vector<BrokerConfigs> ClusterModel::broker_settings() const {
    std::vector<BrokerConfigs> brokers;
    for (const auto& [name, node] : nodes_) {
        if (has_bad_settings && node.role == Role::kafka && serves(node)) {
            brokers.push_back(
                {.node = name, .revision = node.revision, .entries = settings_of(node)});
        }
    }
    return brokers;
}

void ClusterModel::store_settings(const agent_api::DynamicSettings& changes) {
    for (const auto& change : changes) {
        if (change.value) {
            dynamic_[change.broker] = *change.value;
        } else {
            dynamic_.erase(change.broker);
        }
    }
}

Result<OrderState> ClusterModel::change_settings(const Node& node, const Order& order) {
    const auto* const store = std::get_if<StoreSettingsOrder>(&order);
    if (!has_majority() || (store == nullptr && !serves(node))) {
        return fail(ErrorKind::unreachable, "no controller is active");
    }
    if (store != nullptr) {
        store_settings(store->changes);
        return OrderState::done;
    }
    const auto* const set = std::get_if<SetSettingsOrder>(&order);
    const bool is_trial = set == nullptr;
    if (!is_trial) {
        store_settings(set->withdrawn);
    }
    const auto& settings = is_trial ? std::get<TrySettingsOrder>(order).settings : set->settings;
    if (is_in_force(settings, settings_of(node))) {
        return OrderState::done;
    }
    const auto& value = settings.front().value;
    require(is_trial || value != kKillsAtOnce, "one_broker_first",
            "all brokers got a value that kills at once");
    store_settings({{is_trial ? std::to_string(node.id) : "", kDynamicKey, value}});
    return OrderState::accepted;
}

Result<OrderState> ClusterModel::start_crashed(Node& node, const RestartOrder& order) {
    auto& crash = node.crash;
    if (!crash.has_no_jvm()) {
        return fail(ErrorKind::refused, "a JVM is running", "WRONG_INCARNATION");
    }
    crash.repair = order.dynamic;
    crash.repair_asked = now_;
    if (!order.document.empty() && crash.command != order.command_id) {
        offer(order.node, order.document);
    }
    if (std::exchange(crash.command, order.command_id) != order.command_id) {
        crash.exits = 0;
        crash.is_held = false;
        crash.backoff = 1;
    }
    return OrderState::accepted;
}

void ClusterModel::crash_if_due(Node& node) {
    auto& crash = node.crash;
    const std::set values{value_in(configurations_.at(node.revision), kStaticKey),
                          settings_of(node).front().value.value_or("")};
    crash.exposed =
        values.contains(kKillsLater) || values.contains(kKillsForGood) ? crash.exposed + 1 : 0;
    const bool is_due = crash.exposed > kLater + node.id;
    has_fatal_load_ = has_fatal_load_ || (is_due && values.contains(kKillsForGood));
    crash.has_refused = crash.has_refused && !is_due;
    if (!is_due && !values.contains(kKillsAtOnce) &&
        !(has_fatal_load_ && values.contains(kKillsForGood))) {
        crash.proven = node.revision;
        return;
    }
    // The agent returns to the previous configuration if the node has never served with this one.
    crash.has_refused = crash.proven != node.revision;
    if (crash.has_refused && node.next_revision == node.revision) {
        node.next_revision = crash.proven;
    }
    crash.at = wall();
    crash.exposed = 0;
    crash.is_held = !crash.has_refused && ++crash.exits >= kRestartLimit;
    crash.backoff = crash.is_held ? 0 : 1 << crash.exits;
}

void ClusterModel::suffer_settings() {
    // A node that has settings to write runs its controller alone.
    const auto voting = std::ranges::count_if(nodes_, [&](const auto& entry) {
        const auto& node = entry.second;
        return is_voter(node) &&
               (node.is_up() || (node.crash.backoff == 1 && !node.crash.repair.empty()));
    });
    for (auto& [name, node] : nodes_) {
        auto& crash = node.crash;
        if (crash.proven.empty()) {
            crash.proven = node.revision;
        }
        if (now_ - crash.repair_asked > std::chrono::seconds{kRepairSeconds}) {
            crash.repair.clear();
        }
        if (crash.backoff == 1 && 2 * voting > std::ssize(voters_)) {
            store_settings(std::exchange(crash.repair, {}));
        }
        if (crash.backoff > 1) {
            --crash.backoff;
        } else if (crash.backoff == 1 && crash.repair.empty()) {
            crash.backoff = 0;
            start_jvm(node);
        } else if (node.role == Role::kafka && node.is_up()) {
            crash_if_due(node);
        }
    }
}

// As the settings keeper does between operations.
void ClusterModel::drop_redundant_setting() {
    if (dynamic_.contains("") && std::ranges::all_of(nodes_, [&](const auto& entry) {
            const auto& node = entry.second;
            return node.role == Role::zookeeper ||
                   (serves(node) && node.revision == files_.revision);
        })) {
        dynamic_.erase("");
    }
}

void ClusterModel::check_settings(const Operation& ended) {
    const bool has_override = dynamic_.size() > dynamic_.count("");
    require(
        !has_override || ended.work.kind != OperationKind::settings || has_left_overrides(ended),
        "no_override_left", ended.id + " has left an override");
    for (const auto& node : ended.nodes) {
        require(ended.state != OperationState::done || !node.note.empty() ||
                    !nodes_.at(node.name).crash.has_no_jvm(),
                "done_means_serving", ended.id + " is done while " + node.name + " is down");
    }
}

bool ClusterModel::has_current_settings(const Node& node, const document::Document& runs) const {
    auto own = runs.kafka.config;
    auto wanted = files_.document.kafka.config;
    own.erase(kDynamicKey);
    wanted.erase(kDynamicKey);
    return own == wanted && !dynamic_.contains(std::to_string(node.id)) &&
           settings_of(node).front().value == value_in(files_.document, kDynamicKey);
}

void CoordinatorModel::judge_settings(DocumentChange& change, const document::Document& wanted,
                                      const ClusterView& view) const {
    if (const auto* const broker = choose_trial_broker(view)) {
        const auto entries = cluster_.settings_of(cluster_.nodes().at(broker->name));
        const auto previous = cluster_value(entries, kDynamicKey);
        std::vector<SettingVerdict> verdicts;
        for (const auto& setting : changed_settings(cluster_.document(), wanted)) {
            auto& verdict =
                verdicts.emplace_back(judge_setting(setting, entries, {{kDynamicKey, previous}}));
            verdict.node = broker->name;
            verdict.trial_value = trial_value(setting, entries);
            verdict.previous = previous;
        }
        judge_change(change, verdicts, view);
    }
    if (setting_.plant != Plant::dynamic_value_stays) {
        plan_settings_repair(change, cluster_.document(), wanted, view, book());
    }
    if (setting_.plant == Plant::no_trial) {
        change.rollout.trial_node.clear();
    }
}

void CoordinatorModel::tend_settings() {
    cluster_.drop_redundant_setting();
    const auto left = std::ranges::find_if(book().all(), has_left_overrides);
    if (left == book().all().end()) {
        return;
    }
    auto& operation = *process_.book.find_to_change(left->id);
    auto& overrides = operation.work.document.rollout.overrides;
    const auto view = current_view();
    const auto order =
        order_to_store(overrides, process_.runtime.settings.store, {.view = view, .now = view.now});
    if (order && send(*order)) {
        overrides.clear();
        keep(operation);
    }
}

// Two of the five values are harmless.
Result<void> CoordinatorModel::apply_setting(std::uint64_t choice) {
    auto wanted = cluster_.document();
    wanted.kafka.config[choice % 2 == 0 ? kStaticKey : kDynamicKey] =
        std::to_string(1 + choice / 2 % 5);
    if (!std::exchange(cluster_.has_bad_settings, true)) {
        cluster_.pass_second();  // Each node notes the configuration with which it serves.
    }
    remember_good_settings();
    return apply(document::to_yaml(wanted));
}

void CoordinatorModel::remember_good_settings() {
    for (const auto* const key : {kStaticKey, kDynamicKey}) {
        if (const auto value = value_in(cluster_.document(), key);
            std::stoi(value) > std::stoi(kKillsForGood)) {
            good_settings_[key] = value;
        }
    }
}

Result<void> CoordinatorModel::apply_last_good() {
    remember_good_settings();
    auto wanted = cluster_.document();
    for (const auto& [key, value] : good_settings_) {
        wanted.kafka.config[key] = value;
        if (value == kDefaultValue) {
            wanted.kafka.config.erase(key);
        }
    }
    return apply(document::to_yaml(wanted));
}

}  // namespace ballast::sim::operators
