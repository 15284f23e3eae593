#include "coordinator/plan/health/revocation_proofs.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace ballast {
namespace {

TEST(RevocationProofs, AreMissingUnlessTheBrokerHasLoadedTheListOrIsDown) {
    const std::vector<RevocationProof> brokers{
        {.node = "proved", .answers = true, .held = "new"},
        {.node = "down", .is_registered = false},
        {.node = "silent", .held = "new"},
        {.node = "behind", .answers = true, .held = "old"},
        {.node = "lost", .answers = true, .held = ""},
        {.node = "unknown", .answers = true, .held = "new", .obstacle = "OF_A_LATER_RELEASE"},
        {.node = "unreported", .answers = true},
        {.node = "old-jvm", .answers = true, .held = "new", .obstacle = "NEEDS_RESTART"},
        {.node = "own", .answers = true, .held = "new", .obstacle = "OWN_BUILDER"},
        {.node = "cached", .answers = true, .held = "new", .obstacle = "CACHED_PRINCIPAL"}};
    const auto found = find_unenforced(brokers, "new");
    std::vector<std::string> passing;
    std::vector<std::string> lasting;
    for (const auto& broker : found) {
        (broker.may_pass ? passing : lasting).push_back(broker.node);
    }
    EXPECT_EQ(passing,
              (std::vector<std::string>{"silent", "behind", "lost", "unknown", "unreported"}));
    EXPECT_EQ(lasting, (std::vector<std::string>{"old-jvm", "own", "cached"}));

    const auto notices = unenforced_notices(found);
    EXPECT_EQ(notices.size(), 5U);
    for (const auto& notice : notices) {
        EXPECT_TRUE(notice.degrades);
        EXPECT_EQ(notice.outlook, coordinator::Notice::Outlook::none) << "Helm would wait or fail";
    }
}

}  // namespace
}  // namespace ballast
