// The files in probed/ are from a cluster of two brokers. The trial of message.max.bytes was
// repeated because of another job's errors, and then the canary was turned off.
#include <gmock/gmock.h>

#include "common/base/files.hpp"
#include "common/document/document.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

TEST(StoredCanaryKey, StaysOff) {
    const auto text = read_file(BALLAST_STORED "/probed/cluster.yaml").value();
    const auto configuration = document::read_accepted(text, "").value();
    EXPECT_FALSE(configuration.has_canary);
    EXPECT_EQ(to_yaml(configuration), text);
}

TEST(StoredTrial, RemembersThatItWasRepeated) {
    const ballast::test::TemporaryFolder temporary;
    std::filesystem::copy(BALLAST_STORED "/probed", temporary.path());
    const auto journal = open_journal(temporary.path() / "operations.db");
    const auto operations = journal.value()->load().value().operations;
    ASSERT_EQ(operations.size(), 2U);
    EXPECT_TRUE(operations[0].clients.is_repeated);
    EXPECT_FALSE(operations[1].clients.is_repeated);
}

}  // namespace
}  // namespace ballast::coordinator
