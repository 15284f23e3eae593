// Observes the requests of one broker or controller for `ballast acl missing`.
//
// Kafka names allowed requests only in its authorizer's DEBUG log, with a line for each. That level
// must not outlast the observation, whoever dies, and a log that is silent for another reason must
// not look like a node without clients. Two invariants ensure this:
// * The level is raised only while a file holds the earlier one. Any agent that finds the file, but
//   no observation with a current lease, restores that level.
// * An answer without a gap covers all requests before it. The agent makes a request of its own
//   each time, and answers only when the log has reached it.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "agent/acls/acl_tally.hpp"
#include "agent/logs/log_entry.hpp"
#include "agent/relay/turns.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

// The level of kAuthorizerLogger in the node's JVM. Reading it is a request that Kafka authorizes.
struct AuthorizerLevel {
    std::function<boost::asio::awaitable<Result<std::string>>()> read;
    std::function<boost::asio::awaitable<Result<void>>(std::string)> set;

    // The identity outlives the result.
    static AuthorizerLevel of(const NodeIdentity& node);
};

// The constructor reads `record`. Everything else runs on the event loop.
class AclObserver {
  public:
    AclObserver(const Clock& clock, boost::asio::thread_pool& disk, std::filesystem::path record,
                AuthorizerLevel level);

    // Begins, continues or ends an observation. `jvm` identifies the node's JVM. An error is no
    // gap, because the next answer covers its time too. Errors: those of the JVM, io, timed_out.
    boost::asio::awaitable<Result<agent_api::AclUses>> observe(agent_api::AclUsesRequest request,
                                                               std::string jvm);
    // Restores the level unless an observation needs it. Errors: those of the JVM.
    boost::asio::awaitable<Result<void>> restore_if_unused();
    // Does that once a second, for as long as the event loop runs.
    boost::asio::awaitable<void> keep_restoring();

    // Returns true for an entry that exists only for the observation, and is not to be stored.
    bool consumes(const LogEntry& entry);
    void on_dropped_lines();

  private:
    struct Observation {
        std::int64_t id = 0;
        std::string jvm;
        SteadyTime lease_end;
        bool has_ended = false;  // It is kept for a repeated last request.
        WallTime logged_until = {};
        AclTally tally = {};
    };

    const Clock& clock_;
    boost::asio::thread_pool& disk_;
    std::filesystem::path record_;
    AuthorizerLevel level_;
    std::string earlier_level_;  // as in `record_`; empty unless this agent must restore it
    SteadyTime may_rise_until_;  // A change that was not answered may still take effect.
    std::optional<Observation> observation_;
    Turns turns_{4};

    boost::asio::awaitable<Result<void>> raise_level();
    boost::asio::awaitable<Result<void>> restore_level();
    boost::asio::awaitable<Result<void>> catch_up(Observation& observation);
};

}  // namespace ballast::agent
