#include "agent/secrets/tls_ports.hpp"

#include <fmt/format.h>
#include <openssl/crypto.h>

#include <algorithm>

#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "common/cluster/ports.hpp"
#include "common/cluster/roles.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listeners.hpp"
#include "common/tls/authority.hpp"
#include "common/tls/pem_facts.hpp"

namespace ballast::agent {
namespace {

std::optional<document::HandshakeProblem> problem_at_start(const document::Document& document,
                                                           const TlsPort& port) {
    return handshake_problem(document, port, certificates_in(port.store.source.certificate));
}

}  // namespace

std::string certificates_in(const std::filesystem::path& file) {
    auto content = read_file(file).value_or("");
    const auto begin = content.find("-----BEGIN CERTIFICATE-----");
    auto certificates = begin == std::string::npos ? std::string() : content.substr(begin);
    OPENSSL_cleanse(content.data(), content.size());
    return certificates;
}

std::vector<TlsPort> tls_ports(const document::Document& document, const NodeFolder& folders,
                               const NodeIdentity& identity) {
    const auto stores = listener_stores(document, folders, identity);
    std::vector<TlsPort> found;
    if (stores.empty()) {
        return found;
    }
    const auto add_own = [&](std::string name, std::uint16_t port) {
        found.push_back(
            {std::move(name), port, identity.address, stores.front(), stores.front().pair});
    };
    if (identity.role == Role::zookeeper) {
        add_own("clients", ports::kZooKeeperTls);
        add_own("quorum", ports::kElection);
        return found;
    }
    for (const auto& listener : controller_listeners(document.security)) {
        if (listener.tls && identity.quorum.has_controller(identity.id)) {
            add_own(to_lower(listener.name), listener.port);
        }
    }
    if (identity.role == Role::controller) {
        return found;
    }
    for (const auto& listener : brokers_listeners(document.security)) {
        if (listener.tls) {
            add_own(to_lower(listener.name), listener.port);
        }
    }
    const auto& shared = *std::ranges::find_if(
        stores.rbegin(), stores.rend(), [](const auto& store) { return store.listener.empty(); });
    for (const auto& listener : document.kafka.listeners) {
        const auto own = std::ranges::find(stores, listener.name, &ListenerStore::listener);
        const auto told = advertised_endpoint(listener, identity.address, identity.id);
        if (listener.tls && told) {
            found.push_back({listener.name,
                             listening_endpoint(listener, identity.address, identity.id).port,
                             told->host, own == stores.end() ? shared : *own, shared.pair});
        }
    }
    return found;
}

std::optional<document::HandshakeProblem> handshake_problem(const document::Document& document,
                                                            const TlsPort& port,
                                                            std::string_view pem) {
    using document::KeyAlgorithm;
    const auto algorithm = tls::key_algorithm(pem);
    return document::handshake_problem(document.kafka, port.name,
                                       algorithm == "EC"    ? KeyAlgorithm::ec
                                       : algorithm == "RSA" ? KeyAlgorithm::rsa
                                                            : KeyAlgorithm::unknown);
}

Result<void> check_renewed_certificates(const document::Document& document,
                                        const NodeFolder& folders, const NodeIdentity& identity,
                                        const ListenerStore& store, WallTime now) {
    if (!runs_kafka(identity.role)) {
        return {};
    }
    for (const auto& port : tls_ports(document, folders, identity)) {
        if (port.store.pair != store.pair) {
            continue;
        }
        const auto& file = port.store.source.certificate;
        const auto present = certificates_in(identity.secrets_dir / port.store.pair);
        const auto renewed = certificates_in(file);
        // An expired certificate serves nobody; an unreadable one is refused when it is copied.
        if (tls::not_after(present).value_or(now) <= now || tls::key_algorithm(renewed).empty()) {
            continue;
        }
        std::string why;
        if (tls::is_valid_for(present, port.host) && !tls::is_valid_for(renewed, port.host)) {
            why = fmt::format("it lacks the name {}, which clients of listener {} connect to",
                              port.host, port.name);
        } else if (const auto problem = handshake_problem(document, port, renewed);
                   problem && !handshake_problem(document, port, present)) {
            why = fmt::format("with this certificate and the current {}, {}", problem->key,
                              problem->message);
        }
        if (!why.empty()) {
            return fail(ErrorKind::refused, fmt::format("{} is not used: {}", file.string(), why),
                        "CERTIFICATES_UNUSABLE");
        }
    }
    return {};
}

Result<void> check_offered_tls(const document::Document& present, const document::Document& offered,
                               const NodeFolder& folders, const NodeIdentity& identity) {
    if (!runs_kafka(identity.role)) {
        return {};
    }
    const auto before = tls_ports(present, folders, identity);
    for (const auto& port : tls_ports(offered, folders, identity)) {
        const auto problem = problem_at_start(offered, port);
        const auto same = std::ranges::find(before, port.name, &TlsPort::name);
        if (problem && (same == before.end() || !problem_at_start(present, *same))) {
            return fail(ErrorKind::refused,
                        fmt::format("kafka.config.{}: {}; {}", problem->key, problem->message,
                                    problem->hint),
                        kHandshakeFails);
        }
    }
    return {};
}

}  // namespace ballast::agent
