// The programs of commit ab3e404b (0.3.0) wrote the files in maintained/, on three joined hosts.
// That cluster switched tls.replication on, revoked two ACLs and confirmed the return of one. It
// finished the maintenance of host b. All of its processes were killed once host c could be
// switched off.
#include <gmock/gmock.h>

#include "agent/node/accepted_document.hpp"
#include "agent/node/journal.hpp"
#include "common/agent_api/stop_purpose.hpp"
#include "common/document/brokers_listeners.hpp"
#include "common/document/listener_pairs.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/operations/drains/draining.hpp"
#include "coordinator/plan/changes/document_change.hpp"
#include "coordinator/plan/changes/document_steps.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

class StoredMaintenance : public testing::Test {
  protected:
    StoredMaintenance() {
        std::filesystem::copy(BALLAST_MAINTAINED, folder_.root,
                              std::filesystem::copy_options::recursive);
    }

    ballast::test::TemporaryFolder temporary_;
    ClusterFolder folder_{temporary_.path() / "machines"};
};

TEST_F(StoredMaintenance, TheConfigurationKeepsItsTextAndRevision) {
    const auto configuration = read_cluster_document(folder_).value();
    EXPECT_EQ(configuration.stop_slow_broker_after, "5s");
    EXPECT_EQ(configuration.kill_slow_broker_after, "5m");
    EXPECT_EQ(configuration.security.controller_port, 9087);
    EXPECT_EQ(storable_text(configuration).value(), read_file(folder_.document()).value());
    EXPECT_EQ(document::revision(configuration), "9a131d259a3d");
    EXPECT_EQ(document::revision(agent::load_accepted(folder_.node("kafka-2")).value()),
              "9a131d259a3d");
    EXPECT_EQ(read_revisions(folder_).value().size(), 4U);
}

TEST_F(StoredMaintenance, TheIgnoredListenerSettingTakesEffectOnlyWithAnApply) {
    const auto present = read_cluster_document(folder_).value();
    const std::string key = "listener.name.replication2.ssl.enabled.protocols";
    EXPECT_FALSE(with_shared_listener_settings(present).config.contains(key));
    EXPECT_EQ(document::revision(with_meetings_kept(present, present)), "9a131d259a3d");
    EXPECT_EQ(document::revision(at_rest(present, present)), "9a131d259a3d")
        << "as Helm's values are read";
    auto applied = present;
    applied.security.shares_listener_settings = true;
    EXPECT_TRUE(at_rest(applied, present).security.shares_listener_settings);
    EXPECT_EQ(with_shared_listener_settings(applied).config.at(key), "TLSv1.3");
    const auto change = compare_documents(present, applied, test::quorum_of(3, 3, {}));
    EXPECT_EQ(change.nodes.size(), 3U);
    EXPECT_THAT(change.refused, testing::IsEmpty());
    EXPECT_THAT(change.warnings, testing::ElementsAre(testing::HasSubstr("have had no effect")));
}

TEST_F(StoredMaintenance, TheDeclarationsBelongToTheirRecord) {
    const auto declared = read_declarations(folder_).value();
    EXPECT_THAT(declared.confirm_access, testing::ElementsAre("access@0941d528cb"));
    const auto text =
        read_file(folder_.coordinator().root / "inventories/applied-declarations.json");
    const auto record = parse_applied_record(text.value()).value();
    EXPECT_EQ(record.digest, digest_of(declared));
    EXPECT_EQ(record_text(record), text);
}

TEST_F(StoredMaintenance, TheMaintenanceStillHoldsItsHost) {
    const auto journal = open_journal(folder_.coordinator().root / "operations.db");
    const OperationBook book(journal.value()->load().value().operations);
    ASSERT_EQ(book.all().size(), 5U);
    EXPECT_EQ(book.all().at(1).state, OperationState::done);
    const auto& maintenance = book.all().at(3);
    EXPECT_EQ(maintenance.id, "maintenance-4");
    EXPECT_EQ(maintenance.state, OperationState::running);
    EXPECT_THAT(maintenance.staged->goal.nodes, testing::ElementsAre("kafka-2"));
    EXPECT_EQ(drained_brokers(book).size(), 1U);
    const auto intent = agent::load_journal(folder_.node("kafka-2").journal()).value().intent;
    EXPECT_FALSE(intent.run);
    EXPECT_EQ(intent.stopped_for, agent_api::for_maintenance("c"));
}

}  // namespace
}  // namespace ballast::coordinator
