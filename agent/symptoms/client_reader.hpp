// Reads what a broker counts when it refuses or throttles a client. The beans of single topics and
// clients are read only while a total shows that there is something to find.
#pragma once

#include <array>
#include <boost/asio/awaitable.hpp>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "agent/jmx/jmx_client.hpp"
#include "agent/symptoms/client_history.hpp"
#include "agent/symptoms/write_rates.hpp"

namespace ballast::agent {

// One coroutine uses it at a time. The client and the clock outlive it.
class ClientReader {
  public:
    // Of each kind, for topics and for clients.
    static constexpr std::size_t kMostBeans = 10'000;

    // Without `counts_from_zero`, the first reading has no rises.
    ClientReader(jmx::JmxClient& client, const Clock& clock, bool counts_from_zero);

    // There is no reading if the JVM does not answer.
    boost::asio::awaitable<std::optional<ClientCounts>> read(bool with_traffic);

  private:
    using Beans = std::vector<jmx::ObjectName>;
    using Numbers = std::vector<std::optional<double>>;  // A bean that is gone has none.

    // The last values of one kind of counter. Kafka creates a bean with its first count.
    struct Counters {
        std::map<std::string, std::int64_t> last = {};  // by the bean's canonical name
        bool has_baseline = false;

        // Returns the rise of each bean. `is_all` says that no other beans of this kind exist.
        std::vector<std::int64_t> update(const Beans& beans, const Numbers& values, bool is_all);
    };
    struct TopicMeter {
        const char* name;
        const char* error;
        Counters total = {};
        Counters topics = {};
        std::map<std::string, std::pair<jmx::ObjectName, SteadyTime>> rising = {};
        bool has_unknown_topic = true;  // The total has risen by more than the known topics.
        SteadyTime next_search{};
    };

    jmx::JmxClient& client_;
    const Clock& clock_;
    Counters errors_;
    Counters logins_;
    Beans login_beans_;
    SteadyTime next_login_search_{};
    std::array<TopicMeter, 2> meters_{{{"FailedProduceRequestsPerSec", agent_api::kRequestFailed},
                                       {"BytesRejectedPerSec", agent_api::kBatchTooLarge}}};
    std::map<std::string, SteadyTime> delayed_;  // when each quota last held back a request
    SteadyTime next_throttle_search_{};
    WriteRates rates_;
    agent_api::ClientTraffic traffic_;
    SteadyTime writes_read_{};
    std::size_t written_topics_ = 0;
    Beans commit_beans_;

    boost::asio::awaitable<Result<Beans>> find(std::string pattern);
    boost::asio::awaitable<Result<Numbers>> read_numbers(const Beans& beans, std::string attribute);
    boost::asio::awaitable<Result<void>> read_errors(ClientCounts& counts);
    boost::asio::awaitable<Result<void>> read_logins(ClientCounts& counts);
    boost::asio::awaitable<Result<void>> read_topics(TopicMeter& meter, ClientCounts& counts);
    boost::asio::awaitable<Result<void>> read_throttled(ClientCounts& counts);
    boost::asio::awaitable<Result<void>> read_writes(SteadyTime now, bool is_awaited);
    boost::asio::awaitable<Result<void>> read_successes();
};

}  // namespace ballast::agent
