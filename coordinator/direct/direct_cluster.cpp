#include "coordinator/direct/direct_cluster.hpp"

#include <fmt/format.h>
#include "common/base/text.hpp"
#include "common/kafka/allowed_apis.hpp"
#include "common/net/address.hpp"
#include "coordinator/model/agentless_errors.hpp"

namespace ballast::coordinator {

using boost::asio::awaitable;
using std::chrono::milliseconds;

std::string broker_name(std::int32_t id) {
    return fmt::format("kafka-{}", id);
}

std::string controller_name(std::int32_t id) {
    return fmt::format("controller-{}", id);
}

Result<ControllerAddresses> parse_controllers(std::string_view list) {
    ControllerAddresses found;
    for (const auto entry : split(list, ',')) {
        if (trim(entry).empty()) {
            continue;
        }
        const auto parts = split(trim(entry), '@');
        const auto id = parse_integer(parts.front()).value_or(-1);
        const auto address = kafka::parse_endpoint(parts.back(), 0);
        if (parts.size() != 2 || id < 0 || id > INT32_MAX || !address || address->port == 0 ||
            !found.emplace(static_cast<std::int32_t>(id), *address).second) {
            return fail(ErrorKind::invalid,
                        fmt::format("--controllers: '{}' is not like "
                                    "101@controller-1.example.org:9093, or repeats an ID",
                                    trim(entry)));
        }
    }
    return found;
}
Result<std::shared_ptr<DirectCluster>> DirectCluster::open(const Options& options) {
    auto cluster = std::make_shared<DirectCluster>();
    TRY(cluster->connector_, kafka::Connector::load(options.properties, options.directory));
    const auto list =
        options.bootstrap.empty()
            ? cluster->connector_->properties().text({"bootstrap.servers", "metadata.broker.list"})
            : options.bootstrap;
    for (const auto server : split(list, ',')) {
        if (!trim(server).empty()) {
            TRY(cluster->servers_.emplace_back(), kafka::parse_endpoint(server, ports::kBroker));
        }
    }
    if (cluster->servers_.empty()) {
        return fail(ErrorKind::invalid,
                    "name a broker with --bootstrap-server HOST:PORT, or with bootstrap.servers in "
                    "the file of --command-config");
    }
    TRY(cluster->given_, parse_controllers(options.controllers));
    cluster->allows_changes_ = options.allows_changes;
    cluster->cluster_id_ = options.cluster_id;
    return cluster;
}

// Every connection is checked, because an address can lead to another cluster one day.
awaitable<Result<kafka::Connection>> DirectCluster::greet(http::Endpoint server,
                                                          milliseconds limit) {
    CO_TRY(auto connection, co_await connector_->connect(server, limit));
    const auto metadata = co_await connection.metadata({}, limit);
    const auto where = with_port(server.address, server.port);
    if (!metadata && metadata.error().code == "CONNECTION_CLOSED" &&
        connector_->properties().mechanism().empty()) {
        co_return fail(
            ErrorKind::unreachable,
            where +
                " closed the connection, as a listener does that requires a login; set "
                "security.protocol to SASL_SSL or SASL_PLAINTEXT in the file of --command-config",
            "LOGIN_FAILED");
    }
    if (!metadata || metadata->brokers.empty()) {
        co_return fail(ErrorKind::unreachable,
                       fmt::format("{} is not a running broker of Kafka 2.8 or later: {}", where,
                                   metadata ? "it knows no brokers yet" : metadata.error().message),
                       "PROTOCOL_FAILED");
    }
    CO_TRY_VOID(learn(*metadata));
    co_return connection;
}

awaitable<Result<kafka::ApiVersions>> DirectCluster::bootstrap(milliseconds limit) {
    std::optional<Error> failure;
    auto servers = servers_;  // The only one that was named may be the one that is restarting.
    for (const auto& [id, broker] : brokers()) {
        servers.push_back({broker.address.host, static_cast<std::uint16_t>(broker.address.port)});
    }
    for (const auto& server : servers) {
        const auto connection = co_await greet(server, limit);
        if (connection) {
            co_return connection->api_versions();
        }
        // A server that answers wrongly says more than one that is down.
        if (const auto& error = connection.error(); !failure || error.code == "TLS_FAILED" ||
                                                    error.code == "LOGIN_FAILED" ||
                                                    error.code == "WRONG_CLUSTER") {
            failure = error;
        }
    }
    co_return std::unexpected(*failure);
}

Result<void> DirectCluster::learn(const kafka::Metadata& metadata) {
    const std::scoped_lock lock(mutex_);
    if (!cluster_id_.empty() && metadata.cluster_id != cluster_id_) {
        return fail(ErrorKind::unreachable,
                    fmt::format("this address leads to the Kafka cluster {}, not to {}",
                                metadata.cluster_id, cluster_id_),
                    "WRONG_CLUSTER");
    }
    cluster_id_ = metadata.cluster_id;
    for (auto& [id, broker] : brokers_) {
        broker.is_registered = false;
    }
    for (const auto& broker : metadata.brokers) {
        brokers_[broker.id] = {.address = broker, .is_registered = true};
        controllers_.erase(broker.id);  // It is a combined node that was down.
    }
    return {};
}

void DirectCluster::remember(const kafka::Broker& broker) {
    const std::scoped_lock lock(mutex_);
    brokers_.try_emplace(broker.id, broker);
    controllers_.erase(broker.id);
}

void DirectCluster::learn_voters(const std::vector<QuorumView::Voter>& voters) {
    const std::scoped_lock lock(mutex_);
    controllers_.clear();
    for (const auto& voter : voters) {
        if (!brokers_.contains(voter.id)) {
            controllers_[voter.id] = address_of(voter);
        }
    }
}

http::Endpoint DirectCluster::address_of(const QuorumView::Voter& voter) const {
    return given_.contains(voter.id) ? given_.at(voter.id) : http::Endpoint{voter.host, voter.port};
}
ControllerAddresses DirectCluster::controllers() const {
    const std::scoped_lock lock(mutex_);
    return controllers_;
}

std::string DirectCluster::name_of(std::int32_t id) const {
    return controllers().contains(id) ? controller_name(id) : broker_name(id);
}
std::map<std::int32_t, DirectBroker> DirectCluster::brokers() const {
    const std::scoped_lock lock(mutex_);
    return brokers_;
}

DirectBroker DirectCluster::broker(std::int32_t id) const {
    const std::scoped_lock lock(mutex_);
    const auto found = brokers_.find(id);
    return found == brokers_.end() ? DirectBroker() : found->second;
}

std::string DirectCluster::cluster_id() const {
    const std::scoped_lock lock(mutex_);
    return cluster_id_;
}

awaitable<Result<kafka::Connection>> DirectCluster::connect(std::int32_t id, milliseconds limit) {
    const auto [address, is_registered] = broker(id);
    if (!is_registered) {
        co_return fail(ErrorKind::unreachable, broker_name(id) + " is not registered in Kafka",
                       "BROKER_DOWN");
    }
    // Any of them could answer there, and its answers would be taken for this broker's.
    for (const auto& [other_id, other] : brokers()) {
        if (other_id != id && other.is_registered && other.address.port == address.port &&
            to_lower(other.address.host) == to_lower(address.host)) {
            co_return fail(
                ErrorKind::unreachable,
                fmt::format(
                    "{} and {} advertise the same address {}, so clients cannot reach each of them",
                    broker_name(std::min(id, other_id)), broker_name(std::max(id, other_id)),
                    with_port(address.host, static_cast<std::uint16_t>(address.port))),
                "SHARED_ADDRESS");
        }
    }
    auto connection =
        co_await greet({address.host, static_cast<std::uint16_t>(address.port)}, limit);
    if (!connection) {
        connection.error().message.insert(
            0, fmt::format("the advertised address of broker {} cannot be used: ", id));
    }
    co_return connection;
}

awaitable<Result<std::string>> DirectAgent::ask(http::ClientRequest request, milliseconds limit) {
    constexpr std::size_t kMostIdle = 3;
    if (request.target != "/v1/kafka") {
        co_return needs_agents();
    }
    CO_TRY(const auto head, kafka::decode_request_head(request.body));
    const auto right = right_of(head, request.body);
    const bool only_reads = right == RelayRight::reads || right == RelayRight::reads_records;
    if (!only_reads && !cluster_->allows_changes()) {
        co_return attached_read_only();
    }
    // The broker may have closed a kept connection, and only a read can then be sent again.
    for (bool is_kept = only_reads && !idle_.empty();; is_kept = false) {
        if (!is_kept) {
            CO_TRY(auto opened, co_await cluster_->connect(id_, limit));
            idle_.push_back(std::move(opened));
        }
        auto connection = std::move(idle_.back());
        idle_.pop_back();
        auto answer = co_await connection.raw(
            request.body, {.time = limit, .response_bytes = kafka::kMaxMetadataFrame});
        if (answer && idle_.size() < kMostIdle) {
            idle_.push_back(std::move(connection));
        }
        if (answer || !is_kept || answer.error().kind == ErrorKind::timed_out) {
            co_return answer;
        }
    }
}

}  // namespace ballast::coordinator
