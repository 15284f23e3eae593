#include "coordinator/usage/log_tails.hpp"

#include "common/kafka/fetch.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"

namespace ballast::coordinator {
namespace {

Result<std::string> fetch_tail(AskedBrokers& brokers, const GroupPartition& partition,
                               std::int64_t offset) {
    TRY(const auto metadata, read_topics(brokers, {partition.topic}));
    Offsets leaderless;
    const auto leaders =
        partitions_by_leader({Group{.partitions = {partition}}}, metadata, leaderless);
    auto* const leader = leaders.empty() ? nullptr : brokers.find(leaders.begin()->first);
    if (leader == nullptr) {
        return fail(ErrorKind::unreachable, "the partition has no leader");
    }
    const auto fetch = [&](AskedBroker& broker, kafka::CallLimit limit) {
        return broker.exchange.ask(
            kafka::ApiKey::fetch, kafka::encode_fetch(partition.topic, partition.partition, offset),
            kafka::decode_fetch, limit);
    };
    TRY(auto fetched, std::move(brokers.ask_each<kafka::FetchResponse>({leader}, fetch).front()));
    return std::move(fetched.batches);
}

LogTail read_tail(AskedBrokers& brokers, const GroupPartition& partition, std::int64_t offset) {
    // A fetch ends at the end of a segment.
    while (offset < partition.end) {
        const auto batches = fetch_tail(brokers, partition, offset);
        if (!batches) {
            return batches.error().code.contains("AUTHORIZATION") ? LogTail::unreadable
                                                                  : LogTail::unchecked;
        }
        bool has_record = false;
        const auto next = kafka::visit_records(*batches, offset, [&](const kafka::FetchedRecord&) {
            has_record = true;
            return false;
        });
        if (has_record || !next) {  // Markers are never compressed or in an old format.
            return LogTail::records;
        }
        if (*next <= std::exchange(offset, *next)) {
            return LogTail::unreadable;
        }
    }
    return LogTail::markers;
}

}  // namespace

TailReader make_tail_reader(AskedBrokers& brokers, const Clock& clock) {
    const auto until = clock.steady() + std::chrono::seconds{5};
    return [&brokers, &clock, until, left = 50](const GroupPartition& partition,
                                                std::int64_t position) mutable {
        return left-- > 0 && clock.steady() < until ? read_tail(brokers, partition, position)
                                                    : LogTail::unchecked;
    };
}

}  // namespace ballast::coordinator
