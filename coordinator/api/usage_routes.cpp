#include "coordinator/api/usage_routes.hpp"

#include <fmt/format.h>
#include <json/value.h>
#include <prometheus/text_serializer.h>
#include <algorithm>
#include <span>

#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/text.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/gauges.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/health/partition_counts.hpp"

namespace ballast::coordinator {
namespace {

using UsageAnswer = boost::asio::awaitable<http::Response>;

template <class Row>
using SortKeys = std::map<std::string, std::function<double(const Row&)>>;

// Applies the parameters of list_parameters(), and returns the page and the total.
template <class Row, class ToJson>
Result<Json::Value> page_of(std::vector<const Row*> rows, const http::Request& request,
                            const SortKeys<Row>& keys, ToJson to_value) {
    const auto search = to_lower(text_of(request, "search"));
    const auto name = request.query.find("name");
    std::erase_if(rows, [&](const Row* row) {
        return (name != request.query.end() && row->name != name->second) ||
               !to_lower(row->name).contains(search);
    });
    const auto sort = text_of(request, "sort");
    if (sort.empty() || sort == "name") {
        std::ranges::sort(rows, {}, &Row::name);
    } else if (const auto key = keys.find(sort); key != keys.end()) {
        std::ranges::sort(rows, {}, [&](const Row* row) {
            return std::pair(-key->second(*row), std::string_view(row->name));
        });
    } else {
        std::string known = "name";
        for (const auto& one : keys) {
            known += ", " + one.first;
        }
        return fail(ErrorKind::invalid, fmt::format("sort={}: must be one of {}", sort, known));
    }
    Json::Value out;
    out["total"] = count_value(rows.size());
    out["items"] = Json::arrayValue;
    const auto first = std::min(integer_or(request, "offset", 0), std::ssize(rows));
    const auto last = std::min(first + integer_or(request, "limit", 50), std::ssize(rows));
    for (const auto* const row : std::span(rows.begin() + first, rows.begin() + last)) {
        out["items"].append(to_value(*row));
    }
    return out;
}

std::vector<Parameter> list_parameters(std::string_view sort_keys, Parameter filter) {
    using enum ParameterType;
    return {{.name = "name", .type = text, .description = "Return only the entry with this name."},
            {.name = "search",
             .type = text,
             .description = "Return only entries whose name contains this text, in any case."},
            std::move(filter),
            {.name = "sort",
             .description =
                 fmt::format("Sort by `name` (the default), or descending by {}.", sort_keys)},
            {.name = "offset", .type = integer, .description = "The number of entries to skip."},
            {.name = "limit",
             .type = integer,
             .description = "The maximum number of entries. The default is 50.",
             .least = 1,
             .most = 200}};
}

std::int64_t unix_seconds(WallTime time) {
    return std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
}

Lag lag_in_topic(const GroupLag& group, const std::string& topic) {
    const auto place =
        static_cast<std::size_t>(std::ranges::find(group.topics, topic) - group.topics.begin());
    return place < group.topic_lags.size() ? group.topic_lags[place] : Lag{};
}

api::GroupUsage group_usage(const GroupLag& group, const std::string& topic, Moment now) {
    const auto in_topic = lag_in_topic(group, topic);
    return {
        .name = group.name,
        .state = group.state,
        .members = as_count(group.members),
        .lag = group.records,
        .topic_lag = in_topic.records,
        .topic_lag_is_partial = in_topic.more,
        .lag_seconds =
            group.records || group.age.count() > 0 ? api::Maybe(group.age.count()) : std::nullopt,
        .stalled_seconds = group.stalled.count(),
        .uncommitted_partitions = group.uncommitted_partitions,
        .trend = to_vector(group.trend, [&](const auto& point) {
            return api::LagPoint{unix_seconds(now.wall - (now.steady - point.at)), point.records};
        })};
}

RowAnswer get_group_usage(ApiParts& parts, http::Request request) {
    const auto& reading = parts.usage.lag;
    const auto topic = text_of(request, "topic");
    std::vector<const GroupLag*> rows;
    for (const auto& group : reading.groups) {
        if (topic.empty() || std::ranges::binary_search(group.topics, topic)) {
            rows.push_back(&group);
        }
    }
    const SortKeys<GroupLag> keys{
        {"lag", [](const GroupLag& row) { return static_cast<double>(row.records.value_or(-1)); }},
        {"lag_seconds", [](const GroupLag& row) { return static_cast<double>(row.age.count()); }},
        {"topic_lag",
         [&](const GroupLag& row) {
             return static_cast<double>(lag_in_topic(row, topic).records.value_or(-1));
         }},
        {"members", [](const GroupLag& row) { return static_cast<double>(row.members); }}};
    const Moment now{parts.clock.steady(), parts.clock.wall()};
    CO_TRY(auto page, page_of(std::move(rows), request, keys, [&](const GroupLag& row) {
               return api::write(group_usage(row, topic, now));
           }));
    page["age_seconds"] = or_null(seconds_since(reading.taken, now.steady));
    page["warnings"] = text_array(reading.warnings);
    co_return http::json_response(page);
}

struct UsedTopic {
    std::string_view name;
    const TopicEntry* entry = nullptr;
    std::optional<std::int64_t> bytes = {};
    std::optional<double> traffic = {};
    int groups = 0;
};

std::unordered_map<std::string_view, UsedTopic> used_topics(const ClusterView& view,
                                                            const Usage& usage) {
    std::unordered_map<std::string_view, UsedTopic> topics;
    for (const auto& entry : view.kafka.partitions.topics()) {
        auto& topic = topics[entry.name] = {.name = entry.name, .entry = &entry};
        if (const auto use = usage.topics.find(entry.name); use != usage.topics.end()) {
            topic.bytes = use->second.bytes;
            topic.traffic = use->second.traffic;
        }
    }
    for (const auto& group : usage.lag.groups) {
        for (const auto& name : group.topics) {
            if (const auto topic = topics.find(name); topic != topics.end()) {
                ++topic->second.groups;
            }
        }
    }
    return topics;
}

UsageAnswer get_topic_usage(ApiParts& parts, http::Request request) {
    const auto view = parts.view();
    if (!view || !has_fresh_metadata(*view)) {
        co_return http::error_response(503, "NO_VIEW",
                                       "the coordinator has no current metadata from Kafka");
    }
    parts.usage.wants_topics = true;
    const auto topics = used_topics(*view, parts.usage);
    const bool with_internal = flag(request, "internal");
    std::vector<const UsedTopic*> rows;
    for (const auto& [name, topic] : topics) {
        if (with_internal || !topic.entry->internal) {
            rows.push_back(&topic);
        }
    }
    const SortKeys<UsedTopic> keys{
        {"partitions", [](const UsedTopic& row) { return static_cast<double>(row.entry->count); }},
        {"bytes", [](const UsedTopic& row) { return static_cast<double>(row.bytes.value_or(-1)); }},
        {"traffic", [](const UsedTopic& row) { return row.traffic.value_or(-1); }},
        {"groups", [](const UsedTopic& row) { return static_cast<double>(row.groups); }}};
    const auto registered = registered_brokers(view->kafka);
    const MinIsr min_isr(view->kafka);
    const auto page = page_of(std::move(rows), request, keys, [&](const UsedTopic& row) {
        const auto counts = count_topic(view->kafka.partitions, *row.entry, min_isr, registered);
        return json_object({{"name", row.entry->name},
                            {"partitions", row.entry->count},
                            {"replication_factor", count_value(counts.replication_factor)},
                            {"under_replicated", count_value(counts.partitions.under_replicated)},
                            {"offline", count_value(counts.partitions.offline)},
                            {"bytes", or_null(row.bytes)},
                            {"traffic", or_null(row.traffic)},
                            {"groups", row.groups}});
    });
    co_return page ? http::json_response(*page) : http::error_response(page.error());
}

UsageAnswer get_load_history(ApiParts& parts, http::Request /*request*/) {
    Json::Value out;
    out["samples"] = json_array(parts.usage.history, [](const auto& sample) {
        return json_object({{"at", unix_seconds(sample.at)},
                            {"bytes_in", or_null(sample.bytes_in)},
                            {"bytes_out", or_null(sample.bytes_out)},
                            {"canary_ms", or_null(sample.canary_ms)},
                            {"under_replicated", or_null(sample.under_replicated)},
                            {"disk_percent", or_null(sample.disk_percent)}});
    });
    co_return http::json_response(out);
}

}  // namespace

std::vector<ApiOperation> make_usage_rows(ApiParts& parts) {
    auto groups =
        api_row(parts, "GET", "/v1/usage/groups", answering<get_group_usage>, "listGroupUsage",
                "Lists consumer groups with their last measured lag and its trend", "GroupUsages");
    groups.query = list_parameters(
        "`lag`, `lag_seconds`, `topic_lag` or `members`",
        {.name = "topic", .description = "Return only groups that read this topic."});
    auto topics = api_row(
        parts, "GET", "/v1/usage/topics", get_topic_usage, "listTopicUsage",
        "Lists topics with their last measured size and traffic, and asks for a new measurement",
        "TopicUsages");
    topics.query = list_parameters("`partitions`, `bytes`, `traffic` or `groups`",
                                   {.name = "internal",
                                    .type = ParameterType::boolean,
                                    .description = "Include internal topics."});
    topics.needs_view = true;
    std::vector rows{std::move(groups), std::move(topics),
                     api_row(parts, "GET", "/v1/usage/history", get_load_history, "getLoadHistory",
                             "Returns the cluster's load in the last hour", "LoadHistory")};
    for (auto& row : rows) {
        row.route.least = http::Role::viewer;
    }
    return rows;
}

std::string consumer_metrics(const LagReading& reading) {
    if (reading.is_turned_off) {
        return {};
    }
    prometheus::Registry now;
    Gauges(now, "ballast_consumergroups_complete",
           "Whether the last reading covered all consumer groups")
        .add({}, reading.taken && reading.warnings.empty() ? 1 : 0);
    Gauges(now, "ballast_consumergroups_reading_seconds",
           "Duration of the last reading of the consumer groups")
        .add({}, std::chrono::duration<double>(reading.took).count());
    return prometheus::TextSerializer().Serialize(now.Collect()) + reading.metrics;
}

}  // namespace ballast::coordinator
