#include "coordinator/operations/moves/auto_throttle.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace ballast::coordinator {
namespace {

constexpr std::array<std::int64_t, 4> kPercentLeft{80, 65, 30, 5};
// It is reached by a steady latency of 250 ms, or by one stall of 700 ms.
constexpr double kNoticed = 150.0 * 150;
// A record that nobody acknowledges is never usual.
constexpr double kHighestRest = 2000.0 * 2000;

}  // namespace

void AutoThrottle::sample(std::chrono::milliseconds wait) {
    const auto time = static_cast<double>(wait.count());
    sum_ += time * time;
    ++samples_;
}

void AutoThrottle::slow_down(double latency) {
    calm_intervals_ = 0;
    if (cuts_ < kPercentLeft.size()) {
        rate_ = uncut_rate_ / 100 * kPercentLeft.at(cuts_++);
        return;
    }
    rest_ = std::min(latency, kHighestRest);
    rest_age_ = 0;
    rate_ = uncut_rate_;
    cuts_ = 0;
}

void AutoThrottle::speed_up(bool is_used) {
    if (cuts_ == 0) {
        times_helped_ = 0;
        // A throttle far above the actual rate would take many cuts to protect clients again.
        const auto raised = rate_ + rate_ / 100 * growth_percent_;
        rate_ = is_used ? raised : std::min(raised, std::max(rate_, kFirst));
        growth_percent_ = std::min<std::int64_t>(2 * growth_percent_, 50);
        return;
    }
    if (++calm_intervals_ <= times_helped_) {
        return;
    }
    cuts_ = 0;
    helpful_rate_ = times_helped_ == 0 ? rate_ : std::max(helpful_rate_, rate_);
    rate_ = uncut_rate_;
    if (++times_helped_ == 3) {
        times_helped_ = 0;
        rate_ = helpful_rate_;
        growth_percent_ = 2;
    }
}

void AutoThrottle::adjust(std::int64_t copied, std::int64_t written) {
    constexpr std::int64_t kLowest = 4 * kMebi;
    constexpr std::int64_t kHighest = 10'240 * kMebi;
    constexpr int kRestLasts = 24;
    const auto latency = std::exchange(sum_, 0) / std::max(std::exchange(samples_, 0), 1);
    if (rest_tries_ > 0) {
        const bool is_calm = latency < kNoticed / 2;
        if (is_calm && --rest_tries_ > 0) {
            return;  // A periodic stall may lie in the next interval.
        }
        rest_tries_ = 0;
        rest_ = is_calm ? latency : std::min((rest_ + latency) / 2, kHighestRest);
        rate_ = uncut_rate_;
    } else if (latency > 1.7 * rest_ + kNoticed) {
        slow_down(latency);
    } else {
        // If the use is unknown, the deepest cut must still lead back to about the first rate.
        speed_up(copied < 0 ? rate_ < 16 * kFirst : copied + written >= rate_ / 2);
    }
    const auto bounded = [&](std::int64_t rate) {
        return std::min(std::max({rate, kLowest, 2 * written}), kHighest);
    };
    uncut_rate_ = cuts_ == 0 ? bounded(rate_) : uncut_rate_;
    // Otherwise a cause that has ended would go on excusing the latency that the copies cause.
    if (++rest_age_ >= kRestLasts && cuts_ == 0 && rest_ > kNoticed / 2) {
        rest_age_ = 0;
        rest_tries_ = 3;
        rate_ = uncut_rate_ / 100 * kPercentLeft.back();
    }
    rate_ = bounded(rate_);
}

}  // namespace ballast::coordinator
