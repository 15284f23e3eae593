// The client's side of SCRAM (RFC 5802), as Kafka implements it. Pure.
#pragma once

#include <string>
#include "common/base/result.hpp"

namespace ballast::kafka {

struct ScramLogin {
    bool is_sha512 = true;
    std::string user;
    std::string password;
    std::string nonce;
    bool is_delegation_token = false;
};

struct ScramProof {
    std::string message;
    std::string expected_answer;  // It proves that the server knows the password too.
};

std::string scram_first_message(const ScramLogin& login);
// Errors: invalid.
Result<ScramProof> answer_scram_challenge(const ScramLogin& login, std::string_view challenge);

}  // namespace ballast::kafka
