#include "agent/symptoms/remote_gauges.hpp"

#include <fmt/format.h>

#include "agent/symptoms/gauge_history.hpp"
#include "common/base/units.hpp"

namespace ballast::agent {

using std::chrono::seconds;

std::optional<GaugeAlarm> keeps_counting(const GaugeHistory& history,
                                         const SymptomSubject& /*node*/) {
    const auto now = history.back().at;
    std::vector<SteadyTime> rises;
    double errors = 0;
    for (std::size_t i = 1; i < history.size(); ++i) {
        const auto more = history[i].sum() - history[i - 1].sum();
        if (more > 0 && now - history[i].at <= seconds{90}) {
            rises.push_back(history[i].at);
            errors += more;
        }
    }
    return !rises.empty() && now - rises.back() <= seconds{45} &&
                   rises.back() - rises.front() >= seconds{20}
               ? std::optional(GaugeAlarm{.measured = fmt::format("{:.0f}", errors)})
               : std::nullopt;
}

std::optional<GaugeAlarm> lag_keeps_growing(const GaugeHistory& history,
                                            const SymptomSubject& /*node*/) {
    constexpr seconds kSpan{300};
    const auto lag = history.back().sum();
    if (!holds_over(history, kSpan, [](double bytes) { return bytes > 0; })) {
        return std::nullopt;
    }
    const auto older = readings_over(history, kSpan).front().sum();
    const auto middle = readings_over(history, kSpan / 2).front().sum();
    return holds_over(history, seconds{60}, [&](double bytes) { return bytes > middle; }) &&
                   middle > older
               ? std::optional(GaugeAlarm{.measured = rounded_size(static_cast<std::int64_t>(lag))})
               : std::nullopt;
}

std::optional<GaugeAlarm> uploads_hang(const GaugeHistory& history,
                                       const SymptomSubject& /*node*/) {
    const auto readings = readings_over(history, seconds{300});
    const auto is_same_upload = [&](const GaugeReading& reading) {
        return !reading.values.empty() && reading.sum() < 1 && !reading.lacks_details &&
               reading.details == history.back().details;
    };
    if (readings.empty() || !std::ranges::all_of(readings, is_same_upload)) {
        return std::nullopt;
    }
    return GaugeAlarm{.measured = history.back().sum() > 0
                                      ? "an upload to tiered storage has been running"
                                      : "all threads that upload to tiered storage have been busy"};
}

std::optional<GaugeAlarm> reads_expire(const GaugeHistory& history, const SymptomSubject& node) {
    auto alarm = keeps_counting(history, node);
    if (alarm) {
        const auto readings = readings_over(history, seconds{20});
        alarm->is_harmless =
            history.back().lacks_details || detail_of(history.back()) > detail_of(readings.front());
    }
    return alarm;
}

}  // namespace ballast::agent
