// `secrets.vault:`, and what is asked for there.
#include "common/document/vault.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/alphanumeric.hpp"
#include "common/base/text.hpp"
#include "common/document/checks.hpp"
#include "common/document/schema.hpp"
#include "common/net/address.hpp"

namespace ballast::document {
namespace {

constexpr std::string_view kVault = "vault:";

// It goes into a URL: nothing that would have to be encoded, or leads elsewhere.
bool is_vault_path(std::string_view path) {
    const auto parts = split(path, '/');
    return std::ranges::all_of(parts, [](std::string_view part) {
        return !part.empty() && !part.ends_with('.') && is_alphanumeric_or(part, "._-");
    });
}

void check_login(const Vault& vault, Findings& out) {
    if (vault.login != "token" && vault.login != "approle" && vault.login != "kubernetes") {
        out.add("secrets.vault.login",
                fmt::format("'{}' is not a supported Vault auth method", vault.login),
                "use token, approle or kubernetes");
    } else if (vault.login == "kubernetes" && vault.role.empty()) {
        out.add("secrets.vault.role", "is missing",
                "set it to the role of Vault's Kubernetes auth method");
    } else if (vault.login != "kubernetes" && vault.credentials.empty()) {
        out.add("secrets.vault.credentials", "is missing",
                vault.login == "token"
                    ? "set it to the path of a file with the token"
                    : "set it to the path of a directory with the files role-id and secret-id");
    }
    if (!vault.mount.empty() && !is_vault_path(vault.mount)) {
        out.add("secrets.vault.mount", fmt::format("'{}' is not a valid Vault path", vault.mount),
                "use the mount path of the auth method below auth/, like approle");
    }
    check_path("secrets.vault.credentials", vault.credentials, out);
}

}  // namespace

std::vector<std::string> vault_settings(const Document& document) {
    std::vector<std::string> values;
    for (const auto& key : schema()) {
        if (key.path.starts_with("secrets.vault.")) {
            values.push_back(key.value.show(document));
        }
    }
    return values;
}

std::optional<VaultPlace> vault_place(const std::string& value, std::string_view node) {
    if (!value.starts_with(kVault)) {
        return std::nullopt;
    }
    const auto place = path_for(value.substr(kVault.size()), node);
    const auto mark = std::min(place.find('#'), place.size());
    return VaultPlace{.path = place.substr(0, mark),
                      .field = mark == place.size() ? "" : place.substr(mark + 1)};
}

std::optional<VaultAddress> parse_vault_address(std::string_view url) {
    constexpr std::string_view kTls = "https://";
    constexpr std::string_view kClear = "http://";
    const VaultAddress found{.tls = url.starts_with(kTls)};
    if (!found.tls && !url.starts_with(kClear)) {
        return std::nullopt;
    }
    url.remove_prefix(found.tls ? kTls.size() : kClear.size());
    if (url.ends_with('/')) {
        url.remove_suffix(1);
    }
    const auto server = parse_host_and_port(url, found.port);
    if (!server || !(found.tls || server->address == "localhost" || is_loopback(server->address))) {
        return std::nullopt;
    }
    return VaultAddress{.tls = found.tls, .host = server->address, .port = server->port};
}

void check_vault(const Document& document, Findings& out) {
    const auto& security = document.security;
    const auto& vault = security.vault;
    const bool is_set = !join(vault_settings(document), "").empty();
    for (const auto& [key, value] : {std::pair("tls.certificates", security.certificates),
                                     std::pair("kerberos.keytab", security.keytab)}) {
        const auto place = vault_place(value, "kafka-0");
        if (!place) {
            check_path(key, value, out);
            continue;
        }
        const bool has_field = value.contains('#');
        if (!is_vault_path(place->path) || !place->path.contains('/') ||
            (has_field && (place->field.empty() || has_control_character(place->field)))) {
            out.add(key, fmt::format("'{}' is not a valid Vault reference", value),
                    "use vault:MOUNT/PATH, like vault:secret/kafka/{node}");
        } else if (has_field && key == std::string_view("tls.certificates")) {
            out.add(
                key, fmt::format("'{}' names one field, but a certificate needs three", value),
                "remove the part from # on; Ballast reads the fields tls.crt, tls.key and ca.crt");
        } else if (!is_set) {
            out.add("secrets.vault.address", fmt::format("is missing, but {} refers to Vault", key),
                    "add secrets: {vault: {address: \"https://vault.example.org:8200\", ...}}");
        }
    }
    if (!is_set) {
        return;
    }
    if (!parse_vault_address(vault.address)) {
        out.add("secrets.vault.address",
                fmt::format("'{}' is not a valid Vault address", vault.address),
                "use a URL like https://vault.example.org:8200; http:// is allowed only for a "
                "loopback address");
    }
    if (!vault.name_space.empty() && !is_vault_path(vault.name_space)) {
        out.add("secrets.vault.namespace",
                fmt::format("'{}' is not a valid Vault namespace", vault.name_space),
                "use a namespace like teams/kafka");
    }
    check_path("secrets.vault.ca", vault.ca, out);
    check_login(vault, out);
}

}  // namespace ballast::document
