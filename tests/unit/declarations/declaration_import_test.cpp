#include "coordinator/cli/config/declaration_import.hpp"

#include <gmock/gmock.h>

#include "common/document/document.hpp"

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

}  // namespace
}  // namespace ballast::cli
