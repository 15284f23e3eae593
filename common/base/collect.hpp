// Collects `project(element)` for each element of a range. libstdc++ 12 has no std::ranges::to.
#pragma once

#include <functional>
#include <set>
#include <type_traits>
#include <vector>

namespace ballast {

template <class Range, class Project = std::identity>
auto to_vector(const Range& range, Project project = {}) {
    std::vector<std::decay_t<decltype(std::invoke(project, *range.begin()))>> all;
    for (const auto& element : range) {
        all.push_back(std::invoke(project, element));
    }
    return all;
}

template <class Range, class Project>
auto to_set(const Range& range, Project project) {
    std::set<std::decay_t<decltype(std::invoke(project, *range.begin()))>> all;
    for (const auto& element : range) {
        all.insert(std::invoke(project, element));
    }
    return all;
}

// Takes only the elements for which `keep(element)` is true.
template <class Range, class Keep, class Project = std::identity>
auto to_vector_if(const Range& range, Keep keep, Project project = {}) {
    std::vector<std::decay_t<decltype(std::invoke(project, *range.begin()))>> all;
    for (const auto& element : range) {
        if (std::invoke(keep, element)) {
            all.push_back(std::invoke(project, element));
        }
    }
    return all;
}

}  // namespace ballast
