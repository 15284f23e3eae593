#include "agent/secrets/agent_credentials.hpp"

#include <fmt/format.h>
#include <linux/magic.h>
#include <openssl/crypto.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string_view>

#include "agent/config/listener_security.hpp"
#include "agent/config/zookeeper_security.hpp"
#include "agent/extensions/extensions.hpp"
#include "common/base/bytes.hpp"
#include "common/base/files.hpp"
#include "common/cluster/replication_password.hpp"

namespace ballast::agent {
namespace {

constexpr mode_t kReadable = 0400;
constexpr const char* kMend =
    "; restore the cluster's pki/replication.password, or for a local cluster generate a new "
    "password for all brokers: run `ballast down`, remove the file, and run `ballast up`";

// Whose a volume's top is, and who may write there, is up to who mounted it.
bool is_top_of_mount(const std::filesystem::path& folder) {
    struct stat own{};
    struct stat above{};
    return ::stat(folder.c_str(), &own) == 0 && ::stat((folder / "..").c_str(), &above) == 0 &&
           own.st_dev != above.st_dev;
}

Result<void> check_private(const std::filesystem::path& folder) {
    struct stat facts{};
    if (::lstat(folder.c_str(), &facts) != 0) {
        return std::unexpected(system_error("cannot access " + folder.string(), errno));
    }
    if (!S_ISDIR(facts.st_mode) || facts.st_uid != ::geteuid() || (facts.st_mode & 0077U) != 0) {
        return fail(ErrorKind::refused,
                    folder.string() + " must be a directory that this user owns, with mode 0700" +
                        (is_top_of_mount(folder) ? "; use a subdirectory of this volume" : ""),
                    "SECRETS_NOT_PRIVATE");
    }
    return {};
}

// Nobody but root puts another folder in its place; systemd makes such ones for a service.
bool is_roots_alone(const std::filesystem::path& folder) {
    struct stat facts{};
    return ::lstat(folder.c_str(), &facts) == 0 && S_ISDIR(facts.st_mode) && facts.st_uid == 0 &&
           (facts.st_mode & 0022U) == 0;
}

// KIP-43's PLAIN login module: a server takes every user_NAME entry as an account, a client logs in
// as `username`.
Result<void> write_account(const std::filesystem::path& file, std::string_view user,
                           std::string_view password, std::string_view second = {}) {
    auto jaas = fmt::format(
        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"{0}\" "
        "password=\"{1}\" user_{0}=\"{1}\"{2};",
        user, password, second.empty() ? "" : fmt::format(" second_password=\"{}\"", second));
    auto written = write_file_durably(file, jaas, kReadable);
    OPENSSL_cleanse(jaas.data(), jaas.size());
    return written;
}

struct SharedPasswords : ReplicationPasswords {
    ~SharedPasswords() {
        for (auto* const secret : {&current, &next, &previous, &first}) {
            OPENSSL_cleanse(secret->data(), secret->size());
        }
    }
};

// That the cluster's nodes have in common.
Result<SharedPasswords> read_shared_password(const std::filesystem::path& file) {
    constexpr std::size_t kLongest = 1024;
    auto password = read_file(file, kLongest);
    if (!password) {
        return fail(
            ErrorKind::refused,
            "this node cannot authenticate to the other nodes without the replication password: " +
                password.error().message + kMend,
            "REPLICATION_PASSWORD_MISSING");
    }
    const SharedPasswords passwords{parse_replication_passwords(*password)};
    // It stands between quotes of JAAS.
    const auto is_allowed = [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    };
    const bool is_plain = !passwords.current.empty() &&
                          std::ranges::all_of(passwords.current, is_allowed) &&
                          std::ranges::all_of(passwords.also_accepted(), is_allowed);
    auto found = is_plain
                     ? Result<SharedPasswords>(passwords)
                     : fail(ErrorKind::refused,
                            file.string() +
                                " does not contain a password of only letters and digits" + kMend,
                            "REPLICATION_PASSWORD_DAMAGED");
    OPENSSL_cleanse(password->data(), password->size());
    return found;
}

}  // namespace

Result<void> make_secrets_folder(const std::filesystem::path& folder) {
    // The place stands in a value as ${dir:PATH:agent.jaas} (AbstractConfigProvider, KIP-297).
    if (!folder.is_absolute() || folder.string().find_first_of(":}") != std::string::npos) {
        return fail(ErrorKind::refused,
                    folder.string() + " must be an absolute path without ':' and '}'",
                    "SECRETS_BAD_PATH");
    }
    TRY_VOID(make_folders(folder, 0700));
    TRY_VOID(check_private(folder));
    for (const auto& above : {folder.parent_path(), folder.parent_path().parent_path()}) {
        if (is_top_of_mount(above)) {
            break;
        }
        if (!is_roots_alone(above)) {
            TRY_VOID(check_private(above));
        }
    }
    struct statfs facts{};
    if (::statfs(folder.c_str(), &facts) != 0) {
        return std::unexpected(system_error("cannot access " + folder.string(), errno));
    }
    if (facts.f_type != TMPFS_MAGIC && facts.f_type != RAMFS_MAGIC) {
        return fail(ErrorKind::refused,
                    folder.string() + " is on a disk; secrets must be on tmpfs, such as /dev/shm",
                    "SECRETS_NOT_ON_TMPFS");
    }
    return {};
}

Result<void> make_agent_credentials(const std::filesystem::path& folder) {
    TRY_VOID(make_secrets_folder(folder));
    TRY_VOID(write_extensions(folder / kExtensions));
    auto password = random_hex(32);
    auto written = write_file_durably(folder / "agent.password", password, kReadable);
    if (written) {
        written = write_account(folder / "agent.jaas", kAgentUser, password);
    }
    OPENSSL_cleanse(password.data(), password.size());
    return written;
}

Result<void> keep_super_password(const std::filesystem::path& folder) {
    TRY_VOID(make_secrets_folder(folder));
    const auto file = folder / kZooKeeperSuper;
    std::error_code error;
    if (std::filesystem::exists(file, error)) {
        return {};
    }
    auto password = random_hex(32);
    auto written = write_file_durably(file, password, kReadable);
    OPENSSL_cleanse(password.data(), password.size());
    return written;
}

Result<void> make_broker_credentials(const std::filesystem::path& folder,
                                     const std::filesystem::path& password_file) {
    TRY_VOID(make_secrets_folder(folder));
    TRY(const auto passwords, read_shared_password(password_file));
    return write_account(folder / "replication.jaas", kBrokerUser, passwords.current,
                         passwords.also_accepted());
}

Result<void> make_controller_credentials(const std::filesystem::path& folder,
                                         const std::filesystem::path& password_file, bool has_tls,
                                         bool has_moved) {
    TRY_VOID(make_broker_credentials(folder, password_file));
    TRY_VOID(write_extensions(folder / kExtensions));
    for (const auto& [mark, is_set] :
         {std::pair(kControllerTls, has_tls), std::pair(kControllerMoved, has_moved)}) {
        std::error_code ignored;  // it is not there, as a rule
        std::filesystem::remove(folder / mark, ignored);
        if (is_set) {
            TRY_VOID(write_file_durably(folder / mark, "", kReadable));
        }
    }
    TRY(const auto passwords, read_shared_password(password_file));
    auto written = update_file_durably(folder / kControllerPassword, passwords.current, kReadable);
    return written ? Result<void>() : std::unexpected(std::move(written).error());
}

Result<void> check_zookeeper_credentials(const std::filesystem::path& password_file) {
    TRY_VOID(read_shared_password(password_file));
    return {};
}

// Who learns it does not know the brokers' own.
Result<void> make_zookeeper_credentials(const std::filesystem::path& folder, Role role,
                                        const document::Security& security,
                                        const std::filesystem::path& password_file) {
    TRY_VOID(make_secrets_folder(folder));
    TRY(const auto shared, read_shared_password(password_file));
    auto password = sha256_hex("zookeeper " + shared.first);
    auto jaas = render_zookeeper_jaas(role, password);
    auto written = update_file_durably(folder / kZooKeeperJaas, jaas, kReadable);
    // By these two the agent knows how servers are reached now.
    for (const auto& [file, is_there, content] :
         {std::tuple{kZooKeeperPassword, security.zookeeper_tls, std::string_view(password)},
          std::tuple{kZooKeeperAlone, takes_only_tls(security), std::string_view()}}) {
        std::error_code ignored;  // it was not there
        if (!is_there) {
            std::filesystem::remove(folder / file, ignored);
        } else if (written) {
            written = update_file_durably(folder / file, content, kReadable);
        }
    }
    for (auto* secret : {&password, &jaas}) {
        OPENSSL_cleanse(secret->data(), secret->size());
    }
    return written ? Result<void>() : std::unexpected(std::move(written).error());
}

}  // namespace ballast::agent
