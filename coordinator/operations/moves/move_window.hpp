// How many partitions a broker may receive at once. A large one is bound by the throttle, and a
// small one only by the work of creating its replica, so they have separate limits. Pure.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "common/base/clock.hpp"

namespace ballast::coordinator {

constexpr std::size_t kTakenAtOnce = 20;  // partitions by a broker
constexpr std::size_t kSentAtOnce = 40;   // large copies by a leader
constexpr std::int64_t kSmallPartition = 1 << 20;

// The limit for small partitions doubles while it is used up and clients are calm.
class SmallWindow {
  public:
    // A broker applies no other metadata while it creates replicas, so a larger first wave stalls
    // clients for as long as Kafka's own tool does. ZooKeeper's controller is slower still.
    void begin(bool is_kraft) {
        if (size_ == 0) {
            size_ = is_kraft ? 120 : 100;
        }
    }
    std::size_t size() const { return size_; }
    // So many small partitions may lose their old replicas in one step.
    std::size_t removals() const { return clients_wait_ ? 5 : 40; }
    void note_full() { was_full_ = true; }
    void adjust(bool clients_wait, SteadyTime now) {
        constexpr std::size_t kLargest = 800;
        constexpr std::chrono::seconds kCalm{1};
        clients_wait_ = clients_wait;
        if (clients_wait) {
            if (now - halved_ >= kCalm) {
                size_ = std::max(size_ / 2, kTakenAtOnce);
                halved_ = now;
            }
        } else if (was_full_ && now - calm_since_ >= kCalm) {
            size_ = std::min(size_ * 2, kLargest);
        } else if (was_full_) {
            return;
        }
        was_full_ = false;
        calm_since_ = now;
    }

  private:
    std::size_t size_ = 0;
    bool was_full_ = false;
    bool clients_wait_ = false;
    SteadyTime calm_since_;
    SteadyTime halved_;
};

// How many partitions one request may reassign. ZooKeeper's controller handles them one after the
// other, and nothing else meanwhile, not even a failed broker. So a request should take a second.
class RequestSize {
  public:
    std::size_t most() const { return most_; }
    // A KRaft controller takes a whole request in one write, so it need not begin with small ones.
    void begin(bool is_kraft) {
        smallest_ = is_kraft ? 50 : 5;
        if (most_ == 0) {
            most_ = is_kraft ? kLargest : kTakenAtOnce;
        }
    }
    void note_request(std::size_t partitions, std::chrono::milliseconds took) {
        constexpr std::chrono::milliseconds kGoal{1000};
        const auto fitting = partitions * kGoal.count() /
                             static_cast<std::size_t>(std::max<std::int64_t>(took.count(), 1));
        if (took > kGoal) {
            // A pause of the controller can delay a request of any size.
            most_ = std::max({std::min(fitting, most_), most_ / 2, smallest_});
        } else {
            most_ = std::max(most_, std::min({fitting, partitions * 2, kLargest}));
        }
    }

  private:
    static constexpr std::size_t kLargest = 200;
    std::size_t most_ = 0;
    std::size_t smallest_ = 0;
};

}  // namespace ballast::coordinator
