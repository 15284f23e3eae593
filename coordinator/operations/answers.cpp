// Which concern gets the answer to which order. A new kind of order does not compile without a
// line.
#include <chrono>
#include <variant>

#include "coordinator/operations/advance.hpp"

namespace ballast::coordinator {
namespace {

struct AnswerRoutes {
    RuntimeState& state;
    const Result<OrderState>& answer;
    std::chrono::milliseconds took;

    void operator()(const ClaimOrder& order) const { on_claim_answer(state.claims, order, answer); }
    void operator()(const RestartOrder& order) const {
        on_restart_answer(state.restarts.nodes, order.node, answer);
    }
    void operator()(const AgentUpgradeOrder& order) const {
        on_restart_answer(state.restarts.nodes, order.node, answer);
    }
    void operator()(const TrySettingsOrder& order) const {
        on_settings_answer(state.settings, order.node, answer);
    }
    void operator()(const SetSettingsOrder& order) const {
        on_settings_answer(state.settings, order.node, answer);
    }
    void operator()(const StoreSettingsOrder& /*order*/) const {
        on_store_answer(state.settings.store, answer);
    }
    void operator()(const VoteOrder& /*order*/) const { on_quorum_answer(state.quorum, answer); }
    void operator()(const StopOrder& /*order*/) const { on_quorum_answer(state.quorum, answer); }
    void operator()(const HandBackOrder& /*order*/) const {
        on_hand_back_answer(state.quorum, answer);
    }
    void operator()(const MoveOrder& order) const {
        on_move_answer(state.moving, order, answer, took);
    }
    void operator()(const DiskMoveOrder& /*order*/) const {
        note_move_refusal(state.moving, answer);
    }
    void operator()(const BrokerThrottleOrder& order) const {
        on_throttle_answer(state.moving.throttle, order, answer);
    }
    void operator()(const TopicThrottleOrder& order) const {
        on_throttle_answer(state.moving.throttle, order, answer);
    }

    // The next reports or the metadata show what these have done.
    void operator()(const OfferOrder& /*order*/) const {}
    void operator()(const ElectionOrder& /*order*/) const {}
    void operator()(const ReorderOrder& /*order*/) const {}
    void operator()(const CanaryOrder& /*order*/) const {}
};

}  // namespace

void note_answer(RuntimeState& state, const Order& order, const Result<OrderState>& answer,
                 std::chrono::milliseconds took) {
    std::visit(AnswerRoutes{.state = state, .answer = answer, .took = took}, order);
}

}  // namespace ballast::coordinator
