#include "agent/node/next_document.hpp"

#include "tests/unit/base/crashing_calls.hpp"
#include "tests/unit/preparation/support.hpp"

namespace ballast::agent {
namespace {

const ExitVerdict kRefused{.after = AfterExit::hold,
                           .finding = {.code = "CONFIG_REFUSED", .reason = {}, .next_step = {}}};
const ExitVerdict kUnknown{};
const ExitVerdict kFullDisk{.after = AfterExit::hold,
                            .finding = {.code = "DISK_FULL", .reason = {}, .next_step = {}}};

class NextDocument : public test::PreparationTest {
  protected:
    void SetUp() override {
        test::PreparationTest::SetUp();
        if (!IsSkipped()) {
            accept("kafka: {memory: 1Gi}\n");
        }
    }
    const NodeFolder& folders() const { return inputs_.folders; }
    static document::Document with(const std::string& memory) {
        return document::read_accepted("apiVersion: ballast/v1\nkafka: {memory: " + memory + "}\n",
                                       "")
            .value();
    }
    std::int64_t accepted() const { return load_accepted(folders())->kafka.memory.value_or(0); }
    void take(const std::string& memory) {
        ASSERT_TRUE(offer_document(folders(), "apply-1", with(memory)));
        const auto offer = load_offer(folders());
        ASSERT_TRUE(offer) << offer.error().message;
        EXPECT_EQ(offer->command, "apply-1");
        ASSERT_TRUE(take_offer(folders(), *offer));
    }
    bool gives_up(const ExitVerdict& verdict) {
        return give_up_document(folders(), verdict).value();
    }
};

constexpr std::int64_t kGibi = std::int64_t{1} << 30U;

TEST_F(NextDocument, IsTakenOnce) {
    EXPECT_EQ(load_offer(folders()).error().kind, ErrorKind::not_found);
    take("2Gi");
    EXPECT_EQ(accepted(), 2 * kGibi);
    EXPECT_EQ(load_offer(folders()).error().kind, ErrorKind::not_found);
}

TEST_F(NextDocument, IsWithdrawnByAnOfferOfTheCurrentConfiguration) {
    const auto current = load_accepted(folders()).value();
    ASSERT_TRUE(offer_document(folders(), "", with("2Gi")));
    EXPECT_FALSE(withdraw_offer_if_current(folders(), with("3Gi")).value());
    EXPECT_TRUE(load_offer(folders()));
    EXPECT_TRUE(withdraw_offer_if_current(folders(), current).value());
    EXPECT_EQ(load_offer(folders()).error().kind, ErrorKind::not_found);
    EXPECT_TRUE(withdraw_offer_if_current(folders(), current).value());
}

TEST_F(NextDocument, IsGivenUpWhereTheNodeCannotStartByIt) {
    take("2Gi");
    EXPECT_FALSE(gives_up(kFullDisk)) << "which passes, and is no fault of the document";
    EXPECT_TRUE(gives_up(kRefused));
    EXPECT_EQ(accepted(), kGibi);
}

TEST_F(NextDocument, HasASecondTryAfterAnEndThatNobodyExplains) {
    take("2Gi");
    EXPECT_FALSE(gives_up(kUnknown));
    EXPECT_EQ(accepted(), 2 * kGibi);
    EXPECT_TRUE(gives_up(kUnknown));
    EXPECT_EQ(accepted(), kGibi);
}

TEST_F(NextDocument, StaysOnceTheNodeServedByIt) {
    take("2Gi");
    keep_taken_document(folders());
    EXPECT_FALSE(gives_up(kRefused));
    EXPECT_EQ(accepted(), 2 * kGibi);
}

TEST_F(NextDocument, GivesWayToTheLastOneThatServedNotToOneThatNeverDid) {
    take("2Gi");
    take("3Gi");
    EXPECT_TRUE(gives_up(kRefused));
    EXPECT_EQ(accepted(), kGibi);
}

TEST_F(NextDocument, GivesWayToOneThatIsAcceptedWhileTheNodeIsDown) {
    take("2Gi");
    ASSERT_TRUE(offer_document(folders(), "", with("3Gi")));
    accept("kafka: {memory: 4Gi}\n");
    EXPECT_EQ(load_offer(folders()).error().kind, ErrorKind::not_found);
    EXPECT_FALSE(gives_up(kRefused));
    EXPECT_EQ(accepted(), 4 * kGibi);
}

// Init tells an end again to an agent that died before it was in the books.
TEST_F(NextDocument, ThatWasGivenUpIsSoForAnEndThatIsToldTwice) {
    take("2Gi");
    EXPECT_TRUE(gives_up(kRefused));
    EXPECT_TRUE(gives_up(kRefused));
    EXPECT_FALSE(gives_up(kRefused)) << "the one of before is refused, too";
    EXPECT_EQ(accepted(), kGibi);
}

TEST_F(NextDocument, IsWholeAfterACrashAtAnyStep) {
    const Offer offer{.command = "apply-1", .document = with("2Gi")};
    int steps = 0;
    for (bool crashed = true; crashed; ++steps) {
        accept("kafka: {memory: 1Gi}\n");
        keep_taken_document(folders());
        ASSERT_TRUE(offer_document(folders(), offer.command, offer.document));
        test::CrashingCalls calls(steps);
        (void)take_offer(folders(), offer, calls);
        crashed = calls.crashed();
        const auto now = accepted();
        EXPECT_TRUE(now == kGibi || now == 2 * kGibi) << steps;
        // The next agent begins anew, and there is a way back.
        if (const auto again = load_offer(folders())) {
            ASSERT_TRUE(take_offer(folders(), *again));
        }
        EXPECT_EQ(accepted(), 2 * kGibi) << steps;
        EXPECT_TRUE(gives_up(kRefused)) << steps;
        EXPECT_EQ(accepted(), kGibi) << steps;
    }
    EXPECT_GT(steps, 5);
}

}  // namespace
}  // namespace ballast::agent
