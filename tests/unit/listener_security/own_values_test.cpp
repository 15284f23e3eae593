// A listener's own certificate, and the addresses of single brokers.
#include <gmock/gmock.h>

#include "common/agent_api/symptoms.hpp"
#include "common/document/listeners.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "tests/unit/listener_security/configurations.hpp"

namespace ballast::test::listener_security {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string with_outside(std::string_view keys, int replicas = 2) {
    return fmt::format(
        "kafka:\n  replicas: {}\n  listeners: [{{name: x, port: 9100, type: clusterip, {}}}]\n",
        replicas, keys);
}

constexpr const char* kTwoAddresses =
    "brokers: [{id: 0, advertised: 'a:1'}, {id: 1, advertised: 'b:1'}]";
constexpr const char* kThreeAddresses =
    "brokers: [{id: 0, advertised: 'a:1'}, {id: 1, advertised: 'b:1'}, {id: 2, advertised: 'c:1'}]";

coordinator::DocumentChange change_between(const std::string& from, const std::string& to) {
    coordinator::ClusterView view;
    for (const int id : {0, 1}) {
        auto& node = view.nodes.emplace_back();
        node.name = fmt::format("kafka-{}", id);
        node.role = Role::kafka;
        node.id = id;
        node.heard.emplace();
    }
    return coordinator::compare_documents(parsed(from), parsed(to), view);
}

TEST(OwnCertificate, ChangesTheKeystoreAndNeverTheTruststore) {
    for (const auto* const shared : {"", kOwnCa}) {
        auto expected = properties_of(parsed(text(kMtls, "", shared)));
        auto with_own =
            properties_of(parsed(text(std::string(kMtls) + ", certificates: /public", "", shared)));
        EXPECT_THAT(with_own.at("listener.name.x.ssl.keystore.location"),
                    HasSubstr("listener.of-x.pem"));
        expected.erase("listener.name.x.ssl.keystore.location");
        with_own.erase("listener.name.x.ssl.keystore.location");
        EXPECT_EQ(with_own, expected);
    }
}

TEST(OwnCertificate, IsAnnouncedToTheOperator) {
    const auto before = with_outside("tls: true, advertised: 'h{id}:1'");
    const auto after = with_outside("tls: true, advertised: 'h{id}:1', certificates: /public");
    EXPECT_THAT(change_between(before, after).warnings, ElementsAre(HasSubstr("truststores")));
    EXPECT_THAT(change_between(after, before).warnings, ElementsAre(HasSubstr("cluster's CA")));
}

TEST(OwnValues, AreStoredAndReadAgain) {
    const auto document =
        parsed(with_outside(std::string("tls: true, certificates: /p, ") + kThreeAddresses));
    const auto again = document::read(to_yaml(document), "f").value().document.kafka.listeners;
    EXPECT_EQ(again.at(0).certificates, "/p");
    EXPECT_EQ(advertised_endpoint(again.at(0), "", 2).value().host, "c");
}

TEST(OwnValues, AreRefusedWithTheirKey) {
    for (const auto& [keys, words] : std::vector<std::pair<std::string, std::string>>{
             {"advertised: 'h{id}:1', certificates: /p", "certificates: a listener without TLS"},
             {"advertised: 'h{id}:1', tls: true, certificates: p", "not an absolute path"},
             {"advertised: 'h{id}:1', tls: true, certificates: 'vault:a/b'", "from Vault"},
             {"brokers: [{id: 0, advertised: 'a:1'}]", "broker 1 has no address on listener x"},
             {"advertised: 'h{id}:1', brokers: [{id: 0, advertised: 'H1:1'}]", "by both broker"},
             {"advertised: 'h{id}:1', brokers: [{id: 7, advertised: a}]", "for broker 7"},
             {"brokers: [{id: 0, advertised: 'a:1'}, {id: 0, advertised: 'b:1'}]", "twice"},
             {"brokers: [{id: 0, nodePort: 30000}]", "the keys id and advertised"},
             {"brokers: [a]", "the keys id and advertised"}}) {
        const auto read = handed_in(with_outside(keys));
        ASSERT_FALSE(read) << keys;
        EXPECT_THAT(document::to_lines(read.error()), HasSubstr(words));
    }
}

TEST(BrokerAddress, RestartsOnlyItsBroker) {
    const auto moved = change_between(
        with_outside("advertised: 'h{id}:1'"),
        with_outside("advertised: 'h{id}:1', brokers: [{id: 1, advertised: 'b:1'}]"));
    EXPECT_THAT(moved.nodes, ElementsAre("kafka-1"));
    EXPECT_EQ(moved.differences.at(0).what, "kafka.listeners.x.brokers.1: (default) -> b:1");
    const auto later = change_between(with_outside(kTwoAddresses), with_outside(kThreeAddresses));
    EXPECT_THAT(later.nodes, IsEmpty());
    EXPECT_TRUE(later.restarts_nothing());
}

TEST(BrokerAddress, ComesBeforeItsBrokerAndGoesAfterIt) {
    const auto two = parsed(with_outside(kTwoAddresses));
    const auto three = parsed(with_outside(kThreeAddresses, 3));
    const auto between = with_addresses_of_other_brokers(three, two);
    EXPECT_EQ(between.kafka.replicas, 2);
    EXPECT_EQ(between.kafka.listeners.at(0).brokers, three.kafka.listeners.at(0).brokers);
    EXPECT_THAT(differences(three, with_addresses_of_other_brokers(two, three)), IsEmpty());
    const auto patterned = parsed(with_outside("advertised: 'h{id}:1'", 3));
    auto scaled = with_addresses_of_other_brokers(patterned, two);
    scaled.kafka.replicas = 3;
    EXPECT_THAT(document::check(scaled), IsEmpty());
}

}  // namespace
}  // namespace ballast::test::listener_security
