// The programs of commit 487a5672 (0.4.0) wrote the files in switched/, on three joined hosts. That
// cluster switched tls.replication on, changed a dynamic setting, overrode a declared retention and
// was backed up. Its processes were killed while kafka-2 was stopped and a restart waited for it.
// Its configuration has a misspelled key and a request limit below its message limit.
#include <gmock/gmock.h>

#include "agent/node/accepted_document.hpp"
#include "agent/node/journal.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/inventory/inventory_json.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/backup_file.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

class StoredSwitch : public testing::Test {
  protected:
    StoredSwitch() {
        std::filesystem::copy(BALLAST_SWITCHED, folder_.root,
                              std::filesystem::copy_options::recursive);
    }

    std::string text_of(const char* file) const { return read_file(folder_.root / file).value(); }

    ballast::test::TemporaryFolder temporary_;
    ClusterFolder folder_{temporary_.path() / "machines"};
};

TEST_F(StoredSwitch, TheConfigurationKeepsItsTextAndRevision) {
    const auto configuration = read_cluster_document(folder_).value();
    EXPECT_TRUE(configuration.security.shares_listener_settings);
    EXPECT_EQ(configuration.kafka.config.at("log.retension.ms"), "1000");
    EXPECT_EQ(storable_text(configuration).value(), text_of("cluster.yaml"));
    EXPECT_EQ(document::revision(configuration), "4ccd867dfb41");
    EXPECT_EQ(read_revisions(folder_).value().size(), 5U);
    EXPECT_EQ(read_joined_hosts(folder_).value().size(), 3U);
}

TEST_F(StoredSwitch, ANodeKeepsItsConfigurationAndStaysStopped) {
    const auto node = folder_.node("kafka-2");
    EXPECT_TRUE(agent::load_accepted(node).value().security.shares_listener_settings);
    EXPECT_EQ(read_node_states(folder_).at("kafka-2").state.generation, 5);
    const auto intent = agent::load_journal(node.journal()).value().intent;
    EXPECT_FALSE(intent.run);
    EXPECT_EQ(intent.reason, "disk replaced");
}

TEST_F(StoredSwitch, TheDeclarationsKeepTheirGroupsAndOverride) {
    const auto text = text_of("coordinator/inventories/applied-declarations.json");
    const auto record = parse_applied_record(text).value();
    EXPECT_EQ(record.digest, digest_of(read_declarations(folder_).value()));
    EXPECT_EQ(record.objects.groups.at("workers").at("share.auto.offset.reset"), "earliest");
    EXPECT_TRUE(record.overrides.contains("topics/orders/retention.ms"));
    EXPECT_EQ(record_text(record), text);
    EXPECT_EQ(parse_inventory(text_of("export.json")).value().groups, record.objects.groups);
}

TEST_F(StoredSwitch, TheUnfinishedRestartKeepsWhatItWasAllowed) {
    const auto journal = open_journal(folder_.coordinator().root / "operations.db");
    const auto operations = journal.value()->load().value().operations;
    ASSERT_EQ(operations.size(), 3U);
    EXPECT_EQ(operations.back().id, "restart-3");
    EXPECT_EQ(operations.back().state, OperationState::running);
    EXPECT_TRUE(operations.back().work.options.policy.allow_unavailable);
}

TEST_F(StoredSwitch, TheEncryptedBackupOpens) {
    const auto backup = decode_backup(text_of("machines.backup"), "backup of release four").value();
    EXPECT_EQ(backup.files.at("cluster.yaml"), text_of("cluster.yaml"));
    EXPECT_THAT(backup.journal, testing::HasSubstr("settings-2"));
}

}  // namespace
}  // namespace ballast::coordinator
