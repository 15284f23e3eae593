#include "coordinator/operations/wait_times.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>
#include <vector>

#include "common/base/text.hpp"

namespace ballast::coordinator {

bool is_routine(const Order& order) {
    return std::holds_alternative<CanaryOrder>(order) ||
           std::holds_alternative<TrySettingsOrder>(order);
}

void WaitTimes::note_step(const Step& step, SteadyTime now) {
    const auto reason = step.waits.empty() ? std::string("NEXT_STEP") : step.waits.back().code;
    const auto passed = now - std::exchange(since_, now);
    const bool has_ended = reason != reason_ || !step.traffic_wanted.empty() ||
                           !std::ranges::all_of(step.orders, is_routine);
    const auto noticing = has_ended ? passed / 2 : SteadyTime::duration{};
    times_[std::exchange(reason_, reason)] += passed - noticing;
    times_["NOTICING"] += noticing;
}

void WaitTimes::note_answers(SteadyTime now) {
    times_["REQUESTS"] += now - std::exchange(since_, now);
}

std::string WaitTimes::summary() const {
    std::vector<std::pair<std::string, SteadyTime::duration>> all(times_.begin(), times_.end());
    std::ranges::sort(all, std::greater(), [](const auto& one) { return one.second; });
    std::vector<std::string> parts;
    for (const auto& [reason, time] : all) {
        if (time >= std::chrono::milliseconds{5}) {
            parts.push_back(
                fmt::format("{} {:.2f} s", reason, std::chrono::duration<double>(time).count()));
        }
    }
    return join(parts, ", ");
}

}  // namespace ballast::coordinator
