// How the conditions go together before a start.
#include "agent/recovery/conditions.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/base/units.hpp"
#include "tests/unit/recovery/facts.hpp"

namespace ballast::agent {
namespace {

using ::testing::HasSubstr;

// Its data cannot be used, and the others have a quorum.
StartFacts to_be_copied(const std::string& last_end_code) {
    auto facts = test::zookeeper_with_data();
    test::let_others_serve(facts);
    facts.last_end_code = last_end_code;
    facts.java_major = 17;
    facts.needed_free_bytes = 1024 * kMebi;
    facts.floor_bytes = 64 * kMebi;
    facts.zookeeper.largest_snapshot = 200 * kMebi;
    facts.zookeeper.largest_log = 64 * kMebi;
    facts.dirs.front().free_bytes = (1024 + 264) * kMebi;
    return facts;
}

class DataIsMovedAside : public ::testing::TestWithParam<std::string> {};

TEST_P(DataIsMovedAside, WhereNothingElseHoldsTheStart) {
    const auto verdict = decide_start(to_be_copied(GetParam()));
    ASSERT_TRUE(verdict);
    ASSERT_TRUE(verdict->action);
    EXPECT_EQ(std::get<MoveAside>(*verdict->action).path, "/data/version-2");
}

TEST_P(DataIsMovedAside, AfterAllElseThatHoldsTheStart) {
    struct Row {
        std::string code;
        void (*spoil)(StartFacts&);
    };
    const std::vector<Row> rows{
        {"DISK_FULL", [](StartFacts& facts) { facts.dirs.front().free_bytes = 0; }},
        {"DIRECTORY_NOT_WRITABLE",
         [](StartFacts& facts) { facts.dirs.front().write_error = "Read-only file system"; }},
        {"WRONG_JAVA", [](StartFacts& facts) { facts.java_major = 8; }},
        {"HEAP_ABOVE_LIMIT",
         [](StartFacts& facts) {
             facts.heap_bytes = 1000 * kMebi;
             facts.memory_limit = 512 * kMebi;
         }},
        {"PORT_TAKEN",
         [](StartFacts& facts) {
             facts.taken_ports = {{.address = "127.10.1.1", .port = 2181, .purpose = "clients"}};
         }},
        {"MYID_MISMATCH", [](StartFacts& facts) { facts.zookeeper.myid = "3"; }},
    };
    for (const auto& row : rows) {
        auto facts = to_be_copied(GetParam());
        row.spoil(facts);
        const auto verdict = decide_start(facts);
        ASSERT_TRUE(verdict) << row.code;
        EXPECT_EQ(verdict->finding.code, row.code);
        EXPECT_FALSE(verdict->action) << row.code;
    }
}

TEST_P(DataIsMovedAside, WithRoomForASecondCopy) {
    auto facts = to_be_copied(GetParam());
    --facts.dirs.front().free_bytes;
    const auto verdict = decide_start(facts);
    ASSERT_TRUE(verdict);
    EXPECT_EQ(verdict->step, StartStep::hold);
    EXPECT_GT(verdict->look_again, std::chrono::seconds{0});
    EXPECT_EQ(verdict->finding.code, GetParam());
    EXPECT_THAT(verdict->finding.reason, HasSubstr("not enough space for a second copy"));
    facts.dirs.front().free_bytes = -1;
    EXPECT_EQ(decide_start(facts)->step, StartStep::act) << "unknown";
}

INSTANTIATE_TEST_SUITE_P(Each, DataIsMovedAside,
                         ::testing::Values("ZOOKEEPER_DATA_CORRUPT", "ZOOKEEPER_EPOCH_MISMATCH"),
                         [](const auto& row) { return row.param; });

}  // namespace
}  // namespace ballast::agent
