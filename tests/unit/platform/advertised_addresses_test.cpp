// Brokers stay reachable while the chart has already changed their Services.
#include "coordinator/platform/kubernetes/advertised_addresses.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/net/run_here.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

class AdvertisedAddresses : public ::testing::Test {
  protected:
    static constexpr const char* kBrokers = "services/demo-kafka-out-0";
    static constexpr const char* kBootstrap = "services/demo-kafka-out";
    ballast::test::FakeKubernetes server_;
    ClusterFiles present_{.document = {},
                          .nodes = {.cluster = "demo", .coordinator = {}, .nodes = {}}};
    ClusterView view_;
    std::vector<Operation> operations_;

    struct Port {
        const char* name;
        int port;
        int node_port = 0;
        int target = 9094;
    };

    void SetUp() override {
        present_.nodes.nodes = {{"kafka-0", Role::kafka, 0, "demo-kafka-0"}};
        present_.document = with_listener("type: nodeport, advertised: 'node:32090+{id}'");
        view_.wall = WallTime{std::chrono::hours{500'000}};
        auto& broker = view_.nodes.emplace_back();
        broker.name = "kafka-0";
        broker.heard = view_.now;
        broker.ready = true;
    }
    static document::Document with_listener(const std::string& members) {
        return document::read(
                   "apiVersion: ballast/v1\nname: demo\nkafka:\n  listeners: [{name: "
                   "out, port: 9094, " +
                       members + "}]\n",
                   "")
            .value()
            .document;
    }
    // As the chart writes it.
    void put(const std::string& id, const char* type, const char* address,
             const std::vector<Port>& ports) {
        auto service = ballast::test::chart_object("kafka");
        service["metadata"]["labels"]["ballast.dev/listener-type"] = type;
        service["metadata"]["annotations"]["ballast.dev/address"] = address;
        service["spec"]["publishNotReadyAddresses"] = id == kBrokers;
        for (const auto& port : ports) {
            Json::Value entry;
            entry["name"] = port.name;
            entry["port"] = port.port;
            entry["targetPort"] = port.target;
            if (port.node_port != 0) {
                entry["nodePort"] = port.node_port;
            }
            service["spec"]["ports"].append(entry);
        }
        server_.put(id, service);
    }
    // Returns the message of the notice.
    std::string look() {
        const OperationBook book(operations_);
        const auto notice =
            run_here(serve_advertised_addresses(server_.api(), {present_, view_, book})).value();
        return notice ? notice->message : "";
    }
    std::vector<std::string> ports(const std::string& id = kBrokers) {
        std::vector<std::string> texts;
        const auto service = server_.object(id);
        for (const auto& port : service["spec"]["ports"]) {
            texts.push_back(fmt::format("{} {} {}>{}", port["name"].asString(),
                                        port["port"].asInt(), port["nodePort"].asInt(),
                                        port["targetPort"].asInt()));
        }
        return texts;
    }
    void restart_with(const document::Document& document) {
        auto& operation = operations_.emplace_back();
        operation.work.kind = OperationKind::apply;
        operation.work.document.text = document::to_yaml(document);
        operation.work.document.revision = document::revision(document);
        view_.nodes[0].config_revision = document::revision(document);
        view_.nodes[0].since = std::chrono::floor<std::chrono::seconds>(view_.wall);
    }
};

TEST_F(AdvertisedAddresses, TheOldNodePortIsServedUntilTheRollHasLongEnded) {
    const auto both = ElementsAre("out 32190 32190>9094", "was-32090-9094 32090 32090>9094");
    put(kBrokers, "nodeport", "node:32190", {{"out", 32190, 32190}});
    EXPECT_EQ(look(), "");
    EXPECT_THAT(ports(), both) << "rendered manifests have dropped the old port";
    view_.wall += std::chrono::days{7};
    const auto calls = server_.calls().size();
    EXPECT_EQ(look(), "");
    EXPECT_EQ(server_.calls().size(), calls + 2) << "it only reads while the change waits";

    const auto next = with_listener("type: nodeport, advertised: 'node:32190+{id}'");
    restart_with(next);
    present_.document = next;
    view_.wall += kFormerPortTime;
    look();
    EXPECT_THAT(ports(), both) << "the operation has not ended";
    operations_[0].state = OperationState::done;
    view_.nodes[0].heard.reset();
    look();
    EXPECT_THAT(ports(), both) << "nothing is known about the broker";
    view_.nodes[0].heard = view_.now;
    view_.wall -= std::chrono::seconds{1};
    look();
    EXPECT_THAT(ports(), both) << "clients may not have learned the new address";
    view_.wall += std::chrono::seconds{1};
    EXPECT_EQ(look(), "");
    EXPECT_THAT(ports(), ElementsAre("out 32190 32190>9094"));
}

TEST_F(AdvertisedAddresses, ARollbackInTheMiddleKeepsThePortOfARestartedBroker) {
    const auto both = ElementsAre("out 9094 32090>9094", "was-32190-9094 32190 32190>9094");
    const auto next = with_listener("type: nodeport, advertised: 'node:32190+{id}'");
    restart_with(next);
    put(kBrokers, "nodeport", "node:32090", {{"out", 9094, 32090}});
    EXPECT_EQ(look(), "");
    EXPECT_THAT(ports(), both);
    operations_.clear();
    view_.wall += std::chrono::days{1};
    view_.strays.nodes.push_back({.name = "kafka-0",
                                  .revision = document::revision(next),
                                  .runs = std::make_shared<const document::Document>(next)});
    look();
    EXPECT_THAT(ports(), both);
    view_.nodes[0].config_revision = document::revision(present_.document);
    look();
    EXPECT_THAT(ports(), ElementsAre("out 9094 32090>9094"));
}

TEST_F(AdvertisedAddresses, AThirdAddressKeepsBothEarlierOnes) {
    restart_with(with_listener("type: nodeport, advertised: 'node:32190+{id}'"));
    put(kBrokers, "nodeport", "node:32290", {{"out", 32290, 32290}});
    EXPECT_EQ(look(), "");
    EXPECT_EQ(ports().size(), 3U);
}

TEST_F(AdvertisedAddresses, ALoadBalancerAndAClusterIpKeepTheirOldPorts) {
    present_.document = with_listener("type: loadbalancer, advertised: 'b{id}:443'");
    put(kBrokers, "loadbalancer", "b0:8443", {{"out", 8443}});
    EXPECT_EQ(look(), "");
    EXPECT_THAT(ports(), ElementsAre("out 8443 0>9094", "was-443-9094 443 0>9094"));
    present_.document = with_listener("type: clusterip, advertised: 'b{id}:443'");
    put(kBrokers, "clusterip", "b0:443", {{"out", 9095, 0, 9095}});
    EXPECT_EQ(look(), "");
    EXPECT_THAT(ports(), ElementsAre("out 9095 0>9095", "was-443-9094 9094 0>9094"));
}

TEST_F(AdvertisedAddresses, AForwardedNodePortIsKeptButNeverGuessed) {
    present_.document = with_listener("type: nodeport, advertised: 'gateway:31000+{id}'");
    put(kBrokers, "nodeport", "gateway:31000", {{"out", 32100, 32100}});
    EXPECT_EQ(look(), "");
    put(kBrokers, "nodeport", "other:31000",
        {{"out", 32200, 32200}, {"was-31000-9094", 32100, 32100}});
    EXPECT_EQ(look(), "");
    EXPECT_EQ(ports().size(), 2U);
    put(kBrokers, "nodeport", "gateway:31500", {{"out", 32200, 32200}});
    EXPECT_THAT(look(), HasSubstr("from gateway:31000"));
    EXPECT_EQ(ports().size(), 1U);
}

TEST_F(AdvertisedAddresses, ABootstrapServiceGetsTheListenersPortBack) {
    const std::string listener = "type: nodeport, advertised: 'node:32090+{id}', bootstrap: ";
    present_.document = with_listener(listener + "'node:32089'");
    put(kBootstrap, "nodeport", "node:32189", {{"out", 9094, 32189}});
    EXPECT_THAT(look(), HasSubstr("demo-kafka-out no longer leads from node:32089"));
    put(kBootstrap, "nodeport", "node:32189",
        {{"out", 32189, 32189}, {"was-32089-9094", 9094, 32089}});
    EXPECT_EQ(look(), "");
    EXPECT_EQ(ports(kBootstrap).size(), 2U);
    present_.document = with_listener(listener + "'node:32189'");
    EXPECT_EQ(look(), "");
    EXPECT_THAT(ports(kBootstrap), ElementsAre("out 9094 32189>9094"));
}

TEST_F(AdvertisedAddresses, WhatNoPortCanRepairIsReportedAndLeftAlone) {
    struct Row {
        const char *before, *type, *address;
        Port port;
    };
    for (const auto& row :
         std::vector<Row>{{"nodeport", "nodeport", "b0:32090", {"out", 32090, 32090, 9095}},
                          {"nodeport", "clusterip", "b0:32090", {"out", 9094}},
                          {"loadbalancer", "nodeport", "b0:32090", {"out", 32090, 32090}},
                          {"tlsroute", "tlsroute", "c0:32090", {"out", 9094}},
                          {"tlsroute", "tlsroute", "b0:32090", {"out", 9095, 0, 9095}}}) {
        present_.document = with_listener(
            fmt::format("type: {}, tls: true, advertised: 'b{{id}}:32090'", row.before));
        put(kBrokers, row.type, row.address, {row.port});
        EXPECT_THAT(look(), HasSubstr("demo-kafka-out-0 no longer leads from b0:32090"))
            << row.before << " to " << row.type;
        EXPECT_EQ(ports().size(), 1U);
    }
}

TEST_F(AdvertisedAddresses, ALoadBalancerThatAsksForAnotherHostIsReported) {
    present_.document = with_listener("type: loadbalancer, advertised: 'b{id}:443'");
    const auto look_with = [&](const char* names) {
        put(kBrokers, "loadbalancer", "c0:443", {{"out", 443}});
        auto service = server_.object(kBrokers);
        service["metadata"]["annotations"]["external-dns.alpha.kubernetes.io/hostname"] = names;
        server_.put(kBrokers, service);
        return look();
    };
    EXPECT_THAT(look_with("c0"), HasSubstr("from b0:443"));
    EXPECT_EQ(look_with("c0, b0."), "");
    EXPECT_EQ(look_with(""), "");
}

TEST_F(AdvertisedAddresses, ANodePortThatSomebodyElseHasTakenIsReported) {
    put(kBrokers, "nodeport", "node:32190", {{"out", 32190, 32190}});
    server_.before = [](const std::string& call) {
        return call.starts_with("patch") ? std::optional(ballast::test::FakeKubernetes::status(
                                               422, "Invalid", "port is already allocated"))
                                         : std::nullopt;
    };
    EXPECT_THAT(look(), HasSubstr("port is already allocated"));
}

TEST_F(AdvertisedAddresses, AServiceOfAnEarlierChartIsLeftAlone) {
    put(kBrokers, "nodeport", "", {{"out", 9094, 32190}});
    auto service = server_.object(kBrokers);
    service["metadata"].removeMember("annotations");
    server_.put(kBrokers, service);
    EXPECT_EQ(look(), "");
    EXPECT_EQ(ports().size(), 1U);
}

TEST_F(AdvertisedAddresses, AClosedPortOfARemovedListenerIsReported) {
    present_.document = with_listener("type: internal");
    const auto admit = [&](int port) {
        Json::Value policy;
        policy["spec"]["ingress"][0]["ports"][0]["port"] = port;
        server_.put("networkpolicies/demo-kafka", policy);
    };
    EXPECT_EQ(look(), "") << "there is no policy";
    admit(9092);
    EXPECT_THAT(look(), HasSubstr("the NetworkPolicy demo-kafka has closed the port 9094"));
    admit(9094);
    EXPECT_EQ(look(), "");
    auto shared = ballast::test::chart_object("kafka");
    shared["spec"]["ports"][0]["port"] = 9092;
    server_.put("services/demo-kafka-bootstrap", shared);
    EXPECT_THAT(look(), HasSubstr("demo-kafka-bootstrap has lost the port 9094"));
}

}  // namespace
}  // namespace ballast::coordinator
