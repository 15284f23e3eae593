// Encrypts a text that contains secrets, for a store that more people may read than the key.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace ballast {

// AES-256-GCM with a random nonce, as one line of ASCII. `secret` must be random, not a passphrase.
std::string seal_text(std::string_view text, std::string_view secret);

bool is_sealed_text(std::string_view text);

// Empty if the text was sealed with another secret, or is damaged.
std::optional<std::string> unseal_text(std::string_view sealed, std::string_view secret);

}  // namespace ballast
