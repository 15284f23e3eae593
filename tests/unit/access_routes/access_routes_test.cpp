// The routes for ACLs, quotas and named tokens, and the token that the CLI sends.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <sys/stat.h>

#include <algorithm>

#include "common/base/advice.hpp"
#include "common/base/bytes.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/kafka/acls.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/temporary_folder.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/cli/operations/run_change.hpp"
#include "coordinator/host/client/coordinator_client.hpp"
#include "tests/unit/cli/fake_agents.hpp"
#include "tests/unit/cli/fake_terminal.hpp"
#include "tests/unit/coordinator_agents/fake_cluster.hpp"

namespace ballast::test {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr std::int16_t kListAclsKey = 29;
constexpr std::int16_t kCreateAclsKey = 30;
constexpr std::int16_t kDeleteAclsKey = 31;
constexpr std::int16_t kListQuotasKey = 48;
constexpr std::int16_t kAlterQuotasKey = 49;
constexpr std::int16_t kListUsersKey = 50;

// A response that has an error code, followed by an empty array.
std::string empty_listing(std::int16_t error = 0) {
    kafka::Writer out;
    out.int32(0);
    out.int16(error);
    out.compact_nullable_string(std::nullopt);
    out.compact_array(0);
    out.no_tags();
    return out.take();
}

// A response to a change in which nothing failed.
std::string no_failures() {
    kafka::Writer out;
    out.int32(0);
    out.compact_array(0);
    out.no_tags();
    return out.take();
}

// Kafka repeats each entity that a request has changed.
std::string changed_quotas(const char* type, const std::vector<std::string>& names) {
    kafka::Writer out;
    out.int32(0);
    out.compact_array(names.size());
    for (const auto& name : names) {
        out.int16(0);
        out.compact_nullable_string(std::nullopt);
        out.compact_array(1);
        out.compact_string(type);
        out.compact_string(name);
        out.no_tags();
        out.no_tags();
    }
    out.no_tags();
    return out.take();
}

// User:alice may read the topics whose names start with "pay", from any host.
std::string one_acl_listing() {
    kafka::Writer out;
    out.int32(0);
    out.int16(0);
    out.compact_nullable_string(std::nullopt);
    out.compact_array(1);
    out.int8(*kafka::acl_code(kafka::AclPart::resource, "TOPIC"));
    out.compact_string("pay");
    out.int8(*kafka::acl_code(kafka::AclPart::pattern, "PREFIXED"));
    out.compact_array(1);
    out.compact_string("User:alice");
    out.compact_string("*");
    out.int8(*kafka::acl_code(kafka::AclPart::operation, "READ"));
    out.int8(*kafka::acl_code(kafka::AclPart::permission, "ALLOW"));
    out.no_tags();
    out.no_tags();
    out.no_tags();
    return out.take();
}

// The default user has a producer_byte_rate of 1024.
std::string one_quota_listing() {
    kafka::Writer out;
    out.int32(0);
    out.int16(0);
    out.compact_nullable_string(std::nullopt);
    out.compact_array(1);
    out.compact_array(1);
    out.compact_string("user");
    out.compact_nullable_string(std::nullopt);
    out.no_tags();
    out.compact_array(1);
    out.compact_string("producer_byte_rate");
    out.float64(1024);
    out.no_tags();
    out.no_tags();
    out.no_tags();
    return out.take();
}

std::string read_acl(const char* user, const char* prefix, const char* host = "*") {
    return fmt::format(R"({{"principal":"{}","permission":"ALLOW","operation":"READ",)"
                       R"("resource":"TOPIC","name":"{}","pattern":"PREFIXED","host":"{}"}})",
                       user, prefix, host);
}

std::string acl_request(const std::string& entries) {
    return R"({"acls":[)" + entries + "]}";
}

class AccessRoutes : public ::testing::Test {
  protected:
    AccessRoutes() {
        cluster.folder = {temporary.path()};
        cluster.nodes = {broker(0)};
        cluster.document = [] { return Result<document::Document>(document::Document{}); };
        cluster.save_secrets = [this] {
            ++saves;
            return save_result;
        };
        cluster.agents = [this](const NodeIdentity& node) {
            auto agent = std::make_unique<FakeAgent>(fake, node.id);
            agent->bodies = responses;
            agent->on_asked = [this](std::int16_t key) { ++sent[key]; };
            return agent;
        };
    }

    Result<AdminAnswer> call(const std::string& id, const std::string& body = "",
                             http::Request request = {}) {
        auto routes = access_routes();
        std::ranges::move(token_routes(), std::back_inserter(routes));
        const auto route =
            std::ranges::find_if(routes, [&](const AdminRoute& one) { return one.api.id == id; });
        request.body = body;
        request.peer = {.name = "carol", .role = http::Role::operator_};
        return call_route(*route, cluster, request);
    }

    Error error_of(const std::string& id, const std::string& body = "",
                   http::Request request = {}) {
        const auto answer = call(id, body, std::move(request));
        EXPECT_FALSE(answer) << id << " " << body;
        return answer ? Error{ErrorKind::internal, "the request succeeded", ""} : answer.error();
    }

    static constexpr const char* kAlice = R"({"name":"alice","role":"viewer"})";
    const http::Request named_alice{.parameters = {{"name", "alice"}}};
    TemporaryFolder temporary;
    FakeKafka fake;
    std::map<std::int16_t, std::string> responses{
        {kListAclsKey, one_acl_listing()}, {kCreateAclsKey, no_failures()},
        {kDeleteAclsKey, no_failures()},   {kListQuotasKey, one_quota_listing()},
        {kAlterQuotasKey, no_failures()},  {kListUsersKey, empty_listing()}};
    std::map<std::int16_t, int> sent;
    int saves = 0;
    Result<void> save_result;
    AdminCluster cluster;
};

TEST_F(AccessRoutes, ListsTheAclsThatApplyToATopic) {
    const auto matching = call("listAcls", "", {.query = {{"topic", "payments"}}});
    ASSERT_TRUE(matching) << matching.error().message;
    EXPECT_EQ(matching->body, *parse_json(acl_request(read_acl("User:alice", "pay"))));
    EXPECT_EQ(matching->event, "");
    const auto other = call("listAcls", "", {.query = {{"topic", "orders"}}});
    ASSERT_TRUE(other);
    EXPECT_EQ(to_json(other->body), R"({"acls":[]})");
}

TEST_F(AccessRoutes, CreatesAnAclAndWarnsAboutAnUnknownUser) {
    ASSERT_TRUE(make_folders(temporary.path() / "users" / "billing"));
    const auto created = call("createAcls", acl_request(read_acl("biling", "pay", "::1")));
    ASSERT_TRUE(created) << created.error().message;
    EXPECT_EQ(sent[kCreateAclsKey], 1);
    EXPECT_EQ(created->event,
              "created ACLs: allow User:biling: read on topics pay* from 0:0:0:0:0:0:0:1");
    EXPECT_THAT(to_json(created->body["warnings"]), HasSubstr("did you mean billing?"));
}

TEST_F(AccessRoutes, CreatesNoAclIfOneIsInvalidOrAuthorizationIsOff) {
    const auto good = read_acl("bob", "pay");
    for (const auto& body :
         {std::string("{}"), acl_request(""), acl_request("7"), acl_request(R"({"name":"x"})"),
          R"({"force":true,"acls":[)" + good + "]}", acl_request(good + "," + read_acl("bob", "")),
          acl_request(good + "," + read_acl("bob", "pay", "db.example"))}) {
        EXPECT_EQ(error_of("createAcls", body).kind, ErrorKind::invalid) << body;
    }
    constexpr std::int16_t kSecurityIsDisabled = 54;
    responses[kListAclsKey] = empty_listing(kSecurityIsDisabled);
    EXPECT_EQ(error_of("createAcls", acl_request(good)).kind, ErrorKind::refused);
    EXPECT_EQ(sent[kCreateAclsKey], 0);
}

TEST_F(AccessRoutes, RemovesAllAclsOrNone) {
    const auto present = read_acl("alice", "pay");
    EXPECT_EQ(error_of("removeAcls", acl_request(present + "," + read_acl("bob", "pay"))).kind,
              ErrorKind::not_found);
    EXPECT_EQ(sent[kDeleteAclsKey], 0);
    const auto removed = call("removeAcls", acl_request(present));
    ASSERT_TRUE(removed) << removed.error().message;
    EXPECT_EQ(removed->event, "removed ACLs: allow User:alice: read on topics pay* from any host");
    EXPECT_EQ(sent[kDeleteAclsKey], 1);
}

class OpenAccessRoutes : public AccessRoutes {
  protected:
    OpenAccessRoutes() {
        cluster.document = [] {
            return Result<document::Document>(
                document::Document{.authorization = {.is_on = true, .allow_everyone = true}});
        };
    }

    static std::string accepting(const std::string& request, const Json::Value& plan) {
        auto body = parse_json(request).value();
        body["accept_effects"].append(plan["effects"][plan["effects"].size() - 1]["id"]);
        return to_json(body);
    }

    Result<void> confirm(const Json::Value& plan, const guard::Consent& given) {
        const auto preview = api::read<Preview>(plan["preview"]).value();
        return cli::confirm_effects(to_vector(*preview.effects, effect_of_message), given, "yes",
                                    terminal);
    }

    FakeTerminal fake_terminal;
    cli::Terminal terminal = fake_terminal.make();
};

TEST_F(OpenAccessRoutes, OpensAResourceOnlyWithTheConsentForLessSecurity) {
    const auto last = acl_request(read_acl("alice", "pay"));
    EXPECT_EQ(error_of("removeAcls", last).code, "NOT_CONFIRMED");
    EXPECT_EQ(error_of("removeAcls", R"({"accept_loss":true,)" + last.substr(1)).code,
              "NOT_CONFIRMED");
    EXPECT_EQ(sent[kDeleteAclsKey], 0);
    const auto plan = call("planAclRemoval", last).value().body;
    EXPECT_THAT(message_with_flags(confirm(plan, {.irreversible = true}).error()),
                ::testing::EndsWith("--allow-less-security"));
    EXPECT_TRUE(confirm(plan, {.less_security = true}));
    EXPECT_TRUE(call("removeAcls", accepting(last, plan)));
    EXPECT_EQ(sent[kDeleteAclsKey], 1);
}

TEST_F(OpenAccessRoutes, LocksOthersOutOnlyWithAConsent) {
    const auto first = acl_request(read_acl("bob", "orders"));
    EXPECT_EQ(error_of("createAcls", first).code, "NOT_CONFIRMED");
    EXPECT_EQ(sent[kCreateAclsKey], 0);
    const auto plan = call("planAclCreation", first).value().body;
    EXPECT_THAT(message_with_flags(confirm(plan, {.less_security = true}).error()),
                ::testing::EndsWith("--yes"));
    EXPECT_TRUE(confirm(plan, {.irreversible = true}));
    EXPECT_EQ(error_of("createAcls", accepting(acl_request(read_acl("bob", "o")), plan)).code,
              "NOT_CONFIRMED");
    EXPECT_TRUE(call("createAcls", accepting(first, plan)));
    EXPECT_TRUE(call("createAcls", acl_request(read_acl("bob", "payroll")))) << "it is closed";
}

TEST_F(AccessRoutes, AssumesThatALastAclOpensItsResourceIfTheConfigurationIsUnknown) {
    cluster.document = []() -> Result<document::Document> { return fail(ErrorKind::io, "lost"); };
    EXPECT_EQ(error_of("removeAcls", acl_request(read_acl("alice", "pay"))).code, "NOT_CONFIRMED");
}

TEST_F(AccessRoutes, DoesNotTakeANullHostForEveryHost) {
    auto body = *parse_json(acl_request(read_acl("alice", "pay")));
    body["acls"][0]["host"] = Json::nullValue;
    for (const auto* route : {"createAcls", "removeAcls"}) {
        EXPECT_THAT(error_of(route, to_json(body)).message, HasSubstr("/acls/0/host"));
    }
    EXPECT_EQ(sent[kCreateAclsKey] + sent[kDeleteAclsKey], 0);
    body["acls"][0].removeMember("host");
    EXPECT_TRUE(call("removeAcls", to_json(body)));
}

TEST_F(AccessRoutes, ListsQuotas) {
    const auto listed = call("listQuotas");
    ASSERT_TRUE(listed) << listed.error().message;
    const auto& entry = listed->body["quotas"][0];
    EXPECT_EQ(entry["user"].asString(), "<default>");
    EXPECT_TRUE(entry["client"].isNull());
    EXPECT_EQ(entry["quotas"]["producer_byte_rate"].asInt(), 1024);
}

TEST_F(AccessRoutes, RecordsAQuotaChangeButNotADryRun) {
    responses[kAlterQuotasKey] = changed_quotas("client-id", {"report"});
    const std::string change =
        R"("client":"report","ip":null,"quotas":{"producer_byte_rate":1024,"request_percentage":null}})";
    const auto changed = call("setQuotas", "{" + change);
    ASSERT_TRUE(changed) << changed.error().message;
    EXPECT_EQ(changed->event,
              "changed the quota for client report: set producer_byte_rate=1024, remove "
              "request_percentage");
    const auto tried = call("setQuotas", R"({"dry_run":true,)" + change);
    ASSERT_TRUE(tried);
    EXPECT_TRUE(tried->body["dry_run"].asBool());
    EXPECT_EQ(tried->event, "");
}

TEST_F(AccessRoutes, TakesTheUserOfAQuotaAsAnAclNamesIt) {
    responses[kAlterQuotasKey] = changed_quotas("user", {"alice", "CN=a,O=b", "*", "user:alice"});
    const auto set = [&](const char* user) {
        return call("setQuotas",
                    fmt::format(R"({{"user":"{}","quotas":{{"producer_byte_rate":1}}}})", user))
            .value()
            .body;
    };
    EXPECT_EQ(set("User:alice")["user"].asString(), "alice");
    EXPECT_EQ(set("User:CN=a,O=b")["user"].asString(), "CN=a,O=b");
    EXPECT_TRUE(set("alice")["warnings"].empty());
    EXPECT_THAT(to_json(set("User:*")["warnings"]), HasSubstr("not a wildcard"));
    EXPECT_THAT(to_json(set("user:alice")["warnings"]), HasSubstr("limits nobody"));
}

TEST_F(AccessRoutes, SendsNoInvalidQuota) {
    for (const auto* body :
         {R"({"quotas":{"a":1}})", R"({"user":"u"})", R"({"user":"u","quotas":{}})",
          R"({"user":"u","quotas":{"a":-1}})", R"({"user":"u","quotas":{"a":""}})",
          R"({"user":"u","quotas":{"producer_byte_rate":1},"dry_run":null})",
          R"({"user":"u","quotas":{"a":1},"dryrun":true})"}) {
        EXPECT_EQ(error_of("setQuotas", body).kind, ErrorKind::invalid) << body;
    }
    EXPECT_EQ(sent[kAlterQuotasKey], 0);
}

TEST_F(AccessRoutes, ShowsATokenOnceAndStoresItsDigest) {
    const auto created = call("createToken", kAlice);
    ASSERT_TRUE(created) << created.error().message;
    const auto secret = created->body["token"].asString();
    EXPECT_TRUE(is_token_text(secret));
    EXPECT_EQ(created->event, "created the API token alice with the role viewer");
    EXPECT_EQ(saves, 1);

    const auto file = named_tokens_file(cluster.folder);
    EXPECT_THAT(*read_file(file), Not(HasSubstr(secret)));
    EXPECT_THAT(*read_file(file), HasSubstr(sha256_hex(secret)));
    struct stat status{};
    ASSERT_EQ(::stat(file.c_str(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777U, 0600U);

    const auto listed = call("listTokens");
    ASSERT_TRUE(listed);
    const auto& entry = listed->body["tokens"][0];
    EXPECT_THAT(entry.getMemberNames(),
                ::testing::ElementsAre("created", "created_by", "name", "role"));
    EXPECT_EQ(entry["created_by"].asString(), "carol");
    EXPECT_EQ(error_of("createToken", R"({"name":"Alice","role":"operator"})").code,
              "TOKEN_EXISTS");
}

TEST_F(AccessRoutes, RefusesMisleadingTokenNamesAndOtherRoles) {
    for (const auto* name : {"", "operator", "Viewer", "none", "10.0.0.1", "..", "a b"}) {
        const auto body = fmt::format(R"({{"name":"{}","role":"viewer"}})", name);
        EXPECT_EQ(error_of("createToken", body).kind, ErrorKind::invalid) << name;
    }
    EXPECT_EQ(error_of("createToken", R"({"name":"a","role":"coordinator"})").kind,
              ErrorKind::invalid);
    EXPECT_FALSE(std::filesystem::exists(named_tokens_file(cluster.folder)));
}

TEST_F(AccessRoutes, RevokesAToken) {
    ASSERT_TRUE(call("createToken", kAlice));
    const auto revoked = call("revokeToken", "", named_alice);
    ASSERT_TRUE(revoked) << revoked.error().message;
    EXPECT_EQ(revoked->event, "revoked the API token alice");
    EXPECT_EQ(saves, 2);
    EXPECT_TRUE(read_named_tokens(cluster.folder)->empty());
}

TEST_F(AccessRoutes, ATokenChangeThatWasNotSavedCanBeRepeated) {
    const Result<void> failure = fail(ErrorKind::unreachable, "Kubernetes does not respond");
    save_result = failure;
    EXPECT_THAT(error_of("createToken", kAlice).message, HasSubstr("was not created"));
    save_result = Result<void>();
    ASSERT_TRUE(call("createToken", kAlice));

    save_result = failure;
    EXPECT_THAT(error_of("revokeToken", "", named_alice).message, HasSubstr("is revoked, but"));
    EXPECT_TRUE(read_named_tokens(cluster.folder)->empty());
    save_result = Result<void>();
    saves = 0;
    EXPECT_EQ(error_of("revokeToken", "", named_alice).kind, ErrorKind::not_found);
    EXPECT_EQ(saves, 1);
}

TEST_F(AccessRoutes, DoesNotOverwriteADamagedTokenFile) {
    ASSERT_TRUE(call("createToken", kAlice));
    ASSERT_TRUE(write_file_durably(named_tokens_file(cluster.folder), "{", kPrivateFile));
    EXPECT_THAT(error_of("createToken", kAlice).message, HasSubstr("is damaged"));
    EXPECT_EQ(*read_file(named_tokens_file(cluster.folder)), "{");
}

TEST_F(AccessRoutes, TheCliPrefersItsStoredTokenAndNeverFallsBack) {
    const auto& folder = cluster.folder;
    ASSERT_TRUE(make_folders(folder.coordinator().root));
    ASSERT_TRUE(write_file_durably(folder.coordinator_identity(),
                                   R"({"cluster":"demo","address":"127.250.0.1"})"));
    ASSERT_TRUE(write_file_durably(folder.coordinator_token(), "operator:default\n"));
    const auto token = [&] { return find_coordinator(folder).value().token; };
    EXPECT_EQ(token(), "default");
    ASSERT_TRUE(write_file_durably(cli_token_file(folder), "ballast_0123456789abcdef\n"));
    EXPECT_EQ(token(), "ballast_0123456789abcdef");
    ASSERT_TRUE(write_file_durably(cli_token_file(folder), "this is\nnot a token at all\n"));
    EXPECT_EQ(token(), "");
}

}  // namespace
}  // namespace ballast::test
