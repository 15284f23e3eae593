// Integer members that have limits.
#pragma once

#include <json/value.h>

#include <optional>

namespace ballast {

// Returns nothing unless the value is an integer from `least` to `most`.
// As in JSON Schema, 2.0 is an integer too.
inline std::optional<int> integer_within(const Json::Value& value, int least, int most) {
    if (!value.isInt() || value.asInt() < least || value.asInt() > most) {
        return std::nullopt;
    }
    return value.asInt();
}

}  // namespace ballast
