// Hashes, random bytes and text forms of bytes (OpenSSL underneath).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ballast {

// The number in at most 8 bytes, of which the first is the most significant.
std::uint64_t from_big_endian(std::string_view bytes);
std::string to_hex(std::string_view bytes);
// Decodes %XX. The result is empty if a '%' is not followed by two hexadecimal digits.
std::optional<std::string> percent_decoded(std::string_view text);
std::string sha256(std::string_view bytes);
// Lower-case hexadecimal, 64 characters.
std::string sha256_hex(std::string_view bytes);
// Cryptographically random.
std::string random_bytes(std::size_t count);
// Likewise, as 2 * `bytes` hexadecimal digits.
std::string random_hex(std::size_t bytes);
// In [0, 1), for jitter.
double random_fraction();

}  // namespace ballast
