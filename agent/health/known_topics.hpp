// Ready means that clients get their topics: a broker that has just started answers, and lists
// itself, up to seconds before the controller tells it any topic. Until then clients hear that
// their topics do not exist. Judged once for each start; pure.
#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <set>
#include <string>

#include "agent/health/readiness.hpp"
#include "agent/node/journal.hpp"
#include "agent/recovery/finding.hpp"
#include "common/base/clock.hpp"
#include "common/base/process_identity.hpp"

namespace ballast::agent {

struct AwaitedTopics {
    bool listed = false;          // ZooKeeper has told which topics there are
    std::set<std::string> names;  // of them, those that the broker was not seen to know yet
    std::size_t partitions = 0;   // of all topics: what a look costs

    bool all_known() const { return listed && names.empty(); }
};

class KnownTopics {
  public:
    // So long a broker that serves in every other way is kept from being ready; then it is, with a
    // warning: clients of the topics that it knows are better off with it.
    static constexpr std::chrono::seconds kLongestWait{30};

    explicit KnownTopics(const ProbeTarget& target);

    // What a probe's result says of the node with the topics in view.
    Readiness judge(Readiness probed, SteadyTime now);

    // The next look at the topics is due; it begins with what is awaited, and its result comes to
    // on_look().
    bool wants_look(SteadyTime now) const;
    const AwaitedTopics& awaited() const { return awaited_; }
    void on_look(Result<AwaitedTopics> found, SteadyTime now);

  private:
    int broker_;
    bool judged_;  // nothing is left to wait for
    bool ready_;   // never taken back
    std::optional<bool> known_;
    AwaitedTopics awaited_;
    std::string blind_because_;  // empty: the last look was one
    std::optional<SteadyTime> since_;
    SteadyTime next_look_;

    std::string in_words() const;
};

// The warning of a node that is ready without knowing all topics; none where it does.
std::optional<Finding> topics_warning(const Readiness& readiness, const std::string& node);

// Whether a JVM that runs already when an agent comes was seen serving by the agent before.
bool was_ready(const RestartHistory& history, const ProcessIdentity& jvm);

}  // namespace ballast::agent
