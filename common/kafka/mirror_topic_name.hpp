// The topics in which mirrors keep their state.
#pragma once

#include <string_view>

namespace ballast::kafka {

inline constexpr std::string_view kMirrorTopics = "__ballast_mirror.";  // It is their prefix.

}  // namespace ballast::kafka
