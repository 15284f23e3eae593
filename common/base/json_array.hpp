// JSON values from ranges and optionals.
#pragma once

#include <json/value.h>

#include <functional>
#include <optional>

namespace ballast {

// Has `to_value(element)` for each element. An empty range gives [], and not null.
template <class Range, class ToValue = std::identity>
Json::Value json_array(const Range& range, ToValue to_value = {}) {
    Json::Value array(Json::arrayValue);
    for (const auto& element : range) {
        array.append(std::invoke(to_value, element));
    }
    return array;
}

template <class T>
Json::Value or_null(const std::optional<T>& value) {
    return value ? Json::Value(*value) : Json::Value();
}

}  // namespace ballast
