// Raises the feature levels of a KRaft cluster to those of its Kafka version.
#include <fmt/format.h>
#include <json/json.h>

#include <utility>

#include "common/base/json.hpp"
#include "common/base/text.hpp"
#include "common/document/protocol_version.hpp"
#include "common/kafka/features.hpp"
#include "coordinator/plan/changes/finalize_check.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "coordinator/reconcile/finalize_stages.hpp"

namespace ballast::coordinator {
namespace {

using FeatureLevels = std::vector<kafka::FeatureLevel>;

struct FeaturePlan {
    FeatureLevels present;
    FeatureLevels to_raise = {};
    std::vector<std::string> left_disabled = {};
};

boost::asio::awaitable<Result<FeatureLevels>> ask_feature_levels(kafka::Exchange& exchange,
                                                                 kafka::CallLimit /*limit*/) {
    co_return exchange.api_versions().features;
}

boost::asio::awaitable<Result<void>> update_feature(kafka::Exchange& exchange,
                                                    kafka::CallLimit limit,
                                                    kafka::FeatureLevel feature) {
    CO_TRY(const auto answer,
           co_await exchange.exchange(kafka::ApiKey::update_features, 1,
                                      kafka::encode_raise_feature(feature, limit.time), limit));
    co_return kafka::decode_update_features(answer);
}

Result<FeaturePlan> plan_features(const AdminCluster& cluster, const Goal& goal) {
    TRY(auto levels, ask_any_broker<FeatureLevels>(broker_agents(cluster), ask_feature_levels));
    FeaturePlan plan{.present = std::move(levels)};
    for (const auto& feature :
         kafka::levels_above(kafka::release_levels(goal.step), plan.present)) {
        if (feature.name == kafka::kEligibleLeaders && !goal.eligible_leaders) {
            plan.left_disabled.push_back(feature.name);
        } else {
            plan.to_raise.push_back(feature);
        }
    }
    return plan;
}

bool is_final_refusal(const Error& error) {
    return error.kind == ErrorKind::refused && error.code != "NOT_CONTROLLER" &&
           error.code != "REQUEST_TIMED_OUT";
}

Result<ActionReport> raise_features(const ActionContext& context, const Operation& operation,
                                    const Action& /*action*/) {
    if (context.view.agentless) {  // The operation may have been paused for long.
        TRY_VOID(version_to_finalize(context.view));
    }
    TRY(const auto plan, plan_features(context.cluster, operation.staged->goal));
    ActionReport report;
    for (const auto& feature : plan.to_raise) {
        const auto raised = ask_any_broker<void>(
            broker_agents(context.cluster), [&](kafka::Exchange& exchange, kafka::CallLimit limit) {
                return update_feature(exchange, limit, feature);
            });
        if (raised) {
            report.notes.push_back(feature_change_text(
                feature.name, kafka::level_of(plan.present, feature.name), feature.level));
            continue;
        }
        const auto error = in_context(raised.error(), feature.name);
        if (is_final_refusal(error)) {
            report.items = {error.code.empty() ? "REFUSED" : error.code, error.message};
        } else if (report.notes.empty()) {
            return std::unexpected(error);
        } else {
            report.pending = error.message;  // an error could not carry the notes
        }
        break;
    }
    return report;
}

// The protocol version of an attached cluster is in files that only the user can change.
std::unexpected<Error> manual_finalize_step(const ActionContext& context,
                                            const std::string& minor) {
    const auto& brokers = context.cluster.nodes;
    const auto protocols = read_from_brokers(context, brokers, document::kProtocolKey);
    std::vector<std::string> behind;
    for (std::size_t i = 0; i < protocols.size(); ++i) {
        if (document::minor_version(protocols[i].value_or("")) != minor) {
            behind.push_back(brokers[i].name);
        }
    }
    if (behind.empty()) {
        return fail(ErrorKind::refused,
                    fmt::format("all brokers already use the protocol of Kafka {}", minor),
                    "NOTHING_TO_DO");
    }
    return fail(ErrorKind::refused,
                fmt::format("all brokers run Kafka {0} and are in sync, but with ZooKeeper the "
                            "last step is yours: set {1}={0} in server.properties of {2}, and run "
                            "`ballast roll`. Kafka cannot be downgraded afterwards",
                            minor, document::kProtocolKey, join(behind, ", ")),
                "MANUAL_STEP");
}

}  // namespace

std::vector<ActionRow> finalize_actions() {
    return {{kRaiseFeatures, raise_features}};
}

// The operation book refuses it beside any other operation, which might be a downgrade.
Result<Prepared> prepare(const ActionContext& context, const api::FinalizeUpgradeRequest& request) {
    Prepared prepared{.goal = {}};
    auto& goal = prepared.goal;
    goal.eligible_leaders = *request.eligible_leaders;
    goal.step = document::minor_version(context.document.kafka.version);
    if (const auto& attached = context.view.agentless) {
        TRY(goal.step, version_to_finalize(context.view));
        if (attached->uses_zookeeper) {
            return manual_finalize_step(context, goal.step);
        }
    } else if (has_zookeeper(context.document)) {
        return fail(ErrorKind::refused,
                    fmt::format("a cluster that uses ZooKeeper has no feature levels to raise; run "
                                "`ballast upgrade finalize`, or apply a configuration in which "
                                "kafka.config sets {} to {}",
                                document::kProtocolKey, goal.step));
    }
    TRY(const auto plan, plan_features(context.cluster, goal));
    prepared.details.left_disabled = plan.left_disabled;
    auto& changes = prepared.details.changes.edit();
    for (const auto& feature : plan.to_raise) {
        changes.push_back({.key = feature.name,
                           .old = kafka::level_of(plan.present, feature.name),
                           .new_ = feature.level});
    }
    if (plan.to_raise.empty()) {
        prepared.refusal = Error{ErrorKind::refused,
                                 fmt::format("all {}feature levels are already those of Kafka {}",
                                             plan.left_disabled.empty() ? "" : "other ", goal.step),
                                 "NOTHING_TO_DO"};
    }
    return prepared;
}

}  // namespace ballast::coordinator
