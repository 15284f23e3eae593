#include "coordinator/plan/changes/stale_revision.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ballast::coordinator {
namespace {

document::Document configured_with(std::map<std::string, std::string> config) {
    auto document = document::new_document("4.4.0");
    document.kafka.config = std::move(config);
    return document;
}

TEST(StaleRevision, AFileThatHasEveryNewerChangeOverwritesNothing) {
    const auto current = configured_with({{"num.io.threads", "16"}});
    EXPECT_THAT(overwritten_changes({configured_with({}), current}, current), testing::IsEmpty());
    EXPECT_THAT(
        overwritten_changes({configured_with({}), current},
                            configured_with({{"num.io.threads", "16"}, {"num.partitions", "3"}})),
        testing::IsEmpty());
}

TEST(StaleRevision, NamesTheChangesThatWouldBeUndoneOrReplaced) {
    const auto current = configured_with({{"num.io.threads", "16"}, {"num.partitions", "3"}});
    for (const auto& wanted :
         {configured_with({{"num.partitions", "3"}}),
          configured_with({{"num.io.threads", "32"}, {"num.partitions", "3"}})}) {
        EXPECT_THAT(overwritten_changes({configured_with({}), current}, wanted),
                    testing::ElementsAre("kafka.config.num.io.threads: (default) -> 16"));
    }
}

TEST(StaleRevision, ARollbackCountsAsANewerChange) {
    const auto base = configured_with({});
    const auto changed = configured_with({{"num.io.threads", "16"}});
    EXPECT_THAT(overwritten_changes({base, changed, base}, changed),
                testing::ElementsAre("kafka.config.num.io.threads: 16 -> (default)"));
    EXPECT_THAT(
        overwritten_changes({base, changed, base}, configured_with({{"num.partitions", "3"}})),
        testing::IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator
