#include "coordinator/operations/moves/move_state.hpp"

namespace ballast::coordinator {
namespace {

// `sets` is false for an order that removes a throttle.
void end_throttle_request(ThrottleState& throttle, bool sets, const Result<OrderState>& answer) {
    if (sets && (answer || is_refusal(answer)) && throttle.unanswered > 0) {
        --throttle.unanswered;
    }
    if (!answer) {
        throttle.problem = answer.error().message;
    } else if (throttle.unconfirmed > 0) {
        --throttle.unconfirmed;
    }
}

}  // namespace

void on_move_answer(MoveState& moving, const MoveOrder& order, const Result<OrderState>& answer,
                    std::chrono::milliseconds took) {
    if (!order.moves.empty() && order.moves.front().to.empty()) {
        moving.cancel_problem = problem_in(answer);
    } else {
        note_move_refusal(moving, answer);
    }
    if (answer || answer.error().kind == ErrorKind::timed_out) {
        moving.request.note_request(order.moves.size(), took);
    }
}

void note_move_refusal(MoveState& moving, const Result<OrderState>& answer) {
    moving.problem = is_refusal(answer) ? answer.error().message : "";
    moving.is_list_invalid = !answer && answer.error().code == "INVALID_REPLICA_ASSIGNMENT";
}

void on_throttle_answer(ThrottleState& throttle, const BrokerThrottleOrder& order,
                        const Result<OrderState>& answer) {
    end_throttle_request(throttle, order.rate > 0, answer);
    if (answer) {
        throttle.limits[order.broker] = order.rate;
    }
}

void on_throttle_answer(ThrottleState& throttle, const TopicThrottleOrder& order,
                        const Result<OrderState>& answer) {
    const bool sets = !order.throttled.empty();
    end_throttle_request(throttle, sets, answer);
    if (answer) {
        throttle.throttled = {order.throttled.begin(), order.throttled.end()};
        throttle.topics = sets ? ThrottleState::Topics::limited : ThrottleState::Topics::free;
    }
}

}  // namespace ballast::coordinator
