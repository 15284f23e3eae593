#include "coordinator/operations/journal/staged.hpp"

#include <algorithm>
#include <array>

#include "common/agent_api/members.hpp"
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

auto as_pools(document::BrokerPools& pools) {
    return agent_api::Converted{
        pools, [](const document::BrokerPools& all) { return to_json_value(all); },
        [](const Json::Value& stored) { return document::parse_pools(to_json(stored)); }};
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

void members(auto& json, RecoveryGoal& recovery) {
    json.required("source", recovery.source);
    json.required("leader", recovery.leader);
    json.required("last_epoch", recovery.last_epoch);
    json.required("end_offset", recovery.end_offset);
    json.required("new_epoch", recovery.new_epoch);
}

// A member that is missing has its default, so that a later version can add members.
void members(auto& json, Goal& goal) {
    json("role", agent_api::as_word(goal.role, parse_role));
    json("replicas", goal.replicas);
    json("replicas_before", goal.replicas_before);
    json("joining", goal.joining);
    json("leaving", goal.leaving);
    json("hosts", goal.hosts);
    json("purge", goal.purge);
    json("rebalance", goal.rebalance);
    json("throttle", goal.throttle);
    json("step", goal.step);
    json("allow_unavailable", goal.policy.allow_unavailable);
    json.if_any("configures", goal.configures);
    json("nodes", goal.nodes);
    json("also_lost", goal.also_lost);
    json("accepted_loss", goal.accepted_loss);
    json("eligible_leaders", goal.eligible_leaders);
    json("cordoned", goal.cordoned);
    json.if_any("host", goal.host);
    if (json.has("pools", goal.pools.has_value())) {
        auto& pools = json.kReads ? goal.pools.emplace() : *goal.pools;
        json.required("pools_before", as_pools(pools.before));
        json.required("pools", as_pools(pools.after));
    }
    if (json.has("recovery", goal.recovery.new_epoch > 0)) {
        json("recovery", goal.recovery);
    }
    json.if_any("partition", goal.partition);
    json.if_any("log_dir", goal.log_dir);
    if (json.has("exclude", !goal.log_dir.empty())) {
        json("exclude", goal.exclude);
    }
}

void members(auto& json, StageRecord& stage) {
    json.required("name", stage.name);
    json.required("state", agent_api::one_of(stage.state, kStageStates));
    json("attempts", stage.attempts);
    json.required("operation", stage.operation);
    json("items", stage.items);
    // The API leaves these two out.
    json("code", stage.code);
    json("message", stage.message);
}

void members(auto& json, Staged& staged) {
    json.required("goal", staged.goal);
    json("stages", staged.stages);
}

Json::Value to_json_value(const Goal& goal) {
    return agent_api::to_object(goal);
}

void put_staged(const Staged& staged, Json::Value& operation) {
    operation["goal"] = to_json_value(staged.goal);
    operation["stages"] = agent_api::to_object(staged.stages);
}

Result<Staged> read_staged(const Json::Value& operation) {
    return agent_api::from_object<Staged>(operation);
}

}  // namespace ballast::coordinator
