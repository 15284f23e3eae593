// The decisions and the arithmetic of `top --clients`. Pure.
//
// A broker measures its clients only while some quota exists. If all quotas are for users, it
// measures every user, and if they are for client IDs, every client ID. A quota for a name that
// nobody uses therefore turns the measurement on, and applies to no client.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/agent_api/client_errors.hpp"
#include "common/base/result.hpp"
#include "common/kafka/client_quotas.hpp"

namespace ballast::coordinator {

enum class ClientsBy : std::uint8_t { user, client_id };

// Returns "user" or "client-id", which is also Kafka's name for that type of quota.
const char* quota_type_of(ClientsBy by);

struct ClientMeter {
    const char* quota;
    const char* bean_type;
    const char* attribute;
    const char* member;  // in the API
};

inline constexpr std::array kClientMeters{
    ClientMeter{"producer_byte_rate", "Produce", "byte-rate", "bytes_in"},
    ClientMeter{"consumer_byte_rate", "Fetch", "byte-rate", "bytes_out"},
    ClientMeter{"request_percentage", "Request", "request-time", "request_percent"}};

using agent_api::ClientName;
using ClientRates = std::array<double, kClientMeters.size()>;
using ClientReading = std::map<ClientName, ClientRates>;

// Returns the queries for an agent's /v1/jmx that together match each client once.
std::vector<std::map<std::string, std::string>> client_queries(const ClientMeter& meter);

// Adds the active clients in one page of an answer. Returns where the next page begins,
// or an empty string after the last one. Errors: invalid.
Result<std::string> add_client_page(std::string_view text, std::size_t meter,
                                    ClientReading& reading);

struct QuotaFacts {
    std::vector<kafka::ClientQuota> real;
    // Before Kafka 4.2, a broker acts until its restart as if a removed type of quota still
    // existed.
    bool remembers_types = false;
    bool measures_client_ids = false;  // A broker does so already.
};

// Quotas for IP addresses and for the rate of controller mutations do not count.
bool has_metered_quota(const std::vector<kafka::ClientQuota>& quotas);

// Returns the temporary quota, which has no changes if none should be set. It never replaces a real
// value. It is the default user's only if no other quota exists and no other name would work.
kafka::AlterClientQuotas plan_temporary_quota(ClientsBy by, const QuotaFacts& facts);
kafka::AlterClientQuotas removal_of(const kafka::ClientQuota& temporary);

// Returns when to read the brokers, counted from the start. The last reading is at `duration`.
std::vector<std::chrono::seconds> client_reading_times(std::chrono::seconds duration);

struct ClientRow {
    ClientName name;
    ClientRates rates{};
    std::chrono::milliseconds throttle{0};  // the longest average delay on any broker
    std::string throttled_by = {};          // that quota
};

struct ClientLoad {
    std::vector<ClientRow> rows;  // The most bytes come first.
    std::size_t total = 0;        // The number of rows before they were cut.
    std::array<bool, kClientMeters.size()> is_measured{};
    std::vector<std::string> warnings;
};

// Averages the readings of each broker, and adds the brokers up.
class ClientTally {
  public:
    static constexpr std::size_t kMostRows = 1000;
    static constexpr std::size_t kMostEntries = 100'000;  // pairs of a broker and a client

    explicit ClientTally(ClientsBy by) : by_(by) {}

    void add(const std::string& broker, const Result<ClientReading>& reading);
    void add_throttled(const std::vector<agent_api::ThrottledClient>& clients);
    // Errors: unreachable, if no broker was read.
    Result<ClientLoad> load(const QuotaFacts& facts,
                            const kafka::AlterClientQuotas& temporary) const;

  private:
    struct Broker {
        int readings = 0;
        ClientReading sums;
        std::string failure;
    };

    ClientsBy by_;
    std::map<std::string, Broker> brokers_;
    std::map<ClientName, agent_api::ThrottledClient> throttled_;
    std::size_t entries_ = 0;
    bool is_cut_ = false;
};

// The latest measurement. A request starts it, and keep_client_load() carries it out.
struct ClientMeasurement {
    std::int64_t id = 0;  // when it was requested, in Unix milliseconds
    ClientsBy by = ClientsBy::user;
    std::chrono::seconds duration{};
    std::string caller;
    bool is_cancelled = false;
    std::optional<Result<ClientLoad>> outcome = {};  // empty while it runs
};

}  // namespace ballast::coordinator
