#include "coordinator/platform/kubernetes/broker_racks.hpp"

#include <gmock/gmock.h>

#include "common/net/run_here.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using std::chrono::seconds;
using test::FakeKubernetes;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

constexpr const char* kZoneLabel = "topology.kubernetes.io/zone";

const SteadyTime kMachineSeen{seconds{100}};

NodeView broker(const std::string& name, const std::string& rack, SteadyTime heard) {
    NodeView node;
    node.name = name;
    node.rack = rack;
    node.heard = heard;
    node.incarnation = "1-2";
    return node;
}

std::vector<std::string> notice_words(const std::vector<Notice>& notices) {
    std::vector<std::string> words;
    for (const auto& notice : notices) {
        words.push_back(notice.code + ": " + notice.message + " -> " + notice.next_step);
    }
    return words;
}

TEST(RackNotices, NameMachinesWithoutTheLabel) {
    Machines machines{{"kafka-0", {"worker-1", "", kMachineSeen}},
                      {"kafka-1", {"worker-2", "", kMachineSeen}},
                      {"kafka-2", {"worker-1", "", kMachineSeen}}};
    EXPECT_THAT(notice_words(rack_notices(machines, {}, kZoneLabel)),
                ElementsAre(AllOf(HasSubstr("no label topology.kubernetes.io/zone"),
                                  HasSubstr("worker-1 (kafka-0, kafka-2), worker-2 (kafka-1) ->"),
                                  HasSubstr("kubectl label node worker-1 worker-2 "
                                            "topology.kubernetes.io/zone=ZONE"),
                                  HasSubstr("ballast roll --node kafka-0 kafka-2 kafka-1"),
                                  Not(HasSubstr("topics")))));
    machines["kafka-1"].rack = "b";
    EXPECT_THAT(notice_words(rack_notices(machines, {}, kZoneLabel)),
                ElementsAre(HasSubstr("Kafka cannot create topics")));
}

TEST(RackNotices, NameBrokersThatRunWithAnotherRack) {
    const Machines machines{{"kafka-0", {"worker-1", "b", kMachineSeen}}};
    const auto later = kMachineSeen + seconds{1};
    auto stopped = broker("kafka-0", "a", later);
    stopped.incarnation.clear();
    auto silent = broker("kafka-0", "a", later);
    silent.silence = "no answer";
    struct Row {
        const char* words;
        NodeView node;
        bool told;
    };
    const Row rows[] = {
        {"as its machine", broker("kafka-0", "b", later), false},
        {"moved, or another label", broker("kafka-0", "a", later), true},
        {"the label came later", broker("kafka-0", "", later), true},
        {"a report from before the move", broker("kafka-0", "a", kMachineSeen), false},
        {"not started yet", stopped, false},
        {"its pod is gone", silent, false},
        {"another node", broker("kafka-1", "a", later), false}};
    for (const auto& [words, node, told] : rows) {
        ClusterView view;
        view.nodes = {node};
        EXPECT_EQ(rack_notices(machines, view, kZoneLabel).size(), told ? 1U : 0U) << words;
    }
    ClusterView view;
    view.nodes = {rows[2].node};
    EXPECT_THAT(notice_words(rack_notices(machines, view, kZoneLabel)),
                ElementsAre(AllOf(HasSubstr("RACK_OUTDATED"),
                                  HasSubstr("kafka-0 (no rack, but worker-1 is in b)"),
                                  HasSubstr("-> ballast roll --node kafka-0"))));
}

class BrokerRacksTest : public ::testing::Test {
  protected:
    FakeKubernetes server_;
    std::vector<ClusterNode> nodes_{{"kafka-0", Role::kafka, 0, "demo-kafka-0.svc"},
                                    {"kafka-1", Role::kafka, 1, "demo-kafka-1.svc"},
                                    {"zookeeper-1", Role::zookeeper, 1, "demo-zookeeper-1.svc"}};
    BrokerRacks racks_{server_.api(), kZoneLabel};

    void SetUp() override {
        put_machine("worker-1", "a");
        put_machine("worker-2", "b");
        put_pod("demo-kafka-0", "worker-1");
    }
    void put_machine(const std::string& name, const std::string& zone) {
        Json::Value machine;
        machine["metadata"]["labels"]["kubernetes.io/hostname"] = name;
        if (!zone.empty()) {
            machine["metadata"]["labels"][kZoneLabel] = zone;
        }
        server_.put("nodes/" + name, machine);
    }
    void put_pod(const std::string& name, const std::string& machine) {
        Json::Value pod;
        if (!machine.empty()) {
            pod["spec"]["nodeName"] = machine;
        }
        server_.put("pods/" + name, pod);
    }
    Result<std::string> ask(std::size_t node) { return run_here(racks_.ask(nodes_[node])); }
    void look(BrokerRacks& racks) const {
        EXPECT_TRUE(run_here([&]() -> boost::asio::awaitable<Result<void>> {
            co_await racks.look(nodes_);
            co_return Result<void>{};
        }()));
    }
    std::vector<std::string> notices() const { return notice_words(racks_.notices({})); }
};

TEST_F(BrokerRacksTest, FollowThePod) {
    EXPECT_EQ(ask(0), "a");
    put_pod("demo-kafka-0", "worker-2");
    EXPECT_EQ(ask(0), "b");
    put_machine("worker-2", "");
    EXPECT_EQ(ask(0), "");
    EXPECT_THAT(notices(), ElementsAre(HasSubstr("worker-2 (kafka-0)")));
    EXPECT_EQ(ask(1).error().kind, ErrorKind::not_found) << "it has no pod";
    put_pod("demo-kafka-1", "");
    EXPECT_THAT(ask(1).error().message,
                HasSubstr("kafka-1 is not scheduled on a Kubernetes node yet"));
}

TEST_F(BrokerRacksTest, NameTheRightThatIsMissingAndWhoGivesIt) {
    server_.before = [](const std::string& call) -> std::optional<http::Response> {
        return call == "get nodes/worker-1"
                   ? std::optional(FakeKubernetes::status(
                         403, "Forbidden",
                         "nodes \"worker-1\" is forbidden: User \"demo\" cannot get resource "
                         "\"nodes\" in API group \"\" at the cluster scope"))
                   : std::nullopt;
    };
    const auto refused = ask(0);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::refused);
    EXPECT_THAT(refused.error().message, HasSubstr("ClusterRole of its service account needs the "
                                                   "verb get"));
    EXPECT_THAT(notices(), ElementsAre(AllOf(HasSubstr("RACKS_NOT_SEEN"), HasSubstr("verb get"),
                                             HasSubstr("kafka.rack.topologyKey"))));
    server_.before = {};
    EXPECT_EQ(ask(0), "a");
    EXPECT_THAT(notices(), IsEmpty());
}

TEST_F(BrokerRacksTest, AreLookedAtForBrokersAndNowAndThen) {
    put_pod("demo-kafka-1", "worker-2");
    put_machine("worker-2", "");
    look(racks_);
    EXPECT_THAT(server_.calls(), ElementsAre("get pods/demo-kafka-0", "get nodes/worker-1",
                                             "get pods/demo-kafka-1", "get nodes/worker-2"));
    EXPECT_THAT(notices(), ElementsAre(HasSubstr("worker-2 (kafka-1)")));
    look(racks_);
    EXPECT_EQ(server_.calls().size(), 4U);
}

TEST_F(BrokerRacksTest, AreTheDocumentsWithoutALabel) {
    BrokerRacks racks(server_.api(), "");
    EXPECT_THAT(run_here(racks.ask(nodes_[0])).error().message,
                HasSubstr("kafka.rack.topologyKey is not set"));
    look(racks);
    EXPECT_THAT(server_.calls(), IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator
