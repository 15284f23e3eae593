// A client.properties file, in the style of the Java client or of librdkafka. Pure.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include "common/base/result.hpp"

namespace ballast::kafka {

class ClientProperties {
  public:
    // The text is UTF-8, unless a byte order mark says UTF-16. Relative paths are resolved in
    // `directory`. Errors: invalid. No error contains a secret.
    static Result<ClientProperties> parse(std::string_view text, std::string file,
                                          std::filesystem::path directory);

    // The value of the first key that is set. The options within sasl.jaas.config and
    // sasl.oauthbearer.config have keys like "login:username".
    std::optional<std::string> find(std::initializer_list<const char*> keys) const;
    std::string text(std::initializer_list<const char*> keys) const {
        return find(keys).value_or("");
    }
    // Empty if no key is set.
    std::filesystem::path path(std::initializer_list<const char*> keys) const;

    // The values whose keys start with the prefix, by the rest of their keys.
    std::map<std::string, std::string> with_prefix(const std::string& prefix) const;
    // The TLS settings of the OAuth token endpoint, under the keys that are usual for brokers.
    ClientProperties for_token_endpoint() const;

    // False if the file has a key that only librdkafka knows.
    bool is_java_style() const;
    // Whether ssl.key.password or ssl.keystore.password is written with a backslash.
    bool has_escaped_key_password() const { return has_escaped_key_password_; }
    bool uses_tls() const { return protocol_.ends_with("SSL"); }
    // In upper case; empty without SASL.
    const std::string& mechanism() const { return mechanism_; }

    // An error that names the file, the line and the key.
    std::unexpected<Error> wrong(const std::string& key, std::string_view why) const;

  private:
    std::string file_;
    std::filesystem::path directory_;
    std::map<std::string, std::string> values_;
    std::map<std::string, int, std::less<>> lines_;
    std::map<std::string, std::string> original_keys_;  // for errors of for_token_endpoint()
    std::string protocol_;
    std::string mechanism_;
    bool has_escaped_key_password_ = false;

    Result<void> read_values(std::string_view content);
    Result<void> read_login_options(const char* key);
    Result<void> check_login();
    Result<void> check_supported() const;
    Result<void> check_encoding(const ClientProperties& as_java_reads) const;
};

}  // namespace ballast::kafka
