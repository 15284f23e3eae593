// What the moves of replicas remember between steps, and how answers change it. Pure.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/clock.hpp"
#include "coordinator/model/disk_use.hpp"
#include "coordinator/operations/moves/auto_throttle.hpp"
#include "coordinator/operations/moves/move_window.hpp"
#include "coordinator/operations/order.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

struct ThrottleState {
    enum class Topics : std::uint8_t { not_known, limited, free };

    // What Kafka should have.
    bool is_needed = true;
    bool has_asked_for_sizes = false;
    std::map<std::int32_t, AutoThrottle> automatic;  // by broker
    // Each broker's part in the running copies, as a sender or as a receiver.
    std::map<std::int32_t, double> shares;
    SteadyTime adjusted{};
    std::int64_t rate = 0;                 // This is the lowest of all brokers.
    std::vector<std::size_t> to_throttle;  // indexes of moves

    // What Kafka has confirmed.
    std::map<std::int32_t, std::int64_t> limits;  // by broker; 0: none
    Topics topics = Topics::not_known;
    std::set<std::size_t> throttled;

    // The requests between the two.
    SteadyTime ordered{};
    std::size_t unconfirmed = 0;  // So many of the last orders have not succeeded.
    std::size_t unanswered = 0;   // These set a throttle, and may arrive until then:
    SteadyTime may_arrive_until{};
    std::string problem;  // why the last one failed
};

struct MoveState {
    ThrottleState throttle;

    // How many reassignments begin or end at once.
    SmallWindow window;
    RequestSize request;
    SteadyTime small_submitted;
    bool removes_small = false;      // No small move begins before these old replicas are gone.
    std::set<std::string> followed;  // The last step has asked for these topics, at this time:
    SteadyTime followed_since;

    // What the brokers have measured.
    struct Size {
        std::int32_t broker = -1;  // that has told it
        std::int64_t bytes = 0;
    };
    struct Directories {
        kafka::LogDirs told;
        bool is_new = true;  // since the broker's last order
    };
    std::vector<Size> sizes;  // of each move's partition
    SteadyTime sized{};       // then
    std::map<std::int32_t, Directories> directories;
    std::map<std::int32_t, std::int64_t> copied;  // bytes of what is under way, by who takes it
    std::int64_t inbound = 0;  // bytes a second of a broker's limit that clients' records take
    std::deque<std::pair<SteadyTime, std::int64_t>> pace;  // how many had been copied, and when
    // The fewest bytes that each new replica has lacked so far, by move and broker.
    std::map<std::pair<std::size_t, std::int32_t>, std::int64_t> least_lag;
    std::uint64_t gains = 0;  // how often one of them has fallen

    // What has gone wrong.
    std::string problem;            // what Kafka said to the last order; or empty
    std::vector<Blocker> failures;  // what brokers logged about replicas that they cannot copy
    // Kafka refuses a replica list that names a cordoned or an unregistered broker.
    bool is_list_invalid = false;             // It has refused the last order for that reason.
    std::optional<SteadyTime> invalid_since;  // without a break
    SteadyTime last_invalid;
    bool replaces_at_once = false;  // One reassignment adds and removes the replicas.

    // A cancel.
    SteadyTime cancelled{};               // when reassignments were cancelled last
    std::string cancel_problem;           // why that failed
    std::optional<SteadyTime> abandoned;  // when it stopped moving replicas back
    std::optional<SteadyTime> settled;    // the first snapshot in which it had nothing to do
};

void on_move_answer(MoveState& moving, const MoveOrder& order, const Result<OrderState>& answer,
                    std::chrono::milliseconds took);
void note_move_refusal(MoveState& moving, const Result<OrderState>& answer);
void on_throttle_answer(ThrottleState& throttle, const BrokerThrottleOrder& order,
                        const Result<OrderState>& answer);
void on_throttle_answer(ThrottleState& throttle, const TopicThrottleOrder& order,
                        const Result<OrderState>& answer);

}  // namespace ballast::coordinator
