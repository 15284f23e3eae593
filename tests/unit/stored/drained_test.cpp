// The files in drained/ come from a cluster with a drained broker, and from an attached cluster.
#include <gtest/gtest.h>
#include <variant>
#include "common/base/files.hpp"
#include "coordinator/admin/tokens/named_tokens.hpp"
#include "coordinator/operations/drains/draining.hpp"
#include "coordinator/platform/attached/attachment.hpp"
#include "coordinator/platform/attached/node_restart.hpp"
#include "coordinator/store/sqlite_journal.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/plan/clusters.hpp"

namespace ballast::coordinator {
namespace {

TEST(StoredDrain, KeepsTheOriginalReplicaOrder) {
    const ballast::test::TemporaryFolder temporary;
    const auto file = temporary.path() / "operations.db";
    std::filesystem::copy_file(BALLAST_DRAINED "/operations.db", file);
    const auto drain = open_journal(file).value()->load().value().operations.back();
    EXPECT_EQ(drain.work.kind, OperationKind::drain);
    EXPECT_EQ(drain.state, OperationState::paused);
    EXPECT_EQ(drain.handover.reordered.size(), 40U);

    OperationBook book({drain});
    EXPECT_EQ(drained_brokers(book).size(), 1U);
    EXPECT_EQ(book.active(), nullptr);
    ASSERT_TRUE(book.steer(drain.id, OperationEvent::resume, "test", {}));
    const auto& entry = drain.handover.reordered.front();
    test::TopicOf topic{entry.topic, 1, {}};
    topic.partitions.resize(static_cast<std::size_t>(entry.partition) + 1, {entry.to, entry.to});
    const auto view = test::quorum_of(4, 3, {topic});
    DrainWatch watch;
    EXPECT_EQ(std::get<ReorderOrder>(
                  tend_drains(book, watch, {.view = view, .now = view.now}, true).orders.at(0))
                  .moves.at(0)
                  .to,
              entry.from);
}

TEST(StoredAttachment, KeepsItsCommandAndAFailedRestart) {
    EXPECT_EQ(read_attachment({BALLAST_DRAINED}).value().restart_command,
              (std::vector<std::string>{"false", "{host}"}));
    const auto text = read_file(BALLAST_DRAINED "/coordinator/restart-kafka-0.json").value();
    EXPECT_EQ(parse_restart(text).value().failure, "the restart command exited with status 1");
}

TEST(StoredToken, ReadsRecordsOnlyIfItWasGivenThatRight) {
    EXPECT_TRUE(read_named_tokens({BALLAST_DRAINED}).value().at(0).reads_records);
    EXPECT_FALSE(read_named_tokens({BALLAST_OWNED}).value().at(0).reads_records);
}

}  // namespace

}  // namespace ballast::coordinator
