// Reads offsets, partition numbers and timestamps from a request.
#pragma once

#include "common/base/json.hpp"

namespace ballast {

// Kafka gives negative offsets special meanings, so they are invalid.
inline Result<std::int64_t> non_negative(const JsonView& body, const char* key) {
    TRY(const auto number, body.integer(key));
    if (number < 0) {
        return fail(ErrorKind::invalid, std::string(key) + " must not be negative");
    }
    return number;
}

inline Result<std::int64_t> non_negative_or(const JsonView& body, const char* key,
                                            std::int64_t fallback) {
    return body.has(key) ? non_negative(body, key) : fallback;
}

}  // namespace ballast
