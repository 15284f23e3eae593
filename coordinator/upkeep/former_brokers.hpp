// Brokers that were removed from the cluster and that Kafka still knows. Pure.
//
// KRaft keeps a stopped broker registered: it places new replicas on it, and refuses feature levels
// that it does not support.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "common/document/document.hpp"
#include "common/kafka/describe_quorum.hpp"
#include "coordinator/model/cluster_view.hpp"
#include "coordinator/plan/finding.hpp"

namespace ballast::coordinator {

// Kafka 3.9 cannot list fenced brokers. These IDs may be registered there: all up to a few above
// the highest one that is a member or was `found`.
std::vector<std::int32_t> possible_broker_ids(const document::Document& document,
                                              std::int32_t found);

// Those of `fenced` that are not members, do not run and hold no replica, apart from the canary's.
// Empty while any of that is not known.
std::set<std::int32_t> brokers_to_unregister(const ClusterView& view,
                                             const document::Document& document,
                                             const kafka::QuorumDescription& quorum,
                                             const std::vector<std::int32_t>& fenced);

// About brokers that are not members and still hold replicas.
std::optional<Notice> former_brokers_notice(const ClusterView& view);

// Reports a move from combined mode to dedicated controllers until it is finished.
std::optional<Notice> split_notice(const ClusterView& view, const document::Document& document);

}  // namespace ballast::coordinator
