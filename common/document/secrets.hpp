// The one rule for what is a secret in a configuration. Everything that prints one uses it.
#pragma once

#include <string>
#include <string_view>

#include "common/document/document.hpp"

namespace ballast::document {

constexpr std::string_view kSecretShown = "(a secret)";

// By the name of a key, a system property or an environment variable, in any spelling:
// azure.account.key, AccountKey, AZURE_ACCOUNT_KEY.
bool is_secret(std::string_view name);

// Any text without the credentials in it: the user and password of a URL, and everything from the
// value of a secret NAME=VALUE pair or from a PEM private key to the end of the text. Options and
// lines of a properties file are such texts: "-Dstore.password=(a secret)". A reference to a secret
// (${dir:...}) stays.
std::string without_secret(std::string text);

// The value of a key as it may be printed.
std::string shown_value(std::string_view key, std::string_view value);

// The document as it may be printed.
Document without_secrets(Document document);

// The keys whose values contain a literal secret.
std::vector<std::string> literal_secrets(const Document& document);

}  // namespace ballast::document
