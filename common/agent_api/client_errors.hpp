// What a broker has refused or delayed for its clients, according to Kafka's own counters.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/clock.hpp"

namespace ballast::agent_api {

// Kafka counts these three outside its error codes.
inline constexpr const char* kLoginFailed = "AUTHENTICATION_FAILED";  // of a listener
inline constexpr const char* kBatchTooLarge = "BYTES_REJECTED";       // of a topic
inline constexpr const char* kRequestFailed = "FAILED";               // of a topic
inline constexpr const char* kLogin = "Login";
// Kafka only logs these two, and closes the connection without an answer.
inline constexpr const char* kConnect = "Connection";
inline constexpr const char* kRequestTooLarge = "REQUEST_TOO_LARGE";
inline constexpr const char* kTooManyConnections = "TOO_MANY_CONNECTIONS";

// An error is reported until it has not occurred for this long.
inline constexpr std::chrono::minutes kErrorMemory{10};

inline constexpr std::size_t kMostErrorDetails = 100;  // of topics, and again of rejections

// Only the log says whom the authorizer has denied, and where a failed login came from.
struct Rejection {
    std::string host = {};  // of a failed login
    // These are of a denial.
    std::string principal = {};  // "User:alice"
    std::string operation = {};  // "WRITE"
    std::string resource = {};   // "TOPIC"
    std::string name = {};

    auto operator<=>(const Rejection&) const = default;
};

// One counter. Kafka counts an error by request type, and a failed write again by topic. The agent
// counts the logged rejections.
struct ClientError {
    std::string request;  // "Produce", or kLogin
    std::string error;    // "INVALID_TIMESTAMP"
    std::string topic = {};
    std::string listener = {};
    std::int64_t count = 0;   // It only rises for as long as the error is reported.
    std::int64_t recent = 0;  // within kErrorMemory
    // The latest streak, which a silence of two minutes ends.
    WallTime since{};
    std::chrono::seconds lasted{0};  // from its first error to its last
    std::chrono::seconds quiet{0};   // since its last error
    std::int64_t streak_count = 0;
    std::int64_t streak_readings = 0;        // in which the counter rose
    std::optional<std::int64_t> limit = {};  // the topic's max.message.bytes, with kBatchTooLarge
    std::optional<Rejection> rejection = {};

    // Whether it only says whom another counter's errors have hit.
    bool is_detail() const { return !topic.empty() || rejection.has_value(); }
};

struct ThrottledClient {
    std::string quota;  // "producer_byte_rate"
    // Kafka names only those parts of the client that its quota is about.
    std::string user = {};
    std::string client_id = {};
    std::chrono::milliseconds delay{0};  // of a throttled request, on average
    WallTime since{};
    std::chrono::seconds lasted{0};
};

// A consumer group whose members keep joining or leaving. Only its coordinator's log says why.
struct Rebalancing {
    std::string group;
    std::string reason;      // of the latest rebalance
    std::int64_t count = 0;  // since it was last quiet for kErrorMemory
    std::chrono::seconds quiet{0};
};

// The counts are those of this JVM, and begin again when it has stopped leading the topic.
struct TopicWrites {
    std::string topic;
    std::int64_t requests = 0;  // one for each partition of a Produce request
    std::int64_t bytes = 0;     // of those that succeeded
    double request_rate = 0;    // per second, over the last half minute or so
};

inline constexpr std::size_t kMostWrittenTopics = 200;

// What succeeds on a broker.
struct ClientTraffic {
    std::vector<TopicWrites> topics = {};  // those with the most requests lately, by name
    bool is_complete = true;               // No other topic has been written lately.
    std::int64_t commits = 0;              // of offsets and transactions
    std::int64_t logins = 0;               // on the listeners for clients
};

struct ClientErrors {
    std::int64_t reading = 0;  // It rises with each successful reading of this JVM.
    std::vector<ClientError> errors;
    std::vector<ThrottledClient> throttled;
    std::vector<Rebalancing> rebalancing = {};
    std::optional<ClientTraffic> traffic = {};  // It is reported while a change is judged.
};

// A member is empty if the broker does not report it.
struct ClientName {
    std::string user;
    std::string client_id;
    auto operator<=>(const ClientName&) const = default;
};

// Reads the name of an MBean such as kafka.server:type=Produce,user=alice,client-id=web.
ClientName client_of_bean(std::string_view bean);

// Reads a log message of the authorizer or of a listener. Other messages give nothing.
std::optional<Rejection> parse_rejection(std::string_view message);
// Reads the group and the reason from a group coordinator's message.
std::optional<Rebalancing> parse_rebalance(std::string_view message);

}  // namespace ballast::agent_api
