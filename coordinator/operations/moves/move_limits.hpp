// How fast replicas may move: each broker has a limit of its own in Kafka meanwhile, which goes
// when they are there. Pure.
#pragma once

#include "coordinator/operations/step.hpp"

namespace ballast::coordinator {

struct MoveState;
struct ThrottleState;

// Null where it does not serve, or that is not known.
const NodeView* serving_broker(const ClusterView& view, std::int32_t id);
const NodeView* any_serving_broker(const ClusterView& view);

// Kafka takes a topic's throttled replicas as one string of at most 32,767 bytes. These are the
// first of the candidates (indexes of moves) that fit, in ascending order. Moves that copy nothing
// are left out.
std::vector<std::size_t> choose_throttled(const Moves& moves,
                                          const std::vector<std::size_t>& candidates);

// Orders what is missing. True once the limits stand with all who serve: not before does a replica
// move.
bool keep_limits(Operation& operation, MoveState& moving, const Situation& now, Step& step);

// Takes them back. True once that is so for all who serve; the ledger keeps the others.
bool lift_limits(Operation& operation, ThrottleState& throttle, const Situation& now, Step& step);

// Of operations that are over: what brokers that were away then still have, and can lose now.
struct LeftLimit {
    std::string operation;
    Order order;
};
std::vector<LeftLimit> limits_left(const std::deque<Operation>& operations, const Situation& now);
// Takes the limit out of the ledger, once Kafka has obeyed that order.
void note_lifted(Moves& moves, const Order& order);

}  // namespace ballast::coordinator
