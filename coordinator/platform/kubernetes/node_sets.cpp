#include "coordinator/platform/kubernetes/node_sets.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "common/base/text.hpp"
#include "common/cluster/roles.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kWish = "ballast.dev/replicas";

}  // namespace

// The address of a broker in a pool is SERVICE-POOL-ID.SERVICE.NAMESPACE and so on.
SetId set_of(const ClusterNode& node) {
    const auto labels = split(node.address, '.');
    if (labels.size() < 2) {
        return node.role;
    }
    const auto set = labels[0].substr(0, labels[0].rfind('-'));
    const auto prefix = fmt::format("{}-", labels[1]);
    const bool is_pool = prefix.ends_with("-kafka-") && set.starts_with(prefix);
    return {node.role, is_pool ? std::string(set.substr(prefix.size())) : ""};
}

std::string set_name(const std::string& cluster, const SetId& set) {
    return fmt::format("{}-{}{}{}", cluster, to_string(set.role), set.pool.empty() ? "" : "-",
                       set.pool);
}

Result<NodeSet> read_node_set(Role role, const Json::Value& stateful_set) {
    const auto& wish = stateful_set["metadata"]["annotations"][kWish];
    const auto number = wish.isString() ? parse_integer(wish.asString()) : std::nullopt;
    if (!number || *number < (role == Role::kafka ? 0 : 1) || *number > 1000) {
        return fail(ErrorKind::invalid,
                    fmt::format("StatefulSet {}: the annotation {} must be the number of its pods",
                                stateful_set["metadata"]["name"].asString(), kWish));
    }
    return NodeSet{
        .role = role,
        .wanted = static_cast<int>(*number),
        .pods = stateful_set["spec"].get("replicas", 1).asInt(),
        .is_new = stateful_set["metadata"]["generation"].asInt64() <= 1,
        .first_id = stateful_set["spec"]["ordinals"].get("start", kRoles[role].first_id).asInt()};
}

SetChange plan_node_set(const NodeSet& set, int members) {
    const int right = members == 0 ? set.wanted : members;
    SetChange change;
    if (set.pods != right) {
        change.pods = right;
    }
    // A new StatefulSet has one pod, and nobody set that.
    if (members != 0 && change.pods && (set.pods != 1 || !set.is_new)) {
        change.undone = fmt::format(
            "the StatefulSet of {} was scaled to {} pods outside Ballast and has been reset to {}",
            to_string(set.role), set.pods, right);
    }
    return change;
}

}  // namespace ballast::coordinator
