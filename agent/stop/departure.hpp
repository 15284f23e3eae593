// A node whose pod or machine must end (a TERM that no operation ordered) asks the coordinator when
// the others can spare it, and ends then, or when its time is over.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <chrono>
#include <functional>
#include <string>

#include "common/base/clock.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"

namespace ballast::agent {

struct DepartureFacts {
    std::chrono::seconds waited{0};
    std::chrono::seconds silent{0};    // since the coordinator said anything
    std::chrono::seconds unneeded{0};  // since a broker was seen that needs this node
};

// Whether to end without a yes. Pure.
bool is_departure_due(const DepartureFacts& facts);

struct Departure {
    NodeFolder folders;
    NodeIdentity identity;
    std::string coordinator;  // its address
    const Clock& clock;
    std::function<void(const std::string&)> log;
    std::function<bool()> leads_brokers = [] { return false; };  // as a controller of its own node
};

// Calls `then` once it may end. The clock outlives that.
void await_departure(const boost::asio::any_io_executor& executor, Departure departure,
                     std::function<void()> then);

}  // namespace ballast::agent
