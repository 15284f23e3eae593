// What `security` and the defaults of a new cluster resolve to, and that they never change later.
#include "common/document/security_mode.hpp"

#include <gmock/gmock.h>

#include <string>

#include "common/document/listeners.hpp"

namespace ballast::document {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

constexpr const char* kScramListener =
    "kafka: {listeners: [{name: secure, port: 9093, type: internal, tls: true, authentication: "
    "scram-sha-512}]}\n";

auto mode_reading(const std::string& body, const Document* accepted, Reach reach) {
    return read("apiVersion: ballast/v1\n" + body, "", accepted, false, {}, reach);
}

Document mode_document(const std::string& body, const Document* accepted, Reach reach) {
    const auto reading = mode_reading(body, accepted, reach);
    EXPECT_TRUE(reading) << to_lines(reading.error());
    return reading ? reading->document : Document{};
}

Document created_on(Reach reach, const std::string& body = "") {
    return mode_document(body, nullptr, reach);
}

Document applied_to(const Document& accepted, const std::string& body) {
    const auto stored = read_accepted(to_yaml(accepted), "").value();
    return mode_document(body, &stored, Reach::network);
}

Document of_earlier_release(const std::string& body = "") {
    return read_accepted("apiVersion: ballast/v1\n" + body, "").value();
}

std::string port_9092(const Document& document) {
    const auto clients = clients_listener(document.kafka);
    return security_protocol(clients) + " " + sasl_mechanisms(clients);
}

TEST(SecurityMode, ANewClusterOnTheNetworkIsStrict) {
    const auto document = created_on(Reach::network);
    EXPECT_EQ(document.mode, SecurityMode::strict);
    EXPECT_EQ(port_9092(document), "SASL_SSL SCRAM-SHA-512,PLAIN");
    EXPECT_TRUE(document.security.replication_tls);
    EXPECT_TRUE(document.authorization.is_on && !document.authorization.allow_everyone);
    EXPECT_THAT(document.authorization.super_users, ElementsAre("admin"));
    EXPECT_THAT(document.declared.users,
                ElementsAre(DeclaredUser{.name = "admin", .listener = "clients"}));
    const auto with_servers = created_on(Reach::network, "kafka: {version: 3.9.2}\n");
    EXPECT_TRUE(with_servers.security.zookeeper_tls);
    EXPECT_EQ(with_servers.zookeeper.version, kZooKeeperWithTls);
}

TEST(SecurityMode, StrictCompletesListenersAndKeepsTheirLogins) {
    const auto document = created_on(
        Reach::network,
        "kafka: {listeners: [{name: a, port: 9100, type: internal}, {name: clients, port: 9092, "
        "type: internal, authentication: mtls}]}\n"
        "users: [{name: shop, acls: [{operations: [produce], topics: [orders]}]}]\n");
    EXPECT_EQ(security_protocol(document.kafka.listeners.at(0)), "SASL_SSL");
    EXPECT_EQ(port_9092(document), "SSL ");
    EXPECT_EQ(document.declared.users.size(), 2U);
}

TEST(SecurityMode, OwnSuperUsersReplaceTheAdministrator) {
    for (const auto* body : {"authorization: {superUsers: [root]}\n",
                             "kafka: {config: {authorizer.class.name: my.Authorizer}}\n"}) {
        EXPECT_THAT(created_on(Reach::network, body).declared.users, IsEmpty()) << body;
    }
    EXPECT_THAT(created_on(Reach::network, "users: [{name: admin, authentication: external}]\n")
                    .declared.users,
                ElementsAre(DeclaredUser{.name = "admin", .authentication = "external"}));
}

TEST(SecurityMode, NoDefaultMakesSomebodyElsesAdminASuperUser) {
    const auto listener = [](const std::string& login) {
        return "kafka: {listeners: [{name: a, port: 9100, type: internal, authentication: " +
               login + "}]}\n";
    };
    const auto usual = created_on(Reach::network);
    for (const auto& body :
         {listener("kerberos") + "kerberos: {realm: A.ORG, keytab: /etc/a.keytab}\n",
          listener("oauthbearer") +
              "oauth: {keys: 'https://a.org/keys', issuer: 'https://a.org', audience: kafka}\n",
          listener("mtls") + "tls: {certificates: /etc/own}\n"}) {
        const auto first = created_on(Reach::network, body);
        EXPECT_TRUE(first.authorization.is_on) << body;
        EXPECT_THAT(first.authorization.super_users, IsEmpty()) << body;
        EXPECT_THAT(first.declared.users, IsEmpty()) << body;
        EXPECT_EQ(to_yaml(applied_to(first, body)), to_yaml(first));
        EXPECT_TRUE(exposes_administrator(usual, applied_to(usual, body))) << body;
    }
    const auto own = created_on(Reach::network, "authorization: {superUsers: [root]}\n");
    EXPECT_THAT(applied_to(own, "").authorization.super_users, IsEmpty());
}

TEST(SecurityMode, TheStoredAdministratorFollowsTheMode) {
    auto open = of_earlier_release("topics: [{name: orders}]\n");
    open.declared.is_given = false;
    auto strict = applied_to(open, "security: strict\n");
    strict.declared = open.declared;
    strict = with_administrator_adjusted(open, strict);
    EXPECT_EQ(strict.declared.users.size(), 1U);
    EXPECT_FALSE(strict.declared.is_given) << "restored declarations must stay unconfirmed";
    auto rolled_back = open;
    rolled_back.declared = strict.declared;
    const auto next = with_administrator_adjusted(rolled_back, rolled_back);
    EXPECT_EQ(next.declared.topics.size(), 1U);
    EXPECT_TRUE(read(to_yaml(next) + to_yaml(next.declared), "", &open)) << "as --set reads it";
}

TEST(SecurityMode, StrictRefusesWhatContradictsIt) {
    for (const std::string body :
         {"tls: {replication: false}\n", "kafka: {version: 3.9.2}\ntls: {zookeeper: false}\n",
          "authorization: {allowEveryoneIfNoAclFound: true}\n",
          "kafka: {config: {authorizer.class.name: a.B, allow.everyone.if.no.acl.found: 'TRUE'}}\n",
          "kafka: {listeners: [{name: a, port: 9100, type: internal, tls: false}]}\n",
          "kafka: {listeners: [{name: a, port: 9100, type: internal, authentication: none}]}\n"}) {
        const auto reading = mode_reading(body, nullptr, Reach::network);
        ASSERT_FALSE(reading) << body;
        EXPECT_THAT(to_lines(reading.error()), HasSubstr("add `security: open`"));
        EXPECT_TRUE(mode_reading(body + "security: open\n", nullptr, Reach::network)) << body;
    }
    EXPECT_FALSE(mode_reading("security: none\n", nullptr, Reach::network));
    EXPECT_FALSE(mode_reading("security: {tls: true}\n", nullptr, Reach::network));
}

TEST(SecurityMode, LoopbackAndOpenStayOpen) {
    for (const auto& document :
         {created_on(Reach::loopback), created_on(Reach::network, "security: open\n")}) {
        EXPECT_EQ(port_9092(document), "PLAINTEXT ");
        EXPECT_FALSE(document.authorization.is_on || document.security.replication_tls);
        EXPECT_TRUE(has_current_defaults(document));
        EXPECT_NE(applied_to(document, "").mode, SecurityMode::strict);
    }
}

TEST(SecurityMode, Port9092IsDecidedAtCreation) {
    const auto closed = created_on(Reach::loopback, kScramListener);
    EXPECT_EQ(port_9092(closed), "SASL_SSL SCRAM-SHA-512");
    EXPECT_EQ(revision(applied_to(closed, kScramListener)), revision(closed));
    EXPECT_EQ(port_9092(applied_to(closed, "")), "SASL_SSL SCRAM-SHA-512");
    EXPECT_EQ(port_9092(applied_to(created_on(Reach::loopback), kScramListener)), "PLAINTEXT ");
    EXPECT_EQ(port_9092(created_on(Reach::loopback,
                                   "kafka: {listeners: [{name: a, port: 9100, type: internal, tls: "
                                   "true}, {name: b, port: 9101, type: internal, authentication: "
                                   "scram-sha-256}]}\n")),
              "SASL_SSL SCRAM-SHA-256");
}

TEST(SecurityMode, AStrictClusterStaysAsItIsWithItsFirstFileOrItsStoredOne) {
    for (const auto* body : {"", "kafka: {version: 3.9.2}\n", kScramListener}) {
        const auto first = created_on(Reach::network, body);
        const auto again = applied_to(first, body);
        EXPECT_EQ(to_yaml(again), to_yaml(first));
        EXPECT_FALSE(again.declared.is_given) << "it must not replace the stored declarations";
        EXPECT_EQ(to_yaml(read(to_yaml(first), "", &first).value().document), to_yaml(first));
    }
}

// An agent in Kubernetes resolves the chart's text by itself.
TEST(SecurityMode, AnAgentComesToTheCoordinatorsRevision) {
    for (const std::string body : {"kafka: {version: 3.9.2}\n", "kafka: {version: 4.4.0}\n",
                                   "kafka: {version: 4.4.0}\nsecurity: open\n"}) {
        EXPECT_EQ(revision(as_new_cluster(of_earlier_release(body), Reach::network)),
                  revision(created_on(Reach::network, body)));
    }
}

TEST(SecurityMode, AClusterOfAnEarlierReleaseKeepsItsTextAndItsRevision) {
    const auto old = of_earlier_release(kScramListener);
    EXPECT_EQ(to_yaml(applied_to(old, kScramListener)), to_yaml(old));
    EXPECT_FALSE(has_current_defaults(applied_to(old, "created: {defaults: '0.5'}\n")));
    const auto intended = applied_to(old, std::string(kScramListener) + "security: open\n");
    EXPECT_THAT(differences(old, intended), ElementsAre("security: (default) -> open"));
    EXPECT_EQ(revision(intended), revision(old));
    EXPECT_EQ(to_yaml(intended), to_yaml(old) + "x-security: open\n");
    const auto strict = applied_to(old, "security: strict\n");
    EXPECT_THAT(to_yaml(strict), AllOf(Not(HasSubstr("\nsecurity:")), Not(HasSubstr("created:"))));
    EXPECT_EQ(to_yaml(applied_to(strict, "")), to_yaml(strict));
}

TEST(SecurityMode, OpeningsAreThoseThatOthersReachAndNobodyIntended) {
    EXPECT_THAT(unintended_openings(of_earlier_release(), Reach::network),
                ElementsAre("the listener clients (port 9092)", "ZooKeeper"));
    EXPECT_THAT(unintended_openings(of_earlier_release(), Reach::loopback), IsEmpty());
    const std::string outside =
        "kafka: {listeners: [{name: external, port: 9094, type: name, advertised: "
        "'a.example:9094+{id}'}]}\n";
    EXPECT_THAT(unintended_openings(of_earlier_release(outside), Reach::loopback),
                ElementsAre("the listener external (port 9094)"));
    EXPECT_THAT(unintended_openings(of_earlier_release("security: open\n"), Reach::network),
                IsEmpty());
}

TEST(SecurityMode, AnAddedListenerDoesNotTakeOverTheUsersOfClients) {
    const DeclaredUser billing{.name = "billing"};
    const auto added = applied_to(created_on(Reach::network), kScramListener);
    EXPECT_EQ(listener_of_user(added, billing).value_or(Listener{}).name, "clients");
    EXPECT_EQ(listener_of_user(added, {.name = "billing", .listener = "secure"})
                  .value_or(Listener{})
                  .name,
              "secure");
    const auto made_strict = applied_to(of_earlier_release(kScramListener),
                                        std::string("security: strict\n") + kScramListener);
    EXPECT_EQ(listener_of_user(made_strict, billing).value_or(Listener{}).name, "secure");
}

}  // namespace
}  // namespace ballast::document
