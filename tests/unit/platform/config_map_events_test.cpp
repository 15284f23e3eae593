#include "coordinator/platform/kubernetes/config_map_events.hpp"

#include <gmock/gmock.h>

#include <atomic>
#include <optional>
#include <string>

#include "common/base/files.hpp"
#include "coordinator/admin/support/rotated_files.hpp"
#include "coordinator/event_log.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

class EventsOfPods : public ::testing::Test {
  protected:
    ballast::test::FakeKubernetes server_;
    ballast::test::TemporaryFolder root_;

    void tell(const char* pod, const std::string& event) const {
        EventLog(root_.path() / pod).add(WallTime{}, event);
    }
    Result<void> synchronize(const char* pod) const {
        return ConfigMapEvents(server_.api(), "demo", root_.path() / pod).synchronize();
    }
    std::string events_in(const char* pod) const {
        std::string text;
        for (const auto& file : rotated_files(root_.path() / pod, "events.log")) {
            text += read_file(file).value();
        }
        return text;
    }
    std::string stored() const {
        return server_.object("configmaps/demo-events")["data"]["events.log"].asString();
    }
};

TEST_F(EventsOfPods, ReachTheNextPodOnceAndInOrder) {
    tell("a", "first");
    ASSERT_TRUE(synchronize("a"));
    tell("b", "second");
    ASSERT_TRUE(synchronize("b"));
    ASSERT_TRUE(synchronize("b"));  // Its container has restarted.
    ASSERT_TRUE(synchronize("c"));
    EXPECT_THAT(events_in("c"), ::testing::MatchesRegex("[^\n]*first[^\n]*\n[^\n]*second[^\n]*\n"));
    EXPECT_EQ(events_in("b"), events_in("c"));
}

TEST_F(EventsOfPods, AreNotOverwrittenByAPodThatCouldNotReadThem) {
    tell("a", "first");
    ASSERT_TRUE(synchronize("a"));
    std::atomic<bool> fails = true;
    server_.before = [&](const std::string& call) -> std::optional<http::Response> {
        if (fails && call.starts_with("get ")) {
            return ballast::test::FakeKubernetes::status(403, "Forbidden", "no");
        }
        return std::nullopt;
    };
    tell("b", "second");
    EXPECT_FALSE(synchronize("b"));
    fails = false;
    ASSERT_TRUE(synchronize("b"));
    EXPECT_THAT(stored(), ::testing::ContainsRegex("first.*second"));
}

TEST_F(EventsOfPods, AreBoundedAndMaskedAndWrittenOnlyAfterAChange) {
    for (int number = 0; number < 300; ++number) {
        tell("a", "event " + std::to_string(number) + " " + std::string(1000, '.'));
    }
    tell("a", "set ssl.key.password=hunter2");
    tell("a", std::string(kMostKeptEventBytes, '.'));
    ConfigMapEvents events(server_.api(), "demo", root_.path() / "a");
    ASSERT_TRUE(events.synchronize());
    const auto text = stored();
    EXPECT_LE(text.size(), kMostKeptEventBytes);
    EXPECT_TRUE(text.starts_with("{") && text.contains("event 299 ") && text.contains("ssl.key"));
    EXPECT_FALSE(text.contains("event 0 ") || text.contains("hunter2"));
    const auto calls = server_.calls().size();
    ASSERT_TRUE(events.synchronize());
    EXPECT_EQ(server_.calls().size(), calls);
}

}  // namespace
}  // namespace ballast::coordinator
