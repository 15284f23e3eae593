#include "agent/listener_renewal.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <chrono>
#include <vector>

#include "agent/node/accepted_document.hpp"
#include "agent/relay/broker_login.hpp"
#include "agent/relay/peer_login.hpp"
#include "agent/secrets/listener_secrets.hpp"
#include "common/await.hpp"
#include "common/blocking.hpp"
#include "common/cluster_nodes.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/roles.hpp"
#include "common/text.hpp"
#include "common/tls/served_certificate.hpp"
#include "common/tls/server_pair.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kLook{2};
constexpr std::chrono::seconds kEach{5};  // request to the broker

// By the document that the JVM runs by: a new one counts from its next start on.
Result<ChangedSecrets> take_new_secrets(const ListenerRenewal& parts) {
    if (!has_listener_secrets(parts.identity.secrets_dir)) {
        return ChangedSecrets{};
    }
    TRY(const auto document, load_accepted(parts.folders));
    return update_listener_secrets(document, parts.folders, parts.identity, SystemClock().wall());
}

// A port that shows a certificate, and what the broker should show there.
struct TlsPort {
    std::string name;
    std::uint16_t port = 0;
    tls::Files files;
};

Result<std::vector<TlsPort>> tls_ports(const ListenerRenewal& parts) {
    TRY(const auto document, load_accepted(parts.folders));
    const auto stores = listener_stores(document, parts.folders, parts.identity);
    std::vector<TlsPort> ports;
    if (parts.identity.role == Role::zookeeper) {
        for (const auto& [name, port] :
             {std::pair{"clients", ports::kZooKeeperTls}, std::pair{"quorum", ports::kElection}}) {
            ports.push_back({name, port, stores.front().source});
        }
        return ports;
    }
    if (parts.identity.quorum.has_controller(parts.identity.id) &&
        document.security.replication_tls) {
        ports.push_back({"controller", ports::kController, stores.front().source});
    }
    if (parts.identity.role == Role::controller) {
        return ports;
    }
    for (const auto& listener : brokers_listeners(document.security)) {
        if (listener.tls) {
            ports.push_back({to_lower(listener.name), listener.port, stores.front().source});
        }
    }
    for (const auto& listener : document.kafka.listeners) {
        if (listener.tls) {
            ports.push_back(
                {listener.name,
                 listening_endpoint(listener, parts.identity.address, parts.identity.id).port,
                 stores.back().source});
        }
    }
    return ports;
}

// A broker reads the stores of all its listeners again at any change to its own settings, and this
// is one that changes nothing. A ZooKeeper server watches its files.
net::awaitable<Result<void>> touch_settings(kafka::Connection connection,
                                            const NodeIdentity& identity,
                                            const std::string& listener) {
    const kafka::IncrementalAlterConfigs request{
        .resources = {
            {.resource = {kafka::ResourceType::broker, std::to_string(identity.id)},
             .changes = {{.name = fmt::format("listener.name.{}.ssl.keystore.location", listener),
                          .operation = kafka::ConfigOperation::remove,
                          .value = {}}}}}};
    CO_TRY(const auto results, co_await connection.exchange().ask(
                                   kafka::ApiKey::incremental_alter_configs,
                                   kafka::encode_incremental_alter_configs(request),
                                   kafka::decode_incremental_alter_configs, {.time = kEach}));
    for (const auto& result : results) {
        CO_TRY_VOID(kafka::check_error(result.error, result.message));
    }
    co_return Result<void>{};
}

// Of controllers only the leader takes a change.
net::awaitable<Result<void>> reload(const ListenerRenewal& parts, const std::string& listener) {
    if (parts.identity.role == Role::kafka) {
        CO_TRY(auto connection,
               co_await log_in(BrokerLogin::of(parts.identity), "ballast-agent", kEach));
        co_return co_await touch_settings(std::move(connection), parts.identity, listener);
    }
    CO_TRY(const auto identity,
           co_await run_blocking(parts.disk, [&parts] { return read_identity(parts.folders); }));
    CO_TRY(const auto login, PeerLogin::for_controllers(identity));
    Result<void> touched;
    for (const auto& controller : identity.quorum.controllers) {
        auto connection =
            co_await log_in_as_peer(login, controller.address, controller.address, kEach);
        if (!connection) {
            touched = std::unexpected(connection.error());
        } else if (touched = co_await touch_settings(*std::move(connection), identity, listener);
                   touched) {
            break;
        }
    }
    co_return touched;
}

net::awaitable<Result<void>> check_served(const ListenerRenewal& parts, const TlsPort& port) {
    CO_TRY(const auto context, tls::client_context(port.files));
    CO_TRY(const auto wanted, tls::read_server_pair(port.files, SystemClock().wall()));
    CO_TRY(const auto served,
           co_await tls::served_certificate(parts.identity.address, port.port, context, kEach));
    co_return wanted.pair.contains(served)
        ? Result<void>{}
        : fail(ErrorKind::refused, fmt::format("{} still serves the one of before", port.name));
}

// Names the listeners.
net::awaitable<Result<std::string>> serve_new_certificate(const ListenerRenewal& parts) {
    CO_TRY(const auto ports,
           co_await run_blocking(parts.disk, [&parts] { return tls_ports(parts); }));
    std::vector<std::string> names;
    for (const auto& port : ports) {
        if (names.empty() && runs_kafka(parts.identity.role)) {
            CO_TRY_VOID(co_await reload(parts, port.name));
        }
        CO_TRY_VOID(co_await check_served(parts, port));
        names.push_back(port.name);
    }
    co_return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace

net::awaitable<void> follow_certificate(ListenerRenewal parts) {
    net::steady_timer pause(co_await net::this_coro::executor);
    bool is_due = false;
    std::string seen;  // why it is not served yet, at the last look
    std::string told;
    for (;;) {
        pause.expires_after(kLook);
        (void)co_await pause.async_wait(kAwait);
        if (!parts.serves()) {
            continue;  // the start takes what there is
        }
        const auto is_new =
            co_await run_blocking(parts.disk, [&parts] { return take_new_secrets(parts); });
        is_due = is_due || (is_new && is_new->certificates);
        if (is_new && is_new->keytab) {
            parts.tell(
                "the broker has new keys of Kerberos, without a restart; those of before "
                "count until its tickets are old");
        }
        if (is_new && !is_due) {
            seen.clear();
            told.clear();
            continue;
        }
        const auto served =
            is_new ? co_await serve_new_certificate(parts) : std::unexpected(is_new.error());
        if (served) {
            is_due = false;
            if (!served->empty()) {
                parts.tell(
                    fmt::format("the node's certificate was renewed, and clients get it on {} "
                                "without a restart",
                                *served));
            }
        } else if (seen != served.error().message) {
            seen = served.error().message;  // perhaps the files are just being replaced
        } else if (told != seen) {
            told = seen;
            parts.tell("the node's new certificate does not reach clients yet: " + told);
        }
    }
}

}  // namespace ballast::agent
