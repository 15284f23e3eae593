// Hashes, random bytes and text forms of bytes (OpenSSL underneath).
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace ballast {

std::string to_hex(std::string_view bytes);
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
