#include "coordinator/state/owned_files.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include <utility>

#include "common/base/base64.hpp"
#include "common/base/json.hpp"
#include "coordinator/state/declarations_file.hpp"

namespace ballast {
namespace {

constexpr std::size_t kLargestMovedJournal = std::size_t{16} << 20U;

// The rename makes the removal durable. A user's directory goes with its last file.
Result<void> remove_owned_file(const std::filesystem::path& file, FileCalls& calls) {
    const auto removed = file.parent_path() / ".removed.tmp";
    TRY_VOID(rename_durably(file, removed, calls));
    std::error_code ignored;
    std::filesystem::remove(removed, ignored);
    std::filesystem::remove(file.parent_path(), ignored);
    return {};
}

}  // namespace

bool is_owned_file(const std::string& path) {
    return is_state_path(path) && !path.starts_with("pki/operator.") &&
           (path.starts_with("pki/") || path.starts_with("users/") || path.starts_with("hosts/") ||
            path == "members-changed" || path == kDeclarationsFile);
}

Result<void> store_private_file(const std::filesystem::path& file, const std::string& content,
                                FileCalls& calls) {
    TRY_VOID(make_folders(file.parent_path(), kPrivateFolder));
    TRY_VOID(update_file_durably(file, content, kPrivateFile, calls));
    return {};
}

Json::Value encode_owned_files(const StateFiles& files) {
    Json::Value encoded;
    encoded["files"] = Json::objectValue;
    for (const auto& [path, content] : files) {
        if (is_owned_file(path)) {
            encoded["files"][path] = to_base64(content);
        }
    }
    return encoded;
}

Result<StateFiles> decode_owned_files(const Json::Value& encoded) {
    TRY(const auto listed, JsonView(encoded).object("files"));
    StateFiles files;
    for (const auto& path : encoded["files"].getMemberNames()) {
        TRY(const auto text, listed.string(path.c_str()));
        auto content = from_base64(text);
        if (!content || !is_owned_file(path)) {
            return fail(ErrorKind::invalid, "the coordinator sent an invalid file: " + path);
        }
        files[path] = *std::move(content);
    }
    return files;
}

Result<std::string> with_owned_files(const std::string& journal, const StateFiles& files) {
    auto encoded = encode_owned_files(files);
    if (encoded["files"].empty()) {
        return journal;
    }
    TRY(auto root, parse_json(journal, {.bytes = journal.size()}));
    root[kOwnedFilesMember] = std::move(encoded);
    auto text = to_json(root);
    if (text.size() > kLargestMovedJournal) {
        return fail(ErrorKind::refused,
                    fmt::format("the journal, keys and users together exceed the {} MiB that a "
                                "host bundle can carry",
                                kLargestMovedJournal >> 20U));
    }
    return text;
}

Result<void> install_owned_files(const ClusterFolder& folder, const StateFiles& files,
                                 const std::string& label, FileCalls& calls) {
    TRY_VOID(note_restored_declarations(folder, calls));
    TRY(const auto present, read_state_files(folder));
    for (const auto& [path, content] : present) {
        const auto wanted = files.find(path);
        if (is_owned_file(path) && (wanted == files.end() || wanted->second != content)) {
            TRY_VOID(
                store_private_file(folder.root / kReplacedState / label / path, content, calls));
            TRY_VOID(remove_owned_file(folder.root / path, calls));
        }
    }
    for (const auto& [path, content] : files) {
        TRY_VOID(store_private_file(folder.root / path, content, calls));
    }
    return {};
}

}  // namespace ballast
