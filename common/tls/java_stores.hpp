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
    std::optional<std::string> store;  // without it, the integrity of a JKS file is not checked
    std::optional<std::string> key;    // JKS only; the default is the store's
};

// The content decides on the format, because a file named *.jks is often PKCS#12. Errors: invalid,
// with a message that continues a sentence after the file's name.
Result<JavaStore> read_java_store(std::string_view content, const StorePasswords& passwords);

}  // namespace ballast::tls
