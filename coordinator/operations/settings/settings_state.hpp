// What a change of dynamic settings remembers between steps, and how answers change it. Pure.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "common/base/clock.hpp"
#include "coordinator/operations/order.hpp"

namespace ballast::coordinator {

// The attempts to write settings to the metadata quorum.
struct SettingsStore {
    SteadyTime ordered{};
    std::size_t tries = 0;
    bool is_done = false;
    std::string problem;
};

// It covers one phase: the trial, the change for all brokers, or taking either back.
struct SettingsState {
    struct Broker {
        std::string incarnation;              // at the last look
        bool has_settings = false;            // It confirmed them in its last answer.
        std::optional<SteadyTime> confirmed;  // It has had them since then.
        std::string refusal;
        bool should_serve = false;  // It served in its turn, and nobody has stopped it.
    };
    std::map<std::string, Broker, std::less<>> brokers;
    SettingsStore store;
};

// Takes the answer to a TrySettingsOrder or a SetSettingsOrder.
inline void on_settings_answer(SettingsState& settings, const std::string& node,
                               const Result<OrderState>& answer) {
    if (const auto broker = settings.brokers.find(node); broker != settings.brokers.end()) {
        broker->second.has_settings = answer == OrderState::done;
        broker->second.refusal = is_refusal(answer) ? answer.error().message : "";
    }
}

inline void on_store_answer(SettingsStore& store, const Result<OrderState>& answer) {
    store.is_done = answer.has_value();
    store.problem = problem_in(answer);
}

}  // namespace ballast::coordinator
