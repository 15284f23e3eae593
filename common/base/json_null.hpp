#pragma once

#include <fmt/format.h>
#include <json/value.h>

#include <string>
#include <string_view>

#include "common/base/result.hpp"

namespace ballast {

inline bool is_null_member(const Json::Value& object, const std::string& key) {
    return object.isObject() && object.isMember(key) && object[key].isNull();
}

// JsonView reads null as omitted, but a script also sends null when it fails to compute a value.
// Use this for a member whose omission widens a change. `pointer` is the place of `object`.
inline Result<void> refuse_null(const Json::Value& object, const std::string& key,
                                std::string_view pointer = {}) {
    if (is_null_member(object, key)) {
        return fail(ErrorKind::invalid,
                    fmt::format("{}/{}: must not be null; give a value", pointer, key));
    }
    return {};
}

inline Result<void> refuse_nulls(const Json::Value& object) {
    for (const auto& key : object.getMemberNames()) {
        TRY_VOID(refuse_null(object, key));
    }
    return {};
}

}  // namespace ballast
