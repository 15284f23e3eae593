// Certificates and keytabs of a broker's listeners: which ones, and where the node finds them.
// Pure.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/cluster/node_identity.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// In a folder of certificates that were made for this node alone: it has them made anew in time.
constexpr const char* kIssued = "issued";
constexpr const char* kKeytabFile = "keytab";

// The code of a node that waits for one.
constexpr const char* kNotFetched = "SECRETS_NOT_FETCHED";

// What a store of secrets has for the node.
struct WantedSecret {
    std::string key;                 // of the document
    std::string place;               // "pki/sign/kafka"
    std::string field;               // of a keytab; empty: certificates
    std::vector<std::string> names;  // hosts that a certificate names, or principals of a keytab
    std::filesystem::path folder;    // whole versions of it, in memory
    bool may_lack_ca = false;        // no listener verifies client certificates
};
std::vector<WantedSecret> wanted_secrets(const document::Document& document,
                                         const NodeIdentity& identity);
// Below the node's folder for secrets: those of all stores and documents.
constexpr const char* kFetched = "fetched";

// Whether a listener verifies client certificates, for which it needs ca.crt.
bool verifies_clients(const document::Document& document);

// Whoever puts them there.
std::filesystem::path certificates_folder(const document::Document& document,
                                          const NodeIdentity& identity);
std::filesystem::path keytab_file(const document::Document& document, const NodeIdentity& identity);

// Whom clients ask the KDC for, of each listener.
std::vector<std::string> kerberos_principals(const document::Document& document,
                                             const NodeIdentity& identity);

}  // namespace ballast::agent
