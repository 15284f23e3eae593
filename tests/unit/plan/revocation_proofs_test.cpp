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
    const auto found = find_unenforced(brokers, "new", {});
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

TEST(RevocationProofs, ABrokerWithTheListCountsOnlyAfterItHasAppliedTheMetadata) {
    const std::vector<RevocationProof> brokers{
        {.node = "cut-off", .answers = true, .held = "new", .may_serve = true},
        {.node = "starting", .answers = true, .held = "new"}};
    MetadataProgress metadata;
    const auto left_after = [&](std::int64_t offset, bool has_next = true) {
        metadata.note("cut-off", offset, has_next);
        return find_unenforced(brokers, "new", metadata).size();
    };
    EXPECT_EQ(left_after(5, false), 1U) << "the quorum has not said where the change is";
    metadata.mark = 100;
    EXPECT_EQ(left_after(99), 1U);
    EXPECT_EQ(left_after(120), 1U) << "it may still be applying this image";
    EXPECT_EQ(left_after(120), 1U);
    EXPECT_EQ(left_after(121), 0U);
    metadata = {.mark = 100};
    EXPECT_EQ(left_after(100, false), 0U);
}

TEST(RevocationProofs, ABrokerThatNobodyReachesMayStillServe) {
    RevocationProof cut_off{.node = "cut-off", .is_registered = false, .may_serve = true};
    const MetadataProgress applied{.applied = {"cut-off"}};
    EXPECT_EQ(find_unenforced({cut_off}, "new", applied).size(), 1U);
    cut_off.held = "new";
    EXPECT_EQ(find_unenforced({cut_off}, "new", {}).size(), 1U);
    EXPECT_EQ(find_unenforced({cut_off}, "new", applied).size(), 0U);
}

TEST(RevocationProofs, TheClockIsWrongIfHalfOfTheAgentsDisagree) {
    const WallTime now{std::chrono::days{20'000}};
    const auto near = now + std::chrono::seconds{50};
    const auto far = now - std::chrono::hours{1};
    EXPECT_FALSE(wrong_clock_notice(now, {}));
    EXPECT_FALSE(wrong_clock_notice(now, {near, near, far}));
    EXPECT_TRUE(wrong_clock_notice(now, {near, far}).value().message.contains("60 min ahead"));
    EXPECT_TRUE(wrong_clock_notice(far, {now}).value().message.contains("60 min behind"));
}

TEST(RevocationProofs, TheWarningComesWellBeforeTheListIsFull) {
    EXPECT_FALSE(filling_list_notice(3999));
    EXPECT_TRUE(filling_list_notice(4000).value().degrades);
}

}  // namespace
}  // namespace ballast
