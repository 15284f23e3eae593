#include <gmock/gmock.h>

#include "common/document/members.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/migration.hpp"
#include "coordinator/reconcile/member_goals.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/split_stages.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator::test {
namespace {

using ::testing::HasSubstr;

class Split : public ::testing::Test {
  protected:
    Split() {
        document.kafka.replicas = 4;
        use_combined(3, {});
    }

    void use_combined(int voters, const std::vector<TopicOf>& topics) {
        view = quorum_of(4, voters, topics);
        for (auto& one : view.nodes) {
            one.controllers = "";
        }
    }

    // Three dedicated controllers and kafka-2 are the voters.
    void interrupt() {
        document = with_goal(document, {.role = Role::controller, .replicas = 3});
        view = quorum_of(4, 3, {}, true);
        view.kafka.cluster_id = "cluster";
        auto& voters = view.kafka.quorum.voters;
        voters.insert(voters.begin(), {.id = 2, .follows = true});
    }

    // Returns the goal's step, or the refusal.
    std::string ask(Goal asked) const {
        const auto goal = scale_goal(std::move(asked), document, view, instances);
        return goal ? goal->step : goal.error().message;
    }

    std::string ask_for(int controllers, bool allow_unavailable = false) const {
        return ask({.role = Role::controller,
                    .replicas = controllers,
                    .policy = {.allow_unavailable = allow_unavailable}});
    }

    document::Document document = document::new_document("4.4.0");
    ClusterView view;
    Instances instances;
};

TEST_F(Split, NeedsConsentForAPartitionWithOneReplica) {
    use_combined(3, {{"single", 1, {{{3}, {3}}}}});
    EXPECT_THAT(ask_for(3), HasSubstr("--allow-unavailable"));
    EXPECT_EQ(ask_for(3, true), kSplitStep);
}

TEST_F(Split, TheOnlyVoterCanRestartOnceThreeHaveJoinedIt) {
    use_combined(1, {});
    EXPECT_EQ(ask_for(3), kSplitStep);
    EXPECT_THAT(ask_for(1), HasSubstr("--allow-unavailable"));
}

TEST_F(Split, IsRefusedWithAVoterDownOrHostBundles) {
    view.kafka.quorum.voters.back().follows = false;
    EXPECT_THAT(ask_for(3, true), HasSubstr("kafka-2 is not serving"));
    instances.control = NodeControl::bundles;
    EXPECT_THAT(ask_for(3), HasSubstr("every host has joined"));
}

TEST_F(Split, AnUnfinishedOneKeepsTheFirstBrokersAndCanBeRepeated) {
    interrupt();
    EXPECT_THAT(ask({.replicas = 3, .leaving = {"kafka-0"}}), HasSubstr("not finished"));
    EXPECT_THAT(ask_for(5), HasSubstr("not finished"));
    EXPECT_EQ(ask({.replicas = 3}), "");
    EXPECT_EQ(ask_for(3), kSplitStep);
}

TEST_F(Split, NoAgentIsToldAListThatLacksAVoter) {
    interrupt();
    EXPECT_TRUE(quorum_in(view).has_controller(2));
    EXPECT_FALSE(quorum_in(view).has_controller(1));
    view.kafka.quorum = {};
    EXPECT_FALSE(quorum_in(view).is_used());
}

TEST_F(Split, NoFileSetsOrClearsThePhase) {
    interrupt();
    auto finished = document;
    finished.controllers.split.clear();
    EXPECT_TRUE(brokers_vote(document::read_accepted(to_yaml(document), "").value()));
    EXPECT_TRUE(brokers_vote(document::read(to_yaml(finished), "", &document).value().document));
    EXPECT_FALSE(is_splitting(document::read(to_yaml(document), "", &finished).value().document));
    EXPECT_FALSE(is_splitting(with_members_of(finished, document)));
}

TEST_F(Split, ARepeatedRequestNeedsTheConsentAgain) {
    interrupt();
    view = quorum_of(4, 3, {{"single", 1, {{{3}, {3}}}}}, true);
    EXPECT_THAT(ask_for(3), HasSubstr("--allow-unavailable"));
    EXPECT_EQ(ask_for(3, true), kSplitStep);
}

TEST_F(Split, TheControllersHeapCanBeStoredBeforehand) {
    auto wanted = document;
    wanted.controllers.jvm.heap = 1 << 30;
    EXPECT_EQ(compare_documents(document, wanted, view).differences.at(0).restarts, "none");
    document = document::read_accepted(to_yaml(wanted), "").value();
    interrupt();
    EXPECT_EQ(document.controllers.jvm.heap, 1 << 30);
}

TEST_F(Split, TheWayBackIsRefused) {
    const auto combined = document;
    interrupt();
    EXPECT_THAT(compare_documents(document, combined, view).refused.at(0).message,
                HasSubstr("cannot change to combined mode"));
}

}  // namespace
}  // namespace ballast::coordinator::test
