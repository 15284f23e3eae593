#include "agent/relay/kafka_relay.hpp"

#include <fmt/format.h>

#include <utility>

#include "common/kafka/allowed_apis.hpp"
#include "common/net/deadline.hpp"

namespace ballast::agent {

namespace net = boost::asio;

KafkaRelay::KafkaRelay(BrokerLogin target, RelayLimits limits)
    : target_(std::move(target)),
      limits_(limits),
      reads_(limits.waiting, limits.concurrent_reads),
      changes_(limits.waiting) {}

net::awaitable<Result<std::string>> KafkaRelay::forward(std::string frame, http::Role caller) {
    CO_TRY(const auto head, kafka::decode_request_head(frame));
    const auto right = right_of(head, frame);
    if (right == RelayRight::none) {
        co_return fail(ErrorKind::refused,
                       fmt::format("requests with API key {} are not relayed", head.key),
                       "API_NOT_ALLOWED");
    }
    const bool changes = right == RelayRight::changes;
    if (right != RelayRight::reads && caller < http::Role::operator_) {
        co_return fail(ErrorKind::refused,
                       fmt::format("a request with API key {} can {}, so it requires the "
                                   "role '{}' or higher",
                                   head.key, changes ? "make changes" : "read records",
                                   tls::role_name(http::Role::operator_)),
                       "FORBIDDEN");
    }
    // The broker hands it on, and without controllers holds back all that comes behind it.
    const bool is_handed_on = kafka::ApiKey{head.key} == kafka::ApiKey::describe_quorum;
    auto answer = co_await with_deadline(forward_in_turn(std::move(frame), changes),
                                         is_handed_on ? limits_.handed_on : limits_.whole);
    if (!answer) {
        co_return std::unexpected(as_seen_from_outside(std::move(answer).error()));
    }
    co_return answer;
}

net::awaitable<Result<std::string>> KafkaRelay::forward_in_turn(std::string frame, bool changes) {
    CO_TRY(const auto turn, co_await (changes ? changes_ : reads_).take());
    // It is kept again only after a whole answer, however this ends.
    auto connection = std::exchange(kept_, std::nullopt);
    const bool may_be_stale = connection.has_value();
    if (!connection) {
        CO_TRY(connection, co_await log_in(target_, "ballast-relay", limits_.login));
    }
    const kafka::CallLimit limit{.time = limits_.whole, .response_bytes = limits_.response_bytes};
    auto answer = co_await connection->raw(frame, limit);
    if (!answer && may_be_stale && !changes && answer.error().kind == ErrorKind::unreachable) {
        CO_TRY(connection, co_await log_in(target_, "ballast-relay", limits_.login));
        answer = co_await connection->raw(std::move(frame), limit);
    }
    if (answer) {
        kept_ = std::move(connection);
    }
    co_return answer;
}

// The caller's mistakes and the broker's are told apart: a bad frame of the broker is no bad
// request.
Error KafkaRelay::as_seen_from_outside(Error error) const {
    error = in_context(std::move(error), target_.name);
    switch (error.kind) {
        case ErrorKind::refused:
            return error;
        case ErrorKind::timed_out:
            return {ErrorKind::timed_out, error.message, "BROKER_SILENT"};
        case ErrorKind::invalid:
            return {ErrorKind::unreachable, error.message, "BAD_ANSWER"};
        default:
            return {ErrorKind::unreachable, error.message, "BROKER_DOWN"};
    }
}

}  // namespace ballast::agent
