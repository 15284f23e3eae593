// When the agent asks Kafka to reload its certificates, and when it checks what is served. Pure.
#pragma once

#include <algorithm>
#include <chrono>

#include "common/base/clock.hpp"

namespace ballast::agent {

class ReloadSchedule {
  public:
    // Each reload writes a metadata record, and Kafka gives the same files the same answer.
    static constexpr int kMostReloads = 3;
    static constexpr std::chrono::seconds kLongestPause{60};

    // `checks_first`: what is served is checked once, before any renewal.
    explicit ReloadSchedule(bool checks_first) : is_pending_(checks_first) {}

    // The stores have new content.
    void renewed() {
        *this = ReloadSchedule(true);
        wants_reload_ = true;
    }
    bool is_due(SteadyTime now) const { return is_pending_ && now >= next_; }
    bool wants_reload() const { return wants_reload_; }
    // Kafka accepted the request.
    void reloaded() {
        wants_reload_ = false;
        ++reloads_;
    }
    // A listener presents another certificate. In KRaft mode a reload takes a moment.
    void found_stale() { wants_reload_ = failures_ > 0 && reloads_ < kMostReloads; }
    void succeeded() { *this = ReloadSchedule(false); }
    void failed(SteadyTime now) {
        constexpr int kMostDoublings = 6;
        next_ = now + std::min(kLongestPause, std::chrono::seconds{1} * (1 << failures_));
        failures_ = std::min(failures_ + 1, kMostDoublings);
    }
    // It has failed too often to be a matter of time.
    bool is_overdue() const { return failures_ >= 4; }

  private:
    bool is_pending_;
    bool wants_reload_ = false;
    int reloads_ = 0;
    int failures_ = 0;
    SteadyTime next_ = {};
};

}  // namespace ballast::agent
