// Frames to a broker by way of its agent.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <cstdint>
#include <string>

#include "common/agent_api/agent.hpp"
#include "common/kafka/exchange.hpp"

namespace ballast {

class BrokerChannel final : public kafka::FrameChannel {
  public:
    enum class Use : std::uint8_t { reads, changes };

    // The agent outlives this.
    explicit BrokerChannel(agent_api::Agent& agent, Use use = Use::reads)
        : agent_(agent), changes_(use == Use::changes) {}

    // Errors also: refused (API_NOT_ALLOWED).
    boost::asio::awaitable<Result<std::string>> raw(std::string frame,
                                                    kafka::CallLimit limit) override;

    // What may change something is never sent twice.
    void set_changes(bool changes) { changes_ = changes; }

  private:
    agent_api::Agent& agent_;
    bool changes_;
};

}  // namespace ballast
