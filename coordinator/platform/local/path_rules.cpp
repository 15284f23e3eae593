#include "coordinator/platform/local/path_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "common/base/text.hpp"
#include "common/base/utf8.hpp"

namespace ballast {
namespace {

struct Unfit {
    std::string_view text;
    std::string_view reason;
};

// The JVM's placeholders are those of -Xlog (JDK 17 to 25), which has no escape for them.
constexpr std::array kUnfit{
    Unfit{",", "a broker would read it as two log directories"},
    Unfit{"${", "a broker would expand it as a variable"},
    Unfit{"%p", "the JVM would replace it with its process ID"},
    Unfit{"%t", "the JVM would replace it with a timestamp"},
    Unfit{"%hn", "the JVM would replace it with the hostname"},
    Unfit{"\"", "it cannot be used in the JVM's GC log option"},
    Unfit{"\\", "ZooKeeper would drop it when it rewrites zoo.cfg"},
};

}  // namespace

std::string path_problem(const std::filesystem::path& path) {
    const auto& text = path.native();
    for (const auto& [unfit, reason] : kUnfit) {
        if (text.contains(unfit)) {
            return fmt::format("'{}' in its path: {}", unfit, reason);
        }
    }
    const auto is_control = [](char c) { return (c >= 0 && c < 0x20) || c == 0x7F; };
    if (std::ranges::any_of(text, is_control)) {
        return "a control character in its path: it would break a line in a configuration file";
    }
    if (!is_valid_utf8(text)) {
        return "invalid UTF-8 in its path: the JVM would not be able to open it";
    }
    return {};
}

std::vector<std::filesystem::path> as_broker_reads(const std::filesystem::path& directory,
                                                   const std::filesystem::path& runs_in) {
    std::vector<std::filesystem::path> out;
    for (const auto part : split(directory.native(), ',')) {
        if (const auto dir = trim(part); !dir.empty()) {
            out.push_back(runs_in / dir);
        }
    }
    return out;
}

}  // namespace ballast
