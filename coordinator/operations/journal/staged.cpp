#include "coordinator/operations/journal/staged.hpp"

#include <fmt/format.h>
#include <json/json.h>

#include <algorithm>
#include <array>

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "common/document/pools.hpp"

namespace ballast::coordinator {
namespace {

constexpr std::array<std::string_view, 4> kStageStates{"waiting", "running", "done", "skipped"};

auto* first_unfinished(auto& stages) {
    const auto found = std::ranges::find_if(stages, [](const StageRecord& stage) {
        return stage.state == StageState::waiting || stage.state == StageState::running;
    });
    return found == stages.end() ? nullptr : &*found;
}

Result<int> read_count(const JsonView& view, const char* key) {
    TRY(const auto count, view.integer_or(key, 0));
    return std::in_range<int>(count)
               ? Result<int>(static_cast<int>(count))
               : fail(ErrorKind::invalid, fmt::format("/{}: is out of range", key));
}

Result<RecoveryGoal> read_recovery_goal(const JsonView& goal) {
    RecoveryGoal recovery;
    if (!goal.has("recovery")) {
        return recovery;
    }
    TRY(const auto view, goal.object("recovery"));
    TRY(recovery.source, view.string("source"));
    TRY(recovery.leader, view.string("leader"));
    TRY(recovery.last_epoch, view.integer("last_epoch"));
    TRY(recovery.end_offset, view.integer("end_offset"));
    TRY(recovery.new_epoch, view.integer("new_epoch"));
    return recovery;
}

// A member that is missing has its default, so that a later version can add members.
Result<Goal> read_goal(const Json::Value& operation) {
    TRY(const auto view, JsonView(operation).object("goal"));
    Goal goal;
    TRY(const auto role, view.string_or("role", "kafka"));
    TRY(goal.role, parse_role(role));
    TRY(goal.replicas, read_count(view, "replicas"));
    TRY(goal.replicas_before, read_count(view, "replicas_before"));
    TRY(goal.joining, view.strings("joining"));
    TRY(goal.leaving, view.strings("leaving"));
    if (view.has("hosts")) {
        TRY(const auto hosts, view.object("hosts"));
        for (const auto& node : operation["goal"]["hosts"].getMemberNames()) {
            TRY(goal.hosts[node], hosts.string(node.c_str()));
        }
    }
    TRY(goal.purge, view.boolean_or("purge", false));
    TRY(goal.rebalance, view.boolean_or("rebalance", true));
    TRY(goal.throttle, view.integer_or("throttle", 0));
    TRY(goal.step, view.string_or("step", ""));
    TRY(goal.configures, view.boolean_or("configures", false));
    TRY(goal.policy.allow_unavailable, view.boolean_or("allow_unavailable", false));
    TRY(goal.nodes, view.strings("nodes"));
    TRY(goal.also_lost, view.strings("also_lost"));
    TRY(goal.accepted_loss, view.strings("accepted_loss"));
    TRY(goal.eligible_leaders, view.boolean_or("eligible_leaders", false));
    TRY(goal.cordoned, view.strings("cordoned"));
    TRY(goal.log_dir, view.string_or("log_dir", ""));
    TRY(goal.partition, view.string_or("partition", ""));
    TRY(goal.host, view.string_or("host", ""));
    TRY(goal.recovery, read_recovery_goal(view));
    TRY(goal.exclude, view.strings("exclude"));
    if (view.has("pools")) {
        auto& pools = goal.pools.emplace();
        TRY(pools.before, document::parse_pools(to_json(operation["goal"]["pools_before"])));
        TRY(pools.after, document::parse_pools(to_json(operation["goal"]["pools"])));
    }
    return goal;
}

Result<StageRecord> read_stage(const JsonView& view) {
    StageRecord stage;
    TRY(stage.name, view.string("name"));
    TRY(const auto state, view.string("state"));
    const auto* const known = std::ranges::find(kStageStates, state);
    if (known == kStageStates.end()) {
        return fail(ErrorKind::invalid, fmt::format("/stages: unknown stage state '{}'", state));
    }
    stage.state = static_cast<StageState>(known - kStageStates.begin());
    TRY(stage.attempts, read_count(view, "attempts"));
    TRY(stage.operation, view.string("operation"));
    TRY(stage.items, view.strings("items"));
    // The API leaves these two out.
    TRY(stage.code, view.string_or("code", ""));
    TRY(stage.message, view.string_or("message", ""));
    return stage;
}

}  // namespace

std::string_view to_string(StageState state) {
    return kStageStates.at(static_cast<std::size_t>(state));
}

const StageRecord* Staged::current() const {
    return first_unfinished(stages);
}

StageRecord* Staged::current() {
    return first_unfinished(stages);
}

const StageRecord* Staged::find(std::string_view name) const {
    const auto found = std::ranges::find(stages, name, &StageRecord::name);
    return found == stages.end() ? nullptr : &*found;
}

Json::Value to_json_value(const Goal& goal) {
    Json::Value out;
    out["role"] = std::string(to_string(goal.role));
    out["replicas"] = goal.replicas;
    out["replicas_before"] = goal.replicas_before;
    out["joining"] = text_array(goal.joining);
    out["leaving"] = text_array(goal.leaving);
    out["hosts"] = Json::objectValue;
    for (const auto& [node, host] : goal.hosts) {
        out["hosts"][node] = host;
    }
    out["purge"] = goal.purge;
    out["rebalance"] = goal.rebalance;
    out["throttle"] = Json::Int64{goal.throttle};
    out["step"] = goal.step;
    out["allow_unavailable"] = goal.policy.allow_unavailable;
    if (goal.configures) {
        out["configures"] = true;
    }
    out["nodes"] = text_array(goal.nodes);
    out["also_lost"] = text_array(goal.also_lost);
    out["accepted_loss"] = text_array(goal.accepted_loss);
    out["eligible_leaders"] = goal.eligible_leaders;
    out["cordoned"] = text_array(goal.cordoned);
    if (!goal.host.empty()) {
        out["host"] = goal.host;
    }
    if (goal.pools) {
        out["pools_before"] = to_json_value(goal.pools->before);
        out["pools"] = to_json_value(goal.pools->after);
    }
    if (goal.recovery.new_epoch > 0) {
        auto& recovery = out["recovery"];
        recovery["source"] = goal.recovery.source;
        recovery["leader"] = goal.recovery.leader;
        recovery["last_epoch"] = Json::Int64{goal.recovery.last_epoch};
        recovery["end_offset"] = Json::Int64{goal.recovery.end_offset};
        recovery["new_epoch"] = Json::Int64{goal.recovery.new_epoch};
    }
    if (!goal.partition.empty()) {
        out["partition"] = goal.partition;
    }
    if (!goal.log_dir.empty()) {
        out["log_dir"] = goal.log_dir;
        out["exclude"] = text_array(goal.exclude);
    }
    return out;
}

void put_staged(const Staged& staged, Json::Value& operation) {
    operation["goal"] = to_json_value(staged.goal);
    operation["stages"] = json_array(staged.stages, [](const auto& stage) {
        return json_object({{"name", stage.name},
                            {"state", std::string(to_string(stage.state))},
                            {"attempts", stage.attempts},
                            {"operation", stage.operation},
                            {"items", text_array(stage.items)},
                            {"code", stage.code},
                            {"message", stage.message}});
    });
}

Result<Staged> read_staged(const Json::Value& operation) {
    Staged staged;
    TRY(staged.goal, read_goal(operation));
    TRY(const auto stages, JsonView(operation).objects("stages"));
    for (const auto& view : stages) {
        TRY(auto stage, read_stage(view));
        staged.stages.push_back(std::move(stage));
    }
    return staged;
}

}  // namespace ballast::coordinator
