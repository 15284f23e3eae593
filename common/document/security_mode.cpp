#include "common/document/security_mode.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "common/base/setting_value.hpp"
#include "common/document/listeners.hpp"
#include "common/document/principals.hpp"

namespace ballast::document {
namespace {

constexpr const char* kCurrentDefaults = "0.5";

bool lists_clients(const Kafka& kafka) {
    return std::ranges::count(kafka.listeners, kClients, &Listener::name) > 0;
}

// A login keeps more people out than encryption does.
Creation clients_like_strictest(const Kafka& kafka) {
    Creation creation;
    const auto strictest = std::ranges::max_element(kafka.listeners, {}, [](const Listener& one) {
        return std::tuple(!one.authentication.empty(), one.tls);
    });
    if (lists_clients(kafka) || strictest == kafka.listeners.end()) {
        return creation;
    }
    creation.clients_tls = std::ranges::any_of(kafka.listeners, &Listener::tls);
    if (!strictest->authentication.empty()) {
        for (const auto& way : by_authentication(*strictest)) {
            creation.clients_authentication.push_back(way.authentication);
        }
    }
    return creation;
}

Listener clients_as_created(const Document& document) {
    auto clients = clients_listener(document.kafka);
    const auto& logins = document.created.clients_authentication;
    clients.tls = document.created.clients_tls;
    if (!logins.empty()) {
        clients.authentication = logins.front();
        clients.more_mechanisms.assign(logins.begin() + 1, logins.end());
    }
    return clients;
}

bool is_administrator_super_user(const Document& document) {
    return std::ranges::any_of(document.authorization.super_users, [](const std::string& user) {
        return user == kAdministrator || user == fmt::format("User:{}", kAdministrator);
    });
}

// Kafka's default rule turns even the Kerberos principal admin/HOST@REALM into `admin`.
bool has_foreign_names(const Document& document) {
    return accepts_tickets_or_tokens(document) || accepts_foreign_certificates(document) ||
           std::ranges::any_of(document.kafka.config, [](const auto& setting) {
               return setting.first.ends_with("sasl.server.callback.handler.class");
           });
}

Authorization denying_authorization(bool has_administrator) {
    Authorization authorization;
    authorization.is_on = true;
    if (has_administrator) {
        authorization.super_users = {kAdministrator};
    }
    return authorization;
}

void make_strict(Document& document) {
    for (auto& listener : document.kafka.listeners) {
        listener = secured(std::move(listener));
    }
    document.security.replication_tls = true;
    if (has_zookeeper(document)) {
        document.security.zookeeper_tls = true;
        if (document.zookeeper.version.empty()) {
            document.zookeeper.version = kZooKeeperWithTls;
        }
    }
    if (!has_authorizer(document)) {
        document.authorization = denying_authorization(!has_foreign_names(document));
    }
}

}  // namespace

std::string_view to_string(SecurityMode mode) {
    return mode == SecurityMode::strict ? "strict" : mode == SecurityMode::open ? "open" : "";
}

SecurityMode parse_security_mode(std::string_view word) {
    return word == "strict" ? SecurityMode::strict
           : word == "open" ? SecurityMode::open
                            : SecurityMode::unset;
}

bool has_current_defaults(const Document& document) {
    return !document.created.defaults.empty();
}

Listener secured(Listener listener) {
    listener.tls = true;
    if (listener.authentication.empty() && listener.more_mechanisms.empty()) {
        listener.authentication = "scram-sha-512";
        listener.more_mechanisms = {"plain"};  // Old librdkafka versions fail at SCRAM.
    }
    return listener;
}

Document as_new_cluster(Document wanted, Reach reach) {
    if (reach == Reach::network && wanted.mode == SecurityMode::unset) {
        wanted.mode = SecurityMode::strict;
    }
    if (reach != Reach::unknown) {
        wanted.created =
            wanted.mode == SecurityMode::strict ? Creation{} : clients_like_strictest(wanted.kafka);
        wanted.created.defaults = kCurrentDefaults;
    }
    return with_implied_security(std::move(wanted));
}

Document as_change_of(const Document& accepted, Document wanted) {
    wanted.created = accepted.created;
    if (wanted.mode == SecurityMode::unset && accepted.mode == SecurityMode::strict) {
        wanted.mode = SecurityMode::strict;
    }
    if (wanted.mode == SecurityMode::strict && has_zookeeper(wanted) &&
        accepted.security.zookeeper_tls && wanted.zookeeper.version.empty()) {
        wanted.zookeeper.version = accepted.zookeeper.version;
    }
    // A key that is left out neither creates a super user nor locks the administrator out.
    if (wanted.mode == SecurityMode::strict && !has_authorizer(wanted) &&
        has_authorizer(accepted)) {
        wanted.authorization = denying_authorization(is_administrator_super_user(accepted));
    }
    return with_implied_security(std::move(wanted));
}

Document with_implied_security(Document wanted) {
    const bool is_strict = wanted.mode == SecurityMode::strict;
    // It comes last, so that the other listeners keep their numbers in messages.
    if (auto clients = clients_as_created(wanted);
        !lists_clients(wanted.kafka) &&
        (is_strict || clients.tls || !clients.authentication.empty())) {
        wanted.kafka.listeners.push_back(std::move(clients));
    }
    if (is_strict) {
        make_strict(wanted);
    }
    return wanted;
}

Document with_administrator(Document wanted) {
    auto& declared = wanted.declared;
    if (wanted.mode != SecurityMode::strict || !is_administrator_super_user(wanted) ||
        std::ranges::count(declared.users, std::string(kAdministrator), &DeclaredUser::name) > 0) {
        return wanted;
    }
    for (const auto listener : {kClients, std::string_view()}) {
        if (DeclaredUser user{.name = kAdministrator, .listener = std::string(listener)};
            listener_of_user(wanted, user)) {
            declared.users.push_back(std::move(user));
            declared.is_given = true;
            break;
        }
    }
    return wanted;
}

Document with_administrator_adjusted(const Document& present, Document wanted) {
    const bool is_given = wanted.declared.is_given;
    const auto removed = std::erase_if(wanted.declared.users, [&](const DeclaredUser& user) {
        return user == DeclaredUser{.name = kAdministrator, .listener = user.listener} &&
               !listener_of_user(wanted, user);
    });
    if (removed > 0 || present.mode != SecurityMode::strict) {
        wanted = with_administrator(std::move(wanted));
    }
    wanted.declared.is_given = is_given;
    return wanted;
}

bool exposes_administrator(const Document& from, const Document& to) {
    return to.mode == SecurityMode::strict && is_administrator_super_user(from) &&
           is_administrator_super_user(to) && has_foreign_names(to) && !has_foreign_names(from);
}

std::vector<Problem> strict_contradictions(const yaml::Node& root, const Document& written) {
    std::vector<Problem> problems;
    const auto refuse = [&](std::string key, std::string_view rule) {
        problems.push_back(
            {.key = std::move(key),
             .message = fmt::format("{} under `security: strict`, which a new cluster on hosts or "
                                    "in Kubernetes has by default",
                                    rule),
             .hint = "remove this key, or add `security: open` at the top level"});
    };
    const auto child = [](const yaml::Node* node, std::string_view key) {
        return node == nullptr ? nullptr : node->find(key);
    };
    const auto& listeners = written.kafka.listeners;
    const auto* const list = child(root.find("kafka"), "listeners");
    for (std::size_t i = 0; list != nullptr && i < std::min(list->items.size(), listeners.size());
         ++i) {
        if (!listeners[i].tls && list->items[i].find("tls") != nullptr) {
            refuse(fmt::format("kafka.listeners[{}].tls", i), "every listener has TLS");
        }
        if (listeners[i].authentication.empty() &&
            list->items[i].find("authentication") != nullptr) {
            refuse(fmt::format("kafka.listeners[{}].authentication", i),
                   "every listener requires a login");
        }
    }
    if (!written.security.replication_tls && child(root.find("tls"), "replication") != nullptr) {
        refuse("tls.replication", "brokers use TLS between each other");
    }
    if (!written.security.zookeeper_tls && has_zookeeper(written) &&
        child(root.find("tls"), "zookeeper") != nullptr) {
        refuse("tls.zookeeper", "ZooKeeper requires TLS and a login");
    }
    constexpr const char* kDenies = "the authorizer denies whatever no ACL allows";
    if (written.authorization.allow_everyone) {
        refuse("authorization.allowEveryoneIfNoAclFound", kDenies);
    }
    if (const auto own = written.kafka.config.find("allow.everyone.if.no.acl.found");
        own != written.kafka.config.end() && canonical_setting(own->second) != "false") {
        refuse("kafka.config." + own->first, kDenies);
    }
    return problems;
}

std::vector<std::string> unintended_openings(const Document& document, Reach reach) {
    std::vector<std::string> openings;
    if (document.mode != SecurityMode::unset) {
        return openings;
    }
    auto listeners = further_listeners(document.kafka);
    listeners.insert(listeners.begin(), clients_listener(document.kafka));
    for (const auto& listener : listeners) {
        if (listener.authentication.empty() &&
            (reach == Reach::network || listener.type != "internal")) {
            openings.push_back(
                fmt::format("the listener {} (port {})", listener.name, listener.port));
        }
    }
    if (reach == Reach::network && has_zookeeper(document) && !document.security.zookeeper_tls) {
        openings.emplace_back("ZooKeeper");
    }
    return openings;
}

}  // namespace ballast::document
