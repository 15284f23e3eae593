#include "coordinator/cli/output/preview_page.hpp"

#include <gmock/gmock.h>

#include "common/base/json.hpp"
#include "coordinator/admin/groups/group_json.hpp"
#include "coordinator/admin/topics/topic_previews.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "tests/unit/cli/fake_terminal.hpp"

namespace ballast::cli {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

Preview preview_with_every_part() {
    return {
        .object = "topic t",
        .summary = {"Total."},
        .tables = {{{"Key", "Value"}, {{"a", "1"}}}},
        .steps = {"first"},
        .restarts = {"kafka-0"},
        .notes = {"noted"},
        .warnings = {"odd\nrefused: \x1b"},
        .losses = {"3 records"},
        .confirmation = "Sure?",
        .refusals = {{"CLIENT_ERRORS", "cut off", "allow_client_errors"}, {"NOT_SAFE", "down"}}};
}

TEST(PreviewPage, HasEveryPartThatTheCoordinatorSent) {
    test::FakeTerminal fake;
    EXPECT_EQ(preview_page(api::read<Preview>(api::write(preview_with_every_part())).value(),
                           fake.make()),
              "preview for topic t\nTotal.\nKEY  VALUE\na    1\n  1. first\n"
              "nodes that restart: kafka-0\nnote: noted\nwarning: odd\n  refused: \uFFFD\n"
              "warning: this may lose records: 3 records\nneeds a confirmation: Sure?\n"
              "needs --allow-client-errors: cut off (CLIENT_ERRORS)\nrefused: down (NOT_SAFE)\n");
}

TEST(PreviewPage, ADryRunFailsOnlyForWhatNoFlagLifts) {
    test::FakeTerminal fake;
    auto terminal = fake.make();
    auto preview = preview_with_every_part();
    EXPECT_EQ(report_dry_run(preview, terminal), 4);
    EXPECT_EQ(terminal.failure().code, "NOT_SAFE");
    preview.refusals.pop_back();
    EXPECT_EQ(report_dry_run(preview, terminal), 0);
}

TEST(PreviewPage, AResetBeginsWithItsTotalAndTheRowsThatSkipRecords) {
    std::vector<OffsetMove> moves{
        {"t", 0, 5, 5}, {"t", 1, {}, 3}, {"t", 2, 50, 10}, {"t", 3, 7, 9}};
    moves.resize(10'005, {"u", 0, 1, 1});
    const auto preview = reset_preview(reset_message("g", moves, false));
    EXPECT_THAT(preview.summary,
                ElementsAre("This changes the offset in 3 of 10005 partitions. The group skips 2 "
                            "records, and reads 40 records again."));

    const auto& rows = preview.tables.at(0).rows;
    EXPECT_THAT(rows.at(0), ElementsAre("t", "3", "7", "9", "skips 2"));
    EXPECT_THAT(rows.at(1), ElementsAre("t", "2", "50", "10", "reads 40 again"));
    EXPECT_THAT(rows.at(2), ElementsAre("t", "1", "-", "3", "gets its first offset"));
    EXPECT_THAT(preview.notes, ElementsAre("the table leaves out 5 rows"));
}

TEST(PreviewPage, AResetCountsWhatItPassesOverWithoutACommittedOffset) {
    const auto move =
        plan_move({.topic = "t"}, {.to = ResetTarget::To::latest}, {.begin = 20, .end = 120});
    EXPECT_THAT(reset_preview(reset_message("g", {move.value()}, false)).losses,
                ElementsAre(HasSubstr("up to 100 records in partitions that have no committed")));
}

TEST(PreviewPage, ALossHasItsAmountOrSaysThatItIsUnknown) {
    PartitionLogs logs{{0, {.start = 100, .end = 1000, .at_time = 100, .bytes = 4096}}};
    const auto exposure = [&](const char* key, const char* to) {
        return describe_exposure({}, {.key = key, .to = to}, logs);
    };
    EXPECT_EQ(exposure("retention.ms", "1000"), "now, that deletes none of its 900 records");
    logs[0].at_time = 400;
    EXPECT_EQ(exposure("retention.ms", "1000"), "now, that deletes up to 300 of its 900 records");
    EXPECT_EQ(exposure("retention.bytes", "1024"), "now, that deletes up to 3 KiB of its 4 KiB");
    EXPECT_THAT(exposure("cleanup.policy", "compact"), HasSubstr("up to 900 records (4 KiB"));
    logs[1].problem = "t-1 has no leader";
    EXPECT_THAT(exposure("retention.ms", "1000"), HasSubstr("an unknown amount in 1 partition"));
}

}  // namespace
}  // namespace ballast::cli
