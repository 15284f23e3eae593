// Reads keystores and truststores in the formats JKS and PKCS#12.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "common/tls/handles.hpp"

namespace ballast::tls {

struct JavaStore {
    Key key;                           // empty in a truststore
    std::vector<Certificate> chain;    // of the key, its own certificate first
    std::vector<Certificate> trusted;  // all other certificates
};

struct StorePasswords {
    std::optional<std::string> store;  // without it, the integrity of the file is not checked
    std::optional<std::string> key;    // the default is the store's
    bool opens_keys = true;  // If it is false, every certificate is returned as a trusted one.
};

// The content decides on the format, because a file named *.jks is often PKCS#12. Errors: invalid,
// with a message that continues a sentence after the file's name.
Result<JavaStore> read_java_store(std::string_view content, const StorePasswords& passwords);

struct KeyEntry {
    Key key;
    std::vector<Certificate> chain;  // its own certificate first
};

struct StoreEntries {
    std::vector<KeyEntry> keys;
    std::vector<Certificate> trusted;  // These are in no key's chain.
};

// As read_java_store(), for a client's store, which may have several keys.
Result<StoreEntries> read_store_entries(std::string_view content, const StorePasswords& passwords);

// Makes the ciphers available with which Java 8 and older versions of OpenSSL encrypt their files.
void load_legacy_ciphers();

}  // namespace ballast::tls
