// Node replacement, upgrade finalization and the search for dependent brokers: the stages with
// their real actions and a fake Kafka.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <json/json.h>

#include "common/base/json.hpp"
#include "common/kafka/wire.hpp"
#include "coordinator/platform/local/node_layout.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/member_stages.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::coordinator {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr std::int16_t kApiVersionsKey = 18;
constexpr std::int16_t kDescribeConfigsKey = 32;
constexpr std::int16_t kElectLeadersKey = 43;
constexpr std::int16_t kUpdateFeaturesKey = 57;

// Brokers 0 and 1 serve. Broker 2 is stopped and has lost its disk.
struct DamagedCluster final : NodePlatform {
    ballast::test::FakeKafka kafka{.racks = {{0, "a"}, {1, "a"}}};
    ballast::test::FakeAgent broker{kafka, 0};
    Instances instances{.running = {"kafka-0", "kafka-1", "kafka-2"}};
    std::string state = "STOPPED";  // of broker 2
    std::string state_after_start = "SERVING";
    std::vector<std::string> changes;
    std::optional<std::uint64_t> epoch;  // of the last command

    Result<Instances> observe() override { return instances; }
    Result<void> check_members(const MemberChange& /*change*/) override { return {}; }
    Result<void> set_members(const MemberChange& /*change*/) override { return {}; }
    Result<void> stop_node(const std::string& /*name*/) override { return {}; }
    Result<void> remove_node(const std::string& /*name*/, bool /*purge*/) override { return {}; }
    Result<void> confirm_started(const std::vector<std::string>& /*names*/) override { return {}; }
    Result<void> ensure_node(const std::string& name) override {
        instances.running.insert(name);
        changes.emplace_back("ensure");
        return {};
    }
    Result<void> accept_loss(const std::string& /*name*/) override {
        changes.emplace_back("accept");
        return {};
    }

    Result<std::string> answer_of_lost_broker(const http::ClientRequest& request) {
        if (request.target == "/v1/kafka" || !instances.running.contains("kafka-2")) {
            return fail(ErrorKind::unreachable, "connection refused");
        }
        if (request.target == "/v1/partition-logs") {
            return R"({"logs":[]})";
        }
        if (request.method == "POST") {
            TRY(const auto command, agent_api::parse_command(request.body));
            epoch = command.epoch;
            changes.emplace_back(to_string(command.verb));
            state = state_after_start;
            if (state == "SERVING") {
                kafka.racks[2] = "a";
            }
            return to_json(agent_api::to_json_value({.state = "accepted"}, Json::Value()));
        }
        return fmt::format(
            R"({{"name":"kafka-2","role":"kafka","id":2,"cluster":"demo","state":"{}","ready":{},
                 "intent":"{}","epoch":7}})",
            state, state == "SERVING", state == "STOPPED" ? "stopped" : "running");
    }
};

class DamagedClusterAgent final : public agent_api::Agent {
  public:
    DamagedClusterAgent(DamagedCluster& cluster, int id) : cluster_(cluster), id_(id) {}

    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest request,
                                                    std::chrono::milliseconds limit) override {
        if (id_ == 2) {
            co_return cluster_.answer_of_lost_broker(request);
        }
        co_return co_await cluster_.broker.ask(std::move(request), limit);
    }

  private:
    DamagedCluster& cluster_;
    int id_;
};

std::string feature_answer(std::int16_t error, const std::string& message) {
    kafka::Writer out;
    out.int32(0);
    out.int16(error);
    out.compact_nullable_string(message);
    out.compact_array(0);
    out.no_tags();
    return out.take();
}

class StagedRepair : public testing::Test {
  protected:
    DamagedCluster world;
    AdminCluster cluster;
    ClusterView view;
    document::Document config;
    OperationBook book;
    StageMemory memory;
    std::string id;
    std::vector<std::string> notes;

    void SetUp() override {
        for (int number = 0; number < 3; ++number) {
            const auto name = node_name(Role::kafka, number);
            cluster.nodes.push_back(
                {.cluster = "demo", .id = number, .name = name, .address = name});
            view.nodes.push_back({.name = name, .id = number});
        }
        cluster.agents = [this](const NodeIdentity& node) {
            return std::make_unique<DamagedClusterAgent>(world, node.id);
        };
        config.kafka.version = "4.1.0";
        config.zookeeper.replicas = 0;
        config.controllers.replicas = 0;
        view.kafka.quorum = {.taken = view.now, .leader = 0, .voters = {{.id = 0}}};

        kafka::Writer elected;
        elected.int32(0);
        elected.int16(0);
        elected.compact_array(0);
        elected.no_tags();
        world.broker.bodies[kElectLeadersKey] = elected.take();
        world.broker.bodies[kUpdateFeaturesKey] = feature_answer(0, "");
        world.broker.on_asked = [this](std::int16_t key) {
            if (key == kElectLeadersKey) {
                world.changes.emplace_back("elect");
                world.kafka.topics["behind"].partitions.at(0).isr = {1};
            }
        };
    }

    void add_topic(const std::string& name, std::vector<std::int32_t> replicas) {
        world.kafka.topics[name].partitions = {{.replicas = std::move(replicas), .isr = {2}}};
    }

    ActionContext context() { return {cluster, world, view, config, world.instances}; }

    Prepared prepare(OperationKind kind, const std::string& request) {
        return prepare_goal(kind, context(), parse_json(request).value()).value();
    }

    Prepared prepare_replacement(const std::string& more = R"(,"accept_loss":true)") {
        return prepare(OperationKind::replace_node, R"({"node":"kafka-2")" + more + "}");
    }

    void begin(OperationKind kind, const Prepared& prepared) {
        ASSERT_FALSE(prepared.refusal) << prepared.refusal->message;
        OperationRequest request;
        request.work.kind = kind;
        request.staged = plan_stages(kind, prepared.goal);
        id = book.begin(request, view, {}).value().operation->id;
    }

    // Until it stops or has a child. The memory is lost after the action with that number.
    const Operation& drive(int forget_after = 0) {
        SteadyTime now{};
        for (int step = 0, actions = 0;
             step < 100 && acts(book.find(id)->state) && book.child_of(id) == nullptr; ++step) {
            now += std::chrono::seconds{1};
            auto& operation = *book.find_to_change(id);
            const auto action =
                reconcile(operation, memory, {view, config, world.instances, book, now, {}});
            if (action && action->child) {
                EXPECT_TRUE(book.begin(*action->child, view, {}).has_value());
            } else if (action) {
                auto report = run_action(context(), operation, *action);
                if (report) {
                    notes.insert(notes.end(), report->notes.begin(), report->notes.end());
                }
                note_outcome(memory, *action, std::move(report), now);
                if (++actions == forget_after) {
                    memory = {};
                }
            }
        }
        return *book.find(id);
    }
};

class ForgetfulRepair : public StagedRepair, public testing::WithParamInterface<int> {};

TEST_P(ForgetfulRepair, ElectsOnceBeforeTheBrokerMayStartEmpty) {
    add_topic("alone", {2});
    add_topic("behind", {2, 1});
    begin(OperationKind::replace_node, prepare_replacement());
    const auto& operation = drive(GetParam());
    EXPECT_EQ(operation.state, OperationState::done) << operation.message;
    EXPECT_THAT(operation.staged->goal.accepted_loss, ElementsAre("alone-0", "behind-0"));
    world.changes.erase(std::unique(world.changes.begin(), world.changes.end()),
                        world.changes.end());
    EXPECT_THAT(world.changes, ElementsAre("elect", "accept", "start"));
    EXPECT_EQ(world.broker.asked[kElectLeadersKey], 1);
    EXPECT_EQ(world.epoch, 7U);
}

INSTANTIATE_TEST_SUITE_P(AfterEachAction, ForgetfulRepair, testing::Range(0, 4));

TEST_F(StagedRepair, RefusesALossBeforeAnythingIsChanged) {
    add_topic("alone", {2});
    const auto refusal = [&](const std::string& more) {
        return prepare_replacement(more).refusal.value_or(Error{}).message;
    };
    EXPECT_THAT(refusal(""), HasSubstr("records would be lost"));
    EXPECT_THAT(refusal(R"(,"accept_loss":true,"loss_id":"other")"), HasSubstr("have changed"));
    const auto with_null = parse_json(R"({"node":"kafka-2","accept_loss":true,"loss_id":null})");
    EXPECT_FALSE(prepare_goal(OperationKind::replace_node, context(), with_null.value()));
    const auto loss_id = *prepare_replacement("").details.loss_id;
    EXPECT_EQ(refusal(R"(,"accept_loss":true,"loss_id":")" + loss_id + "\""), "");
    world.instances.control = NodeControl::chart;
    add_topic("behind", {2, 1});
    EXPECT_EQ(refusal(R"(,"accept_loss":true)"), "") << "the elections must come first";
    world.kafka.topics.erase("behind");
    EXPECT_THAT(refusal(R"(,"accept_loss":true)"), HasSubstr("on the broker's own host"));
    add_topic("away", {2, 3});
    EXPECT_THAT(refusal(R"(,"accept_loss":true)"), HasSubstr("offline replicas on kafka-3"));
    world.kafka.racks[2] = "a";
    EXPECT_THAT(refusal(""), HasSubstr("still registered"));
    world.state = "SERVING";
    EXPECT_THAT(refusal(""), HasSubstr("is running and has its data"));
    EXPECT_THAT(world.changes, IsEmpty());
}

TEST_F(StagedRepair, RefusesALossThatDoesNotFitInTheJournal) {
    world.kafka.topics[std::string(200, 't')].partitions.resize(1000,
                                                                {.replicas = {2}, .isr = {2}});
    EXPECT_THAT(prepare_replacement().refusal.value_or(Error{}).message, HasSubstr("do not fit"));
}

TEST_F(StagedRepair, HaltsIfAnotherPartitionWouldLoseRecords) {
    add_topic("behind", {2, 1});
    begin(OperationKind::replace_node, prepare_replacement());
    add_topic("later", {2, 0});
    const auto& operation = drive();
    EXPECT_EQ(operation.state, OperationState::halted);
    EXPECT_EQ(operation.code, "LOSS_NOT_ACCEPTED");
    EXPECT_THAT(operation.message, HasSubstr("later-0"));
    EXPECT_THAT(world.changes, IsEmpty());
}

TEST_F(StagedRepair, HaltsIfAReplicaHasGoneOffline) {
    add_topic("behind", {2, 1, 0});
    begin(OperationKind::replace_node, prepare_replacement());
    world.kafka.racks.erase(1);
    EXPECT_THAT(drive().message, HasSubstr("offline replicas on kafka-1"));
    EXPECT_THAT(world.changes, IsEmpty());
}

TEST_F(StagedRepair, StartsAMissingAgentAndHaltsIfTheBrokerStaysHeld) {
    world.instances.running.erase("kafka-2");
    world.state_after_start = "HELD";
    begin(OperationKind::replace_node, prepare_replacement(""));
    const auto& operation = drive();
    EXPECT_EQ(operation.state, OperationState::halted);
    EXPECT_THAT(operation.message, HasSubstr("HELD"));
    EXPECT_THAT(world.changes, ElementsAre("ensure", "start"));
}

TEST_F(StagedRepair, RestoresTheVoteOfACombinedNodeThatServes) {
    view.kafka.quorum.voters.push_back({.id = 2, .has_left = true});
    world.state = "SERVING";
    begin(OperationKind::replace_node, prepare_replacement(""));
    drive();
    ASSERT_NE(book.child_of(id), nullptr);
    EXPECT_EQ(book.worker()->work.kind, OperationKind::add_votes);
    book.worker()->state = OperationState::done;
    EXPECT_EQ(drive().state, OperationState::done);
    EXPECT_THAT(world.changes, IsEmpty());
}

TEST_F(StagedRepair, StartsTheBrokerBesideAHaltedRollAndDoesNotWaitForTheVote) {
    view.kafka.quorum.voters.push_back({.id = 2});
    book = OperationBook({Operation{.number = 1, .id = "roll-1", .state = OperationState::halted}});
    begin(OperationKind::replace_node, prepare_replacement(""));
    const auto& operation = drive();
    EXPECT_EQ(operation.state, OperationState::cancelled);
    EXPECT_EQ(operation.code, "OPERATION_ACTIVE");
    EXPECT_THAT(operation.message, HasSubstr("while roll-1 is halted"));
    EXPECT_THAT(world.changes, ElementsAre("start"));
}

TEST_F(StagedRepair, RestoresTheVoteBesideAReassignment) {
    constexpr std::int16_t kDescribeQuorumKey = 55;
    world.broker.changing_keys = {kApiVersionsKey, kDescribeQuorumKey};
    for (const auto state : {OperationState::running, OperationState::paused}) {
        Operation moving{.number = 1, .id = "rebalance-1", .state = state};
        moving.work.kind = OperationKind::rebalance;
        moving.moves.all = std::make_shared<const std::vector<PartitionMove>>();
        book = OperationBook({moving});
        memory = {};
        view.kafka.controller = 0;
        view.kafka.quorum.voters = {{.id = 0, .follows = true}, {.id = 2, .has_left = true}};
        view.nodes[2].heard = view.now;
        view.nodes[2].ready = true;
        world.state = "SERVING";
        begin(OperationKind::replace_node, prepare_replacement(""));
        EXPECT_EQ(drive().state, OperationState::running);
        EXPECT_NE(memory.outcome_of("add-own-vote"), nullptr);
        view.kafka.quorum.voters[1] = {.id = 2, .follows = true};
        view.kafka.quorum.taken = view.now = view.now + std::chrono::seconds{2};
        EXPECT_EQ(drive().state, OperationState::done);
        EXPECT_EQ(book.worker()->state, state);
    }
}

TEST_F(StagedRepair, FinalizeRaisesEachLevelAndCanBeRepeated) {
    const auto prepared = prepare(OperationKind::finalize_upgrade, "{}");
    EXPECT_EQ(prepared.details.changes->size(), 3U);
    EXPECT_EQ(prepared.details.left_disabled->size(), 1U);
    EXPECT_EQ(world.broker.asked[kUpdateFeaturesKey], 0);
    begin(OperationKind::finalize_upgrade, prepared);
    EXPECT_EQ(drive(1).state, OperationState::done);
    EXPECT_THAT(notes, testing::IsSupersetOf({"metadata.version: 0 -> 27", "group.version: 0 -> 1",
                                              "transaction.version: 0 -> 2"}));
    EXPECT_THAT(notes, testing::Each(testing::Not(HasSubstr("eligible"))));
}

TEST_F(StagedRepair, FinalizeEndsWithKafkasReason) {
    constexpr std::int16_t kInvalidUpdateVersion = 95;
    world.broker.bodies[kUpdateFeaturesKey] = feature_answer(kInvalidUpdateVersion, "too old");
    begin(OperationKind::finalize_upgrade, prepare(OperationKind::finalize_upgrade, "{}"));
    const auto& operation = drive();
    EXPECT_EQ(operation.state, OperationState::cancelled);
    EXPECT_THAT(operation.message, HasSubstr("too old"));
    EXPECT_EQ(world.broker.asked[kUpdateFeaturesKey], 1);
}

TEST_F(StagedRepair, FinalizeNamesTheWayThatWorksWithZooKeeper) {
    config.zookeeper.replicas = 3;
    EXPECT_THAT(prepare(OperationKind::finalize_upgrade, "{}").refusal.value_or(Error{}).message,
                HasSubstr("inter.broker.protocol.version to 4.1"));
}

TEST_F(StagedRepair, AssumesThatAnUnreadableBrokerKnowsOnlyTheEarlierControllers) {
    // Settings are read over a channel that may change them, so no request is sent twice.
    world.broker.changing_keys = {kApiVersionsKey, kDescribeConfigsKey};
    const auto dependent_brokers = [&](int before, int after, const std::string& known) {
        world.broker.static_setting = {"controller.quorum.bootstrap.servers", known};
        Operation operation;
        auto& goal = operation.staged.emplace().goal;
        goal.role = Role::controller;
        goal.replicas_before = before;
        goal.replicas = after;
        return run_action(context(), operation, {.name = kFindDependentBrokers}).value().items;
    };
    EXPECT_THAT(dependent_brokers(1, 3, "a:1"), ElementsAre("kafka-0", "kafka-1", "kafka-2"));
    EXPECT_THAT(dependent_brokers(1, 3, "a:1,b:1,c:1"), ElementsAre("kafka-2"));
    EXPECT_THAT(dependent_brokers(3, 3, "a:1,b:1,c:1"), ElementsAre("kafka-2"));
    EXPECT_THAT(dependent_brokers(3, 5, "a:1,b:1,c:1"), IsEmpty());
    EXPECT_THAT(dependent_brokers(3, 1, "a:1"), IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator
