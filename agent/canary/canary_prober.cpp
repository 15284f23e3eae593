#include "agent/canary/canary_prober.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/this_coro.hpp>

#include "agent/canary/broker_access.hpp"
#include "common/cluster/replication_password.hpp"
#include "common/kafka/canary_topic_name.hpp"
#include "common/kafka/describe_configs.hpp"
#include "common/kafka/fetch.hpp"
#include "common/kafka/produce.hpp"
#include "common/net/blocking.hpp"

namespace ballast::agent {
namespace {

namespace net = boost::asio;
using agent_api::kProbeRequestLimit;

// Each request, and the response to the read, also exceeds a jumbo frame.
constexpr std::size_t kProbeRecordBytes = 2000;
constexpr std::int64_t kProbeRecordsRead = 5;
constexpr std::size_t kProbePadding = 10'000;
// The kernel also repeats a packet early, just in case. A real loss costs at least this much.
constexpr std::chrono::milliseconds kLossCosts{200};
constexpr kafka::CallLimit kProbeCall{.time = kProbeRequestLimit, .response_bytes = 4U << 20U};

net::awaitable<Result<void>> connect_as_broker(kafka::Connection& connection, BrokerAccess access,
                                               std::string host) {
    if (!access.authority.empty()) {
        connection.use_tls(access.tls, host);
    }
    connection.pad_first_request(kProbePadding);
    CO_TRY_VOID(co_await connection.connect(host, access.port, kProbeRequestLimit));
    if (!access.password.empty()) {
        CO_TRY_VOID(co_await connection.authenticate_plain(kBrokerUser, access.password,
                                                           kProbeRequestLimit));
    }
    co_return Result<void>();
}

// The broker is asked itself, because its listeners differ from this node's during a change.
net::awaitable<Result<std::vector<ClientPort>>> ask_client_ports(kafka::Exchange& exchange,
                                                                 std::int32_t broker) {
    kafka::DescribeConfigs request;
    request.resources.push_back({{kafka::ResourceType::broker, std::to_string(broker)}, {}});
    CO_TRY(const auto configs,
           co_await exchange.ask(kafka::ApiKey::describe_configs, encode_describe_configs(request),
                                 kafka::decode_describe_configs, kProbeCall));
    std::map<std::string, std::string> settings;
    for (const auto& config : configs) {
        for (const auto& entry : config.entries) {
            settings[entry.name] = entry.value.value_or("");
        }
    }
    co_return find_client_ports(settings);
}

}  // namespace

struct CanaryProber::Attempt {
    agent_api::ProbeRequest request;
    std::string host;
    agent_api::CanaryProbe result = {};
    const char* step = "";

    void note(const Result<void>& done, std::int64_t retransmissions, SteadyTime::duration took) {
        result.retransmissions += took >= kLossCosts ? retransmissions : 0;
        if (!done && done.error().kind == ErrorKind::refused) {
            result.refusal = done.error().code;
        } else if (!done) {
            result.failure = fmt::format("{} failed: {}", step, done.error().message);
        }
    }
};

net::awaitable<Result<void>> CanaryProber::find_hosts() {
    CO_TRY(const auto access,
           co_await run_blocking(disk_, [&] { return read_broker_access(folders_, identity_); }));
    kafka::Connection own(co_await net::this_coro::executor, "ballast-canary");
    CO_TRY_VOID(co_await connect_as_broker(own, access, identity_.address));
    CO_TRY(const auto metadata, co_await own.metadata({}, kProbeRequestLimit));
    for (const auto& broker : metadata.brokers) {
        hosts_[broker.id] = broker.host;
    }
    co_return Result<void>();
}

// With acks=1, a slow follower does not count against the leader.
net::awaitable<Result<void>> CanaryProber::use(Target& target, Attempt& attempt) {
    auto& exchange = target.connection.exchange();
    const auto began = clock_.steady();
    if (const auto partition = attempt.request.partition) {
        attempt.step = "a write of 12 KB";
        CO_TRY(const auto written,
               co_await exchange.ask(
                   kafka::ApiKey::produce,
                   kafka::encode_large_produce(kafka::kCanaryTopic, *partition, clock_.wall(),
                                               kProbeRecordBytes, kProbePadding),
                   kafka::decode_produced, kProbeCall));
        attempt.step = "a read";
        const auto from = std::max(written.log_start, written.offset - kProbeRecordsRead);
        CO_TRY_VOID(co_await exchange.ask(
            kafka::ApiKey::fetch, kafka::encode_fetch(kafka::kCanaryTopic, *partition, from),
            kafka::decode_fetch, kProbeCall));
    } else {
        attempt.step = "a request of 10 KB";
        CO_TRY_VOID(co_await exchange.negotiate(kProbeCall, kProbePadding));
    }
    attempt.result.latency = std::chrono::ceil<std::chrono::microseconds>(clock_.steady() - began);
    co_return Result<void>();
}

// Kafka answers ApiVersions before a login.
net::awaitable<void> CanaryProber::probe_ports(Target& target, Attempt& attempt) {
    const auto broker = attempt.request.broker;
    if (!target.ports) {
        if (auto ports = co_await ask_client_ports(target.connection.exchange(), broker)) {
            target.ports = *std::move(ports);
        }
    }
    attempt.step = "a new connection to a client port, with a request of 10 KB,";
    for (const auto& [port, has_tls] : target.ports.value_or(std::vector<ClientPort>())) {
        kafka::Connection connection(co_await net::this_coro::executor, "ballast-canary");
        if (has_tls) {
            connection.use_tls(tls::probe_context(), attempt.host);
        }
        connection.pad_first_request(kProbePadding);
        const auto began = clock_.steady();
        const auto done = co_await connection.connect(attempt.host, port, kProbeRequestLimit);
        if (connection.has_reached_port()) {
            reached_.emplace(broker, port);
        }
        if (reached_.contains({broker, port})) {
            attempt.note(done, connection.retransmissions(), clock_.steady() - began);
        }
        if (!attempt.result.failure.empty()) {
            co_return;
        }
    }
}

net::awaitable<Result<agent_api::CanaryProbe>> CanaryProber::probe(
    agent_api::ProbeRequest request) {
    constexpr std::size_t kMostTargets = 4;
    if (!hosts_.contains(request.broker)) {
        CO_TRY_VOID(co_await find_hosts());
    }
    if (!hosts_.contains(request.broker)) {
        co_return fail(ErrorKind::not_found,
                       fmt::format("this node's broker does not know broker {}", request.broker));
    }
    Attempt attempt{.request = request, .host = hosts_.at(request.broker)};
    std::optional<Target> target;
    if (auto kept = targets_.extract(request.broker)) {
        target = std::move(kept.mapped());
        const auto began = clock_.steady();
        const auto before = target->connection.retransmissions();
        const auto done = co_await use(*target, attempt);
        // A connection that was closed meanwhile, as by a restart, is only replaced.
        if (!done && done.error().kind == ErrorKind::unreachable) {
            target.reset();
        } else {
            attempt.note(done, target->connection.retransmissions() - before,
                         clock_.steady() - began);
        }
    }
    if (attempt.result.failure.empty() && (!target || request.is_thorough)) {
        CO_TRY(const auto access, co_await run_blocking(disk_, [&] {
                   return read_broker_access(folders_, identity_);
               }));
        Target next{
            .connection = kafka::Connection(co_await net::this_coro::executor, "ballast-canary"),
            .ports = target ? target->ports : std::nullopt};
        const auto began = clock_.steady();
        attempt.step = "a new connection";
        auto done = co_await connect_as_broker(next.connection, access, attempt.host);
        if (!done && done.error().kind == ErrorKind::refused) {
            co_return std::unexpected(done.error());  // The password is being replaced.
        }
        if (done && !target) {
            done = co_await use(next, attempt);
        }
        attempt.note(done, next.connection.retransmissions(), clock_.steady() - began);
        target = std::move(next);
    }
    if (!attempt.result.failure.empty()) {
        // The broker may have another address now. If that is not known, the old one stays.
        (void)co_await find_hosts();
        co_return attempt.result;
    }
    if (request.is_thorough) {
        co_await probe_ports(*target, attempt);
    }
    if (targets_.size() >= kMostTargets) {
        targets_.clear();
    }
    targets_.insert_or_assign(request.broker, *std::move(target));
    co_return attempt.result;
}

}  // namespace ballast::agent
