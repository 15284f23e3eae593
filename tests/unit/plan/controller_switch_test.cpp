#include "coordinator/plan/changes/controller_switch.hpp"

#include <gmock/gmock.h>

#include <functional>
#include <memory>

#include "common/agent_api/symptoms.hpp"
#include "common/base/text.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/controller_listeners.hpp"
#include "common/document/listener_pairs.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

document::Document kraft_cluster(bool tls, const std::string& version = "4.4.0") {
    auto cluster = document::new_document(version);
    cluster.zookeeper.replicas = 0;
    cluster.controllers.replicas = 3;
    cluster.security.replication_tls = tls;
    return cluster;
}

void report_ports(NodeView& node, agent_api::ControllerPorts ports) {
    node.symptoms = std::make_shared<agent_api::Symptoms>(
        agent_api::Symptoms{.controller_ports = std::move(ports)});
}

// Three brokers and three controllers after the first step.
ClusterView with_both_ports_open() {
    auto view = test::quorum_of(3, 3, {}, true);
    auto& ports = view.kafka.quorum.ports;
    ports.of_voters = {{100, {9087, 9088}}, {101, {9087, 9088}}, {102, {9087, 9088}}};
    for (auto& node : view.nodes) {
        report_ports(node, {.used = 9088, .tested = 9087});
        ports.fetched_by.insert(node.id);
    }
    return view;
}

std::vector<DocumentOnTheWay> switch_steps(const document::Document& from, bool tls) {
    return documents_between(from, at_rest(from, kraft_cluster(tls)));
}

std::vector<std::string> listeners_by_step(const document::Document& from, bool tls) {
    std::vector<std::string> steps;
    for (const auto& step : switch_steps(from, tls)) {
        auto& text = steps.emplace_back();
        for (const auto& open : controller_listeners(step.document.security)) {
            text += fmt::format("{}{} {}", text.empty() ? "" : " + ", open.port,
                                open.tls ? "tls" : "plain");
        }
    }
    return steps;
}

TEST(ControllerSwitch, TakesThreeStepsInEachDirectionAndFromHalfWay) {
    const auto on = switch_steps(kraft_cluster(false), true);
    EXPECT_THAT(listeners_by_step(kraft_cluster(false), true),
                ElementsAre("9088 plain + 9087 tls", "9087 tls + 9088 plain", "9087 tls"));
    EXPECT_THAT(listeners_by_step(on.at(2).document, false),
                ElementsAre("9087 tls + 9088 plain", "9088 plain + 9087 tls", "9088 plain"));
    EXPECT_THAT(listeners_by_step(kraft_cluster(true), false),
                ElementsAre("9088 tls + 9087 plain", "9087 plain + 9088 tls", "9087 plain"));
    EXPECT_THAT(listeners_by_step(on.at(0).document, false), ElementsAre("9088 plain"));
    EXPECT_THAT(listeners_by_step(on.at(1).document, false),
                ElementsAre("9088 plain + 9087 tls", "9088 plain"));
    EXPECT_EQ(on.at(2).what, "brokers close port 9091, and controllers close port 9088");
}

TEST(ControllerSwitch, RestartsBrokersAndControllersInEachStep) {
    auto before = kraft_cluster(false);
    for (const auto& step : switch_steps(before, true)) {
        const auto change = compare_documents(before, step.document, with_both_ports_open());
        EXPECT_THAT(change.refused, IsEmpty());
        EXPECT_THAT(change.nodes, SizeIs(6)) << step.what;
        before = step.document;
    }
}

// A release that does not know the key must still read the configuration of any other cluster.
TEST(ControllerSwitch, StoresItsPortOnlyInAKraftClusterThatHasMoved) {
    document::Document with_zookeeper;
    with_zookeeper.security.replication_tls = true;
    for (const auto& cluster : {at_rest({}, with_zookeeper), kraft_cluster(true)}) {
        EXPECT_THAT(document::to_yaml(cluster), testing::Not(HasSubstr("controllerPort")));
    }
    const auto moved = at_rest(kraft_cluster(false), kraft_cluster(true));
    const auto stored = document::read_accepted(document::to_yaml(moved), "");
    ASSERT_TRUE(stored);
    EXPECT_EQ(stored->security.controller_port, 9087);
    EXPECT_EQ(at_rest(moved, kraft_cluster(true)).security.controller_port, 9087);
    EXPECT_EQ(with_meetings_kept(moved, kraft_cluster(false)).security.controller_port, 9087);
}

TEST(ControllerSwitch, IsRefusedWhereItCannotWork) {
    using Edit = std::function<void(document::Document&, ClusterView&)>;
    const std::pair<Edit, const char*> cases[] = {
        {[](auto& cluster, auto&) { cluster.kafka.version = "3.9.2"; }, "Kafka 4.1 or later"},
        {[](auto& cluster, auto&) { cluster.kafka.version = "4.0.2"; }, "Kafka 4.1 or later"},
        {[](auto& cluster, auto&) { cluster.zookeeper.replicas = 3; }, "KRaft migration"},
        {[](auto& cluster, auto&) { cluster.controllers.split = document::kSplitVoting; },
         "dedicated controllers"},
        {[](auto& cluster, auto&) { cluster.kafka.listeners = {{.name = "a", .port = 9087}}; },
         "give listener a another name or port"},
        {[](auto& cluster, auto&) {
             cluster.kafka.listeners = {{.name = "controller2", .port = 9094}};
         },
         "give listener controller2 another name"}};
    for (const auto& [edit, words] : cases) {
        auto from = kraft_cluster(false);
        auto view = with_both_ports_open();
        edit(from, view);
        auto to = from;
        EXPECT_FALSE(controller_switch_refusal(from, to, view)) << words;
        to.security.replication_tls = true;
        EXPECT_THAT(
            controller_switch_refusal(from, at_rest(from, to), view).value_or(Blocker{}).message,
            HasSubstr(words));
    }
}

TEST(ControllerSwitch, MovesANodeOnlyIfEveryNodeCouldUseTheNewPort) {
    const agent_api::ControllerPorts blocked{
        .used = 9088, .tested = 9087, .failed = {{.controller = 102, .reason = "timed out"}}};
    const std::pair<std::function<void(ClusterView&)>, std::string> cases[] = {
        {[](auto&) {}, ""},
        {[&](auto& view) { report_ports(view.nodes[2], blocked); },
         "kafka-2 cannot log in to port 9087 of controller-102 (timed out)"},
        {[&](auto& view) {
             report_ports(view.nodes[2], blocked);
             view.nodes[5].ready = false;
         },
         ""},
        {[](auto& view) { report_ports(view.nodes[3], {}); },
         "controller-100 has not tested port 9087 of the controllers"},
        {[](auto& view) { view.kafka.quorum.ports.of_voters[101] = {9088}; },
         "voter 101 has not announced port 9087 to the quorum"},
        {[](auto& view) { view.kafka.quorum.ports.fetched_by.erase(1); },
         "kafka-1 has not fetched the voters' ports from the quorum"},
        {[](auto& view) { view.kafka.quorum.voters.clear(); },
         "no broker reports the voters of the controller quorum"}};
    const auto moved = switch_steps(kraft_cluster(false), true).at(1).document;
    for (const auto& [edit, words] : cases) {
        auto view = with_both_ports_open();
        edit(view);
        const auto blockers = controller_switch_blockers(view, moved, {"controller-100"});
        ASSERT_THAT(blockers, SizeIs(words.empty() ? 0 : 1)) << words;
        EXPECT_EQ(blockers.empty() ? "" : blockers.front().message, words);
    }
}

TEST(ControllerSwitch, NeverHoldsUpARepairOrAnotherChange) {
    auto view = with_both_ports_open();
    view.kafka.quorum = {};
    report_ports(view.nodes[0], {.used = 9087});
    const auto opened = switch_steps(kraft_cluster(false), true).front().document;
    EXPECT_THAT(controller_switch_blockers(view, opened, {"kafka-0"}), testing::Not(IsEmpty()));
    view.nodes[0].ready = false;
    EXPECT_THAT(controller_switch_blockers(view, opened, {"kafka-0"}), IsEmpty());
    EXPECT_THAT(controller_switch_blockers(view, opened, {"kafka-1"}), IsEmpty());
    view.nodes[1].symptoms.reset();  // an older agent
    EXPECT_THAT(controller_switch_blockers(view, kraft_cluster(false), {"kafka-1"}), IsEmpty());
}

TEST(ControllerSwitch, AdoptsOnlyTheClosedSwitchOnWhichTheVotersAgree) {
    const auto before = kraft_cluster(false);
    const auto steps = switch_steps(before, true);
    // Each voter runs the step with that index, or the stored configuration (-1), or is down (-2).
    const auto adopted = [&](const document::Document& stored, const std::vector<int>& runs) {
        auto view = test::quorum_of(3, 3, {});
        for (std::size_t i = 0; i < runs.size(); ++i) {
            view.nodes[i].ready = runs[i] != -2;
            if (runs[i] >= 0) {
                view.strays.nodes.push_back(
                    {.name = view.nodes[i].name,
                     .runs = std::make_shared<document::Document>(
                         steps.at(static_cast<std::size_t>(runs[i])).document)});
            }
        }
        return document::revision(with_running_listeners(stored, view).value_or(stored));
    };
    const auto after = document::revision(steps[2].document);
    EXPECT_EQ(adopted(before, {2, 2, 2}), after);
    EXPECT_EQ(adopted(before, {2, 2, -2}), after);
    EXPECT_EQ(adopted(steps[0].document, {2, 2, 2}), after);
    for (const auto& runs : {std::vector{2, 2, -1}, {2, -2, -2}, {0, 0, 0}, {1, 1, 1}, {2, 2, 1}}) {
        EXPECT_EQ(adopted(before, runs), document::revision(before));
    }
    EXPECT_NE(adopted(steps[1].document, {2, 2, 2}), after) << "a cancelled last step";
}

TEST(ControllerSwitch, GivesEveryOpenListenerTheSettingsOfItsPair) {
    auto from = kraft_cluster(false);
    from.kafka.config = {{"listener.name.replication.max.connections", "7"},
                         {"listener.name.controller.max.connections", "7"}};
    for (const bool tls : {true, false}) {
        auto wanted = from;
        wanted.security = kraft_cluster(tls).security;
        const auto steps = documents_between(from, at_rest(from, wanted));
        ASSERT_THAT(steps, SizeIs(3));
        for (const auto& step : steps) {
            auto config = with_shared_listener_settings(step.document).config;
            const auto& security = step.document.security;
            for (const auto& pair : {brokers_listeners(security), controller_listeners(security)}) {
                for (const auto& open : pair) {
                    EXPECT_EQ(config["listener.name." + to_lower(open.name) + ".max.connections"],
                              "7");
                }
            }
        }
        from = steps.back().document;
        EXPECT_EQ(from.security.shares_listener_settings, tls);
    }
}

TEST(ControllerSwitch, IsRefusedIfItClosesTheListenerOfTheRemoteLog) {
    auto view = with_both_ports_open();
    auto from = kraft_cluster(false);
    const auto refused = [&] {
        auto wanted = from;
        wanted.security.replication_tls = true;
        return compare_documents(from, at_rest(from, wanted), view).refused;
    };
    EXPECT_THAT(refused(), IsEmpty());
    from.kafka.config["listener.name.replication.max.connections"] = "7";
    EXPECT_THAT(refused(), IsEmpty());
    from.kafka.config["remote.log.metadata.manager.listener.name"] = "replication";
    EXPECT_THAT(refused().at(0).message, HasSubstr("closes the listener"));
}

}  // namespace
}  // namespace ballast::coordinator
