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

api::BrokerLoad load_message(const BrokerLoad& load, bool knows_traffic) {
    return {.bytes = load.bytes,
            .leaders = static_cast<std::int64_t>(load.leaders),
            .traffic =
                knows_traffic ? api::Maybe(static_cast<std::int64_t>(load.traffic)) : std::nullopt};
}

RowAnswer post_plan(ApiParts& parts, Request request) {
    CO_TRY(const auto root, parse_json(request.body, {.bytes = kLargestRebalance}));
    const auto options = read_rebalance_options(root);
    if (!options) {
        co_return http::error_response(422, "INVALID", options.error().message);
    }
    if (const auto limit = read_move_limit(root["throttle"]);
        !limit && root["throttle"].isNumeric()) {
        co_return http::error_response(422, "INVALID", limit.error().message);
    }
    const auto plan = co_await plan_rebalance_now(parts, *options);
    auto answer = co_await rebalance_answer(parts, plan, options->empty);
    auto& preview = answer.preview.edit() = rebalance_preview(answer);
    add_effects(preview, plan.refused.empty() ? fewer_replicas_effects(plan) : guard::Effects());
    if (!options->topic.empty()) {
        preview.object = "topic " + options->topic;
    }
    const auto wanted = asked_by(
        request.peer, {.kind = options->disks ? OperationKind::disks : OperationKind::rebalance,
                       .options = {.nodes = plan.nodes}});
    add_unsafe_turns(parts, wanted, preview);
    add_obstacles(parts, wanted, {}, preview);
    co_return message_response(answer);
}

}  // namespace

net::awaitable<api::RebalancePlan> rebalance_answer(ApiParts& parts, const RebalancePlan& plan,
                                                    std::string log_dir) {
    api::RebalancePlan answer{
        .remaining_metadata = api::if_any(co_await warn_about_log_dir(parts, log_dir)),
        .later = static_cast<std::int64_t>(plan.later),
        .bytes = plan.bytes,
        .least_bytes = plan.bound,
        .before = {plan.before.least, plan.before.most},
        .after = {plan.after.least, plan.after.most},
        .nodes = plan.nodes,
        .held = plan.held.names,
        .cordoned = plan.cordoned,
        .refused = blocker_messages(plan.refused),
        .warnings = blocker_messages(plan.warnings)};
    for (const auto& move : plan.moves) {
        answer.partitions.push_back({move.topic, move.partition, {move.to.begin(), move.to.end()}});
    }
    for (const auto& move : plan.disk_moves) {
        answer.on_disks.edit().push_back({fmt::format("kafka-{}", move.broker), move.topic,
                                          move.partition, move.from, move.to, move.bytes});
    }
    for (const auto& broker : plan.brokers) {
        answer.brokers.edit().push_back({fmt::format("kafka-{}", broker.id),
                                         load_message(broker.before, plan.knows_traffic),
                                         load_message(broker.after, plan.knows_traffic)});
    }
    co_return with_age(*parts.view(), {parts.clock.steady(), parts.clock.wall()},
                       std::move(answer));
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
    auto row = api_row(parts, "POST", "/v1/plan/rebalance", answering<post_plan>, "planRebalance",
                       "Plans a rebalance without starting it, and returns the reassignments in "
                       "the format of kafka-reassign-partitions",
                       "RebalancePlan");
    row.route.only_reads = true;
    row.route.body_limit = kLargestRebalance;
    row.body = "RebalanceOptions";
    return row;
}

}  // namespace ballast::coordinator
