// The objects in stored/owned/ come from a real Kubernetes, while an operation that the HTTP API
// had started was stopping two controllers. Their formats are those of commit da3f13af.
#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "coordinator/platform/kubernetes/birth_mark.hpp"
#include "coordinator/platform/kubernetes/cluster_secrets.hpp"
#include "coordinator/platform/kubernetes/config_map_journal.hpp"
#include "coordinator/reconcile/reconcile.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/platform/fake_kubernetes.hpp"

namespace ballast::coordinator {
namespace {

Json::Value stored_object(const std::string& name) {
    const auto file = std::filesystem::path(BALLAST_OWNED) / (name + ".json");
    return parse_json(read_file(file).value()).value();
}

TEST(StoredObjects, TheMarkHasTheStoppedNodesAndTheOperatorsNumber) {
    const auto mark = read_birth_mark(stored_object("demo-born")).value();
    EXPECT_EQ(mark.files.document.controllers.replicas, 3);
    EXPECT_EQ(pods_of(mark, Role::controller), 1);
    EXPECT_EQ(mark.overridden, (std::map<Role, int>{{Role::controller, 1}}));
}

TEST(StoredObjects, TheJournalHasOnlyStagesThatThisVersionKnows) {
    ballast::test::FakeKubernetes server;
    server.put("configmaps/demo-operations", stored_object("demo-operations"));
    std::atomic<bool> is_replaced = false;
    const auto kept = make_config_map_journal(server.api(), "demo", is_replaced)->load().value();
    std::vector<std::string> unfinished;
    ASSERT_EQ(kept.operations.size(), 11U);
    for (const auto& operation : kept.operations) {
        if (!operation.staged) {
            continue;
        }
        const auto planned = plan_stages(operation.work.kind, operation.staged->goal);
        for (const auto& stage : operation.staged->stages) {
            EXPECT_NE(planned.find(stage.name), nullptr) << operation.id << " " << stage.name;
        }
        if (!is_over(operation.state)) {
            unfinished.push_back(operation.id + " " + operation.staged->current()->name);
        }
    }
    EXPECT_THAT(unfinished, ::testing::ElementsAre("scale-10 stop"));
}

TEST(StoredObjects, TheSecretHasTheUsersPassword) {
    ballast::test::FakeKubernetes server;
    server.put("secrets/demo-user-credentials", stored_object("demo-user-credentials"));
    const ballast::test::TemporaryFolder root;
    const auto nodes = read_birth_mark(stored_object("demo-born")).value().files.nodes;
    ASSERT_TRUE(SecretStore({root.path()}).synchronize(server.api(), nodes));
    EXPECT_THAT(read_file(root.path() / "users/billing/password").value(),
                ::testing::StartsWith("3128c8a4"));
}

}  // namespace
}  // namespace ballast::coordinator
