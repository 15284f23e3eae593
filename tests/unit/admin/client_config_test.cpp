#include "coordinator/credentials/client_config.hpp"

#include <gtest/gtest.h>

namespace ballast {
namespace {

ClientLogin login(bool tls, std::string authentication) {
    return {.bootstrap = "b-0:9101",
            .listener = {.name = "x",
                         .port = 9101,
                         .type = "internal",
                         .advertised = {},
                         .tls = tls,
                         .authentication = std::move(authentication)},
            .authority = "/c/ca.crt",
            .user = "alice",
            .folder = "/c/users/alice",
            .password = "secret"};
}

TEST(ClientConfig, HasWhatTheListenerAsksForAndNoMore) {
    EXPECT_EQ(client_config(login(false, ""), "java"),
              "bootstrap.servers=b-0:9101\nsecurity.protocol=PLAINTEXT\n");
    EXPECT_EQ(client_config(login(true, "mtls"), "java"),
              "bootstrap.servers=b-0:9101\nsecurity.protocol=SSL\n"
              "ssl.truststore.type=PEM\nssl.truststore.location=/c/ca.crt\n"
              "ssl.keystore.type=PEM\nssl.keystore.location=/c/users/alice/client.pem\n");
    EXPECT_EQ(client_config(login(false, "scram-sha-256"), "java"),
              "bootstrap.servers=b-0:9101\nsecurity.protocol=SASL_PLAINTEXT\n"
              "sasl.mechanism=SCRAM-SHA-256\n"
              "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required "
              "username=\"alice\" password=\"secret\";\n");
    EXPECT_EQ(client_config(login(true, "scram-sha-512"), "librdkafka"),
              "bootstrap.servers=b-0:9101\nsecurity.protocol=sasl_ssl\nssl.ca.location=/c/ca.crt\n"
              "sasl.mechanism=SCRAM-SHA-512\nsasl.username=alice\nsasl.password=secret\n");
    EXPECT_EQ(client_config(login(true, "mtls"), "librdkafka"),
              "bootstrap.servers=b-0:9101\nsecurity.protocol=ssl\nssl.ca.location=/c/ca.crt\n"
              "ssl.certificate.location=/c/users/alice/client.crt\n"
              "ssl.key.location=/c/users/alice/client.key\n");
}

TEST(ClientConfig, NamesNoTruststoreForAPublicCa) {
    auto acme = login(true, "");
    acme.authority.clear();
    EXPECT_EQ(client_config(acme, "java"), "bootstrap.servers=b-0:9101\nsecurity.protocol=SSL\n");
    EXPECT_EQ(client_config(acme, "librdkafka"),
              "bootstrap.servers=b-0:9101\nsecurity.protocol=ssl\n");
}

TEST(ClientConfig, IsReadyToPasteForKcatAndPython) {
    EXPECT_EQ(
        client_config(login(true, ""), "kcat"),
        "# Save this as FILE and run `kcat -F FILE "
        "-L`\nbootstrap.servers=b-0:9101\nsecurity.protocol=ssl\nssl.ca.location=/c/ca.crt\n");
    auto quoted = login(false, "scram-sha-256");
    quoted.password = "a\"b\\c";
    EXPECT_EQ(client_config(quoted, "python"),
              "# confluent_kafka.Producer(config); a Consumer also needs a \"group.id\"\n"
              "config = {\n"
              "  \"bootstrap.servers\" : \"b-0:9101\",\n"
              "  \"sasl.mechanism\" : \"SCRAM-SHA-256\",\n"
              "  \"sasl.password\" : \"a\\\"b\\\\c\",\n"
              "  \"sasl.username\" : \"alice\",\n"
              "  \"security.protocol\" : \"sasl_plaintext\"\n"
              "}\n");
}

TEST(ClientConfig, JsonHasTheSettingsAndTheText) {
    const auto scram = login(true, "scram-sha-512");
    const auto java = client_config_json(scram, "java");
    EXPECT_EQ(java["text"].asString(), client_config(scram, "java"));
    EXPECT_EQ(java["settings"]["ssl.truststore.location"].asString(), "/c/ca.crt");
    EXPECT_TRUE(java["settings"]["sasl.jaas.config"].asString().ends_with("password=\"secret\";"));
    const auto python = client_config_json(scram, "python");
    EXPECT_EQ(python["settings"]["sasl.username"].asString(), "alice");
    EXPECT_EQ(python["listener"].asString(), "x");
}

}  // namespace
}  // namespace ballast
