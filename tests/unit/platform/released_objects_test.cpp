// The coordinator of commit ab3e404b (0.3.0) wrote the objects in stored/charted/, in a real
// Kubernetes, while an upgrade added the pool `old` with one broker.
#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/net/run_here.hpp"
#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"
#include "coordinator/platform/kubernetes/cluster_secrets.hpp"
#include "coordinator/platform/kubernetes/config_map_inventories.hpp"
#include "coordinator/platform/kubernetes/config_map_journal.hpp"
#include "coordinator/platform/kubernetes/config_map_migration.hpp"
#include "coordinator/platform/kubernetes/new_objects.hpp"
#include "coordinator/platform/kubernetes/pod_keeper.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

class ReleasedObjects : public testing::Test {
  protected:
    Json::Value put(const std::string& resource, const std::string& name) {
        const auto file = std::filesystem::path(BALLAST_CHARTED) / (name + ".json");
        auto object = parse_json(read_file(file).value()).value();
        server_.put(resource + "/" + name, object);
        return object;
    }

    ballast::test::FakeKubernetes server_;
    BirthMark mark_ = read_birth_mark(put("configmaps", "demo-born")).value();
};

TEST_F(ReleasedObjects, TheMarkHasThePoolAndTheOldestKafka) {
    EXPECT_EQ(pods_of(mark_, {Role::kafka, "old"}), 1);
    EXPECT_EQ(mark_.claims.size(), 4U);
    EXPECT_EQ(mark_.oldest_kafka, "4.4");
}

TEST_F(ReleasedObjects, TheCopiesRestoreThePoolAndItsService) {
    put("services", "demo-coordinator");
    put("configmaps", "demo-new-objects");
    const std::map<std::string, Json::Value> pods;
    EXPECT_THAT(
        run_here(guard_new_objects(server_.api(), {mark_.files, pods, {}})).value(),
        testing::ElementsAre("statefulsets/demo-kafka-old", "services/demo-kafka-external-10"));
    EXPECT_EQ(server_.object("statefulsets/demo-kafka-old")["spec"]["replicas"], 1);
}

// Annotations that come with the creation belong to nobody once Helm has its fields back.
TEST_F(ReleasedObjects, ARestoredServiceIsMarkedInARequestOfItsOwn) {
    const std::string service = "services/demo-kafka-external-10";
    put("services", "demo-coordinator");
    put("configmaps", "demo-new-objects");
    Json::Value created;
    server_.before = [&](const std::string& call) {
        if (call == "patch " + service) {
            created = server_.object(service)["metadata"]["annotations"];
        }
        return std::nullopt;
    };
    const std::map<std::string, Json::Value> pods;
    ASSERT_TRUE(run_here(guard_new_objects(server_.api(), {mark_.files, pods, {}})));
    const auto marked = server_.object(service)["metadata"]["annotations"];
    EXPECT_EQ(marked["ballast.dev/in-use"], "true");
    EXPECT_EQ(marked["kustomize.toolkit.fluxcd.io/prune"], "disabled");
    EXPECT_THAT(created.getMemberNames(), testing::ElementsAre("meta.helm.sh/release-name",
                                                               "meta.helm.sh/release-namespace"));
}

TEST_F(ReleasedObjects, TheJournalExportAndDeclarationsAreRead) {
    put("configmaps", "demo-operations");
    put("configmaps", "demo-inventories");
    const auto api = server_.api();
    std::atomic<bool> is_replaced = false;
    EXPECT_EQ(make_config_map_journal(api, "demo", is_replaced)->load().value().operations.size(),
              2U);
    const auto exported = parse_inventory(kept_inventory(api, "demo", "rebalance-2").value());
    EXPECT_EQ(exported.value().topics.at("orders").partitions, 3);
    const auto applied = read_config_map_record(api, "demo", Record::applied_declarations);
    EXPECT_TRUE(parse_applied_record(applied.value()).value().objects.topics.contains("orders"));
}

TEST_F(ReleasedObjects, TheMigrationLeavesTheirDataAlone) {
    std::map<std::string, Json::Value> before;
    for (const auto* const name : {"demo-born", "demo-operations", "demo-inventories"}) {
        before[name] = put("configmaps", name)["data"];
    }
    ASSERT_TRUE(migrate_config_maps(server_.api(), "demo"));
    for (const auto& [name, data] : before) {
        EXPECT_EQ(server_.object("configmaps/" + name)["data"], data) << name;
    }
}

// The same objects get what still earlier releases left: no annotations, readable secrets, and the
// record of 0.2.0.
TEST_F(ReleasedObjects, TheMigrationCompletesAfterACrashAtEachWrite) {
    const std::string secret = "my.password: hunter2";
    const auto put_earlier = [&](const std::string& name, const char* key,
                                 const std::function<std::string(std::string)>& edit) {
        auto object = put("configmaps", name);
        object["metadata"].removeMember("annotations");
        object["data"][key] = edit(object["data"][key].asString());
        server_.put("configmaps/" + name, object);
    };
    int writes = 0;
    for (bool has_crashed = true; has_crashed; ++writes) {
        put("secrets", "demo-nodes");
        put_earlier("demo-born", "cluster.yaml", [&](std::string text) {
            return text.insert(text.find("offsets.topic.num.partitions"), secret + "\n    ");
        });
        put_earlier("demo-operations", "operation-2", [&](const std::string& text) {
            auto operation = parse_json(text).value();
            operation["document"]["revision"] = operation["document"]["before"] = "abc";
            operation["document"]["text"] =
                "apiVersion: ballast/v1\nname: demo\nkafka: {config: {" + secret + "}}\n";
            return to_json(operation);
        });
        put_earlier("demo-inventories", "applied-declarations", [](const std::string& /*text*/) {
            return read_file(std::filesystem::path(BALLAST_REVOKED) / kDeclarationsRecord).value();
        });
        std::atomic<int> left = writes;
        server_.before = [&](const std::string& call) {
            return call.starts_with("patch ") && left-- <= 0
                       ? std::optional(ballast::test::FakeKubernetes::status(500, "Down", "down"))
                       : std::nullopt;
        };
        const auto api = server_.api();
        has_crashed = !migrate_config_maps(api, "demo");
        left = 100;
        ASSERT_TRUE(migrate_config_maps(api, "demo")) << writes;
        server_.before = nullptr;

        for (const auto& id : server_.ids("configmaps")) {
            const auto object = server_.object(id).toStyledString();
            EXPECT_THAT(object, testing::Not(testing::HasSubstr("hunter2"))) << id;
            EXPECT_THAT(object, testing::HasSubstr("Prune=false")) << id;
        }
        auto mark = run_here(fetch_mark(api, "demo")).value().value();
        EXPECT_EQ(mark.files.document.kafka.config["my.password"], "hunter2");
        std::atomic<bool> is_replaced = false;
        const auto kept = make_config_map_journal(api, "demo", is_replaced)->load().value();
        EXPECT_THAT(kept.operations.at(1).work.document.text, testing::HasSubstr("hunter2"));
        const auto text = read_config_map_record(api, "demo", Record::applied_declarations).value();
        EXPECT_EQ(record_text(parse_applied_record(text).value()), text);
    }
    EXPECT_GT(writes, 6);
}

TEST_F(ReleasedObjects, TheSecretsKeepTheCaAndThePasswords) {
    for (const auto* const name : {"demo-ca", "demo-nodes", "demo-user-credentials"}) {
        put("secrets", name);
    }
    const std::map<std::string, std::string> files{
        {"pki/ca.key", server_.secret("demo-ca", "ca.key")},
        {"pki/replication.password", server_.secret("demo-nodes", "replication.password")},
        {"users/billing/password", server_.secret("demo-user-credentials", "billing_password")}};
    const ballast::test::TemporaryFolder root;
    ASSERT_TRUE(SecretStore({root.path()}).synchronize(server_.api(), mark_.files.nodes));
    for (const auto& [file, text] : files) {
        EXPECT_EQ(read_file(root.path() / file).value(), text) << file;
    }
}

}  // namespace
}  // namespace ballast::coordinator
