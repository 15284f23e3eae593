#include "agent/node/jvm_environment.hpp"

#include <algorithm>

#include "common/base/text.hpp"

namespace ballast::agent {
namespace {

// The first of these that is set and not empty counts (setlocale(3)).
bool knows_utf8(const std::map<std::string, std::string>& own) {
    for (const auto* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
        if (const auto at = own.find(name); at != own.end() && !at->second.empty()) {
            const auto locale = to_lower(at->second);
            return locale.contains("utf-8") || locale.contains("utf8");
        }
    }
    return false;
}

bool has_more_than_ascii(const std::filesystem::path& path) {
    return std::ranges::any_of(path.string(), [](char byte) { return (byte & 0x80) != 0; });
}

}  // namespace

std::vector<std::string> jvm_environment(const std::map<std::string, std::string>& own,
                                         const std::vector<std::filesystem::path>& data) {
    const bool wants_utf8 = std::ranges::any_of(data, has_more_than_ascii) && !knows_utf8(own);
    std::vector<std::string> out;
    // Secrets have no business in a JVM's environment.
    for (const auto* name : {"PATH", "HOME", "USER", "LANG", "LC_ALL", "LC_CTYPE", "TZ", "TMPDIR",
                             "LD_LIBRARY_PATH", "JAVA_TOOL_OPTIONS"}) {
        const auto at = own.find(name);
        if (at != own.end() && !(wants_utf8 && at->first == "LC_ALL")) {
            out.push_back(at->first + "=" + at->second);
        }
    }
    if (wants_utf8) {
        out.emplace_back("LC_ALL=C.UTF-8");
    }
    return out;
}

}  // namespace ballast::agent
