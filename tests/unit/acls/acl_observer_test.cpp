#include "agent/acls/acl_observer.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "common/net/run_here.hpp"
#include "tests/unit/acls/hasty_clock.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::agent {
namespace {

using agent_api::AclUses;
using agent_api::AclUsesRequest;
using ::testing::HasSubstr;

class ObservedNode : public testing::Test {
  protected:
    ObservedNode() { start_agent(); }
    void TearDown() override { disk_.join(); }

    void start_agent() {
        observer_.emplace(
            clock_, disk_, folder_.path() / "level",
            AuthorizerLevel{.read = [this] { return read_level(); },
                            .set = [this](const std::string& to) { return set_level(to); }});
    }

    // Returns whether the request is in the stored log.
    bool request(const char* topic, const char* rule = "DefaultAllow") {
        return level_ == "DEBUG" && logs_ &&
               !observer_->consumes(
                   {.time = clock_.wall(),
                    .level = LogLevel::debug,
                    .logger = kAuthorizerLogger,
                    .message = fmt::format(
                        "Principal = User:a is Allowed operation = WRITE from host = ::1 on "
                        "resource = Topic:LITERAL:{} for request = Produce with resourceRefCount "
                        "= 1 based on rule {}",
                        topic, rule)});
    }

    boost::asio::awaitable<Result<std::string>> read_level() {
        if (!answers_) {
            co_return fail(ErrorKind::timed_out, "the JVM is frozen");
        }
        request("own", "SuperUser");
        co_return level_;
    }

    boost::asio::awaitable<Result<void>> set_level(std::string level) {
        level_ = std::move(level);
        co_return loses_answer_ ? fail(ErrorKind::timed_out, "no answer") : Result<void>();
    }

    Result<AclUses> ask(AclUsesRequest asked) { return run_here(observer_->observe(asked, jvm_)); }
    void begin() { ASSERT_EQ(ask({.is_first = true}).value().gap, ""); }
    AclUses end() { return ask({.is_last = true}).value(); }
    bool tick() { return run_here(observer_->restore_if_unused()).has_value(); }

    test::TemporaryFolder folder_;
    test::HastyClock clock_;
    boost::asio::thread_pool disk_{1};
    std::optional<AclObserver> observer_;
    std::string level_ = "WARN";
    std::string jvm_ = "first";
    bool answers_ = true;
    bool logs_ = true;
    bool loses_answer_ = false;
};

TEST_F(ObservedNode, CountsRequestsInsteadOfStoringThemAndRestoresTheLevel) {
    begin();
    EXPECT_TRUE(tick());
    EXPECT_FALSE(request("orders"));
    for (int repeats = 0; repeats < 2; ++repeats) {
        const auto found = end();
        EXPECT_EQ(found.gap, "");
        EXPECT_EQ(found.uses.at(0).name, "orders");
        EXPECT_EQ(level_, "WARN");
    }
    level_ = "DEBUG";
    start_agent();
    EXPECT_TRUE(tick());
    EXPECT_TRUE(request("orders")) << "a level that somebody sets later is theirs";
}

TEST_F(ObservedNode, RestoresTheLevelWithoutTheCoordinatorAndAfterAFreeze) {
    begin();
    clock_.now += agent_api::kAclUsesLease;
    answers_ = false;
    EXPECT_FALSE(tick());
    answers_ = true;
    EXPECT_TRUE(tick());
    EXPECT_EQ(level_, "WARN");
    EXPECT_THAT(end().gap, HasSubstr("was not observed for a while"));
    EXPECT_EQ(level_, "WARN");
}

TEST_F(ObservedNode, RestoresTheLevelAfterACrashOfItsAgent) {
    begin();
    start_agent();
    EXPECT_FALSE(request("orders"));
    EXPECT_TRUE(tick());
    EXPECT_EQ(level_, "WARN");
    begin();
    start_agent();
    EXPECT_THAT(end().gap, HasSubstr("agent restarted"));
    EXPECT_EQ(level_, "WARN");
}

TEST_F(ObservedNode, RestoresALevelWhoseChangeWasNotAnswered) {
    loses_answer_ = true;
    EXPECT_FALSE(ask({.is_first = true}));
    loses_answer_ = false;
    level_ = "WARN";  // The broker applies the change late.
    EXPECT_TRUE(tick());
    level_ = "DEBUG";
    EXPECT_TRUE(tick());
    EXPECT_EQ(level_, "WARN");
}

TEST_F(ObservedNode, RaisesNoLevelThatItCannotRecord) {
    std::filesystem::create_directories(folder_.path() / "level/in-the-way");
    EXPECT_FALSE(ask({.is_first = true}));
    EXPECT_EQ(level_, "WARN");
}

TEST_F(ObservedNode, LeavesALevelThatSomebodyElseHasSet) {
    begin();
    level_ = "ERROR";
    EXPECT_THAT(end().gap, HasSubstr("somebody set"));
    EXPECT_EQ(level_, "ERROR");
    level_ = "DEBUG";
    EXPECT_EQ(ask({.observation = 2, .is_first = true}).value().gap, "");
    EXPECT_TRUE(request("orders"));
    EXPECT_EQ(ask({.observation = 2, .is_last = true}).value().total, 1U);
    EXPECT_EQ(level_, "DEBUG");
}

TEST_F(ObservedNode, HasAGapAfterARestartOfItsJvm) {
    begin();
    jvm_ = "second";
    EXPECT_THAT(end().gap, HasSubstr("restarted"));
}

TEST_F(ObservedNode, HasAGapAfterDroppedLines) {
    begin();
    observer_->on_dropped_lines();
    EXPECT_THAT(end().gap, HasSubstr("faster"));
}

TEST_F(ObservedNode, GivesNoAnswerWhileItsLogIsSilent) {
    begin();
    logs_ = false;
    EXPECT_THAT(ask({}).error().message, HasSubstr("does not show"));
    logs_ = true;
    answers_ = false;
    EXPECT_FALSE(ask({}));
    answers_ = true;
    EXPECT_EQ(end().gap, "") << "a log that was only late has lost nothing";
}

}  // namespace
}  // namespace ballast::agent
