// Starts and cancels the operations that a change of the Helm chart asks for.
#include <json/value.h>

#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/collect.hpp"
#include "common/base/json.hpp"
#include "common/document/pools.hpp"
#include "coordinator/coordinator.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/reconcile/gate/configuration_gate.hpp"

namespace ballast::coordinator {

namespace net = boost::asio;

namespace {

api::ScaleRequest chart_scale_request(Role role, int count, std::int64_t throttle) {
    return {.role = std::string(to_string(role)),
            .replicas = count,
            .throttle = throttle > 0 ? Json::Value(throttle) : Json::Value("auto")};
}

}  // namespace

net::awaitable<Result<Operation>> Coordinator::begin_for_chart(OperationRequest wanted,
                                                               std::string body) {
    wanted.reason = "the chart has changed";
    wanted.by = kByChart;
    // What the chart wanted before is no longer wanted; a person's operation is waited for.
    const auto* const other = std::as_const(operations_).book().active();
    wanted.supersede = other != nullptr && other->by == wanted.by &&
                       other->work.kind == OperationKind::apply &&
                       wanted.work.kind == OperationKind::apply;
    co_return co_await begin_unasked(std::move(wanted), std::move(body));
}

net::awaitable<Result<Operation>> Coordinator::begin_unasked(OperationRequest wanted,
                                                             std::string body) {
    auto begun = co_await begin_operation(api_, std::move(wanted), Asker::cluster, std::move(body));
    co_return begun ? Result<Operation>(*std::move(begun))
                    : std::unexpected(to_error(begun.error()));
}

net::awaitable<guard::Effects> Coordinator::foresee_for_chart(OperationRequest wanted) {
    const auto plan = co_await plan_change(api_, std::move(wanted), Asker::cluster);
    co_return plan ? plan->effects : guard::Effects();
}

net::awaitable<Result<Operation>> Coordinator::scale_for_chart(Role role, int count,
                                                               OperationRequest request) {
    const auto body = chart_scale_request(role, count, in_.chart_throttle);
    request.work = {.kind = OperationKind::scale};
    return begin_for_chart(std::move(request), to_json(api::write(body)));
}

net::awaitable<Result<Operation>> Coordinator::scale_pools_for_chart(const document::Kafka& wanted,
                                                                     OperationRequest request) {
    auto body = chart_scale_request(Role::kafka, broker_count(wanted), in_.chart_throttle);
    body.pools = to_vector(to_json_value(wanted.pools));
    request.work = {.kind = OperationKind::scale};
    return begin_for_chart(std::move(request), to_json(api::write(body)));
}

net::awaitable<Result<Operation>> Coordinator::restore_vote(std::string node, std::string key) {
    co_return co_await begin_unasked({.work = {.kind = OperationKind::replace_node},
                                      .reason = node + " came back on an empty volume",
                                      .by = "coordinator",
                                      .key = std::move(key)},
                                     to_json(api::write(api::ReplaceNodeRequest{.node = node})));
}

net::awaitable<void> Coordinator::cancel_for_chart(std::string operation) {
    (void)co_await operations_.steer(std::move(operation), OperationEvent::cancel, kByChart);
}

net::awaitable<std::vector<document::Document>> Coordinator::read_node_documents() {
    auto names = to_vector_if(
        keeper_.view().nodes,
        [&](const auto& node) { return is_fresh(keeper_.view(), node.heard); }, &NodeView::name);
    std::vector<document::Document> documents;
    for (const auto& name : names) {
        auto* const agent = keeper_.agent(name);
        if (agent == nullptr) {
            continue;
        }
        const auto state = co_await agent_api::ask_desired_state(*agent, agent_api::kAnswerLimit);
        if (auto read = document::read_accepted(state ? state->configuration : "", name)) {
            documents.push_back(*std::move(read));
        }
    }
    co_return documents;
}

}  // namespace ballast::coordinator
