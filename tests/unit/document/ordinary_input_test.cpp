// Spellings that people bring from Kubernetes, Kafka and Strimzi, and the limits on YAML aliases.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "common/base/units.hpp"
#include "common/document/document.hpp"
#include "common/yaml/yaml.hpp"

namespace ballast::document {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

constexpr const char* kHeader = "apiVersion: ballast/v1\n";

Document valid_configuration(const std::string& text) {
    const auto reading = read(text, "f", nullptr, false, "3.9.2");
    EXPECT_TRUE(reading) << to_lines(reading.error());
    return reading ? reading->document : Document{};
}

std::string refusal_of(const std::string& text) {
    const auto reading = read(text, "f");
    return reading ? "accepted" : to_lines(reading.error());
}

std::string with_authentication(std::string_view value) {
    return fmt::format(
        "{}kerberos: {{realm: A.ORG, keytab: /k}}\noauth: {{keys: \"https://k\"}}\nkafka:\n"
        "  listeners: [{{name: x, port: 9094, type: internal, tls: true, authentication: {}}}]\n",
        kHeader, value);
}

TEST(OrdinaryInput, EverySizeCanHaveAFraction) {
    const auto text = fmt::format("{0}kafka: {1}\nzookeeper: {1}\n", kHeader,
                                  "{memory: 2.5Gi, jvm: {heap: 1.5Gi}}");
    const auto document = valid_configuration(text);
    EXPECT_EQ(document.kafka.jvm.heap, 1536 * kMebi);
    EXPECT_EQ(document.kafka.memory, 2560 * kMebi);
    EXPECT_EQ(document.zookeeper.jvm.heap, 1536 * kMebi);
    EXPECT_EQ(document.zookeeper.memory, 2560 * kMebi);
    const auto kraft = valid_configuration(
        std::string(kHeader) +
        "kafka: {version: 4.4.0}\ncontrollers: {replicas: 3, memory: 1.5G, jvm: {heap: 0.5G}}\n");
    EXPECT_EQ(kraft.controllers.jvm.heap, 512 * kMebi);
    EXPECT_EQ(kraft.controllers.memory, 1'500'000'000);
}

TEST(OrdinaryInput, AFractionalHeapIsStoredInWholeMebibytes) {
    const auto text = std::string(kHeader) + "kafka: {version: 3.9.2, jvm: {heap: 1.2Gi}}\n";
    const auto document = valid_configuration(text);
    EXPECT_THAT(to_yaml(document), HasSubstr("heap: 1228Mi\n"));
    EXPECT_EQ(revision(read_accepted(text, "f").value()), revision(document));
    const auto again = read(text, "f", &document).value();
    EXPECT_EQ(revision(again.document), revision(document));
    EXPECT_TRUE(again.warnings.empty());
}

// The revisions were computed by a version that accepted only the first spelling.
TEST(OrdinaryInput, NewSpellingsKeepTheRevision) {
    EXPECT_EQ(revision(valid_configuration(kHeader)), "8e409e1566d1");
    for (const char* keys :
         {"memory: 2560Mi, jvm: {heap: 1536Mi}, listeners: [{authentication: scram-sha-512",
          "memory: 2.5Gi, jvm: {heap: 1.5Gi}, listeners: [{authentication: SCRAM-SHA-512"}) {
        const auto text =
            fmt::format("{}kafka: {{version: 4.4.0, {}, name: x, port: 9094, type: internal}}]}}\n",
                        kHeader, keys);
        EXPECT_EQ(revision(valid_configuration(text)), "d4232b125473") << keys;
    }
}

TEST(OrdinaryInput, AuthenticationCanBeSpelledAsInKafkaAndStrimzi) {
    const std::pair<const char*, const char*> cases[] = {{"SCRAM-SHA-512", "scram-sha-512"},
                                                         {"SCRAM-SHA-256", "scram-sha-256"},
                                                         {"GSSAPI", "kerberos"},
                                                         {"Kerberos", "kerberos"},
                                                         {"OAUTHBEARER", "oauthbearer"},
                                                         {"mTLS", "mtls"},
                                                         {"NONE", ""},
                                                         {"{type: scram-sha-512}", "scram-sha-512"},
                                                         {"{type: tls}", "mtls"},
                                                         {"{type: oauth}", "oauthbearer"}};
    for (const auto& [written, stored] : cases) {
        const auto document = valid_configuration(with_authentication(written));
        EXPECT_EQ(document.kafka.listeners.at(0).authentication, stored) << written;
    }
}

TEST(OrdinaryInput, UnsupportedAuthenticationIsNeverDropped) {
    EXPECT_THAT(refusal_of(with_authentication("NTLM")), HasSubstr("'NTLM' is not a supported"));
    EXPECT_THAT(refusal_of(with_authentication("{type: custom}")), HasSubstr("'custom' is not"));
    for (const char* map : {"{}", "{kind: tls}", "{type: oauth, clientId: a}"}) {
        EXPECT_THAT(refusal_of(with_authentication(map)), HasSubstr("'type' and no other")) << map;
    }
    for (const char* value : {"{type: [tls]}", "{type: null}"}) {
        EXPECT_THAT(refusal_of(with_authentication(value)), HasSubstr("a single value")) << value;
    }
}

TEST(OrdinaryInput, AliasesAndMergeKeysAreExpanded) {
    const auto short_form =
        valid_configuration(std::string(kHeader) +
                            "x-jvm: &jvm {heap: 512Mi, options: [-ea]}\n"
                            "kafka: {replicas: &n 5, jvm: {heap: 1Gi, <<: *jvm}}\n"
                            "zookeeper: {replicas: *n, jvm: *jvm}\n");
    const auto long_form =
        valid_configuration(std::string(kHeader) +
                            "kafka: {replicas: 5, jvm: {heap: 1Gi, options: [-ea]}}\n"
                            "zookeeper: {replicas: 5, jvm: {heap: 512Mi, options: [-ea]}}\n");
    EXPECT_EQ(to_yaml(short_form), to_yaml(long_form));
}

TEST(OrdinaryInput, AQuotedMergeKeyIsAnOrdinaryKey) {
    Document document;
    document.kafka.config["<<"] = "x";
    EXPECT_EQ(read_accepted(to_yaml(document), "f").value().kafka.config, document.kafka.config);
}

TEST(OrdinaryInput, AValueThatBeginsWithAnAmpersandDoesNotVanish) {
    EXPECT_FALSE(yaml::parse("&abc"));
    EXPECT_FALSE(yaml::parse("&abc def"));
}

TEST(OrdinaryInput, ABillionLaughsAreRefusedWithTheLine) {
    std::string text = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n";
    for (int i = 1; i < 10; ++i) {
        text += fmt::format("a{0}: &a{0} [{1}, {1}, {1}, {1}, {1}, {1}, {1}, {1}, {1}, {1}]\n", i,
                            fmt::format("*a{}", i - 1));
    }
    EXPECT_THAT(refusal_of(text), StartsWith("f:5:"));
    EXPECT_THAT(refusal_of(text), HasSubstr("more than 50000 values"));
}

TEST(OrdinaryInput, AliasesOfALongTextAreLimited) {
    const auto text = "a: &a " + std::string(900'000, 'x') + "\nb: [*a, *a, *a, *a, *a]\n";
    EXPECT_THAT(refusal_of(text), StartsWith("f:2:21: aliases stand for more than 4 MiB"));
}

TEST(OrdinaryInput, AliasesCannotExceedTheDepthLimit) {
    const std::string open(20, '[');
    const std::string close(20, ']');
    EXPECT_THAT(refusal_of(fmt::format("a: &a {0}x{1}\nb: {0}*a{1}\n", open, close)),
                StartsWith("f:2:24: maps and lists are nested too deeply"));
}

TEST(OrdinaryInput, NestedAnchorsAreLimited) {
    std::string text = "a: ";
    for (int i = 0; i < 25; ++i) {
        text += fmt::format("&a{} [", i);
    }
    for (int i = 0; i < 10'000; ++i) {
        text += "x, ";
    }
    EXPECT_THAT(refusal_of(text + "x" + std::string(25, ']')),
                HasSubstr("contain more than 200000 values"));
}

TEST(OrdinaryInput, EmptyDocumentsAreSkipped) {
    for (const char* form : {"{}---\n", "{}---", "{}...\n", "---\n{}...\n---\n# end\n",
                             "---\n---\n{}", "---\n# comment\n...\n---\n{}---\n---\n"}) {
        const auto text = fmt::format(fmt::runtime(form), std::string(kHeader) + "name: a\n");
        EXPECT_EQ(valid_configuration(text).name, "a") << form;
    }
    EXPECT_THAT(refusal_of(std::string(kHeader) + "---\n---\nname: a\n"),
                StartsWith("f:4:1: the file has a second document"));
}

TEST(OrdinaryInput, AStrayCommaIsNotAnEmptyDocument) {
    for (const char* text : {",", "{apiVersion: ballast/v1},\n"}) {
        EXPECT_THAT(refusal_of(text), HasSubstr("YAML syntax error")) << text;
    }
}

TEST(OrdinaryInput, ANoBreakSpaceIsNamedAsTheCause) {
    const std::pair<const char*, const char*> cases[] = {
        {"name:\u00a0a\nkafka: {}\n", "f:2:6"},
        {"name:\u00a0a\n", "f:2:6"},
        {"name: a\u00a0\n", "f:2:8"},
        {"kafka:\n  version:\u00a04.4.0\n  replicas: 3\n", "f:3:11"},
        {"kafka:\n\u00a0\u00a0replicas: 3\n", "f:3:1"},
        {"kafka:\n  racks:\n    -\u00a0a\n", "f:4:6"}};
    for (const auto& [body, position] : cases) {
        EXPECT_THAT(refusal_of(std::string(kHeader) + body),
                    StartsWith(std::string(position) + ": a no-break space (U+00A0)"));
    }
    const auto document = valid_configuration(
        std::string(kHeader) + "# note:\u00a0x\nkafka: {config: {a: \"\u00a0\", b: x\u00a0y}}\n");
    EXPECT_EQ(document.kafka.config.at("a"), "\u00a0");
}

}  // namespace
}  // namespace ballast::document
