// Frames to a broker by way of its agent, or through its own port for clients.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "common/agent_api/agent.hpp"
#include "common/cluster/ports.hpp"
#include "common/kafka/connection.hpp"
#include "common/kafka/exchange.hpp"

namespace ballast {

// Where a broker takes its clients.
struct ClientPort {
    std::string address;  // IP literal; empty: it is not known
    std::uint16_t port = ports::kBroker;
};

class BrokerChannel final : public kafka::FrameChannel {
  public:
    enum class Use : std::uint8_t { reads, changes };

    // The agent outlives this.
    explicit BrokerChannel(agent_api::Agent& agent, Use use = Use::reads)
        : agent_(agent), changes_(use == Use::changes) {}

    // Errors also: refused (API_NOT_ALLOWED: the agent is older than the request).
    boost::asio::awaitable<Result<std::string>> raw(std::string frame,
                                                    kafka::CallLimit limit) override;

    // What may change something is never sent twice.
    void set_changes(bool changes) { changes_ = changes; }
    // From now on without the agent. The broker then asks nobody's name: with ACLs it shows and
    // does only what everybody may. Errors: as Connection::connect().
    boost::asio::awaitable<Result<void>> leave_agent(ClientPort port,
                                                     std::chrono::milliseconds limit);

  private:
    agent_api::Agent& agent_;
    bool changes_;
    std::optional<kafka::Connection> connection_;
};

}  // namespace ballast
