#include "agent/secrets/kept_secrets.hpp"

#include <openssl/crypto.h>

#include <utility>

#include "agent/secrets/agent_credentials.hpp"
#include "common/base/files.hpp"

namespace ballast::agent {
namespace {

constexpr std::size_t kLargest = 64U << 10U;

bool is_gone(const std::filesystem::path& file) {
    std::error_code error;
    return !std::filesystem::exists(file, error) && !error;
}

}  // namespace

void KeptSecrets::forget() {
    for (auto& [name, content] : files_) {
        OPENSSL_cleanse(content.data(), content.size());
    }
    files_.clear();
    told_.clear();
}

void KeptSecrets::remember() {
    forget();
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(folder_, ignored)) {
        const auto name = entry.path().filename().string();
        if (auto content = name.starts_with('.') ? fail(ErrorKind::not_found, "a temporary file")
                                                 : read_file(entry.path(), kLargest)) {
            files_[name] = *std::move(content);
        }
    }
}

std::string KeptSecrets::restore() {
    bool wrote = false;
    for (const auto& [name, content] : files_) {
        if (!is_gone(folder_ / name)) {
            continue;
        }
        auto written = make_secrets_folder(folder_);
        if (written) {
            written = write_file_durably(folder_ / name, content, 0400);
        }
        if (!written) {
            auto problem = "cannot restore the node's missing secrets: " + written.error().message;
            return std::exchange(told_, problem) == problem ? std::string() : problem;
        }
        wrote = true;
    }
    told_.clear();
    return wrote ? "the node's secrets disappeared from " + folder_.string() +
                       " while its JVM was running, which can happen after a logout; they have "
                       "been restored"
                 : std::string();
}

}  // namespace ballast::agent
