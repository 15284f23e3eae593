#include "coordinator/plan/change_gate.hpp"

#include <gmock/gmock.h>

namespace ballast::coordinator {
namespace {

// Shortens the retention and turns off inter-broker TLS, beside one harmless change.
DocumentChange doubly_risky_change() {
    document::Document from;
    from.security.replication_tls = true;
    document::Document to;
    to.kafka.config = {{"log.retention.hours", "1"}, {"num.io.threads", "9"}};
    return compare_documents(from, to, {});
}

TEST(ChangeGate, PassesAHarmlessChangeWithoutConfirmation) {
    document::Document to;
    to.kafka.config["num.io.threads"] = "9";
    EXPECT_TRUE(check_confirmed(compare_documents({}, to, {}), {}));
    EXPECT_TRUE(check_confirmed({}, {}));
}

TEST(ChangeGate, NeedsAConfirmationForEachRiskAndNamesItsKeys) {
    using ::testing::HasSubstr;
    using ::testing::Not;
    const auto loss = check_confirmed(doubly_risky_change(), {.less_security = true});
    ASSERT_FALSE(loss);
    EXPECT_EQ(loss.error().kind, ErrorKind::refused);
    EXPECT_EQ(loss.error().code, kMayLoseRecords);
    EXPECT_THAT(loss.error().message, HasSubstr("log.retention.hours"));
    EXPECT_THAT(loss.error().message, Not(HasSubstr("num.io.threads")));

    const auto weaker = check_confirmed(doubly_risky_change(), {.loss = true});
    ASSERT_FALSE(weaker);
    EXPECT_EQ(weaker.error().code, kLessSecurity);
    EXPECT_THAT(weaker.error().message, HasSubstr("tls.replication"));

    EXPECT_TRUE(check_confirmed(doubly_risky_change(), {.loss = true, .less_security = true}));
}

}  // namespace
}  // namespace ballast::coordinator
