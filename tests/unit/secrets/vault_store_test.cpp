// Against a server that answers what a test says: what a real OpenBao does only on a bad day. The
// integration test has a real one.
#include "agent/secrets/vault_store.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <deque>

#include "tests/unit/config/support.hpp"
#include "tests/unit/http/io_fixture.hpp"
#include "tests/unit/node/node_simulation.hpp"

namespace ballast::agent {

namespace net = boost::asio;

namespace {

using std::chrono::seconds;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kKv = R"({"data":{"path":"kv/","type":"kv","options":{"version":"2"}}})";
constexpr const char* kPki = R"({"data":{"path":"pki/","type":"pki","options":null}})";
constexpr const char* kSecret = R"({"data":{"data":{"keytab":"BQI="},"metadata":{"version":1}}})";
constexpr const char* kDenied = R"({"errors":["permission denied"]})";

class VaultStoreTest : public test::IoFixture {
  protected:
    struct Answer {
        int status = 200;
        std::string body;
    };

    void SetUp() override {
        std::vector<http::Route> routes;
        for (const auto* pattern :
             {"/v1/{a}/{b}", "/v1/{a}/{b}/{c}", "/v1/{a}/{b}/{c}/{d}", "/v1/{a}/{b}/{c}/{d}/{e}",
              "/v1/{a}/{b}/{c}/{d}/{e}/{f}", "/v1/{a}/{b}/{c}/{d}/{e}/{f}/{g}"}) {
            for (const auto* method : {"GET", "POST"}) {
                routes.push_back(
                    {.method = method,
                     .pattern = pattern,
                     .least = http::Role::none,
                     .handler = http::Handler(
                         [this](const http::Request& request) -> net::awaitable<http::Response> {
                             co_return answer(request);
                         }),
                     .only_reads = true});
            }
        }
        server_ = std::make_unique<http::Server>(
            context_.get_executor(), std::make_shared<http::Router>(std::move(routes)), nullptr);
        ASSERT_TRUE(server_->listen("127.0.0.1", 0));
        ASSERT_TRUE(write_file_durably(folder_.path() / "role-id", "me\n"));
        ASSERT_TRUE(write_file_durably(folder_.path() / "secret-id", "my-secret-id\n"));
        settings_ = {.address = "http://127.0.0.1:" + std::to_string(server_->port()),
                     .name_space = "team",
                     .login = "approle",
                     .credentials = folder_.path()};
        log_in("first", 3600);
        answers_["sys/internal/ui/mounts/kv/a"] = {{200, kKv}};
        answers_["kv/data/a"] = {{200, kSecret}};
    }
    void log_in(const std::string& token, int life) {
        const auto body = fmt::format(
            R"({{"auth":{{"client_token":"{}","lease_duration":{},"renewable":true}}}})", token,
            life);
        answers_["auth/approle/login"] = {{200, body}};
        answers_["auth/token/renew-self"] = {{200, body}};
    }
    // The last one stays.
    http::Response answer(const http::Request& request) {
        const auto path = request.path.substr(4);
        const auto token = request.headers.find("x-vault-token");
        asked_.push_back(path + (token == request.headers.end() ? "" : " " + token->second));
        bodies_ += request.body;
        EXPECT_EQ(request.headers.at("x-vault-namespace"), "team");
        EXPECT_EQ(request.headers.at("x-vault-request"), "true");
        auto& all = answers_[path];
        if (all.empty()) {
            return {.status = 404, .body = R"({"errors":[]})"};
        }
        const auto next = all.front();
        if (all.size() > 1) {
            all.pop_front();
        }
        return {.status = next.status, .body = next.body};
    }
    Result<SecretFiles> fetch(WantedSecret wanted) {
        if (!store_) {
            store_ = std::make_unique<VaultStore>(settings_, "kafka-0", disk_, clock_);
        }
        asked_.clear();
        return run(store_->fetch(std::move(wanted)));
    }
    Result<SecretFiles> keytab() { return fetch({.place = "kv/a", .field = "keytab"}); }
    std::string why() {
        const auto files = keytab();
        return files ? "" : files.error().message;
    }

    test::TemporaryFolder folder_;
    net::thread_pool disk_{1};
    test::ManualClock clock_;
    document::Vault settings_;
    std::map<std::string, std::deque<Answer>> answers_;
    std::vector<std::string> asked_;
    std::string bodies_;
    std::unique_ptr<http::Server> server_;
    std::unique_ptr<VaultStore> store_;
};

TEST_F(VaultStoreTest, LogsInOnceAndRenews) {
    EXPECT_EQ(keytab()->content.at("keytab"), "BQI=");
    EXPECT_THAT(asked_, ElementsAre("auth/approle/login", "sys/internal/ui/mounts/kv/a first",
                                    "kv/data/a first"));
    EXPECT_THAT(bodies_, HasSubstr(R"({"role_id":"me","secret_id":"my-secret-id"})"));
    EXPECT_EQ(why(), "");
    EXPECT_THAT(asked_, Not(Contains(HasSubstr("auth/"))));
    clock_.advance(seconds{2400});
    EXPECT_TRUE(run(store_->keep_login()));
    EXPECT_EQ(asked_.back(), "auth/token/renew-self first");
    log_in("second", 3600);
    clock_.advance(seconds{3600});
    EXPECT_EQ(why(), "");
    EXPECT_EQ(asked_.front(), "auth/approle/login");
    EXPECT_EQ(asked_.back(), "kv/data/a second");
}

TEST_F(VaultStoreTest, LogsInAgainOnceWhereItIsDenied) {
    EXPECT_EQ(why(), "");
    log_in("second", 3600);
    answers_["kv/data/a"] = {{403, kDenied}, {200, kSecret}};
    EXPECT_EQ(why(), "") << "the token was revoked";
    answers_["kv/data/a"] = {{403, kDenied}};
    EXPECT_EQ(why(), "permission denied");
    EXPECT_EQ(std::ranges::count(asked_, "auth/approle/login"), 1);
}

TEST_F(VaultStoreTest, GoesOnWithALoginThatStillDoes) {
    EXPECT_EQ(why(), "");
    answers_["auth/approle/login"] = {{400, R"({"errors":["invalid role or secret ID"]})"}};
    answers_["auth/token/renew-self"] = {{403, kDenied}};
    clock_.advance(seconds{3000});
    EXPECT_EQ(why(), "");
    clock_.advance(seconds{600});
    EXPECT_EQ(why(), "the login with method approle failed: invalid role or secret ID");
}

TEST_F(VaultStoreTest, SaysWhyThereIsNothing) {
    answers_["kv/data/a"] = {{503, R"({"errors":["Vault is sealed"]})"},
                             {200, "<html>"},
                             {200, std::string(std::size_t{2} << 20U, ' ')},
                             {307, ""}};
    EXPECT_EQ(why(), "Vault is sealed");
    EXPECT_EQ(why(), "the response is not a valid Vault response");
    EXPECT_THAT(why(), HasSubstr("exceeds the size limit"));
    EXPECT_THAT(why(), HasSubstr("use the address of the active server"));
    settings_.address = "http://127.0.0.1:1";
    store_.reset();
    EXPECT_THAT(why(), HasSubstr("127.0.0.1:1"));
    std::filesystem::remove(folder_.path() / "secret-id");
    EXPECT_THAT(why(), HasSubstr("secret-id"));
}

TEST_F(VaultStoreTest, HasCertificatesSignedForKeysOfTheKindThatTheRoleWants) {
    answers_["sys/internal/ui/mounts/pki/sign/kafka"] = {{200, kPki}};
    answers_["pki/sign/kafka"] = {
        {400, R"({"errors":["role requires keys of type rsa"]})"},
        {200, R"({"data":{"certificate":"leaf","issuing_ca":"ca","ca_chain":["ca"]}})"}};
    const auto files = fetch({.place = "pki/sign/kafka", .names = {"b-0.example", "10.0.0.7"}});
    ASSERT_TRUE(files) << files.error().message;
    EXPECT_THAT(files->content.at("tls.key"), HasSubstr("BEGIN PRIVATE KEY"));
    EXPECT_TRUE(files->content.contains(kIssued));
    EXPECT_THAT(bodies_, HasSubstr(R"("alt_names":"b-0.example","common_name":"b-0.example")"));
    EXPECT_THAT(bodies_, HasSubstr(R"("ip_sans":"10.0.0.7")"));
    EXPECT_THAT(bodies_, Not(HasSubstr("PRIVATE")));
    answers_["sys/internal/ui/mounts/pki/roles/kafka"] = {{200, kPki}};
    EXPECT_THAT(fetch({.place = "pki/roles/kafka", .names = {"b"}}).error().message,
                HasSubstr("MOUNT/sign/ROLE"));
}

TEST_F(VaultStoreTest, TakesATokenFromAFile) {
    ASSERT_TRUE(write_file_durably(folder_.path() / "token", "s.given\n"));
    settings_.login = "token";
    settings_.credentials = folder_.path() / "token";
    answers_["auth/token/lookup-self"] = {
        {200, R"({"data":{"id":"s.given","ttl":60,"renewable":false}})"}};
    EXPECT_EQ(why(), "");
    EXPECT_EQ(asked_.back(), "kv/data/a s.given");
    ASSERT_TRUE(write_file_durably(folder_.path() / "token", "s.next\n"));
    answers_["auth/token/lookup-self"] = {
        {200, R"({"data":{"id":"s.next","ttl":60,"renewable":false}})"}};
    clock_.advance(seconds{40});
    EXPECT_EQ(why(), "");
    EXPECT_EQ(asked_.back(), "kv/data/a s.next") << "somebody else renews it";
    EXPECT_FALSE(store_->token_expires_soon());
    clock_.advance(seconds{56});
    EXPECT_EQ(store_->token_expires_soon(), clock_.wall() + seconds{4});
}

TEST_F(VaultStoreTest, TellsOfATokenOnlyWhenRenewalsNoLongerExtendIt) {
    ASSERT_TRUE(write_file_durably(folder_.path() / "token", "s.given\n"));
    settings_.login = "token";
    settings_.credentials = folder_.path() / "token";
    answers_["auth/token/lookup-self"] = {
        {200, R"({"data":{"id":"s.given","ttl":3600,"renewable":true}})"}};
    EXPECT_EQ(why(), "");
    for (const int life : {3600, 3600, 200}) {
        clock_.advance(seconds{3500});
        EXPECT_FALSE(store_->token_expires_soon());
        log_in("s.given", life);
        EXPECT_TRUE(run(store_->keep_login()));
    }
    EXPECT_EQ(store_->token_expires_soon(), clock_.wall() + seconds{200});
}

TEST_F(VaultStoreTest, ShowsThePodsToken) {
    ASSERT_TRUE(write_file_durably(folder_.path() / "jwt", "pods-token"));
    settings_.login = "kubernetes";
    settings_.mount = "cluster-a";
    settings_.role = "kafka";
    settings_.credentials = folder_.path() / "jwt";
    answers_["auth/cluster-a/login"] = answers_["auth/approle/login"];
    EXPECT_EQ(why(), "");
    EXPECT_THAT(bodies_, HasSubstr(R"({"jwt":"pods-token","role":"kafka"})"));
}

}  // namespace
}  // namespace ballast::agent
