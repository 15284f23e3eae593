// Offsets past the end, records that share groups give up, and advice that follows the evidence.
#include <gmock/gmock.h>

#include "coordinator/usage/group_findings.hpp"
#include "coordinator/usage/offset_watch.hpp"
#include "coordinator/usage/share_watch.hpp"

namespace ballast::coordinator {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

Group group_at(const char* name, std::int64_t committed, std::int64_t end) {
    return {.name = name,
            .members = {{}},
            .partitions = {{.topic = "stock", .committed = committed, .end = end}},
            .type = kafka::GroupType::share};
}

TEST(OffsetWatch, KeepsAnOffsetPastTheEndUntilTheGroupCommitsAnother) {
    OffsetWatch watch;
    const auto read = [&](std::int64_t committed, std::int64_t end) {
        return watch.update({group_at("inventory", committed, end)}, {});
    };
    EXPECT_THAT(read(260, 10), IsEmpty());
    EXPECT_THAT(read(260, 20), SizeIs(1));
    EXPECT_THAT(read(260, 400), IsEmpty());
    ASSERT_THAT(watch.notices(), SizeIs(1));
    EXPECT_THAT(watch.notices()[0].message, HasSubstr("offset 260 in stock-0"));
    read(30, 400);
    EXPECT_THAT(watch.notices(), IsEmpty());
}

TEST(OffsetWatch, IgnoresAHighWatermarkThatLagsForAMoment) {
    OffsetWatch watch;
    for (const std::int64_t end : {250, 260, 260}) {
        EXPECT_THAT(watch.update({group_at("inventory", 260, end)}, {}), IsEmpty());
    }
    EXPECT_THAT(watch.notices(), IsEmpty());
}

TEST(ShareWatch, NamesAGroupOnlyIfAcknowledgmentsCannotExplainItsAdvance) {
    struct Row {
        std::int64_t finished, released;  // in each reading, in which the offset advances by 100
        bool restarts, is_named;
    };
    for (const auto& row : {Row{0, 500, false, true},
                            {100, 500, false, false},
                            {50, 500, false, false},  // transaction markers
                            {0, 0, false, false},     // aborted or compacted records
                            {0, 500, true, false}}) {
        ShareWatch watch;
        int events = 0;
        for (std::int64_t i = 0; i < 10; ++i) {
            const ShareAcknowledgments counts{row.restarts ? std::to_string(i) : "",
                                              i * row.finished, i * row.released};
            events += watch.update({group_at("mailers", i * 100, 5000)}, counts, {}) ? 1 : 0;
        }
        EXPECT_EQ(events, row.is_named ? 1 : 0) << row.finished << " " << row.released;
        EXPECT_EQ(watch.notices({}).empty(), !row.is_named);
        EXPECT_THAT(watch.notices(SteadyTime{} + 11min), IsEmpty());
    }
}

TEST(StalledGroup, NamesTheTransactionThatHoldsIt) {
    const auto notices = stalled_group_notices(
        {{.name = "ledger", .stalls = {{"payments", 0, 10, 6min, "sink-7"}}}});
    ASSERT_THAT(notices, SizeIs(1));
    EXPECT_THAT(notices[0].message, HasSubstr("the transaction \"sink-7\" is open"));
    EXPECT_THAT(notices[0].next_step, HasSubstr("--transactionalId sink-7"));
}

}  // namespace
}  // namespace ballast::coordinator
