#include "agent/api/revocation_copy.hpp"

#include <gtest/gtest.h>
#include <stdlib.h>

#include <filesystem>
#include <optional>
#include <string>

#include "common/base/files.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/cluster/revocations.hpp"
#include "common/net/run_here.hpp"
#include "tests/unit/api/api_fixture.hpp"

namespace ballast::test {
namespace {

class NodeRevocations : public ::testing::Test {
  protected:
    Api api;
    std::string memory = "/dev/shm/ballast-revocations-XXXXXX";
    NodeIdentity node;
    std::filesystem::path classes;
    std::optional<agent::RevocationCopy> copy;
    document::Document document;
    const Revocations alice{{"alice", {.number = 1}}};
    const Revocations bob{{"bob", {.number = 2}}};
    const Revocations both{*alice.begin(), *bob.begin()};

    void SetUp() override {
        node.secrets_dir = std::filesystem::path(mkdtemp(memory.data())) / "cluster/node";
        classes = node.secrets_dir / "classes/ballast";
        ASSERT_TRUE(make_folders(api.parts.folders.state()));
        document.kafka.listeners.emplace_back().name = "clients";
        document.kafka.listeners.back().authentication = "mtls";
        restart_agent();
    }
    void TearDown() override { std::filesystem::remove_all(memory); }

    void restart_agent() {
        copy.emplace(api.parts.folders, node, api.parts.disk);
        copy->expect(document);
    }
    int post(const std::string& text, const std::string& replaces = {},
             http::Role role = http::Role::coordinator) {
        return api
            .call_in(copy->routes(), "POST", "/v1/revocations", role, text,
                     {{"replaces", replaces}})
            .status;
    }
    http::Response get() {
        return api.call_in(copy->routes(), "GET", "/v1/revocations", http::Role::node, {}, {});
    }
    std::string given_to_jvm() const { return read_file(classes / "revocations").value_or(""); }
    std::string obstacle(const std::string& proof, const char* state = "SERVING") const {
        EXPECT_TRUE(write_file_durably(classes / "revocations-enforced", proof));
        agent_api::NodeReport report;
        report.state = state;
        report.incarnation = "12:345:boot";
        copy->describe(report);
        return report.revocations_obstacle.value_or("");
    }
};

TEST_F(NodeRevocations, LoseAnEntryOnlyToSomebodyWhoHasReadIt) {
    EXPECT_EQ(get().status, 404);
    EXPECT_EQ(post(revocations_text(alice), {}, http::Role::node), 403);
    EXPECT_EQ(post(revocations_text(alice)), 200);
    EXPECT_EQ(post(""), 400);
    EXPECT_EQ(post(revocations_text(bob), revocations_digest({})), 200);
    EXPECT_EQ(given_to_jvm(), revocations_text(both));
    EXPECT_EQ(post(revocations_text(bob), revocations_digest(both)), 200);

    std::filesystem::remove_all(node.secrets_dir);
    restart_agent();
    EXPECT_EQ(get().body, revocations_text(bob));
    ASSERT_TRUE(copy->give_to_jvm());
    EXPECT_EQ(given_to_jvm(), revocations_text(bob));
}

TEST_F(NodeRevocations, AreNotEmptyWhenTheFileIsDamaged) {
    ASSERT_EQ(post(revocations_text(alice)), 200);
    ASSERT_TRUE(write_file_durably(api.parts.folders.state() / "revocations.txt", ""));
    restart_agent();
    EXPECT_EQ(get().body, revocations_text(alice)) << "the JVM's copy is left";

    std::filesystem::remove_all(node.secrets_dir);
    restart_agent();
    EXPECT_EQ(get().status, 404);
    EXPECT_TRUE(copy->give_to_jvm());
    EXPECT_EQ(given_to_jvm(), "");
}

TEST_F(NodeRevocations, ReachTheJvmWhenTheVolumeTakesNoWrite) {
    std::filesystem::remove_all(api.parts.folders.state());
    ASSERT_TRUE(write_file_durably(api.parts.folders.state(), "not a directory"));
    EXPECT_NE(post(revocations_text(alice)), 200);
    EXPECT_EQ(given_to_jvm(), revocations_text(alice));
}

TEST_F(NodeRevocations, CountOnlyTheProofOfTheRunningJvm) {
    ASSERT_EQ(post(revocations_text(alice)), 200);
    const auto digest = revocations_digest(alice);
    EXPECT_EQ(obstacle("12:345 asked " + digest), "");
    EXPECT_EQ(obstacle("12:345 asked none"), "NOT_LOADED");
    EXPECT_EQ(obstacle("12:345 cached " + digest), "CACHED_PRINCIPAL");
    EXPECT_EQ(obstacle("12:34 asked " + digest), "NEEDS_RESTART");
    EXPECT_EQ(obstacle(""), "NEEDS_RESTART");
    EXPECT_EQ(obstacle("", "RECOVERING"), "");

    document.kafka.config["principal.builder.class"] = "example.Own";
    copy->expect(document);
    EXPECT_EQ(obstacle("12:345 asked " + digest), "OWN_BUILDER");
    document.kafka.listeners.back().authentication = "kerberos";
    copy->expect(document);
    EXPECT_EQ(obstacle(""), "") << "no listener takes what Ballast can revoke";

    document.kafka.config.clear();
    copy->expect(document);
    EXPECT_EQ(obstacle(""), "NEEDS_RESTART") << "it must close Kerberos connections too";
}

boost::asio::awaitable<Result<void>> revoke_between_writes(auto& copy, Revocations list,
                                                           http::BodyWriter& body) {
    CO_TRY_VOID(co_await body.write("before"));
    CO_TRY_VOID(co_await copy.take(std::move(list), {}));
    co_return co_await body.write("after");
}

boost::asio::awaitable<Result<http::Response>> answer_of(http::Route route, http::Request request) {
    co_return co_await std::get<http::Handler>(route.handler)(std::move(request));
}

TEST_F(NodeRevocations, RefuseARevokedOperatorAlsoInAnOpenStream) {
    const auto subject = token_subject("alice", std::string(64, 'a'));
    Revocations list;
    revoke_subject(list, subject, true, WallTime{});
    const http::Request request{.peer = {.name = subject, .role = http::Role::operator_}};
    const http::Handler name = [](http::Request asked) -> boost::asio::awaitable<http::Response> {
        co_return http::Response{.body = asked.peer.name};
    };
    const http::StreamHandler stream = [&](const http::Request&, http::BodyWriter& body) {
        return revoke_between_writes(*copy, list, body);
    };
    const auto routes = copy->guard({{.handler = name}, {.handler = stream}});
    const auto ask = [&] { return run_here(answer_of(routes[0], request)).value(); };
    EXPECT_EQ(ask().body, "alice");
    CollectedBody body;
    EXPECT_FALSE(run_here(std::get<http::StreamHandler>(routes[1].handler)(request, body)));
    EXPECT_EQ(ask().status, 401);
    restart_agent();
    EXPECT_TRUE(copy->refuses(request.peer));
    EXPECT_FALSE(copy->refuses({.name = "operator", .role = http::Role::operator_}));
}

}  // namespace
}  // namespace ballast::test
