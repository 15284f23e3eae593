#include "coordinator/cli/operations/confirmed_rollback.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "common/base/advice.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

class ConfirmedRollback : public testing::Test {
  protected:
    test::FakeTerminal fake_;
    Terminal terminal_ = fake_.make({.error_is_tty = true, .input_is_tty = true});
    bool may_lose_ = false;
    bool less_secure_ = false;
    std::vector<Json::Value> bodies_;

    Result<Json::Value> answer(const Json::Value& body) {
        bodies_.push_back(body);
        if (may_lose_ && !body["accept_loss"].asBool()) {
            return fail(ErrorKind::refused, "loss (hours: 9 -> 1)", coordinator::kMayLoseRecords);
        }
        if (less_secure_ && !body["accept_less_security"].asBool()) {
            return fail(ErrorKind::refused, "weaker (tls: true -> false)",
                        coordinator::kLessSecurity);
        }
        return Json::Value("apply-4");
    }

    Result<Json::Value> start(ConfirmFlags flags) {
        return start_rollback([this](const Json::Value& body) { return answer(body); }, flags,
                              terminal_);
    }
};

TEST_F(ConfirmedRollback, SendsNoConfirmationUntilOneIsNeeded) {
    EXPECT_TRUE(start({.yes = true, .allow_less_security = true}));
    ASSERT_EQ(bodies_.size(), 1U);
    EXPECT_TRUE(bodies_[0].empty());
    EXPECT_EQ(fake_.err, "");
}

TEST_F(ConfirmedRollback, ShowsTheDifferencesAndAsksBeforeALoss) {
    may_lose_ = true;
    fake_.answers = {"no", "yes"};
    const auto declined = start({});
    ASSERT_FALSE(declined);
    EXPECT_EQ(declined.error().code, coordinator::kMayLoseRecords);
    EXPECT_THAT(declined.error().message, testing::HasSubstr("--yes"));
    EXPECT_THAT(fake_.err, testing::HasSubstr("loss (hours: 9 -> 1)\n"));
    EXPECT_EQ(bodies_.size(), 1U);

    EXPECT_TRUE(start({}));
    EXPECT_FALSE(bodies_.back().isMember("accept_less_security"));
}

TEST_F(ConfirmedRollback, NeedsItsOwnFlagForWeakerSecurity) {
    may_lose_ = true;
    less_secure_ = true;
    const auto refused = start({.yes = true});
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, testing::HasSubstr("--allow-less-security"));
    EXPECT_THAT(fake_.err, testing::HasSubstr("weaker (tls: true -> false)\n"));

    EXPECT_TRUE(start({.yes = true, .allow_less_security = true}));
}

TEST_F(ConfirmedRollback, NamesTheFlagThatCutsOffClients) {
    const auto refuse = [](const Json::Value& /*body*/) -> Result<Json::Value> {
        return fail(ErrorKind::refused, "cut off", "CLIENT_ERRORS");
    };
    EXPECT_EQ(message_with_flags(start_rollback(refuse, {.yes = true}, terminal_).error()),
              "cut off; to go ahead anyway, use --allow-client-errors");
}

TEST_F(ConfirmedRollback, RepeatsARequestOnlyWithANewConfirmation) {
    const auto requests_if_refused_with = [this](const char* code) {
        int requests = 0;
        const auto refuse = [&](const Json::Value& /*body*/) -> Result<Json::Value> {
            ++requests;
            return fail(ErrorKind::refused, "no", code);
        };
        EXPECT_FALSE(start_rollback(refuse, {.yes = true}, terminal_));
        return requests;
    };
    EXPECT_EQ(requests_if_refused_with("NOT_SAFE"), 1);
    EXPECT_EQ(requests_if_refused_with(coordinator::kMayLoseRecords), 2);
}

}  // namespace
}  // namespace ballast::cli
