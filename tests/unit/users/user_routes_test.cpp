#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "common/base/json.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/admin/users/user_directory.hpp"
#include "coordinator/state/revocation_file.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// A coordinator as a host bundle installs it: it has the CA certificate, but not the key.
class UserRoutes : public ::testing::Test {
  protected:
    test::TemporaryFolder root_;
    tls::Authority authority_ = tls::Authority::create("demo").value();
    tls::Credentials ca_ = authority_.credentials().value();
    AdminCluster cluster_;
    int saves_ = 0;

    void SetUp() override {
        cluster_.folder = {root_.path()};
        cluster_.nodes.resize(1);
        cluster_.nodes[0].role = Role::kafka;
        cluster_.nodes[0].address = "127.10.2.1";
        cluster_.document = []() -> Result<document::Document> {
            document::Document made;
            made.kafka.listeners.push_back({"certs", 9093, "internal", "", true, "mtls"});
            return made;
        };
        cluster_.save_secrets = [this] {
            ++saves_;
            return Result<void>{};
        };
        const auto own = cluster_.folder.coordinator();
        ASSERT_TRUE(make_folders(own.pki()));
        ASSERT_TRUE(write_file_durably(own.ca_certificate(), ca_.certificate));
    }

    Result<AdminAnswer> call(const std::string& id, const Json::Value& body,
                             std::map<std::string, std::string> query = {}) const {
        const auto routes = user_routes();
        const auto route =
            std::ranges::find_if(routes, [&](const AdminRoute& one) { return one.api.id == id; });
        http::Request request;
        request.query = std::move(query);
        request.body = body.isNull() ? "" : to_json(body);
        return call_route(*route, cluster_, request);
    }

    static Json::Value member(const char* key, const std::string& value) {
        Json::Value body;
        body[key] = value;
        return body;
    }

    static void add_user(Json::Value& body, const char* name, const char* file,
                         const std::string& text) {
        auto user = member("name", name);
        user["files"][file] = text;
        body["users"].append(user);
    }

    std::vector<std::string> results_of(const Json::Value& body) const {
        const auto answer = call("importSecrets", body);
        if (!answer) {
            return {answer.error().message};
        }
        std::vector<std::string> results;
        for (const auto& item : answer->body["items"]) {
            results.push_back(item["result"].asString());
        }
        return results;
    }

    std::string stored(const char* path) const {
        return read_file(root_.path() / path).value_or("(none)");
    }
};

TEST_F(UserRoutes, CertificateUsersNeedTheImportedKey) {
    const auto refused = call("createUser", member("name", "ann"));
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("ballast secrets import"));
    EXPECT_TRUE(stored_users(cluster_.folder).empty());

    EXPECT_THAT(results_of(member("ca_key", ca_.key)), ElementsAre("imported"));
    EXPECT_EQ(stored("pki/ca.crt"), ca_.certificate);
    const auto created = call("createUser", member("name", "ann"));
    ASSERT_TRUE(created) << created.error().message;
    EXPECT_EQ(created->event, "created user ann");
    EXPECT_EQ(saves_, 3) << "the key, the user, and the record of who has got its files";

    const auto plain = call("getClientConfig", {}, {{"user", "ann"}, {"directory", "/laptop"}});
    ASSERT_TRUE(plain) << plain.error().message;
    EXPECT_EQ(plain->body["config"]["settings"]["ssl.keystore.location"].asString(),
              "/laptop/users/ann/client.pem");
    EXPECT_FALSE(plain->body.isMember("files"));
    const auto whole = call("getClientConfig", {}, {{"user", "ann"}, {"with_files", "true"}});
    ASSERT_TRUE(whole);
    EXPECT_EQ(whole->body["files"]["client.pem"].asString(), stored("users/ann/client.pem"));
    EXPECT_EQ(whole->body["ca_certificate"].asString(), ca_.certificate);
}

TEST_F(UserRoutes, AKafkaClientGetsOnlyTheCurrentInterBrokerPassword) {
    ASSERT_TRUE(make_folders(cluster_.folder.pki()));
    ASSERT_TRUE(write_file_durably(cluster_.folder.ca_key(), ca_.key));
    ASSERT_TRUE(write_file_durably(cluster_.folder.pki() / "replication.password",
                                   "now\nfirst earlier\nserial 3\n"));
    const auto answer = call("exportSecrets", {}, {{"inter_broker_only", "true"}});
    ASSERT_TRUE(answer) << answer.error().message;
    EXPECT_EQ(to_json(answer->body), R"({"files":{"pki/replication.password":"bm93"}})");
}

TEST_F(UserRoutes, APlainRotationSaysWhatStaysValid) {
    EXPECT_THAT(results_of(member("ca_key", ca_.key)), ElementsAre("imported"));
    ASSERT_TRUE(call("createUser", member("name", "ann")));
    EXPECT_THAT(
        call("rotateUser", member("name", "ann"))->body["message"].asString(),
        HasSubstr("connections keep working, and its earlier certificates stay valid until"));

    ASSERT_TRUE(revoke_user(cluster_, cluster_.document().value(), "ann"));
    EXPECT_THAT(call("getClientConfig", {}, {{"user", "ann"}}).error().message,
                HasSubstr("is revoked"));
    ASSERT_TRUE(call("rotateUser", member("name", "ann")));
    EXPECT_TRUE(call("getClientConfig", {}, {{"user", "ann"}}));
}

TEST_F(UserRoutes, ANewUserInheritsTheRightsOfASuperUserOnlyWithAConsent) {
    EXPECT_THAT(results_of(member("ca_key", ca_.key)), ElementsAre("imported"));
    auto document = cluster_.document().value();
    document.authorization.super_users = {"ann"};
    cluster_.document = [document] { return Result<document::Document>(document); };
    ASSERT_TRUE(revoke_user(cluster_, document, "ann"));
    auto body = member("name", "ann");
    EXPECT_THAT(call("createUser", body).error().message, HasSubstr("super user"));
    EXPECT_TRUE(stored_users(cluster_.folder).empty());
    body["accept_less_security"] = true;
    EXPECT_TRUE(call("createUser", body));
}

TEST_F(UserRoutes, ARotationRevokesTheCertificatesOfAnotherCa) {
    auto document = cluster_.document().value();
    document.security.certificates = "/etc/kafka/certificates";
    cluster_.document = [document] { return Result<document::Document>(document); };
    cluster_.nodes.clear();
    auto body = member("name", "CN=ann,O=example");
    EXPECT_FALSE(call("rotateUser", body));
    body["revoke"] = true;
    const auto answer = call("rotateUser", body);
    ASSERT_TRUE(answer) << answer.error().message;
    EXPECT_FALSE(answer->body.isMember("files"));
    for (const auto* const name : {"User:ann", "*", "ballast-broker"}) {
        body["name"] = name;
        EXPECT_FALSE(call("rotateUser", body)) << name;
    }
    for (const auto& [name, entry] : read_revocations(cluster_.folder)) {
        EXPECT_EQ(entry.certificates_until != std::chrono::sys_seconds{},
                  name == "CN=ann,O=example")
            << name;
    }
    EXPECT_TRUE(read_revocations(cluster_.folder).contains("CN=ann,O=example"));
}

TEST_F(UserRoutes, ImportCanBeRehearsedAndRepeated) {
    auto body = member("ca_key", ca_.key);
    body["replication_password"] = "between-brokers\n";
    add_user(body, "ann", "password", "first\n");
    body["dry_run"] = true;
    EXPECT_THAT(results_of(body), ElementsAre("imported", "imported", "imported"));
    EXPECT_EQ(stored("pki/ca.key"), "(none)");
    EXPECT_EQ(stored("users/ann/password"), "(none)");
    body["dry_run"] = false;
    EXPECT_THAT(results_of(body), ElementsAre("imported", "imported", "imported"));
    EXPECT_THAT(results_of(body), ElementsAre("unchanged", "unchanged", "unchanged"));
    EXPECT_EQ(stored("pki/replication.password"), "between-brokers\n");
    EXPECT_EQ(stored("users/ann/password"), "first\n");
}

TEST_F(UserRoutes, ImportReplacesNothingAndTakesNothingForeign) {
    const auto other = tls::Authority::create("other").value();
    auto foreign = member("ca_key", other.credentials()->key);
    add_user(foreign, "ann", "password", "foreign\n");
    EXPECT_THAT(results_of(foreign), ElementsAre(HasSubstr("nothing was imported")));

    Json::Value first;
    add_user(first, "ann", "password", "first\n");
    add_user(first, "bob", "password", "first\n");
    EXPECT_THAT(results_of(first), ElementsAre("imported", "imported"));
    Json::Value second;
    add_user(second, "ann", "password", "second\n");
    add_user(second, "bob", "password.pending", "second\n");
    add_user(second, "cat", "client.crt", other.issue({.name = "cat"})->certificate);
    add_user(second, "dan", "password", "two words\n");
    add_user(second, "eve", "client.crt", authority_.issue({.name = "eve"})->certificate);
    EXPECT_THAT(results_of(second),
                ElementsAre("conflict", "conflict", "rejected", "rejected", "imported"));
    EXPECT_EQ(stored("users/ann/password"), "first\n");
    EXPECT_THAT(stored_users(cluster_.folder), ElementsAre("ann", "bob", "eve"));

    Json::Value wrong_name;
    add_user(wrong_name, "../pki", "password", "first\n");
    EXPECT_THAT(results_of(wrong_name), ElementsAre(HasSubstr("not a valid user name")));
}

TEST_F(UserRoutes, AnImportThatCannotBeSavedIsUndone) {
    cluster_.save_secrets = []() -> Result<void> { return fail(ErrorKind::refused, "full"); };
    Json::Value body;
    add_user(body, "ann", "password", "first\n");
    EXPECT_THAT(results_of(body), ElementsAre("full"));
    EXPECT_TRUE(stored_users(cluster_.folder).empty());
}

TEST_F(UserRoutes, OnlyTheListIsOpenToViewers) {
    for (const auto& route : user_routes()) {
        EXPECT_EQ(route.api.route.least == http::Role::viewer, route.api.id == "listUsers");
        EXPECT_TRUE(route.needs_coordinator_state);
    }
}

TEST_F(UserRoutes, ForgettingRevocationsNeedsAConsent) {
    Revocations list;
    ASSERT_TRUE(add_revocation(list, "ann", SystemClock().wall() - std::chrono::hours{1}, {},
                               kRevokedForGood));
    ASSERT_TRUE(write_revocations(cluster_.folder, list));
    Json::Value body;
    body["older_than_seconds"] = 60;
    EXPECT_FALSE(call("forgetRevocations", body));
    EXPECT_EQ(read_revocations(cluster_.folder), list);
    body["accept_less_security"] = true;
    EXPECT_EQ(call("forgetRevocations", body).value().body["forgotten"].asInt(), 1);
    EXPECT_FALSE(read_revocations(cluster_.folder).contains("ann"));
}

}  // namespace
}  // namespace ballast
