#include "agent/symptoms/client_reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "agent/symptoms/gauge_reader.hpp"
#include "common/agent_api/error_table.hpp"
#include "common/document/brokers_listeners.hpp"

namespace ballast::agent {
namespace {

using boost::asio::awaitable;
using namespace std::chrono_literals;

constexpr std::chrono::seconds kCounterLimit{2};
// After a search, the next one waits this long for each bean that it has read. That keeps the cost
// the same for any number of topics and clients.
constexpr std::chrono::milliseconds kPausePerBean{100};
constexpr std::chrono::minutes kLongestSearchPause{10};

struct QuotaBeans {
    const char* type;
    const char* rate;
    const char* quota;
};
constexpr std::array kQuotaBeans{QuotaBeans{"Produce", "byte-rate", "producer_byte_rate"},
                                 QuotaBeans{"Fetch", "byte-rate", "consumer_byte_rate"},
                                 QuotaBeans{"Request", "request-time", "request_percentage"}};

std::string tag_of(const jmx::ObjectName& bean, std::string_view key) {
    const auto* const value = bean.find(key);
    return value == nullptr ? std::string() : *value;
}

SteadyTime::duration search_pause(std::size_t beans) {
    return std::min<SteadyTime::duration>(static_cast<std::int64_t>(beans) * kPausePerBean,
                                          kLongestSearchPause);
}

}  // namespace

ClientReader::ClientReader(jmx::JmxClient& client, const Clock& clock, bool counts_from_zero)
    : client_(client), clock_(clock) {
    errors_.has_baseline = logins_.has_baseline = counts_from_zero;
    for (auto& meter : meters_) {
        meter.total.has_baseline = meter.topics.has_baseline = counts_from_zero;
    }
}

std::vector<std::int64_t> ClientReader::Counters::update(const Beans& beans, const Numbers& values,
                                                         bool is_all) {
    std::vector<std::int64_t> rises(beans.size());
    std::map<std::string, std::int64_t> all;
    for (std::size_t i = 0; i < beans.size(); ++i) {
        const auto known = last.find(beans[i].canonical);
        const auto before = known == last.end() ? 0 : known->second;
        const auto value = std::llround(values[i].value_or(0));
        (is_all ? all : last)[beans[i].canonical] = value;
        // A topic's bean begins again when the broker leads it again.
        rises[i] = !has_baseline ? 0 : value < before ? value : value - before;
    }
    if (is_all) {
        last = std::move(all);
    }
    has_baseline = has_baseline || is_all;
    return rises;
}

awaitable<Result<ClientReader::Beans>> ClientReader::find(std::string pattern) {
    CO_TRY(auto beans, co_await client_.query_names(std::move(pattern), kCounterLimit));
    std::ranges::sort(beans, {}, &jmx::ObjectName::canonical);
    beans.resize(std::min(beans.size(), kMostBeans));
    co_return beans;
}

awaitable<Result<ClientReader::Numbers>> ClientReader::read_numbers(const Beans& beans,
                                                                    std::string attribute) {
    std::vector<jmx::BeanRequest> requests;
    for (const auto& bean : beans) {
        requests.push_back({.name = bean, .attributes = {attribute}});
    }
    Numbers numbers;
    if (requests.empty()) {
        co_return numbers;
    }
    CO_TRY(const auto answers, co_await client_.read(std::move(requests), kCounterLimit));
    for (const auto& answer : answers) {
        if (answer.error && answer.error->kind != ErrorKind::not_found) {
            co_return std::unexpected(*answer.error);  // A missing value must not look like 0.
        }
        numbers.push_back(number_in(answer));
    }
    co_return numbers;
}

awaitable<Result<void>> ClientReader::read_errors(ClientCounts& counts) {
    CO_TRY(auto beans, co_await find("kafka.network:type=RequestMetrics,name=ErrorsPerSec,*"));
    commit_beans_.clear();
    std::ranges::copy_if(beans, std::back_inserter(commit_beans_), [](const auto& bean) {
        return tag_of(bean, "error") == "NONE" && agent_api::is_commit(tag_of(bean, "request"));
    });
    std::erase_if(beans, [](const jmx::ObjectName& bean) {
        return agent_api::classify_error(tag_of(bean, "request"), tag_of(bean, "error")) ==
               agent_api::ErrorClass::routine;
    });
    CO_TRY(const auto values, co_await read_numbers(beans, "Count"));
    const auto rises = errors_.update(beans, values, true);
    for (std::size_t i = 0; i < beans.size(); ++i) {
        counts.rises[{tag_of(beans[i], "request"), tag_of(beans[i], "error")}] += rises[i];
    }
    co_return Result<void>();
}

// Each network thread has its own counter.
awaitable<Result<void>> ClientReader::read_logins(ClientCounts& counts) {
    if (counts.at >= next_login_search_) {
        CO_TRY(login_beans_,
               co_await find("kafka.server:type=socket-server-metrics,networkProcessor=*,*"));
        // The beans for each client software and cipher have more tags, and lack the counter.
        std::erase_if(login_beans_, [](const auto& bean) { return bean.properties.size() != 3; });
        // A starting broker has not opened its listeners yet.
        const bool is_open = std::ranges::any_of(
            login_beans_, [](const auto& bean) { return tag_of(bean, "listener") == "AGENT"; });
        next_login_search_ = counts.at + (is_open ? 2min : 0min);
    }
    CO_TRY(const auto values, co_await read_numbers(login_beans_, "failed-authentication-total"));
    const auto rises = logins_.update(login_beans_, values, true);
    for (std::size_t i = 0; i < rises.size(); ++i) {
        counts.rises[{.request = agent_api::kLogin,
                      .error = agent_api::kLoginFailed,
                      .listener = tag_of(login_beans_[i], "listener")}] += rises[i];
    }
    co_return Result<void>();
}

awaitable<Result<void>> ClientReader::read_topics(TopicMeter& meter, ClientCounts& counts) {
    const auto name = fmt::format("kafka.server:type=BrokerTopicMetrics,name={}", meter.name);
    const Beans all{jmx::parse_object_name(name).value()};
    CO_TRY(const auto total, co_await read_numbers(all, "Count"));
    const auto total_rise = meter.total.update(all, total, true).front();
    std::int64_t explained = 0;
    const auto take = [&](const Beans& beans, const Numbers& values, bool is_all) {
        const auto rises = meter.topics.update(beans, values, is_all);
        for (std::size_t i = 0; i < beans.size(); ++i) {
            const auto topic = tag_of(beans[i], "topic");
            if (rises[i] > 0 && (meter.rising.contains(topic) ||
                                 meter.rising.size() < agent_api::kMostErrorDetails)) {
                meter.rising[topic] = {beans[i], counts.at};
                counts.rises[{"Produce", meter.error, topic}] += rises[i];
                explained += rises[i];
            }
        }
    };
    std::erase_if(meter.rising,
                  [&](const auto& entry) { return counts.at - entry.second.second > 2min; });
    if (total_rise > 0 && !meter.rising.empty()) {
        Beans known;
        for (const auto& [topic, rising] : meter.rising) {
            known.push_back(rising.first);
        }
        CO_TRY(const auto values, co_await read_numbers(known, "Count"));
        take(known, values, false);
    }
    // The counters are not read at the same instant.
    meter.has_unknown_topic = meter.has_unknown_topic || total_rise > explained + explained / 10;
    if (meter.has_unknown_topic && counts.at >= meter.next_search) {
        CO_TRY(const auto beans, co_await find(name + ",topic=*"));
        meter.next_search = counts.at + search_pause(beans.size());
        CO_TRY(const auto values, co_await read_numbers(beans, "Count"));
        take(beans, values, true);
        meter.has_unknown_topic = false;
    }
    co_return Result<void>();
}

awaitable<Result<void>> ClientReader::read_throttled(ClientCounts& counts) {
    Beans queues;
    for (const auto& kind : kQuotaBeans) {
        queues.push_back(
            jmx::parse_object_name(fmt::format("kafka.server:type={}", kind.type)).value());
    }
    CO_TRY(const auto sizes, co_await read_numbers(queues, "queue-size"));
    for (std::size_t i = 0; i < sizes.size(); ++i) {
        if (sizes[i].value_or(0) > 0) {
            delayed_[kQuotaBeans.at(i).type] = counts.at;
        }
    }
    std::erase_if(delayed_, [&](const auto& entry) { return counts.at - entry.second > 30s; });
    if (!delayed_.empty() && counts.at < next_throttle_search_) {
        co_return Result<void>();
    }
    std::vector<agent_api::ThrottledClient> throttled;
    std::size_t searched = 0;
    for (const auto& kind : kQuotaBeans) {
        if (!delayed_.contains(kind.type)) {
            continue;
        }
        CO_TRY(auto beans, co_await find(fmt::format("kafka.server:type={},*", kind.type)));
        searched += beans.size();
        next_throttle_search_ = counts.at + 10s + search_pause(searched);
        // A broker logs a warning when it is asked for a missing attribute. The bean without a name
        // has no rate, and that of an idle client loses its throttle time first.
        std::erase_if(beans, [](const auto& bean) { return bean.properties.size() == 1; });
        CO_TRY(const auto rates, co_await read_numbers(beans, kind.rate));
        Beans active;
        for (std::size_t i = 0; i < beans.size(); ++i) {
            if (rates[i].value_or(0) > 0) {
                active.push_back(std::move(beans[i]));
            }
        }
        CO_TRY(const auto delays, co_await read_numbers(active, "throttle-time"));
        for (std::size_t i = 0; i < active.size(); ++i) {
            if (const auto delay = std::llround(delays[i].value_or(0)); delay > 0) {
                auto [user, client_id] = agent_api::client_of_bean(active[i].text);
                throttled.push_back({.quota = kind.quota,
                                     .user = std::move(user),
                                     .client_id = std::move(client_id),
                                     .delay = std::chrono::milliseconds{delay}});
            }
        }
    }
    counts.throttled = std::move(throttled);
    co_return Result<void>();
}

// At rest, the writes are read only so that their rates are known when a change begins.
awaitable<Result<void>> ClientReader::read_writes(SteadyTime now, bool is_awaited) {
    const auto pause = search_pause(2 * written_topics_);
    if (now - writes_read_ < (is_awaited ? pause / 100 : 14s + pause)) {
        co_return Result<void>();
    }
    writes_read_ = now;
    constexpr std::string_view kMeter = "kafka.server:type=BrokerTopicMetrics,name=";
    CO_TRY(auto beans, co_await find(fmt::format("{}TotalProduceRequestsPerSec,topic=*", kMeter)));
    const auto count = written_topics_ = beans.size();
    for (std::size_t i = 0; i < count; ++i) {
        CO_TRY(auto of_bytes, jmx::parse_object_name(fmt::format("{}BytesInPerSec,topic={}", kMeter,
                                                                 tag_of(beans[i], "topic"))));
        beans.push_back(std::move(of_bytes));
    }
    CO_TRY(const auto values, co_await read_numbers(beans, "Count"));
    std::vector<agent_api::TopicWrites> topics;
    for (std::size_t i = 0; i < count; ++i) {
        topics.push_back({.topic = tag_of(beans[i], "topic"),
                          .requests = std::llround(values[i].value_or(0)),
                          .bytes = std::llround(values[count + i].value_or(0))});
    }
    rates_.add(std::move(topics), now, traffic_);
    traffic_.is_complete = traffic_.is_complete && count < kMostBeans;
    co_return Result<void>();
}

awaitable<Result<void>> ClientReader::read_successes() {
    const auto sum = [](const Numbers& values) {
        double total = 0;
        for (const auto& value : values) {
            total += value.value_or(0);
        }
        return std::llround(total);
    };
    CO_TRY(const auto commits, co_await read_numbers(commit_beans_, "Count"));
    traffic_.commits = sum(commits);
    auto of_clients = login_beans_;
    std::erase_if(of_clients, [](const jmx::ObjectName& bean) {
        return document::is_own_listener(tag_of(bean, "listener"));
    });
    CO_TRY(const auto logins, co_await read_numbers(of_clients, "successful-authentication-total"));
    traffic_.logins = sum(logins);
    co_return Result<void>();
}

// A part that fails keeps its last values, so the next reading has its rises.
awaitable<std::optional<ClientCounts>> ClientReader::read(bool with_traffic) {
    ClientCounts counts{.at = clock_.steady(), .wall = clock_.wall()};
    if (!co_await read_errors(counts)) {
        co_return std::nullopt;
    }
    (void)co_await read_logins(counts);
    for (auto& meter : meters_) {
        (void)co_await read_topics(meter, counts);
    }
    (void)co_await read_throttled(counts);
    const auto writes = co_await read_writes(counts.at, with_traffic);
    if (writes && with_traffic) {
        if (const auto read = co_await read_successes()) {
            counts.traffic = traffic_;
        }
    }
    co_return counts;
}

}  // namespace ballast::agent
