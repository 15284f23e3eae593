// The route that reads the records of a topic.
#include <fmt/format.h>
#include <json/value.h>
#include <algorithm>
#include "common/base/base64.hpp"
#include "common/base/utf8.hpp"
#include "common/kafka/api.hpp"
#include "common/kafka/fetch.hpp"
#include "coordinator/admin/admin_route.hpp"
#include "coordinator/admin/groups/end_offsets.hpp"
#include "coordinator/admin/groups/group_questions.hpp"

namespace ballast {
namespace {

constexpr std::int64_t kUsualRecords = 20;

struct RecordQuery {
    std::string topic;
    std::int32_t partition = 0;
    std::int64_t offset = -1;
    std::int64_t timestamp = -1;
    std::int64_t limit = 0;
};

// Collects records as JSON within a budget of bytes.
class RecordPage {
  public:
    explicit RecordPage(std::int64_t limit) : limit_(limit) {}

    bool has_room() const { return records.size() < limit_ && bytes_ < kPageBytes; }

    void add(const kafka::FetchedRecord& record) {
        auto& out = records.append(Json::objectValue);
        out["offset"] = record.offset;
        out["timestamp"] = record.timestamp;
        out["transactional"] = record.transactional;
        out["key"] = shortened(record.key, kValueBytes);
        out["value"] = shortened(record.value, kValueBytes);
        out["headers"] = Json::arrayValue;
        for (const auto& [name, value] : record.headers) {
            auto& header = out["headers"].append(Json::objectValue);
            header["name"] = valid_utf8(name.substr(0, kHeaderBytes));
            header["value"] = shortened(value, kHeaderBytes);
            bytes_ += name.size();
        }
    }

    Json::Value records{Json::arrayValue};

  private:
    static constexpr std::size_t kHeaderBytes = 1024;
    static constexpr std::size_t kValueBytes = std::size_t{64} << 10U;
    static constexpr std::size_t kPageBytes = std::size_t{2} << 20U;

    std::int64_t limit_;
    std::size_t bytes_ = 0;

    Json::Value shortened(kafka::FetchedRecord::Bytes bytes, std::size_t most) {
        Json::Value out;
        if (bytes) {
            out["base64"] = to_base64(bytes->substr(0, most));
            out["size"] = bytes->size();
            bytes_ += std::min(bytes->size(), most);
        }
        return out;
    }
};

boost::asio::awaitable<Result<std::int64_t>> ask_one_offset(kafka::Exchange& leader,
                                                            RecordQuery query, std::int64_t which,
                                                            kafka::CallLimit limit) {
    const std::vector<kafka::TopicPartitions> asked{{query.topic, {query.partition}}};
    CO_TRY(const auto listed, co_await ask_offsets(leader, asked, which, limit));
    if (listed.empty()) {
        co_return fail(ErrorKind::unreachable, "the leader returned no offset");
    }
    CO_TRY_VOID(kafka::check_error(listed.front().error, {}));
    co_return listed.front().offset;
}

boost::asio::awaitable<Result<Json::Value>> ask_records(kafka::Exchange& leader, RecordQuery query,
                                                        kafka::CallLimit limit) {
    constexpr int kMostFetches = 6;  // A fetch ends at the end of a segment.
    CO_TRY(const auto start, co_await ask_one_offset(leader, query, kafka::kEarliestOffset, limit));
    CO_TRY(const auto end, co_await ask_one_offset(leader, query, kafka::kLatestOffset, limit));
    auto next = query.offset >= 0 ? query.offset : end - query.limit;
    if (query.timestamp >= 0) {
        CO_TRY(next, co_await ask_one_offset(leader, query, query.timestamp, limit));
        next = next < 0 ? end : next;
    }
    next = std::max(start, std::min(next, end));
    RecordPage page(query.limit);
    const auto add = [&page](const kafka::FetchedRecord& record) {
        page.add(record);
        return page.has_room();
    };
    for (int i = 0; i < kMostFetches && next < end && page.has_room(); ++i) {
        CO_TRY(const auto batches,
               co_await leader.ask(kafka::ApiKey::fetch,
                                   kafka::encode_fetch(query.topic, query.partition, next),
                                   kafka::decode_fetch, limit));
        CO_TRY(next, kafka::visit_records(batches, next, add));
    }
    Json::Value out;
    out["records"] = std::move(page.records);
    out["log_start_offset"] = start;
    out["log_end_offset"] = end;
    out["next_offset"] = next;
    co_return out;
}

Result<AskedBroker*> find_leader(AskedBrokers& brokers, const RecordQuery& query) {
    const auto missing = fail(
        ErrorKind::not_found,
        fmt::format("there is no topic '{}' with a partition {}", query.topic, query.partition));
    if (!coordinator::is_name(query.topic)) {
        return missing;
    }
    brokers.ask_each<void>(
        brokers.all(), [](auto& broker, auto limit) { return broker.exchange.negotiate(limit); });
    TRY(const auto metadata, read_topics(brokers, {query.topic}));
    for (const auto& topic : metadata.topics) {
        const auto found =
            std::ranges::find(topic.partitions, query.partition, &kafka::Partition::index);
        if (found == topic.partitions.end()) {
            continue;
        }
        if (auto* const leader = brokers.find(found->leader)) {
            return leader;
        }
        return fail(ErrorKind::unreachable,
                    fmt::format("{}-{} has no leader", query.topic, query.partition));
    }
    return missing;
}

Result<AdminAnswer> get_records(const AdminCluster& cluster, const AdminRequest& request) {
    using coordinator::integer_or;
    const auto& http = request.http;
    if (!http.peer.reads_records) {
        return fail(ErrorKind::refused,
                    "reading records needs a token from `ballast token create NAME --role viewer "
                    "--read-records`",
                    "RECORDS_NOT_ALLOWED");
    }
    const RecordQuery query{
        .topic = http.parameters.at("topic"),
        .partition = static_cast<std::int32_t>(integer_or(http, "partition", 0)),
        .offset = integer_or(http, "offset", -1),
        .timestamp = integer_or(http, "timestamp", -1),
        .limit = integer_or(http, "limit", kUsualRecords)};
    if (query.offset >= 0 && query.timestamp >= 0) {
        return fail(ErrorKind::invalid, "give either an offset or a timestamp, not both");
    }
    AskedBrokers brokers(broker_agents(cluster), std::chrono::seconds{5});
    TRY(auto* const leader, find_leader(brokers, query));
    auto answers = brokers.ask_each<Json::Value>({leader}, [&](auto& broker, auto limit) {
        return ask_records(broker.exchange, query, limit);
    });
    AdminAnswer answer;
    TRY(answer.body, std::move(answers.front()));
    if (const auto& records = answer.body["records"]; !records.empty()) {
        answer.event = fmt::format("read offsets {} to {} of {}-{}", records[0]["offset"].asInt64(),
                                   records[records.size() - 1]["offset"].asInt64(), query.topic,
                                   query.partition);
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
    route.api.path = {{.name = "topic", .description = "The name of the topic."}};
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
                        .most = 100}};
    return {std::move(route)};
}

}  // namespace ballast
