// The files in upgraded/ are from an attached cluster with three dedicated controllers, after a
// roll, an upgrade to Kafka 4.4 and its finalization. Only the directory in attached.json was
// edited.
#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/attached/node_restart.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

TEST(StoredAttachment, KeepsBothCommandsAndTheControllers) {
    const ClusterFolder folder{BALLAST_STORED "/upgraded"};
    const auto attachment = read_attachment(folder).value();
    EXPECT_EQ(attachment.metrics_address, "0.0.0.0:9404");
    EXPECT_EQ(attachment.command_for("4.4.0").back(), "version=4.4.0");
    EXPECT_EQ(attachment.command_for("").front(), "ssh");
    EXPECT_EQ(std::ranges::count(read_nodes(folder).value(), Role::controller, &NodeIdentity::role),
              3);
    const auto text = read_file(folder.coordinator().root / "restart-controller-101.json").value();
    EXPECT_TRUE(parse_restart(text).value().has_left());
}

TEST(StoredAttachment, TellsAnUpgradeFromARoll) {
    const ballast::test::TemporaryFolder temporary;
    std::filesystem::copy(BALLAST_STORED "/upgraded/coordinator", temporary.path());
    const auto journal = open_journal(temporary.path() / "operations.db");
    const auto operations = journal.value()->load().value().operations;
    ASSERT_EQ(operations.size(), 3U);
    EXPECT_EQ(operations[0].work.options.kafka_version, "");
    EXPECT_EQ(operations[1].work.options.kafka_version, "4.4.0");
}

}  // namespace
}  // namespace ballast::coordinator
