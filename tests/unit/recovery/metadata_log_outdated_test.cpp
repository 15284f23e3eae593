#include <gmock/gmock.h>

#include "agent/recovery/all_conditions.hpp"
#include "agent/recovery/conditions.hpp"
#include "tests/unit/recovery/facts.hpp"

namespace ballast::agent {
namespace {

TEST(MetadataLogOutdated, BlocksTheStartAndNamesTheReplacement) {
    auto facts = test::ended(Role::kafka, 1, "broker_outdated_voters.log");
    const auto verdict = explain_exit(facts);
    EXPECT_EQ(verdict.finding.code, "METADATA_LOG_OUTDATED");
    EXPECT_EQ(verdict.after, AfterExit::hold);
    EXPECT_THAT(verdict.finding.next_step, testing::HasSubstr("`ballast node replace kafka-0`"));
    facts.served = true;
    EXPECT_FALSE(kMetadataLogOutdated.after_exit(facts));
}

}  // namespace
}  // namespace ballast::agent
