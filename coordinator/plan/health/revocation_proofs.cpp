#include "coordinator/plan/health/revocation_proofs.hpp"

#include <fmt/format.h>

#include <chrono>
#include <map>
#include <utility>

#include "common/agent_api/revocation_obstacles.hpp"
#include "common/base/collect.hpp"
#include "common/base/text.hpp"
#include "common/cluster/revocations.hpp"
#include "coordinator/plan/evidence.hpp"

namespace ballast {
namespace {

std::optional<Unenforced> judge_enforcement(const RevocationProof& broker, std::string_view digest,
                                            const MetadataProgress& metadata) {
    namespace obstacles = agent_api::revocation_obstacle;
    if (!broker.answers) {
        // Kafka also drops a broker that is only cut off from the controllers.
        const bool has_proved = broker.held == digest && metadata.applied.contains(broker.node);
        if (!broker.is_registered && (!broker.may_serve || has_proved)) {
            return std::nullopt;
        }
        return Unenforced{broker.node, "may be running, but its agent does not answer",
                          "restore the agent or stop the broker; `ballast health` has the details",
                          true};
    }
    if (broker.obstacle == obstacles::kOwnBuilder) {
        return Unenforced{broker.node, "has another principal builder than Ballast's",
                          "remove principal.builder.class from kafka.config; otherwise, only "
                          "`ballast roll` closes connections, and only a new CA ends certificates"};
    }
    if (broker.obstacle == obstacles::kNeedsRestart) {
        return Unenforced{broker.node, "needs a restart to load Ballast's check",
                          "run `ballast roll`"};
    }
    if (broker.obstacle == obstacles::kCachedPrincipal) {
        return Unenforced{broker.node,
                          "checks a SASL connection only once, because Ballast's Java agent is "
                          "not loaded or does not know this Kafka",
                          "run `ballast roll` to close the connections; use a Java with the module "
                          "java.instrument, and a Kafka that this release supports"};
    }
    if (broker.held != digest || !broker.obstacle.empty()) {
        return Unenforced{broker.node, "has not loaded the current list of revoked users",
                          "look for the cause with `ballast events` and `ballast health`", true};
    }
    if (metadata.awaits(broker)) {
        return Unenforced{broker.node, "has not shown that it has the current passwords and ACLs",
                          "restore its connection to the controllers or ZooKeeper, or stop it",
                          true};
    }
    return std::nullopt;
}

}  // namespace

bool may_serve_clients(std::string_view incarnation, std::string_view state) {
    return !incarnation.empty() && state != node_state::kStarting &&
           state != node_state::kRecovering;
}

void MetadataProgress::note(const std::string& node, std::int64_t offset, bool has_next) {
    if (mark && offset >= *mark &&
        (!has_next || offset > reached.try_emplace(node, offset).first->second)) {
        applied.insert(node);
    }
}

std::vector<Unenforced> find_unenforced(const std::vector<RevocationProof>& brokers,
                                        std::string_view digest, const MetadataProgress& metadata) {
    std::vector<Unenforced> found;
    for (const auto& broker : brokers) {
        if (auto unenforced = judge_enforcement(broker, digest, metadata)) {
            found.push_back(*std::move(unenforced));
        }
    }
    return found;
}

std::vector<RevocationProof> revocation_proofs(const coordinator::ClusterView& view) {
    std::vector<RevocationProof> proofs;
    for (const auto& node : view.nodes) {
        if (node.role == Role::kafka) {
            proofs.push_back({.node = node.name,
                              .answers = coordinator::is_fresh(view, node.heard),
                              .is_registered = !coordinator::has_fresh_metadata(view) ||
                                               coordinator::is_registered(view.kafka, node.id),
                              .held = node.revocations_held,
                              .obstacle = node.revocations_obstacle,
                              .may_serve = may_serve_clients(node.incarnation, node.state)});
        }
    }
    return proofs;
}

std::vector<coordinator::Notice> unenforced_notices(const std::vector<Unenforced>& brokers) {
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> by_reason;
    for (const auto& broker : brokers) {
        by_reason[{broker.reason, broker.next_step}].push_back(broker.node);
    }
    std::vector<coordinator::Notice> notices;
    for (const auto& [cause, nodes] : by_reason) {
        notices.push_back(
            {.code = "REVOCATIONS_NOT_ENFORCED",
             .message =
                 fmt::format("earlier credentials or open connections may still work on {}: {} {}",
                             join(nodes, ", "), nodes.size() == 1 ? "it" : "each", cause.first),
             .next_step = cause.second,
             .degrades = true,
             .nodes = nodes});
    }
    return notices;
}

std::vector<std::string> unenforced_sentences(const std::vector<Unenforced>& brokers) {
    return to_vector(unenforced_notices(brokers), [](const coordinator::Notice& notice) {
        return notice.message + "; " + notice.next_step;
    });
}

std::optional<coordinator::Notice> wrong_clock_notice(WallTime own,
                                                      std::vector<WallTime> of_agents) {
    const auto asked = of_agents.size();
    std::erase_if(of_agents, [&](WallTime time) {
        return std::chrono::abs(time - own) <= std::chrono::minutes{1};
    });
    if (of_agents.empty() || 2 * of_agents.size() < asked) {
        return std::nullopt;
    }
    return coordinator::Notice{
        .code = "COORDINATOR_CLOCK_DIFFERS",
        .message = fmt::format(
            "the coordinator's clock is {} min {} that of {} of {} nodes, so it "
            "neither issues nor revokes the certificates of users",
            std::chrono::round<std::chrono::minutes>(std::chrono::abs(own - of_agents.front()))
                .count(),
            own > of_agents.front() ? "ahead of" : "behind", of_agents.size(), asked),
        .next_step = "synchronize the clocks of all hosts, for example with NTP",
        .degrades = true};
}

std::optional<coordinator::Notice> filling_list_notice(std::size_t names) {
    if (names < kMostRevocations / 5 * 4) {
        return std::nullopt;
    }
    return coordinator::Notice{
        .code = "REVOCATIONS_FILLING",
        .message = fmt::format("the list of revoked users has {} names; from {} on, no other user "
                               "can be revoked",
                               names, kMostRevocations),
        .next_step =
            "run `ballast user forget-revocations --older-than AGE` for revocations whose "
            "certificates have expired or are of a CA that has been replaced",
        .degrades = true};
}

}  // namespace ballast
