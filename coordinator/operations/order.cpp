#include "coordinator/operations/order.hpp"

namespace ballast::coordinator {

const std::string& node_of(const Order& order) {
    return std::visit([](const auto& one) -> const std::string& { return one.node; }, order);
}

bool is_refusal(const Result<OrderState>& answer) {
    return !answer && answer.error().kind != ErrorKind::unreachable &&
           answer.error().kind != ErrorKind::timed_out;
}

std::string problem_in(const Result<OrderState>& answer) {
    return answer ? std::string() : answer.error().message;
}

}  // namespace ballast::coordinator
