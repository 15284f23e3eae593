// Requests of the coordinator to this node's broker, over the AGENT listener.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "agent/relay/broker_login.hpp"
#include "agent/relay/turns.hpp"
#include "common/base/result.hpp"
#include "common/http/message.hpp"

namespace ballast::agent {

struct RelayLimits {
    std::chrono::milliseconds login{5000};
    std::chrono::milliseconds whole{25000};     // with the wait for the turn
    std::chrono::milliseconds handed_on{1200};  // likewise; less than who asks has patience
    std::size_t response_bytes = kafka::kMaxMetadataFrame;  // 64 MiB
    std::size_t waiting = 16;                               // requests
    std::size_t concurrent_reads = 3;
};

// Owned by the routes; used on one thread. Changes run one at a time, and a few reads run beside
// them, so that a slow request does not make the broker look unresponsive. A broker serves one
// request per connection at a time, so each has its own. One connection is kept between requests.
class KafkaRelay {
  public:
    explicit KafkaRelay(BrokerLogin target, RelayLimits limits = {});

    // `frame` is a request from its header on, without the size in front; so is the answer.
    // Errors: invalid (code BAD_FRAME: it is no request), refused (API_NOT_ALLOWED, FORBIDDEN,
    // BUSY, AUTHENTICATION_FAILED, UNSUPPORTED_MECHANISM), unreachable (BROKER_DOWN; BAD_ANSWER for
    // one that is no frame or above the limit), timed_out (BROKER_SILENT).
    boost::asio::awaitable<Result<std::string>> forward(std::string frame, http::Role caller);

  private:
    BrokerLogin target_;
    RelayLimits limits_;
    Turns reads_;
    Turns changes_;
    std::optional<kafka::Connection> kept_;

    boost::asio::awaitable<Result<std::string>> forward_in_turn(std::string frame, bool changes);
    Error as_seen_from_outside(Error error) const;
};

}  // namespace ballast::agent
