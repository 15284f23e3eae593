#include "coordinator/admin/topics/truncation_by_time.hpp"

#include <fmt/format.h>

#include "common/base/plural.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast {
namespace {

std::unexpected<Error> refuse_unknown_age(const OldRecords& range, const Error& failure) {
    return std::unexpected(Error{
        .kind = failure.kind == ErrorKind::invalid ? ErrorKind::refused : failure.kind,
        .message = fmt::format("nothing was deleted, because the age of the records is unknown: "
                               "{}-{} could not be read: {}",
                               range.topic, range.partition, failure.message),
        .code = "AGE_UNKNOWN",
        .advice = fmt::format("to delete the records that Kafka takes for older without reading "
                              "them, use {{partition}} {} and {{before_offset}} {}",
                              range.partition, range.to)});
}

}  // namespace

Result<AgeReport> keep_records_of_unknown_age(AskedBrokers& brokers, const PartitionLogs& logs,
                                              guard::Truncation& change,
                                              const AgeOptions& options) {
    std::vector<OldRecords> ranges;
    for (const auto& [partition, offset] : std::exchange(change.offsets, {})) {
        const auto& log = logs.at(partition);
        ranges.push_back({change.topic, partition, log.leader, log.start, offset});
    }
    const auto verdicts = check_record_ages(brokers, ranges, options);
    AgeReport report;
    coordinator::NamedPartitions without_timestamp;
    coordinator::NamedPartitions unfinished;
    auto reason = fmt::format("the check reads the newest records first, and ends after {} or {} s",
                              rounded_size(options.bytes), options.time.count());
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        const auto& range = ranges[i];
        const auto& verdict = verdicts[i];
        const auto name = fmt::format("{}-{}", range.topic, range.partition);
        const bool is_unread = verdict.is_unread(range);
        if (verdict.failure) {
            if (is_unread) {
                return refuse_unknown_age(range, *verdict.failure);
            }
            reason = fmt::format("{} could not be read: {}", name, verdict.failure->message);
        }
        if (verdict.without_timestamp) {
            without_timestamp.add(fmt::format("{} at offset {}", name, *verdict.without_timestamp));
        } else if (!is_unread) {
            report.unchecked += verdict.unchecked;
        }
        if (is_unread || verdict.end < verdict.without_timestamp.value_or(verdict.end)) {
            unfinished.add(name);
        }
        if (!is_unread && verdict.end > range.from) {
            change.offsets[range.partition] = verdict.end;
        }
    }
    if (without_timestamp.count > 0) {
        report.warnings.push_back(fmt::format(
            "records without a timestamp were found in {}; their age is unknown, so they and all "
            "later records are kept. To delete them, choose a partition and an offset",
            words(without_timestamp)));
    }
    report.is_unfinished = unfinished.count > 0;
    if (report.is_unfinished) {
        report.warnings.push_back(
            fmt::format("records that may be old are kept in {}, because {}; to delete more, "
                        "repeat this afterwards, or for one partition at a time",
                        words(unfinished), reason));
    }
    if (report.unchecked > 0) {
        report.warnings.push_back(fmt::format(
            "up to {} were not checked, and are deleted even if they have no timestamp, because {}",
            counted(report.unchecked, "older record"), reason));
    }
    return report;
}

}  // namespace ballast
