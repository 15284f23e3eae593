#include "coordinator/state/backup_file.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "common/base/bytes.hpp"

namespace ballast {
namespace {

constexpr const char* kSamplePassphrase = "correct horse battery";
constexpr std::size_t kVersionByte = 15;
constexpr std::size_t kCostByte = 16;
constexpr std::size_t kSizeByte = 45;

Backup sample_backup() {
    return {.cluster = "demo",
            .created = "2026-01-31T09:00:00Z",
            .directory = "/srv/demo",
            .files = {{"pki/ca.key", "the secret key"},
                      {"pki/replication.password", ""},
                      {"users/app/password", std::string("a\0\n\xFF", 4)}},
            .journal = R"({"epoch":1,"operations":[]})"};
}

std::string sample_bytes(std::string_view passphrase) {
    return encode_backup(sample_backup(), passphrase, kLeastScryptCost).value();
}

std::string code_of(const Result<Backup>& backup) {
    return backup ? "accepted" : backup.error().code;
}

// Changes one byte and makes the file's checksum fit again.
std::string with_byte(std::string bytes, std::size_t at, int value) {
    bytes[at] = static_cast<char>(value);
    bytes.resize(bytes.size() - 32);
    return bytes + sha256(bytes);
}

std::string payload_with(const std::vector<std::string>& paths, const char* cluster = "demo") {
    const auto empty = fmt::format(R"("size":0,"sha256":"{}")", sha256_hex(""));
    std::string entries;
    for (const auto& path : paths) {
        entries += fmt::format(R"({}{{"path":"{}",{}}})", entries.empty() ? "" : ",", path, empty);
    }
    return fmt::format(R"({{"cluster":"{}","created":"2026-01-31T09:00:00Z","directory":"/d",)"
                       R"("files":[{}],"journal":{{{}}}}})"
                       "\n",
                       cluster, entries, empty);
}

TEST(BackupFile, RoundTripsWithAndWithoutEncryption) {
    EXPECT_TRUE(decode_backup(sample_bytes(""), "") == sample_backup());
    const auto encrypted = sample_bytes(kSamplePassphrase);
    EXPECT_TRUE(decode_backup(encrypted, kSamplePassphrase) == sample_backup());
    EXPECT_FALSE(encrypted.contains("secret") || encrypted.contains("users/app"));
    EXPECT_NE(encrypted, sample_bytes(kSamplePassphrase));
}

TEST(BackupFile, NamesEachProblemWithThePassphrase) {
    EXPECT_EQ(code_of(decode_backup(sample_bytes(kSamplePassphrase), "")), "PASSPHRASE_NEEDED");
    EXPECT_EQ(code_of(decode_backup(sample_bytes(kSamplePassphrase), "no")), "WRONG_PASSPHRASE");
    EXPECT_EQ(code_of(decode_backup(sample_bytes(""), kSamplePassphrase)), "BACKUP_NOT_ENCRYPTED");
}

TEST(BackupFile, RefusesEveryTruncationAndEveryChangedByte) {
    for (const auto* passphrase : {"", kSamplePassphrase}) {
        const auto bytes = sample_bytes(passphrase);
        for (std::size_t at = 1; at < bytes.size(); ++at) {
            EXPECT_EQ(code_of(decode_backup(bytes.substr(0, at), passphrase)), "BACKUP_TRUNCATED");
            auto changed = bytes;
            changed[at] = static_cast<char>(changed[at] ^ 1);
            EXPECT_FALSE(decode_backup(changed, passphrase)) << at;
        }
        EXPECT_EQ(code_of(decode_backup(bytes + "x", passphrase)), "BACKUP_DAMAGED");
    }
}

TEST(BackupFile, AuthenticatesTheHeaderAndTheBody) {
    const auto bytes = sample_bytes(kSamplePassphrase);
    for (const auto at : {kVersionByte, kCostByte, std::size_t{20}, std::size_t{40},
                          std::size_t{60}, bytes.size() - 33}) {
        EXPECT_EQ(code_of(decode_backup(with_byte(bytes, at, bytes[at] ^ 1), kSamplePassphrase)),
                  "WRONG_PASSPHRASE")
            << at;
    }
}

TEST(BackupFile, RefusesForeignNewerAndOversizedFiles) {
    const auto bytes = sample_bytes(kSamplePassphrase);
    const auto decoded = [&](std::size_t at, int value) {
        return code_of(decode_backup(with_byte(bytes, at, value), kSamplePassphrase));
    };
    EXPECT_EQ(code_of(decode_backup("", "")), "NOT_A_BACKUP");
    EXPECT_EQ(code_of(decode_backup("apiVersion: ballast/v1\n", "")), "NOT_A_BACKUP");
    EXPECT_EQ(decoded(kVersionByte, 2), "BACKUP_TOO_NEW");
    EXPECT_EQ(decoded(kCostByte, kMostScryptCost + 1), "BACKUP_DAMAGED");
    EXPECT_EQ(decoded(kSizeByte, 0xFF), "BACKUP_DAMAGED");
}

TEST(BackupFile, RefusesEntriesThatAreNotState) {
    EXPECT_TRUE(parse_backup_payload(payload_with({"pki/ca.key", "added/later.json"})));
    for (const auto* path : {"../x", "/etc/x", "pki/../../x", "pki//x", "pki/", "", "a\\u0000b",
                             "nodes/kafka-0/volume", "nodes/kafka-0/volume/data/meta.properties",
                             "coordinator/operations.db", "coordinator/run/init.json"}) {
        EXPECT_EQ(code_of(parse_backup_payload(payload_with({path}))), "BACKUP_DAMAGED") << path;
    }
    EXPECT_FALSE(parse_backup_payload(payload_with({"a", "a"})));
    EXPECT_FALSE(parse_backup_payload(payload_with({"a", "a.b", "a/b"})));
    EXPECT_FALSE(parse_backup_payload(payload_with({}, "..")));
    EXPECT_FALSE(parse_backup_payload(payload_with({}) + "unlisted"));
}

}  // namespace
}  // namespace ballast
