#include "coordinator/platform/kubernetes/pod_keeper.hpp"

#include <gmock/gmock.h>

#include "common/net/run_here.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using test::FakeKubernetes;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class PodKeeperTest : public ::testing::Test {
  protected:
    FakeKubernetes server_;
    ClusterFiles files_{
        .document = {},
        .nodes = {.cluster = "demo",
                  .coordinator = {},
                  .nodes = {{"kafka-0", Role::kafka, 0, "demo-kafka-0.svc"},
                            {"zookeeper-1", Role::zookeeper, 1, "demo-zookeeper-1.svc"}}}};
    ClusterView view_{.zookeeper = {{.id = 1}}};
    std::vector<std::string> told_;
    std::string anew_;
    boost::asio::thread_pool disk_{1};
    Platform::Coordinator coordinator_{
        .disk = disk_,
        .view = [this]() -> const ClusterView& { return view_; },
        .tell = [this](const std::string& event) { told_.push_back(event); },
        .set_notices = {},
        .start_anew = [this](const std::string& why) { anew_ = why; },
        .begin = {},
        .offer = {}};

    void put_set(const std::string& role, const char* wish) {
        Json::Value set = server_.object("statefulsets/demo-" + role);
        set["metadata"]["annotations"]["ballast.dev/replicas"] = wish;
        server_.put("statefulsets/demo-" + role, set);
    }
    void put_labelled(const std::string& id, const std::string& component) {
        auto object = test::chart_object(component);
        object["metadata"]["uid"] = "uid-of-" + id;
        server_.put(id, object);
    }
    Json::Value pods(const std::string& role) {
        return server_.object("statefulsets/demo-" + role)["spec"]["replicas"];
    }
    PodKeeper keeper() { return {server_.api(), "demo"}; }
    void look(PodKeeper& keeper) {
        const auto next = run_here(keeper.look(files_, coordinator_));
        ASSERT_TRUE(next) << next.error().message;
    }
    // Nodes that it was born with; 0: it was not.
    std::size_t begin(PodKeeper& keeper) {
        const auto done = run_here(keeper.begin());
        EXPECT_TRUE(done) << done.error().message;
        return keeper.born() == nullptr ? 0 : keeper.born()->nodes.nodes.size();
    }
    void report_empty_volumes() {
        view_.zookeeper[0].serving = false;
        for (const auto& node : files_.nodes.nodes) {
            view_.nodes.push_back({.name = node.name, .heard = view_.now, .never_served = true});
        }
    }
    bool is_mark_retired() { return is_retired(server_.object("configmaps/demo-born")["data"]); }
    void be_born() {
        put_set("kafka", "1");
        put_set("zookeeper", "1");
        put_labelled("persistentvolumeclaims/data-demo-zookeeper-1", "zookeeper");
        view_.zookeeper[0].serving = true;
        auto first = keeper();
        look(first);
        ASSERT_FALSE(server_.object("configmaps/demo-born").isNull());
    }
};

TEST_F(PodKeeperTest, GivesEachPoolThePodsOfItsOwnMembers) {
    for (const std::string pool : {"a-1", "new"}) {
        auto set = test::chart_object("kafka");
        set["metadata"]["labels"][kPoolLabel] = pool;
        server_.put("statefulsets/demo-kafka-" + pool, set);
        put_set("kafka-" + pool, "3");
    }
    files_.nodes.nodes.push_back({"kafka-7", Role::kafka, 7, "demo-kafka-a-1-7.demo-kafka.svc"});
    files_.nodes.nodes.push_back({"kafka-8", Role::kafka, 8, "demo-kafka-a-1-8.demo-kafka.svc"});
    be_born();
    auto next = keeper();
    begin(next);
    look(next);
    EXPECT_EQ(pods_of(*next.mark(), Role::kafka), 1);
    EXPECT_EQ(pods("kafka-a-1"), 2);
    EXPECT_EQ(pods("kafka-new"), 0);
}

TEST_F(PodKeeperTest, GivesStatefulSetsTheirPodsAsSoonAsTheyAreThere) {
    auto keeper = this->keeper();
    const auto early = run_here(keeper.look(files_, coordinator_));
    ASSERT_TRUE(early) << early.error().message;
    put_set("kafka", "5");
    put_set("zookeeper", "3");
    const auto later = run_here(keeper.look(files_, coordinator_));
    ASSERT_TRUE(later);
    EXPECT_LT(*early, *later) << "it waits for them";
    EXPECT_EQ(pods("kafka"), 5);
    EXPECT_EQ(pods("zookeeper"), 3);
    EXPECT_THAT(told_, IsEmpty());
}

TEST_F(PodKeeperTest, KeepsTheSizeOfAClusterThatWasBorn) {
    be_born();
    put_set("kafka", "4");
    auto scaled = server_.object("statefulsets/demo-zookeeper");
    scaled["spec"]["replicas"] = 0;
    server_.put("statefulsets/demo-zookeeper", scaled);

    auto next = keeper();
    EXPECT_EQ(begin(next), 2U);
    look(next);
    look(next);
    EXPECT_EQ(pods("zookeeper"), 1);
    EXPECT_TRUE(pods("kafka").isNull()) << "one";
    EXPECT_THAT(told_,
                ElementsAre(HasSubstr(
                    "zookeeper was scaled to 0 pods outside Ballast and has been reset to 1")));
}

TEST_F(PodKeeperTest, MarksTheBirthWithTheFirstQuorum) {
    put_labelled("persistentvolumeclaims/data-demo-zookeeper-1", "zookeeper");
    auto keeper = this->keeper();
    look(keeper);
    EXPECT_TRUE(server_.object("configmaps/demo-born").isNull());
    view_.zookeeper[0].serving = true;
    look(keeper);
    const auto mark = server_.object("configmaps/demo-born");
    EXPECT_EQ(mark["data"]["claims"], "uid-of-persistentvolumeclaims/data-demo-zookeeper-1\n");
    EXPECT_FALSE(mark["metadata"].isMember("ownerReferences"));

    put_labelled("persistentvolumeclaims/data-demo-kafka-0", "kafka");
    auto next = this->keeper();
    EXPECT_EQ(begin(next), 2U);
    look(next);
    EXPECT_THAT(server_.object("configmaps/demo-born")["data"]["claims"].asString(),
                HasSubstr("data-demo-kafka-0\n"));
}

TEST_F(PodKeeperTest, MarksAnewWhatSomebodyDeleted) {
    be_born();
    const auto mark = server_.object("configmaps/demo-born")["data"];
    auto keeper = this->keeper();
    EXPECT_EQ(begin(keeper), 2U);
    server_.remove("configmaps/demo-born");
    view_.zookeeper[0].serving = false;
    look(keeper);
    EXPECT_EQ(server_.object("configmaps/demo-born")["data"], mark);
}

TEST_F(PodKeeperTest, FollowsTheMarkOnceNewNodesHaveCertificates) {
    be_born();
    auto keeper = this->keeper();
    ASSERT_EQ(begin(keeper), 2U);
    auto larger = files_;
    larger.nodes.nodes.push_back({"kafka-1", Role::kafka, 1, "demo-kafka-1.svc"});
    larger.nodes.nodes.push_back({"kafka-2", Role::kafka, 2, "demo-kafka-2.svc"});
    ASSERT_TRUE(run_here(keeper.change_mark(to_data(larger))));
    look(keeper);
    EXPECT_TRUE(keeper.has_other_nodes(files_));
    EXPECT_TRUE(pods("kafka").isNull()) << "one";

    files_ = larger;
    const auto pods_without = [&](const std::set<std::string>& stopped) {
        EXPECT_TRUE(run_here(keeper.change_mark(stopped_data(stopped))));
        look(keeper);
        return pods("kafka").asInt();
    };
    EXPECT_EQ(pods_without({}), 3);
    EXPECT_EQ(pods_without({"kafka-1"}), 3) << "kafka-2 must keep its pod";
    EXPECT_EQ(pods_without({"kafka-2"}), 2);
    EXPECT_EQ(pods_without({}), 3);
    EXPECT_THAT(told_, IsEmpty());
    EXPECT_EQ(anew_, "");
}

TEST_F(PodKeeperTest, KeepsWhatAnOperationWritesWhileItUpdatesTheClaims) {
    be_born();
    put_labelled("persistentvolumeclaims/data-demo-kafka-0", "kafka");
    auto larger = files_;
    larger.nodes.nodes.push_back({"kafka-1", Role::kafka, 1, "demo-kafka-1.svc"});
    auto keeper = this->keeper();
    ASSERT_EQ(begin(keeper), 2U);
    server_.before = [&](const std::string& call) -> std::optional<http::Response> {
        if (call == "patch configmaps/demo-born") {
            auto mark = server_.object("configmaps/demo-born");
            mark["data"] = merged_data({mark["data"], to_data(larger), stopped_data({"kafka-1"})});
            server_.put("configmaps/demo-born", mark);
        }
        return std::nullopt;
    };
    look(keeper);
    const auto mark = read_birth_mark(server_.object("configmaps/demo-born")).value();
    EXPECT_EQ(mark.claims.size(), 2U);
    EXPECT_EQ(mark.files.nodes.nodes.size(), 3U);
    EXPECT_THAT(mark.stopped, ElementsAre("kafka-1"));
}

TEST_F(PodKeeperTest, GrowsVolumesWithTheChart) {
    const std::string id = "persistentvolumeclaims/data-demo-zookeeper-1";
    const auto size = [&]() -> Json::Value {
        return server_.object(id)["spec"]["resources"]["requests"]["storage"];
    };
    be_born();
    auto claim = server_.object(id);
    claim["spec"]["resources"]["requests"]["storage"] = "5Gi";
    server_.put(id, claim);
    const auto look_at = [&](const char* wish) {
        auto set = server_.object("statefulsets/demo-zookeeper");
        set["metadata"]["annotations"]["ballast.dev/storage"] = wish;
        server_.put("statefulsets/demo-zookeeper", set);
        auto keeper = this->keeper();
        look(keeper);
    };
    look_at("5Gi");
    look_at("1Gi");
    EXPECT_EQ(size(), "5Gi");
    EXPECT_THAT(told_, IsEmpty());
    look_at("6000Mi");
    EXPECT_EQ(size(), "6000Mi");
    server_.before = [&](const std::string& call) -> std::optional<http::Response> {
        return call == "patch " + id
                   ? std::optional(FakeKubernetes::status(403, "Forbidden",
                                                          "the storageclass must support resize"))
                   : std::nullopt;
    };
    look_at("1Ti");
    EXPECT_THAT(told_, ElementsAre("expanding data-demo-zookeeper-1 to 6000Mi",
                                   testing::AllOf(HasSubstr("cannot expand "),
                                                  HasSubstr(" to 1Ti: Kubernetes refuses"))));
}

TEST_F(PodKeeperTest, KeepsTheMarkAndThePodsWhenARestoreReplacesAllClaims) {
    be_born();
    const auto mark = server_.object("configmaps/demo-born")["data"];
    put_labelled("pods/demo-zookeeper-1", "zookeeper");
    server_.remove("persistentvolumeclaims/data-demo-zookeeper-1");
    view_.zookeeper[0].serving = false;
    auto next = keeper();
    EXPECT_EQ(begin(next), 2U);
    look(next);
    EXPECT_EQ(server_.object("configmaps/demo-born")["data"], mark);
    EXPECT_THAT(server_.ids("pods"), ElementsAre("pods/demo-zookeeper-1"));
    EXPECT_EQ(next.notices().at(0).code, "VOLUMES_REPLACED");
}

TEST_F(PodKeeperTest, FinishesTakingTheMarkBackAfterAnInterruption) {
    be_born();
    put_labelled("pods/demo-zookeeper-1", "zookeeper");
    put_labelled("pods/demo-coordinator-a", "coordinator");
    server_.remove("persistentvolumeclaims/data-demo-zookeeper-1");
    report_empty_volumes();
    for (const std::string step : {"patch configmaps/demo-born", "delete pods/demo-zookeeper-1"}) {
        server_.before = [step](const std::string& call) -> std::optional<http::Response> {
            return call == step ? std::optional(FakeKubernetes::status(503, "", "gone"))
                                : std::nullopt;
        };
        auto killed = keeper();
        EXPECT_EQ(begin(killed), 2U);
        EXPECT_FALSE(run_here(killed.look(files_, coordinator_))) << step;
        server_.before = nullptr;
        EXPECT_FALSE(is_mark_retired()) << step;
    }
    auto next = keeper();
    EXPECT_EQ(begin(next), 0U);
    EXPECT_TRUE(is_mark_retired());
    EXPECT_THAT(server_.ids("pods"), ElementsAre("pods/demo-coordinator-a"));
}

TEST_F(PodKeeperTest, MarksNewVolumesOfAnEnsembleThatServes) {
    be_born();
    put_labelled("pods/demo-zookeeper-1", "zookeeper");
    auto pod = server_.object("pods/demo-zookeeper-1");
    pod["status"]["conditions"][0]["type"] = "Ready";
    pod["status"]["conditions"][0]["status"] = "True";
    server_.put("pods/demo-zookeeper-1", pod);
    server_.remove("persistentvolumeclaims/data-demo-zookeeper-1");
    put_labelled("persistentvolumeclaims/other-demo-zookeeper-1", "zookeeper");
    auto next = keeper();
    EXPECT_EQ(begin(next), 2U);
    look(next);
    EXPECT_FALSE(server_.object("pods/demo-zookeeper-1").isNull());
    EXPECT_EQ(server_.object("configmaps/demo-born")["data"]["claims"],
              "uid-of-persistentvolumeclaims/other-demo-zookeeper-1\n");
}

TEST_F(PodKeeperTest, BeginsAnewWhereVolumesGoWhileItRuns) {
    be_born();
    auto keeper = this->keeper();
    EXPECT_EQ(begin(keeper), 2U);
    server_.remove("persistentvolumeclaims/data-demo-zookeeper-1");
    report_empty_volumes();
    look(keeper);
    EXPECT_THAT(anew_, HasSubstr("all volumes of the cluster are gone"));
    EXPECT_TRUE(is_mark_retired());
}

}  // namespace
}  // namespace ballast::coordinator
