#include "coordinator/cli/up/offline_change.hpp"

#include <gmock/gmock.h>

#include "common/base/advice.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

class OfflineChange : public ::testing::Test {
  protected:
    static document::Document configured(const char* retention, const char* threads = "8") {
        document::Document result;
        result.name = "demo";
        result.kafka.config = {{"log.retention.ms", retention}, {"num.io.threads", threads}};
        return result;
    }

    // The refusal; empty if there is none.
    std::string base_refusal(const document::Document& wanted, int file_revision,
                             int against = 0) const {
        const auto checked = check_base_revision(revisions_, wanted, file_revision,
                                                 {.file = "old.yaml", .against = against});
        EXPECT_TRUE(checked || checked.error().kind == ErrorKind::refused);
        return checked ? "" : checked.error().message;
    }

    std::string risk_refusal(const document::Document& from, const document::Document& to,
                             const guard::Consent& given, TerminalTraits traits = {}) {
        auto terminal = fake_.make(traits);
        const auto confirmed = confirm_offline_change(coordinator::compare_documents(from, to, {}),
                                                      "", given, terminal);
        EXPECT_TRUE(confirmed || confirmed.error().kind == ErrorKind::refused);
        return confirmed ? "" : message_with_flags(confirmed.error());
    }

    std::vector<coordinator::Revision> revisions_{
        {.number = 4, .text = document::to_yaml(configured("1000"))},
        {.number = 5, .text = document::to_yaml(configured("-1"))}};
    ballast::test::FakeTerminal fake_;
};

TEST_F(OfflineChange, RefusesAFileThatWouldOverwriteANewerChange) {
    EXPECT_THAT(base_refusal(configured("1000"), 4),
                AllOf(HasSubstr("old.yaml is based on revision 4"),
                      HasSubstr("log.retention.ms: 1000 -> -1"), HasSubstr("--against 5")));
    EXPECT_EQ(base_refusal(configured("1000"), 4, 5), "");
}

TEST_F(OfflineChange, AcceptsAFileThatIsCurrentOrMergedOrNamesNoRevision) {
    EXPECT_EQ(base_refusal(configured("1000"), 5), "");
    EXPECT_EQ(base_refusal(configured("-1", "9"), 4), "");
    EXPECT_EQ(base_refusal(configured("1000"), 0), "");
}

TEST_F(OfflineChange, AgainstMustNameTheCurrentRevision) {
    EXPECT_THAT(base_refusal(configured("-1", "9"), 5, 4), HasSubstr("--against names revision 4"));
}

TEST_F(OfflineChange, RefusesAFileWhoseRevisionCannotBeCompared) {
    EXPECT_THAT(base_refusal(configured("-1", "9"), 3), HasSubstr("there is no revision 3"));
    EXPECT_THAT(base_refusal(configured("-1", "9"), 6), HasSubstr("there is no revision 6"));
    revisions_.front().text.clear();
    EXPECT_THAT(base_refusal(configured("-1", "9"), 4), HasSubstr("revision 4 cannot be read"));
}

TEST_F(OfflineChange, DoesNotAskAboutAHarmlessChange) {
    EXPECT_EQ(
        risk_refusal(configured("-1"), configured("-1", "9"), {}, ballast::test::kColourTerminal),
        "");
    EXPECT_EQ(fake_.err, "");
}

TEST_F(OfflineChange, AShorterRetentionNeedsTheConsentToALoss) {
    const auto from = configured("-1");
    const auto to = configured("1000", "9");
    EXPECT_THAT(risk_refusal(from, to, {.less_security = true, .irreversible = true}),
                AllOf(HasSubstr("--accept-loss"), HasSubstr("log.retention.ms"),
                      Not(HasSubstr("num.io.threads"))));
    EXPECT_EQ(risk_refusal(from, to, {.loss = true}), "");
    fake_.answers = {"no", "yes"};
    EXPECT_THAT(risk_refusal(from, to, {}, ballast::test::kColourTerminal),
                HasSubstr("not confirmed"));
    EXPECT_EQ(risk_refusal(from, to, {}, ballast::test::kColourTerminal), "");
}

// `up --listen` adds such a listener.
TEST_F(OfflineChange, AnOpenListenerBesideSecuredOnesNeedsItsOwnFlag) {
    auto from = configured("-1");
    from.kafka.listeners = {{.name = "clients",
                             .port = 9092,
                             .type = "internal",
                             .tls = true,
                             .authentication = "mtls"}};
    auto to = from;
    to.kafka.listeners.push_back({.name = "external", .port = 9094, .type = "name"});
    EXPECT_THAT(risk_refusal(from, to, {.loss = true, .irreversible = true}),
                AllOf(HasSubstr("--allow-less-security"), HasSubstr("kafka.listeners")));
    EXPECT_EQ(risk_refusal(from, to, {.less_security = true}), "");
}

}  // namespace
}  // namespace ballast::cli
