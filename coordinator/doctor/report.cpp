#include "coordinator/doctor/report.hpp"

#include "common/base/json.hpp"
#include "common/base/json_array.hpp"
#include "coordinator/api/answers.hpp"
#include "coordinator/api/json_parts.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/placement/rebalance_plan.hpp"

namespace ballast::coordinator {
namespace {

Json::Value broken_rules(const std::vector<AuditRule>& rules, const AuditFacts& facts) {
    Json::Value out(Json::arrayValue);
    for (const auto& rule : rules) {
        if (const auto subjects = rule.check(facts); !subjects.empty()) {
            auto& entry = out.append(Json::Value());
            entry["code"] = std::string(rule.code);
            entry["severity"] = std::string(to_string(rule.severity));
            entry["reason"] = std::string(rule.reason);
            entry["remedy"] = std::string(rule.remedy);
            entry["subjects"] = text_array(subjects);
        }
    }
    return out;
}

Json::Value node_row(const ClusterView& view, const NodeView& node) {
    const auto may = may_stop(view, {&node.name, 1}, {});
    Json::Value out;
    out["name"] = node.name;
    out["id"] = node.id;
    out["host"] = node.address;
    out["state"] = node.heard ? node.state : "UNREACHABLE";
    out["version"] = node.version.empty() ? Json::Value() : Json::Value(node.version);
    out["may_stop"] = std::string(to_string(may.answer));
    out["blockers"] = json_array(blocker_messages(may.blockers), api::write<api::Blocker>);
    return out;
}
Json::Value broker_rows(const AuditFacts& facts) {
    const auto& view = facts.view;
    const auto& table = view.kafka.partitions;
    std::map<std::int32_t, std::size_t> replicas;
    std::map<std::int32_t, std::size_t> leaders;
    for (std::size_t place = 0; place < table.partitions(); ++place) {
        const auto partition = table.at(place);
        for (int position = 0; const auto broker : partition.replicas) {
            ++replicas[table.brokers()[broker]];
            leaders[table.brokers()[broker]] += position++ == partition.leader ? 1 : 0;
        }
    }
    Json::Value out(Json::arrayValue);
    for (const auto* const broker : nodes_of(view, Role::kafka)) {
        const auto& node = *broker;
        const auto disks = facts.disks.find(node.id);
        auto& entry = out.append(node_row(view, node));
        entry["rack"] = node.rack;
        entry["replicas"] = count_value(replicas[node.id]);
        entry["leaders"] =
            lacks_listener(view.kafka, node.id) ? Json::Value() : count_value(leaders[node.id]);
        entry["bytes"] =
            disks == facts.disks.end() ? Json::Value() : Json::Int64{disks->second.bytes};
    }
    return out;
}

// The active controller applies its own values, and a broker reports only the broker's.
std::string unread_controller_settings(const ClusterView& view) {
    return !nodes_of(view, Role::controller).empty()
               ? "; also unclean.leader.election.enable and default.replication.factor "
                 "on the dedicated controllers, which apply their own values"
               : "";
}

// Null if no plan is possible now.
Json::Value balance_summary(const AuditFacts& facts) {
    Json::Value out;
    if (const auto plan = plan_rebalance(facts.view, facts.disks, {}); plan.refused.empty()) {
        out["least"] = plan.before.least;
        out["most"] = plan.before.most;
        out["partitions_to_move"] = count_value(plan.moves.size() + plan.later);
        out["bytes_to_copy"] = Json::Int64{plan.bytes};
    }
    return out;
}

}  // namespace

Json::Value doctor_report(const AuditFacts& facts) {
    const auto& view = facts.view;
    const Moment moment{view.now, view.wall};
    Json::Value out;
    out["cluster_id"] = view.cluster;
    out["quorum"] = view.agentless->uses_zookeeper                         ? "ZooKeeper"
                    : kafka::level_of(facts.features, "kraft.version") > 0 ? "dynamic KRaft"
                                                                           : "static KRaft";
    out["topics"] = count_value(view.kafka.partitions.topics().size());
    out["partitions"] = count_value(view.kafka.partitions.partitions());
    out["health"] = api::write(health_answer(view, moment));
    out["brokers"] = broker_rows(facts);
    out["controllers"] = Json::arrayValue;
    for (const auto* const node : nodes_of(view, Role::controller)) {
        out["controllers"].append(node_row(view, *node))["is_leader"] =
            view.kafka.quorum.leader == node->id;
    }
    out["features"] = features_value(facts.features);
    out["upgrade_target"] = facts.target;
    out["roll_plan"] = api::write(plan_answer(view, moment, {}));
    out["balance"] = balance_summary(facts);
    out["groups"] = Json::arrayValue;
    for (const auto& group : facts.groups) {
        auto& entry = out["groups"].append(Json::Value());
        entry["name"] = group.name;
        entry["state"] = group.state;
        entry["members"] = count_value(group.members);
        entry["lag"] = group.lag ? Json::Int64{*group.lag} : Json::Value();
        entry["lag_known"] = !group.is_lag_unknown && !group.is_lag_partial;
        entry["lag_unavailable"] = group.is_lag_unknown;
    }
    out["complete"]["groups"] = facts.has_all_groups;
    out["complete"]["topics"] = view.agentless->blind_spot.empty();
    out["complete"]["settings"] = facts.has_all_settings();
    out["certificates"] = Json::objectValue;
    for (const auto& [owner, expires] : facts.certificates) {
        out["certificates"][owner] = to_rfc3339(expires);
    }
    const auto rules = audit_rules();
    out["rules_checked"] = count_value(rules.size());
    out["findings"] = broken_rules(rules, facts);
    out["upgrade_blockers"] = broken_rules(upgrade_rules(), facts);
    out["unreadable"] = text_array(facts.gaps);
    out["not_checked"] = not_checked(*view.agentless) + unread_controller_settings(view) +
                         (facts.unjudged_transactions.empty() ? "" : "; also ") +
                         facts.unjudged_transactions;
    return out;
}

}  // namespace ballast::coordinator
