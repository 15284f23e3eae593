#include "common/document/secrets.hpp"

#include <algorithm>
#include <array>

#include "common/base/collect.hpp"
#include "common/base/text.hpp"

namespace ballast::document {
namespace {

// Anywhere in a name, in lower case and without separators.
constexpr std::array<std::string_view, 23> kSecretParts{
    "password",         "passwd",        "passphrase",     "secret",     "jaas",
    "credential",       "superdigest",   "accountkey",     "accesskey",  "apikey",
    "privatekey",       "encryptionkey", "masterkey",      "sharedkey",  "keystorekey",
    "connectionstring", "customerkey",   "signingkey",     "storagekey", "licensekey",
    "azuresas",         "authuserinfo",  "accesssignature"};
// Likewise, at its end.
constexpr std::array<std::string_view, 4> kSecretEndings{"token", "pwd", "authorization", "cookie"};
// The last of several words: "sse.key", but not the "key" of a record.
constexpr std::array<std::string_view, 4> kSecretLastWords{"key", "sas", "pass", "license"};
// These describe a secret and are none: password.encoder.iterations.
constexpr std::array<std::string_view, 5> kPlainLastWords{"ms", "iterations", "length", "algorithm",
                                                          "class"};
constexpr std::string_view kWordSeparators = "._-";
constexpr std::string_view kEndsOfUrl = " \t\r\n\"'";

bool is_name_character(char c) {
    return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           kWordSeparators.contains(c);
}

// The whole value is ${dir:FOLDER:FILE}.
bool is_secret_reference(std::string_view value) {
    return value.starts_with("${") && value.contains(':') && value.find('}') == value.size() - 1;
}

// Where the password ends in what follows "://"; npos where the URL has none.
std::size_t end_of_url_login(std::string_view rest, bool is_http) {
    rest = rest.substr(0, std::min(rest.find_first_of(kEndsOfUrl), rest.find("://")));
    const auto authority = rest.substr(0, rest.find('/'));
    const auto colon = authority.find(':');
    if (const auto at = authority.rfind('@'); at != std::string_view::npos) {
        // With HTTP a token may stand alone; abfss://container@account has no secret.
        return colon < at || is_http ? at : std::string_view::npos;
    }
    if (colon == std::string_view::npos || authority.starts_with('[')) {
        return std::string_view::npos;
    }
    // An AWS secret key may contain '/'. A port has only digits.
    const auto port =
        authority.substr(colon + 1, authority.find_first_of(",;?", colon) - colon - 1);
    return !port.empty() && std::ranges::all_of(port, is_digit) ? std::string_view::npos
                                                                : rest.rfind('@');
}

void hide_url_logins(std::string& text) {
    constexpr std::string_view kScheme = "://";
    for (auto at = text.find(kScheme); at != std::string::npos; at = text.find(kScheme, at + 1)) {
        const auto before = std::string_view(text).substr(0, at);
        const auto begin = at + kScheme.size();
        const auto length = end_of_url_login(std::string_view(text).substr(begin),
                                             before.ends_with("http") || before.ends_with("https"));
        if (length != std::string_view::npos) {
            text.replace(begin, length, kSecretShown);
        }
    }
}

// Whether the '=' or ':' at `at` stands between the name of a secret and its value.
bool introduces_secret(std::string_view text, std::size_t at) {
    auto before = text.substr(0, at);
    const auto value = text.substr(at + 1);
    // Kafka logs its configuration as "name = value".
    if (text[at] == '=' && before.ends_with(' ')) {
        if (trim(value) == "null" || trim(value) == "[hidden]") {
            return false;
        }
        before.remove_suffix(1);
    }
    const bool is_quoted = before.ends_with('"') || before.ends_with('\'');
    before.remove_suffix(is_quoted ? 1 : 0);
    while (is_quoted && before.ends_with('\\')) {  // JSON inside a quoted text
        before.remove_suffix(1);
    }
    auto begin = before.size();
    while (begin > 0 && is_name_character(before[begin - 1])) {
        --begin;
    }
    const auto name = before.substr(begin);
    // A ':' counts in JSON and in an HTTP header, but not in "secret-store:8200".
    if (text[at] == ':' && !is_quoted && to_lower(name) != "authorization") {
        return false;
    }
    // Kafka logs the type of a request as "apiKey=FETCH,".
    const auto after_type = value.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_");
    if (name == "apiKey" && after_type != std::string_view::npos && value[after_type] == ',') {
        return false;
    }
    // A system property may have any character in its name.
    const bool is_property = text.starts_with("-D") && at == text.find('=');
    // An Azure SAS token has its signature in "sig".
    return (name == "sig" || is_secret(is_property ? before : name)) && !is_secret_reference(value);
}

std::size_t begin_of_secret(std::string_view text) {
    const auto pem = text.find("-----BEGIN");
    const auto key = pem != std::string_view::npos && text.substr(pem).contains("PRIVATE KEY")
                         ? pem
                         : std::string_view::npos;
    if (!text.contains('=') && !text.contains(':')) {
        return key;
    }
    for (auto at = text.find_first_of("=:"); at < key; at = text.find_first_of("=:", at + 1)) {
        if (introduces_secret(text, at)) {
            return at + (text.substr(at + 1).starts_with(' ') ? 2 : 1);
        }
    }
    return key;
}

}  // namespace

bool is_secret(std::string_view name) {
    const auto lower = to_lower(name);
    if (const auto last = lower.find_last_of(kWordSeparators); last != std::string::npos) {
        const auto word = std::string_view(lower).substr(last + 1);
        if (std::ranges::find(kPlainLastWords, word) != kPlainLastWords.end()) {
            return false;
        }
        if (std::ranges::find(kSecretLastWords, word) != kSecretLastWords.end()) {
            return true;
        }
    }
    auto joined = lower;
    std::erase_if(joined, [](char c) { return kWordSeparators.contains(c); });
    return std::ranges::any_of(kSecretParts, [&](auto part) { return joined.contains(part); }) ||
           std::ranges::any_of(kSecretEndings, [&](auto end) { return joined.ends_with(end); });
}

std::string without_secret(std::string text) {
    hide_url_logins(text);
    if (const auto begin = begin_of_secret(text); begin != std::string::npos) {
        text.replace(begin, std::string::npos, kSecretShown);
    }
    return text;
}

std::string shown_value(std::string_view key, std::string_view value) {
    // A JAAS entry without options names only a class.
    const bool is_bare_jaas =
        key.ends_with("jaas.config") && value.ends_with(" required;") && !value.contains('=');
    return is_secret(key) && !is_bare_jaas && !is_secret_reference(value)
               ? std::string(kSecretShown)
               : without_secret(std::string(value));
}

Document without_secrets(Document document) {
    for (auto* jvm : {&document.kafka.jvm, &document.zookeeper.jvm, &document.controllers.jvm}) {
        std::ranges::transform(jvm->options, jvm->options.begin(), without_secret);
    }
    for (auto* config : {&document.kafka.config, &document.zookeeper.config}) {
        for (auto& [key, value] : *config) {
            value = shown_value(key, value);
        }
    }
    auto& security = document.security;
    for (auto* url : {&security.oauth_keys, &security.oauth_issuer, &security.vault.address}) {
        *url = without_secret(*url);
    }
    return document;
}

std::vector<std::string> literal_secrets(const Document& document) {
    return to_vector(changes(without_secrets(document), document), &Change::key);
}

}  // namespace ballast::document
