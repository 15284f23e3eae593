#include "common/cluster/revocations.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace ballast {
namespace {

constexpr std::chrono::sys_seconds revoked_at(int seconds) {
    return std::chrono::sys_seconds{std::chrono::seconds{seconds}};
}

TEST(RevocationList, KeepsItsStoredFormAndNoticesEveryDamage) {
    const std::string stored =
        "ballast-revocations 1\n5000 4 9 CN=Doe\\, Jane\n7000 0 8640000000 alice\n"
        "sha256 484f272b7e1d7017c68c1bd68e54b9866a1ab1554b556bb9956d22163f728a80\n";
    Revocations list;
    ASSERT_TRUE(add_revocation(list, "alice", revoked_at(7), {}, kRevokedForGood));
    ASSERT_TRUE(
        add_revocation(list, "CN=Doe\\, Jane", revoked_at(5), revoked_at(4), revoked_at(9)));
    EXPECT_EQ(revocations_text(list), stored);
    EXPECT_EQ(parse_revocations(stored).value(), list);
    EXPECT_TRUE(parse_revocations(revocations_text({})).value().empty());
    for (std::size_t i = 0; i < stored.size(); ++i) {
        auto changed = stored;
        changed[i] ^= 1;
        EXPECT_FALSE(parse_revocations(changed)) << i;
        EXPECT_FALSE(parse_revocations(stored.substr(0, i))) << i;
    }
}

TEST(RevocationList, OnlyGrowsStrongerWhateverTheClocksSay) {
    Revocations old;
    ASSERT_TRUE(add_revocation(old, "alice", revoked_at(100), revoked_at(90), revoked_at(500)));
    auto list = old;
    ASSERT_TRUE(add_revocation(list, "alice", revoked_at(50), revoked_at(40), revoked_at(450)));
    EXPECT_EQ(list["alice"], (Revocation{100'001, revoked_at(90), revoked_at(500)}));
    EXPECT_FALSE(merge_revocations(list, old));
    EXPECT_TRUE(merge_revocations(old, list));
    EXPECT_EQ(old, list);

    EXPECT_FALSE(drop_expired_revocations(list, revoked_at(500)));
    EXPECT_TRUE(drop_expired_revocations(list, revoked_at(501)));
    EXPECT_TRUE(list.empty());
}

TEST(RevocationList, RefusesBallastsOwnNamesAndHasABound) {
    Revocations list;
    for (const auto* const name : {"", "a\nb", "\xff", "ballast-agent", "ballast-broker"}) {
        EXPECT_FALSE(add_revocation(list, name, {}, {}, {})) << name;
        EXPECT_FALSE(parse_revocations(revocations_text({{name, Revocation{}}}))) << name;
    }
    for (std::size_t i = 0; i < kMostRevocations; ++i) {
        ASSERT_TRUE(add_revocation(list, std::to_string(i), {}, {}, {}));
    }
    EXPECT_FALSE(add_revocation(list, "one-more", {}, {}, {}));
    EXPECT_TRUE(add_revocation(list, "7", {}, {}, {}));
}

}  // namespace
}  // namespace ballast
