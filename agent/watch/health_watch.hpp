// How well the running JVM is: what the probes find and how far its log says the recovery is.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <functional>
#include <memory>
#include <optional>

#include "agent/health/prober.hpp"
#include "agent/health/recovery_progress.hpp"
#include "agent/health/zookeeper_wait.hpp"
#include "agent/node/node.hpp"
#include "agent/watch/running_watch.hpp"
#include "common/base/clock.hpp"

namespace ballast::agent {

// Event loop only.
class HealthWatch {
  public:
    struct Parts {
        boost::asio::any_io_executor loop;
        const Clock& clock;
        ProbeTarget target;
        std::function<void(const Health&)> changed;
    };

    explicit HealthWatch(Parts parts);

    // Probes from now on, or no more; what was known is forgotten.
    void watch(bool on);
    // The JVM that is watched next was there before this agent, and was ready or not.
    void adopt(bool was_ready) { parts_.target.was_ready = was_ready; }
    // From the next JVM on.
    void aim_at(ProbeTarget target) { parts_.target = std::move(target); }
    void on_entry(const LogEntry& entry);

    const Readiness& readiness() const { return readiness_; }
    // While logs are being recovered.
    std::optional<agent_api::Recovery> recovery() const;
    RunningWatch::Seen seen(bool served) const;

  private:
    Parts parts_;
    std::unique_ptr<Prober> prober_;
    Readiness readiness_;
    std::string refusal_;  // among the brokers, as the JVM's log has it
    std::optional<SteadyTime> unanswered_since_;
    RecoveryProgress recovery_;
    ZooKeeperWait zookeeper_;
    SteadyTime progressed_;
    std::optional<SteadyTime> recovery_began_;

    bool is_recovering() const { return recovery_.recovering && !readiness_.serving; }
    void on_readiness(const Readiness& readiness);
    void tell() const;
};

}  // namespace ballast::agent
