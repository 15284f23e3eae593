#include "coordinator/state/state_files.hpp"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <array>

#include "common/base/files.hpp"
#include "common/base/text.hpp"

namespace ballast {
namespace {

constexpr std::size_t kDeepestStatePath = 8;
constexpr std::size_t kLongestStateName = 250;  // leaves room for the name of the temporary file

// Each pattern also excludes everything below it.
constexpr std::array kNotState{
    // Kafka data, and what earlier commands set aside.
    "nodes/*/volume", "removed", kReplacedState, "uninstalled",
    // One person's API token, and one host's key.
    "cli-token", "host-service",
    // Logs.
    "nodes/*/log", "coordinator/log",
    // Run-time files, which the next start writes again.
    "archives/*.jsa", file_name::kUpLock, file_name::kStateLock, "users/.lock", "coordinator/run",
    "coordinator/stopped.json", "nodes/*/run", "nodes/*/config", "nodes/*/environment.json",
    "nodes/*/rack.json", "nodes/*/installed-java", "nodes/*/pki/replication.password",
    "coordinator/declarations.*",
    // It describes the programs of this host.
    "coordinator/newest-version",
    // Dashboard sessions, which must stay ended once they have ended.
    "coordinator/sessions.json",
    // The journal, which is exported instead.
    "coordinator/operations.db*", "coordinator/operations.json"};

bool is_plain_state_name(std::string_view name) {
    const auto is_control = [](unsigned char c) { return c < ' ' || c == 0x7F; };
    const bool is_temporary = name.starts_with('.') && name.ends_with(".tmp");
    return !name.empty() && name.size() <= kLongestStateName && name != "." && name != ".." &&
           !is_temporary && std::ranges::none_of(name, is_control);
}

class StateReader {
  public:
    explicit StateReader(std::filesystem::path root) : root_(std::move(root)) {}

    // `prefix` is empty or ends with a slash.
    Result<void> read_directory(const std::string& prefix) {
        std::error_code error;
        std::filesystem::directory_iterator entry(root_ / prefix, error);
        for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
            const auto path = prefix + entry->path().filename().string();
            if (!is_state_path(path)) {
                continue;
            }
            std::error_code vanished;
            if (entry->is_regular_file(vanished)) {
                TRY_VOID(add(path));
            } else if (entry->is_directory(vanished) && !is_foreign(entry->path())) {
                TRY_VOID(read_directory(path + "/"));
            }
        }
        if (error && error != std::errc::no_such_file_or_directory) {
            return std::unexpected(
                system_error("cannot read " + (root_ / prefix).string(), error.value()));
        }
        return {};
    }

    StateFiles take() { return std::move(files_); }

  private:
    std::filesystem::path root_;
    StateFiles files_;
    std::size_t bytes_ = 0;

    // A log directory can be configured anywhere, and the cluster directory can be a mount point.
    static bool is_foreign(const std::filesystem::path& directory) {
        return directory.filename() == "lost+found" ||
               is_present(directory / file_name::kMetaProperties);
    }

    Result<void> add(const std::string& path) {
        auto content = read_file(root_ / path, kMostStateBytes);
        if (!content) {
            return content.error().kind == ErrorKind::not_found ? Result<void>()
                                                                : std::unexpected(content.error());
        }
        bytes_ += content->size();
        if (bytes_ > kMostStateBytes || files_.size() == kMostStateFiles) {
            return fail(ErrorKind::refused,
                        fmt::format("{} has more than {} MiB or {} files beside the nodes' data "
                                    "(the limit was reached at {}): move files that are not "
                                    "Ballast's out of it",
                                    root_.string(), kMostStateBytes >> 20U, kMostStateFiles, path));
        }
        files_[path] = *std::move(content);
        return {};
    }
};

}  // namespace

bool is_state_path(const std::string& path) {
    const auto parts = split(path, '/');
    if (parts.size() > kDeepestStatePath || !std::ranges::all_of(parts, is_plain_state_name)) {
        return false;
    }
    // A relative log directory can lie anywhere in a node's directory.
    if (parts.front() == "nodes" && parts.size() > 3 && parts[2] != "pki") {
        return false;
    }
    return std::ranges::none_of(kNotState, [&](const char* pattern) {
        return ::fnmatch(pattern, path.c_str(), FNM_PATHNAME | FNM_LEADING_DIR) == 0;
    });
}

Result<StateFiles> read_state_files(const ClusterFolder& folder,
                                    const std::vector<std::string>& subdirectories) {
    StateReader reader(folder.root);
    for (const auto& prefix : subdirectories) {
        TRY_VOID(reader.read_directory(prefix));
    }
    return reader.take();
}

}  // namespace ballast
