// What a server asks another authority for: the certificate of a key that stays here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::tls {

enum class KeyKind : std::uint8_t { ec, rsa };

struct SigningRequest {
    std::string text;  // PKCS#10 in PEM
    std::string key;   // PKCS#8 in PEM, a new one; wiped by whoever has it last
};

// `hosts`: IP addresses and names, the first one is the certificate's own. An RSA key takes some
// tenths of a second. The key has at least `least_bits`, and never less than RSA 2048 or P-256.
// Errors: invalid (a host that is none, or a key larger than RSA 8192 or P-521), internal.
Result<SigningRequest> make_signing_request(const std::vector<std::string>& hosts, KeyKind kind,
                                            int least_bits = 0);

// The same for a private key that exists, in PEM.
Result<std::string> signing_request_for(const std::vector<std::string>& hosts,
                                        std::string_view key);

// The value of subjectAltName in OpenSSL's syntax: "IP:127.0.0.1,DNS:a". Errors: invalid.
Result<std::string> alternative_names(const std::vector<std::string>& addresses);

}  // namespace ballast::tls
