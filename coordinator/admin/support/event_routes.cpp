#include "coordinator/admin/support/event_routes.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/json.hpp"
#include "coordinator/admin/support/agent_log_source.hpp"
#include "coordinator/admin/support/event_file_source.hpp"
#include "coordinator/admin/support/log_entry.hpp"

namespace ballast {
namespace {

LogQuery event_query(const http::Request& request, int default_tail) {
    return {.since = coordinator::text_of(request, "since"),
            .level = coordinator::text_of(request, "level"),
            .tail = static_cast<int>(coordinator::integer_or(request, "tail", default_tail))};
}

Result<void> read_own_events(const AdminCluster& cluster, const LogQuery& query,
                             const LogSource::OnLine& on_line) {
    const SystemClock clock;
    return EventFileSource(cluster.folder, clock)
        .read({.name = kCoordinatorEvents}, query, on_line, {});
}

// The rotation of the event log limits the answer to about 2 MiB.
Result<AdminAnswer> get_coordinator_events(const AdminCluster& cluster,
                                           const AdminRequest& request) {
    AdminAnswer answer;
    TRY_VOID(read_own_events(cluster, event_query(request.http, kMostLogTail),
                             [&](std::string_view line) {
                                 answer.bytes += masked_log_line(line);
                                 return true;
                             }));
    return answer;
}

// Keeps the newest events of all that it is given.
class NewestEvents {
  public:
    explicit NewestEvents(int most) : most_(static_cast<std::size_t>(most)) {}

    LogSource::OnLine reader_of(std::string node) {
        return [this, node = std::move(node)](std::string_view text) {
            if (auto line = parse_log_line(text)) {
                auto time = line->ts;
                events_.emplace(std::move(time), std::pair(node, *std::move(line)));
            }
            if (events_.size() > most_) {
                events_.erase(events_.begin());
            }
            return true;
        };
    }

    Json::Value list() const {
        Json::Value out(Json::arrayValue);
        for (const auto& event : events_ | std::views::values) {
            const auto& [node, line] = event;
            out.append(event_to_json(line, node));
        }
        return out;
    }

  private:
    std::size_t most_;
    std::multimap<std::string, std::pair<std::string, LogLine>> events_;  // by time
};

Result<AdminAnswer> get_cluster_events(const AdminCluster& cluster, const AdminRequest& request) {
    constexpr int kDefaultTail = 100;
    constexpr std::ptrdiff_t kAgentsAtOnce = 16;  // their answers are in memory together
    constexpr std::chrono::seconds kAgentLimit{5};
    constexpr std::chrono::seconds kTotalLimit{30};
    const auto query = event_query(request.http, kDefaultTail);
    NewestEvents events(query.tail.value_or(0));
    TRY_VOID(read_own_events(cluster, query, events.reader_of(kCoordinatorEvents)));
    AdminAnswer answer;
    auto& missing = answer.body["missing"] = Json::Value(Json::arrayValue);
    const SystemClock clock;
    const auto end = clock.steady() + kTotalLimit;
    for (auto next = cluster.nodes.begin(); next != cluster.nodes.end();) {
        const std::vector<NodeIdentity> batch(
            next, next + std::min(kAgentsAtOnce, cluster.nodes.end() - next));
        next += std::ssize(batch);
        const auto answers =
            clock.steady() < end
                ? agent_api::ask_all(cluster.agents, batch,
                                     {.target = log_target("/v1/events", query)}, kAgentLimit)
                : std::vector<Result<std::string>>(
                      batch.size(),
                      fail(ErrorKind::timed_out,
                           "the node was not asked, because other agents took too long"));
        for (std::size_t i = 0; i < batch.size(); ++i) {
            if (answers[i]) {
                LineSplitter().feed(*answers[i], events.reader_of(batch[i].name));
            } else {
                missing.append(
                    json_object({{"node", batch[i].name}, {"reason", answers[i].error().message}}));
            }
        }
    }
    answer.body["events"] = events.list();
    return answer;
}

}  // namespace

std::vector<coordinator::Parameter> log_parameters(int most_tail, const char* tail_description) {
    using coordinator::ParameterType;
    return {{.name = "since",
             .type = ParameterType::text,
             .description = "Returns only entries from this time on: a duration such as `5m`, or "
                            "an RFC 3339 time in UTC."},
            {.name = "level",
             .type = ParameterType::text,
             .description = "Returns only entries of this level or above, such as `WARN`."},
            {.name = "tail",
             .type = ParameterType::integer,
             .description = tail_description,
             .most = most_tail}};
}

std::vector<AdminRoute> event_routes() {
    constexpr int kMostMerged = 1000;
    auto own =
        admin_route("GET", "/v1/coordinator/events", get_coordinator_events, "getCoordinatorEvents",
                    "Returns the coordinator's event log, which records each change and who "
                    "requested it, as one JSON object per line",
                    "");
    own.api.content_type = "application/x-ndjson";
    own.api.query = log_parameters(kMostLogTail, "Returns only the last N matching events.");
    own.api.refusals = {};
    auto all = admin_route("GET", "/v1/cluster/events", get_cluster_events, "listClusterEvents",
                           "Lists the latest events of the coordinator and all nodes in time order",
                           "ClusterEvents");
    all.api.query =
        log_parameters(kMostMerged, "Returns the last N matching events. The default is 100.");
    all.api.refusals = {};
    return {std::move(own), std::move(all)};
}

}  // namespace ballast
