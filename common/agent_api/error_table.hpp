// What the errors mean that Kafka returns to clients. Pure.
#pragma once

#include <cstdint>
#include <string_view>

namespace ballast::agent_api {

// A client has sent a request to a SASL listener without logging in. Kafka 3 counts that as a
// failed login, but Kafka 4 only logs it.
inline constexpr const char* kLoginMissing = "AUTHENTICATION_MISSING";

enum class ErrorClass : std::uint8_t {
    routine,    // It is a step of the protocol, or no application gets it. It is not even read.
    transient,  // Restarts and rebalances cause it, so it matters only if it goes on for minutes.
    sporadic,   // The same, but only applications get it, so it need not be frequent.
    retriable,  // A restart can cause it for a few seconds.
    failure,    // Each one is a request that has failed for good.
};

// An error that the table does not know is a failure.
ErrorClass classify_error(std::string_view request, std::string_view error);

// Whether that request commits offsets or a transaction.
bool is_commit(std::string_view request);

// Whether producers or consumers need that request in order to work.
bool is_of_application(std::string_view request);

// Returns false only if that key of `kafka.config` is known to have no bearing on the error.
bool can_setting_cause(std::string_view setting, std::string_view error);

// Returns the next step, in which {node} stands for a broker and {topic} for a topic.
std::string_view advice_for_error(std::string_view error);

}  // namespace ballast::agent_api
