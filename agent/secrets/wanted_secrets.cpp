#include "agent/secrets/wanted_secrets.hpp"

#include <algorithm>

#include "agent/config/listener_security.hpp"
#include "common/base/bytes.hpp"
#include "common/base/text.hpp"
#include "common/document/listeners.hpp"
#include "common/document/vault.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;
using document::Document;
using document::Listener;

// Those of the node's listeners that clients know it by.
std::vector<std::string> hosts_of(const Document& document, const NodeIdentity& identity,
                                  bool (*counts)(const Listener&)) {
    std::vector<std::string> hosts;
    if (identity.role != Role::kafka) {
        return hosts;
    }
    for (const auto& listener : document.kafka.listeners) {
        const auto told = advertised_endpoint(listener, identity.address, identity.id);
        if (counts(listener) && told && std::ranges::find(hosts, told->host) == hosts.end()) {
            hosts.push_back(told->host);
        }
    }
    return hosts;
}

// Another store, place or name is another secret: one that the next document wants is there before
// the broker restarts for it.
fs::path folder_of(const Document& document, const NodeIdentity& identity,
                   const WantedSecret& wanted) {
    std::string text = wanted.place + "\n" + wanted.field + "\n" + join(wanted.names, "\n");
    for (const auto& value : document::vault_settings(document)) {
        text += "\n" + value;
    }
    return identity.secrets_dir / kFetched / sha256_hex(text).substr(0, 16);
}

void want(const Document& document, const NodeIdentity& identity, const std::string& value,
          WantedSecret wanted, std::vector<WantedSecret>& out) {
    if (const auto place = document::vault_place(value, identity.name);
        place && !wanted.names.empty()) {
        wanted.place = place->path;
        wanted.field = place->field.empty() ? wanted.field : place->field;
        wanted.folder = folder_of(document, identity, wanted);
        out.push_back(std::move(wanted));
    }
}

fs::path path_of(const Document& document, const NodeIdentity& identity, const std::string& value,
                 std::string_view key) {
    for (const auto& wanted : wanted_secrets(document, identity)) {
        if (wanted.key == key) {
            return wanted.folder;
        }
    }
    return document::path_for(value, identity.name);
}

}  // namespace

std::vector<std::string> kerberos_principals(const Document& document,
                                             const NodeIdentity& identity) {
    auto hosts =
        hosts_of(document, identity, [](const Listener& one) { return accepts(one, "kerberos"); });
    std::ranges::transform(hosts, hosts.begin(), [&](const std::string& host) {
        return kerberos_principal(document, host);
    });
    return hosts;
}

std::vector<WantedSecret> wanted_secrets(const Document& document, const NodeIdentity& identity) {
    std::vector<WantedSecret> out;
    const auto& security = document.security;
    auto hosts = hosts_of(document, identity,
                          [](const Listener& one) { return one.tls && one.certificates.empty(); });
    if (hosts.empty()) {  // The truststore still comes from there.
        hosts = hosts_of(document, identity, [](const Listener& one) { return one.tls; });
    }
    want(document, identity, security.certificates,
         {.key = "tls.certificates",
          .names = std::move(hosts),
          .may_lack_ca = !verifies_clients(document)},
         out);
    want(document, identity, security.keytab,
         {.key = "kerberos.keytab",
          .field = kKeytabFile,
          .names = kerberos_principals(document, identity)},
         out);
    return out;
}

bool verifies_clients(const Document& document) {
    return std::ranges::any_of(document.kafka.listeners,
                               [](const Listener& one) { return one.authentication == "mtls"; });
}

fs::path certificates_folder(const Document& document, const NodeIdentity& identity) {
    return path_of(document, identity, document.security.certificates, "tls.certificates");
}

fs::path keytab_file(const Document& document, const NodeIdentity& identity) {
    const auto found = path_of(document, identity, document.security.keytab, "kerberos.keytab");
    return document::vault_place(document.security.keytab, {}) ? found / kKeytabFile : found;
}

}  // namespace ballast::agent
