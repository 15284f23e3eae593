// The two ways to learn about a dedicated controller: its listener, and the leader of the quorum.
#pragma once

#include "common/agent_api/agent.hpp"
#include "common/base/clock.hpp"
#include "common/http/client.hpp"

namespace ballast::coordinator {

enum class PortState : std::uint8_t {
    answers,
    listens,  // It speaks a TLS that the client file does not fit.
    hangs,    // It accepts the connection, and then says nothing.
    refused,
    unreachable,  // This includes a proxy that closes the connection.
};

struct PortReading {
    PortState state = PortState::unreachable;
    std::string version = {};  // as kafka::release_of() returns it
    std::string problem = {};
    bool migrates = false;  // from ZooKeeper

    bool is_open() const { return state == PortState::answers || state == PortState::listens; }
};

// Whether it has had all of the leader's log since the question was asked.
enum class Fetching : std::uint8_t { yes, no, unknown };

// Asks through that broker, for a little more than a second.
boost::asio::awaitable<Fetching> await_fetch(agent_api::Agent& broker, std::int32_t controller,
                                             std::chrono::milliseconds limit);

// It never logs in, and sends only ApiVersions. It remembers how the port has answered, so that the
// controller logs few failed handshakes.
class ControllerPort {
  public:
    // `context` is that of the client file, and may be null. An empty host counts as unreachable.
    boost::asio::awaitable<PortReading> read(http::Endpoint address, tls::Context context,
                                             std::chrono::milliseconds limit);

  private:
    bool uses_tls_ = false;
    SteadyTime next_handshake_{};
};

}  // namespace ballast::coordinator
