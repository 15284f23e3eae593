#include "agent/facts/safe_actions.hpp"

#include "agent/facts/full_disk.hpp"
#include "tests/unit/base/scripted_calls.hpp"
#include "tests/unit/facts/support.hpp"

namespace ballast::agent {
namespace {

using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

class SafeActionsTest : public ::testing::Test {
  protected:
    test::TemporaryFolder folder_;
    NodePaths paths_{.config = folder_.path() / "config",
                     .volume = folder_.path() / "volume",
                     .log = folder_.path() / "log",
                     .secrets = {}};
    WallTime now_ = *parse_rfc3339("2026-01-31T09:08:07Z");

    std::string done(const SafeAction& action, FileCalls& calls = system_files()) const {
        const auto result = carry_out(action, paths_, now_, calls);
        return result ? *result : "error: " + result.error().message;
    }
    std::vector<std::string> names(const std::filesystem::path& folder) const {
        std::vector<std::string> out;
        for (const auto& entry : std::filesystem::directory_iterator(folder)) {
            out.push_back(entry.path().filename().string());
        }
        return out;
    }
};

TEST_F(SafeActionsTest, SendsTermToTheVeryProcess) {
    test::Child orphan([] {});
    const auto identity = identify_process(orphan.pid());
    ASSERT_TRUE(identity);
    EXPECT_EQ(done(StopOwnJvm{*identity}),
              "sent SIGTERM to process " + std::to_string(orphan.pid()));
    int status = 0;
    ASSERT_EQ(::waitpid(orphan.pid(), &status, 0), orphan.pid());
    EXPECT_TRUE(WIFSIGNALED(status));
    EXPECT_EQ(WTERMSIG(status), SIGTERM);
    EXPECT_THAT(done(StopOwnJvm{*identity}), EndsWith("has already exited"));
}

TEST_F(SafeActionsTest, NeverSignalsAnotherProcessUnderTheSamePid) {
    const test::Child other([] {});
    auto identity = *identify_process(other.pid());
    --identity.start_ticks;
    EXPECT_THAT(done(StopOwnJvm{identity}), EndsWith("has already exited"));
    EXPECT_TRUE(identify_process(other.pid())) << "a TERM would have ended it";
    EXPECT_EQ(::waitpid(other.pid(), nullptr, WNOHANG), 0);
}

TEST_F(SafeActionsTest, AnImpossiblePidIsAnError) {
    EXPECT_THAT(done(StopOwnJvm{{.pid = -1}}), HasSubstr("error: cannot open process -1"));
}

TEST_F(SafeActionsTest, MovesAsideUnderATimeAndDeletesNothing) {
    const auto data = paths_.volume / "data" / "version-2";
    test::put(data / "log.1", "one");
    EXPECT_EQ(done(MoveAside{.path = data}),
              "renamed " + data.string() + " to version-2.quarantine-20260131T090807Z");
    test::put(data / "log.1", "two");
    EXPECT_THAT(done(MoveAside{.path = data}), EndsWith("version-2.quarantine-20260131T090807Z-2"));
    EXPECT_THAT(names(data.parent_path()),
                UnorderedElementsAre("version-2.quarantine-20260131T090807Z",
                                     "version-2.quarantine-20260131T090807Z-2"));
    EXPECT_EQ(read_file(data.string() + ".quarantine-20260131T090807Z/log.1"), "one");
    EXPECT_THAT(done(MoveAside{.path = data}), EndsWith("no longer exists"));
    EXPECT_THAT(done(MoveAside{.path = paths_.volume / "no" / "such"}),
                EndsWith("no longer exists"));
}

TEST_F(SafeActionsTest, MovesAsideIntoAnotherFolder) {
    const auto data = paths_.volume / "data";
    test::put(data / "version-2" / "log.1");
    const auto aside = data / "log.1.quarantine-20260131T090807Z";
    const MoveAside action{.path = data / "version-2" / "log.1", .to = data};
    EXPECT_EQ(done(action), "renamed " + action.path.string() + " to " + aside.string());
    EXPECT_TRUE(std::filesystem::exists(aside));
    EXPECT_THAT(names(data / "version-2"), UnorderedElementsAre());
    EXPECT_THAT(done(action), EndsWith("no longer exists"));
}

TEST_F(SafeActionsTest, ACrashWhileItMovesAsideIsPutRight) {
    const auto data = paths_.volume / "data" / "version-2";
    for (int step = 0;; ++step) {
        test::put(data / "log.1");
        test::ScriptedCalls calls;
        calls.crash_at = step;
        try {
            done(MoveAside{.path = data}, calls);
            EXPECT_EQ(step, 4) << "rename, open, fsync, close";
            break;
        } catch (const test::Crash&) {
            EXPECT_THAT(done(MoveAside{.path = data}),
                        EndsWith(step == 0 ? "20260131T090807Z" : "no longer exists"));
        }
        std::filesystem::remove_all(paths_.volume);
    }
}

TEST_F(SafeActionsTest, SaysWhatCannotBeMoved) {
    const auto data = paths_.volume / "version-2";
    test::put(data / "log.1");
    for (const auto& [step, words] : std::vector<std::pair<int, std::string>>{
             {0, "error: cannot rename"}, {1, "error: cannot sync"}, {2, "error: cannot sync"}}) {
        test::ScriptedCalls calls;
        calls.fail_at = step;
        EXPECT_THAT(done(MoveAside{.path = data}, calls), HasSubstr(words));
    }
}

TEST_F(SafeActionsTest, RemovesInitializeInBothPlaces) {
    const auto data = paths_.volume / "data";
    test::put(data / "myid", "1");
    test::put(data / "initialize");
    test::put(paths_.volume / "initialize");
    EXPECT_EQ(done(RemoveInitialize{}), "removed " + (data / "initialize").string() + " and " +
                                            (paths_.volume / "initialize").string());
    EXPECT_THAT(names(data), UnorderedElementsAre("myid"));
    EXPECT_EQ(done(RemoveInitialize{}), "the file 'initialize' was already removed");

    test::put(data / "initialize");
    test::ScriptedCalls calls;
    calls.fail_at = 0;
    EXPECT_THAT(done(RemoveInitialize{}, calls), HasSubstr("error: cannot remove"));
}

TEST_F(SafeActionsTest, GivesAFullDiskItsOneStart) {
    test::put(paths_.volume / "state" / "reserve", std::string(3U << 20U, 'x'));
    const GiveBackReserve action{.keep_bytes = 1 << 20, .try_full_disk = true};
    EXPECT_EQ(done(action), "released 2Mi of reserved disk space");
    EXPECT_EQ(full_disk(paths_.volume), FullDisk::tried);
    EXPECT_EQ(done(action), "there was no reserved disk space to release")
        << "again, after a crash";
}

TEST_F(SafeActionsTest, GivesBackTheReserve) {
    test::put(paths_.volume / "state" / "reserve", std::string(1U << 20U, 'x'));
    EXPECT_EQ(done(GiveBackReserve{}), "released 1Mi of reserved disk space");
    EXPECT_EQ(done(GiveBackReserve{}), "there was no reserved disk space to release");
}

}  // namespace
}  // namespace ballast::agent
