// Certificates and keytabs that a store of secrets has: "vault:PATH#FIELD" where else a path on the
// node's machine stands.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/document/document.hpp"

namespace ballast::document {

struct VaultPlace {
    std::string path;   // "secret/kafka/kafka-0", "pki/sign/kafka"
    std::string field;  // of the secret there; empty: none is named
};
// Empty: it is a path on the machine. `node` is put in the place of {node}.
std::optional<VaultPlace> vault_place(const std::string& value, std::string_view node);

struct VaultAddress {
    bool tls = true;
    std::string host;
    std::uint16_t port = 8200;
};
// "https://vault.example.org:8200". In clear only where nobody off this machine hears it. Empty: it
// is none.
std::optional<VaultAddress> parse_vault_address(std::string_view url);

// The value of each key below `secrets.vault`. It is empty for a key that is not set.
std::vector<std::string> vault_settings(const Document& document);

}  // namespace ballast::document
