// The programs of commit 40fcb976 (0.5.0) wrote the files in strict/, on the joined hosts a, b and
// c. That cluster had the default security. It rotated ann with --revoke, deleted bob, changed a
// setting, was backed up and stopped kafka-2. Then all of its processes were killed.
#include <gmock/gmock.h>

#include "agent/node/accepted_document.hpp"
#include "agent/node/journal.hpp"
#include "agent/node/next_document.hpp"
#include "common/base/json.hpp"
#include "common/document/listeners.hpp"
#include "common/document/security_mode.hpp"
#include "coordinator/admin/declared/declared_state.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/platform/hosts/joined_hosts.hpp"
#include "coordinator/platform/hosts/stored_state.hpp"
#include "coordinator/state/backup_file.hpp"
#include "coordinator/state/backup_schedule.hpp"
#include "coordinator/state/declarations_file.hpp"
#include "coordinator/state/newest_version.hpp"
#include "coordinator/state/revisions.hpp"
#include "coordinator/state/revocation_file.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

class StoredStrict : public testing::Test {
  protected:
    StoredStrict() {
        std::filesystem::copy(BALLAST_STORED "/strict", root_,
                              std::filesystem::copy_options::recursive);
    }

    std::string text_of(const char* file) const { return read_file(root_ / file).value(); }

    ballast::test::TemporaryFolder temporary_;
    std::filesystem::path root_ = temporary_.path() / "strict";
    ClusterFolder coordinator_{root_ / "a"};
    ClusterFolder host_{root_ / "c"};
};

TEST_F(StoredStrict, TheConfigurationKeepsItsTextRevisionAndSecurity) {
    const auto configuration = read_cluster_document(coordinator_).value();
    EXPECT_EQ(configuration.mode, document::SecurityMode::strict);
    EXPECT_TRUE(has_current_defaults(configuration));
    EXPECT_EQ(security_protocol(clients_listener(configuration.kafka)), "SASL_SSL");
    EXPECT_EQ(storable_text(configuration).value(), text_of("a/cluster.yaml"));
    EXPECT_EQ(document::revision(configuration), "b26fa2107f49");
    EXPECT_EQ(read_revisions(coordinator_).value().size(), 3U);
    EXPECT_EQ(newest_version(coordinator_), "0.5.0");
}

TEST_F(StoredStrict, TheCoordinatorAndTheNodesKeepTheRevocations) {
    const auto list = read_revocations(coordinator_);
    EXPECT_THAT(list, testing::ElementsAre(testing::Key("ann"), testing::Key("bob")));
    EXPECT_EQ(list.at("bob").certificates_until.time_since_epoch().count(), 1799532521);
    EXPECT_EQ(revocations_text(list), text_of("a/pki/revocations.txt"));
    EXPECT_EQ(parse_revocations(text_of("c/nodes/kafka-2/volume/state/revocations.txt")).value(),
              list);
}

TEST_F(StoredStrict, TheHostsKeepTheirRecords) {
    const auto hosts = read_joined_hosts(coordinator_).value();
    ASSERT_EQ(hosts.size(), 3U);
    EXPECT_EQ(hosts[1].rack, "r2");
    EXPECT_THAT(hosts[1].certificate, testing::StartsWith("-----BEGIN CERTIFICATE-----"));
    EXPECT_EQ(to_json(hosts[1]), text_of("a/hosts/b.json"));
    EXPECT_THAT(members_at(read_members(coordinator_).value(), hosts[2].address),
                testing::ElementsAre("kafka-2"));
    const auto done = parse_json(text_of("c/host-service/done.json")).value();
    EXPECT_EQ(requests_in(done, "done").value().at("kafka-2").state_id,
              hosts[2].requests.at("kafka-2").state_id);
}

TEST_F(StoredStrict, ANodeKeepsItsConfigurationsAndStaysStopped) {
    const auto node = host_.node("kafka-2");
    EXPECT_EQ(agent::load_accepted(node).value().mode, document::SecurityMode::strict);
    EXPECT_EQ(document::revision(agent::load_offer(node).value().document), "b26fa2107f49");
    EXPECT_EQ(read_node_states(host_).at("kafka-2").state.generation, 3);
    const auto intent = agent::load_journal(node.journal()).value().intent;
    EXPECT_FALSE(intent.run);
    EXPECT_EQ(intent.reason, "disk replaced");
}

TEST_F(StoredStrict, TheDeclarationsJournalTokenAndScheduleAreRead) {
    const auto text = text_of("a/coordinator/inventories/applied-declarations.json");
    const auto record = parse_applied_record(text).value();
    EXPECT_EQ(record.digest, digest_of(read_declarations(coordinator_).value()));
    EXPECT_EQ(record_text(record), text);
    const auto journal = open_journal(coordinator_.coordinator().root / "operations.db");
    EXPECT_EQ(journal.value()->load().value().operations.at(0).id, "settings-1");
    EXPECT_EQ(read_named_tokens(coordinator_).value().at(0).name, "alice");
    EXPECT_FALSE(read_backup_schedule(coordinator_).value().is_unencrypted());
}

TEST_F(StoredStrict, TheEncryptedBackupHasTheRevocationsAndTheHosts) {
    const auto backup = decode_backup(text_of("machines.backup"), "backup of release five").value();
    for (const std::string file : {"cluster.yaml", "pki/revocations.txt", "hosts/b.json"}) {
        EXPECT_EQ(backup.files.at(file), text_of(("a/" + file).c_str())) << file;
    }
    EXPECT_TRUE(backup.files.contains("users/ann/password"));
    EXPECT_FALSE(backup.files.contains("users/bob/password"));
}

}  // namespace
}  // namespace ballast::coordinator
