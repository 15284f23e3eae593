#include "coordinator/cli/topics/java_launch.hpp"

#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast::cli {

void add_java_options(std::vector<std::string>& argv, const char* variable,
                      const std::string& fallback) {
    const char* set = std::getenv(variable);
    for (const auto word : split(set == nullptr || *set == '\0' ? fallback.c_str() : set, ' ')) {
        if (!word.empty()) {
            argv.emplace_back(word);
        }
    }
}

Result<int> write_in_memory(const char* name, std::string_view text) {
    const int file = ::memfd_create(name, 0);
    if (file < 0 || ::write(file, text.data(), text.size()) != std::ssize(text)) {
        return std::unexpected(system_error("cannot create an in-memory file", errno));
    }
    return file;
}

std::string path_of_descriptor(int file) {
    return fmt::format("/proc/self/fd/{}", file);
}

std::vector<char*> to_argv(std::vector<std::string>& words) {
    std::vector<char*> argv;
    std::ranges::transform(words, std::back_inserter(argv),
                           [](std::string& word) { return word.data(); });
    argv.push_back(nullptr);
    return argv;
}

}  // namespace ballast::cli
