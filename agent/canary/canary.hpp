// Measures what clients of this broker feel: a record every 200 ms to the partition that it leads.
// It comes in as a broker does, so that it needs neither a login nor an ACL of its own. Off unless
// somebody asks, and off again when nobody renews that.
#pragma once

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "common/agent_api/node_report.hpp"
#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/judge/paced_producer.hpp"

namespace ballast::agent {

// Used on the event loop and never waits there: a thread of its own does all that does, and holds
// the Kafka client, whose memory is taken only while it runs.
class Canary {
  public:
    Canary(const Clock& clock, NodeFolder folders, NodeIdentity identity);
    Canary(const Canary&) = delete;
    Canary& operator=(const Canary&) = delete;

    // Runs it for so long from now on.
    void run_for(std::chrono::seconds time);
    // None while it is off.
    std::optional<agent_api::CanaryFigures> figures() const;

  private:
    using Producer = std::unique_ptr<judge::PacedProducer>;

    void run(const std::stop_token& stop);
    Result<Producer> open();
    bool must_begin_anew() const;
    // False when the thread has to end; then a new lease needs a new one.
    bool still_wanted(const std::stop_token& stop);
    // Until the lease is over, or `end`.
    void wait(const std::stop_token& stop, SteadyTime end);

    const Clock& clock_;
    const NodeFolder folders_;
    const NodeIdentity identity_;
    mutable std::mutex mutex_;
    std::condition_variable_any changed_;
    SteadyTime until_;
    WallTime since_;
    std::string error_;
    std::string refused_;  // what the authorizer said, until a record arrives
    Producer producer_;
    std::string listener_;  // of brokers, by which it goes; the thread's alone
    std::int64_t password_serial_ = 0;
    bool running_ = false;
    std::jthread thread_;
};

}  // namespace ballast::agent
