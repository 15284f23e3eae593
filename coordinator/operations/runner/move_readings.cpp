#include "coordinator/operations/runner/move_readings.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "coordinator/operations/moves/move_measures.hpp"
#include "coordinator/operations/runner/move_questions.hpp"
#include "coordinator/operations/stalls.hpp"

namespace ballast::coordinator {

boost::asio::awaitable<void> MoveReadings::measure(std::string id, const Step& step,
                                                   MoveState& moving) {
    constexpr std::chrono::seconds kAgain{3};
    if (step.copying.empty()) {
        moving.copied.clear();
    }
    const bool is_first = moving.sized == SteadyTime{};
    if (step.written.empty() || (!is_first && parts_.clock.steady() < measured_again_)) {
        co_return;
    }
    const BrokerQuestions brokers{parts_.agent, parts_.view, times_.answer};
    Measures measures;
    measures.copying = co_await read_disks(brokers, step.copying);
    measures.taken = parts_.clock.steady();
    measures.written = co_await read_disks(brokers, step.written);
    measured_again_ = parts_.clock.steady() + kAgain;
    if (const auto* const operation = book_.find(id)) {
        note_measures(moving, operation->moves, std::move(measures));
    }
}

boost::asio::awaitable<void> MoveReadings::search_logs(std::string id, const Step& step,
                                                       MoveState& moving,
                                                       SteadyTime last_progress) {
    constexpr std::chrono::seconds kAgain{10};
    const auto* const operation = book_.find(id);
    const auto now = parts_.clock.steady();
    if (operation == nullptr || now < searched_again_ || now - last_progress < kLookForFailures) {
        co_return;
    }
    // The wall clock may have jumped back.
    const auto age = std::chrono::ceil<std::chrono::seconds>(
        std::max(parts_.clock.wall() - operation->created, now - last_progress));
    const auto& copying = operation->moves.on_disks ? step.written : step.copying;
    const BrokerQuestions brokers{parts_.agent, parts_.view, times_.answer};
    auto failures = co_await read_replica_failures(brokers, copying, age);
    if (!failures.empty()) {  // They are kept until there is progress.
        moving.failures = std::move(failures);
    }
    searched_again_ = parts_.clock.steady() + kAgain;
}

}  // namespace ballast::coordinator
