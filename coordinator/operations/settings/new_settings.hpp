// Settings that brokers take while they run. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "coordinator/operations/clients/client_check_state.hpp"
#include "coordinator/operations/restarts/restart_state.hpp"
#include "coordinator/operations/settings/settings_state.hpp"
#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

class OperationBook;

// The parts of the runtime state that a change of settings uses.
struct SettingsParts {
    SettingsState& settings;
    NodesInHand& nodes;  // It starts brokers that settings have crashed.
    ClientWatch& clients;
};

// One broker alone first, which goes the whole way; Kafka tells all of them at the same moment.
std::optional<Batch> next_settings(Operation& operation, const SettingsParts& parts,
                                   const Situation& now);

// Until every broker works by them. The first refusal ends the operation.
bool follow_new_settings(Operation& operation, const SettingsParts& parts, const Situation& now,
                         Step& step);

// What Kafka was given by the operations that are known, the newest value of each. If there is an
// operation with the id `after`, only later ones count.
BrokerSettings settings_given(const OperationBook& book, std::string_view after = {});

// Whether the operation has ended, and the override of its trial may still exist.
bool has_left_overrides(const Operation& operation);
// The changes that take its overrides back. A value that was set by hand returns.
agent_api::DynamicSettings undone_overrides(const SettingsRollout& rollout);
std::string outcome_of_undo(const Operation& operation, bool is_undone);
// Returns an addition to that text if a node in progress is still down.
std::string note_on_failing_node(const Operation& operation, const ClusterView& view);
// Asks the brokers' agents in turn to write the changes to the quorum, at most once a second.
std::optional<StoreSettingsOrder> order_to_store(agent_api::DynamicSettings changes,
                                                 SettingsStore& store, const Situation& now);

}  // namespace ballast::coordinator
