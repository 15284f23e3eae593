#include "coordinator/upkeep/former_brokers.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "common/base/text.hpp"
#include "common/document/broker_ids.hpp"
#include "common/document/members.hpp"
#include "coordinator/plan/ensemble.hpp"
#include "coordinator/plan/evidence.hpp"
#include "coordinator/plan/held_replicas.hpp"

namespace ballast::coordinator {
namespace {

// A broker is also fenced while it starts, but it fetches the metadata log from its first seconds.
bool fetches_metadata(const kafka::QuorumDescription& quorum, const kafka::QuorumReplica& leader,
                      std::int32_t id) {
    constexpr std::int64_t kSilentMilliseconds = 10'000;
    return std::ranges::any_of(quorum.observers, [&](const kafka::QuorumReplica& observer) {
        return observer.id == id && leader.last_fetch - observer.last_fetch < kSilentMilliseconds;
    });
}

}  // namespace

std::vector<std::int32_t> possible_broker_ids(const document::Document& document,
                                              std::int32_t found) {
    constexpr int kBeyond = 8;
    const auto members = ids_of(document, Role::kafka);
    const int highest = std::max(found, members.empty() ? 0 : members.back());
    std::vector<std::int32_t> ids;
    for (int id = 0, beyond = 0; beyond < kBeyond; ++id) {
        if (!document::is_controller_id(id)) {
            ids.push_back(id);
            beyond += id > highest ? 1 : 0;
        }
    }
    return ids;
}

std::set<std::int32_t> brokers_to_unregister(const ClusterView& view,
                                             const document::Document& document,
                                             const kafka::QuorumDescription& quorum,
                                             const std::vector<std::int32_t>& fenced) {
    const auto leader = std::ranges::find(quorum.voters, quorum.leader, &kafka::QuorumReplica::id);
    std::set<std::int32_t> ids;
    if (has_zookeeper(document) || !missing_facts(view).empty() || quorum.error != 0 ||
        leader == quorum.voters.end()) {
        return ids;
    }
    const auto members = ids_of(document, Role::kafka);
    for (const auto id : fenced) {
        const bool is_member =
            std::ranges::binary_search(members, id) ||
            std::ranges::find(view.nodes, id, &NodeView::id) != view.nodes.end() ||
            std::ranges::find(quorum.voters, id, &kafka::QuorumReplica::id) != quorum.voters.end();
        if (!is_member && !is_registered(view.kafka, id) &&
            !fetches_metadata(quorum, *leader, id) &&
            replicas_on(view.kafka.partitions, id).count == 0) {
            ids.insert(id);
        }
    }
    return ids;
}

std::optional<Notice> split_notice(const ClusterView& view, const document::Document& document) {
    if (!is_splitting(document)) {
        return std::nullopt;
    }
    const auto voters = ensemble_of(view, Role::controller).members;
    return Notice{.code = "CONTROLLER_SPLIT_UNFINISHED",
                  .message =
                      "the move from combined mode to dedicated controllers is not finished; the "
                      "voters are " +
                      (voters.empty() ? "not known" : join(voters, ", ")),
                  .next_step = fmt::format(
                      "unless that operation is still running, run `ballast scale controllers {}`",
                      document.controllers.replicas)};
}

std::optional<Notice> former_brokers_notice(const ClusterView& view) {
    for (const auto id : view.kafka.partitions.brokers()) {
        if (find_broker(view, id) != nullptr) {
            continue;
        }
        if (const auto held = replicas_on(view.kafka.partitions, id); held.count > 0) {
            return Notice{
                .code = "REMOVED_BROKER_HAS_REPLICAS",
                .message = fmt::format("kafka-{} is not a node of this cluster but has replicas "
                                       "of {}",
                                       id, words(held)),
                .next_step = fmt::format(
                    "if the broker was removed, run `ballast rebalance --leave kafka-{}`", id)};
        }
    }
    return std::nullopt;
}

}  // namespace ballast::coordinator
