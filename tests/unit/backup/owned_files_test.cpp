#include "coordinator/state/owned_files.hpp"

#include <gmock/gmock.h>
#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/host/install/bundle_secrets.hpp"
#include "coordinator/operations/journal/moved_journal.hpp"
#include "coordinator/pki/authorities.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/platform/local/local_platform.hpp"
#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class OwnedFiles : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path() / "demo"};
    std::filesystem::path journal_ = folder_.root / "coordinator/operations.json";
    StateFiles moved_{{"hosts/b.json", "{}"},
                      {"members-changed", ""},
                      {"pki/ca.key", "new key"},
                      {"users/billing/password", "secret"}};

    void put(const StateFiles& files) const {
        for (const auto& [path, content] : files) {
            ASSERT_TRUE(make_folders((folder_.root / path).parent_path()));
            ASSERT_TRUE(write_file_durably(folder_.root / path, content));
        }
    }
};

TEST_F(OwnedFiles, OnlyTheCoordinatorsFilesTravel) {
    auto all = moved_;
    all.insert({{"cluster.yaml", "x"}, {"pki/operator.key", "x"}, {"keys/kafka-0/node.key", "x"}});
    EXPECT_EQ(decode_owned_files(encode_owned_files(all)), moved_);
    for (const auto* const path : {"cluster.yaml", "users/../cluster.yaml", "/pki/ca.key"}) {
        Json::Value encoded;
        encoded["files"][path] = "";
        EXPECT_FALSE(decode_owned_files(encoded)) << path;
    }
    EXPECT_FALSE(decode_owned_files(Json::Value("text")));
}

TEST_F(OwnedFiles, AFormerHostKeepsItsOldFilesAsideAfterACrashAtEachWrite) {
    const StateFiles old{
        {"pki/ca.key", "old key"}, {"pki/tokens.json", "revoked"}, {"users/gone/password", "x"}};
    auto wanted = moved_;
    wanted["cluster.yaml"] = "stays";
    for (int step = 0;; ++step) {
        SCOPED_TRACE(step);
        std::filesystem::remove_all(folder_.root);
        put(old);
        put({{"cluster.yaml", "stays"}});
        test::CrashingCalls calls(step);
        const bool completed = install_owned_files(folder_, moved_, "epoch-2", calls).has_value();
        ASSERT_TRUE(install_owned_files(folder_, moved_, "epoch-2"));
        EXPECT_EQ(read_state_files(folder_), wanted);
        EXPECT_EQ(read_state_files({folder_.root / "replaced/epoch-2"}), old);
        if (completed) {
            break;
        }
        ASSERT_TRUE(calls.crashed());
    }
    EXPECT_FALSE(std::filesystem::exists(folder_.root / "users/gone"));
}

// Scaling and rotations need no epoch, so it does not rise by itself between two moves.
TEST_F(OwnedFiles, ArriveOnceEvenIfNoOperationHasNeededAnEpoch) {
    const auto start_with = [&](std::uint64_t epoch) {
        coordinator::KeptOperations kept;
        kept.epoch = epoch;
        kept.operations.push_back({.number = 1, .id = "roll-1"});
        put({{"coordinator/operations.json",
              with_owned_files(to_json(to_json_value(kept)), moved_).value()}});
        return coordinator::make_local_platform(folder_.coordinator().root, nullptr)
            ->open_journal()
            .value()
            .kept;
    };
    const auto password = folder_.root / "users/billing/password";
    const auto arrived = start_with(0);
    EXPECT_EQ(arrived.operations.size(), 1U);
    EXPECT_EQ(read_file(password), "secret");

    put({{"users/billing/password", "rotated"}});
    start_with(0);              // the same bundle again
    start_with(arrived.epoch);  // a backup of this coordinator
    EXPECT_EQ(read_file(password), "rotated");

    EXPECT_GT(start_with(arrived.epoch + 1).epoch, arrived.epoch + 1);  // back from another host
    EXPECT_EQ(read_file(password), "secret");
}

TEST_F(OwnedFiles, TheAdminHostKeepsThemOnlyUntilTheCoordinatorAnswers) {
    const auto text = with_owned_files(R"({"epoch":2})", moved_).value();
    put({{"coordinator/operations.json", text}});
    EXPECT_EQ(drop_outdated_secrets(folder_, false), "");
    EXPECT_EQ(read_file(journal_), text);
    EXPECT_EQ(drop_outdated_secrets(folder_, true), "");
    EXPECT_EQ(read_file(journal_), R"({"epoch":2})");
}

TEST_F(OwnedFiles, AnOldCopyGoesIntoNoBundle) {
    put({{"coordinator/operations.json", with_owned_files("{}", moved_).value()}});
    std::filesystem::last_write_time(
        journal_, std::filesystem::last_write_time(journal_) - std::chrono::days{2});
    EXPECT_THAT(drop_outdated_secrets(folder_, false).value(), HasSubstr("ballast restore"));
    EXPECT_THAT(read_file(journal_).value(), Not(HasSubstr("billing")));
}

TEST_F(OwnedFiles, BundlesAfterARotationHaveNoCertificateOfTheOldCa) {
    ASSERT_TRUE(ensure_certificates(folder_, "demo", {}));
    const auto old_key = read_file(folder_.ca_key()).value();
    for (int step = 0; step < 3; ++step) {
        ASSERT_TRUE(take_authority_step(folder_, "demo", SystemClock().wall()));
    }
    ASSERT_TRUE(follow_ca_rotation(folder_));
    ASSERT_TRUE(ensure_certificates(folder_, "demo", {}));
    EXPECT_TRUE(is_of_any(read_file(folder_.coordinator().certificate()).value(),
                          {read_authorities(folder_).value().signing}));

    put({{"pki/ca.key", old_key}});
    const auto refused = follow_ca_rotation(folder_);
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("is not the key of the current CA"));
}

}  // namespace
}  // namespace ballast::cli
