#include "coordinator/state/backup_file.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>

#include "common/base/bytes.hpp"
#include "common/base/clock.hpp"
#include "common/base/json.hpp"

namespace ballast {
namespace {

// The header: magic, version, scrypt cost (0 without encryption), salt, nonce, and the size of the
// body. The body follows, then the SHA-256 of everything before it. That checksum is what tells a
// damaged file from a wrong passphrase.
constexpr std::string_view kBackupMagic = "BALLAST-BACKUP\n";
constexpr int kBackupVersion = 1;
constexpr std::size_t kSaltBytes = 16;
constexpr std::size_t kNonceBytes = 12;
constexpr std::size_t kBodySizeBytes = 8;
constexpr std::size_t kVersionAt = kBackupMagic.size();
constexpr std::size_t kCostAt = kVersionAt + 1;
constexpr std::size_t kSaltAt = kCostAt + 1;
constexpr std::size_t kNonceAt = kSaltAt + kSaltBytes;
constexpr std::size_t kBodySizeAt = kNonceAt + kNonceBytes;
constexpr std::size_t kHeaderBytes = kBodySizeAt + kBodySizeBytes;
constexpr std::size_t kTagBytes = 16;
constexpr std::size_t kChecksumBytes = 32;
constexpr JsonLimits kManifestLimits{.bytes = std::size_t{16} << 20U, .depth = 8};

std::unexpected<Error> damaged_backup(std::string_view why) {
    return fail(ErrorKind::invalid, fmt::format("the backup is damaged: {}", why),
                "BACKUP_DAMAGED");
}

std::unexpected<Error> truncated_backup(std::size_t size) {
    return fail(ErrorKind::invalid,
                fmt::format("the backup is truncated after {} bytes: copy it again, or use another "
                            "backup",
                            size),
                "BACKUP_TRUNCATED");
}

const unsigned char* unsigned_bytes(std::string_view bytes) {
    return reinterpret_cast<const unsigned char*>(bytes.data());
}

int header_byte(std::string_view header, std::size_t at) {
    return static_cast<unsigned char>(header[at]);
}

struct FreeCipher {
    void operator()(EVP_CIPHER_CTX* context) const { EVP_CIPHER_CTX_free(context); }
};
using BackupCipher = std::unique_ptr<EVP_CIPHER_CTX, FreeCipher>;

// Encrypts or decrypts `text` in place, with the header as associated data. The caller finishes the
// cipher, which produces or checks the tag.
Result<BackupCipher> run_cipher(std::string& text, std::string_view header,
                                std::string_view passphrase, bool encrypts) {
    constexpr std::uint64_t kBlockSize = 8;
    constexpr std::uint64_t kMostMemory = std::uint64_t{2048} << unsigned{kMostScryptCost};
    std::array<unsigned char, 32> key{};
    BackupCipher cipher(EVP_CIPHER_CTX_new());
    auto* const data = reinterpret_cast<unsigned char*>(text.data());
    int written = 0;
    const bool done =
        cipher &&
        EVP_PBE_scrypt(passphrase.data(), passphrase.size(), unsigned_bytes(header) + kSaltAt,
                       kSaltBytes, std::uint64_t{1} << header_byte(header, kCostAt), kBlockSize, 1,
                       kMostMemory, key.data(), key.size()) == 1 &&
        EVP_CipherInit_ex(cipher.get(), EVP_aes_256_gcm(), nullptr, key.data(),
                          unsigned_bytes(header) + kNonceAt, encrypts ? 1 : 0) == 1 &&
        EVP_CipherUpdate(cipher.get(), nullptr, &written, unsigned_bytes(header),
                         static_cast<int>(header.size())) == 1 &&
        EVP_CipherUpdate(cipher.get(), data, &written, data, static_cast<int>(text.size())) == 1;
    OPENSSL_cleanse(key.data(), key.size());
    if (!done) {
        return fail(ErrorKind::internal,
                    "OpenSSL cannot run scrypt and AES-256-GCM: check that enough memory is free");
    }
    return cipher;
}

bool finish_cipher(const BackupCipher& cipher) {
    std::array<unsigned char, EVP_MAX_BLOCK_LENGTH> rest{};  // GCM leaves nothing over
    int written = 0;
    return EVP_CipherFinal_ex(cipher.get(), rest.data(), &written) == 1;
}

Result<void> encrypt_body(std::string& body, std::string_view header, std::string_view passphrase) {
    TRY(const auto cipher, run_cipher(body, header, passphrase, true));
    std::string tag(kTagBytes, '\0');
    if (!finish_cipher(cipher) ||
        EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_GET_TAG, int{kTagBytes}, tag.data()) != 1) {
        return fail(ErrorKind::internal, "OpenSSL cannot encrypt the backup");
    }
    body += tag;
    return {};
}

Result<std::string> decrypt_body(std::string_view body, std::string_view header,
                                 std::string_view passphrase) {
    const int cost = header_byte(header, kCostAt);
    if (cost < kLeastScryptCost || cost > kMostScryptCost || body.size() < kTagBytes) {
        return damaged_backup("its encryption parameters are out of range");
    }
    if (passphrase.empty()) {
        return fail(ErrorKind::invalid, "the backup is encrypted: pass --passphrase-file",
                    "PASSPHRASE_NEEDED");
    }
    std::string payload(body.substr(0, body.size() - kTagBytes));
    std::string tag(body.substr(payload.size()));
    TRY(const auto cipher, run_cipher(payload, header, passphrase, false));
    if (EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_SET_TAG, int{kTagBytes}, tag.data()) != 1 ||
        !finish_cipher(cipher)) {
        return fail(ErrorKind::invalid,
                    "cannot decrypt the backup: the passphrase is wrong, or the file was altered "
                    "deliberately",
                    "WRONG_PASSPHRASE");
    }
    return payload;
}

std::string payload_of(const Backup& backup) {
    std::string contents;
    const auto append = [&contents](const std::string& content) {
        contents += content;
        return json_object(
            {{"size", Json::UInt64{content.size()}}, {"sha256", sha256_hex(content)}});
    };
    Json::Value manifest;
    manifest["cluster"] = backup.cluster;
    manifest["created"] = backup.created;
    manifest["directory"] = backup.directory;
    manifest["files"] = Json::arrayValue;
    for (const auto& [path, content] : backup.files) {
        manifest["files"].append(append(content))["path"] = path;
    }
    manifest["journal"] = append(backup.journal);
    return to_json(manifest) + "\n" + contents;
}

// Takes the content that `entry` describes from the front of `rest`.
Result<std::string> take_content(const JsonView& entry, std::string_view name,
                                 std::string_view& rest) {
    TRY(const auto size, entry.integer("size"));
    TRY(const auto checksum, entry.string("sha256"));
    const auto content = rest.substr(0, static_cast<std::size_t>(size));
    if (static_cast<std::int64_t>(content.size()) != size || sha256_hex(content) != checksum) {
        return fail(ErrorKind::invalid, fmt::format("{} does not match its checksum", name));
    }
    rest.remove_prefix(content.size());
    return std::string(content);
}

Result<void> add_backup_file(StateFiles& files, const JsonView& entry, std::string_view& rest) {
    TRY(const auto path, entry.string("path"));
    if (!is_state_path(path)) {
        return fail(ErrorKind::invalid,
                    fmt::format("the entry '{}' lies outside the coordinator's state", path));
    }
    if (files.contains(path) || files.size() == kMostStateFiles) {
        return fail(ErrorKind::invalid, fmt::format("the entry '{}' is one too many", path));
    }
    TRY(files[path], take_content(entry, path, rest));
    return {};
}

Result<Backup> read_payload(std::string_view payload) {
    const auto end = payload.find('\n');
    if (end == std::string_view::npos) {
        return fail(ErrorKind::invalid, "it has no manifest");
    }
    TRY(const auto root, parse_json(payload.substr(0, end), kManifestLimits));
    const JsonView manifest(root);
    Backup backup;
    TRY(backup.cluster, manifest.string("cluster"));
    TRY(backup.created, manifest.string("created"));
    TRY(backup.directory, manifest.string("directory"));
    // The name becomes the name of a directory.
    if (backup.cluster.contains('/') || !is_state_path("nodes/" + backup.cluster) ||
        !parse_rfc3339(backup.created)) {
        return fail(ErrorKind::invalid, "its cluster name or its time is invalid");
    }
    auto rest = payload.substr(end + 1);
    TRY(const auto entries, manifest.objects("files"));
    for (const auto& entry : entries) {
        TRY_VOID(add_backup_file(backup.files, entry, rest));
    }
    for (const auto& [path, content] : backup.files) {
        const auto below = backup.files.lower_bound(path + "/");
        if (below != backup.files.end() && below->first.starts_with(path + "/")) {
            return fail(ErrorKind::invalid, fmt::format("'{}' is a file and a directory", path));
        }
    }
    TRY(const auto journal, manifest.object("journal"));
    TRY(backup.journal, take_content(journal, "the journal", rest));
    if (!rest.empty()) {
        return fail(ErrorKind::invalid, "it has contents that its manifest does not list");
    }
    return backup;
}

// Checks the header and the checksum.
Result<std::string_view> body_of_backup(std::string_view bytes) {
    if (bytes.empty() || !kBackupMagic.starts_with(bytes.substr(0, kBackupMagic.size()))) {
        return fail(ErrorKind::invalid, "the file was not created by `ballast backup`",
                    "NOT_A_BACKUP");
    }
    if (bytes.size() > kVersionAt && header_byte(bytes, kVersionAt) > kBackupVersion) {
        return fail(ErrorKind::invalid,
                    fmt::format("the backup has format {}, but this version of Ballast reads only "
                                "format {}: restore it with the version that created it",
                                header_byte(bytes, kVersionAt), kBackupVersion),
                    "BACKUP_TOO_NEW");
    }
    if (bytes.size() < kHeaderBytes) {
        return truncated_backup(bytes.size());
    }
    const auto size = from_big_endian(bytes.substr(kBodySizeAt, kBodySizeBytes));
    if (size > kLargestBackup) {
        return damaged_backup(fmt::format("it claims more than {} MiB", kLargestBackup >> 20U));
    }
    const auto checked = kHeaderBytes + size;
    if (bytes.size() < checked + kChecksumBytes) {
        return truncated_backup(bytes.size());
    }
    if (sha256(bytes.substr(0, checked)) != bytes.substr(checked)) {
        return damaged_backup("it does not match its checksum; copy it again, or use another one");
    }
    return bytes.substr(kHeaderBytes, size);
}

}  // namespace

Result<std::string> encode_backup(const Backup& backup, std::string_view passphrase, int cost) {
    auto body = payload_of(backup);
    TRY_VOID(read_payload(body));
    const bool encrypts = !passphrase.empty();
    const std::uint64_t size = body.size() + (encrypts ? kTagBytes : 0);
    std::string bytes(kBackupMagic);
    bytes += static_cast<char>(kBackupVersion);
    bytes += static_cast<char>(encrypts ? cost : 0);
    bytes += random_bytes(kSaltBytes + kNonceBytes);
    for (auto left = kBodySizeBytes; left-- > 0;) {
        bytes += static_cast<char>(size >> (8 * left) & 0xFFU);
    }
    if (encrypts) {
        TRY_VOID(encrypt_body(body, bytes, passphrase));
    }
    bytes += body;
    bytes += sha256(bytes);
    if (bytes.size() > kLargestBackup) {
        return fail(ErrorKind::invalid,
                    fmt::format("the backup would be larger than {} MiB", kLargestBackup >> 20U));
    }
    return bytes;
}

Result<Backup> decode_backup(std::string_view bytes, std::string_view passphrase) {
    TRY(const auto body, body_of_backup(bytes));
    if (header_byte(bytes, kCostAt) != 0) {
        TRY(const auto payload, decrypt_body(body, bytes.substr(0, kHeaderBytes), passphrase));
        return parse_backup_payload(payload);
    }
    // Anyone can make an unencrypted backup, so one must not pass for the encrypted one.
    if (!passphrase.empty()) {
        return fail(ErrorKind::invalid,
                    "the backup is not encrypted: if you expect that, omit --passphrase-file",
                    "BACKUP_NOT_ENCRYPTED");
    }
    return parse_backup_payload(body);
}

Result<Backup> parse_backup_payload(std::string_view payload) {
    auto backup = read_payload(payload);
    if (!backup) {
        return damaged_backup(backup.error().message);
    }
    return backup;
}

Result<void> check_new_passphrase(std::string_view passphrase) {
    constexpr std::size_t kShortestPassphrase = 12;
    if (!passphrase.empty() && passphrase.size() < kShortestPassphrase) {
        return fail(ErrorKind::invalid,
                    fmt::format("the passphrase must have at least {} characters; `openssl rand "
                                "-base64 32` creates a good one",
                                kShortestPassphrase));
    }
    return {};
}

}  // namespace ballast
