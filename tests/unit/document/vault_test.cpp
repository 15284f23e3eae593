// `secrets.vault:` and places there.
#include "common/document/vault.hpp"

#include "tests/unit/document/wrong_document.hpp"

namespace ballast::document {
namespace {

constexpr const char* kDocument = R"(apiVersion: ballast/v1
secrets:
  vault: {address: "https://vault.example.org", namespace: teams/kafka, login: kubernetes, role: kafka}
tls: {certificates: "vault:pki/sign/kafka"}
kerberos: {realm: EXAMPLE.ORG, keytab: "vault:secret/kafka/{node}#key"}
)";

TEST(Vault, StaysInTheDocumentAsItWasWritten) {
    const auto given = read(kDocument, "x");
    ASSERT_TRUE(given) << to_lines(given.error());
    EXPECT_TRUE(given->warnings.empty()) << to_lines(given->warnings);
    const auto again = read_accepted(to_yaml(given->document), "x");
    ASSERT_TRUE(again) << to_lines(again.error());
    EXPECT_EQ(to_yaml(*again), to_yaml(given->document));
    EXPECT_EQ(again->security.vault.role, "kafka");
    const auto without =
        Document{.security = {.certificates = given->document.security.certificates,
                              .realm = "EXAMPLE.ORG",
                              .keytab = given->document.security.keytab}};
    EXPECT_THAT(differences(without, given->document),
                ::testing::Contains("secrets.vault.login: (default) -> kubernetes"));
    EXPECT_FALSE(to_yaml(Document{}).contains("secrets")) << "older documents keep their revision";
}

TEST(Vault, HasAPlaceForEachNode) {
    const auto place = vault_place("vault:secret/kafka/{node}#key", "kafka-2");
    ASSERT_TRUE(place);
    EXPECT_EQ(place->path, "secret/kafka/kafka-2");
    EXPECT_EQ(place->field, "key");
    EXPECT_EQ(vault_place("vault:pki/sign/kafka", "kafka-2")->field, "");
    EXPECT_FALSE(vault_place("/etc/kafka/{node}.keytab", "kafka-2"));
}

struct Address {
    const char* url;
    const char* host;  // empty: refused
    int port;
    bool tls;
};

TEST(Vault, IsFoundByAUrl) {
    constexpr Address kAddresses[] = {
        {"https://vault.example.org:8200", "vault.example.org", 8200, true},
        {"https://vault.example.org/", "vault.example.org", 8200, true},
        {"https://10.0.0.7:443", "10.0.0.7", 443, true},
        {"https://[fd00::1]:8201", "fd00::1", 8201, true},
        {"https://[fd00::1]", "fd00::1", 8200, true},
        {"http://127.0.0.1:8100", "127.0.0.1", 8100, false},
        {"http://localhost:8100", "localhost", 8100, false},
        {"http://vault.example.org:8200", "", 0, false},
        {"https://vault.example.org:", "", 0, false},
        {"https://vault.example.org:x", "", 0, false},
        {"https://vault.example.org:8200/v1", "", 0, false},
        {"https://me@vault.example.org", "", 0, false},
        {"https://[fd00::1", "", 0, false},
        {"https://[fd00::1]x", "", 0, false},
        {"https://", "", 0, false},
        {"vault.example.org:8200", "", 0, false},
        {"", "", 0, false},
    };
    for (const auto& expected : kAddresses) {
        const auto found = parse_vault_address(expected.url);
        EXPECT_EQ(found.has_value(), *expected.host != '\0') << expected.url;
        if (found) {
            EXPECT_EQ(found->host, expected.host);
            EXPECT_EQ(found->port, expected.port);
            EXPECT_EQ(found->tls, expected.tls);
        }
    }
}

class WrongVault : public ::testing::TestWithParam<Wrong> {};

TEST_P(WrongVault, SaysWhereAndWhatWouldBeRight) {
    expect_refused(GetParam());
}

#define BALLAST_VAULT "secrets: {vault: {address: \"https://v\", login: token, credentials: /t}}\n"

constexpr Wrong kWrong[] = {
    {"PlaceWithoutVault", "tls: {certificates: \"vault:pki/sign/kafka\"}\n", 1,
     "secrets.vault.address", "tls.certificates refers to Vault", "address:"},
    {"PlaceIsAMount", BALLAST_VAULT "tls: {certificates: \"vault:pki\"}\n", 3, "tls.certificates",
     "'vault:pki' is not a valid Vault reference", "vault:secret/kafka/{node}"},
    {"PlaceLeadsElsewhere", BALLAST_VAULT "tls: {certificates: \"vault:pki/../sys/seal\"}\n", 3,
     "tls.certificates", "not a valid Vault reference", "MOUNT/PATH"},
    {"PlaceHasAQuery", BALLAST_VAULT "kerberos: {realm: A, keytab: \"vault:kv/a?list=true\"}\n", 3,
     "kerberos.keytab", "not a valid Vault reference", "MOUNT/PATH"},
    {"EmptyField", BALLAST_VAULT "kerberos: {realm: A, keytab: \"vault:kv/a#\"}\n", 3,
     "kerberos.keytab", "not a valid Vault reference", "MOUNT/PATH"},
    {"FieldOfACertificate", BALLAST_VAULT "tls: {certificates: \"vault:kv/a#tls.crt\"}\n", 3,
     "tls.certificates", "needs three", "remove the part"},
    {"AddressInClear",
     "secrets: {vault: {address: \"http://vault:8200\", login: token, credentials: /t}}\n", 2,
     "secrets.vault.address", "'http://vault:8200'", "https://"},
    {"NoAddress", "secrets: {vault: {login: token, credentials: /t}}\n", 2, "secrets.vault.address",
     "''", "https://"},
    {"NoLogin", "secrets: {vault: {address: \"https://v\"}}\n", 2, "secrets.vault.login",
     "not a supported Vault auth method", "approle"},
    {"Login", "secrets: {vault: {address: \"https://v\", login: userpass}}\n", 2,
     "secrets.vault.login", "'userpass'", "token, approle or kubernetes"},
    {"NoRole", "secrets: {vault: {address: \"https://v\", login: kubernetes}}\n", 2,
     "secrets.vault.role", "is missing", "Kubernetes auth method"},
    {"NoToken", "secrets: {vault: {address: \"https://v\", login: token}}\n", 2,
     "secrets.vault.credentials", "is missing", "file with the token"},
    {"NoRoleId", "secrets: {vault: {address: \"https://v\", login: approle}}\n", 2,
     "secrets.vault.credentials", "is missing", "role-id and secret-id"},
    {"TokenInTheDocument",
     "secrets: {vault: {address: \"https://v\", login: token, credentials: /t, token: s.abc}}\n", 2,
     "secrets.vault.token", "unknown key", ""},
    {"CredentialsPath",
     "secrets: {vault: {address: \"https://v\", login: token, credentials: token}}\n", 2,
     "secrets.vault.credentials", "not an absolute", "starting with /"},
    {"Mount",
     "secrets: {vault: {address: \"https://v\", login: token, credentials: /t, mount: /auth/x}}\n",
     2, "secrets.vault.mount", "'/auth/x'", "below auth/"},
    {"Namespace",
     "secrets: {vault: {address: \"https://v\", login: token, credentials: /t, namespace: \"a "
     "b\"}}\n",
     2, "secrets.vault.namespace", "'a b'", "teams/kafka"},
};

INSTANTIATE_TEST_SUITE_P(Vault, WrongVault, ::testing::ValuesIn(kWrong), kNameOfWrong);

}  // namespace
}  // namespace ballast::document
