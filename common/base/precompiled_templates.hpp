// Instantiates common templates in the precompiled headers, so that each source does not do it
// again. Nothing calls this function.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace ballast::precompiled {

template <class T>
void use_value(T value) {
    T copy = value;
    T moved = std::move(copy);
    copy = moved;
    moved = std::move(copy);
}

template <class T>
void use_result(T value) {
    use_value<std::optional<T>>(value);
    use_value<Result<T>>(value);
    use_value<Result<T>>(fail(ErrorKind::internal, ""));
}

template <class T>
void use_containers(T value) {
    std::vector<T> list{value, value};
    list.push_back(value);
    list.push_back(T(value));
    list.insert(list.end(), {value});
    const std::vector<T> other(list.begin(), list.end());
    list.insert(list.end(), other.begin(), other.end());
    list.resize(list == other ? 0 : 1);
    list.reserve(1);
    std::ranges::sort(list);
    std::erase(list, *std::ranges::find(other, value));
    std::set<T> set{value};
    set.insert(value);
    set.insert(T(value));
    set.erase(*set.find(value));
    std::map<T, std::string> map{{value, ""}};
    map[value] = map[T(value)] = map.at(value);
    map.erase(map.find(value));
    use_value(set);
    use_value(map);
    use_result(list);
    use_result(value);
    static_cast<void>(fmt::format("{} {}", value, fmt::join(list, "")));
}

inline void use_templates(const std::string& text, std::string_view view) {
    use_containers(text);
    use_containers(std::int32_t{});
    use_containers(std::int64_t{});
    use_result(true);
    use_result(std::size_t{});
    use_result(std::filesystem::path(text) / view / "");
    use_value(Result<void>{});
    use_value<Result<void>>(fail(ErrorKind::internal, ""));
    use_value(std::vector<std::string_view>{view});
    use_value(std::vector<std::filesystem::path>{text});
    use_value(std::function<void()>{});
    static_cast<void>(fmt::format("{} {} {} {} {}", view, text.c_str(), text.size(), 0.0, ' '));
}

}  // namespace ballast::precompiled
