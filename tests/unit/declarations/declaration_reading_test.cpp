#include <gmock/gmock.h>

#include "tests/unit/document/wrong_document.hpp"

namespace ballast::document {
namespace {

using ::testing::HasSubstr;

TEST(Declarations, AreReadBackAsTheyAreWrittenAndAreNoPartOfARevision) {
    const std::string cluster =
        "apiVersion: ballast/v1\nname: demo\nauthorization: {superUsers: []}\nkafka:\n  "
        "listeners:\n"
        "    - {name: login, port: 9095, type: internal, tls: true, authentication: "
        "[scram-sha-512, plain]}\n";
    const auto reading = read(cluster + R"(
topics: [{name: orders, partitions: 3, config: {cleanup.policy: "compact,delete"}, confirm: {partitions: 3}}]
users: [{name: billing, acls: [{operations: produce, topics: [orders]}], quotas: {producer_byte_rate: 10M}}]
acls: [{user: "CN=a, O=\"b\"", operations: [read], groups: ["*"], deny: true, host: 192.0.2.1}]
quotas: [{client: reports, limits: {consumer_byte_rate: 1MB/s}, delete: true}]
)",
                              "cluster.yaml");
    ASSERT_TRUE(reading) << to_lines(reading.error());
    const auto& declared = reading->document.declared;
    const auto again = read_declarations(to_yaml(declared), "").value();
    EXPECT_EQ(again.topics, declared.topics);
    EXPECT_EQ(again.users, declared.users);
    EXPECT_EQ(again.acls, declared.acls);
    EXPECT_EQ(again.quotas, declared.quotas);
    EXPECT_EQ(declaration_changes({}, declared).size(), 4U);
    const auto without = read(cluster, "").value().document;
    EXPECT_EQ(revision(reading->document), revision(without));
    EXPECT_FALSE(without.declared.is_given);
    EXPECT_THAT(to_yaml(without), HasSubstr("[scram-sha-512, plain]"));
}

TEST(Declarations, ThatExpandToTooManyAclsAreRefusedUnlessTheyAreStored) {
    std::string topics = "t0";
    for (int i = 1; i < 12'500; ++i) {
        topics += ", t" + std::to_string(i);
    }
    const auto most = "acls: [{user: a, operations: [produce, read], topics: [" + topics + "]}";
    const auto more = most + ", {user: b, operations: read, groups: g}]\n";
    const std::string head = "apiVersion: ballast/v1\nauthorization: {superUsers: []}\n";
    EXPECT_TRUE(read(head + most + "]\n", ""));
    const auto refused = read(head + more, "");
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().at(0).message, HasSubstr("50001 single ACLs"));
    EXPECT_TRUE(read_declarations(more, ""));
}

TEST(Declarations, ThatAreWrongAreRefusedWithTheirKeyAndACorrection) {
    const std::vector<Wrong> rows{
        {"key", "topics: [{name: a, replicationFactor: 2}]", 2, "topics[0].replicationFactor",
         "unknown key", "replicas"},
        {"zero", "topics: [{name: a, partitions: 0}]", 2, "topics[0].partitions", "less than 1",
         "remove the key"},
        {"twice", "topics:\n  - name: a\n  - name: a", 4, "topics[1].name", "declared twice",
         "merge"},
        {"internal", "topics: [{name: __a}]", 2, "topics[0].name", "internal topic", "underscores"},
        {"replicas", "topics: [{name: a, replicas: 4}]", 2, "topics[0].replicas", "as many brokers",
         "at most 3"},
        {"map", "topics: {name: a}", 2, "topics", "expected a list", "{name: orders"},
        {"listener", "users: [{name: a}]", 2, "users[0]", "no listener accepts", "scram-sha-512"},
        {"authorizer", "acls: [{user: a, operations: read, topics: b}]", 2, "acls",
         "without an authorizer", "authorization"},
        {"operation",
         "authorization: {superUsers: []}\nacls: [{user: a, operations: raed, topics: b}]", 3,
         "acls[0].operations", "not an ACL operation", "read"},
        {"pattern",
         "authorization: {superUsers: []}\nacls: [{user: a, operations: read, topics: pay*}]", 3,
         "acls[0]", "match no resource", "prefix"},
        {"amount", "quotas: [{user: a, limits: {producer_byte_rate: fast}}]", 2,
         "quotas[0].limits.producer_byte_rate", "not a positive amount", "10M"},
        {"mechanisms",
         "kafka: {listeners: [{name: a, port: 9095, type: internal, tls: true, authentication: "
         "[plain, mtls]}]}",
         2, "kafka.listeners[0].authentication", "only SASL", "another listener"},
    };
    for (const auto& row : rows) {
        SCOPED_TRACE(row.name);
        expect_refused(row);
    }
}

}  // namespace
}  // namespace ballast::document
