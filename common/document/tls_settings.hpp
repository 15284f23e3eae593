// Whether the cipher suites and protocols in `kafka.config` allow a TLS handshake at all.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/document/document.hpp"

namespace ballast::document {

// Of a listener's certificate. Ballast's own CA issues EC keys.
enum class KeyAlgorithm : std::uint8_t { unknown, ec, rsa };

struct HandshakeProblem {
    std::string key;  // of `kafka.config`
    std::string message;
    std::string hint;
};

// Empty if a handshake is possible, or if that depends on something that is not known here.
std::optional<HandshakeProblem> handshake_problem(const Kafka& kafka, std::string_view listener,
                                                  KeyAlgorithm algorithm);

}  // namespace ballast::document
