#include "agent/facts/log_dir.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "agent/facts/disk_space.hpp"
#include "agent/facts/other_process.hpp"
#include "common/base/files.hpp"
#include "common/base/properties.hpp"
#include "common/base/text.hpp"
#include "common/cluster/file_name.hpp"
#include "common/cluster/partition_name.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

// Without those that Kafka has renamed, and elects nobody for: "orders-3.UUID-delete", "-future"
// and
// "-stray" (kafka.log.UnifiedLog, 1.1 to 3.9).
std::set<std::string> logs_in(const fs::path& dir, std::error_code& error) {
    std::set<std::string> logs;
    auto entry = fs::directory_iterator(dir, error);
    for (; !error && entry != fs::directory_iterator(); entry.increment(error)) {
        std::error_code ignored;  // a folder that cannot be looked at has a name all the same
        if (auto name = entry->path().filename().string();
            names_partition(name) && name != kMetadataLog && !entry->is_regular_file(ignored)) {
            logs.insert(std::move(name));
        }
    }
    return logs;
}

// kafka.server.BrokerMetadataCheckpoint: version 0 has broker.id, version 1 has node.id.
void read_meta(const fs::path& dir, DirFacts& facts) {
    const auto file = dir / file_name::kMetaProperties;
    const auto text = read_file(file, 64U << 10U);
    if (!text) {
        if (text.error().kind != ErrorKind::not_found) {
            facts.meta_error = text.error().message;
        }
        return;
    }
    const auto properties = parse_properties(*text);
    MetaProperties meta;
    if (const auto id = properties.find("cluster.id"); id != properties.end()) {
        meta.cluster_id = id->second;
    }
    for (const char* key : {"broker.id", "node.id"}) {
        const auto id = properties.find(key);
        if (id == properties.end()) {
            continue;
        }
        const auto number = parse_integer(trim(id->second));
        if (!number || *number < 0 || *number > INT32_MAX) {
            facts.meta_error = fmt::format("{} contains {}={}, which is not a valid ID",
                                           file.string(), key, id->second);
            return;
        }
        meta.broker_id = static_cast<int>(*number);
        break;
    }
    facts.meta = std::move(meta);
}

std::vector<std::string> foreign_folders_in(const fs::path& dir) {
    std::vector<std::string> found;
    std::error_code error;
    auto entry = fs::directory_iterator(dir, error);
    for (; !error && entry != fs::directory_iterator(); entry.increment(error)) {
        std::error_code ignored;  // as Kafka, which asks only whether it is a folder
        if (auto name = entry->path().filename().string();
            !broker_takes_folder(name) && entry->is_directory(ignored)) {
            found.push_back(std::move(name));
        }
    }
    std::ranges::sort(found);
    return found;
}

}  // namespace

bool is_partition_folder(std::string_view name) {
    for (const std::string_view suffix : {"-delete", "-future", "-stray"}) {
        if (name.ends_with(suffix)) {
            return names_partition(name.substr(0, name.rfind('.')));
        }
    }
    return names_partition(name);
}

std::set<std::string> logs_in(std::span<const DirFacts> dirs) {
    std::set<std::string> logs;
    for (const auto& dir : dirs) {
        std::error_code ignored;
        logs.merge(logs_in(dir.path, ignored));
    }
    return logs;
}

bool has_clean_marker(const fs::path& log_dir) {
    std::error_code ignored;
    return fs::exists(log_dir / ".kafka_cleanshutdown", ignored);
}

bool clean_markers(std::span<const fs::path> log_dirs) {
    return !log_dirs.empty() && std::ranges::all_of(log_dirs, has_clean_marker);
}

DirFacts look_at_log_dir(const fs::path& dir, const fs::path& config_folder) {
    auto facts = look_at_disk(dir);
    facts.clean_marker = has_clean_marker(dir);
    facts.lock_holder = find_lock_holder(dir / ".lock", config_folder);
    read_meta(dir, facts);
    std::error_code error;
    const bool none = logs_in(dir, error).empty();
    const bool listed = !error || error == std::errc::no_such_file_or_directory;
    facts.readable = listed;
    if (!listed && facts.write_error.empty()) {
        facts.write_error = fmt::format("cannot list {}: {}", dir.string(), error.message());
    }
    facts.empty = listed && none;
    facts.foreign_folders = foreign_folders_in(dir);
    return facts;
}

}  // namespace ballast::agent
