#include "agent/archive/archive_key.hpp"

#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {
namespace {

struct FileFacts {
    std::filesystem::path file;
    struct stat stat{};
};

Result<FileFacts> look_at(const std::filesystem::path& file) {
    FileFacts facts{.file = file};
    if (::stat(file.c_str(), &facts.stat) != 0) {
        return std::unexpected(system_error("cannot access " + file.string(), errno));
    }
    return facts;
}

std::pair<time_t, long> changed(const FileFacts& facts) {
    return {facts.stat.st_mtim.tv_sec, facts.stat.st_mtim.tv_nsec};
}

}  // namespace

Result<std::string> archive_key(const std::filesystem::path& java_home,
                                const std::vector<std::filesystem::path>& jars) {
    std::vector<FileFacts> files;
    TRY(files.emplace_back(), look_at(java_home / "lib" / "server" / "libjvm.so"));
    for (const auto& jar : jars) {
        TRY(files.emplace_back(), look_at(jar));
    }
    const bool is_image = std::ranges::all_of(
        files, [&](const auto& each) { return changed(each) == changed(files.front()); });
    std::string text;
    for (const auto& each : files) {
        const auto [seconds, nanoseconds] = is_image ? std::pair<time_t, long>() : changed(each);
        text += fmt::format("{} {} {}.{}\n", each.file.string(), each.stat.st_size, seconds,
                            nanoseconds);
    }
    return sha256_hex(text).substr(0, 16);
}

std::filesystem::path archive_file(const std::filesystem::path& folder, const std::string& key,
                                   Role role) {
    return folder / key / (std::string(to_string(role)) + ".jsa");
}

}  // namespace ballast::agent
