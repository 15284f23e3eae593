// A ZooKeeper-mode broker listens before it knows the topics. librdkafka then fails the records
// that it has queued (its issues 4401 and 887), whoever started the broker. KRaft brokers do not do
// this.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <vector>

#include "common/judge/report.hpp"

namespace ballast::test {

// Whether such starts explain every failed record: all failed with an unknown topic or partition,
// all were due within 10 s of a start, and they are at most 5 s of the load for each such start.
inline bool starts_explain_failures(const judge::Report& report,
                                    const std::vector<WallTime>& starts) {
    constexpr std::chrono::seconds kAround{10};
    constexpr std::uint64_t kSecondsOfLoad = 5;
    std::uint64_t unknown = 0;
    for (const auto& [error, count] : report.errors) {
        if (!error.starts_with("UNKNOWN_TOPIC") && error != "UNKNOWN_PARTITION") {
            return false;
        }
        unknown += count;
    }
    // A record that never got an answer has failed without an error.
    if (unknown != report.failed + report.strict_failed) {
        return false;
    }
    std::uint64_t load = 0;
    std::vector<WallTime> blamed;
    for (const auto& second : report.seconds) {
        load = std::max<std::uint64_t>(load, second.failed + second.latencies.count);
        if (second.failed == 0) {
            continue;
        }
        const auto start = std::ranges::find_if(
            starts, [&](WallTime at) { return std::chrono::abs(second.at - at) <= kAround; });
        if (start == starts.end()) {
            return false;
        }
        if (!std::ranges::count(blamed, *start)) {
            blamed.push_back(*start);
        }
    }
    // The strict producer's records are not in `seconds`; alone, they may fail at one start.
    const auto allowed_starts = std::max(blamed.size(), std::min<std::size_t>(starts.size(), 1));
    return std::max(report.failed, report.strict_failed) <= allowed_starts * kSecondsOfLoad * load;
}

}  // namespace ballast::test
