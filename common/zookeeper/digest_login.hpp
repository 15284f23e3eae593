// The client's part of SASL's DIGEST-MD5 (RFC 2831), as ZooKeeper's servers ask for it. Pure. It
// hides no password from who can guess it, so it needs TLS and a random one.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast::zookeeper {

struct DigestLogin {
    std::string_view user;
    std::string_view password;
    std::string_view client_nonce;  // random, another one for each login
};

// What a server's challenge is answered with. Errors: invalid (code BAD_FRAME).
Result<std::string> answer_challenge(std::string_view challenge, const DigestLogin& login);

}  // namespace ballast::zookeeper
