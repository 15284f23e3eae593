// Where a node's certificates and keytabs come from when nobody brings files to its machine.
// Another kind of store is another class, and a row in make_secret_store().
#pragma once

#include <openssl/crypto.h>

#include <boost/asio/awaitable.hpp>
#include <boost/asio/thread_pool.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "agent/secrets/wanted_secrets.hpp"
#include "common/base/clock.hpp"
#include "common/base/result.hpp"
#include "common/document/document.hpp"

namespace ballast::agent {

// Content by name, wiped at its end.
struct SecretFiles {
    std::map<std::string, std::string> content;

    SecretFiles() = default;
    SecretFiles(SecretFiles&&) = default;
    SecretFiles& operator=(SecretFiles&& other) noexcept {
        content.swap(other.content);
        return *this;
    }
    ~SecretFiles() {
        for (auto& [name, text] : content) {
            OPENSSL_cleanse(text.data(), text.size());
        }
    }
};

// Used on one thread. Each call ends within a time of its own.
class SecretStore {
  public:
    virtual ~SecretStore() = default;

    // All files of one version: tls.crt, tls.key and ca.crt, or a keytab; and kIssued. Errors say
    // why in one line, without any secret.
    virtual boost::asio::awaitable<Result<SecretFiles>> fetch(WantedSecret wanted) = 0;
    // So that the login of now is still good when it is needed. Errors: as above.
    virtual boost::asio::awaitable<Result<void>> keep_login() = 0;
    // When the token that the store was given expires, if that is soon and it cannot be extended.
    virtual std::optional<WallTime> token_expires_soon() const { return std::nullopt; }
};

// `disk` takes what blocks.
std::unique_ptr<SecretStore> make_secret_store(const document::Document& document,
                                               const std::string& node,
                                               boost::asio::thread_pool& disk, const Clock& clock);

}  // namespace ballast::agent
