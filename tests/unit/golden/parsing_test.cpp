// What the coordinator makes of a request for an operation with stages, if one member is missing,
// null, of another type or unknown. No agent answers, so a request that needs one ends there.
// A maintenance is missing, because its own route reads the request first.
#include <fmt/format.h>

#include <array>

#include "common/base/json.hpp"
#include "coordinator/reconcile/actions/action.hpp"
#include "tests/unit/cli_cluster/temporary_folder.hpp"
#include "tests/unit/golden/golden_file.hpp"
#include "tests/unit/plan/clusters.hpp"
#include "tests/unit/reconcile/idle_nodes.hpp"

namespace ballast::coordinator::test {
namespace {

struct CompleteRequest {
    OperationKind kind;
    const char* members;
};

constexpr std::array kCompleteRequests{
    CompleteRequest{OperationKind::scale,
                    R"({"role":"kafka","replicas":4,"remove":[],"purge":true,"rebalance":false,
                        "throttle":1048576,"allow_unavailable":true,"hosts":{"kafka-3":"d"}})"},
    CompleteRequest{OperationKind::kraft_migration,
                    R"({"goal":"kraft","allow_unavailable":true,"hosts":{}})"},
    CompleteRequest{OperationKind::finalize_upgrade, R"({"eligible_leaders":true})"},
    CompleteRequest{OperationKind::replace_node,
                    R"({"node":"kafka-2","accept_loss":true,"also_lost":["kafka-1"],
                        "loss_id":"a1"})"},
    CompleteRequest{OperationKind::rotate_certificates,
                    R"({"nodes":["kafka-1"],"allow_unavailable":true})"},
    CompleteRequest{OperationKind::rotate_ca, R"({"step":"sign","allow_unavailable":true})"},
    CompleteRequest{OperationKind::rotate_password, R"({"allow_unavailable":true})"},
    CompleteRequest{OperationKind::empty_log_dir,
                    R"({"log_dir":"/mnt/b","exclude":["orders"],"throttle":1048576})"},
    CompleteRequest{OperationKind::recover_quorum, R"({"lost":["kafka-1"],"loss_id":"a1"})"},
    CompleteRequest{OperationKind::replace_replica,
                    R"({"node":"kafka-1","partition":"orders-0","allow_unavailable":true})"}};

// It names the members of the goal that have no default value.
std::string outcome_text(const Result<Prepared>& prepared) {
    if (!prepared) {
        return prepared.error().kind == ErrorKind::invalid ? "invalid: " + prepared.error().message
                                                           : "valid, but cannot be planned";
    }
    auto goal = to_json_value(prepared->goal);
    const auto defaults = to_json_value(Goal{});
    for (const auto& name : defaults.getMemberNames()) {
        if (goal[name] == defaults[name]) {
            goal.removeMember(name);
        }
    }
    return prepared->refusal
               ? fmt::format("refused with '{}': {}", prepared->refusal->code, to_json(goal))
               : "planned: " + to_json(goal);
}

std::vector<std::pair<std::string, Json::Value>> variants_of(const Json::Value& complete) {
    std::vector<std::pair<std::string, Json::Value>> variants{{"complete", complete}};
    const auto with = [&](const std::string& name, const Json::Value& value) {
        variants.emplace_back(fmt::format("{}={}", name, to_json(value)), complete).second[name] =
            value;
    };
    const auto wrong_values = parse_json(R"([null,1.5,"",[7],{"kafka-3":7}])").value();
    with("surprise", true);
    for (const auto& name : complete.getMemberNames()) {
        variants.emplace_back("without " + name, complete).second.removeMember(name);
        for (const auto& value : wrong_values) {
            with(name, value);
        }
    }
    return variants;
}

TEST(Golden, RequestsWithStagesAreReadAsBefore) {
    const ballast::test::TemporaryFolder temporary;
    auto view = cluster_of(3, 3, {{"orders", 2, {{{0, 1, 2}, {0, 1, 2}}}}});
    AdminCluster cluster;
    cluster.folder = {temporary.path()};
    cluster.agents = [](const NodeIdentity&) { return std::make_unique<SilentAgent>(); };
    for (int id = 0; id < 3; ++id) {
        const auto name = fmt::format("kafka-{}", id);
        cluster.nodes.push_back({.cluster = "demo", .id = id, .name = name, .address = name});
    }
    AgreeingPlatform platform;
    platform.instances.running = {"kafka-0", "kafka-1", "kafka-2"};
    document::Document document;
    document.kafka.version = "3.9.2";
    const ActionContext context{cluster, platform, view, document, platform.observe().value()};

    ballast::test::GoldenLines lines;
    for (const auto& [kind, members] : kCompleteRequests) {
        // The golden file has a migration that is refused.
        view.nodes.front().offline_log_dirs = kind == OperationKind::kraft_migration ? 1 : 0;
        for (const auto& [name, request] : variants_of(parse_json(members).value())) {
            lines.insert(fmt::format("{} {} -> {}", to_string(kind), name,
                                     outcome_text(prepare_goal(kind, context, request))));
        }
    }
    ballast::test::expect_golden_kept("parsing.golden", lines);
}

}  // namespace
}  // namespace ballast::coordinator::test
