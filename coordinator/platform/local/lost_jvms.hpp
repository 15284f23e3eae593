// JVMs that outlived their ballast-init. Nobody reads their log or reaps them, and none can be
// taken over: the agent of a new init ends it in order, then starts another. So `up` gives them
// their new inits one after the other, each when its node can be spared.
#pragma once

#include <json/value.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/cluster/node_identity.hpp"
#include "coordinator/guard/effect.hpp"

namespace ballast {

// What the coordinator says to the end of one node's JVM.
struct SpareAnswer {
    enum class Kind : std::uint8_t {
        yes,
        at_a_cost,  // partitions that can never spare a replica would be unavailable
        no,
        unknown,
    };
    Kind kind = Kind::unknown;
    std::string why;  // empty of a yes
};
// Of the JSON of GET /v1/may-stop with the downtime accepted. What is no answer is unknown.
SpareAnswer read_spare_answer(const Result<Json::Value>& answer);

// Brokers before ZooKeeper servers; of each the one that leads the others is the last.
std::vector<std::string> takeover_order(const std::vector<NodeIdentity>& nodes,
                                        const std::string& controller, const std::string& leader);

enum class Takeover : std::uint8_t {
    now,
    ask_again,
    leave,                 // the JVM runs on
    leave_unless_allowed,  // A consent to the downtime would change that.
};
// Pure. `allowed`: the downtime is accepted; `patient`: there is time to ask again. A broker
// that starts or recovers is a "no", whatever is allowed.
Takeover decide_takeover(SpareAnswer::Kind answer, bool allowed, bool patient);

// What a takeover needs of the world.
class LostNodes {
  public:
    virtual ~LostNodes() = default;
    virtual SpareAnswer may_stop(const std::string& node) = 0;
    // A moment, in which `why` is shown. False: the command was broken off.
    virtual bool wait(const std::string& node, const std::string& why) = 0;
    // Gives the node its new init and waits until it is ready. Errors: any; then no other is begun.
    virtual Result<void> restart(const std::string& node) = 0;
};

// A JVM that runs on without a ballast-init.
struct LeftJvm {
    std::string node;
    SpareAnswer::Kind answer = SpareAnswer::Kind::unknown;
    std::string why;
    bool allowing_helps = false;
};

struct TakeoverPolicy {
    guard::Consent consent = {};
    // How long each is asked for: replicas that catch up after the one before.
    std::chrono::milliseconds patience{0};
};

// One after the other, in this order. Gives those that were left; blocks. Errors: those of
// restart(), refused (broken off).
Result<std::vector<LeftJvm>> take_over(const std::vector<std::string>& nodes, LostNodes& with,
                                       const TakeoverPolicy& policy, const Clock& clock);

}  // namespace ballast
