// Long lists in messages.
#pragma once

#include <fmt/format.h>

#include <cstddef>
#include <functional>
#include <iterator>
#include <string>

namespace ballast {

// Returns "a, b, c and 2 more", where `most` is 3. `project` gives the text of an element.
template <class Range, class Project = std::identity>
std::string first_few(const Range& range, std::size_t most, Project project = {}) {
    std::string text;
    std::size_t named = 0;
    for (const auto& element : range) {
        if (named == most) {
            return fmt::format("{} and {} more", text, std::size(range) - named);
        }
        text += named++ == 0 ? "" : ", ";
        text += std::invoke(project, element);
    }
    return text;
}

}  // namespace ballast
