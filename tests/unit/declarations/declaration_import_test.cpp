#include "coordinator/import/declaration_import.hpp"

#include <gmock/gmock.h>

#include "common/document/document.hpp"
#include "coordinator/import/strimzi_values.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

constexpr const char* kStrimziFile = R"(apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: my-topic}
spec: {topicName: My_Topic, partitions: 6, replicas: 3, config: {cleanup.policy: [compact, delete]}}
---
kind: KafkaUser
metadata: {name: shop}
spec:
  authentication: {type: tls}
  quotas: {producerByteRate: 1024}
  authorization:
    acls:
      - resource: {type: topic, name: pay, patternType: prefix}
        operations: [Read, DescribeConfigs]
---
kind: KafkaConnect
metadata: {name: connect}
)";

TEST(DeclarationImport, ConvertsAKafkaResourceOnRequestAndNamesTheRest) {
    constexpr const char* kKafka = R"(kind: Kafka
metadata: {name: site}
spec:
  kafka:
    version: 4.0.0
    listeners:
      - name: out
        port: 9094
        type: nodeport
        tls: true
        networkPolicyPeers: [{podSelector: {}}]
        configuration: {brokers: [{broker: 0, advertisedHost: a, nodePort: 30001}]}
      - {name: found, port: 9096, type: loadbalancer, tls: true}
      - {name: tokens, port: 9097, type: internal, authentication: {type: oauth}}
)";
    ImportedDeclarations imported;
    ASSERT_TRUE(import_declarations(kKafka, "a.yaml", imported));
    EXPECT_THAT(imported.left_out, ElementsAre(HasSubstr("--helm-values")));
    EXPECT_EQ(values_to_yaml(imported.values), "");
    imported = {};
    imported.wants_values = true;
    ASSERT_TRUE(import_declarations(kKafka, "a.yaml", imported));
    EXPECT_EQ(values_to_yaml(imported.values), R"(kafka:
  listeners:
    - brokers:
        - advertised: "a:30001"
          id: 0
          nodePort: 30001
      name: "out"
      port: 9094
      tls: true
      type: "nodeport"
    - name: "clients"
      port: 9092
      tls: true
      type: "internal"
)");
    EXPECT_THAT(imported.warnings, ElementsAre(HasSubstr("also listen on 9092")));
    EXPECT_THAT(imported.left_out,
                ElementsAre(HasSubstr("does not discover addresses"), HasSubstr("oauth"),
                            HasSubstr("spec.kafka.version"),
                            HasSubstr("spec.kafka.listeners[0].networkPolicyPeers")));
}

TEST(DeclarationImport, TranslatesStrimzisResourcesWithAnyLineEnd) {
    for (const std::string_view line_end : {"\n", "\r\n"}) {
        std::string text;
        for (const char c : std::string_view(kStrimziFile)) {
            text += c == '\n' ? line_end : std::string_view(&c, 1);
        }
        ImportedDeclarations imported;
        ASSERT_TRUE(has_importable_declarations(text));
        ASSERT_TRUE(import_declarations(text, "a.yaml", imported));
        const auto expected = document::read_declarations(R"(
topics: [{name: My_Topic, partitions: 6, replicas: 3, config: {cleanup.policy: "compact,delete"}}]
users:
  - name: shop
    authentication: mtls
    quotas: {producer_byte_rate: 1024}
    acls: [{operations: [read, describe-configs], topics: [pay], prefix: true}]
)",
                                                          "");
        EXPECT_EQ(to_yaml(imported.declared), to_yaml(expected.value()));
        EXPECT_THAT(imported.left_out, ElementsAre(HasSubstr("KafkaConnect connect")));
        EXPECT_THAT(imported.warnings, ElementsAre(HasSubstr("instead of User:CN=shop")));
    }
}

TEST(DeclarationImport, KeepsStrimziClustersApart) {
    const auto outcome = [](const char* chosen) {
        ImportedDeclarations imported{.chosen_cluster = chosen};
        for (const std::string metadata :
             {"name: a, namespace: eu, labels: {strimzi.io/cluster: live}",
              "name: b, namespace: us, labels: {strimzi.io/cluster: live}",
              "name: c, namespace: eu, labels: {strimzi.io/cluster: sandbox}",
              "name: d, labels: {strimzi.io/cluster: sandbox}"}) {
            EXPECT_TRUE(import_declarations("kind: KafkaTopic\nmetadata: {" + metadata + "}", "",
                                            imported));
        }
        EXPECT_EQ(imported.declared.topics.size() + imported.left_out.size(), 4U);
        std::string names;
        for (const auto& topic : imported.declared.topics) {
            names += topic.name;
        }
        const auto checked = check_one_cluster(imported);
        return checked ? names : checked.error().message;
    };
    EXPECT_THAT(outcome(""), HasSubstr("eu/live, eu/sandbox, us/live; choose one"));
    EXPECT_THAT(outcome("live"), HasSubstr("eu/live, us/live; choose one"));
    EXPECT_THAT(outcome("test"), HasSubstr("no resource belongs to test"));
    EXPECT_EQ(outcome("us/live"), "b");
    EXPECT_EQ(outcome("sandbox"), "cd");
}

TEST(DeclarationImport, NamesWhatItDrops) {
    ImportedDeclarations imported;
    ASSERT_TRUE(import_declarations(R"(kind: KafkaTopic
metadata: {name: a}
spec:
  partitons: 3
  config: {message.format.version: 3.0-IV1, leader.replication.throttled.replicas: "0:1", retention.ms: 1}
)",
                                    "", imported));
    EXPECT_THAT(imported.declared.topics.at(0).config, ElementsAre(::testing::Key("retention.ms")));
    EXPECT_THAT(imported.left_out,
                ElementsAre(HasSubstr("message.format.version"), HasSubstr("throttled.replicas"),
                            HasSubstr("spec.partitons")));
}

TEST(DeclarationImport, NamesTheRestOfBitnamisValuesWithoutTheirSecrets) {
    ImportedDeclarations imported;
    ASSERT_TRUE(import_declarations(R"(extraConfig: |
  message.max.bytes=8000000
  ssl.key.password=hunter2
broker: {replicaCount: 5, overrideConfiguration: {log.retention.hours: 2160}}
sasl: {client: {users: [shop], passwords: [hunter2]}}
provisioning:
  enabled: true
  preScript: echo
  topics: [{name: scans, partitions: 3, replicas: 3}]
)",
                                    "", imported));
    EXPECT_THAT(imported.left_out,
                ElementsAre(HasSubstr("extraConfig (message.max.bytes, ssl.key.password)"),
                            HasSubstr("broker.overrideConfiguration (log.retention.hours)"),
                            HasSubstr("broker.replicaCount:"), HasSubstr("sasl:"),
                            HasSubstr("provisioning.preScript:"),
                            HasSubstr("provisioning.topics[0].replicas:")));
    EXPECT_THAT(imported.left_out, ::testing::Each(::testing::Not(HasSubstr("hunter2"))));
}

TEST(DeclarationImport, NamesNestedFieldsOfAUserAndGuessesNoPermission) {
    const auto user = [](const std::string& rule) {
        return "kind: KafkaUser\nmetadata: {name: a}\nspec:\n  partitions: 3\n"
               "  authentication: {type: oauth}\n  authorization: {type: simple, acls: [" +
               rule + "]}";
    };
    ImportedDeclarations imported;
    ASSERT_TRUE(import_declarations(
        user("{resource: {type: topic, name: t}, operation: Read, hosts: [10.0.0.1]}"), "",
        imported));
    EXPECT_THAT(imported.left_out,
                ElementsAre(HasSubstr("authentication oauth"), HasSubstr("spec.partitions"),
                            HasSubstr("spec.authorization.acls[0].hosts")));
    EXPECT_FALSE(
        import_declarations(user("{resource: {type: cluster}, type: Deny}"), "", imported));
}

TEST(DeclarationImport, UsesBitnamisDefaults) {
    ImportedDeclarations imported;
    ASSERT_TRUE(import_declarations(
        "kafka:\n  provisioning:\n    numPartitions: 4\n    topics: [{name: a}]\n", "", imported));
    EXPECT_THAT(imported.declared.topics, ElementsAre(document::DeclaredTopic{"a", 4, 1}));
    EXPECT_THAT(imported.warnings, ElementsAre(HasSubstr("one replica")));
}

TEST(DeclarationImport, CountsLinesAcrossDocuments) {
    ImportedDeclarations imported;
    const auto done = import_declarations(
        "kind: Other\n---\nkind: KafkaTopic\nspec: {partitions: many}\n", "a.yaml", imported);
    EXPECT_THAT(done.error().message, HasSubstr("a.yaml:4: partitions must be"));
}

TEST(DeclarationImport, RefusesMorePartitionsThanATopicCanHave) {
    ImportedDeclarations imported;
    const auto done =
        import_declarations("kind: KafkaTopic\nspec: {partitions: 100001}\n", "a.yaml", imported);
    ASSERT_FALSE(done);
    EXPECT_THAT(done.error().message, HasSubstr("a.yaml:2: partitions must be"));
}

TEST(DeclaredTopicSettings, AcceptTheUnitsOfTheCommandLine) {
    const auto text_of = [](const std::string& settings) {
        return to_yaml(
            document::read_declarations(
                "topics: [{name: a, config: " + settings + ", confirm: " + settings + "}]", "")
                .value());
    };
    EXPECT_EQ(text_of("{retention.ms: 7d, retention.bytes: 1GiB}"),
              text_of("{retention.ms: 604800000, retention.bytes: 1073741824}"));
}

}  // namespace
}  // namespace ballast::cli
