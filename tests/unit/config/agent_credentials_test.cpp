#include "agent/secrets/agent_credentials.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "agent/secrets/kept_secrets.hpp"
#include "common/base/files.hpp"
#include "tests/unit/config/support.hpp"

namespace ballast::agent {
namespace {

using ::testing::HasSubstr;

class AgentCredentials : public ::testing::Test {
  protected:
    void SetUp() override {
        if (::access("/dev/shm", W_OK) != 0) {
            GTEST_SKIP() << "no tmpfs at /dev/shm";
        }
        root_ = std::make_unique<test::TemporaryFolder>("/dev/shm");
        folder_ = root_->path() / "demo" / "kafka-0";
    }

    static mode_t mode_of(const std::filesystem::path& file) {
        struct stat facts{};
        return ::stat(file.c_str(), &facts) == 0 ? facts.st_mode & 0777U : 0;
    }

    std::string refusal() {
        const auto made = make_agent_credentials(folder_);
        return made ? "none" : made.error().code;
    }

    std::unique_ptr<test::TemporaryFolder> root_;
    std::filesystem::path folder_;
};

TEST_F(AgentCredentials, AreTwoFilesThatOnlyWeRead) {
    ASSERT_TRUE(make_agent_credentials(folder_));
    EXPECT_EQ(mode_of(folder_), 0700U);
    EXPECT_EQ(mode_of(folder_ / "agent.password"), 0400U);
    EXPECT_EQ(mode_of(folder_ / "agent.jaas"), 0400U);
    const auto password = *read_file(folder_ / "agent.password");
    EXPECT_EQ(password.size(), 64U);
    EXPECT_EQ(*read_file(folder_ / "agent.jaas"),
              "org.apache.kafka.common.security.plain.PlainLoginModule required "
              "username=\"ballast-agent\" password=\"" +
                  password + "\" user_ballast-agent=\"" + password + "\";");
}

TEST_F(AgentCredentials, AreNewForEachStart) {
    ASSERT_TRUE(make_agent_credentials(folder_));
    const auto first = *read_file(folder_ / "agent.password");
    ASSERT_TRUE(make_agent_credentials(folder_));
    EXPECT_NE(*read_file(folder_ / "agent.password"), first);
}

TEST_F(AgentCredentials, NeverLieOnADisk) {
    struct stat facts{};
    const test::TemporaryFolder disk;
    folder_ = disk.path() / "demo" / "kafka-0";
    ASSERT_EQ(::stat(disk.path().c_str(), &facts), 0);
    const auto code = refusal();
    if (code == "none") {
        GTEST_SKIP() << "/tmp is a tmpfs here";
    }
    EXPECT_EQ(code, "SECRETS_NOT_ON_TMPFS");
    EXPECT_FALSE(std::filesystem::exists(folder_ / "agent.password"));
}

TEST_F(AgentCredentials, AFolderThatOthersMayReadIsRefused) {
    ASSERT_TRUE(make_folders(folder_, 0750));
    EXPECT_EQ(refusal(), "SECRETS_NOT_PRIVATE");
}

TEST_F(AgentCredentials, AFolderThatOthersMayReplaceIsRefused) {
    ASSERT_TRUE(make_folders(folder_, 0700));
    for (const auto& folder : {folder_.parent_path(), root_->path()}) {
        ASSERT_EQ(::chmod(folder.c_str(), 0770), 0);
        EXPECT_EQ(refusal(), "SECRETS_NOT_PRIVATE") << folder;
        ASSERT_EQ(::chmod(folder.c_str(), 0700), 0);
    }
    EXPECT_EQ(refusal(), "none");
}

TEST_F(AgentCredentials, MayLieInFoldersThatOnlyRootWrites) {
    if (::geteuid() != 0) {
        GTEST_SKIP() << "only root makes one";
    }
    ASSERT_TRUE(make_folders(folder_, 0700));
    ASSERT_EQ(::chmod(folder_.parent_path().c_str(), 0755), 0);
    EXPECT_EQ(refusal(), "none") << "as systemd makes them below /run";
}

TEST_F(AgentCredentials, MayLieDirectlyBelowAVolumesTop) {
    folder_ = root_->path();  // /dev/shm itself is root's, and all may write there
    EXPECT_EQ(refusal(), "none");
    folder_ = "/dev/shm";
    const auto made = make_secrets_folder(folder_);
    ASSERT_FALSE(made);
    EXPECT_NE(made.error().message.find("use a subdirectory of this volume"), std::string::npos);
}

TEST_F(AgentCredentials, ALinkInThePathIsRefused) {
    ASSERT_TRUE(make_folders(root_->path() / "elsewhere" / "kafka-0", 0700));
    std::filesystem::create_directory_symlink(root_->path() / "elsewhere", root_->path() / "demo");
    EXPECT_EQ(refusal(), "SECRETS_NOT_PRIVATE");
}

TEST_F(AgentCredentials, APathThatKafkaWouldCutIsRefused) {
    for (const char* name : {"a:b", "a}b"}) {
        folder_ = root_->path() / name / "kafka-0";
        EXPECT_EQ(refusal(), "SECRETS_BAD_PATH");
    }
    folder_ = "relative";
    EXPECT_EQ(refusal(), "SECRETS_BAD_PATH");
}

TEST_F(AgentCredentials, OfTheBrokersAreTheClustersPassword) {
    const test::TemporaryFolder disk;
    const auto file = disk.path() / "replication.password";
    const auto code = [&] {
        const auto made = make_broker_credentials(folder_, file);
        return made ? "none" : made.error().code;
    };
    EXPECT_EQ(code(), "REPLICATION_PASSWORD_MISSING");
    for (const std::string damaged : {"", "\n", "a\" user_x=\"b", "a b", "\xff"}) {
        ASSERT_TRUE(write_file_durably(file, damaged, 0600));
        EXPECT_EQ(code(), "REPLICATION_PASSWORD_DAMAGED") << damaged;
    }
    EXPECT_FALSE(std::filesystem::exists(folder_ / "replication.jaas"));
    ASSERT_TRUE(write_file_durably(file, "0123abc\n", 0600));
    EXPECT_EQ(code(), "none");
    EXPECT_EQ(mode_of(folder_ / "replication.jaas"), 0400U);
    EXPECT_EQ(*read_file(folder_ / "replication.jaas"),
              "org.apache.kafka.common.security.plain.PlainLoginModule required "
              "username=\"ballast-broker\" password=\"0123abc\" user_ballast-broker=\"0123abc\";");
}

// As logind does it when their user logs out.
TEST_F(AgentCredentials, AreWrittenAnewWhereTheyAreGone) {
    ASSERT_TRUE(make_agent_credentials(folder_));
    const auto password = *read_file(folder_ / "agent.password");
    const auto jaas = *read_file(folder_ / "agent.jaas");
    KeptSecrets kept(folder_);
    EXPECT_EQ(kept.restore(), "") << "nothing is kept yet";
    kept.remember();
    EXPECT_EQ(kept.restore(), "") << "nothing is gone";
    std::filesystem::remove_all(folder_.parent_path());
    EXPECT_THAT(kept.restore(), HasSubstr("have been restored"));
    EXPECT_EQ(*read_file(folder_ / "agent.password"), password);
    EXPECT_EQ(*read_file(folder_ / "agent.jaas"), jaas);
    EXPECT_EQ(mode_of(folder_ / "agent.password"), 0400U);
    std::filesystem::remove(folder_ / "agent.password");
    EXPECT_THAT(kept.restore(), HasSubstr("have been restored"));
    EXPECT_EQ(*read_file(folder_ / "agent.password"), password);
}

TEST_F(AgentCredentials, ThoseOfTheNextJvmAreItsOwn) {
    ASSERT_TRUE(make_agent_credentials(folder_));
    KeptSecrets kept(folder_);
    kept.remember();
    ASSERT_TRUE(make_agent_credentials(folder_));
    const auto password = *read_file(folder_ / "agent.password");
    kept.remember();
    std::filesystem::remove_all(folder_);
    EXPECT_THAT(kept.restore(), HasSubstr("have been restored"));
    EXPECT_EQ(*read_file(folder_ / "agent.password"), password);
}

TEST_F(AgentCredentials, WhatCannotBeWrittenAnewIsToldOnce) {
    ASSERT_TRUE(make_agent_credentials(folder_));
    KeptSecrets kept(folder_);
    kept.remember();
    std::filesystem::remove_all(folder_);
    ASSERT_EQ(::chmod(root_->path().c_str(), 0770), 0);  // somebody may have planted a folder there
    EXPECT_THAT(kept.restore(), HasSubstr("cannot restore the node's missing secrets"));
    EXPECT_EQ(kept.restore(), "");
    EXPECT_FALSE(std::filesystem::exists(folder_ / "agent.password"));
    ASSERT_EQ(::chmod(root_->path().c_str(), 0700), 0);
    EXPECT_THAT(kept.restore(), HasSubstr("have been restored"));
}

}  // namespace
}  // namespace ballast::agent
