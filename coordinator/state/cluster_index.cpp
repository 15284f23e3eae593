#include "coordinator/state/cluster_index.hpp"

#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "common/agent_api/members.hpp"
#include "common/base/files.hpp"
#include "common/base/text.hpp"
#include "coordinator/state/file_lock.hpp"

namespace ballast {
namespace {

std::filesystem::path environment_path(const char* name) {
    const char* value = std::getenv(name);
    const std::filesystem::path path(value == nullptr ? "" : value);
    return path.is_absolute() ? path : std::filesystem::path();
}

std::filesystem::path home_folder() {
    if (auto home = environment_path("HOME"); !home.empty()) {
        return home;
    }
    const passwd* entry = ::getpwuid(::getuid());
    return entry == nullptr ? std::filesystem::path() : std::filesystem::path(entry->pw_dir);
}

bool holds_cluster(const IndexEntry& entry) {
    const auto record = read_record({entry.dir});
    return record && record->name == entry.name;
}

std::string listing(const std::vector<IndexEntry>& entries) {
    std::string text;
    for (const auto& entry : entries) {
        text += "\n  " + entry.name + "  " + entry.dir.string();
    }
    return text;
}

Result<ClusterFolder> find_in_folder(const std::string& name, const std::filesystem::path& dir) {
    ClusterFolder folder{canonical_folder(dir)};
    TRY(const auto record, read_record(folder));
    if (!name.empty() && record.name != name) {
        return fail(ErrorKind::invalid, "--dir " + dir.string() + " contains cluster " +
                                            record.name + ", not " + name +
                                            ": omit either --dir or --name");
    }
    return folder;
}

}  // namespace

Result<UserFolders> user_folders() {
    const auto home = home_folder();
    auto data = environment_path("XDG_DATA_HOME");
    auto cache = environment_path("XDG_CACHE_HOME");
    if (home.empty() && (data.empty() || cache.empty())) {
        return fail(ErrorKind::invalid,
                    "cannot determine the home directory: set HOME, or both XDG_DATA_HOME and "
                    "XDG_CACHE_HOME");
    }
    if (data.empty()) {
        data = home / ".local" / "share";
    }
    if (cache.empty()) {
        cache = home / ".cache";
    }
    return UserFolders{data / "ballast", cache / "ballast"};
}

void members(auto& json, IndexEntry& entry) {
    json.required("name", entry.name);
    json.required("dir", entry.dir);
}

void members(auto& json, std::vector<IndexEntry>& entries) {
    json("clusters", entries);
}

Result<std::vector<IndexEntry>> ClusterIndex::load() const {
    const auto text = read_file(file());
    if (!text && text.error().kind == ErrorKind::not_found) {
        return {};
    }
    TRY_VOID(text);
    return in_context(agent_api::read_message<std::vector<IndexEntry>>(*text),
                      file().string() +
                          " is corrupt (you can delete it, but clusters created "
                          "with --dir can then be found only with --dir)");
}

Result<void> ClusterIndex::store(const std::vector<IndexEntry>& entries) {
    const auto root = json_object({{"clusters", agent_api::to_object(entries)}});
    return write_file_durably(file(), to_json(root, true) + "\n", kPrivateFile, calls_);
}

Result<std::vector<IndexEntry>> ClusterIndex::list() const {
    TRY(auto entries, load());
    std::error_code error;
    for (const auto& found : std::filesystem::directory_iterator(data_, error)) {
        entries.push_back({found.path().filename().string(), found.path()});
    }
    std::erase_if(entries, [](const IndexEntry& entry) { return !holds_cluster(entry); });
    for (auto& entry : entries) {
        entry.dir = canonical_folder(entry.dir);
    }
    std::ranges::sort(entries, [](const IndexEntry& a, const IndexEntry& b) {
        return std::tie(a.name, a.dir) < std::tie(b.name, b.dir);
    });
    const auto repeated = std::ranges::unique(entries);
    entries.erase(repeated.begin(), repeated.end());
    return entries;
}

Result<void> ClusterIndex::add(const IndexEntry& entry) {
    TRY_VOID(make_folders(data_, 0700));
    TRY(const auto lock, FileLock::wait(data_ / file_name::kIndexLock));
    TRY(const auto present, list());
    for (const auto& other : present) {
        if (other.name == entry.name && other.dir != canonical_folder(entry.dir)) {
            return fail(ErrorKind::refused, "a cluster named " + entry.name +
                                                " already exists in " + other.dir.string() +
                                                ": choose another --name, or use --dir " +
                                                other.dir.string() + " to select that cluster");
        }
    }
    TRY(auto entries, load());
    if (std::ranges::find(entries, IndexEntry{entry.name, canonical_folder(entry.dir)}) !=
        entries.end()) {
        return {};  // a full disk must not hold up a cluster that is known
    }
    std::erase_if(entries, [&](const IndexEntry& old) {
        return old.name == entry.name || canonical_folder(old.dir) == canonical_folder(entry.dir);
    });
    entries.push_back({entry.name, canonical_folder(entry.dir)});
    return store(entries);
}

Result<void> ClusterIndex::remove(const std::filesystem::path& dir) {
    TRY_VOID(make_folders(data_, 0700));
    TRY(const auto lock, FileLock::wait(data_ / file_name::kIndexLock));
    TRY(auto entries, load());
    const auto removed = std::erase_if(entries, [&](const IndexEntry& entry) {
        return canonical_folder(entry.dir) == canonical_folder(dir) || !holds_cluster(entry);
    });
    return removed == 0 ? Result<void>() : store(entries);
}

Result<ClusterFolder> find_cluster(const std::string& name, const std::filesystem::path& dir) {
    if (!dir.empty()) {
        return find_in_folder(name, dir);
    }
    TRY(const auto folders, user_folders());
    TRY(const auto entries, ClusterIndex(folders.data).list());
    const char* preset = std::getenv("BALLAST_CLUSTER");
    const std::string wanted = !name.empty() ? name : preset == nullptr ? "" : preset;
    if (!wanted.empty()) {
        const auto found = std::ranges::find(entries, wanted, &IndexEntry::name);
        if (found != entries.end()) {
            return ClusterFolder{found->dir};
        }
        const std::string source = name.empty() ? " (from $BALLAST_CLUSTER)" : "";
        return fail(ErrorKind::not_found,
                    "there is no cluster " + wanted + source +
                        (entries.empty() ? "; run `ballast up --name " + wanted + "` to create it"
                                         : "; known clusters:" + listing(entries)));
    }
    if (entries.empty()) {
        return fail(ErrorKind::not_found,
                    "there is no cluster yet; run `ballast up` to create one");
    }
    if (entries.size() > 1) {
        return fail(ErrorKind::invalid,
                    "select a cluster with --name (or $BALLAST_CLUSTER); known clusters:" +
                        listing(entries));
    }
    return ClusterFolder{entries.front().dir};
}

}  // namespace ballast
