#include "coordinator/platform/local/coordinator_process.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "common/base/files.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/cluster_state/fake_init.hpp"

namespace ballast {
namespace {

using test::FakeInit;
using test::TemporaryFolder;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class CoordinatorProcess : public testing::Test {
  protected:
    TemporaryFolder root_;
    ClusterFolder folder_{root_.path() / "demo"};
    std::vector<NodeIdentity> nodes_{
        {.cluster = "demo", .role = Role::kafka, .name = "kafka-0", .address = "127.12.2.1"}};
    FakeInit init_;
    SystemClock clock_;
};

TEST_F(CoordinatorProcess, IsWrittenOnceAndAnewWhenItsNodesChange) {
    EXPECT_EQ(write_coordinator(folder_, "demo", "127.12.0.1", nodes_).value(), true);
    EXPECT_THAT(*read_file(folder_.coordinator_identity()), HasSubstr("\"127.12.0.1\""));
    const auto token = read_file(folder_.coordinator_token());
    ASSERT_TRUE(token);
    EXPECT_TRUE(token->starts_with("operator:"));
    EXPECT_EQ(token->size(), 9U + 64U + 1U);
    struct stat status{};
    ASSERT_EQ(::stat(folder_.coordinator_token().c_str(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777U, 0600U);

    EXPECT_EQ(write_coordinator(folder_, "demo", "127.12.0.1", nodes_).value(), false);
    nodes_.push_back(nodes_.front());
    nodes_.back().name = "kafka-1";
    EXPECT_EQ(write_coordinator(folder_, "demo", "127.12.0.1", nodes_).value(), true);
    EXPECT_EQ(*read_file(folder_.coordinator_token()), *token) << "who is logged in stays so";
}

TEST_F(CoordinatorProcess, GetsANewTokenAndKeepsThoseOfPersons) {
    ASSERT_TRUE(write_coordinator(folder_, "demo", "127.12.0.1", nodes_));
    const auto before = *read_file(folder_.coordinator_token());
    const std::string own = "viewer:0123456789abcdef0123456789abcdef\n";
    ASSERT_TRUE(write_file_durably(folder_.coordinator_token(), before + own, 0600));
    ASSERT_TRUE(renew_token(folder_));
    const auto after = *read_file(folder_.coordinator_token());
    EXPECT_TRUE(after.starts_with("operator:"));
    EXPECT_TRUE(after.ends_with("\n" + own));
    EXPECT_EQ(after.size(), before.size() + own.size());
    EXPECT_FALSE(after.contains(before));
}

TEST_F(CoordinatorProcess, IsStartedWhereNoneRunsAndOnlyWithItsProgram) {
    const auto missing = start_coordinator(folder_, root_.path(), init_);
    ASSERT_FALSE(missing);
    EXPECT_THAT(missing.error().message, HasSubstr("ballast-coordinator is missing"));

    const auto program = root_.path() / "ballast-coordinator";
    ASSERT_TRUE(write_file_durably(program, "", 0700));
    EXPECT_EQ(start_coordinator(folder_, root_.path(), init_).value(), true);
    EXPECT_THAT(init_.started,
                ElementsAre((root_.path() / "ballast-init").string(), "--node-dir",
                            (folder_.root / "coordinator").string(), "--agent", program.string()));
    init_.fact = {.state = InitFact::State::alive, .process = {}};
    init_.started.clear();
    EXPECT_EQ(start_coordinator(folder_, root_.path(), init_).value(), false);
    EXPECT_TRUE(init_.started.empty());
}

TEST_F(CoordinatorProcess, IsToldToEndOnceAndAwaited) {
    EXPECT_TRUE(stop_init(folder_.coordinator(), "the coordinator", init_, clock_, clock_.steady()))
        << "none runs";
    init_.fact = {.state = InitFact::State::alive, .process = {}};
    EXPECT_TRUE(stop_init(folder_.coordinator(), "the coordinator", init_, clock_,
                          clock_.steady() + std::chrono::seconds{30}));
    EXPECT_EQ(init_.terminated, 1);
}

TEST_F(CoordinatorProcess, ThatDoesNotEndIsTold) {
    init_.fact = {.state = InitFact::State::alive, .process = {}};
    init_.looks = 1'000'000;
    const auto stopped =
        stop_init(folder_.coordinator(), "the coordinator", init_, clock_, clock_.steady());
    ASSERT_FALSE(stopped);
    EXPECT_EQ(stopped.error().kind, ErrorKind::timed_out);
}

}  // namespace
}  // namespace ballast
