// The programs of commit ab3e404b (0.3.0) wrote the files in joined/. Those in a/, b/ and operator/
// are from three hosts that were installed from bundles and then joined. Those in recovered/ are
// from a cluster on one host that recovered its quorum and was then stopped.
#include <gmock/gmock.h>

#include "agent/events/agent_deaths.hpp"
#include "agent/node/machine_rack.hpp"
#include "agent/node/metadata_volume.hpp"
#include "common/base/files.hpp"
#include "common/base/json.hpp"
#include "common/jvm_options/variables.hpp"
#include "coordinator/api/session_file.hpp"
#include "coordinator/cli/client/contexts.hpp"
#include "coordinator/host/client/clean_stop.hpp"
#include "coordinator/host/service/host_setup.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/platform/hosts/hosts_file.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/cluster_index.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

class StoredHosts : public testing::Test {
  protected:
    StoredHosts() {
        std::filesystem::copy(BALLAST_JOINED, root_, std::filesystem::copy_options::recursive);
    }

    ballast::test::TemporaryFolder temporary_;
    std::filesystem::path root_ = temporary_.path() / "joined";
};

TEST_F(StoredHosts, AHostKnowsItsNodesSoftwareAndFinishedRequests) {
    const auto home = root_ / "b";
    EXPECT_THAT(read_machine_record(home).value().nodes, testing::ElementsAre("kafka-1"));
    EXPECT_EQ(recorded_homes(home).kafka.filename(), "4.4.0");
    EXPECT_EQ(stored_document(home / kInstalledDocument).value().kafka.listeners.size(), 2U);
    const auto done = parse_json(read_file(HostServiceFiles(home).done()).value()).value();
    EXPECT_TRUE(requests_in(done, "done").value().contains("kafka-1"));
}

TEST_F(StoredHosts, ANodeKeepsItsVariablesRackAndAgentExits) {
    const NodeFolder node{root_ / "b/nodes/kafka-1"};
    EXPECT_EQ(load_variables(node.variables()).value().at("KAFKA_OPTS"), "-Dsite=north");
    const agent::AgentLife life(root_ / "agent.mark", node.state() / "agent_deaths.json");
    EXPECT_EQ(life.begin("init", {}).deaths.count, 1U);
    EXPECT_EQ(agent::load_machine_rack({BALLAST_CHARTED}).value().rack, "node");
}

TEST_F(StoredHosts, TheCoordinatorKeepsItsSessionsLastBackupAndExports) {
    const ClusterFolder folder{root_ / "a"};
    const auto sessions = folder.root / "coordinator/sessions.json";
    std::filesystem::permissions(sessions, std::filesystem::perms::owner_read);
    EXPECT_EQ(read_sessions(sessions).value().at(0).grant.name, "operator");
    EXPECT_EQ(read_written_backup(folder).size, 23785);
    const auto exported =
        parse_inventory(read_file(folder.root / "coordinator/inventories/roll-1.json").value());
    EXPECT_EQ(exported.value().topics.at("orders").config.at("retention.ms"), "900000000");
}

TEST_F(StoredHosts, AWorkstationKeepsItsClustersContextsAndHosts) {
    const auto data = root_ / "operator";
    EXPECT_THAT(cli::Contexts(data).list().value(),
                testing::ElementsAre(cli::Context{"prod", "demo", "kafka", ""}));
    EXPECT_EQ(read_hosts_file(read_file(data / "admin/hosts.yaml").value(), "").value().all.size(),
              3U);

    // The index has an absolute path, which must lead to the copy.
    auto index = parse_json(read_file(data / "index.json").value()).value();
    index["clusters"][0]["dir"] = (data / "admin").string();
    ASSERT_TRUE(write_file_durably(data / "index.json", to_json(index)));
    EXPECT_EQ(ClusterIndex(data).list().value().at(0).name, "machines");
}

TEST_F(StoredHosts, ARecoveryAndACleanStopAreRemembered) {
    const ClusterFolder folder{root_ / "recovered"};
    EXPECT_GT(agent::recorded_recovery(folder.node("kafka-0")).epoch, 0);
    EXPECT_THAT(clean_stop_of(folder), testing::StartsWith("2027-01-04T"));
    const auto journal = open_journal(folder.root / "coordinator/operations.db").value();
    EXPECT_EQ(journal->load().value().operations.at(0).id, "recover-quorum-1");
}

}  // namespace
}  // namespace ballast::coordinator
