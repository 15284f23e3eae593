#include "coordinator/platform/kubernetes/node_sets.hpp"

#include <fmt/format.h>
#include <json/value.h>

#include "common/base/text.hpp"

namespace ballast::coordinator {
namespace {

constexpr const char* kWish = "ballast.dev/replicas";

}  // namespace

std::string set_name(const std::string& cluster, Role role) {
    return fmt::format("{}-{}", cluster, to_string(role));
}

Result<NodeSet> read_node_set(Role role, const Json::Value& stateful_set) {
    const auto& wish = stateful_set["metadata"]["annotations"][kWish];
    const auto number = wish.isString() ? parse_integer(wish.asString()) : std::nullopt;
    if (!number || *number < 1 || *number > 1000) {
        return fail(ErrorKind::invalid,
                    fmt::format("StatefulSet {}: the annotation {} must be the number of its pods",
                                stateful_set["metadata"]["name"].asString(), kWish));
    }
    return NodeSet{.role = role,
                   .wanted = static_cast<int>(*number),
                   .pods = stateful_set["spec"].get("replicas", 1).asInt(),
                   .is_new = stateful_set["metadata"]["generation"].asInt64() <= 1};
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
