#include "coordinator/plan/health/rack_failure.hpp"

#include <gmock/gmock.h>

#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

struct RackFailureCase {
    const char* what;
    std::string brokers;      // a rack for each, or ? for none
    std::string controllers;  // likewise; = is the host of the broker with the same index
    std::string down;
    std::string answer;  // about the rack a
};

std::string judge_rack_a(const RackFailureCase& given) {
    auto view = test::quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}}, true);
    std::map<std::string, std::string> hosts;
    for (std::size_t i = 0; i < 3; ++i) {
        auto& broker = view.nodes[i];
        auto& controller = view.nodes[3 + i];
        broker.address = broker.name;
        broker.rack = view.kafka.brokers[i].rack =
            given.brokers[i] == '?' ? "" : given.brokers.substr(i, 1);
        controller.address = given.controllers[i] == '=' ? broker.address : controller.name;
        if (std::isalpha(given.controllers[i]) != 0) {
            hosts[controller.address] = given.controllers.substr(i, 1);
        }
        view.kafka.quorum.voters[i].follows = controller.name != given.down;
    }
    if (given.down.starts_with("kafka")) {
        test::take_down(view, given.down);
    }
    const auto result = may_lose_rack(view, "a", hosts, {});
    auto text = std::string(to_string(result.answer));
    for (const auto& blocker : result.blockers) {
        text += " " + blocker.code;
    }
    return text;
}

TEST(RackFailure, IsToleratedOnlyIfPartitionsAndQuorumAreKnownToSurviveIt) {
    for (const auto& given : std::vector<RackFailureCase>{
             {"a broker and a controller fail together", "abc", "abc", "", "yes"},
             {"controllers share the brokers' hosts", "abc", "===", "", "yes"},
             {"the rack has only a controller", "bcd", "abc", "", "yes"},
             {"its broker is down already", "abc", "abc", "kafka-0", "yes"},
             {"two replicas are in it", "aab", "abc", "", "no UNDER_MIN_ISR"},
             {"another broker is down", "abc", "abc", "kafka-1", "no UNDER_MIN_ISR"},
             {"two voters are in it", "abc", "aab", "", "no CONTROLLERS_NO_MAJORITY"},
             {"another voter is down", "abc", "abc", "controller-101",
              "no CONTROLLERS_NO_MAJORITY"},
             {"a voter's rack is unknown", "abc", "ab?", "", "unknown RACK_UNKNOWN"},
             {"a broker has no rack", "ab?", "abc", "", "unknown RACK_UNKNOWN"},
             {"it is lost either way", "abc", "aa?", "", "no RACK_UNKNOWN CONTROLLERS_NO_MAJORITY"},
             {"its name is mistyped", "bcd", "bcd", "", "unknown NO_SUCH_RACK"}}) {
        EXPECT_EQ(judge_rack_a(given), given.answer) << given.what;
    }
}

TEST(RackFailure, IsUnknownForAVoterBesideBrokersOfSeveralRacks) {
    auto view = test::quorum_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}}, true);
    for (auto& node : view.nodes) {
        node.address = "127.0.0.1";
    }
    for (auto& broker : view.kafka.brokers) {
        broker.rack = std::to_string(broker.id);
    }
    EXPECT_EQ(to_string(may_lose_rack(view, "1", {}, {}).answer), "unknown");
}

TEST(RackFailure, IsNotToleratedWhileAPartitionElsewhereIsBelowItsMinimum) {
    const auto view = test::cluster_of(3, 3, {{"orders", 2, {{{1, 2}, {1}}}}}, {"a", "b", "c"});
    EXPECT_THAT(may_lose_rack(view, "a", {}, {}).blockers,
                testing::Contains(testing::Field(&Blocker::code, "UNDER_MIN_ISR")));
}

TEST(RackFailure, IsUnknownWithoutFreshMetadata) {
    auto view = test::cluster_of(3, 3, {}, {"a", "b", "c"});
    view.kafka.taken.reset();
    EXPECT_EQ(may_lose_rack(view, "a", {}, {}).answer, Answer::unknown);
}

}  // namespace
}  // namespace ballast::coordinator
