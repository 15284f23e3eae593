// Random histories of one mirrored partition. No translated position may skip a record.
#include "coordinator/mirror/translation.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <ranges>
#include <vector>

#include "tests/sim/agent/random.hpp"

namespace ballast::mirror {
namespace {

struct ModelRecord : LogRecord {
    std::int64_t origin = 0;  // This is its offset on the source.
    bool is_aborted = false;
};

struct ModelLog {
    std::vector<ModelRecord> records;
    std::int64_t start = 0;
    std::int64_t end = 0;

    void append(ModelRecord record) {
        record.offset = end++;
        records.push_back(record);
    }
    void trim(std::int64_t before) {
        start = std::max(start, before);
        std::erase_if(records, [&](const auto& record) { return record.offset < start; });
    }
    // The cleaner sees only the offsets below `before`.
    void compact(std::int64_t before) {
        const auto all = records;
        std::erase_if(records, [&](const auto& record) {
            return std::ranges::any_of(all, [&](const auto& later) {
                return later.key == record.key && !later.is_aborted &&
                       later.offset > record.offset && later.offset < before;
            });
        });
    }
    PartitionLog view() const {
        return {.start = start,
                .end = end,
                .scan = [this](std::int64_t from, const auto& visit) -> Result<void> {
                    for (const auto& record : records) {
                        if (record.offset >= from && !record.is_aborted && !visit(record)) {
                            break;
                        }
                    }
                    return {};
                }};
    }
    std::int64_t find_time(std::int64_t time) const {
        const auto found = std::ranges::find_if(
            records, [&](const auto& record) { return record.timestamp >= time; });
        return found == records.end() ? -1 : found->offset;
    }
};

struct Faults {
    bool has_equal_records = false;
    bool has_odd_timestamps = false;
    bool has_duplicates = false;
    bool compacts = false;
    bool trims = false;
};

class MirroredHistory {
  public:
    MirroredHistory(std::uint64_t seed, Faults faults) : random_(seed), faults_(faults) {}

    // Returns false if a position skips a record.
    bool run(bool hides_compaction = false) {
        for (int step = 0; step < 120; ++step) {
            happen();
            if (random_.chance(30) && !check_translation(hides_compaction)) {
                return false;
            }
        }
        return true;
    }

    int exact = 0;
    int repeating = 0;  // These are called exact, but are followed by a record that was read.

  private:
    sim::Random random_;
    Faults faults_;
    ModelLog source_;
    ModelLog target_;
    std::int64_t next_ = 0;  // MirrorMaker copies this offset next.
    std::optional<std::int64_t> copied_;
    std::optional<std::int64_t> stored_;
    std::int64_t committed_ = 0;
    Position position_;

    std::int64_t up_to(std::int64_t most) {
        return static_cast<std::int64_t>(random_.below(static_cast<std::uint64_t>(most) + 1));
    }

    void produce() {
        ModelRecord record{{.key = random_.below(4)}, source_.end, random_.chance(15)};
        record.timestamp = !faults_.has_odd_timestamps ? source_.end / 8
                           : random_.chance(20)        ? -1
                                                       : up_to(2);
        record.digest =
            record.key + 4 * (faults_.has_equal_records ? random_.below(2)
                                                        : static_cast<std::size_t>(source_.end));
        source_.append(record);
        source_.end += record.is_aborted ? 1 : 0;  // The marker takes an offset.
    }

    static void copy_next(const ModelLog& source, std::int64_t& next, ModelLog& target) {
        const auto found = std::ranges::find_if(source.records, [&](const auto& record) {
            return record.offset >= next && !record.is_aborted;
        });
        if (found != source.records.end()) {
            auto copy = *found;
            copy.timestamp = copy.timestamp < 0 ? target.end % 3 : copy.timestamp;
            target.append(copy);
            next = found->offset + 1;
        }
    }

    void happen() {
        const auto choice = random_.below(100);
        if (choice < 35) {
            produce();
        } else if (choice < 70) {
            copy_next(source_, next_, target_);
            copied_ = next_ > 0 ? std::optional(next_ - 1) : std::nullopt;
        } else if (choice < 80) {
            stored_ = copied_;
        } else if (choice < 83 && faults_.has_duplicates) {
            next_ = stored_.value_or(-1) + 1;
            copied_ = stored_;
        } else if (choice < 92) {
            committed_ = random_.chance(20) ? up_to(source_.end)
                                            : committed_ + up_to(source_.end - committed_);
        } else if (auto& log = random_.chance(50) ? source_ : target_; choice < 97) {
            log.compact(faults_.compacts ? up_to(log.end) : 0);
        } else if (faults_.trims) {
            log.trim(up_to(log.end));
        }
    }

    bool check_translation(bool hides_compaction) {
        const CopiedPartition partition{.last_copied = stored_,
                                        .target = target_.view(),
                                        .source = source_.view(),
                                        .is_compacted = faults_.compacts && !hides_compaction};
        ScanBudget budget{.each = random_.chance(10) ? 300 : 100'000};
        const auto begun = begin_translation(partition, committed_, position_).value();
        const auto at_time = target_.find_time(begun.record.value_or(LogRecord()).timestamp);
        position_ = finish_translation(partition, begun, at_time, budget).value();
        auto complete = target_;
        for (std::int64_t next = next_, before = -1; std::exchange(before, next) != next;) {
            copy_next(source_, next, complete);
        }
        const auto is_read = [&](const ModelRecord& copy) {
            return copy.offset >= position_.target;
        };
        exact += position_.is_exact ? 1 : 0;
        repeating += position_.is_exact && std::ranges::any_of(complete.records, [&](auto copy) {
                         return is_read(copy) && copy.origin < committed_;
                     });
        return std::ranges::none_of(source_.records, [&](const ModelRecord& unread) {
            auto copies = complete.records | std::views::filter([&](const ModelRecord& copy) {
                              return copy.origin == unread.offset;
                          });
            return unread.offset >= committed_ && !copies.empty() &&
                   std::ranges::none_of(copies, is_read);
        });
    }
};

Faults faults_of(std::uint64_t bits) {
    return {(bits & 1U) != 0, (bits & 2U) != 0, (bits & 4U) != 0, (bits & 8U) != 0,
            (bits & 16U) != 0};
}

TEST(Translation, NeverSkipsARecord) {
    int exact = 0;
    for (std::uint64_t seed = 0; seed < 4'000; ++seed) {
        MirroredHistory history(seed, faults_of(seed));
        ASSERT_TRUE(history.run()) << "seed " << seed;
        exact += history.exact;
    }
    EXPECT_GT(exact, 20'000) << "falling back every time would be safe, too";
}

TEST(Translation, RepeatsNothingIfItIsExactAndAllRecordsDiffer) {
    for (std::uint64_t seed = 0; seed < 500; ++seed) {
        MirroredHistory history(seed, {.has_odd_timestamps = true, .compacts = true});
        ASSERT_TRUE(history.run()) << "seed " << seed;
        ASSERT_EQ(history.repeating, 0) << "seed " << seed;
    }
}

TEST(Translation, WouldSkipIfCompactionWereIgnored) {
    EXPECT_FALSE(std::ranges::all_of(std::views::iota(0U, 2'000U), [](std::uint64_t seed) {
        return MirroredHistory(seed, faults_of(11)).run(true);
    }));
}

}  // namespace
}  // namespace ballast::mirror
