// The coordinator of commit 40fcb976 (0.5.0) wrote the objects in stored/strict/kubernetes/, in a
// real Kubernetes. Its cluster had the default security. It deleted the user ann, changed a setting
// with Helm, and paused a roll after the first node.
#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/declared/applied_record.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"
#include "coordinator/platform/kubernetes/cluster_secrets.hpp"
#include "coordinator/platform/kubernetes/config_map_events.hpp"
#include "coordinator/platform/kubernetes/config_map_inventories.hpp"
#include "coordinator/platform/kubernetes/config_map_journal.hpp"
#include "coordinator/platform/kubernetes/config_map_migration.hpp"
#include "coordinator/state/revocation_file.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

class StrictObjects : public testing::Test {
  protected:
    StrictObjects() {
        for (const auto& file : std::filesystem::directory_iterator(BALLAST_STRICT)) {
            const auto object = parse_json(read_file(file).value()).value();
            const auto name = file.path().stem().string();
            server_.put((object["kind"] == "Secret" ? "secrets/" : "configmaps/") + name, object);
            data_[name] = object["data"];
        }
    }

    BirthMark mark() { return read_birth_mark(server_.object("configmaps/demo-born")).value(); }

    ballast::test::FakeKubernetes server_;
    ballast::test::TemporaryFolder root_;
    std::map<std::string, Json::Value> data_;
};

TEST_F(StrictObjects, TheMarkKeepsItsTextAndTheSameValuesChangeNothing) {
    ASSERT_TRUE(migrate_config_maps(server_.api(), "demo"));
    for (const std::string name : {"demo-born", "demo-operations", "demo-inventories"}) {
        EXPECT_EQ(server_.object("configmaps/" + name)["data"], data_[name]) << name;
    }
    const auto accepted = mark().files;
    EXPECT_EQ(accepted.document.mode, document::SecurityMode::strict);
    EXPECT_EQ(to_data(accepted)["cluster.yaml"], data_["demo-born"]["cluster.yaml"]);
    const auto values =
        parse_cluster_files(data_["demo"]["cluster.yaml"].asString(),
                            data_["demo"]["nodes.json"].asString(), "demo", "demo", &accepted);
    EXPECT_EQ(document::revision(values.value().document), document::revision(accepted.document));
}

TEST_F(StrictObjects, TheRollStaysPausedAndItsExportIsRead) {
    const auto api = server_.api();
    std::atomic<bool> is_replaced = false;
    const auto kept = make_config_map_journal(api, "demo", is_replaced)->load().value();
    ASSERT_EQ(kept.operations.size(), 2U);
    EXPECT_EQ(kept.operations[1].state, OperationState::paused);
    const auto exported = parse_inventory(kept_inventory(api, "demo", "roll-2").value());
    EXPECT_EQ(exported.value().topics.at("orders").partitions, 3);
    const auto applied = read_config_map_record(api, "demo", Record::applied_declarations).value();
    EXPECT_EQ(record_text(parse_applied_record(applied).value()), applied);
}

TEST_F(StrictObjects, ANewPodGetsTheRevocationsPasswordsAndEvents) {
    const ClusterFolder folder{root_.path()};
    const auto password = server_.secret("demo-user-credentials", "admin_password");
    ASSERT_TRUE(SecretStore(folder).synchronize(server_.api(), mark().files.nodes));
    EXPECT_THAT(read_revocations(folder), testing::ElementsAre(testing::Key("ann")));
    EXPECT_EQ(read_file(folder.root / "users/admin/password").value(), password);

    const auto events = folder.root / "events";
    ASSERT_TRUE(make_folders(events));
    ASSERT_TRUE(ConfigMapEvents(server_.api(), "demo", events).synchronize());
    EXPECT_EQ(read_file(*std::filesystem::directory_iterator(events)).value(),
              data_["demo-events"]["events.log"].asString());
}

}  // namespace
}  // namespace ballast::coordinator
