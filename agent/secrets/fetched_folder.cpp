#include "agent/secrets/fetched_folder.hpp"

#include <fmt/format.h>

#include "common/base/bytes.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {
namespace {

namespace fs = std::filesystem;

constexpr mode_t kOwnersAlone = 0400;

// Whoever reads one file after the other through `folder` may find the next version's: what does
// not fit together is read again.
Result<void> lead_to(const fs::path& folder, const fs::path& version) {
    const fs::path link = folder.string() + ".link";
    std::error_code error;
    fs::remove(link, error);
    fs::create_symlink(version.filename(), link, error);
    if (!error) {
        fs::rename(link, folder, error);
    }
    return error ? fail(ErrorKind::io,
                        fmt::format("cannot create {}: {}", folder.string(), error.message()))
                 : Result<void>{};
}

Result<void> write_version(const fs::path& version, const SecretFiles& files) {
    TRY_VOID(make_folders(version, kPrivateFolder));
    for (const auto& [name, content] : files.content) {
        TRY_VOID(write_file_durably(version / name, content, kOwnersAlone));
    }
    return {};
}

void remove_versions(const fs::path& folder, const fs::path& but) {
    std::error_code ignored;  // what stays is taken next time
    const auto name = folder.filename().string() + ".";
    for (const auto& entry : fs::directory_iterator(folder.parent_path(), ignored)) {
        if (entry.path().filename().string().starts_with(name) && entry.path() != but) {
            fs::remove_all(entry.path(), ignored);
        }
    }
}

}  // namespace

Result<void> replace_version(const fs::path& folder, const SecretFiles& files,
                             const VersionCheck& check) {
    const fs::path version = folder.string() + "." + random_hex(4);
    auto done = write_version(version, files);
    if (done) {
        done = check(version);
    }
    if (done) {
        done = lead_to(folder, version);
    }
    std::error_code ignored;
    remove_versions(folder, folder.parent_path() / fs::read_symlink(folder, ignored));
    return done;
}

SecretFiles read_version(const fs::path& folder) {
    SecretFiles files;
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(folder, ignored)) {
        if (auto content = read_file(entry.path())) {
            files.content[entry.path().filename()] = *std::move(content);
        }
    }
    return files;
}

}  // namespace ballast::agent
