#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/platform/kubernetes/config_map_migration.hpp"
#include "coordinator/platform/kubernetes/field_owners.hpp"
#include "coordinator/platform/kubernetes/kept_objects.hpp"
#include "coordinator/platform/kubernetes/release_status.hpp"
#include "coordinator/platform/kubernetes/user_secrets.hpp"
#include "coordinator/platform/kubernetes/volume_sizes.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class ReleaseObjects : public ::testing::Test {
  protected:
    ballast::test::FakeKubernetes server_;
    ballast::test::TemporaryFolder root_;
    boost::asio::thread_pool disk_{1};

    static ClusterFiles with_brokers(int count) {
        ClusterFiles files{.document = {},
                           .nodes = {.cluster = "demo", .coordinator = {}, .nodes = {}}};
        files.document.kafka.listeners = {{.name = "out", .type = "nodeport"}};
        for (int id = 0; id < count; ++id) {
            files.nodes.nodes.push_back({"kafka-" + std::to_string(id), Role::kafka, id, ""});
        }
        return files;
    }
    std::vector<std::string> keep(const ClusterFiles& present, const ClusterFiles* chart) {
        return run_here(keep_needed_objects(server_.api(), present, chart)).value();
    }
    Json::Value policy_of(const std::string& id) {
        return server_.object(id)["metadata"]["annotations"]["helm.sh/resource-policy"];
    }
    ReleaseStatus status() { return {server_.api(), {"demo", "sum"}, root_.path() / "ready"}; }
    std::vector<Notice> publish(const std::string& user, const char* deliveries = "") {
        const auto text =
            "apiVersion: ballast/v1\nname: demo\nkafka:\n  listeners: [{name: login, port: 9095, "
            "type: internal, authentication: scram-sha-512}]\nusers: [" +
            user + "]\n";
        const auto document = document::read(text, "").value().document;
        return publish({{document, {}}, document, parse_deliveries(deliveries)});
    }
    std::vector<Notice> publish(const UserSecrets::Inputs& inputs) {
        UserSecrets secrets(server_.api(), {root_.path()});
        // NOLINTNEXTLINE(cppcoreguidelines-avoid-capturing-lambda-coroutines)
        const auto work = [&]() -> boost::asio::awaitable<Result<std::vector<Notice>>> {
            co_return co_await secrets.publish(inputs, disk_);
        };
        return run_here(work()).value();
    }
    void store_password() {
        std::filesystem::create_directories(root_.path() / "users/billing");
        ASSERT_TRUE(write_file_durably(root_.path() / "users/billing/password", "hunter2\n"));
    }
};

TEST_F(ReleaseObjects, ABrokersServiceStaysUntilTheBrokerIsGone) {
    const auto one = with_brokers(1);
    server_.put("services/demo-kafka-out-1", ballast::test::chart_object("kafka"));
    server_.put("services/demo-coordinator", ballast::test::chart_object("coordinator"));
    EXPECT_THAT(keep(with_brokers(2), &one), IsEmpty());
    EXPECT_EQ(policy_of("services/demo-kafka-out-1"), "keep");
    EXPECT_THAT(keep(one, nullptr), IsEmpty()) << "the chart is invalid, and may still have it";
    EXPECT_THAT(keep(one, &one), ElementsAre("services/demo-kafka-out-1"));
    EXPECT_THAT(server_.ids("services"), ElementsAre("services/demo-coordinator"));
}

TEST_F(ReleaseObjects, ZooKeeperIsLeftToHelmOnceTheMigrationIsFinalized) {
    auto files = with_brokers(1);
    files.nodes.nodes.push_back({"zookeeper-1", Role::zookeeper, 1, ""});
    server_.put("statefulsets/demo-zookeeper", ballast::test::chart_object("zookeeper"));
    EXPECT_THAT(keep(files, &files), IsEmpty());
    EXPECT_EQ(policy_of("statefulsets/demo-zookeeper"), "keep");
    files.document.controllers.migration = "finalized";
    EXPECT_THAT(keep(files, &files), IsEmpty());
    EXPECT_TRUE(policy_of("statefulsets/demo-zookeeper").isNull());
}

TEST_F(ReleaseObjects, ArgoCdIsToldNotToPruneTheStateOfAnEarlierRelease) {
    server_.put("secrets/demo-ca", {});
    ASSERT_TRUE(migrate_config_maps(server_.api(), "demo"));
    EXPECT_THAT(server_.object("secrets/demo-ca").toStyledString(), HasSubstr("Prune=false"));
}

TEST_F(ReleaseObjects, AFailureMakesThePodReadyOnlyIfAHookWillReportIt) {
    server_.put("configmaps/demo", {});
    const auto version =
        server_.object("configmaps/demo")["metadata"]["resourceVersion"].asString();
    auto reporter = status();
    ASSERT_TRUE(run_here(reporter.report({ReleaseState::failed, "why"}, version, {})));
    EXPECT_FALSE(std::filesystem::exists(root_.path() / "ready"));
    Json::Value hook;
    hook["data"]["checksum"] = "sum";
    server_.put("configmaps/demo-hook", hook);
    ASSERT_TRUE(run_here(reporter.report({ReleaseState::failed, "why"}, version, {})));
    EXPECT_TRUE(std::filesystem::exists(root_.path() / "ready"));
    EXPECT_TRUE(server_.object("configmaps/demo-hook").isNull());
    const std::chrono::seconds patience{30};
    EXPECT_EQ(await_release_status(server_.api(), {"demo", "sum"}, patience).error().message,
              "why");
    EXPECT_EQ(await_release_status(server_.api(), {"demo", "other"}, std::chrono::seconds{1})
                  .error()
                  .kind,
              ErrorKind::timed_out);
}

TEST_F(ReleaseObjects, ADroppedUserFailsAnUpgradeButNotARollback) {
    ClusterView view;
    view.notices = {{.code = "USER_NOT_DECLARED", .message = "shop still has access"}};
    for (const bool has_hook : {false, true}) {
        if (has_hook) {
            Json::Value hook;
            hook["data"]["checksum"] = "sum";
            server_.put("configmaps/demo-hook", hook);
        }
        auto reporter = status();
        ASSERT_TRUE(
            run_here(reporter.report(judge_release({.view = view, .is_born = true}), "1", {})));
        EXPECT_TRUE(reporter.is_ready());
        const auto data = server_.object("configmaps/demo-status")["data"];
        EXPECT_EQ(data["state"].asString(), has_hook ? "failed" : "applied");
        EXPECT_EQ(data["message"].asString().contains("shop"), has_hook);
    }
}

TEST_F(ReleaseObjects, ARefusalThatIsRetriedFailsTheReleaseOnlyWhenItLasts) {
    const std::chrono::seconds patience{60};
    auto reporter = status();
    const auto state_after = [&](std::chrono::seconds time) {
        EXPECT_TRUE(run_here(
            reporter.report({ReleaseState::checking, "why", patience}, "1", SteadyTime{} + time)));
        return server_.object("configmaps/demo-status")["data"]["state"].asString();
    };
    EXPECT_EQ(state_after({}), "checking");
    EXPECT_EQ(state_after(patience / 2), "checking");
    EXPECT_EQ(state_after(patience), "failed");
}

TEST_F(ReleaseObjects, AUsersSecretFollowsItsCredentialsAndOutlivesItsEntry) {
    EXPECT_THAT(publish("{name: billing}"), IsEmpty());
    EXPECT_THAT(server_.ids("secrets"), IsEmpty());
    store_password();
    EXPECT_THAT(publish("{name: billing}"), IsEmpty());
    EXPECT_EQ(server_.secret("demo-user-billing", "bootstrap.servers"),
              "demo-kafka-bootstrap.default.svc:9095");
    EXPECT_THAT(publish(""), IsEmpty());
    EXPECT_EQ(server_.secret("demo-user-billing", "password"), "hunter2");
    std::filesystem::remove_all(root_.path() / "users/billing");
    EXPECT_THAT(publish("{name: billing, delete: true}"), IsEmpty());
    EXPECT_THAT(server_.ids("secrets"), IsEmpty());
}

TEST_F(ReleaseObjects, SomebodyElsesSecretIsNotOverwritten) {
    store_password();
    server_.put("secrets/demo-user-billing", {});
    EXPECT_EQ(publish("{name: billing}").at(0).code, "USER_SECRET_NOT_WRITTEN");
    EXPECT_FALSE(server_.object("secrets/demo-user-billing").isMember("data"));
}

TEST_F(ReleaseObjects, ASecretIsDeliveredOnlyWithItsOwnersConsent) {
    constexpr const char* kTarget = "default kafka billing\n";
    store_password();
    EXPECT_EQ(publish("{name: billing}", kTarget).at(0).outlook, Notice::Outlook::none);
    const auto offer = [&](const char* cluster, const char* user) {
        Json::Value secret;
        secret["metadata"]["annotations"]["ballast.dev/cluster"] = cluster;
        secret["metadata"]["annotations"]["ballast.dev/user"] = user;
        server_.put("secrets/kafka", secret);
        return publish("{name: billing}", kTarget).size();
    };
    EXPECT_EQ(offer("other/demo", "billing") + offer("default/demo", "shop"), 2U);
    EXPECT_FALSE(server_.object("secrets/kafka").isMember("data"));
    EXPECT_EQ(offer("default/demo", "billing"), 0U);
    EXPECT_EQ(server_.secret("kafka", "password"), "hunter2");
    std::filesystem::remove_all(root_.path() / "users/billing");
    EXPECT_THAT(publish("{name: billing, delete: true}", kTarget), IsEmpty());
    EXPECT_FALSE(server_.object("secrets/kafka").isMember("data"));
    EXPECT_THAT(server_.ids("secrets"), ElementsAre("secrets/kafka"));
}

TEST_F(ReleaseObjects, ASecretFitsTheListenersOwnCertificateAlsoWhileThatChanges) {
    const auto with_certificate = [&](const std::string& name) {
        std::filesystem::create_directories(root_.path() / name);
        EXPECT_TRUE(write_file_durably(root_.path() / name / "ca.crt", name + "\n"));
        auto files = with_brokers(2);
        files.document.name = "demo";
        files.document.declared.users = {{.name = "billing"}};
        files.document.kafka.listeners = {{.name = "out",
                                           .port = 9094,
                                           .type = "clusterip",
                                           .advertised = "b{id}:443",
                                           .tls = true,
                                           .authentication = "plain",
                                           .certificates = root_.path() / name}};
        return files;
    };
    store_password();
    const auto before = with_certificate("first");
    const auto after = with_certificate("second");
    const auto ca_with = [&](const ClusterFiles& present, const ClusterFiles& chart) {
        EXPECT_THAT(publish({present, chart.document}), IsEmpty());
        return server_.secret("demo-user-billing", "ca.crt");
    };
    EXPECT_EQ(ca_with(before, before), "first\n");
    EXPECT_EQ(server_.secret("demo-user-billing", "bootstrap.servers"), "b0:443,b1:443");
    std::filesystem::remove_all(root_.path() / "first");
    EXPECT_EQ(ca_with(before, after), "first\nsecond\n");
    EXPECT_EQ(ca_with(before, after), "first\nsecond\n");
    EXPECT_EQ(ca_with(after, after), "second\n");
}

TEST_F(ReleaseObjects, FluxIsToldNotToPruneWhatAnEarlierReleaseHasMarked) {
    auto service = ballast::test::chart_object("kafka");
    service["metadata"]["annotations"]["ballast.dev/in-use"] = "true";
    server_.put("services/demo-kafka-out-0", service);
    keep(with_brokers(1), nullptr);
    EXPECT_THAT(to_json(server_.object("services/demo-kafka-out-0")),
                HasSubstr(R"("kustomize.toolkit.fluxcd.io/prune":"disabled")"));
}

TEST_F(ReleaseObjects, LeftoversAreDeletedOnlyAfterHelmHasUninstalledTheCluster) {
    auto object = ballast::test::chart_object("kafka");
    server_.put("statefulsets/rendered", object);
    object["metadata"]["annotations"]["meta.helm.sh/release-name"] = "other";
    server_.put("services/of-another-release", object);
    object["metadata"]["annotations"]["meta.helm.sh/release-name"] = "demo";
    for (const auto* id : {"statefulsets/pool", "services/out", "persistentvolumeclaims/data"}) {
        server_.put(id, object);
    }
    object["metadata"]["labels"]["ballast.dev/outlives-release"] = "true";
    server_.put("services/kept", object);
    for (const auto* id : {"configmaps/demo", "services/demo-coordinator"}) {
        server_.put(id, {});
        EXPECT_FALSE(run_here(remove_leftovers(server_.api(), "demo", "demo")));
        server_.remove(id);
    }
    EXPECT_THAT(run_here(remove_leftovers(server_.api(), "demo", "demo")).value(),
                ElementsAre("statefulsets/pool", "services/out"));
}

TEST(FieldOwners, GoBackToTheChartWithoutTheReplicas) {
    const std::string helm =
        R"({"fieldsV1":{"f:metadata":{"f:labels":{"f:app.kubernetes.io/instance":{}}},)"
        R"("f:spec":{"f:serviceName":{}}},"manager":"helm","operation":"Apply"})";
    const std::string other = R"({"manager": "dns", "operation": "Apply"},)";
    const auto owned_by = [](const std::string& entries) {
        return parse_json(R"({"metadata": {"managedFields": [)" + entries + "]}}").value();
    };
    const auto written = [](const std::string& field) {
        return R"({"manager": "ballast-for-chart", "operation": "Update", "fieldsV1": {"f:spec": {")" +
               field + R"(": {}}}})";
    };
    const auto owners = [](const Json::Value& object) {
        return to_json(field_owners_patch(object)["metadata"]["managedFields"]);
    };
    EXPECT_TRUE(field_owners_patch(owned_by(helm)).isNull());
    EXPECT_THAT(owners(owned_by(other + helm + "," + written("f:template"))),
                HasSubstr(R"({"f:serviceName":{},"f:template":{}}},"manager":"helm")"));
    for (const auto& since : {std::string(), helm + ","}) {
        auto restored = owned_by(since + written("f:replicas"));
        record_field_owners(owned_by(helm), restored);
        EXPECT_EQ(owners(restored), "[" + helm + "]");
    }
}

TEST(ClaimLabels, AreAddedOnce) {
    Json::Value set;
    EXPECT_TRUE(label_patch(set, {}).isNull());
    set["metadata"]["annotations"]["ballast.dev/claim-labels"] = R"({"backup": "daily"})";
    const auto patch = label_patch(set, {});
    EXPECT_EQ(to_json(patch), R"({"metadata":{"labels":{"backup":"daily"}}})");
    EXPECT_TRUE(label_patch(set, patch).isNull());
}

TEST(UserSecretName, DiffersForUsersThatKubernetesWouldSpellAlike) {
    EXPECT_EQ(user_secret_name("demo", "a-b"), "demo-user-a-b");
    EXPECT_NE(user_secret_name("demo", "a_b"), user_secret_name("demo", "A.b"));
    EXPECT_NE(user_secret_name("demo", "credentials"), "demo-user-credentials");
}

}  // namespace
}  // namespace ballast::coordinator
