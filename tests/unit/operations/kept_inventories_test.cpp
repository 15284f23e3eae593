#include "coordinator/store/kept_inventories.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"

namespace ballast::coordinator {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(KeptInventories, KeepThoseOfTheLastOperations) {
    const ::ballast::test::TemporaryFolder folder;
    KeptInventories kept(folder.path() / "inventories");
    for (int number = 1; number <= 21; ++number) {
        ASSERT_TRUE(kept.keep("roll-" + std::to_string(number), std::to_string(number)));
    }
    EXPECT_EQ(kept.read("roll-21"), "21");
    EXPECT_EQ(kept.read("roll-2"), "2");
    EXPECT_THAT(kept.read("roll-1").error().message, HasSubstr("only for the last 20"));
}

TEST(KeptInventories, AreWholeOrNotThereAfterACrash) {
    int steps = 0;
    for (bool crashed = true; crashed; ++steps) {
        const ::ballast::test::TemporaryFolder folder;
        ::ballast::test::CrashingCalls calls(steps);
        (void)KeptInventories(folder.path(), calls).keep("apply-1", "all of it");
        crashed = calls.crashed();
        const auto read = KeptInventories(folder.path()).read("apply-1");
        EXPECT_TRUE(!read || *read == "all of it") << steps;
    }
    EXPECT_GT(steps, 3);
}

TEST(KeptInventories, GoByNumberWhateverTheKind) {
    EXPECT_THAT(beyond_newest({"roll-9", "agent-upgrade-10", "apply-11", "roll-2"}, 2),
                ElementsAre("roll-9", "roll-2"));
    EXPECT_THAT(beyond_newest({"roll-9"}, 2), ::testing::IsEmpty());
}

}  // namespace
}  // namespace ballast::coordinator
