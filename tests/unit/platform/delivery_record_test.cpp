#include "coordinator/platform/kubernetes/delivery_record.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace ballast::coordinator {
namespace {

class DeliveryRecord : public ::testing::Test {
  protected:
    static constexpr const char* kBoth = "team kafka billing\nshop kafka billing\n";
    static constexpr const char* kOnlyShop = "shop kafka billing\n";
    document::Declarations declared_{.users = {{.name = "billing"}}};
    std::string uid_ = "first";
    RevocationNumbers users_;
    DeliveryDecision last_;

    // Returns the namespaces that get the Secret.
    std::string apply(const char* deliveries) {
        last_ =
            decide_deliveries(last_.record, uid_, parse_deliveries(deliveries), declared_, users_);
        std::string namespaces;
        for (const auto& delivery : last_.allowed) {
            namespaces += delivery.name_space + ";";
        }
        return namespaces;
    }
    void follow_advice() {
        const auto advice = last_.refusal.value().next_step;
        const auto begin = advice.find('[') + 1;
        declared_.confirm_access = {advice.substr(begin, advice.find(']') - begin)};
    }
};

TEST_F(DeliveryRecord, ALostSecretReturnsOnlyWithAFreshCode) {
    EXPECT_EQ(apply(kBoth), "team;shop;");
    for (int round = 0; round < 2; ++round) {
        EXPECT_EQ(apply(kOnlyShop), "shop;");
        EXPECT_FALSE(last_.refusal);
        EXPECT_EQ(apply(kBoth), "shop;");
        EXPECT_EQ(apply("team another-name billing\nshop kafka billing\n"), "shop;");
        follow_advice();
        EXPECT_EQ(apply(kBoth), "team;shop;");
        EXPECT_FALSE(last_.refusal);
    }
    declared_.confirm_access.clear();
    EXPECT_EQ(apply(kBoth), "team;shop;");
}

TEST_F(DeliveryRecord, AWithdrawnSecretIsAFindingUntilItsUserIsRevokedOrGone) {
    for (const auto& after : {RevocationNumbers{{"billing", 8}}, RevocationNumbers{}}) {
        last_ = {};
        users_ = {{"billing", 7}};
        apply(kBoth);
        EXPECT_FALSE(last_.exposure);
        for (const auto* const deliveries : {kOnlyShop, kOnlyShop, kBoth}) {
            apply(deliveries);
            EXPECT_THAT(last_.exposure.value().message,
                        testing::EndsWith(": user billing in the namespace team"));
        }
        users_ = after;
        apply(kOnlyShop);
        EXPECT_FALSE(last_.exposure);
        users_ = {{"billing", 0}};  // The revocation has expired.
        apply(kOnlyShop);
        EXPECT_FALSE(last_.exposure);
    }
}

TEST_F(DeliveryRecord, AUsedCodeDoesNotCountForARestoredRecord) {
    apply(kBoth);
    apply(kOnlyShop);
    apply(kBoth);
    follow_advice();
    uid_ = "restored";
    EXPECT_EQ(apply(kBoth), "shop;");
}

TEST_F(DeliveryRecord, ANewUserOfTheSameNameInheritsNoDelivery) {
    last_.record = "shop billing 0 delivered\n";
    declared_.users.front().is_deleted = true;
    EXPECT_EQ(apply(kOnlyShop), "shop;");
    EXPECT_EQ(last_.record, "shop billing 1 lost\n");
    declared_.users.front().is_deleted = false;
    EXPECT_EQ(apply(kOnlyShop), "");
}

}  // namespace
}  // namespace ballast::coordinator
