// Client properties, SCRAM, and the answers of older brokers.
#include <gmock/gmock.h>
#include "common/kafka/describe_quorum.hpp"
#include "common/kafka/wire.hpp"
#include "common/kafka_client/connector.hpp"
#include "common/kafka_client/scram.hpp"

namespace ballast::kafka {
namespace {

TEST(ClientProperties, ReadPasswordsAsEachClientDoes) {
    const std::map<std::string, std::string> cases{
        {R"(sasl.jaas.config=a.B required username="u" password="p w;=x";)", "p w;=x"},
        {"sasl.jaas.config = a.B required \\\r\n  username='u' \\\r\n  password = plain;\r\n",
         "plain"},
        {R"(sasl.jaas.config=a.B required username="u" password="a\\"b";)", "a\"b"},
        {"sasl.username=u\r\nsasl.password=back\\slash\r\n", "back\\slash"}};
    for (const auto& [login, password] : cases) {
        const auto read =
            ClientProperties::parse(
                "\xEF\xBB\xBFsecurity.protocol: sasl_ssl \r\nsasl.mechanism=PLAIN\n" + login,
                "file", {})
                .value();
        EXPECT_TRUE(read.uses_tls());
        EXPECT_EQ(read.text({"login:password", "sasl.password"}), password);
    }
}

TEST(ClientProperties, AreUtf8WithJavasEscapes) {
    const auto read = [](const std::string& lines, const std::string& start = "# f\xFCr\r\n") {
        return ClientProperties::parse(start + "security.protocol=SASL_SSL\n" + lines, "file", {})
            .value()
            .text({"login:password", "sasl.password", "ssl.key.password", "login:keyTab"});
    };
    EXPECT_EQ(read(R"(sasl.jaas.config=a.B required password='\u00fc';)"), "ü");
    EXPECT_EQ(read("sasl.password=ü\nclient.id=K\xF6ln"), "ü");
    EXPECT_EQ(read("sasl.jaas.config=a.B required keyTab='/ü'; // f\xFCr"), "/ü");
    EXPECT_EQ(read("ssl.key.password=ü", "\xEF\xBB\xBF"), "ü");
    EXPECT_EQ(read(R"(sasl.jaas.config=a.B required "password"="\\t\\101"; // password=it's)"),
              "\tA");
}

TEST(ClientProperties, RefuseAPasswordThatJavaAndLibrdkafkaReadDifferently) {
    const std::map<std::string, std::string> cases{
        {"sasl.jaas.config=a.B required username='u' password='Schl\xFCssel';",
         "file:2: sasl.jaas.config: password: "},
        {"sasl.jaas.config=a.B required username='u' password='Schlüssel';",
         "file:2: sasl.jaas.config: password: "},
        {"sasl.jaas.config=a.B required \\\n clientSecret='Schlüssel';",
         "file:2: sasl.jaas.config: clientSecret: "},
        {"ssl.key.password=Schl\xFCssel", "file:2: ssl.key.password: "},
        {"ssl.key.location=a\nssl.key.password=Schlüssel", "file:3: ssl.key.password: "}};
    for (const auto& [lines, start] : cases) {
        const auto read =
            ClientProperties::parse("security.protocol=SASL_SSL\n" + lines, "file", {});
        ASSERT_FALSE(read) << lines;
        EXPECT_THAT(
            read.error().message,
            ::testing::AllOf(::testing::StartsWith(start),
                             ::testing::HasSubstr("Java (ISO-8859-1) and librdkafka (UTF-8)"),
                             ::testing::HasSubstr("\\uXXXX")));
        EXPECT_FALSE(read.error().message.contains("Schl"));
    }
}

TEST(ClientProperties, AKeyThatDoesNotOpenPointsToABackslashInItsPassword) {
    const auto error = [](const std::string& password) {
        const auto read = ClientProperties::parse(
            "security.protocol=SSL\nssl.key.pem=-----BEGIN ENCRYPTED PRIVATE "
            "KEY-----\nssl.key.password=" +
                password,
            "file", {});
        return make_client_tls(read.value(), TlsPeer::broker).error().message;
    };
    EXPECT_THAT(error("a\\b"), ::testing::HasSubstr("as an escape, and librdkafka does not"));
    EXPECT_THAT(error("ab"), ::testing::EndsWith("ssl.key.password does not open"));
}

TEST(ClientProperties, GiveTheTokenEndpointItsOwnSettings) {
    const auto read = [](const std::string& lines) {
        return ClientProperties::parse(
                   "security.protocol=SASL_SSL\nssl.endpoint.identification.algorithm=\n" + lines,
                   "file", {})
            .value();
    };
    const auto java =
        read("sasl.jaas.config=a.B required extension_a='1' ssl.truststore.location='absent';");
    EXPECT_EQ(bearer_message(java, "t"), "n,,\001auth=Bearer t\001a=1\001\001");
    EXPECT_FALSE(java.for_token_endpoint().find({"ssl.endpoint.identification.algorithm"}));
    EXPECT_THAT(make_client_tls(java, TlsPeer::token_issuer).error().message,
                ::testing::StartsWith("file:3: sasl.jaas.config: ssl.truststore.location: "));
    EXPECT_THAT(
        make_client_tls(read("https.ca.location=absent"), TlsPeer::token_issuer).error().message,
        ::testing::StartsWith("file:3: https.ca.location: "));
}

TEST(ClientProperties, ErrorsNameTheLineAndNoSecret) {
    const std::map<std::string, std::string> cases{
        {"security.protocol=TLS", "file:2: security.protocol: must be"},
        {"sasl.mechanism=AWS_MSK_IAM", "file:2: sasl.mechanism: must be"},
        {"sasl.login.class=a.B", "file:2: sasl.login.class: is not supported"},
        {"sasl.password=s3cret\xFC", "file:2: sasl.password: is not UTF-8"},
        {"sasl.mechanism=PLAIN", "file: sasl.jaas.config: must have username"},
        {"\nsasl.jaas.config=a.B required password=\"s3cret;",
         "file:3: sasl.jaas.config: has a quote"}};
    for (const auto& [line, start] : cases) {
        const auto error =
            ClientProperties::parse("security.protocol=SASL_SSL\n" + line, "file", {})
                .error()
                .message;
        EXPECT_THAT(error, ::testing::StartsWith(start));
        EXPECT_FALSE(error.contains("s3cret"));
    }
}

TEST(Endpoint, TakesTheUsualForms) {
    EXPECT_EQ(parse_endpoint(" SASL_SSL://kafka-1:9093", 9092)->port, 9093);
    EXPECT_EQ(parse_endpoint("kafka-1", 9092)->port, 9092);
    EXPECT_EQ(parse_endpoint("[::1]:9093", 9092)->address, "::1");
    EXPECT_FALSE(parse_endpoint("kafka-1:99999", 9092));
    EXPECT_FALSE(parse_endpoint("a b:1", 9092));
}

TEST(Scram, MatchesTheExampleOfRfc7677) {
    const ScramLogin login{
        .is_sha512 = false, .user = "user", .password = "pencil", .nonce = "rOprNGfwEbeRWgbNEkqO"};
    const std::string challenge =
        "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";
    const auto proof = answer_scram_challenge(login, challenge).value();
    EXPECT_THAT(proof.message,
                ::testing::EndsWith("p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="));
    EXPECT_EQ(proof.expected_answer, "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    EXPECT_TRUE(answer_scram_challenge(login, challenge + "0"));
    EXPECT_THAT(answer_scram_challenge(login, challenge + "00000").error().message,
                ::testing::HasSubstr("409600000 iterations"));
    EXPECT_FALSE(answer_scram_challenge({.nonce = "another"}, challenge));
}

TEST(OlderQuorum, ShowsAVoterThatLags) {
    for (const std::int16_t version : std::array<std::int16_t, 2>{0, 1}) {
        Writer body;
        body.int16(0);
        body.compact_array(1);
        body.compact_string("__cluster_metadata");
        body.compact_array(1);
        body.raw(std::string(4 + 2 + 4 + 4, '\0'));  // index, error, leader and epoch
        body.int64(9000);                            // high watermark
        body.compact_elements(std::vector{9000, 10}, [&](int progress) {
            body.int32(0);
            for (int field = 0; field < 1 + 2 * version; ++field) {
                body.int64(progress);
            }
            body.no_tags();
        });
        body.compact_array(0);
        body.raw(std::string(3, '\0'));  // tags
        const auto voters = decode_any_describe_quorum(version, body.bytes()).value().voters;
        EXPECT_TRUE(follows(voters.at(0), voters.at(0)));
        EXPECT_FALSE(follows(voters.at(1), voters.at(0)));
    }
}

}  // namespace

}  // namespace ballast::kafka
