#include "coordinator/api/rebalance_routes.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <memory>
#include <set>
#include <utility>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/base/json_range.hpp"
#include "common/http/envelope.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/api_row.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/api/preview_routes.hpp"
#include "coordinator/operations/journal/roll_options_json.hpp"
#include "coordinator/preview/plan_previews.hpp"
#include "coordinator/reconcile/gate/gate_preview.hpp"
#include "coordinator/reconcile/gate/rebalance_gate.hpp"

namespace ballast::coordinator {
namespace {

namespace net = boost::asio;
using http::Request;
using http::Response;

std::unexpected<Error> bad_option(std::string message) {
    return fail(ErrorKind::invalid, std::move(message));
}

// Kafka's tool has "any" for each replica whose directory the broker chooses.
Result<void> check_log_dirs(const Json::Value& entry, std::size_t index) {
    const auto& directories = entry["log_dirs"];
    if (directories.isNull()) {
        return {};
    }
    if (!directories.isArray() || directories.size() != entry["replicas"].size()) {
        return bad_option(fmt::format(
            "/plan/partitions/{}/log_dirs: must be a list with one entry for each replica", index));
    }
    for (Json::ArrayIndex i = 0; i < directories.size(); ++i) {
        if (directories[i] != "any") {
            return bad_option(fmt::format(
                "/plan/partitions/{}/log_dirs/{}: a plan cannot choose log directories; write "
                "\"any\" or remove log_dirs. `ballast rebalance --disks` and `--empty DIR` move "
                "replicas between log directories",
                index, i));
        }
    }
    return {};
}

// As kafka-reassign-partitions writes and reads it.
Result<std::vector<PartitionMove>> read_given(const Json::Value& plan) {
    TRY(const auto entries, JsonView(plan).objects("partitions"));
    std::vector<PartitionMove> moves;
    std::set<std::pair<std::string, std::int64_t>> seen;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        PartitionMove move;
        TRY(move.topic, entries[i].string("topic"));
        TRY(const auto partition, entries[i].integer("partition"));
        if (!std::in_range<std::int32_t>(partition)) {
            return bad_option(fmt::format("/plan/partitions/{}/partition: is out of range", i));
        }
        if (!seen.emplace(move.topic, partition).second) {
            return bad_option(fmt::format("/plan/partitions/{}: {}-{} is in the plan twice", i,
                                          move.topic, partition));
        }
        move.partition = static_cast<std::int32_t>(partition);
        const auto& entry = plan["partitions"][static_cast<Json::ArrayIndex>(i)];
        for (const auto& id : entry["replicas"]) {
            if (!id.isInt() || std::ranges::find(move.to, id.asInt()) != move.to.end()) {
                return bad_option(fmt::format(
                    "/plan/partitions/{}/replicas: must be a list of broker IDs without duplicates",
                    i));
            }
            move.to.push_back(id.asInt());
        }
        if (move.to.empty()) {
            return bad_option(fmt::format("/plan/partitions/{}/replicas: is missing", i));
        }
        TRY_VOID(check_log_dirs(entry, i));
        moves.push_back(std::move(move));
    }
    return moves.empty() ? bad_option("/plan/partitions: is empty")
                         : Result<std::vector<PartitionMove>>(std::move(moves));
}

Json::Value spread_value(const Spread& spread) {
    return json_object({{"least", spread.least}, {"most", spread.most}});
}

Json::Value load_value(const BrokerLoad& load, bool knows_traffic) {
    Json::Value out;
    out["bytes"] = Json::Int64{load.bytes};
    out["leaders"] = count_value(load.leaders);
    out["traffic"] =
        knows_traffic ? Json::Value(static_cast<Json::Int64>(load.traffic)) : Json::Value();
    return out;
}

net::awaitable<Response> post_plan(ApiParts& parts, Request request) {
    const auto root = parse_json(request.body, {.bytes = kLargestRebalance});
    if (!root) {
        co_return http::error_response(root.error());
    }
    const auto options = read_rebalance_options(*root);
    if (!options) {
        co_return http::error_response(422, "INVALID", options.error().message);
    }
    if (const auto limit = read_move_limit((*root)["throttle"]);
        !limit && (*root)["throttle"].isNumeric()) {
        co_return http::error_response(422, "INVALID", limit.error().message);
    }
    const auto plan = co_await plan_rebalance_now(parts, *options);
    auto answer = rebalance_answer(plan, *parts.view(), {parts.clock.steady(), parts.clock.wall()});
    if (const auto remaining = co_await warn_about_log_dir(parts, options->empty);
        !remaining.empty()) {
        answer["remaining_metadata"] = remaining;
    }
    auto preview = rebalance_preview(answer);
    if (!options->topic.empty()) {
        preview.object = "topic " + options->topic;
    }
    const auto wanted = asked_by(
        request.peer, {.kind = options->disks ? OperationKind::disks : OperationKind::rebalance,
                       .options = {.nodes = plan.nodes}});
    add_unsafe_turns(parts, wanted, preview);
    add_obstacles(parts, wanted, {}, preview);
    co_return preview_response(preview, std::move(answer));
}

}  // namespace

Json::Value rebalance_answer(const RebalancePlan& plan, const ClusterView& view, Moment moment) {
    Json::Value out;
    out["version"] = 1;
    out["partitions"] = Json::Value(Json::arrayValue);
    for (const auto& move : plan.moves) {
        Json::Value entry;
        entry["topic"] = move.topic;
        entry["partition"] = move.partition;
        entry["replicas"] = json_array(move.to);
        out["partitions"].append(std::move(entry));
    }
    for (const auto& move : plan.disk_moves) {
        out["on_disks"].append(json_object({{"node", fmt::format("kafka-{}", move.broker)},
                                            {"topic", move.topic},
                                            {"partition", move.partition},
                                            {"from", move.from},
                                            {"to", move.to},
                                            {"bytes", Json::Int64{move.bytes}}}));
    }
    for (const auto& broker : plan.brokers) {
        out["brokers"].append(
            json_object({{"node", fmt::format("kafka-{}", broker.id)},
                         {"before", load_value(broker.before, plan.knows_traffic)},
                         {"after", load_value(broker.after, plan.knows_traffic)}}));
    }
    out["later"] = count_value(plan.later);
    out["bytes"] = Json::Int64{plan.bytes};
    out["least_bytes"] = Json::Int64{plan.bound};
    out["before"] = spread_value(plan.before);
    out["after"] = spread_value(plan.after);
    out["nodes"] = text_array(plan.nodes);
    out["held"] = text_array(plan.held.names);
    out["cordoned"] = text_array(plan.cordoned);
    out["refused"] = blockers_value(plan.refused);
    out["warnings"] = blockers_value(plan.warnings);
    put_age(view, moment, out);
    return out;
}

Result<RebalanceOptions> read_rebalance_options(const Json::Value& root) {
    if (!root.isObject()) {
        return bad_option("the request must be a JSON object");
    }
    const JsonView view(root);
    RebalanceOptions options;
    TRY(options.leave, view.strings("leave"));
    TRY(options.exclude, view.strings("exclude"));
    TRY(options.topic, view.string_or("topic", ""));
    TRY(options.leaders, view.boolean_or("leaders", false));
    if (root.isMember("plan")) {
        TRY(options.given, read_given(root["plan"]));
    }
    TRY(options.accepts_fewer_replicas, view.boolean_or("accept_fewer_replicas", false));
    TRY(options.empty, view.string_or("empty", ""));
    TRY(options.disks, view.boolean_or("disks", false));
    options.disks = options.disks || !options.empty.empty();
    if (options.disks && (!options.leave.empty() || !options.topic.empty() || options.leaders ||
                          !options.given.empty())) {
        return bad_option(
            "/disks: moves replicas within each broker and cannot be combined with leave, topic, "
            "leaders or plan");
    }
    if (root.isMember("replicas") != !options.topic.empty()) {
        return bad_option("/replicas: must be given together with /topic");
    }
    if (!options.topic.empty()) {
        const auto replicas = integer_within(root["replicas"], 1, static_cast<int>(kMaxReplicas));
        if (!replicas) {
            return bad_option(
                fmt::format("/replicas: must be an integer from 1 to {}", kMaxReplicas));
        }
        options.replicas = *replicas;
    }
    return options;
}

ApiOperation make_rebalance_plan_row(ApiParts& parts) {
    auto row = api_row(parts, "POST", "/v1/plan/rebalance", post_plan, "planRebalance",
                       "Plans a rebalance without starting it, and returns the reassignments in "
                       "the format of kafka-reassign-partitions",
                       "RebalancePlan");
    row.route.only_reads = true;
    row.route.body_limit = kLargestRebalance;
    row.body = "RebalanceOptions";
    return row;
}

}  // namespace ballast::coordinator
