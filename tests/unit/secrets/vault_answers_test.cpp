// Answers as OpenBao 2.7.2 gave them, and others.
#include "agent/secrets/vault_answers.hpp"

#include <gmock/gmock.h>

namespace ballast::agent {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

TEST(VaultAnswers, SayWhatToDo) {
    struct Row {
        int status;
        const char* body;
        ErrorKind kind;
        const char* code;
        const char* words;
    };
    constexpr Row kRows[] = {
        {403, R"({"errors":["1 error occurred:\n\t* permission denied\n\n"]})", ErrorKind::refused,
         kVaultDenied, "1 error occurred: * permission denied"},
        {400, R"({"errors":["invalid role or secret ID"]})", ErrorKind::refused, "",
         "invalid role or secret ID"},
        {404, R"({"errors":[]})", ErrorKind::not_found, "", "the path does not exist"},
        {404, R"({"data":{"data":null,"metadata":{"deletion_time":"2026-12-22T05:04:41Z"}}})",
         ErrorKind::not_found, "", "the secret was deleted in Vault"},
        {404, R"({"data":null,"warnings":["Invalid path"]})", ErrorKind::not_found, "",
         "the path does not exist"},
        {503, R"({"errors":["Vault is sealed"]})", ErrorKind::unreachable, "", "Vault is sealed"},
        {503, "<html>no upstream</html>", ErrorKind::unreachable, "",
         "Vault is sealed or under maintenance"},
        {429, "", ErrorKind::unreachable, "",
         "Vault is rate limiting requests, or this server is a standby"},
        {307, "", ErrorKind::unreachable, "",
         "this Vault server is a standby that does not forward requests; use the address of the "
         "active server"},
        {500, R"({"errors":null,"warnings":""})", ErrorKind::unreachable, "",
         "Vault had an internal error"},
        {200, "<html>welcome</html>", ErrorKind::invalid, "",
         "the response is not a valid Vault response"},
        {200, "[]", ErrorKind::invalid, "", "the response is not a valid Vault response"},
        {200, R"({"data":)", ErrorKind::invalid, "", "the response is not a valid Vault response"},
        {418, "{}", ErrorKind::invalid, "", "the response is not a valid Vault response: HTTP 418"},
    };
    for (const auto& row : kRows) {
        const auto answer = read_vault_answer(row.status, row.body);
        ASSERT_FALSE(answer) << row.body;
        EXPECT_EQ(answer.error().kind, row.kind) << row.body;
        EXPECT_EQ(answer.error().code, row.code) << row.body;
        EXPECT_EQ(answer.error().message, row.words) << row.body;
    }
    const auto long_words =
        read_vault_answer(400, R"({"errors":[")" + std::string(5000, 'x') + R"("]})");
    EXPECT_EQ(long_words.error().message.size(), 200U);
}

Json::Value good(const std::string& body) {
    auto answer = read_vault_answer(200, body);
    EXPECT_TRUE(answer) << body;
    return answer.value_or(Json::Value());
}

TEST(VaultAnswers, HaveTokens) {
    const auto login = read_vault_login(good(
        R"({"data":null,"warnings":null,"auth":{"client_token":"s.Eup","accessor":"42","policies":["default"],"lease_duration":60,"renewable":true}})"));
    ASSERT_TRUE(login);
    EXPECT_EQ(login->value, "s.Eup");
    EXPECT_EQ(login->life, std::chrono::seconds{60});
    EXPECT_TRUE(login->renewable);
    const auto own = read_vault_token(
        good(R"({"data":{"id":"root","renewable":false,"ttl":0,"expire_time":null}})"));
    ASSERT_TRUE(own);
    EXPECT_EQ(own->life, std::chrono::seconds{0});
    for (const auto* bad : {R"({"auth":null})", R"({"auth":{"client_token":""}})",
                            R"({"auth":{"client_token":"a\r\nX-Evil: 1"}})",
                            R"({"auth":{"client_token":"s.secret","lease_duration":"soon"}})"}) {
        const auto wrong = read_vault_login(good(bad));
        ASSERT_FALSE(wrong) << bad;
        EXPECT_THAT(wrong.error().message, Not(HasSubstr("secret")));
    }
}

TEST(VaultAnswers, TellTheEngine) {
    const auto engine = [](const std::string& data) {
        return read_vault_mount(good(R"({"data":)" + data + "}"));
    };
    EXPECT_EQ(engine(R"({"path":"a/","type":"kv","options":{"version":"2"}})")->engine,
              VaultEngine::kv2);
    EXPECT_EQ(engine(R"({"path":"a/","type":"kv","options":{"version":"1"}})")->engine,
              VaultEngine::kv1);
    EXPECT_EQ(engine(R"({"path":"a/","type":"generic","options":null})")->engine, VaultEngine::kv1);
    EXPECT_EQ(engine(R"({"path":"pki/","type":"pki","options":null})")->engine, VaultEngine::pki);
    EXPECT_THAT(engine(R"({"path":"t/","type":"transit"})").error().message,
                HasSubstr("not in a KV or PKI"));
    EXPECT_FALSE(engine("null"));
}

TEST(VaultAnswers, HaveSecrets) {
    const WantedSecret keytab{.field = "key"};
    const auto second = good(R"({"data":{"data":{"key":"BQI="},"metadata":{"version":1}}})");
    EXPECT_EQ(read_vault_secret(second, VaultEngine::kv2, keytab)->content.at("keytab"), "BQI=");
    const auto first = good(R"({"data":{"key":"BQI=","other":"hidden"},"lease_duration":2764800})");
    EXPECT_EQ(read_vault_secret(first, VaultEngine::kv1, keytab)->content.at("keytab"), "BQI=");
    const auto certificates = read_vault_secret(first, VaultEngine::kv1, {});
    EXPECT_EQ(certificates.error().message, "the secret has no string field tls.crt");
    const auto whole = read_vault_secret(
        good(R"({"data":{"tls.crt":"a","tls.key":"b","ca.crt":"c","x":1}})"), VaultEngine::kv1, {});
    EXPECT_EQ(whole->content.size(), 3U);
    const auto without_ca = good(R"({"data":{"tls.crt":"a","tls.key":"b"}})");
    EXPECT_FALSE(read_vault_secret(without_ca, VaultEngine::kv1, {}));
    EXPECT_TRUE(read_vault_secret(without_ca, VaultEngine::kv1, {.may_lack_ca = true}));
}

TEST(VaultAnswers, ListOnlyIssuersThatCanSign) {
    const auto ids = read_vault_issuers(good(
        R"({"data":{"keys":["a-1","b-2","c-3"],
            "key_info":{"a-1":{"key_id":"k"},"b-2":{"key_id":""},"c-3":{}}}})"));
    ASSERT_EQ(ids.value().size(), 2U);
    EXPECT_EQ(ids->front().has_key, true);
    EXPECT_EQ(ids->back().has_key, std::nullopt) << "Vault before 1.14 lists no keys";
    EXPECT_FALSE(read_vault_issuers(
        good(R"({"data":{"keys":["../x"],"key_info":{"../x":{"key_id":"k"}}}})")));
}

TEST(VaultAnswers, TrustNoRevokedIssuerAndNoneThatOnlyCompletesAChain) {
    const auto read = [](const char* id, const char* body) {
        VaultIssuer issuer{.id = id};
        EXPECT_TRUE(read_vault_issuer(good(body), issuer)) << body;
        return issuer;
    };
    const std::vector issuers{
        read("1", R"({"data":{"certificate":"root","ca_chain":["root"]}})"),
        read("2", R"({"data":{"certificate":"old","ca_chain":["old","root"]}})"),
        read("3", R"({"data":{"certificate":"new","ca_chain":["new"],"key_id":"k"}})"),
        read("4", R"({"data":{"certificate":"leaked","key_id":"k","revoked":true}})"),
        read("5", R"({"data":{"certificate":"foreign","key_id":""}})")};
    EXPECT_THAT(trusted_issuers(issuers), ::testing::ElementsAre("old", "new"));
}

TEST(VaultAnswers, SayWhichKeyARoleWants) {
    using tls::KeyKind;
    const auto next = [](const RoleKey& tried, const char* words) {
        return next_role_key(tried, {.kind = ErrorKind::refused, .message = words});
    };
    constexpr const char* kRsa = "role requires keys of type rsa";
    constexpr const char* kLarger =
        "role requires a minimum of a 384-bit key, but CSR's key is 256 bits";
    EXPECT_EQ(next({}, kRsa), RoleKey{.kind = KeyKind::rsa});
    EXPECT_EQ(next({}, kLarger), RoleKey{.least_bits = 384});
    EXPECT_EQ(next({.kind = KeyKind::rsa}, "role requires a minimum of a 4096-bit key, but"),
              (RoleKey{.kind = KeyKind::rsa, .least_bits = 4096}));
    EXPECT_FALSE(next({.kind = KeyKind::rsa}, kRsa)) << "the same refusal again ends the search";
    EXPECT_FALSE(next({.least_bits = 384}, kLarger));
    EXPECT_FALSE(next({}, "role requires keys of type ed25519"));
    EXPECT_FALSE(tls::make_signing_request({"a"}, KeyKind::rsa, 100000));
}

TEST(VaultAnswers, HaveCertificates) {
    const auto answer = good(
        R"({"data":{"certificate":"leaf","issuing_ca":"middle","ca_chain":["middle"],"private_key":"theirs"}})");
    const auto signed_for_us = read_vault_certificate(answer, "ours");
    ASSERT_TRUE(signed_for_us);
    EXPECT_EQ(signed_for_us->content.at("tls.crt"), "leaf\nmiddle");
    EXPECT_EQ(signed_for_us->content.at("ca.crt"), "middle");
    EXPECT_EQ(signed_for_us->content.at("tls.key"), "ours");
    EXPECT_EQ(read_vault_certificate(answer, {})->content.at("tls.key"), "theirs");
    EXPECT_FALSE(read_vault_certificate(good(R"({"data":{"certificate":"leaf"}})"), "ours"));
    const auto alone = read_vault_certificate(
        good(R"({"data":{"certificate":"leaf","issuing_ca":"ca","ca_chain":null}})"), "ours");
    EXPECT_EQ(alone->content.at("tls.crt"), "leaf");
}

}  // namespace
}  // namespace ballast::agent
