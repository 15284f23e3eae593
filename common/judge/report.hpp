// What clients felt, in figures. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/clock.hpp"
#include "common/judge/partition_watch.hpp"
#include "common/judge/read_log.hpp"
#include "common/judge/record_log.hpp"

namespace ballast::judge {

// A time in which a partition acknowledged nothing.
struct Stall {
    std::int32_t partition = -1;
    WallTime from;
    Microseconds length{0};
};

struct Second {
    WallTime at;
    std::uint64_t failed = 0;
    Latencies latencies;  // of acknowledgements
};

struct PeriodReport {
    Microseconds length{0};
    std::uint64_t failed = 0;
    Latencies latencies;
    std::vector<Stall> longest;  // each watched partition's longest, the worst first
};

struct ConsumerReport {
    std::string name;
    std::uint64_t received = 0;
    std::uint64_t missed = 0;      // acknowledged and never received
    std::uint64_t rebalances = 0;  // after the first assignment
    Latencies before;              // from when a record was due until it was received
    Latencies during;
};

struct Report {
    std::string topic;
    int partitions = 0;  // of the topic

    std::uint64_t acknowledged = 0;  // these four since the start, before `before` too
    std::uint64_t failed = 0;
    std::uint64_t strict_failed = 0;              // records with a limit of 5 s instead of 30
    std::map<std::string, std::uint64_t> errors;  // why they failed: Kafka's names
    // Read back when all was over: what was acknowledged and is not in the topic, is in there
    // twice, or comes after a later record of its producer. The last two not of the strict
    // producer: a client that has given up on a record may write later ones twice.
    std::uint64_t lost = 0;
    std::uint64_t duplicated = 0;
    std::uint64_t reordered = 0;
    std::vector<std::int32_t> unread;  // partitions that could not be read to their end
    // Times in which a producer's own client had lost its way (see WitnessedClient): how the
    // cluster did is not known then, and in no other figure.
    std::vector<Stall> not_judged;

    PeriodReport before;
    PeriodReport during;
    std::vector<Second> seconds;  // before and during
    std::vector<Stall> stalls;    // of 500 ms and more, in order of time
    std::vector<ConsumerReport> consumers;
    PartitionTimes times;

    // Nothing failed, is missing, twice or out of order, at no consumer either, as far as is known.
    bool clean() const;
    // Every record was judged.
    bool whole() const { return not_judged.empty() && unread.empty(); }
    // The longest latency that counts as undisturbed: 1.5 times the longest before, at least 500
    // ms.
    Microseconds normal() const;
};

// What a report is made of.
struct Evidence {
    struct Producer {
        std::int32_t partition = -1;
        bool strict = false;  // counts only in `strict_failed`, and for what was read
        RecordLog log;
        std::map<std::string, std::uint64_t> errors;
    };
    struct Consumer {
        std::string name;
        ReadLog log;
        std::uint64_t assignments = 0;
    };

    std::string topic;
    int partitions = 0;
    Period whole;          // of which figures are taken
    SteadyTime disturbed;  // where `during` begins in it
    WallTime wall;         // when `whole` began
    std::vector<Producer> producers;
    std::vector<Consumer> consumers;
    ReadLog topic_log;  // all that was read back
    std::vector<std::int32_t> unread;
    PartitionTimes times;
};
Report make_report(const Evidence& evidence);

}  // namespace ballast::judge
