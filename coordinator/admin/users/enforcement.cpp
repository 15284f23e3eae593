#include "coordinator/admin/users/enforcement.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "common/agent_api/at_once.hpp"
#include "common/base/clock.hpp"
#include "common/cluster/operator_access.hpp"
#include "common/cluster/revocations.hpp"
#include "common/kafka/broker_questions.hpp"
#include "common/kafka/exchange.hpp"
#include "common/kafka/metadata.hpp"
#include "coordinator/admin/support/log_source.hpp"
#include "coordinator/admin/users/revoked_users.hpp"
#include "coordinator/state/revocation_file.hpp"

namespace ballast {
namespace {

Result<kafka::Metadata> read_registered_brokers(const AdminCluster& cluster) {
    return ask_any_broker<kafka::Metadata>(
        broker_agents(cluster),
        [](kafka::Exchange& exchange, kafka::CallLimit limit) {
            return kafka::ask_metadata(exchange, {}, limit);
        },
        agent_api::kAnswerLimit);
}

std::vector<RevocationProof> ask_for_proofs(const AdminCluster& cluster) {
    std::vector<NodeIdentity> brokers;
    std::ranges::copy_if(cluster.nodes, std::back_inserter(brokers),
                         [](const NodeIdentity& node) { return node.role == Role::kafka; });
    const auto reports = agent_api::ask_nodes(cluster.agents, brokers);
    std::optional<Result<kafka::Metadata>> metadata;
    std::vector<RevocationProof> proofs;
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        if (const auto& report = reports[i]) {
            proofs.push_back({.node = brokers[i].name,
                              .answers = true,
                              .held = report->revocations_held,
                              .obstacle = report->revocations_obstacle.value_or("")});
            continue;
        }
        if (!metadata) {
            metadata = read_registered_brokers(cluster);
        }
        const auto is_it = [id = brokers[i].id](const auto& broker) { return broker.id == id; };
        proofs.push_back(
            {.node = brokers[i].name,
             .is_registered = !*metadata || std::ranges::any_of((*metadata)->brokers, is_it)});
    }
    return proofs;
}

}  // namespace

Result<void> deliver_revocations(const AdminCluster& cluster,
                                 const std::vector<NodeIdentity>& nodes) {
    const auto answers = agent_api::ask_all(cluster.agents, nodes, {.target = "/v1/revocations"},
                                            agent_api::kAnswerLimit);
    Result<void> outcome;
    const auto note_failure = [&](const NodeIdentity& node, Error error) {
        error.message = node.name + ": " + error.message;
        outcome = outcome ? Result<void>(std::unexpected(std::move(error))) : outcome;
    };
    Revocations of_nodes;
    std::vector<NodeIdentity> reached;
    std::vector<std::string> digests;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (!answers[i] && answers[i].error().kind != ErrorKind::not_found) {
            note_failure(nodes[i], answers[i].error());
            continue;
        }
        const auto theirs = parse_revocations(answers[i].value_or(""));
        merge_revocations(of_nodes, theirs.value_or(Revocations{}));
        reached.push_back(nodes[i]);
        digests.push_back(theirs ? revocations_digest(*theirs) : "");
    }
    const auto stored = absorb_revocations(cluster, of_nodes, true);
    const auto text = revocations_text(stored ? *stored : read_revocations(cluster.folder));
    const auto sent = agent_api::ask_each<std::string>(
        cluster.agents, reached, [&](agent_api::Agent& agent, std::size_t i) {
            // A node merges the list into its own, unless the request names that one.
            return agent.ask({.method = "POST",
                              .target = "/v1/revocations?replaces=" + (stored ? digests[i] : ""),
                              .body = text,
                              .content_type = "text/plain",
                              .only_reads = true},  // It is safe to repeat.
                             agent_api::kCommandLimit);
        });
    for (std::size_t i = 0; i < reached.size(); ++i) {
        if (!sent[i]) {
            note_failure(reached[i], sent[i].error());
        }
    }
    TRY_VOID(stored);
    return outcome;
}

std::vector<Unenforced> enforce_revocations(const AdminCluster& cluster,
                                            std::chrono::milliseconds limit) {
    const SystemClock clock;
    const auto end = clock.steady() + limit;
    for (bool is_delivered = false;;) {
        // The proofs show what a failure means.
        is_delivered = is_delivered || deliver_revocations(cluster, cluster.nodes).has_value();
        const auto list = read_revocations(cluster.folder);
        if (!revokes_kafka_users(list)) {
            return {};
        }
        auto left = find_unenforced(ask_for_proofs(cluster), revocations_digest(list));
        if (std::ranges::none_of(left, &Unenforced::may_pass) || clock.steady() >= end) {
            return left;
        }
        pause_for(std::chrono::milliseconds{10}, {});
    }
}

}  // namespace ballast
