// What changes of the controller quorum remember between steps, and how answers change it. Pure.
#pragma once

#include <string>

#include "common/base/clock.hpp"
#include "coordinator/operations/order.hpp"

namespace ballast::coordinator {

struct QuorumState {
    SteadyTime ordered{};  // last
    std::string problem;   // with that order; or empty
    bool is_handed_back = false;
};

// Takes the answer to a VoteOrder or a StopOrder.
inline void on_quorum_answer(QuorumState& quorum, const Result<OrderState>& answer) {
    quorum.problem = problem_in(answer);
    quorum.is_handed_back = false;
}

inline void on_hand_back_answer(QuorumState& quorum, const Result<OrderState>& answer) {
    quorum.problem = problem_in(answer);
    quorum.is_handed_back = answer.has_value();
}

}  // namespace ballast::coordinator
