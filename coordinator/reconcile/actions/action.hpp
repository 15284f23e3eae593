// The I/O behind the stages. Everything here blocks and runs on a worker thread, never on the event
// loop. Each remote call has a deadline of seconds, and each action is safe to repeat.
#pragma once

#include <json/value.h>

#include <optional>
#include <string_view>
#include <vector>

#include "coordinator/admin/admin_cluster.hpp"
#include "coordinator/contract/messages.hpp"
#include "coordinator/operations/order.hpp"
#include "coordinator/platform/node_platform.hpp"
#include "coordinator/reconcile/stage.hpp"

namespace ballast::coordinator {

struct ActionContext {
    const AdminCluster& cluster;
    NodePlatform& platform;
    const ClusterView& view;  // a copy from just before the call
    document::Document document;
    Instances instances;
    StopPolicy policy = {};  // of the request that is prepared
};
// Errors: those of the platform.
Result<ActionContext> make_action_context(const AdminCluster& cluster, NodePlatform& platform,
                                          const ClusterView& view);

struct ActionRow {
    std::string_view name;
    Result<ActionReport> (*run)(const ActionContext& context, const Operation& operation,
                                const Action& action);
};
// An error with the code kPlatformBusy becomes a pending report, so the action is repeated for as
// long as the stage may take.
Result<ActionReport> run_action(const ActionContext& context, const Operation& operation,
                                const Action& action);

// What a request would do. It is also the answer of a dry run, so preparing changes nothing.
struct Prepared {
    Goal goal;
    api::PlanDetails details = {};      // for the caller, also if it is refused
    std::optional<Error> refusal = {};  // NOTHING_TO_DO if the cluster is as desired
};

// It has the goal, the details, and the stages or the refusal. Pure.
api::StagedPlan plan_message(OperationKind kind, const Prepared& prepared);

// `request` is in the schema of this kind of operation. Errors: invalid, and those of the
// agents. An error of the kind `refused` is the same as a refusal without details.
Result<Prepared> prepare_goal(OperationKind kind, ActionContext context, const Json::Value& request,
                              guard::Consent given = {});

// Each subject defines these in its own file.
#define BALLAST_KIND(...)
#define BALLAST_STAGED_KIND(kind, stages, cancel, Request, actions, ...) \
    std::vector<ActionRow> actions();                                    \
    Result<Prepared> prepare(const ActionContext& context, const api::Request& request);
#include "coordinator/operations/kinds.def"

std::vector<ActionRow> cordon_actions();
// Returns those of the brokers that can be cordoned. A cordon that an operator has set stays
// theirs.
std::vector<std::string> brokers_to_cordon(const ActionContext& context,
                                           const std::vector<std::string>& leaving);

std::vector<ActionRow> ensemble_actions();

// Stores the configuration and its members through the platform.
Result<ActionReport> store_member_document(const ActionContext& context, const Operation& operation,
                                           document::Document document);

// Returns the value with which each of these brokers runs, or an empty one if it has none.
std::vector<Result<std::string>> read_from_brokers(const ActionContext& context,
                                                   const std::vector<NodeIdentity>& brokers,
                                                   const char* key);

std::vector<ActionRow> split_actions();
// Refuses to leave combined mode while Kafka cannot unregister controllers.
Result<void> check_kafka_can_split(const ActionContext& context);

// Sends an election or a new replica order to the controller. The report is always pending,
// because the stage reads the result from Kafka's metadata.
Result<ActionReport> request_leaders(const ActionContext& context, const Order& order);

}  // namespace ballast::coordinator
