#include "agent/watch/listener_renewal.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/crypto.h>

#include <chrono>
#include <vector>

#include "agent/node/accepted_document.hpp"
#include "agent/relay/broker_login.hpp"
#include "agent/relay/peer_login.hpp"
#include "agent/secrets/listener_expiry.hpp"
#include "agent/secrets/reload_schedule.hpp"
#include "agent/secrets/tls_ports.hpp"
#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/files.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/vault.hpp"
#include "common/kafka/incremental_alter_configs.hpp"
#include "common/kafka/own_changes.hpp"
#include "common/net/blocking.hpp"
#include "common/net/pause.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/served_certificate.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

constexpr std::chrono::seconds kLook{2};
constexpr std::chrono::seconds kEach{5};  // request to the broker

constexpr const char* kNotServed = "CERTIFICATE_NOT_SERVED";

// A TLS port, and what the JVM's stores hold for it.
struct ExpectedPort {
    TlsPort port;
    tls::Files files;
    std::string certificates;  // PEM
    std::string source;        // where they come from; empty for the node's own
};

struct StoresLook {
    std::vector<ExpectedPort> ports;
    bool has_new_certificates = false;
    bool has_new_keytab = false;
    bool takes_reload = false;     // Kafka reads its stores again only when it is asked to
    std::optional<Error> refused;  // why newer files were not taken
    std::optional<Finding> no_handshake;
};

struct PresentedCertificate {
    std::string chain;  // PEM
    tls::ChainExpiry expiry;
};

std::string given_source(const document::Document& document, const NodeIdentity& identity,
                         const ListenerStore& store) {
    if (store.pair == kOwnStore.pair) {
        return {};
    }
    if (!store.listener.empty()) {
        return store.source.certificate.parent_path().string();
    }
    auto setting = document.security.certificates;
    if (!document::vault_place(setting, identity.name)) {
        return certificates_folder(document, identity).string();
    }
    constexpr std::string_view kPlaceholder = "{node}";
    const auto place = setting.find(kPlaceholder);
    return place == std::string::npos ? setting
                                      : setting.replace(place, kPlaceholder.size(), identity.name);
}

// One store may have been replaced although the next one was refused.
std::string digest_of_stores(const std::filesystem::path& secrets,
                             const std::vector<ListenerStore>& stores) {
    std::string digests;
    for (const auto& store : stores) {
        for (const auto& file : {store.pair, store.authority}) {
            auto content = read_file(secrets / file).value_or("");
            digests += sha256(content);
            OPENSSL_cleanse(content.data(), content.size());
        }
    }
    return digests;
}

Result<ChangedSecrets> take_new_secrets(const ListenerRenewal& parts,
                                        const document::Document& document) {
    const auto now = SystemClock().wall();
    return update_listener_secrets(
        document, parts.folders, parts.identity, now, [&](const ListenerStore& store) {
            return check_renewed_certificates(document, parts.folders, parts.identity, store, now);
        });
}

// By the document that the JVM runs by: a new one counts from its next start on.
StoresLook look_at_stores(const ListenerRenewal& parts) {
    StoresLook look;
    const auto& secrets = parts.identity.secrets_dir;
    if (!has_listener_secrets(secrets)) {
        return look;
    }
    const auto document = load_accepted(parts.folders);
    if (!document) {
        look.refused = document.error();
        return look;
    }
    const auto stores = listener_stores(*document, parts.folders, parts.identity);
    const auto before = digest_of_stores(secrets, stores);
    if (const auto taken = take_new_secrets(parts, *document)) {
        look.has_new_keytab = taken->keytab;
    } else {
        look.refused = taken.error();
    }
    look.has_new_certificates = digest_of_stores(secrets, stores) != before;
    const auto role = parts.identity.role;
    look.takes_reload = role == Role::kafka ||
                        (role == Role::controller && !controllers_reload_themselves(*document));
    for (auto& port : tls_ports(*document, parts.folders, parts.identity)) {
        auto certificates = certificates_in(secrets / port.store.pair);
        const auto problem =
            runs_kafka(role) ? handshake_problem(*document, port, certificates) : std::nullopt;
        if (problem) {
            look.no_handshake = {.code = kHandshakeFails,
                                 .reason = fmt::format("{}: {}", problem->key, problem->message),
                                 .next_step = problem->hint};
            continue;
        }
        auto source = given_source(*document, parts.identity, port.store);
        const auto pair = secrets / port.client_pair;
        tls::Files files{.ca = secrets / port.store.authority, .certificate = pair, .key = pair};
        look.ports.push_back(
            {std::move(port), std::move(files), std::move(certificates), std::move(source)});
    }
    return look;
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
    CO_TRY(const auto body, approve_own(kafka::OwnPurpose::certificate_reload, request));
    CO_TRY(const auto results, co_await connection.exchange().ask(
                                   kafka::ApiKey::incremental_alter_configs, body,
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

// Errors: refused (it presents another certificate); with code kHandshakeFails; those of a
// connection.
net::awaitable<Result<void>> check_served(const ListenerRenewal& parts,
                                          const ExpectedPort& expected) {
    const auto& name = expected.port.name;
    CO_TRY(const auto context, co_await run_blocking(parts.disk, [&expected] {
               return tls::client_context(expected.files);
           }));
    const auto served = co_await tls::served_certificate(parts.identity.address, expected.port.port,
                                                         context, kEach);
    if (served && expected.certificates.contains(*served)) {
        co_return Result<void>{};
    }
    // A certificate that does not verify is one of the previous CA.
    if (served || served.error().message.contains("certificate verify failed")) {
        co_return fail(ErrorKind::refused,
                       fmt::format("listener {} still presents the previous certificate", name));
    }
    const auto& error = served.error();
    co_return fail(error.kind, fmt::format("listener {}: {}", name, error.message),
                   error.message.starts_with("no TLS") ? kHandshakeFails : "");
}

net::awaitable<Result<PresentedCertificate>> read_presented(const ListenerRenewal& parts,
                                                            const ExpectedPort& expected) {
    CO_TRY(const auto context, co_await run_blocking(parts.disk, [&expected] {
               return tls::client_context(expected.files);
           }));
    CO_TRY(auto chain, co_await tls::presented_chain(parts.identity.address, expected.port.port,
                                                     context, kEach));
    CO_TRY(const auto expiry, co_await run_blocking(parts.disk, [&] {
               return tls::chain_expiry(chain, certificates_in(expected.files.ca));
           }));
    co_return PresentedCertificate{std::move(chain), expiry};
}

// What is known about the JVM that serves now.
class Follower {
  public:
    explicit Follower(const ListenerRenewal& parts)
        : parts_(parts), schedule_(runs_kafka(parts.identity.role)) {}

    net::awaitable<std::vector<Finding>> look() {
        const auto stores =
            co_await run_blocking(parts_.disk, [this] { return look_at_stores(parts_); });
        if (stores.has_new_keytab) {
            parts_.tell(
                "the broker loaded new Kerberos keys without a restart; the previous keys stay "
                "valid until their tickets expire");
        }
        if (stores.has_new_certificates) {
            schedule_.renewed();
            is_renewed_ = true;
            unserved_.reset();
        }
        if (!stores.ports.empty() && schedule_.is_due(SystemClock().steady())) {
            note(co_await attempt(stores), stores);
            co_await note_presented(stores);
        }
        const auto expiry = expiry_finding(stores);
        // An expired certificate fails every other check too, and their advice would not work.
        const bool has_expired = expiry && expiry->code == tls::kListenerCertificateExpired;
        std::vector<Finding> found;
        for (const auto& finding : {expiry, stores.no_handshake, refusal(stores), unserved_}) {
            if (finding && !(has_expired && finding->code == kNotServed) &&
                (found.empty() || found.back().code != finding->code)) {
                found.push_back(*finding);
            }
        }
        co_return found;
    }

  private:
    const ListenerRenewal& parts_;
    ReloadSchedule schedule_;
    bool is_renewed_ = false;
    std::optional<Finding> unserved_;
    std::string refused_;  // at the last look
    std::string told_;
    std::map<std::string, PresentedCertificate> presented_;  // by listener

    // A listener that does not answer keeps what it presented last.
    net::awaitable<void> note_presented(const StoresLook& stores) {
        if (!runs_kafka(parts_.identity.role)) {
            co_return;
        }
        for (const auto& expected : stores.ports) {
            if (auto presented = co_await read_presented(parts_, expected)) {
                parts_.expiries[expected.port.name] = presented->expiry.until;
                presented_[expected.port.name] = *std::move(presented);
            }
        }
    }

    // The node's own certificate has conditions of its own.
    std::optional<Finding> expiry_finding(const StoresLook& stores) const {
        std::optional<ListenerExpiryFacts> first;
        for (const auto& expected : stores.ports) {
            const auto presented = presented_.find(expected.port.name);
            if (expected.source.empty() || presented == presented_.end()) {
                continue;
            }
            const auto& [chain, expiry] = presented->second;
            if (!first || expiry.until < first->presented.until) {
                first = {.node = parts_.identity.name,
                         .presented = expiry,
                         .source = expected.source,
                         .is_renewed = tls::not_after(expected.certificates).value_or(WallTime()) >
                                       tls::not_after(chain).value_or(WallTime()),
                         .refusal = stores.refused ? stores.refused->message : ""};
            }
            if (expiry.until == first->presented.until && expected.source == first->source) {
                first->listeners.push_back(expected.port.name);
            }
        }
        return first ? listener_expiry_finding(*first, SystemClock().wall()) : std::nullopt;
    }

    net::awaitable<Result<void>> attempt(const StoresLook& stores) {
        if (stores.takes_reload && schedule_.wants_reload()) {
            CO_TRY_VOID(co_await reload(parts_, stores.ports.front().port.name));
            schedule_.reloaded();
        }
        for (const auto& expected : stores.ports) {
            const auto served = co_await check_served(parts_, expected);
            if (!served && served.error().kind == ErrorKind::refused) {
                schedule_.found_stale();
                is_renewed_ = true;  // perhaps under the agent before this one
            }
            CO_TRY_VOID(served);
        }
        co_return Result<void>{};
    }

    void note(const Result<void>& served, const StoresLook& stores) {
        if (served) {
            schedule_.succeeded();
            unserved_.reset();
            told_.clear();
            if (std::exchange(is_renewed_, false)) {
                const auto names = to_vector(
                    stores.ports, [](const auto& expected) { return expected.port.name; });
                parts_.tell(
                    fmt::format("the node's certificate was renewed and is presented to clients on "
                                "{} without a restart",
                                fmt::join(names, ", ")));
            }
            return;
        }
        schedule_.failed(SystemClock().steady());
        const auto& error = served.error();
        const auto& node = parts_.identity.name;
        if (!schedule_.is_overdue()) {
            return;
        }
        if (error.code == kHandshakeFails) {
            unserved_ = {.code = kHandshakeFails,
                         .reason = "the TLS handshake fails on " + error.message,
                         .next_step = fmt::format("check the cipher suites and protocols in "
                                                  "kafka.config, and `ballast logs {} --grep SSL`",
                                                  node)};
        } else if (is_renewed_) {
            unserved_ = {.code = kNotServed,
                         .reason = "the renewed certificate is not served: " + error.message,
                         .next_step = fmt::format(
                             "`ballast logs {0} --level ERROR` may show why; to load the "
                             "certificate with a restart, run `ballast roll --node {0}`",
                             node)};
            tell_once(error.message);
        }
    }

    // Only what two looks in a row found: the files may be just being replaced.
    std::optional<Finding> refusal(const StoresLook& stores) {
        const auto before = std::exchange(refused_, stores.refused ? stores.refused->message : "");
        if (!stores.refused || refused_ != before) {
            if (!stores.refused && !unserved_) {
                told_.clear();
            }
            return std::nullopt;
        }
        if (!unserved_) {
            tell_once(refused_);
        }
        if (stores.refused->code != "CERTIFICATES_UNUSABLE") {
            return std::nullopt;
        }
        return Finding{.code = kNotServed,
                       .reason = "the previous certificate stays in use: " + refused_,
                       .next_step = "replace the certificate before the node restarts"};
    }

    void tell_once(const std::string& why) {
        if (std::exchange(told_, why) != why) {
            parts_.tell("the node's new certificate is not presented to clients yet: " + why);
        }
    }
};

}  // namespace

net::awaitable<void> follow_certificate(ListenerRenewal parts) {
    std::optional<Follower> follower;
    for (;;) {
        co_await async_pause(kLook);
        if (!parts.serves()) {
            follower.reset();  // the start takes what there is
            parts.warnings.clear();
            parts.expiries.clear();
            continue;
        }
        if (!follower) {
            follower.emplace(parts);
        }
        parts.warnings = co_await follower->look();
    }
}

}  // namespace ballast::agent
