// Revoking an administrator's token ends its certificates and sessions, also after a restore.
#include "common/cluster/operator_access.hpp"

#include <gmock/gmock.h>

#include "common/base/bytes.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/admin/tokens/token_revocation.hpp"
#include "coordinator/api/access.hpp"
#include "coordinator/event_log.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/pki/host_operator.hpp"
#include "coordinator/plan/health/operator_proofs.hpp"
#include "coordinator/platform/local/coordinator_process.hpp"
#include "coordinator/state/handouts.hpp"
#include "coordinator/state/owned_files.hpp"

namespace ballast::test {
namespace {

class SilentOperatorAgent final : public agent_api::Agent {
  public:
    boost::asio::awaitable<Result<std::string>> ask(http::ClientRequest /*request*/,
                                                    std::chrono::milliseconds /*limit*/) override {
        co_return fail(ErrorKind::unreachable, "no answer");
    }
};

class Administrators : public ::testing::Test {
  protected:
    TemporaryFolder temporary;
    const ClusterFolder home{temporary.path() / "home"};
    AdminCluster cluster{.folder = home};
    SystemClock clock;
    coordinator::TokenFile tokens{home.coordinator_token()};
    coordinator::Access access{&tokens, clock};

    void SetUp() override {
        ASSERT_TRUE(write_coordinator(home, "demo", "127.0.0.1", {}));
        ASSERT_TRUE(ensure_certificates(home, "demo", {}, clock.wall()));
        ASSERT_TRUE(store_private_file(home.root / file_name::kMachine, "{}"));
        cluster.document = [] { return Result<document::Document>(); };
        cluster.agents = [](const NodeIdentity&) {
            return std::make_unique<SilentOperatorAgent>();
        };
    }
    Result<AdminAnswer> call(const std::string& id, const http::Request& request) {
        const auto routes = token_routes();
        return call_route(
            *std::ranges::find_if(routes, [&](const auto& one) { return one.api.id == id; }),
            cluster, request);
    }
    std::string create(const std::string& name, const std::string& by = "operator") {
        const auto body = to_json(json_object({{"name", name}, {"role", "operator"}}));
        return call("createToken", {.body = body, .peer = {.name = by}})
            .value()
            .body["token"]
            .asString();
    }
    Result<AdminAnswer> revoke(const std::string& name,
                               std::map<std::string, std::string> query = {},
                               const std::string& by = "operator") {
        return call(
            "revokeToken",
            {.query = std::move(query), .parameters = {{"name", name}}, .peer = {.name = by}});
    }
    bool admits(const coordinator::Access::HeaderMap& headers, const http::Peer& peer = {}) {
        return access.identify("GET", headers, peer)->role == http::Role::operator_;
    }
    bool admits_token(const std::string& secret) {
        return admits({{"authorization", "Bearer " + secret}});
    }
    bool admits_subject(const std::string& subject) {
        return admits({}, {.name = subject, .role = http::Role::operator_});
    }
};

TEST_F(Administrators, LoseTheirTokenCertificateAndSessionTogether) {
    const auto secret = create("alice");
    const http::Request request{.headers = {{"authorization", "Bearer " + secret}},
                                .peer = {.name = "alice"}};
    const auto subject = subject_of_caller(home, request).value();
    EXPECT_EQ(name_in_subject(subject), "alice");
    const auto cookie =
        access
            .log_in(access.make_link({.parameters = {{kCallerSubject, subject}},
                                      .peer = {.name = "alice", .role = http::Role::operator_}}))
            ->cookie;
    const auto session_role = [&] {
        return access.identify("GET", {{"cookie", cookie.substr(0, cookie.find(';'))}}, {})->role;
    };
    EXPECT_TRUE(admits_token(secret) && admits_subject(subject));
    EXPECT_EQ(session_role(), http::Role::viewer);

    ASSERT_TRUE(revoke("alice"));
    EXPECT_FALSE(subject_of_caller(home, request));  // A request that has waited issues nothing.
    EXPECT_TRUE(admits_token(create("alice")));
    EXPECT_FALSE(admits_token(secret) || admits_subject(subject));
    EXPECT_EQ(session_role(), http::Role::none);
    EXPECT_TRUE(admits_subject("operator"));
}

TEST_F(Administrators, EachTokenThatTheyCreatedMustBeNamed) {
    const auto alice = create("alice");
    const auto bob = create("bob", "alice");
    const auto ci = create("ci", "bob");
    EXPECT_EQ(revoke("alice").error().code, "NOT_CONFIRMED");
    EXPECT_THAT(revoke("alice", {{"also", "bob"}}).error().message, ::testing::HasSubstr("ci ("));
    EXPECT_EQ(revoke("alice", {{"also", "typo"}}).error().kind, ErrorKind::invalid);
    EXPECT_TRUE(admits_token(alice));
    ASSERT_TRUE(revoke("alice", {{"also", "bob"}, {"keep", "ci"}}));
    EXPECT_FALSE(admits_token(alice) || admits_token(bob));
    EXPECT_TRUE(admits_token(ci));
}

TEST_F(Administrators, TheResultNamesWhatWasFetchedAndSilentAgents) {
    create("alice");
    const http::Request request{.query = {{"user", "shop"}, {"with_password", "true"}},
                                .peer = {.name = "alice"}};
    AdminAnswer answer;
    note_handout(cluster, "getClientConfig", {request, {}}, answer);
    EXPECT_EQ(answer.event, "fetched the credentials of the user shop");
    cluster.nodes.push_back({.name = "kafka-0"});
    create("hers", "alice");
    for (int round = 0; round < 2; ++round) {  // A repeated request checks again.
        const auto result = revoke("alice", {{"also", "hers"}}).value().body;
        EXPECT_EQ(result["fetched"][0]["replace_with"], "ballast user rotate shop --revoke");
        EXPECT_EQ(result["fetched"][1]["what"], "a shared operator bundle");
        EXPECT_EQ(result["not_enforced"][0], "kafka-0 has an agent that does not answer");
    }
    create("alice");
    EXPECT_EQ(revoke("alice").value().body["fetched"].size(), 1U);
}

TEST_F(Administrators, ALongNameOwnsWhatItsCertificateCreated) {
    const std::string name(60, 'a');
    create(name);
    create("hers", name_in_subject(key_holder_subject(name)));
    EXPECT_EQ(revoke(name).error().code, "NOT_CONFIRMED");
}

TEST_F(Administrators, TheDefaultTokenStaysUnlessItCanBeReplacedCompletely) {
    const auto line = read_file(home.coordinator_token()).value();
    ASSERT_TRUE(store_private_file(home.coordinator_token(), line + "operator:another\n"));
    EXPECT_THAT(revoke("operator").error().message, ::testing::HasSubstr("other tokens"));
    ASSERT_TRUE(store_private_file(home.coordinator_token(), line));
    std::filesystem::remove(home.root / file_name::kCaKeyPath);
    EXPECT_THAT(revoke("operator").error().message, ::testing::HasSubstr("no CA key"));
    EXPECT_TRUE(admits_subject("operator"));
}

TEST_F(Administrators, ARestoredFileBringsNoTokenBack) {
    const auto secret = create("alice");
    const auto shared = read_default_token(home).value();
    const auto saved = read_named_tokens(home).value();
    ASSERT_TRUE(revoke("operator", {{"also", "alice"}}));
    ASSERT_TRUE(write_named_tokens(home, saved));
    ASSERT_TRUE(store_private_file(home.coordinator_token(), "operator:" + shared + "\n"));
    EXPECT_FALSE(admits_token(secret) || admits_token(shared));
    ASSERT_TRUE(discard_revoked_tokens(home));
    EXPECT_TRUE(read_named_tokens(home)->empty());
    EXPECT_TRUE(admits_token(read_default_token(home).value()));
}

TEST_F(Administrators, OnlyACallerWithTheDefaultTokenGetsItsSuccessor) {
    EXPECT_FALSE(revoke("operator", {}, "bob").value().body.isMember("token"));
    EXPECT_FALSE(admits_subject("operator"));
    EXPECT_TRUE(read_handouts(home).contains(default_is_unshared()));
    const auto subject = subject_of_caller(home, {}).value();
    EXPECT_TRUE(admits_subject(subject));
    EXPECT_TRUE(admits_token(revoke("operator").value().body["token"].asString()));
    EXPECT_FALSE(admits_subject(subject));
}

TEST_F(Administrators, TheCoordinatorsHostKeepsAWayIn) {
    const ClusterFolder own{temporary.path() / "own"};
    for (const auto* path :
         {"coordinator/token", file_name::kCoordinatorPath, file_name::kOperatorCertificatePath}) {
        ASSERT_TRUE(store_private_file(own.root / path, read_file(home.root / path).value()));
    }
    ASSERT_TRUE(link_to_host(own, home));
    for (int round = 0; round < 2; ++round) {
        ASSERT_TRUE(revoke("operator"));
        ASSERT_TRUE(renew_from_host(own, clock.wall()));
        EXPECT_TRUE(admits_token(read_default_token(own).value()));
        EXPECT_TRUE(admits_subject(subject_name(read_file(own.operator_certificate()).value())));
    }
}

TEST_F(Administrators, AnEventHasItsCallerAsAField) {
    coordinator::EventLog(home.root).add(clock.wall(), "approved (by bob)", "alice");
    const auto event = parse_json(read_file(home.root / file_name::kEvents).value()).value();
    EXPECT_EQ(event["fields"]["by"], "alice");
}

TEST(OperatorProofs, NeedACurrentAgentWithTheCurrentList) {
    EXPECT_EQ(operator_revocation_gap("new", "0.6.0", "new"), "");
    EXPECT_NE(operator_revocation_gap("old", "0.6.0", "new"), "");
    EXPECT_NE(operator_revocation_gap("new", "0.5.0", "new"), "");
    EXPECT_NE(operator_revocation_gap(std::nullopt, "0.6.0", "new"), "");
}

TEST(OperatorSubjects, FitACertificateAndAreNoKafkaUsers) {
    const auto subject = token_subject(std::string(64, 'a'), sha256_hex("secret"));
    EXPECT_EQ(subject.size(), 64U);
    Revocations list;
    revoke_subject(list, subject, true, SystemClock().wall());
    EXPECT_EQ(parse_revocations(revocations_text(list)), list);
    EXPECT_FALSE(revokes_kafka_users(list));
    auto shortened = list;
    EXPECT_EQ(forget_revocations(shortened, WallTime(kRevokedForGood), WallTime()), 0U);
    EXPECT_FALSE(drop_expired_revocations(shortened, WallTime()));
    for (std::size_t i = 0; i < kMostRevocations; ++i) {
        revoke_subject(list, token_subject(std::to_string(i), sha256_hex("")), false, WallTime());
    }
    EXPECT_TRUE(add_revocation(list, "operator", WallTime(), {}, {}));
    EXPECT_TRUE(revokes_kafka_users(list));
    EXPECT_FALSE(is_operator_revoked(list, "operator"));
}

}  // namespace
}  // namespace ballast::test
