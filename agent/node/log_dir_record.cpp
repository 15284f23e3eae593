#include "agent/node/log_dir_record.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <unistd.h>

#include <algorithm>
#include <string>

#include "agent/facts/log_dir.hpp"
#include "agent/node/accepted_document.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/cluster/cluster_nodes.hpp"
#include "common/cluster/partition_name.hpp"
#include "common/document/checks.hpp"
#include "common/document/pools.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

// As in kafka.storage.dirs, so that the record stays valid when the volume is mounted elsewhere.
// The directory of the metadata log comes first.
using DirNames = std::vector<std::string>;

DirNames configured_dirs(const NodeFolder& folders, const document::Document& document) {
    const auto own = document.kafka.pools.empty() ? NodeIdentity{} : read_identity(folders);
    return own && own->role == Role::kafka ? storage_dirs_of(document.kafka, own->id)
                                           : document.kafka.storage_dirs;
}

fs::path record_file(const NodeFolder& folders) {
    return folders.state() / "log_dirs.json";
}

fs::path path_of_dir(const NodeFolder& folders, const std::string& name) {
    return document::normal_dir((folders.volume() / name).string());
}

bool has_entry(const fs::path& dir, std::string_view name) {
    std::error_code ignored;
    return fs::exists(dir / name, ignored);
}

bool lists_dir(const NodeFolder& folders, const DirNames& names, const std::string& name) {
    const auto dir = path_of_dir(folders, name);
    return std::ranges::any_of(names, [&](const std::string& other) {
        const auto other_dir = path_of_dir(folders, other);
        std::error_code ignored;
        return other_dir == dir || fs::equivalent(other_dir, dir, ignored);
    });
}

Result<DirNames> read_dir_record(const NodeFolder& folders) {
    TRY(const auto text, read_file(record_file(folders)));
    TRY(const auto root, parse_json(text));
    return JsonView(root).strings("dirs");
}

Result<void> write_dir_record(const NodeFolder& folders, const DirNames& names) {
    Json::Value root;
    root["dirs"] = json_array(names);
    TRY([[maybe_unused]] const bool changed,
        update_file_durably(record_file(folders), to_json(root) + "\n", kPrivateFile));
    return {};
}

// Without a usable record every directory of the accepted document counts as used. Empty: the
// volume has neither.
DirNames used_dirs(const NodeFolder& folders) {
    if (auto recorded = read_dir_record(folders); recorded && !recorded->empty()) {
        return *std::move(recorded);
    }
    const auto accepted = load_accepted(folders);
    return accepted ? configured_dirs(folders, *accepted) : DirNames{};
}

DirNames dropped_dirs(const NodeFolder& folders, const document::Document& document) {
    const auto configured = configured_dirs(folders, document);
    auto dropped = used_dirs(folders);
    std::erase_if(dropped,
                  [&](const std::string& name) { return lists_dir(folders, configured, name); });
    return dropped;
}

// Empty: nothing that the node needs.
std::string contents_of(const fs::path& dir) {
    const DirFacts facts{.path = dir};
    const auto logs = logs_in({&facts, 1});
    if (logs.size() > 1) {
        return fmt::format("{} partitions ({}, ...)", logs.size(), *logs.begin());
    }
    if (!logs.empty()) {
        return "the partition " + *logs.begin();
    }
    return has_entry(dir, kMetadataLog) ? "the KRaft metadata log" : "";
}

}  // namespace

Result<void> prepare_log_dir_change(const NodeFolder& folders, const document::Document& next) {
    TRY_VOID(check_no_data_dropped(folders, next));
    const auto used = used_dirs(folders);
    return used.empty() || used == configured_dirs(folders, next) ? Result<void>{}
                                                                  : write_dir_record(folders, used);
}

Result<void> check_no_data_dropped(const NodeFolder& folders, const document::Document& document) {
    for (const auto& name : dropped_dirs(folders, document)) {
        const auto dir = path_of_dir(folders, name);
        if (const auto contents = contents_of(dir); !contents.empty()) {
            return fail(ErrorKind::refused,
                        fmt::format("kafka.storage.dirs omits '{0}', but {1} contains {2}; add "
                                    "'{0}' to kafka.storage.dirs",
                                    name, dir.string(), contents),
                        "LOG_DIR_DROPPED");
        }
    }
    return {};
}

void compare_with_record(const NodeFolder& folders, const document::Document& document,
                         std::vector<DirFacts>& dirs) {
    const auto used = used_dirs(folders);
    for (const auto& name : configured_dirs(folders, document)) {
        const auto dir = std::ranges::find(dirs, path_of_dir(folders, name), &DirFacts::path);
        if (dir != dirs.end()) {
            dir->is_new = !used.empty() && !lists_dir(folders, used, name);
        }
    }
    for (const auto& name : dropped_dirs(folders, document)) {
        if (auto dir = path_of_dir(folders, name); !has_entry(dir, file_name::kMetaProperties)) {
            dirs.push_back({.path = std::move(dir)});
        }
    }
}

fs::path metadata_log_dir(const NodeFolder& folders, const std::vector<fs::path>& dirs) {
    const auto used = used_dirs(folders);
    const auto last = used.empty() ? fs::path() : path_of_dir(folders, used.front());
    const auto best = std::ranges::max_element(dirs, {}, [&](const fs::path& dir) {
        return std::pair(has_entry(dir, kMetadataLog), dir == last);
    });
    return best == dirs.end() ? fs::path() : *best;
}

fs::path recorded_metadata_dir(const NodeFolder& folders) {
    const auto recorded = read_dir_record(folders);
    return recorded && !recorded->empty() ? path_of_dir(folders, recorded->front()) : fs::path();
}

Result<void> record_log_dirs(const NodeFolder& folders, const document::Document& document,
                             const fs::path& metadata_dir) {
    const auto used = used_dirs(folders);
    auto names = configured_dirs(folders, document);
    // Kafka puts nothing into a new directory that it cannot write to.
    std::erase_if(names, [&](const std::string& name) {
        return !lists_dir(folders, used, name) &&
               ::access(path_of_dir(folders, name).c_str(), W_OK) != 0;
    });
    std::ranges::rotate(names, std::ranges::find_if(names, [&](const std::string& name) {
                            return path_of_dir(folders, name) == metadata_dir;
                        }));
    const auto written = write_dir_record(folders, names);
    // A full disk must not prevent a start that changes nothing.
    return names == used ? Result<void>{} : written;
}

}  // namespace ballast::agent
