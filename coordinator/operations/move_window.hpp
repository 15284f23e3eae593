// How many partitions a broker may receive at once. A large one is bound by the throttle, and a
// small one only by the work of creating its replica, so they have separate limits. Pure.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

constexpr std::size_t kTakenAtOnce = 20;  // partitions by a broker
constexpr std::int64_t kSmallPartition = 1 << 20;

// The limit for small partitions doubles while it is used up and clients are calm.
class SmallWindow {
  public:
    std::size_t size() const { return size_; }
    // So many small partitions may lose their old replicas in one step.
    std::size_t removals() const { return clients_wait_ ? 5 : 40; }
    void note_full() { was_full_ = true; }
    void adjust(bool clients_wait, SteadyTime now) {
        constexpr std::size_t kLargest = 800;
        constexpr std::chrono::seconds kCalm{1};
        clients_wait_ = clients_wait;
        if (clients_wait) {
            size_ = now - halved_ >= kCalm ? std::max(size_ / 2, kTakenAtOnce) : size_;
            halved_ = now - halved_ >= kCalm ? now : halved_;
        } else if (was_full_ && now - calm_since_ >= kCalm) {
            size_ = std::min(size_ * 2, kLargest);
        } else if (was_full_) {
            return;
        }
        was_full_ = false;
        calm_since_ = now;
    }

  private:
    std::size_t size_ = 100;
    bool was_full_ = false;
    bool clients_wait_ = false;
    SteadyTime calm_since_;
    SteadyTime halved_;
};

}  // namespace ballast::coordinator
