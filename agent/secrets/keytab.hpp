// Kerberos keytabs: the keys by which a service knows its clients' tickets. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::agent {

struct KeytabEntry {
    std::string principal;      // "kafka/broker-0.example.org@EXAMPLE.ORG"
    std::uint32_t version = 0;  // of the key, as the KDC counts them
    std::uint16_t type = 0;     // of its encryption
    std::string record;         // as it stands in the file

    bool is_aes() const { return type >= 17 && type <= 20; }
};

// Of a file as `ktutil` and `kadmin` write it, or of its Base64. Errors: invalid.
Result<std::vector<KeytabEntry>> parse_keytab(std::string_view file);

// `newer`, and of `older` the keys of the version before: who has a ticket for one of those is let
// in, too.
std::string merge_keytabs(const std::vector<KeytabEntry>& newer,
                          const std::vector<KeytabEntry>& older);

}  // namespace ballast::agent
