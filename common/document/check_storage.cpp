#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "common/base/text.hpp"
#include "common/document/checks.hpp"

namespace ballast::document {
namespace {

using std::filesystem::path;

constexpr std::size_t kMostDirs = 100;

bool is_below(const path& inner, const path& outer) {
    const auto [rest, _] = std::ranges::mismatch(outer, inner);
    return rest == outer.end() && inner != outer;
}

// log.dirs is a list with commas whose elements Kafka trims, and it replaces ${...} in values.
bool can_be_listed(const std::string& dir) {
    return !dir.empty() && trim(dir) == dir && !dir.contains(',') && !dir.contains("${") &&
           !has_control_character(dir);
}

}  // namespace

path normal_dir(const std::string& dir) {
    const auto out = path(dir).lexically_normal();
    return out.has_filename() ? out : out.parent_path();
}

void check_storage(const std::string& list, const std::vector<std::string>& dirs, Findings& out) {
    if (dirs.empty()) {
        out.add(list, "a broker needs a log directory", "use dirs: [data]");
    } else if (dirs.size() > kMostDirs) {
        out.add(list, fmt::format("{} log directories are too many", dirs.size()),
                fmt::format("use at most {}, one for each disk", kMostDirs));
        return;
    }
    std::vector<path> seen;
    for (std::size_t i = 0; i < dirs.size(); ++i) {
        const auto key = fmt::format("{}[{}]", list, i);
        const auto dir = normal_dir(dirs[i]);
        const path written(dirs[i]);
        const bool climbs = std::ranges::find(written, "..") != written.end();
        const auto overlaps = [&](const path& other) {
            return is_below(dir, other) || is_below(other, dir);
        };
        if (!can_be_listed(dirs[i]) || climbs || dir == "." || dir == "/") {
            out.add(key, fmt::format("'{}' is not a valid log directory", dirs[i]),
                    "use a path on the node's volume like data, or an absolute path, with no '..' "
                    "and no ','");
        } else if (*dir.begin() == "state") {
            out.add(key, "the directory 'state' is reserved for the agent's persistent state",
                    "use another name, like data");
        } else if (std::ranges::find(seen, dir) != seen.end()) {
            out.add(key, fmt::format("'{}' appears twice", dirs[i]), "remove one of them");
        } else if (const auto at = std::ranges::find_if(seen, overlaps); at != seen.end()) {
            out.add(key, fmt::format("'{}' and '{}' are nested", dirs[i], at->string()),
                    "a broker treats every subdirectory of a log directory as a partition, so put "
                    "them side by side");
        } else {
            seen.push_back(dir);
        }
    }
}

}  // namespace ballast::document
