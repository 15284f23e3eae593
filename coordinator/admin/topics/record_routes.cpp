// The routes that read, search and follow the records of a topic.
#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include <memory>
#include <semaphore>
#include "common/base/bytes.hpp"
#include "common/base/plural.hpp"
#include "common/base/text.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/topics/partition_logs.hpp"
#include "coordinator/admin/topics/record_scan.hpp"
#include "coordinator/contract/messages.hpp"

namespace ballast {
namespace {

constexpr std::int64_t kUsualRecords = 20;
constexpr std::int64_t kMostPageRecords = 100;

// A negative number was not given.
struct RecordQuery {
    std::int64_t partition = -1;
    std::int64_t offset = -1;
    std::int64_t timestamp = -1;
    ScanOptions options = {};
    std::map<std::int64_t, ScanRange> ranges = {};
    std::optional<std::string> follow = {};
};

using ReadSlots = std::counting_semaphore<2>;
struct ReleaseReadSlot {
    void operator()(ReadSlots* slots) const { slots->release(); }
};
using ReadSlot = std::unique_ptr<ReadSlots, ReleaseReadSlot>;

// Reading records must not occupy all of the coordinator's worker threads.
Result<ReadSlot> take_read_slot() {
    static ReadSlots slots{2};
    if (!slots.try_acquire()) {
        return fail(ErrorKind::refused,
                    "two other requests are reading records; try again in a few seconds",
                    "TOO_MANY_READS");
    }
    return ReadSlot(&slots);
}

class RecordReader {
  public:
    explicit RecordReader(const AdminCluster& cluster)
        : brokers_(broker_agents(cluster), std::chrono::seconds{2}) {}

    Result<void> open(const http::Request& request, const RecordQuery& query) {
        if (!request.peer.reads_records) {
            return fail(ErrorKind::refused,
                        "reading records needs a login from `ballast dashboard --read-records`, or "
                        "a token from `ballast token create NAME --role viewer "
                        "--read-records`",
                        "RECORDS_NOT_ALLOWED");
        }
        if (query.offset >= 0 && query.timestamp >= 0) {
            return fail(ErrorKind::invalid, "give either an offset or a timestamp, not both");
        }
        TRY(slot_, take_read_slot());
        topic.name = request.parameters.at("topic");
        if (coordinator::is_name(topic.name)) {
            brokers_.ask_each<void>(brokers_.all(), [](auto& broker, auto limit) {
                return broker.exchange.negotiate(limit);
            });
            brokers_.set_limit(std::chrono::seconds{5});
            TRY(auto metadata, read_topics(brokers_, {topic.name}));
            if (!metadata.topics.empty()) {
                topic = std::move(metadata.topics.front());
            }
        }
        TRY_VOID(select_partition(topic, query.partition));
        logs = read_partition_logs(brokers_, topic, query.timestamp);
        return {};
    }

    // Fails if no partition can be read.
    Result<ScanResult> scan(const RecordQuery& query) {
        const auto fetch = [&](std::int32_t partition, std::int64_t offset,
                               kafka::FetchOptions options) {
            return fetch_from(brokers_, logs.at(partition).leader, topic.name, partition, offset,
                              options);
        };
        auto result = scan_records(ranges_of(query), query.options, fetch, SystemClock());
        const bool has_searched = !query.options.text.empty() && result.bytes > 0;
        if (!has_searched && result.records.empty() &&
            std::ranges::all_of(result.remaining,
                                [](const auto& range) { return range.failure.has_value(); })) {
            return std::unexpected(*result.remaining.front().failure);
        }
        return result;
    }

    kafka::Topic topic;
    PartitionLogs logs;

  private:
    ReadSlot slot_;
    AskedBrokers brokers_;

    std::vector<ScanRange> ranges_of(const RecordQuery& query) const {
        std::vector<ScanRange> ranges;
        for (const auto& [partition, log] : logs) {
            const auto given = query.ranges.find(partition);
            auto range = given == query.ranges.end()
                             ? ScanRange{.from = std::max(query.offset, log.at_time), .to = log.end}
                             : given->second;
            range.partition = partition;
            range.from = std::clamp(range.from, log.start, log.end);
            range.to = query.follow ? log.end : std::clamp(range.to, range.from, log.end);
            if (!log.problem.empty()) {
                range.failure = fail(ErrorKind::unreachable, log.problem).error();
            }
            ranges.push_back(std::move(range));
        }
        // Partitions that the last request did not reach come first.
        std::ranges::sort(ranges, {}, [&](const ScanRange& range) {
            const auto& log = logs.at(range.partition);
            const auto done = query.options.newest_first
                                  ? log.end - range.to
                                  : range.from - std::max(query.offset, log.at_time);
            return std::pair(done, range.partition);
        });
        return ranges;
    }
};

std::string read_event(const std::string& topic, const Json::Value& records) {
    std::map<int, std::set<std::int64_t>> offsets;
    for (const auto& record : records) {
        offsets[record["partition"].asInt()].insert(record["offset"].asInt64());
    }
    if (offsets.size() != 1) {
        return offsets.empty() ? ""
                               : fmt::format("read {} records in {} partitions of {}",
                                             records.size(), offsets.size(), topic);
    }
    const auto& [partition, read] = *offsets.begin();
    return fmt::format("read offsets {} to {} of {}-{}", *read.begin(), *read.rbegin(), topic,
                       partition);
}

Result<AdminAnswer> get_records(const AdminCluster& cluster, const AdminRequest& request) {
    using coordinator::integer_or;
    const auto& http = request.http;
    const auto limit = integer_or(http, "limit", kUsualRecords);
    RecordQuery query{.partition = integer_or(http, "partition", 0),
                      .offset = integer_or(http, "offset", -1),
                      .timestamp = integer_or(http, "timestamp", -1),
                      .options = {.records = static_cast<std::size_t>(limit)}};
    RecordReader reader(cluster);
    TRY_VOID(reader.open(http, query));
    const auto& log = reader.logs.begin()->second;
    if (query.offset < 0 && query.timestamp < 0) {
        query.offset = log.end - limit;
    }
    TRY(auto result, reader.scan(query));
    AdminAnswer answer{.body = {}, .event = read_event(reader.topic.name, result.records)};
    answer.body["records"] = std::move(result.records);
    answer.body["log_start_offset"] = log.start;
    answer.body["log_end_offset"] = log.end;
    answer.body["next_offset"] = result.remaining.front().from;
    return answer;
}

Result<RecordQuery> parse_scan(const Json::Value& request) {
    constexpr std::size_t kLongestText = 1000;
    TRY(const auto body, api::read_request<api::ScanRequest>(request));
    if (body.text->size() > kLongestText) {
        return fail(ErrorKind::invalid,
                    "the limit must be from 1 to 100, and the text can have at most 1,000 bytes");
    }
    RecordQuery query{.partition = body.partition.optional().value_or(-1),
                      .offset = body.offset.optional().value_or(-1),
                      .timestamp = body.timestamp.optional().value_or(-1),
                      .options = {.newest_first = !body.offset.is_set() && !body.timestamp.is_set(),
                                  .text = *body.text,
                                  .records = static_cast<std::size_t>(*body.limit)},
                      .follow = body.follow.optional()};
    for (const auto& range : *body.ranges) {
        query.ranges[range.partition] = {.from = range.from,
                                         .to = range.to.optional().value_or(INT64_MAX)};
    }
    if (query.follow) {
        query.options.time = std::chrono::seconds{2};
        if (!query.options.newest_first || !query.options.text.empty()) {
            return fail(ErrorKind::invalid,
                        "following cannot be combined with an offset, a time or a search");
        }
    }
    return query;
}

// A ticket proves that an event of the last hour says that this caller follows this topic. It
// grants no right. Returns `given` if it is valid, and a new ticket otherwise.
std::string follow_ticket(const std::string& given, const http::Peer& peer,
                          const kafka::Topic& topic) {
    static const auto kKey = random_bytes(32);
    const auto ticket_until = [&](std::int64_t minute) {
        const auto subject =
            fmt::format("{} {} {} {}", minute, topic.id.text(), topic.name, peer.name);
        return fmt::format("{}.{}", minute, sha256_hex(kKey + sha256(subject)));
    };
    const auto now = SystemClock().steady().time_since_epoch() / std::chrono::minutes{1};
    const auto until = parse_integer(given.substr(0, given.find('.'))).value_or(0);
    return until > now && sha256(given) == sha256(ticket_until(until)) ? given
                                                                       : ticket_until(now + 60);
}

api::Scan scan_message(const ScanResult& result, const PartitionLogs& logs,
                       const ScanOptions& options) {
    api::Scan out{.bytes = result.bytes,
                  .at_limit = result.is_at_limit,
                  .limit_bytes = options.bytes,
                  .limit_seconds = options.time.count()};
    std::vector<std::string> failures;
    for (const auto& range : result.remaining) {
        const auto& log = logs.at(range.partition);
        if (range.failure) {
            out.failed.push_back(range.partition);
        }
        if (!log.problem.empty()) {
            failures.push_back(log.problem);
            continue;
        }
        if (range.failure) {
            failures.push_back(
                fmt::format("partition {}: {}", range.partition, range.failure->message));
        }
        out.ranges.push_back({range.partition, range.from, range.to, log.start, log.end});
    }
    if (!failures.empty()) {
        out.warnings.push_back(fmt::format("{} could not be read: {}",
                                           counted(std::ssize(failures), "partition"),
                                           failures.front()));
    }
    return out;
}

Result<AdminAnswer> post_scan(const AdminCluster& cluster, const AdminRequest& request) {
    TRY(const auto query, parse_scan(request.body));
    RecordReader reader(cluster);
    TRY_VOID(reader.open(request.http, query));
    const bool searching = !query.options.text.empty();
    TRY(auto result, reader.scan(query));
    const auto& topic = reader.topic.name;
    AdminAnswer answer;
    // The event omits the text, because viewers without the right to read records see events.
    answer.event = searching
                       ? fmt::format("searched {} of {} and found {}", rounded_size(result.bytes),
                                     topic, counted(result.records.size(), "record"))
                       : read_event(topic, result.records);
    answer.body = api::write(scan_message(result, reader.logs, query.options));
    answer.body["records"] = std::move(result.records);
    answer.body["topic_id"] = reader.topic.id.text();
    if (query.follow) {
        const auto ticket = follow_ticket(*query.follow, request.http.peer, reader.topic);
        answer.body["follow"] = ticket;
        answer.event = ticket == *query.follow ? "" : "began to follow the records of " + topic;
    }
    return answer;
}

}  // namespace

std::vector<AdminRoute> record_routes() {
    constexpr auto kInteger = coordinator::ParameterType::integer;
    auto route = admin_route("GET", "/v1/topics/{topic}/records", get_records, "getRecords",
                             "Returns records of a partition, by default the latest. The token "
                             "needs the right `read_records`",
                             "Records");
    route.api.query = {{.name = "partition",
                        .type = kInteger,
                        .description = "The default is 0.",
                        .most = std::numeric_limits<std::int32_t>::max()},
                       {.name = "offset", .type = kInteger, .description = "Start at this offset."},
                       {.name = "timestamp",
                        .type = kInteger,
                        .description = "Start at this time, in milliseconds since 1970."},
                       {.name = "limit",
                        .type = kInteger,
                        .description = "The maximum number of records. The default is 20.",
                        .least = 1,
                        .most = kMostPageRecords}};
    auto scan = admin_route("POST", "/v1/topics/{topic}/scan", post_scan, "scanRecords",
                            "Reads, searches or follows the records of all partitions, by default "
                            "the newest first. The token needs the right `read_records`",
                            "Scan", "ScanRequest");
    scan.api.is_body_optional = true;
    scan.api.route.least = http::Role::viewer;
    scan.api.route.only_reads = true;
    scan.api.route.body_limit = kMebi;
    return {std::move(route), std::move(scan)};
}

}  // namespace ballast
