// Ready also means to be a member: a broker whose registration ZooKeeper has lost answers its
// clients as before, and the others have given its partitions to somebody else.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <functional>

#include "agent/health/readiness.hpp"
#include "common/base/result.hpp"

namespace ballast::agent {

// Pure.
class Registration {
  public:
    explicit Registration(const ProbeTarget& target);

    // Whether a look could change what judge() says of this result.
    bool wants_look(const Readiness& probed) const { return judged_ && probed.serving; }
    // ZooKeeper that does not answer changes nothing.
    void on_look(const Result<bool>& registered);
    Readiness judge(Readiness probed) const;

  private:
    int broker_;
    bool judged_;
    bool lost_ = false;
};

// Whether ZooKeeper has the broker's registration. Errors: as zookeeper::Session has them.
using RegistrationLook =
    std::function<boost::asio::awaitable<Result<bool>>(NodeIdentity, std::chrono::milliseconds)>;
// Keeps its session from look to look, since ZooKeeper writes down each new one.
RegistrationLook make_registration_look();

}  // namespace ballast::agent
