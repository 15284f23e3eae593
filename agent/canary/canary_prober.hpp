// Writes to a broker and reads from it once, with more than one packet in each direction. It logs
// in as a broker does. The coordinator decides who probes whom, and what the results mean.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "agent/canary/client_ports.hpp"
#include "common/agent_api/canary_probe.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/node_folder.hpp"
#include "common/cluster/node_identity.hpp"
#include "common/kafka/connection.hpp"

namespace ballast::agent {

// Event loop only. What it refers to outlives the loop's work.
class CanaryProber {
  public:
    CanaryProber(const Clock& clock, boost::asio::thread_pool& disk, NodeFolder folders,
                 const NodeIdentity& identity)
        : clock_(clock), disk_(disk), folders_(std::move(folders)), identity_(identity) {}

    // An error says nothing about the broker: this node could not even try.
    boost::asio::awaitable<Result<agent_api::CanaryProbe>> probe(agent_api::ProbeRequest request);

  private:
    // It lasts as long as the broker's JVM, because a failure of the connection ends it.
    struct Target {
        kafka::Connection connection;
        std::optional<std::vector<ClientPort>> ports = {};
    };
    struct Attempt;

    const Clock& clock_;
    boost::asio::thread_pool& disk_;
    NodeFolder folders_;
    const NodeIdentity& identity_;
    std::map<std::int32_t, std::string> hosts_;  // by broker
    std::map<std::int32_t, Target> targets_;
    // A port that this node has never reached may be closed to it on purpose.
    std::set<std::pair<std::int32_t, std::uint16_t>> reached_;

    boost::asio::awaitable<Result<void>> find_hosts();
    boost::asio::awaitable<Result<void>> use(Target& target, Attempt& attempt);
    boost::asio::awaitable<void> probe_ports(Target& target, Attempt& attempt);
};

}  // namespace ballast::agent
