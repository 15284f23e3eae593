#include "common/cluster/plugins.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "common/base/files.hpp"

namespace ballast {
namespace {

namespace fs = std::filesystem;

std::unexpected<Error> missing(const std::string& plugin, const std::string& why) {
    return fail(ErrorKind::refused, fmt::format("kafka.plugins: {}: {}", plugin, why),
                "PLUGINS_MISSING");
}

bool is_jar(const fs::path& file) {
    return file.extension() == ".jar";
}

}  // namespace

Result<std::vector<fs::path>> plugin_jars(const std::vector<std::string>& plugins) {
    std::vector<fs::path> all;
    for (const auto& plugin : plugins) {
        std::vector<fs::path> jars;
        std::error_code error;
        if (fs::is_directory(plugin, error)) {
            for (fs::directory_iterator entry(plugin, error);
                 !error && entry != fs::directory_iterator(); entry.increment(error)) {
                if (is_jar(entry->path())) {
                    jars.push_back(entry->path());
                }
            }
            std::ranges::sort(jars);
        } else if (!error && is_jar(plugin)) {
            jars.emplace_back(plugin);
        }
        if (error) {
            return missing(plugin, error.message());
        }
        if (jars.empty()) {
            return missing(plugin, "neither a JAR file nor a directory that contains JAR files");
        }
        for (const auto& jar : jars) {
            if (::access(jar.c_str(), R_OK) != 0) {
                return missing(plugin, system_error("cannot read " + jar.string(), errno).message);
            }
        }
        std::ranges::move(jars, std::back_inserter(all));
    }
    return all;
}

}  // namespace ballast
