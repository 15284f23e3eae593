#include "coordinator/admin/certificates/rotation.hpp"
#include "common/base/advice.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <json/json.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <set>

#include "common/tls/signing_request.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/cli/security/certificate_refresh.hpp"
#include "coordinator/pki/certificate_look.hpp"
#include "coordinator/pki/certificates.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "coordinator/reconcile/rotation_stages.hpp"
#include "coordinator/state/helm_release.hpp"
#include "tests/unit/cli/fake_agents.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class IdlePlatform final : public NodePlatform {
  public:
    Result<Instances> observe() override { return Instances{}; }
    Result<void> check_members(const MemberChange&) override { return {}; }
    Result<void> set_members(const MemberChange&) override { return {}; }
    Result<void> ensure_node(const std::string&) override { return {}; }
    Result<void> stop_node(const std::string&) override { return {}; }
    Result<void> remove_node(const std::string&, bool) override { return {}; }
    Result<void> confirm_started(const std::vector<std::string>&) override { return {}; }
    Result<void> accept_loss(const std::string&) override { return {}; }
};

// Two brokers that are down: their port is bound by the test, which accepts no connection.
class Rotations : public ::testing::Test {
  protected:
    ballast::test::TemporaryFolder root_;
    ClusterFolder folder_{root_.path()};
    boost::asio::io_context io_;
    boost::asio::ip::tcp::socket closed_{io_, {boost::asio::ip::address_v4::loopback(), 0}};
    ballast::test::ScriptedAgents agents_;
    document::Document document_;
    AdminCluster cluster_;
    IdlePlatform platform_;
    ClusterView view_;
    Instances instances_;
    OperationBook book_;
    StageMemory memory_;
    SteadyTime now_{};
    int saves_ = 0;

    void SetUp() override {
        cluster_.name = "demo";
        cluster_.folder = folder_;
        cluster_.agents = std::ref(agents_);
        cluster_.document = [this] { return Result<document::Document>(document_); };
        cluster_.save_secrets = [this] {
            ++saves_;
            return Result<void>();
        };
        for (const int id : {0, 1}) {
            auto node = ballast::test::broker(id);
            node.address = "127.0.0.1";
            node.ports.control = closed_.local_endpoint().port();
            cluster_.nodes.push_back(node);
        }
        ASSERT_TRUE(ensure_certificates(folder_, "demo", cluster_.nodes));
    }

    ActionContext context() { return {cluster_, platform_, view_, document_, instances_}; }
    static std::string text(const std::filesystem::path& file) {
        return read_file(file).value_or("");
    }
    std::string certificate(const char* node) const {
        return text(folder_.node(node).certificate());
    }
    bool is_current(const std::string& pem) const {
        return is_of_any(pem, {read_authorities(folder_).value().signing});
    }
    void make_host_installation() const {
        ASSERT_TRUE(write_file_durably(folder_.root / "machine.json", "{}"));
        ASSERT_TRUE(
            write_file_durably(folder_.coordinator_identity(), R"({"address":"host-a.example"})"));
    }

    Prepared prepare(OperationKind kind, const char* request = "{}") {
        return prepare_goal(kind, context(), parse_json(request).value()).value();
    }
    std::string refusal(OperationKind kind, const char* request = "{}") {
        const auto prepared = prepare(kind, request);
        return prepared.refusal ? message_with_flags(*prepared.refusal) : "";
    }
    Operation begin(OperationKind kind, const char* request = "{}") {
        const auto prepared = prepare(kind, request);
        EXPECT_FALSE(prepared.refusal) << prepared.refusal->message;
        Operation operation;
        operation.id = "rotation-1";
        operation.work.kind = kind;
        operation.staged = plan_stages(kind, prepared.goal);
        memory_ = {};
        return operation;
    }
    std::optional<Action> decide(Operation& operation) {
        now_ += 1s;
        return reconcile(operation, memory_,
                         {.view = view_,
                          .document = document_,
                          .instances = instances_,
                          .book = book_,
                          .now = now_});
    }
    // With `crashes`, the coordinator loses its memory once after each action.
    void finish(Operation& operation, bool crashes = false,
                const std::function<void(const Action&)>& after = {}) {
        std::set<std::string_view> crashed;
        for (int i = 0; i < 100 && !is_over(operation.state); ++i) {
            const auto action = decide(operation);
            if (!action) {
                continue;
            }
            auto report = run_action(context(), operation, *action);
            ASSERT_TRUE(report) << report.error().message;
            if (after) {
                after(*action);
            }
            if (crashes && crashed.insert(action->name).second) {
                memory_ = {};
            } else {
                note_outcome(memory_, *action, std::move(report), now_);
            }
        }
    }
    // Up to the first time that the stages ask for this action, which has not run yet.
    Action advance_to(Operation& operation, std::string_view name) {
        for (int i = 0; i < 100; ++i) {
            if (auto action = decide(operation)) {
                if (action->name == name) {
                    return *action;
                }
                note_outcome(memory_, *action, run_action(context(), operation, *action), now_);
            }
        }
        ADD_FAILURE() << "no stage asked for " << name;
        return {};
    }
    void take_step(const char* request = "{}") {
        auto operation = begin(OperationKind::rotate_ca, request);
        finish(operation, true);
        ASSERT_EQ(operation.state, OperationState::done) << operation.message;
    }
    Result<AdminAnswer> call(const char* pattern, const Json::Value& body = Json::objectValue) {
        for (const auto& route : certificate_routes()) {
            if (route.api.route.pattern == pattern) {
                http::Request request;
                request.body = to_json(body);
                return call_route(route, cluster_, request);
            }
        }
        return fail(ErrorKind::not_found, pattern);
    }
};

TEST_F(Rotations, AsksForARollAfterTheLastStepWhereControllersUseTls) {
    take_step();
    take_step();
    auto operation = begin(OperationKind::rotate_ca, "{}");
    document_.zookeeper.replicas = 0;
    document_.security.replication_tls = true;
    finish(operation);
    EXPECT_EQ(operation.state, OperationState::done);
    EXPECT_TRUE(std::ranges::any_of(operation.history, [](const auto& entry) {
        return entry.text.contains("run `ballast roll`");
    }));
}

TEST_F(Rotations, ReplaceEachKeyOnceDespiteCrashes) {
    const auto first = certificate("kafka-0");
    const auto other = certificate("kafka-1");
    auto operation = begin(OperationKind::rotate_certificates, R"({"nodes":["kafka-0"]})");
    std::vector<std::string> issued;
    finish(operation, true, [&](const Action& action) {
        if (action.name == kRotateFiles) {
            issued.push_back(certificate("kafka-0"));
        }
    });
    EXPECT_EQ(operation.state, OperationState::done);
    ASSERT_EQ(issued.size(), 2U);
    EXPECT_EQ(issued[0], issued[1]);
    EXPECT_NE(key_fingerprint(issued[0]), key_fingerprint(first));
    EXPECT_EQ(certificate("kafka-1"), other);
    EXPECT_EQ(saves_, 2);
}

TEST_F(Rotations, TakeOneCaStepEachDespiteCrashes) {
    const auto old = certificate("kafka-0");
    take_step(R"({"step":"trust"})");
    EXPECT_EQ(next_authority_step(folder_), AuthorityStep::sign);
    EXPECT_EQ(certificate("kafka-0"), old);
    EXPECT_THAT(refusal(OperationKind::rotate_ca, R"({"step":"trust"})"), HasSubstr("is sign"));
    take_step();
    EXPECT_EQ(next_authority_step(folder_), AuthorityStep::forget);
    EXPECT_FALSE(is_current(old));
    take_step();
    EXPECT_THAT(read_authorities(folder_).value().others, IsEmpty());
    for (const auto& files : {folder_.node("kafka-0"), folder_.coordinator()}) {
        EXPECT_TRUE(is_current(text(files.certificate())));
        EXPECT_EQ(text(files.ca_certificate()), text(folder_.ca_certificate()));
    }
}

TEST_F(Rotations, IgnoreACopyOfTheKeyThatSignsAlready) {
    take_step();
    take_step();
    std::filesystem::copy_file(folder_.ca_key(), folder_.pki() / "next-ca.key");
    EXPECT_EQ(next_authority_step(folder_), AuthorityStep::forget);
}

TEST_F(Rotations, RefuseBadRequests) {
    const auto error = [&](OperationKind kind, const char* request) {
        const auto prepared = prepare_goal(kind, context(), parse_json(request).value());
        return prepared ? std::string() : prepared.error().message;
    };
    EXPECT_THAT(error(OperationKind::rotate_ca, R"({"step":"last"})"), HasSubstr("/step"));
    EXPECT_THAT(error(OperationKind::rotate_ca, R"({"nodes":[]})"), HasSubstr("nodes"));
    EXPECT_THAT(error(OperationKind::rotate_certificates, R"({"nodes":["kafka-7"]})"),
                HasSubstr("no node kafka-7"));
}

TEST_F(Rotations, RefuseToSignBeforeNodesRestartedAndTrustTheNewCa) {
    take_step();
    agent_api::NodeReport report;
    report.cluster = "demo";
    report.name = "kafka-0";
    report.role = "kafka";
    report.state = "SERVING";
    report.pid = 7;
    const auto refusal_if_started = [&](WallTime at) {
        report.transitions = {
            {.at = at, .from = "PREPARING", .to = "STARTING", .code = {}, .reason = {}}};
        agents_.nodes["kafka-0"].reports = {to_json(agent_api::to_json_value(report))};
        return refusal(OperationKind::rotate_ca);
    };
    document_.zookeeper.replicas = 0;
    document_.security.replication_tls = true;
    EXPECT_THAT(refusal_if_started(SystemClock().wall() - 1h), HasSubstr("ballast roll"));
    EXPECT_THAT(refusal_if_started(SystemClock().wall() + 1min),
                HasSubstr("kafka-0 does not trust the new CA"));
}

TEST_F(Rotations, RefuseToLockOutAUser) {
    const auto alice = folder_.root / "users" / "alice";
    ASSERT_TRUE(make_folders(alice));
    ASSERT_TRUE(write_file_durably(alice / "client.crt", certificate("kafka-0")));
    take_step();
    take_step();
    EXPECT_THAT(refusal(OperationKind::rotate_ca), HasSubstr("alice"));
}

TEST_F(Rotations, OnHostsNeedJoinedHostsAndTheCaKey) {
    make_host_installation();
    instances_.control = NodeControl::bundles;
    EXPECT_THAT(refusal(OperationKind::rotate_ca), HasSubstr("ballast join"));
    std::filesystem::remove(folder_.ca_key());
    EXPECT_THAT(refusal(OperationKind::rotate_certificates), HasSubstr("ballast secrets import"));
}

TEST_F(Rotations, OnHostsChangeTheCoordinatorsCertificateLast) {
    make_host_installation();
    const auto node = certificate("kafka-0");
    const auto own = folder_.coordinator();
    take_step();
    EXPECT_EQ(text(own.ca_certificate()), text(folder_.ca_certificate()));
    take_step();
    EXPECT_FALSE(is_current(text(own.certificate())));
    EXPECT_THAT(refusal(OperationKind::rotate_ca), HasSubstr("kafka-0 does not answer"));
    take_step(R"({"allow_unavailable":true})");
    EXPECT_TRUE(is_current(text(own.certificate())));
    EXPECT_TRUE(has_names(text(own.certificate()), {"host-a.example"}));
    EXPECT_EQ(text(own.ca_certificate()), text(folder_.ca_certificate()));
    EXPECT_EQ(certificate("kafka-0"), node);
}

TEST_F(Rotations, InKubernetesReplaceThePodsThatAnswered) {
    ASSERT_TRUE(write_release(folder_, {.name = "demo", .name_space = "kafka"}));
    ASSERT_TRUE(write_file_durably(folder_.coordinator_identity(), R"({"address":"demo-0"})"));
    auto operation = begin(OperationKind::rotate_certificates);
    advance_to(operation, kRotateFiles);
    operation.staged->stages.front().items = {"kafka-0 -", "kafka-1 - agent"};
    now_ += 1s;
    const auto start = advance_to(operation, kStartChild);
    ASSERT_TRUE(start.child);
    EXPECT_THAT(start.child->work.options.nodes, ElementsAre("kafka-1"));
}

TEST_F(Rotations, InKubernetesAreRefusedIfAPodCanNeverBeSpared) {
    ASSERT_TRUE(write_release(folder_, {.name = "demo", .name_space = "kafka"}));
    view_ = test::cluster_of(2, 1, {});
    EXPECT_THAT(refusal(OperationKind::rotate_ca), HasSubstr("--allow-unavailable"));
    view_ = test::cluster_of(2, 3, {});
    EXPECT_EQ(refusal(OperationKind::rotate_ca), "");
}

TEST_F(Rotations, GiveUpOnAPortThatStopsAnswering) {
    auto operation = begin(OperationKind::rotate_certificates);
    advance_to(operation, kAwaitAllPorts);
    operation.staged->stages.front().items = {"kafka-0 - agent"};
    const auto began = now_;
    finish(operation);
    EXPECT_EQ(operation.state, OperationState::done);
    EXPECT_GE(now_ - began, 30s);
}

TEST_F(Rotations, WaitWhileUpHoldsTheLock) {
    auto operation = begin(OperationKind::rotate_ca);
    const auto action = advance_to(operation, kRotateFiles);
    const auto up = FileLock::take(folder_.lock());
    ASSERT_TRUE(up);
    EXPECT_THAT(run_action(context(), operation, action).value().pending, HasSubstr("ballast up"));
    EXPECT_EQ(next_authority_step(folder_), AuthorityStep::trust);
}

TEST_F(Rotations, CancelRestoresMissingFilesButTakesNoStep) {
    auto operation = begin(OperationKind::rotate_ca);
    advance_to(operation, kRotateFiles);
    std::filesystem::remove(folder_.node("kafka-0").certificate());
    operation.state = OperationState::cancelling;
    finish(operation);
    EXPECT_EQ(operation.state, OperationState::cancelled);
    EXPECT_TRUE(is_current(certificate("kafka-0")));
    EXPECT_EQ(next_authority_step(folder_), AuthorityStep::trust);
}

TEST_F(Rotations, CountANodeAsDoneOnceAllItsPortsPresentTheNewKey) {
    const auto old = certificate("kafka-0");
    const auto fresh = certificate("kafka-1");
    const auto compare = [&](const std::string& own, const std::string& agent,
                             const std::string& listener) {
        const KeptCertificate kept{.whose = "kafka-0",
                                   .file = {},
                                   .authority = {},
                                   .ports = {{"agent", "", 0, agent}, {"secure", "", 0, listener}},
                                   .text = own};
        const RotationBaseline baseline{
            {"kafka-0", NodeBaseline{key_fingerprint(old), {"agent", "secure"}}}};
        const auto progress =
            compare_certificates({kept}, text(folder_.ca_certificate()), {}, baseline);
        return std::string(!progress.outdated.empty() ? "outdated"
                           : !progress.silent.empty() ? "silent"
                                                      : "done");
    };
    EXPECT_EQ(compare(old, old, old), "outdated");
    EXPECT_EQ(compare(fresh, fresh, old), "outdated");
    EXPECT_EQ(compare(fresh, fresh, ""), "silent");
    EXPECT_EQ(compare(fresh, fresh, fresh), "done");
}

TEST_F(Rotations, RoutesListCertificatesAndSignForAnOperator) {
    const auto list = call("/v1/certificates").value().body["certificates"];
    ASSERT_EQ(list.size(), 5U);
    EXPECT_EQ(list[3]["name"].asString(), "kafka-0");
    EXPECT_EQ(list[3]["served"]["agent"].asString(), "unknown");
    take_step();
    const auto authorities = call("/v1/certificates/ca").value().body;
    EXPECT_EQ(authorities["trusted"].asString(), text(folder_.ca_certificate()));
    EXPECT_EQ(authorities["next_step"].asString(), "sign");

    const auto request = tls::make_signing_request({"operator"}, tls::KeyKind::ec).value();
    Json::Value body;
    body["signing_request"] = request.text;
    const auto issued = call("/v1/certificates/operator", body).value();
    const auto look = look_at_certificate(issued.body["certificate"].asString(), request.key,
                                          authorities["signing"].asString())
                          .value();
    EXPECT_TRUE(look.has_its_key && look.is_of_authority);
    EXPECT_FALSE(issued.event.empty());
    for (const auto* const bad : {"", "not PEM"}) {
        body["signing_request"] = bad;
        const auto answer = call("/v1/certificates/operator", body);
        ASSERT_FALSE(answer);
        EXPECT_EQ(answer.error().kind, ErrorKind::invalid);
    }
}

TEST_F(Rotations, AWorkstationKeepsAMatchingPairDespiteCrashes) {
    class FailingRenames final : public FileCalls {
      public:
        int left = 0;
        int rename(const std::filesystem::path& from, const std::filesystem::path& to) override {
            return left-- > 0 ? FileCalls::rename(from, to) : -1;
        }
    } calls;
    const auto authority = load_authority(folder_).value();
    for (int renames = 0; renames <= 4; ++renames) {
        const auto pair = authority.issue({.name = "operator", .role = tls::Role::operator_});
        calls.left = renames;
        EXPECT_EQ(cli::replace_operator_pair(folder_, pair.value(), calls).has_value(),
                  renames == 4);
        ASSERT_TRUE(cli::finish_operator_pair(folder_));
        EXPECT_TRUE(look_at_certificate(text(folder_.operator_certificate()),
                                        text(folder_.operator_key()), "")
                        .value()
                        .has_its_key)
            << renames;
    }
}

}  // namespace
}  // namespace ballast::coordinator
