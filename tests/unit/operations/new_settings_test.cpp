// Settings that brokers take while they run.
#include "coordinator/operations/new_settings.hpp"

#include <json/value.h>

#include "common/base/json.hpp"
#include "coordinator/operations/operation_json.hpp"
#include "tests/unit/operations/roll_fixture.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const BrokerSettings kThreads{{"num.io.threads", "9"}};

class NewSettings : public Roll {
  protected:
    void begin_settings(const BrokerSettings& settings = kThreads) {
        begin({.work = {.kind = OperationKind::settings,
                        .options = {.nodes = {"kafka-0", "kafka-1", "kafka-2", "kafka-3"}},
                        .document = {.revision = "new",
                                     .text = "new",
                                     .before = "old",
                                     .settings = settings}},
               .progress_deadline = std::chrono::seconds{30}});
    }
    const Operation& last() const { return book.all().back(); }
};

TEST_F(NewSettings, ReachAllBrokersAndRestartNone) {
    cluster.nodes.at("kafka-2").settings_in = 3;
    begin_settings();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(cluster.restarted, IsEmpty());
    for (const auto& node : last().nodes) {
        EXPECT_EQ(cluster.nodes.at(node.name).settings, kThreads) << node.name;
        EXPECT_EQ(cluster.nodes.at(node.name).offered, "new") << "for its next start";
    }
    const auto kept = read_operation(to_json(to_json_value(last())));
    ASSERT_TRUE(kept) << kept.error().message;
    EXPECT_EQ(*kept, last());
}

TEST_F(NewSettings, ThatAreRolledBackDoNotReturnWithTheNextRestart) {
    for (auto& [name, node] : cluster.nodes) {
        node.revision = "new";
        node.offered = "rolled back";
    }
    begin_settings();
    ASSERT_TRUE(run());
    for (const auto& [name, node] : cluster.nodes) {
        EXPECT_EQ(node.offered, "new") << name;
    }
}

TEST_F(NewSettings, EndWithKafkasWords) {
    cluster.nodes.at("kafka-1").refuses = "Invalid value";
    begin_settings();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::cancelled);
    EXPECT_THAT(last().message, HasSubstr("Invalid value"));
}

TEST_F(NewSettings, EndWhereABrokerDoesNotWorkByThem) {
    cluster.nodes.at("kafka-1").settings_in = 1000;
    begin_settings();
    ASSERT_TRUE(run());
    EXPECT_EQ(last().code, "NO_PROGRESS");
}

TEST_F(NewSettings, WaitForNoBrokerThatIsDown) {
    begin_settings();
    cluster.nodes.at("kafka-3").starts_in = 500;
    ASSERT_TRUE(run());
    EXPECT_EQ(last().state, OperationState::done);
    EXPECT_THAT(cluster.nodes.at("kafka-3").settings, IsEmpty());
}

TEST_F(NewSettings, AreKnownUntilAnotherValueIsGiven) {
    EXPECT_THAT(settings_given(book), IsEmpty());
    begin_settings({{"a", "1"}, {"b", "1"}});
    ASSERT_TRUE(run());
    begin_settings({{"a", "2"}, {"b", std::nullopt}});
    ASSERT_TRUE(run());
    EXPECT_THAT(settings_given(book), ElementsAre(BrokerSetting{"a", "2"}));
}

}  // namespace
}  // namespace ballast::coordinator::test
